// Words the top of each problem in an answer: incidentTitle() gives the headline, and incidentReasons() the sentences
// below it. consequenceOf() has the order in which the possible headlines are tried. headlines/problem_words.h adds the
// records that the problem costs.
//
// An incident is the findings that have one cause. Its `cause`, `fix` and `related` are indexes of findings, and
// Repeats are the same incident in several places. Of a finding, `sentence` says what was found, `broker` what the
// broker does about it, `cause` its likely reason (hence `cause.cause`), and `cost.records` what a startup discards.
// Its texts come from a row of the catalogue, with facts for the {placeholders}. A trait is a property of its kind, and
// Trait::Logged means that it quotes a server log. BrokerEffect is ordered worst first.

#include "core/diagnosis/incidents/incident_text.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/catalogue/own_tail_advice.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/diagnosis/incidents/harm_of_finding.h"
#include "core/diagnosis/incidents/verdict.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

constexpr std::size_t kMostReasons = 3;
constexpr std::size_t kMostReasonChars = 320;  // four lines of a terminal
constexpr std::size_t kMostQuotingChars = 400; // if the cause is a quoted log line

/// The consequence of every problem of a family that is at least this severe. The first row that fits is used.
struct FamilyTitle {
    Traits family;
    Severity severity;
    const char* title;
};

constexpr auto kFamilyTitles = std::to_array<FamilyTitle>({
    {Trait::OffsetIndex, Severity::Loss, TR("The broker can lose records of {dir} and reuse their offsets.")},
    {Trait::OffsetIndex, Severity::Wrong,
     TR("Segment {segment} of {dir} has a wrong offset index, with unknown effects on consumers.")},
    {Trait::OffsetIndex, Severity::Degraded, TR("Fetches from segment {segment} of {dir} can be slow.")},
    {Trait::TimeIndex, Severity::Loss, TR("Retention can delete segment {segment} of {dir} too early.")},
    {Trait::TimeIndex, Severity::Degraded,
     TR("Timestamp lookups and retention are unreliable for segment {segment} of {dir}.")},
    {Trait::TxnIndex, Severity::Wrong,
     TR("{dir} has a wrong transaction index, with unknown effects on read_committed consumers.")},
    {Trait::Snapshot, Severity::Wrong, TR("The broker can misjudge duplicates and open transactions in {dir}.")},
    {Trait::LeaderEpochs, Severity::Wrong, TR("Replicas of {dir} can diverge after a leader change.")},
});

std::string_view partitionNameOf(const Finding& finding)
{
    const std::string_view dir = finding.partition();
    return dir.substr(dir.rfind('/') + 1);
}

std::optional<Text> wrongOffsetsTitle(const Finding& finding)
{
    const TextArg partition = arg::path(std::string(partitionNameOf(finding)));
    const bool hasConsumers = finding.consumers != nullptr && !partitionNameOf(finding).starts_with(kOffsetsTopic);
    if (Text title = hasConsumers ? titleOfWrongOffsets(*finding.consumers, partition) : Text(); !title.empty()) {
        return title;
    }
    return boundText({TR("The broker serves a batch of {dir} with wrong offsets.")}, finding);
}

/// The consequence that the finding's row in the catalogue states, if it applies.
std::optional<Text> catalogueTitle(const Finding& finding)
{
    if (finding.titleFrom == nullptr ||
        (finding.severity == Severity::Info && finding.has(Trait::Routine) && !finding.has(Trait::Logged))) {
        return std::nullopt;
    }
    // The row's consequence is that of a running broker, unless it expects the failure that was predicted.
    const FindingText& general = checkRow(finding.id).text;
    const bool expectsFailure = general.effect && stopsStartup(*general.effect);
    if (stopsStartup(finding.effect) && finding.titleFrom == &general && !expectsFailure) {
        return std::nullopt;
    }
    return boundText(finding.titleFrom->consequence, finding);
}

