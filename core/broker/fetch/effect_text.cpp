#include "core/broker/fetch/effect_text.h"

namespace core {

namespace {

struct ArrivalTitle {
    const char* ofLog;
    const char* ofReplica; // its last argument is the broker
};

constexpr ArrivalTitle kBlockedTitle{TR("Consumers of %1 cannot get past offset %2."),
                                     TR("Consumers of %1 cannot get past offset %2 whenever %3 is the leader.")};
constexpr ArrivalTitle kFailingTitle{TR("Consumers of %1 fail at offset %2."),
                                     TR("Consumers of %1 fail at offset %2 whenever %3 is the leader.")};
constexpr ArrivalTitle kSkippingTitle{
    TR("Consumers of %1 silently skip from offset %2 to %3."),
    TR("Consumers of %1 silently skip from offset %2 to %3 whenever %4 is the leader.")};
constexpr ArrivalTitle kFailingThenSkippingTitle{
    TR("Consumers of %1 fail at offset %2, and skip to %3 after a restart."),
    TR("Consumers of %1 fail at offset %2 whenever %4 is the leader, and skip to %3 after a restart.")};

TextArg offsetsBelow(Offset from, Offset to)
{
    return arg::text(
        sentence(to - from == 1 ? TR("offset %1") : TR("offsets %1 to %2"), {from, arg::offset((to + -1).value)}));
}

TextArg fetchedOffsets(const FetchEffect& effect)
{
    if (effect.isExact || effect.to - effect.from == 1) {
        return offsetsBelow(effect.from, effect.to);
    }
    return arg::text(sentence(TR("some offsets from %1 to %2"), {effect.from, arg::offset((effect.to + -1).value)}));
}

Text titleOfTransactions(const ConsumerEffects& effects, const TextArg& partition)
{
    const std::optional<FetchEffect> shown = effects.total(FetchEffect::Kind::ShowsAborted);
    const std::optional<FetchEffect> hidden = effects.total(FetchEffect::Kind::HidesCommitted);
    if (effects.dependsOnFetchStart) {
        return sentence(hidden ? TR("read_committed consumers of %1 can silently skip committed records.")
                               : TR("read_committed consumers of %1 can get aborted records."),
                        {partition});
    }
    if (shown && hidden) {
        return sentence(TR("read_committed consumers of %1 get aborted records (%2) and miss committed "
                           "ones (%3)."),
                        {partition, arg::count(shown->records), arg::count(hidden->records)});
    }
    if (shown) {
        return {{TR_N("read_committed consumers of %1 get %n aborted records."),
                 "read_committed consumers of %1 get %n aborted record."},
                {partition},
                shown->records};
    }
    if (hidden) {
        return {{TR_N("read_committed consumers of %1 miss %n committed records."),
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
        return sentence(effect.isExact ? TR("A fetch of %1 jumps to offset %2 without an error.")
                                       : TR("A fetch of %1 jumps as far as offset %2 without an error."),
                        {offsets, effect.resumesAt});
    case FetchEffect::Kind::Fails:
        return sentence(TR("A fetch of %1 fails."), {offsets});
    case FetchEffect::Kind::Stalls:
        return sentence(TR("A fetch of %1 gets no records, and the consumer keeps waiting."), {offsets});
    case FetchEffect::Kind::Slow:
        return sentence(TR("A fetch of %1 scans up to %2."), {offsets, arg::fileSize(effect.scanBytes)});
    case FetchEffect::Kind::MissedByTime:
        return sentence(TR("A lookup by time misses the records at %1."), {offsets});
    case FetchEffect::Kind::Stops:
        return sentence(TR("Consumers stop with an error at %1."), {offsets});
    case FetchEffect::Kind::Drops:
        return sentence(TR("Consumers that read this batch can miss %1."), {offsets});
    case FetchEffect::Kind::Derails:
        return sentence(TR("After %1, a consumer can loop or get OFFSET_OUT_OF_RANGE."), {offsets});
    case FetchEffect::Kind::ShowsAborted:
        return {{TR_N("read_committed consumers get %n aborted records within %1."),
                 "read_committed consumers get %n aborted record at %1."},
                {offsetsBelow(effect.from, effect.to)},
                effect.records};
    case FetchEffect::Kind::HidesCommitted:
        break;
    }
    return {{TR_N("read_committed consumers miss %n committed records within %1."),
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
        sentences.push_back(sentence(TR("The Java consumer can stop up to max.poll.records earlier.")));
    }
    if (effects.dependsOnFetchStart) {
        sentences.push_back(sentence(TR("That number depends on where their fetches start.")));
    }
    if (effects.isPartial) {
        sentences.push_back(sentence(TR("Only the intact parts of the segment were simulated.")));
    }
    if (effects.delayedFrom) {
        sentences.push_back(
            sentence(TR("For now, an open transaction holds them at offset %1."), {*effects.delayedFrom}));
    }
    return sentences;
}

Text titleOfIndexEffects(const ConsumerEffects& effects, const TextArg& partition, Offset segment)
{
    // Only a fetch that starts at a wrong entry is misled, so a consumer can also pass unharmed.
    if (const std::optional<FetchEffect> skips = effects.total(FetchEffect::Kind::Skips)) {
        const Sentence onlySkips{TR_N("Consumers of %1 can silently skip up to %n records in segment %2."),
                                 "Consumers of %1 can silently skip %n record in segment %2."};
        const Sentence alsoStops{
            TR_N("Consumers of %1 can silently skip up to %n records in segment %2, or get stuck."),
            "Consumers of %1 can silently skip %n record in segment %2, or get stuck."};
        const bool canStop =
            effects.first(FetchEffect::Kind::Fails) != nullptr || effects.first(FetchEffect::Kind::Stalls) != nullptr;
        return {canStop ? alsoStops : onlySkips, {partition, arg::offset(segment.value)}, skips->records};
    }
    if (Text title = titleOfTransactions(effects, partition); !title.empty()) {
        return effects.delayedFrom ? sentence(TR("Once an open transaction ends, %1"), {title}) : title;
    }
    if (const std::optional<FetchEffect> fails = effects.total(FetchEffect::Kind::Fails)) {
        return sentence(TR("Consumers of %1 can fail at %2."), {partition, fetchedOffsets(*fails)});
    }
    if (const std::optional<FetchEffect> stalls = effects.total(FetchEffect::Kind::Stalls)) {
        return sentence(TR("Consumers of %1 can get stuck at %2 without an error."),
                        {partition, fetchedOffsets(*stalls)});
    }
    return {};
}

Text titleOfWrongOffsets(const ConsumerEffects& effects, const TextArg& partition)
{
    const FetchEffect* const derailed = effects.first(FetchEffect::Kind::Derails);
    std::optional<FetchEffect> missed = effects.total(FetchEffect::Kind::Drops);
    if (!missed && derailed != nullptr) {
        return sentence(TR("Consumers of %1 can get stuck at offset %2, or skip records."),
                        {partition, derailed->from});
    }
    missed = missed ? missed : effects.total(FetchEffect::Kind::Skips);
    if (!missed) {
        return titleOfLogEffects(effects, partition);
    }
    return sentence(derailed != nullptr ? TR("Consumers of %1 can silently skip %2, or get stuck there.")
                                        : TR("Consumers of %1 can silently skip %2."),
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
    return sentence(TR("This list can differ from what consumers get. %1"), {effect});
}

Text uncheckedCrcSentence()
{
    return sentence(TR("Clients that check no CRC, such as librdkafka by default, can get altered records."));
}

} // namespace core
