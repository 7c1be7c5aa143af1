// 1. Each history gives its deletions: the metadata log of each cluster, and then the server logs of each node. The
//    metadata log has exact times, so a server log only adds what that does not show.
// 2. Deletions that the same sentence describes, and that lie close together, make one group.
// 3. Each kind gets a line for its latest group. Lines that are left go to the next groups, and the last line of a kind
//    names the topics of all its groups that got none.

#include "core/diagnosis/log_answers/recent_deletions.h"

#include <algorithm>
#include <set>

#include "core/base/shown_zone.h"
#include "core/case/case_evidence.h"
#include "core/case/retention_history.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/file_name.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace core {

namespace {

using DeletionKind = RecentDeletion::Kind;

constexpr std::int64_t kRecentDeletionMs = std::int64_t{7} * 24 * 3'600'000;
constexpr std::int64_t kOneOperationMs = 60'000;
constexpr std::size_t kMostNamedTopics = 3;

/// What happened to one topic, or to the default of a broker.
struct SingleDeletion {
    DeletionKind kind = DeletionKind::Topics;
    TimestampMs time = {};
    bool isServerLogTime = false;
    ConfigScope scope = {};
    const char* pattern = ""; // of a change: its sentence, with the scopes as %1
    std::vector<TextArg> values = {};
    bool isUndone = false; // the topic was created again, or the setting was raised again
};
using DeletionGroup = std::vector<SingleDeletion>; // the latest first

TextArg policyArg(const RetentionConfig::Policy& policy)
{
    if (policy.compacts && policy.deletes) {
        return arg::name("compact,delete");
    }
    return arg::name(policy.compacts ? "compact" : "delete");
}

/// Sets the sentence of a change. Returns false if the change deletes nothing more than before.
bool describeChange(const RetentionChange& change, SingleDeletion& deletion)
{
    const std::int64_t ms = *change.after.ms;
    if (change.lowersTime() && change.knowsTimeBefore && *change.before.ms >= 0) {
        deletion.pattern = TR("Retention of %1 was lowered from %2 to %3.");
        deletion.values = {arg::duration(*change.before.ms), arg::duration(ms)};
    } else if (change.lowersTime()) {
        deletion.pattern = TR("Retention of %1 was set to %2.");
        deletion.values = {arg::duration(ms)};
    } else if (change.lowersSize()) {
        deletion.pattern = TR("Retention of %1 was limited to %2 per partition.");
        deletion.values = {arg::size(*change.after.bytes)};
    } else if (change.widensPolicy()) {
        deletion.pattern = TR("The cleanup policy of %1 was set to %2.");
        deletion.values = {policyArg(*change.after.policy)};
    } else {
        return false;
    }
    return true;
}

/// Whether the limit that `change` has tightened is looser again in `latest`.
bool isLoosenedIn(const RetentionConfig& latest, const RetentionChange& change)
{
    const RetentionChange back{.before = latest, .after = change.after};
    if (change.lowersTime()) {
        return back.lowersTime();
    }
    return change.lowersSize() ? back.lowersSize() : back.widensPolicy();
}

/// Step 1.
class DeletionCollector {
public:
    explicit DeletionCollector(const Case& subject)
    {
        bool showsAll = !subject.hasData();
        for (const CaseLogDir& logDir : subject.logDirs()) {
            const std::optional<std::vector<std::string>> dirs = logDir.onlyDirs();
            showsAll = showsAll || !dirs;
            for (const std::string& dir : dirs.value_or(std::vector<std::string>())) {
                showsAll = showsAll || dir == kClusterMetadataDir;
                if (const std::optional<PartitionDirName> name = parsePartitionDirName(dir)) {
                    topicsInView_.insert(name->topic);
                }
            }
        }
        showsAllTopics_ = showsAll;
    }