/// The catalogue says only what holds without a simulation. With one, the title tells what consumers do there.
std::optional<Text> catalogueTitleWithEffects(const FindingAt& at, const Incident& incident, const Finding& finding)
{
    std::optional<Text> general = catalogueTitle(finding);
    const std::string_view variant = general ? finding.titleFrom->variant : "";
    const TextArg partition = arg::path(std::string(partitionNameOf(finding)));

    if (finding.has(Trait::Replicas) && variant == "corrupt") {
        const std::shared_ptr<const ConsumerEffects> effects = effectsOnReplica(at, incident, finding);
        const Text title = effects ? titleOfLogEffects(*effects, partition, factOf(finding, "broker")) : Text();
        return title.empty() ? general : title;
    }
    if (finding.consumers == nullptr || stopsStartup(finding.effect)) {
        return general;
    }
    if (isAmong(finding.id, kOffsetsOutOfOrder)) {
        return wrongOffsetsTitle(finding);
    }
    if (isAmong(finding.id, kCorruptInnerMessages)) {
        return titleOfLogEffects(*finding.consumers, partition);
    }
    const Text effect = variant == "only-text" ? titleOfLogEffects(*finding.consumers, partition) : Text();
    return effect.empty() ? general : sentence(TR("%1 %2"), {*general, effect});
}

Text failureTitle(const Finding& cause)
{
    const bool fatal = cause.effect == BrokerEffect::WillNotStart;
    const std::string place = cause.file.empty() ? cause.dir : joinPath(cause.dir, cause.file);
    if (place.empty()) {
        return sentence(fatal ? TR("The broker will not start.") : TR("The log directory will go offline."));
    }
    if (fatal && cause.has(Trait::ForeignDirectory)) { // its name can be any word
        return sentence(TR("The broker will not start because of the directory %1."), {arg::path(place)});
    }
    return sentence(fatal ? TR("The broker will not start because of %1.")
                          : TR("The log directory will go offline because of %1."),
                    {arg::path(place)});
}

Text corruptionTitle(const Finding& cause)
{
    const std::string name(partitionNameOf(cause));
    if (cause.effect == BrokerEffect::Repairs && cause.cost.truncates) {
        return sentence(TR("The last write to %1 is incomplete, and the next startup removes it."), {arg::path(name)});
    }
    if (cause.consumers != nullptr && !name.starts_with(kOffsetsTopic)) {
        if (Text title = titleOfLogEffects(*cause.consumers, arg::path(name)); !title.empty()) {
            return title;
        }
    }

    const std::optional<Offset> offset = cause.places.empty() ? std::nullopt : cause.places.front().offset;
    if (!offset) {
        return sentence(TR("The log of %1 is corrupt."), {arg::path(name)});
    }
    const char* title = TR("The log of %1 is corrupt at offset %2.");
    if (name == kClusterMetadataDir) {
        title = TR("The cluster metadata in %1 is corrupt at offset %2.");
    } else if (name.starts_with(kOffsetsTopic)) {
        title = TR("Groups can lose their committed offsets, because %1 is corrupt at offset %2.");
    }
    return sentence(title, {arg::path(name), *offset});
}

/// For a wrong index whose effects were simulated.
std::optional<Text> simulatedIndexTitle(const Finding& cause)
{
    if (cause.consumers->isHarmful()) {
        return titleOfIndexEffects(*cause.consumers, arg::path(std::string(partitionNameOf(cause))),
                                   cause.segment.value_or(Offset{}));
    }
    if (cause.has(Trait::TimeIndex)) {
        return boundText({TR("The time index of segment {segment} of {dir} is corrupt.")}, cause);
    }
    return boundText({cause.has(Trait::TxnIndex) ? TR("The transaction index of segment {segment} of {dir} is corrupt.")
                                                 : TR("The offset index of segment {segment} of {dir} is corrupt.")},
                     cause);
}

std::optional<Text> gapTitle(const Finding& cause)
{
    const std::optional<TextArg> missing = factOf(cause, "missingOffsets");
    if (cause.count > 1) {
        return boundText(
            {TR("Records of {dir} are missing starting at offset {firstMissing}, and consumers skip the gaps.")},
            cause);
    }
    return boundText({missing && missing->number == 1
                          ? TR("Offset {firstMissing} of {dir} is missing, and consumers skip it without an error.")
                          : TR("Offsets {firstMissing} to {lastMissing} of {dir} are missing, and consumers skip "
                               "them without an error.")},
                     cause);
}

