// A scrubbed copy is recognised by a mark: on its directory, in its meta.properties or in its batches. Seglens 0.2.0
// did not mark batches, so without a mark the first records are compared with what scrubbing writes. A load test can
// produce such records too, which is why RecordOrigin has degrees of certainty.

#include "core/storage/segment/scrubbed.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/format/batch.h"
#include "core/io/extended_attributes.h"
#include "core/storage/segment/batch_finder.h"
#include "core/storage/segment/decode.h"

namespace core {

namespace {

constexpr int kSampledBatches = 16;

bool consistsOf(std::string_view text, std::string_view characters)
{
    return text.find_first_not_of(characters) == std::string_view::npos;
}

/// What the first records of an unmarked partition look like.
class FillerSample {
public:
    /// False once a record is no filler.
    bool take(const Record& record)
    {
        const std::string_view key = textOf(record.key.value_or(Bytes()));
        const std::string_view value = textOf(record.value.value_or(Bytes()));

        // Filler keeps the form of a value: "{   }" for JSON, the header of Schema Registry with x's, or only x's.
        const bool isJsonFiller = value.size() >= 2 && value.front() == '{' && value.back() == '}' &&
                                  consistsOf(value.substr(1, value.size() - 2), " ");
        // The header is a zero byte and the schema ID, which scrubbing sets to 1.
        const bool isRegistryFiller =
            value.starts_with(std::string_view("\0\0\0\0\1", 5)) && consistsOf(value.substr(5), "x");
        const bool valueIsFiller = isJsonFiller || isRegistryFiller || consistsOf(value, "x");
        const bool headersAreFiller = std::ranges::all_of(record.headers, [](const RecordHeader& header) {
            return consistsOf(textOf(header.key), "x") && consistsOf(textOf(header.value.value_or(Bytes())), "x");
        });
        // A key is replaced by a pseudonym, which is a number with leading zeros, and decimal from 6 bytes on.
        const bool keyIsPseudonym =
            key.size() >= 6 ? consistsOf(key, "0123456789") : key.size() < 4 || key.front() == '0';
        real_ = !valueIsFiller || !headersAreFiller || !keyIsPseudonym;

        if (!value.empty()) {
            unlikeLoadTest_ = unlikeLoadTest_ || (valueBytes_ != 0 && valueBytes_ != value.size()) ||
                              (key.size() > 1 && key.front() == '0');
            valueBytes_ = value.size();
            // The sizes demand at least two bytes of filler, so "{}" and "{ }" prove nothing.
            hasScrubbedForm_ = hasScrubbedForm_ || (isJsonFiller && value.size() > 3) ||
                               (isRegistryFiller && value.size() > 6) || !record.headers.empty() ||
                               key.starts_with("000");
        }
        return !real_;
    }

    bool isReal() const { return real_; }

    /// `lacksMeta`: no meta.properties shows that the log dir is not scrubbed.
    RecordOrigin origin(bool lacksMeta) const
    {
        if (real_) {
            return RecordOrigin::Real;
        }
        if (valueBytes_ == 0) {
            return RecordOrigin::None;
        }
        if (hasScrubbedForm_ || (unlikeLoadTest_ && lacksMeta)) {
            return RecordOrigin::LikeScrubbed;
        }
        return lacksMeta ? RecordOrigin::Ambiguous : RecordOrigin::Uniform;
    }

private:
    bool real_ = false;
    bool hasScrubbedForm_ = false; // filler of a form that only scrubbing writes
    bool unlikeLoadTest_ = false;  // values of several sizes, or keys with leading zeros
    std::size_t valueBytes_ = 0;   // of the last value
};

/// Looks behind a corrupt beginning too, since the batches there can be copied.
std::optional<BatchHeader> firstIntactBatch(const FileContent& log)
{
    const std::optional<BatchHeader> first = validBatchAt(log.bytes(), 0);
    return first || log.size() == 0 ? first : validBatchAt(log.bytes(), findNextBatch(log, 0, {}));
}

} // namespace

bool isScrubbedLogDir(const Directory& logDir)
{
    constexpr std::uint64_t kHeadBytes = 256;
    const Result<FileContent> meta = logDir.open(kMetaPropertiesFile);
    // Java writes the date there: "#Sun Dec 27 08:56:34 UTC 2026".
    // Scrubbing turns its letters and digits into x's.
    return meta && textOf(meta.value().bytes(0, kHeadBytes)).find("#xxx xxx xx xxxxxxxx ") != std::string_view::npos;
}

RecordOrigin recordOriginOf(const PartitionDir& partition)
{
    const Directory& logDir = *partition.directory;
    const std::optional<std::string> path = logDir.diskPath();
    if ((path && markOf(joinPath(*path, partition.dir), kScrubbedMark)) || isScrubbedLogDir(logDir)) {
        return RecordOrigin::Scrubbed;
    }

    // The first batch of every segment is asked for its mark, but only the first few batches are decoded.
    FillerSample sample;
    BatchDecoder decoder;
    int sampled = 0;
    for (const Segment& segment : partition.segments) {
        const Result<FileContent> log = openFile(partition, segment.log.name);
        std::optional<BatchHeader> batch = log ? firstIntactBatch(log.value()) : std::nullopt;
        if (batch && batch->isScrubbed()) {
            return RecordOrigin::Scrubbed;
        }
        for (; batch && !sample.isReal() && sampled < kSampledBatches; ++sampled) {
            if (!batch->isControl()) {
                decoder.decode(log.value().bytes(), *batch,
                               [&sample](const Record& each) { return sample.take(each); });
            }
            batch = validBatchAt(log.value().bytes(), batch->end());
        }
    }
    return sample.origin(/*lacksMeta=*/!partition.root->meta);
}

/// The less certain it is that the source is filler, the more certain it must be that the target is not.
bool bringsFiller(RecordOrigin source, RecordOrigin target)
{
    switch (source) {
    case RecordOrigin::Scrubbed:
        return target < RecordOrigin::LikeScrubbed;
    case RecordOrigin::LikeScrubbed:
        return target < RecordOrigin::Uniform;
    case RecordOrigin::Ambiguous:
        return target == RecordOrigin::Real;
    default:
        return false;
    }
}

bool bringsFiller(const PartitionDir& source, const PartitionDir& target)
{
    const RecordOrigin origin = recordOriginOf(source);
    return origin > RecordOrigin::Uniform && bringsFiller(origin, recordOriginOf(target));
}

std::vector<bool> fillerAmong(const std::vector<const PartitionDir*>& copies)
{
    std::vector<RecordOrigin> origins;
    std::ranges::transform(copies, std::back_inserter(origins),
                           [](const PartitionDir* each) { return recordOriginOf(*each); });
    std::vector<bool> filler;
    std::ranges::transform(origins, std::back_inserter(filler), [&origins](RecordOrigin source) {
        return std::ranges::any_of(origins, [source](RecordOrigin target) { return bringsFiller(source, target); });
    });
    return filler;
}

Error scrubbedSource(const std::string& path)
{
    return makeError(Errc::Refused, TR("%1 was scrubbed, so its records contain only filler data"), {arg::path(path)});
}

} // namespace core