    void add(const RetentionHistory& history, bool isServerLog, TimestampMs latest)
    {
        hasMetadataLog_ = hasMetadataLog_ || !isServerLog;
        const auto take = [&](SingleDeletion deletion) {
            deletion.isServerLogTime = isServerLog;
            if (deletion.time >= latest + -kRecentDeletionMs && isListed(deletion) && isNew(deletion)) {
                deletions_.push_back(std::move(deletion));
            }
        };

        std::set<std::string> createdLater;
        for (auto event = history.events().rbegin(); event != history.events().rend(); ++event) {
            if (event->kind == TopicEvent::Kind::Created) {
                createdLater.insert(event->scope.name);
            } else if (event->kind == TopicEvent::Kind::Deleted) {
                // Without the record of its creation or a snapshot from its time, only the ID of a topic is known.
                const std::string& name = event->scope.name.empty() ? event->topicId : event->scope.name;
                take({.time = event->time, .scope = {.name = name}, .isUndone = createdLater.contains(name)});
            } else if (event->kind == TopicEvent::Kind::RecordsDeleted) {
                take({.kind = DeletionKind::Request, .time = event->time, .scope = event->scope});
            }
        }

        std::map<ConfigScope, RetentionConfig> latestLimits;
        for (const RetentionChange& change : history.changes()) {
            const RetentionConfig& now = latestLimits.try_emplace(change.scope, change.after).first->second;
            SingleDeletion deletion{.kind = DeletionKind::Settings, .time = change.time, .scope = change.scope};
            if (isChangeCertain(change, isServerLog) && describeChange(change, deletion)) {
                deletion.isUndone = isLoosenedIn(now, change);
                take(std::move(deletion));
            }
        }
    }

    std::vector<SingleDeletion> finish() &&
    {
        std::ranges::stable_sort(deletions_, std::greater(), &SingleDeletion::time);
        return std::move(deletions_);
    }

private:
    /// A broker without a replica of a new topic logs only its settings, in the words of a change. So a first line
    /// counts only if no metadata log knows better, and not for compaction, which most topics have from the start.
    bool isChangeCertain(const RetentionChange& change, bool isServerLog) const
    {
        return change.knowsBefore || !isServerLog || (!hasMetadataLog_ && (change.lowersTime() || change.lowersSize()));
    }

    /// Kafka Streams purges its repartition topics all the time, and Kafka some of its internal topics.
    bool isListed(const SingleDeletion& deletion) const
    {
        const std::string& name = deletion.scope.name;
        const bool isRoutine =
            name.ends_with("-repartition") || (deletion.kind == DeletionKind::Request && name.starts_with("__"));
        return !deletion.scope.isTopic() || (!isRoutine && (showsAllTopics_ || topicsInView_.contains(name)));
    }

    /// Every node records the same deletion, some in several lines. So each is listed once, by its first source.
    bool isNew(const SingleDeletion& deletion)
    {
        return seen_.emplace(deletion.kind, deletion.scope, deletion.pattern).second;
    }