/// For a problem whose row gives no consequence and that does not stop the broker.
std::optional<Text> familyTitle(const Finding& cause)
{
    if (cause.has(Trait::CorruptLog)) {
        return corruptionTitle(cause);
    }
    if (cause.has(Trait::OffsetGap)) {
        return gapTitle(cause);
    }
    if (cause.effect == BrokerEffect::Repairs) {
        return boundText({cause.isOfRunningBroker ? TR("After a crash or restart, the broker has to repair {dir}.")
                                                  : TR("The next startup has to repair {dir}.")},
                         cause);
    }
    if (cause.has(Trait::PartitionMetadata) && cause.effect == BrokerEffect::MakesWorse) {
        return boundText({TR("The broker will stop serving the records of {dir}.")}, cause);
    }
    if (cause.has(Trait::CorruptHeader) && isAtLeast(cause.severity, Severity::Degraded)) {
        if (cause.evidence.find("expectedBaseOffset")) {
            return wrongOffsetsTitle(cause);
        }
        return boundText({TR("The broker serves a batch of {dir} with a wrong leader epoch.")}, cause);
    }
    // A time index that misleads lookups keeps its general title, which also covers retention.
    const bool isSimulated =
        cause.consumers != nullptr && !cause.consumers->isPartial && !isAtLeast(cause.severity, Severity::Loss);
    if (isSimulated &&
        (cause.has(Trait::TimeIndex) ? !cause.consumers->isHarmful() : cause.severity == Severity::Wrong)) {
        return simulatedIndexTitle(cause);
    }
    // A partial simulation proves the harm, but not its extent.
    if (cause.has(Trait::TxnIndex) && cause.consumers != nullptr && cause.consumers->isHarmful()) {
        return boundText({TR("read_committed consumers of {dir} can see aborted records or skip committed ones.")},
                         cause);
    }
    const auto* const row = std::ranges::find_if(kFamilyTitles, [&](const FamilyTitle& each) {
        return cause.has(each.family) && isAtLeast(cause.severity, each.severity);
    });
    std::optional<Text> general = row == kFamilyTitles.end() ? std::nullopt : boundText({row->title}, cause);
    // An index that can lose records later may stop consumers already.
    const std::optional<Text> effect = misleadsFetches(cause) ? simulatedIndexTitle(cause) : std::nullopt;
    if (general && effect) {
        return sentence(TR("%1 %2"), {*effect, *general});
    }
    return general;
}

std::optional<Text> consequenceOf(const FindingAt& at, const Incident& incident)
{
    const Finding& cause = at(incident.cause);
    const TextArg partition = arg::path(std::string(partitionNameOf(cause)));
    if (const std::optional<Offset> corrupt = corruptOffsetAheadOf(at(incident.fix))) {
        return followedBy(
            sentence(TR("Followers of %1 cannot get past the corrupt batch at offset %2."), {partition, *corrupt}),
            catalogueTitle(at(incident.fix)).value_or(Text()));
    }

    std::optional<Text> own = catalogueTitleWithEffects(at, incident, cause);
    if (own || !isProblem(cause)) {
        return own;
    }
    if (stopsStartup(cause.effect)) {
        return failureTitle(cause);
    }
    // The account calls the offsets behind corrupt bytes corrupt, and the title must not call them missing.
    if (const auto corrupt = acknowledgedInCorruptEnd(cause); corrupt > 0 && !at(incident.fix).has(Trait::Replicas)) {
        return Text{{TR_N("%n acknowledged records at the end of %1 are corrupt."),
                     "%n acknowledged record at the end of %1 is corrupt."},
                    {partition},
                    *corrupt};
    }
    // The finding with the fix may state a consequence although the cause does not.
    std::optional<Text> missing = catalogueTitleWithEffects(at, incident, at(incident.fix));
    return missing ? missing : familyTitle(cause);
}

/// A broker that crashes under load leaves a tail in each partition that it led, and one question covers them all.
Text titleOfSeveralTails(const FindingAt& at, const Repeats& repeats)
{
    // The tails of two replicas of one partition are mostly the same records.
    std::map<std::string, std::int64_t> longest;
    for (const Incident* const incident : repeats) {
        const Finding& tail = at(incident->cause);
        std::int64_t& records = longest[std::string(partitionNameOf(tail))];
        records = std::max(records, discardedByElection(tail));
    }

    std::set<std::string> partitions;
    std::int64_t total = 0;
    for (const auto& [partition, records] : longest) {
        partitions.insert(partition);
        total += std::min(records, INT64_MAX - total);
    }
    return {{TR_N("The next startup discards %n records of %1 that may have been acknowledged."),
             "The next startup discards %n record of %1 that may have been acknowledged."},
            {partitionDirsPhrase(partitions)},
            total};
}

