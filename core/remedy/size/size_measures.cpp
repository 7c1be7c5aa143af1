// A measure is one change with its estimated saving. Five are tried, and those that save enough are kept.
//
// Compression and batching come from TopicAdvice, for which a sample of batches was compressed again and merged. Each
// SettingAdvice in it proposes one setting, with the size `before` and `after`. Compaction comes from the forecast of
// the cleaner. Leaving out a field or a schema comes from SizeProfile, which counts all records. `profile.large` is set
// if a few records are much larger than the others, and its `largestField` is the field that takes most of their bytes.

#include "core/remedy/size/size_measures.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "core/broker/cleanup/compaction.h"

namespace core {

namespace {

constexpr std::size_t kMostMeasures = 3;
constexpr std::uint64_t kLeastSavedPercent = 5;

std::uint64_t partOfBytes(std::uint64_t bytes, double share)
{
    return static_cast<std::uint64_t>(std::llround(static_cast<double>(bytes) * std::clamp(share, 0.0, 1.0)));
}

const SettingAdvice* adviceOfKind(const TopicAdvice& advice, std::string_view kind)
{
    const auto found =
        std::ranges::find_if(advice.advice, [kind](const SettingAdvice& each) { return each.kind == kind; });
    return found == advice.advice.end() ? nullptr : &*found;
}

/// Nothing is known to shrink corrupt bytes or the zeros of a preallocated segment, so no measure counts them.
std::uint64_t readableLogBytes(const SizeProfile& profile)
{
    return profile.logBytes - profile.parts.unreadable;
}

/// The advice projects its sample on the whole files. This is the part of `projected` that stands for readable bytes.
std::uint64_t readablePartOf(std::int64_t projected, const SettingAdvice& advice, const SizeProfile& profile)
{
    const auto whole = static_cast<double>(std::max<std::int64_t>(advice.before, 1));
    return partOfBytes(readableLogBytes(profile), static_cast<double>(projected) / whole);
}

SizeMeasure measureFromAdvice(SizeMeasure::Kind kind, const SettingAdvice& advice, const SizeProfile& profile)
{
    return {.kind = kind,
            .bytesBefore = readableLogBytes(profile),
            .bytesAfter = readablePartOf(advice.after, advice, profile),
            .setting = advice.setting + ("=" + advice.value)};
}

Text whereToSet(const SettingAdvice& advice)
{
    return sentence(advice.scope == std::string_view("topic") ? TR("Topic setting:") : TR("Producer setting:"));
}

std::optional<SizeMeasure> compressionMeasure(const SizeProfile& profile, const TopicAdvice& advice)
{
    const SettingAdvice* const codec = adviceOfKind(advice, "compression");
    if (codec == nullptr) {
        return std::nullopt;
    }
    SizeMeasure measure = measureFromAdvice(SizeMeasure::Kind::Compression, *codec, profile);

    // Batches of one small record grow when they are compressed.
    const bool turnsItOff = codec->value == "none" || codec->value == "uncompressed";
    measure.codec = turnsItOff ? "" : codec->value;
    measure.title =
        turnsItOff ? sentence(TR("Turn compression off")) : sentence(TR("Compress with %1"), {arg::name(codec->value)});

    const TextArg sampled = arg::count(std::min(advice.sample.batches, static_cast<std::int64_t>(profile.dataBatches)));
    const TextArg batches = arg::count(static_cast<std::int64_t>(profile.dataBatches));
    const std::int64_t withLz4 = advice.projected(advice.sample.recompressed[static_cast<std::size_t>(CodecId::Lz4)]);
    // lz4 takes the least CPU, so it is the usual alternative.
    if (!turnsItOff && codec->value != "lz4" && withLz4 < codec->before) {
        measure.explanation.push_back(
            sentence(TR("Estimated from %1 of %2 batches. With lz4 the size would be %3."),
                     {sampled, batches, arg::fileSize(readablePartOf(withLz4, *codec, profile))}));
    } else {
        measure.explanation.push_back(sentence(TR("Estimated from %1 of %2 batches."), {sampled, batches}));
    }
    measure.explanation.push_back(whereToSet(*codec));
    return measure;
}

std::optional<SizeMeasure> batchingMeasure(const SizeProfile& profile, const TopicAdvice& advice)
{
    const SettingAdvice* const linger = adviceOfKind(advice, "batching");
    if (linger == nullptr) {
        return std::nullopt;
    }
    SizeMeasure measure = measureFromAdvice(SizeMeasure::Kind::Batching, *linger, profile);
    measure.title = sentence(TR("Send larger batches"));
    measure.explanation = {sentence(TR("If producers send asynchronously, the %1 sampled batches could "
                                       "be combined into %2. Latency would rise by up to %3."),
                                    {arg::count(advice.sample.batches), arg::count(advice.sample.mergedBatches),
                                     arg::duration(kSampledLingerMs)}),
                           whereToSet(*linger)};
    return measure;
}

/// The saving is that of the cleaner's next pass. A count of keys would not do, because superseded records can be far
/// smaller than those that stay.
std::optional<SizeMeasure> compactionMeasure(const SizeProfile& profile, const CompactionForecast* forecast)
{
    if (forecast == nullptr || !forecast->passEnd || forecast->total.bytesAfter >= forecast->total.bytes) {
        return std::nullopt;
    }
    const std::uint64_t before = readableLogBytes(profile);
    return SizeMeasure{
        .kind = SizeMeasure::Kind::Compaction,
        .title = sentence(TR("Compact sooner")),
        .bytesBefore = before,
        .bytesAfter = before - std::min(before, forecast->total.bytes - forecast->total.bytesAfter),
        .explanation = {
            cleanerPassText(*forecast),
            sentence(TR("A lower segment.ms or min.cleanable.dirty.ratio lets the log cleaner remove them sooner."))}};
}

std::optional<SizeMeasure> connectSchemaMeasure(const SizeProfile& profile)
{
    // A codec removes most of the repetition already.
    if (profile.connectSchemaBytes() == 0 || profile.isCompressed()) {
        return std::nullopt;
    }
    const std::uint64_t before = readableLogBytes(profile);
    // The keys stay as they are: other bytes would send them to other partitions, and compaction would keep both.
    return SizeMeasure{
        .kind = SizeMeasure::Kind::ConnectSchema,
        .title = sentence(TR("Leave out Kafka Connect's schema")),
        .bytesBefore = before,
        .bytesAfter = before - std::min(before, profile.connectValueSchemaBytes),
        .explanation = {sentence(TR("JsonConverter repeats the schema in every value. Consumers then get "
                                    "the payload alone, so first check that none needs the schema.")),
                        sentence(TR("Connector setting:"))},
        .setting = "value.converter.schemas.enable=false"};
}

std::optional<SizeMeasure> fieldMeasure(const SizeProfile& profile)
{
    constexpr double kLeastFieldShare = 0.5;
    // What a field takes of a compressed batch cannot be told from its uncompressed size.
    if (!profile.large || !profile.large->largestField || profile.isCompressed()) {
        return std::nullopt;
    }
    const FieldShare& field = *profile.large->largestField;
    const RecordTally& large = profile.large->tally;
    if (field.share < kLeastFieldShare) {
        return std::nullopt;
    }

    const Text fills = {
        {TR_N("This field takes up %1 % of the %n large records."), "This field takes up %1 % of the %n large record."},
        {arg::number(std::llround(100 * field.share))},
        static_cast<std::int64_t>(large.records)};
    return SizeMeasure{
        .kind = SizeMeasure::Kind::Field,
        .title = sentence(TR("Leave out the field %1"), {arg::path(field.name)}),
        .bytesBefore = readableLogBytes(profile),
        .bytesAfter = readableLogBytes(profile) - partOfBytes(large.bytes, field.share),
        .explanation = {
            fills, sentence(TR("There is no setting for this. Change the application that writes these records."))}};
}

bool isWorthwhile(const SizeMeasure& measure)
{
    return measure.bytesAfter < measure.bytesBefore &&
           measure.savedBytes() * 100 >= measure.bytesBefore * kLeastSavedPercent;
}

} // namespace

std::vector<SizeMeasure> sizeMeasures(const SizeProfile& profile, const TopicAdvice& advice,
                                      const CompactionForecast* compaction)
{
    std::vector<SizeMeasure> measures;
    for (const std::optional<SizeMeasure>& measure :
         {compressionMeasure(profile, advice), batchingMeasure(profile, advice), compactionMeasure(profile, compaction),
          connectSchemaMeasure(profile), fieldMeasure(profile)}) {
        if (measure && isWorthwhile(*measure)) {
            measures.push_back(*measure);
        }
    }
    std::ranges::stable_sort(measures, std::greater<>(), &SizeMeasure::savedBytes);
    measures.resize(std::min(measures.size(), kMostMeasures));
    return measures;
}

} // namespace core
