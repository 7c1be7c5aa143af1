#include "core/broker/fetch/effect_text.h"

namespace core {

namespace {

struct ArrivalTitle {
    const char* ofLog;
    const char* ofReplica; // its last argument is the broker
};

constexpr ArrivalTitle kBlockedTitle{
    CORE_TEXT("core", "Consumers of %1 cannot get past offset %2."),
    CORE_TEXT("core", "Consumers of %1 cannot get past offset %2 whenever %3 is the leader.")};
constexpr ArrivalTitle kFailingTitle{CORE_TEXT("core", "Consumers of %1 fail at offset %2."),
                                     CORE_TEXT("core", "Consumers of %1 fail at offset %2 whenever %3 is the leader.")};
constexpr ArrivalTitle kSkippingTitle{
    CORE_TEXT("core", "Consumers of %1 silently skip from offset %2 to %3."),
    CORE_TEXT("core", "Consumers of %1 silently skip from offset %2 to %3 whenever %4 is the leader.")};
constexpr ArrivalTitle kFailingThenSkippingTitle{
    CORE_TEXT("core", "Consumers of %1 fail at offset %2, and skip to %3 after a restart."),
    CORE_TEXT("core", "Consumers of %1 fail at offset %2 whenever %4 is the leader, and skip to %3 after a restart.")};

TextArg offsetsBelow(Offset from, Offset to)
{
    return arg::text(sentence(to - from == 1 ? CORE_TEXT("core", "offset %1") : CORE_TEXT("core", "offsets %1 to %2"),
                              {arg::offset(from.value), arg::offset((to + -1).value)}));
}

TextArg fetchedOffsets(const FetchEffect& effect)
{
    if (effect.isExact) {
        return offsetsBelow(effect.from, effect.to);
    }
    return arg::text(sentence(CORE_TEXT("core", "some offsets from %1 to %2"),
                              {arg::offset(effect.from.value), arg::offset((effect.to + -1).value)}));
}

Text titleOfTransactions(const ConsumerEffects& effects, const TextArg& partition)
{
    const std::optional<FetchEffect> shown = effects.total(FetchEffect::Kind::ShowsAborted);
    const std::optional<FetchEffect> hidden = effects.total(FetchEffect::Kind::HidesCommitted);
    if (effects.dependsOnFetchStart) {
        return sentence(hidden
                            ? CORE_TEXT("core", "read_committed consumers of %1 can silently skip committed records.")
                            : CORE_TEXT("core", "read_committed consumers of %1 can get aborted records."),
                        {partition});
    }
    if (shown && hidden) {
        return sentence(CORE_TEXT("core", "read_committed consumers of %1 get aborted records (%2) and miss committed "
                                          "ones (%3)."),
                        {partition, arg::count(shown->records), arg::count(hidden->records)});
    }
    if (shown) {
        return {{CORE_TEXT_N("core", "read_committed consumers of %1 get %n aborted records."),
                 "read_committed consumers of %1 get %n aborted record."},
                {partition},
                shown->records};
    }
    if (hidden) {
        return {{CORE_TEXT_N("core", "read_committed consumers of %1 miss %n committed records."),
                 "read_committed consumers of %1 miss %n committed record."},
                {partition},
                hidden->records};
    }
    return {};
}

} // namespace

Text effectSentence(const FetchEffect& effect)
{
    const TextArg offsets = fetchedOffsets(effect);
    switch (effect.kind) {
    case FetchEffect::Kind::Skips:
        return sentence(effect.isExact ? CORE_TEXT("core", "A fetch of %1 jumps to offset %2 without an error.")
                                       : CORE_TEXT("core", "A fetch of %1 jumps as far as offset %2 without an error."),
                        {offsets, arg::offset(effect.resumesAt.value)});
    case FetchEffect::Kind::Fails:
        return sentence(CORE_TEXT("core", "A fetch of %1 fails."), {offsets});
    case FetchEffect::Kind::Stalls:
        return sentence(CORE_TEXT("core", "A fetch of %1 gets no records, and the consumer keeps waiting."), {offsets});
    case FetchEffect::Kind::Slow:
        return sentence(CORE_TEXT("core", "A fetch of %1 scans up to %2."), {offsets, arg::fileSize(effect.scanBytes)});
    case FetchEffect::Kind::MissedByTime:
        return sentence(CORE_TEXT("core", "A lookup by time misses the records at %1."), {offsets});
    case FetchEffect::Kind::Stops:
        return sentence(CORE_TEXT("core", "Consumers stop with an error at %1."), {offsets});
    case FetchEffect::Kind::Drops:
        return sentence(CORE_TEXT("core", "Consumers that read this batch can miss %1."), {offsets});
    case FetchEffect::Kind::Derails:
        return sentence(CORE_TEXT("core", "After %1, a consumer can loop or get OFFSET_OUT_OF_RANGE."), {offsets});
    case FetchEffect::Kind::ShowsAborted:
        return {{CORE_TEXT_N("core", "read_committed consumers get %n aborted records within %1."),
                 "read_committed consumers get %n aborted record at %1."},
                {offsetsBelow(effect.from, effect.to)},
                effect.records};
    case FetchEffect::Kind::HidesCommitted:
        break;
    }
    return {{CORE_TEXT_N("core", "read_committed consumers miss %n committed records within %1."),
             "read_committed consumers miss %n committed record at %1."},
            {offsetsBelow(effect.from, effect.to)},
            effect.records};
}

std::vector<Text> effectSentences(const ConsumerEffects& effects)
{
    std::vector<Text> sentences;
    for (const FetchEffect::Kind kind : kEffectsWorstFirst) {
        if (const std::optional<FetchEffect> all = effects.total(kind)) {
            sentences.push_back(effectSentence(*all));
        }
    }
    if (effects.failsWholePoll) {
        sentences.push_back(sentence(CORE_TEXT("core", "The Java consumer can stop up to max.poll.records earlier.")));
    }
    if (effects.dependsOnFetchStart) {
        sentences.push_back(sentence(CORE_TEXT("core", "That number depends on where their fetches start.")));
    }
    if (effects.isPartial) {
        sentences.push_back(sentence(CORE_TEXT("core", "Only the intact parts of the segment were simulated.")));
    }
    if (effects.delayedFrom) {
        sentences.push_back(sentence(CORE_TEXT("core", "For now, an open transaction holds them at offset %1."),
                                     {arg::offset(effects.delayedFrom->value)}));
    }
    return sentences;
}

Text titleOfIndexEffects(const ConsumerEffects& effects, const TextArg& partition, Offset segment)
{
    // Only a fetch that starts at a wrong entry is misled, so a consumer can also pass unharmed.
    if (const std::optional<FetchEffect> skips = effects.total(FetchEffect::Kind::Skips)) {
        const Sentence onlySkips{
            CORE_TEXT_N("core", "Consumers of %1 can silently skip up to %n records in segment %2."),
            "Consumers of %1 can silently skip %n record in segment %2."};
        const Sentence alsoStops{
            CORE_TEXT_N("core", "Consumers of %1 can silently skip up to %n records in segment %2, or get stuck."),
            "Consumers of %1 can silently skip %n record in segment %2, or get stuck."};
        const bool canStop =
            effects.first(FetchEffect::Kind::Fails) != nullptr || effects.first(FetchEffect::Kind::Stalls) != nullptr;
        return {canStop ? alsoStops : onlySkips, {partition, arg::offset(segment.value)}, skips->records};
    }
    if (Text title = titleOfTransactions(effects, partition); !title.empty()) {
        return effects.delayedFrom
                   ? sentence(CORE_TEXT("core", "Once an open transaction ends, %1"), {arg::text(title)})
                   : title;
    }
    if (const std::optional<FetchEffect> fails = effects.total(FetchEffect::Kind::Fails)) {
        return sentence(CORE_TEXT("core", "Consumers of %1 can fail at %2."), {partition, fetchedOffsets(*fails)});
    }
    if (const std::optional<FetchEffect> stalls = effects.total(FetchEffect::Kind::Stalls)) {
        return sentence(CORE_TEXT("core", "Consumers of %1 can get stuck at %2 without an error."),
                        {partition, fetchedOffsets(*stalls)});
    }
    return {};
}

Text titleOfWrongOffsets(const ConsumerEffects& effects, const TextArg& partition)
{
    const FetchEffect* const derailed = effects.first(FetchEffect::Kind::Derails);
    std::optional<FetchEffect> missed = effects.total(FetchEffect::Kind::Drops);
    if (!missed && derailed != nullptr) {
        return sentence(CORE_TEXT("core", "Consumers of %1 can get stuck at offset %2, or skip records."),
                        {partition, arg::offset(derailed->from.value)});
    }
    missed = missed ? missed : effects.total(FetchEffect::Kind::Skips);
    if (!missed) {
        return titleOfLogEffects(effects, partition);
    }
    return sentence(derailed != nullptr ? CORE_TEXT("core", "Consumers of %1 can silently skip %2, or get stuck there.")
                                        : CORE_TEXT("core", "Consumers of %1 can silently skip %2."),
                    {partition, fetchedOffsets(*missed)});
}

const FetchEffect* effectOnArrival(const ConsumerEffects& effects)
{
    const FetchEffect* first = effects.first(FetchEffect::Kind::Stops);
    for (const FetchEffect& each : effects.ranges) {
        if (each.kind == FetchEffect::Kind::Drops || each.kind == FetchEffect::Kind::Derails) { // it accepts that batch
            continue;
        }
        // Since Kafka 4.1, a fetch from inside the batch before fails too. A consumer that arrives has read that batch.
        const bool leadsUpToStop = first != nullptr && each.kind != FetchEffect::Kind::Skips && each.to >= first->from;
        if (first == nullptr || (each.from < first->from && !leadsUpToStop)) {
            first = &each;
        }
    }
    return first;
}

Text titleOfLogEffects(const ConsumerEffects& effects, const TextArg& partition, const std::optional<TextArg>& leader)
{
    const FetchEffect* const first = effectOnArrival(effects);
    if (first == nullptr) {
        return {};
    }

    const FetchEffect* const skip = effects.at(first->from, FetchEffect::Kind::Skips);
    const bool blocksEveryFetch = effects.at(first->from, FetchEffect::Kind::Fails) != nullptr ||
                                  effects.at(first->from, FetchEffect::Kind::Stalls) != nullptr;
    ArrivalTitle title = blocksEveryFetch ? kBlockedTitle : kFailingTitle;
    if (skip != nullptr) {
        title = first->kind == FetchEffect::Kind::Stops ? kFailingThenSkippingTitle : kSkippingTitle;
    }

    std::vector<TextArg> args{partition, arg::offset(first->from.value)};
    if (skip != nullptr) {
        args.push_back(arg::offset(skip->resumesAt.value));
    }
    if (leader) {
        args.push_back(*leader);
    }
    return sentence(leader ? title.ofReplica : title.ofLog, args);
}

Text differenceWarning(const Text& effect)
{
    return sentence(CORE_TEXT("core", "This list can differ from what consumers get. %1"), {arg::text(effect)});
}

Text uncheckedCrcSentence()
{
    return sentence(
        CORE_TEXT("core", "Clients that check no CRC, such as librdkafka by default, can get altered records."));
}

} // namespace core
