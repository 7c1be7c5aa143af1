// The inventory has the size, age, retention and codecs of each topic. This file words its table cells, and with
// summaryOf() the paragraph about one topic, for the command line and the window.
//
// In LogFigures, `codecs` are those of each replica's last data batch and `firstCodecs` those of its first, and
// `bytesPerDay` is the size divided by the time that the log spans. In Retention, a negative `ms` or `bytes` means no
// limit, and `setOn` says where the setting comes from: the topic, the broker, the user (given), or nowhere (assumed).

#include "core/diagnosis/inventory/inventory_text.h"

#include <algorithm>
#include <array>

#include "core/base/clock.h"
#include "core/base/kafka_names.h"

namespace core {

namespace {

std::int64_t inLargestUnit(std::int64_t ms)
{
    constexpr std::array<std::int64_t, 4> kUnitsMs{kMsPerDay, 3'600'000, 60'000, 1000};
    const auto* const unit = std::ranges::find_if(kUnitsMs, [ms](std::int64_t each) { return ms >= each; });
    return unit != kUnitsMs.end() ? ms - ms % *unit : ms;
}

TextArg estimatedSize(double bytes)
{
    // An estimate can be arbitrarily large, and has to fit into an int64.
    constexpr double kMostBytes = 1e18;
    return arg::size(static_cast<std::int64_t>(std::min(bytes, kMostBytes)));
}

/// In a sentence, whole days are spelt out.
TextArg spokenDuration(std::int64_t ms)
{
    if (ms == 0 || ms % kMsPerDay != 0) {
        return arg::duration(ms);
    }
    return arg::text({{TR_N("%n days"), "%n day"}, {}, ms / kMsPerDay});
}

/// As compression.type spells them, so they are not translated.
TextArg codecNames(const CodecSet& codecs)
{
    std::string names;
    for (const CodecId codec : codecs.list()) {
        names.append(names.empty() ? "" : ", ").append(codecName(codec));
    }
    return arg::name(names);
}

Text retentionSentence(const Retention* retention)
{
    if (retention == nullptr) {
        return sentence(TR("No topic retention applies."));
    }
    if (!retention->deletes && retention->compacts) {
        return sentence(TR("The topic keeps the last record of each key."));
    }
    const bool hasLimit = retention->ms >= 0 || retention->bytes >= 0;
    if (!retention->deletes || !hasLimit) {
        return sentence(TR("The topic keeps all records."));
    }
    if (retention->ms < 0) {
        return sentence(TR("The topic keeps %1 per partition."), {arg::size(retention->bytes)});
    }
    return sentence(retention->setOn == SetOn::Assumed ? TR("Records are assumed to be kept for %1.")
                                                       : TR("Records are kept for %1."),
                    {spokenDuration(retention->ms)});
}

/// `codecs` is not empty.
Text compressionSentence(const CodecSet& codecs)
{
    if (codecs.size() > 1) {
        return sentence(TR("The data has mixed codecs."));
    }
    return codecs.has(CodecId::None) ? sentence(TR("The data is uncompressed."))
                                     : sentence(TR("The data is compressed with %1."), {codecNames(codecs)});
}

Text topicHeadline(const TopicTotal& topic)
{
    const LogFigures& figures = topic.figures;
    if (figures.bytes == 0) {
        return sentence(figures.unreadable > 0 ? TR("The topic's files cannot be read.")
                                               : TR("The topic has no records."));
    }
    if (figures.codecs.size() == 0) {
        return retentionSentence(topic.retention);
    }
    return sentence(TR("%1 %2"), {retentionSentence(topic.retention), compressionSentence(figures.codecs)});
}

Text whereSetSentence(const Retention& retention)
{
    if (!retention.deletes) {
        return sentence(
            retention.setOn == SetOn::Assumed
                ? TR("The topic appears to be compacted, so retention does not limit its size.")
                : TR("The topic's cleanup.policy does not include delete, so retention does not limit its size."));
    }
    switch (retention.setOn) {
    case SetOn::Topic:
        return sentence(TR("The topic sets its own retention."));
    case SetOn::Broker:
        return sentence(TR("The topic uses the broker's default retention."));
    case SetOn::Given:
        return sentence(TR("The retention setting is the value you specified."));
    case SetOn::Assumed:
        break;
    }
    return sentence(TR("The topic's retention is unknown. To see it, add server.properties and the "
                       "output of kafka-topics.sh --describe."));
}

/// A partition whose time span is short or unknown adds nothing to the rate of its topic, however large it is.
bool hasRateOfMostBytes(const TopicTotal& topic)
{
    constexpr double kLeastShare = 0.9;
    std::uint64_t bytesWithRate = 0;
    for (const PartitionTotal& partition : topic.partitions) {
        if (partition.figures.bytesPerDay) {
            bytesWithRate += partition.figures.bytes;
        }
    }
    return static_cast<double>(bytesWithRate) >= kLeastShare * static_cast<double>(topic.figures.bytes);
}

/// What the broker's default would save, if the topic overrides it and that makes a difference.
Text withBrokerDefaultSentence(const LogFigures& figures, const Retention& retention)
{
    constexpr double kWorthSaying = 0.9;
    const bool canCompare = retention.setOn == SetOn::Topic && retention.brokerMs.value_or(-1) >= 0;
    if (!canCompare || !figures.bytesPerDay) {
        return {};
    }
    const double bytes = *figures.bytesPerDay * static_cast<double>(*retention.brokerMs) / kMsPerDay;
    if (bytes >= kWorthSaying * static_cast<double>(figures.bytes)) {
        return {};
    }
    return sentence(TR("With the broker's default retention of %1, the topic would hold about %2 instead of %3."),
                    {spokenDuration(*retention.brokerMs), estimatedSize(bytes), arg::fileSize(figures.bytes)});
}

} // namespace

Text ageText(const LogFigures& figures)
{
    return figures.ageMs ? sentence("%1", {arg::duration(inLargestUnit(*figures.ageMs))}) : Text{};
}

Text retentionLimitText(const Retention& retention)
{
    if (!retention.deletes) {
        return {};
    }
    if (retention.ms >= 0 && retention.bytes >= 0) {
        return sentence(TR("%1, %2"), {arg::duration(retention.ms), arg::size(retention.bytes)});
    }
    if (retention.bytes >= 0) {
        return sentence("%1", {arg::size(retention.bytes)});
    }
    return retention.ms >= 0 ? sentence("%1", {arg::duration(retention.ms)}) : sentence(TR("forever"));
}

Text setOnText(SetOn setOn)
{
    switch (setOn) {
    case SetOn::Topic:
        return sentence(TR("topic"));
    case SetOn::Broker:
        return sentence(TR("broker"));
    case SetOn::Given:
        return sentence(TR("given"));
    case SetOn::Assumed:
        break;
    }
    return sentence(TR("assumed"));
}

Text cleanupText(const Retention& retention)
{
    if (retention.compacts && retention.deletes) {
        return sentence(TR("both"));
    }
    if (!retention.compacts && !retention.deletes) { // an empty cleanup.policy
        return {};
    }
    return sentence("%1", {arg::name(retention.compacts ? "compact" : "delete")});
}

Text codecText(const LogFigures& figures)
{
    if (figures.codecs.size() == 0) {
        return {};
    }
    return figures.codecs.size() > 1 ? sentence(TR("mixed")) : sentence("%1", {codecNames(figures.codecs)});
}

Text codecHistoryText(const LogFigures& figures)
{
    if (figures.codecs.size() == 0) {
        return {};
    }
    const CodecSet earlier = figures.firstCodecs.without(figures.codecs);
    return earlier.size() == 0 ? sentence("%1", {codecNames(figures.codecs)})
                               : sentence(TR("%1 (earlier %2)"), {codecNames(figures.codecs), codecNames(earlier)});
}

Text topicCountText(std::size_t topics)
{
    return {{TR_N("%n topics"), "%n topic"}, {}, static_cast<std::int64_t>(topics)};
}

Text partitionCountText(std::size_t partitions)
{
    return {{TR_N("%n partitions"), "%n partition"}, {}, static_cast<std::int64_t>(partitions)};
}

TopicSummary summaryOf(const TopicTotal& topic)
{
    const LogFigures& figures = topic.figures;
    TopicSummary summary{topicHeadline(topic)};
    std::vector<Text>& sentences = summary.sentences;

    if (const Retention* const retention = topic.retention) {
        // Compaction removes records from the middle, so what is left says nothing about what arrives.
        const bool knowsRate = !retention->compacts && hasRateOfMostBytes(topic);
        if (knowsRate && figures.bytesPerDay) {
            sentences.push_back(
                sentence(TR("About %1 of data arrives each day."), {estimatedSize(*figures.bytesPerDay)}));
        }
        sentences.push_back(whereSetSentence(*retention));
        if (knowsRate && retention->deletes) {
            sentences.push_back(withBrokerDefaultSentence(figures, *retention));
        }
    } else if (topic.name == kMetadataTopic) {
        sentences.push_back(sentence(TR("Kafka deletes metadata log segments once a snapshot covers them.")));
    }

    const CodecSet earlier = figures.firstCodecs.without(figures.codecs);
    if (figures.codecs.size() > 1) {
        sentences.push_back(sentence(TR("The last batches of its partitions use %1."), {codecNames(figures.codecs)}));
    } else if (earlier.size() == 1 && earlier.has(CodecId::None) && figures.codecs.size() == 1) {
        sentences.push_back(sentence(TR("Its oldest batches are uncompressed.")));
    } else if (earlier.size() > 0 && figures.codecs.size() == 1) {
        sentences.push_back(sentence(TR("Its oldest batches use another codec: %1."), {codecNames(earlier)}));
    }
    if (figures.unreadable > 0 && figures.bytes > 0) {
        sentences.push_back(sentence(TR("Some of its replicas cannot be read and are not counted.")));
    }
    std::erase_if(sentences, [](const Text& each) { return each.empty(); });
    return summary;
}

} // namespace core
