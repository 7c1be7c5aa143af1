#include <algorithm>
#include <cmath>

#include "core/report/size/size_lines.h"

namespace core {

namespace {

TextArg savedPercentOf(const SizeMeasure& measure)
{
    const double share = static_cast<double>(measure.savedBytes()) / static_cast<double>(measure.bytesBefore);
    return arg::number(std::llround(100 * share));
}

/// The explanation ends by introducing the setting.
std::vector<Text> hintOfMeasure(const SizeMeasure& measure)
{
    std::vector<Text> hint = measure.explanation;
    hint.push_back(sentence("%1", {arg::name(measure.setting)}));
    return hint;
}

SizeLine codecLine(const SizeProfile& profile)
{
    constexpr double kNearlyAll = 0.9;
    const TextArg codec = arg::name(std::string(codecName(profile.mainCodec)));
    const double compressed =
        static_cast<double>(profile.compressedBatchBytes) / static_cast<double>(profile.dataBatchBytes);
    const bool isPartial = profile.isCompressed() && compressed < kNearlyAll;
    return {.text = sentence(isPartial ? TR("%1, in part") : "%1", {codec}),
            .stressed = {codec},
            .label = sentence(TR("Codec"))};
}

SizeLine averageLine(const SizeProfile& profile)
{
    const RecordTally all = profile.records.sum();
    const auto perBatch = static_cast<std::int64_t>((all.records + profile.dataBatches / 2) / profile.dataBatches);
    SizeLine line{.text = {{TR_N("%1 per record, %n records per batch"), "%1 per record, %n record per batch"},
                           {arg::fileSize(all.averageBytes())},
                           perBatch},
                  .label = sentence(TR("Average"))};
    if (profile.parts.indexes > 0) {
        line.aside = sentence(TR("Indexes add %1"), {arg::fileSize(profile.parts.indexes)});
    }
    return line;
}

} // namespace

SizeLines contentLines(const SizeAnswer& content)
{
    using Style = SizeLine::Style;
    const SizeProfile& profile = content.profile;
    if (profile.records.sum().records == 0) {
        return {{.text = sentence(profile.parts.unreadable > 0 ? TR("No record could be read.")
                                                               : TR("This partition has no data records."))}};
    }

    // This remark stands right below the parts, which can add up to more than the size on disk.
    SizeLines lines;
    if (profile.isCompressed()) {
        lines.push_back({.style = Style::Remark,
                         .text = sentence(TR("The parts take %1 before compression."),
                                          {arg::fileSize(profile.parts.total() - profile.parts.indexes)})});
    }
    const std::size_t lineOfCodec = lines.size();
    lines.push_back(codecLine(profile));
    lines.push_back(averageLine(profile));
    if (const std::optional<LargeRecords>& large = profile.large) {
        lines.push_back(
            {.style = Style::Remark,
             .text =
                 sentence(large->tally.records == 1 ? TR("The large record takes %1, and the others %2 on average.")
                                                    : TR("The large records take %1 on average, and the others %2."),
                          {arg::fileSize(large->tally.averageBytes()), arg::fileSize(large->others.averageBytes())})});
    }

    // What compaction would save stands in compactionLines().
    for (const SizeMeasure& measure : content.measures) {
        if (!measure.codec.empty()) {
            SizeLine& codec = lines[lineOfCodec];
            codec.aside = sentence(TR("%1 would save about %2 % on new records"),
                                   {arg::name(measure.codec), savedPercentOf(measure)});
            codec.asideStyle = Style::Advice;
            codec.hint = hintOfMeasure(measure);
        } else if (measure.kind != SizeMeasure::Kind::Compaction) {
            lines.push_back({.style = Style::Advice,
                             .text = sentence(TR("%1 to save about %2 % on new records."),
                                              {measure.title, savedPercentOf(measure)}),
                             .hint = hintOfMeasure(measure)});
        }
    }
    return lines;
}

} // namespace core