    bool showsAllTopics_ = true;
    bool hasMetadataLog_ = false;
    std::set<std::string> topicsInView_;
    std::set<std::tuple<DeletionKind, ConfigScope, std::string_view>> seen_;
    std::vector<SingleDeletion> deletions_;
};

std::vector<SingleDeletion> singleDeletionsOf(const Case& subject)
{
    // File times change when files are copied, so they count only where no log shows a time.
    TimestampMs latest{0};
    std::map<std::string, const Broker*> newestByCluster;
    for (const Broker& broker : subject.brokers()) {
        if (!broker.inView) {
            continue;
        }
        const std::optional<TimestampMs> metadataTime = broker.cluster ? broker.cluster->lastTime : std::nullopt;
        const std::optional<TimestampMs> time = broker.timeGiven || !metadataTime ? broker.time : metadataTime;
        latest = std::max(latest, time.value_or(latest));

        const Broker*& newest = newestByCluster[broker.clusterId];
        if (broker.cluster != nullptr && (newest == nullptr || broker.cluster->asOf > newest->cluster->asOf)) {
            newest = &broker;
        }
    }

    std::vector<RetentionHistory> ofServerLogs;
    for (const std::optional<std::int32_t> node : nodesWithServerLogs(subject.evidence())) {
        Settings settings = subject.given().settings;
        subject.evidence().addSettings(settings, node, /*alone=*/subject.brokers().size() <= 1);
        ofServerLogs.push_back(RetentionHistory::ofServerLogs(settings, subject.evidence(), node));
        latest = std::max(latest, ofServerLogs.back().end());
    }

    DeletionCollector collector(subject);
    for (const auto& [clusterId, broker] : newestByCluster) {
        if (broker != nullptr) {
            collector.add(RetentionHistory::ofMetadataLog(*broker), /*isServerLog=*/false, latest);
        }
    }
    for (const RetentionHistory& history : ofServerLogs) {
        collector.add(history, /*isServerLog=*/true, latest);
    }
    return std::move(collector).finish();
}

/// Step 2.
std::vector<DeletionGroup> groupedDeletions(std::vector<SingleDeletion> deletions)
{
    std::vector<DeletionGroup> groups;
    for (SingleDeletion& deletion : deletions) {
        // The groups are ordered by time, so the search ends at the first that is too late.
        DeletionGroup* own = nullptr;
        for (auto group = groups.rbegin(); group != groups.rend() && own == nullptr; ++group) {
            const SingleDeletion& first = group->front();
            if (first.time > deletion.time + kOneOperationMs) {
                break;
            }
            const bool isAlike = first.kind == deletion.kind && first.values == deletion.values &&
                                 std::string_view(first.pattern) == deletion.pattern;
            own = isAlike ? &*group : nullptr;
        }
        (own != nullptr ? *own : groups.emplace_back()).push_back(std::move(deletion));
    }
    return groups;
}

Text scopePhrase(const ConfigScope& scope)
{
    switch (scope.kind) {
    case ConfigScope::Kind::Topic:
        break;
    case ConfigScope::Kind::Broker:
        return sentence(TR("broker %1"), {arg::path(scope.name)});
    case ConfigScope::Kind::AllBrokers:
        return sentence(TR("all brokers"));
    }
    return sentence("%1", {arg::path(scope.name)});
}

TextArg scopesArg(const DeletionGroup& deletions)
{
    std::set<ConfigScope> scopes;
    for (const SingleDeletion& each : deletions) {
        scopes.insert(each.scope);
    }
    std::vector<Text> names;
    std::ranges::transform(scopes, std::back_inserter(names), scopePhrase);
    return arg::text(listPhrase(names, kMostNamedTopics));
}

Text whatWasDeleted(const DeletionGroup& group)
{
    const SingleDeletion& latest = group.front();
    std::vector<TextArg> args{scopesArg(group)};
    args.insert(args.end(), latest.values.begin(), latest.values.end());

    switch (latest.kind) {
    case DeletionKind::Topics:
        return sentence(group.size() == 1 ? TR("Topic %1 was deleted.") : TR("Topics %1 were deleted."), args);
    case DeletionKind::Request:
        return sentence(TR("A DeleteRecords request deleted records of %1."), args);
    case DeletionKind::Settings:
        break;
    }
    return sentence(latest.pattern, args);
}

/// Empty if nothing was undone.
Text whatWasUndone(const DeletionGroup& group)
{
    DeletionGroup undone;
    std::ranges::copy_if(group, std::back_inserter(undone), &SingleDeletion::isUndone);
    if (undone.empty()) {
        return {};
    }
    if (group.front().kind == DeletionKind::Topics) {
        return sentence(undone.size() == 1 ? TR("Topic %1 was then created again.")
                                           : TR("Topics %1 were then created again."),
                        {scopesArg(undone)});
    }
    return undone.size() == group.size() ? sentence(TR("That was later changed back."))
                                         : sentence(TR("For %1, that was later changed back."), {scopesArg(undone)});
}

Text whatCameBefore(const DeletionGroup& earlier)
{
    return sentence(earlier.front().kind == DeletionKind::Settings
                        ? TR("Before that, retention or the cleanup policy was tightened for %1.")
                        : TR("Before that, the same happened to %1."),
                    {scopesArg(earlier)});
}

RecentDeletion lineOfDeletions(const DeletionGroup& group, const DeletionGroup& earlier)
{
    const SingleDeletion& latest = group.front();
    RecentDeletion line{.kind = latest.kind,
                        .time = latest.time,
                        .isServerLogTime = latest.isServerLogTime,
                        .text = whatWasDeleted(group)};
    for (const Text& more : {whatWasUndone(group), earlier.empty() ? Text() : whatCameBefore(earlier)}) {
        if (!more.empty()) {
            line.text = sentence(TR("%1 %2"), {line.text, more});
        }
    }

    std::set<std::string> topics;
    for (const DeletionGroup* const deletions : {&group, &earlier}) {
        for (const SingleDeletion& each : *deletions) {
            if (each.scope.isTopic()) {
                topics.insert(each.scope.name);
            }
        }
    }
    line.topics.assign(topics.begin(), topics.end());
    return line;
}

/// Step 3. Takes the kinds of the candidates, the latest first, and returns the indexes of those that get a line.
std::set<std::size_t> candidatesWithLine(const std::vector<DeletionKind>& kinds)
{
    std::set<std::size_t> chosen;
    std::set<DeletionKind> shown;
    for (std::size_t i = 0; i < kinds.size(); ++i) {
        if (shown.insert(kinds[i]).second) {
            chosen.insert(i);
        }
    }
    for (std::size_t i = 0; i < kinds.size() && chosen.size() < RecentDeletions::kMostLines; ++i) {
        chosen.insert(i);
    }
    return chosen;
}

} // namespace