/// Where consumers only fail at corrupt bytes, the title has said it all.
bool effectsAddToTitle(const Finding& cause)
{
    if (cause.consumers == nullptr || stopsStartup(cause.effect)) {
        return false;
    }
    const bool isCorruption = cause.has(Trait::CorruptLog) || isAmong(cause.id, kCorruptInnerMessages);
    return !isCorruption || cause.consumers->failsWholePoll ||
           cause.consumers->first(FetchEffect::Kind::Skips) != nullptr;
}

/// What the broker does about it, unless the title has said that already.
bool brokerSentenceAdds(const Finding& cause)
{
    // The stock sentences of expectedAtStartup() say nothing specific.
    const std::array effects{cause.effect, BrokerEffect::DoesNotNotice, BrokerEffect::LeavesIt};
    if (std::ranges::any_of(effects,
                            [&](BrokerEffect each) { return cause.broker == sentence(expectedAtStartup(each)); })) {
        return false;
    }
    if (stopsStartup(cause.effect) && cause.has(Trait::BeyondPrediction)) {
        return !catalogueTitle(cause); // the check has found the same as the prediction
    }
    const bool failsOnOwnFile =
        stopsStartup(cause.effect) && english(cause.broker).find(cause.file) != std::string::npos;
    if (failsOnOwnFile && isAmong(cause.id, kExplainsItsFailure)) {
        return false;
    }
    const bool unchanged = cause.effect == BrokerEffect::DoesNotNotice || cause.effect == BrokerEffect::LeavesIt;
    return !unchanged || catalogueTitle(cause) || !familyTitle(cause);
}

} // namespace

std::optional<TextArg> factOf(const Finding& finding, std::string_view key)
{
    for (const TextArgs* const facts : {&finding.facts, &finding.evidence}) {
        if (std::optional<TextArg> fact = facts->find(key)) {
            return fact;
        }
    }

    // These placeholders follow from the finding's place.
    const std::string& dir = finding.partition();
    const std::string name = dir.substr(dir.rfind('/') + 1);
    if (key == "segment" && finding.segment) {
        return arg::offset(finding.segment->value);
    }
    if (key == "file" && !finding.file.empty()) {
        return arg::path(finding.file);
    }
    if (key == "dir" && !name.empty()) {
        return arg::path(name);
    }
    const std::optional<PartitionDirName> parsed = parsePartitionDirName(name);
    if (parsed && (key == "topic" || key == "partitionNumber")) {
        return key == "topic" ? arg::path(parsed->topic) : arg::number(parsed->partition);
    }
    return std::nullopt;
}

std::optional<Text> boundText(Sentence pattern, const Finding& finding)
{
    std::vector<TextArg> args;
    for (const char* const form : {pattern.many, pattern.one}) {
        for (const std::string_view key : placeholdersOf(form)) {
            std::optional<TextArg> fact = factOf(finding, key);
            if (!fact) {
                return std::nullopt;
            }
            fact->key = key;
            args.push_back(std::move(*fact));
        }
    }
    Text text{pattern, args};
    if (*pattern.one != '\0') {
        text.count = finding.facts.find(kPluralFact).value_or(arg::count(1)).number;
    }
    return text;
}

Text incidentTitle(const FindingAt& at, const Repeats& repeats)
{
    const Finding& cause = at(repeats.front()->cause);
    if (repeats.size() > 1 && needsOnlyExport(cause)) {
        return titleOfSeveralTails(at, repeats);
    }

    std::set<std::string_view> others;
    std::set<std::optional<Offset>> segments;
    for (const Incident* const incident : repeats) {
        others.insert(partitionNameOf(at(incident->cause)));
        segments.insert(at(incident->cause).segment);
    }
    others.erase(partitionNameOf(cause));
    others.erase("");

    std::optional<Text> title = consequenceOf(at, *repeats.front());
    if (!title) {
        Problem problem = problemAt(cause, {});
        problem.dir = partitionNameOf(cause);
        title = sentence(TR("%1."), {headlineOf(problem, nullptr)});
    }

    // A broker that does not start affects all partitions anyway, so they are not counted then.
    const bool isOfOneSegment =
        title->args.find("segment") || (cause.consumers != nullptr && cause.has(Trait::OffsetIndex | Trait::TxnIndex));
    if (others.empty() && segments.size() > 1 && isOfOneSegment) {
        return {{TR_N("%1 %n more segments are affected."), "%1 %n more segment is affected."},
                {*title},
                std::ssize(segments) - 1};
    }
    if (others.empty() || stopsStartup(cause.effect)) {
        return *title;
    }
    return {{TR_N("%1 %n more partitions are affected."), "%1 %n more partition is affected."},
            {*title},
            std::ssize(others)};
}

