#include "core/remedy/repair/record_rebatch.h"

#include "core/format/batch_layout.h"
#include "core/format/codec/batch_writer.h"

namespace core {

namespace {

/// Records that followed one another in a corrupt batch.
class RecordSeries {
public:
    explicit RecordSeries(const ReadableRecord& first)
        : source_(*first.batch)
        , writer_(headerFor(first))
    {
        made_.first = first.followsPrevious ? source_.baseOffset : first.record.offset;
        made_.sourceNext = source_.nextOffset();
        made_.source.from = first.followsPrevious ? static_cast<std::uint64_t>(source_.pos.value) : first.record.pos;
    }

    bool isContinuedBy(const ReadableRecord& found) const
    {
        return found.followsPrevious && found.batch->pos == source_.pos;
    }

    void add(const ReadableRecord& found)
    {
        const Record& record = found.record;
        writer_.add(record);
        ++made_.records;
        made_.next = found.endsBatch ? source_.nextOffset() : record.offset + 1;

        // A compressed record has no bytes of its own in the file.
        if (source_.codec() == CodecId::None) {
            made_.source.to = record.pos + record.length;
        } else {
            made_.source.to = found.endsBatch ? source_.end() : made_.source.from + kMinBatchBytesV2;
        }
    }

    Rebatched finish() const
    {
        Rebatched made = made_;
        made.batch = writer_.finish();
        // The writer was given its header before the last offset was known.
        store(made.batch.data(), place<std::int32_t>(kBatchV2, "lastOffsetDelta"),
              static_cast<std::int32_t>(made.next - made.first - 1));
        store(made.batch.data(), place<std::uint32_t>(kBatchV2, "crc"), computeBatchCrc(made.batch, source_.magic));
        return made;
    }

private:
    static BatchHeader headerFor(const ReadableRecord& first)
    {
        BatchHeader header = *first.batch;
        header.attributes = static_cast<std::int16_t>(header.attributes & ~kCodecAttribute);
        if (!first.followsPrevious) {
            header.baseOffset = first.record.offset;
            header.baseSequence = first.record.sequence;
        }
        return header;
    }

    BatchHeader source_;
    BatchWriter writer_;
    Rebatched made_;
};

} // namespace

void rebatch(const FileContent& log, const CorruptRange& range, const RunContext& context,
             const std::function<void(const Rebatched&)>& sink)
{
    std::optional<RecordSeries> series;
    const auto endSeries = [&] {
        if (series) {
            Rebatched made = series->finish();
            made.source.to = std::min(made.source.to, range.bytes.to); // a cut batch declares a later end
            sink(made);
            series.reset();
        }
    };

    readCorruptRange(log, range, context, [&](const ReadableRecord& found) {
        if (found.batch == nullptr || found.batch->isControl()) {
            return true;
        }
        if (found.record.headersCount > kMaxHeadersKept) {
            return false; // it cannot be written whole
        }
        if (!series || !series->isContinuedBy(found)) {
            endSeries();
            series.emplace(found);
        }
        series->add(found);
        return true;
    });
    endSeries();
}

} // namespace core