TextArg RecentDeletion::shownTime() const
{
    const std::string exact = englishTime(time.value);
    return isServerLogTime ? arg::name(exact.substr(0, exact.find('.'))) : arg::timePart(TimePart::Second, time.value);
}

std::string_view deletionKindName(RecentDeletion::Kind kind)
{
    switch (kind) {
    case DeletionKind::Topics:
        return "topics";
    case DeletionKind::Settings:
        return "settings";
    case DeletionKind::Request:
        break;
    }
    return "deleteRecords";
}

std::optional<RecentDeletion::Kind> parseDeletionKind(std::string_view name)
{
    for (const DeletionKind kind : {DeletionKind::Topics, DeletionKind::Settings, DeletionKind::Request}) {
        if (deletionKindName(kind) == name) {
            return kind;
        }
    }
    return std::nullopt;
}

Text RecentDeletions::sources() const
{
    const auto ofServerLogs = std::ranges::count_if(lines, &RecentDeletion::isServerLogTime);
    if (ofServerLogs == 0) {
        return sentence(TR("from the metadata log"));
    }
    return sentence(ofServerLogs == std::ssize(lines) ? TR("from the server logs")
                                                      : TR("from the metadata log and the server logs"));
}

std::shared_ptr<const RecentDeletions> recentDeletionsOf(const Case& subject)
{
    const std::vector<DeletionGroup> groups = groupedDeletions(singleDeletionsOf(subject));
    if (groups.empty()) {
        return nullptr;
    }
    std::vector<DeletionKind> kinds;
    std::ranges::transform(groups, std::back_inserter(kinds),
                           [](const DeletionGroup& each) { return each.front().kind; });
    const std::set<std::size_t> chosen = candidatesWithLine(kinds);

    // Going back in time, the groups without a line are left for the nearest later line of their kind.
    RecentDeletions recent;
    std::map<DeletionKind, DeletionGroup> leftOver;
    for (std::size_t i = groups.size(); i-- > 0;) {
        DeletionGroup& earlier = leftOver[kinds[i]];
        if (chosen.contains(i)) {
            recent.lines.insert(recent.lines.begin(), lineOfDeletions(groups[i], std::exchange(earlier, {})));
        } else {
            earlier.insert(earlier.end(), groups[i].begin(), groups[i].end());
        }
    }
    return std::make_shared<const RecentDeletions>(std::move(recent));
}

std::shared_ptr<const RecentDeletions> mergedDeletions(std::vector<RecentDeletion> ofHosts)
{
    // Each host has the same metadata log, and its server log shows the same deletion at a slightly different time.
    std::ranges::stable_sort(ofHosts, std::greater(), &RecentDeletion::time);
    std::set<std::string> seen;
    std::erase_if(ofHosts, [&seen](const RecentDeletion& line) { return !seen.insert(english(line.text)).second; });
    if (ofHosts.empty()) {
        return nullptr;
    }

    std::vector<DeletionKind> kinds;
    std::ranges::transform(ofHosts, std::back_inserter(kinds), &RecentDeletion::kind);
    RecentDeletions recent;
    for (const std::size_t i : candidatesWithLine(kinds)) {
        recent.lines.push_back(std::move(ofHosts[i]));
    }
    return std::make_shared<const RecentDeletions>(std::move(recent));
}

} // namespace core