Text titleOfSoleFinding(const Finding& finding)
{
    const Incident alone{.severity = finding.severity};
    return incidentTitle([&finding](std::size_t) -> const Finding& { return finding; }, {&alone});
}

bool countsAtMost(const Finding& finding)
{
    // The catalogue names the variants whose title says "up to" after the one that they qualify, as in "gap-at-most".
    return finding.titleFrom != nullptr && std::string_view(finding.titleFrom->variant).ends_with("-at-most");
}

bool namesWhoIsAffected(const Finding& related)
{
    return related.has(Trait::Topic | Trait::LostMarker) && !related.has(Trait::Logged);
}

std::vector<Text> incidentReasons(const FindingAt& at, const Incident& incident, const Text& title)
{
    const Finding& cause = at(incident.cause);
    std::vector<Text> reasons;
    std::size_t chars = 0;
    // A sentence is left out if it was said already, or if there is no room and it is not essential.
    const auto add = [&](const Text& text, bool essential) {
        const std::string words = english(text);
        const auto says = [&](const Text& other) { return english(other).find(words) != std::string::npos; };
        if (!says(title) && std::ranges::none_of(reasons, says) &&
            (essential || (reasons.size() < kMostReasons && chars + words.size() <= kMostReasonChars))) {
            reasons.push_back(text);
            chars += words.size() + 1;
        }
    };

    add(cause.sentence, /*essential=*/true);
    if (!catalogueTitle(cause)) { // the title may then be that of the fix, which needs its own proof
        add(at(incident.fix).sentence, /*essential=*/true);
    }
    if (const auto logged =
            std::ranges::find_if(incident.related, [&](std::size_t i) { return at(i).has(Trait::Logged); });
        logged != incident.related.end()) {
        // Of the lines of one log recovery, this one says what happened to the records.
        const auto truncation = std::ranges::find_if(
            incident.related, [&](std::size_t i) { return quotesMessage(at(i), "recovery-truncated"); });
        add(at(truncation != incident.related.end() ? *truncation : *logged).sentence, /*essential=*/true);
    }
    // The sentence about a group beyond the log end advises a reset, which is wrong once the records are back.
    const bool recordsComeBack = isAmong(cause.id, kRotatedSegment) || isAmong(cause.id, kRecordsInStray);
    const auto staysAffected = [&](std::size_t i) {
        return namesWhoIsAffected(at(i)) && !(recordsComeBack && isAmong(at(i).id, kGroupBeyondEnd));
    };
    if (const auto affected = std::ranges::find_if(incident.related, staysAffected);
        affected != incident.related.end()) {
        add(at(*affected).sentence, reasons.size() < kMostReasons);
    }
    if (effectsAddToTitle(cause)) {
        add(consumersText(cause), reasons.size() < kMostReasons);
    }

    if (reasons.size() < kMostReasons && brokerSentenceAdds(cause)) {
        // Without this sentence, a title about an election would lack its reason.
        const bool explainsTitle = cause.has(Trait::SpreadsIfLeader | Trait::DiscardsIfElected);
        add(cause.broker, stopsStartup(cause.effect) || explainsTitle);
    }
    if (!cause.cause.empty() && cause.has(Trait::Logged)) { // a quote needs its meaning more than a fact its cause
        add(cause.cause, chars + english(cause.cause).size() <= kMostQuotingChars);
    } else if (!cause.cause.empty()) {
        // The proof that a replica lacks its oldest records is long, but steps such as "correct the clock" make no
        // sense without the cause.
        add(sentence(TR("Likely cause: %1"), {cause.cause}),
            /*essential=*/cause.has(Trait::Replicas) && isAtLeast(cause.severity, Severity::Loss));
    }
    return reasons;
}

} // namespace core
