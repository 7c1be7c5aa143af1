#include "core/steps/only_copy.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/health/catalogue/finding_sets.h"
#include "core/health/incident_text.h"
#include "core/health/replicas/replica_phrases.h"
#include "core/health/replicas/stranded_records.h"
#include "core/health/replicas/unique_records.h"
#include "core/server_log/log_story.h"

namespace core {

namespace {

bool isRemovalAdvised(const Finding& fix)
{
    if (fix.has(Trait::Logged)) {
        // The fix of a line that is over has been replaced.
        const LogMessage& message = logMessage(factOf(fix, "message")->text);
        const std::optional<TextArg> advice = fix.repair.how.args.find("fix");
        const bool isOwnFix = advice && advice->nested != nullptr && *advice->nested == sentence(message.fix);
        return message.fixRemovesRecords && (isProblem(fix) || isOwnFix);
    }
    const FindingText* const text = textWithFixOf(fix);
    return text != nullptr && text->fix.removesRecords;
}

/// Only the first partitions that a message names are kept.
void addPartitionsOfSameTopics(std::set<std::string>& dirs, const Case& subject, const Broker& broker)
{
    const auto topicOf = [](const std::string& dir) { return dir.substr(0, dir.rfind('-')); };
    std::set<std::string> topics;
    std::ranges::transform(dirs, std::inserter(topics, topics.end()), topicOf);
    for (const auto& logDir : subject.directoriesOf(broker.logDirs)) {
        std::ranges::copy_if(userPartitionsIn(*logDir), std::inserter(dirs, dirs.end()),
                             [&](const std::string& dir) { return topics.contains(topicOf(dir)); });
    }
}

std::set<std::string> partitionsOfFix(const Finding& fix, const Case& subject)
{
    if (!fix.has(Trait::Logged)) {
        return {lastName(fix.partition())};
    }
    std::set<std::string> dirs;
    if (const LogStory* const story = storyOfLogDir(subject, fix.logDir)) {
        for (const LogMatch& match : story->matches) {
            if (match.message->id == factOf(fix, "message")->text) {
                std::ranges::transform(match.places, std::inserter(dirs, dirs.end()), &LogPlace::dir);
                if (match.morePlaces) {
                    addPartitionsOfSameTopics(dirs, subject, subject.brokerOf(fix.logDir));
                }
            }
        }
    }
    return dirs;
}

Text warningAboutRemoval(const std::vector<Step::Removal>& removed, const Case& subject)
{
    UniqueRecordsFinder finder(subject);
    for (const auto& [logDir, dir] : removed) {
        finder.leaveOut(logDir, dir);
    }

    std::set<std::string> partitions;
    bool isCertain = true;
    for (const auto& [logDir, dir] : removed) {
        if (!finder.in(logDir, dir).offsets.empty()) {
            partitions.insert(dir);
            isCertain = isCertain && hasOtherReplica(subject, logDir, dir) == Tri::No;
        }
    }
    if (partitions.empty()) {
        return {};
    }
    return sentence(
        isCertain
            ? CORE_TEXT("core", "That takes away the only copy of records of %1, and consumers lose them.")
            : CORE_TEXT("core", "That can take away the only copy of records of %1, and consumers then lose them."),
        {arg::text(partitionDirsPhrase(partitions))});
}

/// Of two directories of one partition the longer stays, which costs nothing if it has all records of the other.
void dropContainedDuplicates(std::vector<Step::Removal>& removed, const Case& subject)
{
    UniqueRecordsFinder finder(subject);
    std::set<std::string> contained;
    for (const auto& [logDir, dir] : removed) {
        if (finder.in(logDir, dir).offsets.empty()) {
            contained.insert(dir);
        }
    }
    std::erase_if(removed, [&contained](const Step::Removal& each) { return contained.contains(each.dir); });
}

Text warningAboutAdvice(const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    std::vector<Step::Removal> removed = partitionDirsOf(incident);
    // The files are not here, or the user chooses the segment or the partitions.
    if (removed.empty() || incident.fix().segment || removed.front().dir == kClusterMetadataDir) {
        return sentence(CORE_TEXT("core", "Consumers lose any record that only those files have."));
    }
    if (kDuplicatePartition.contains(incident.fix().id)) {
        dropContainedDuplicates(removed, subject);
    }
    return warningAboutRemoval(removed, subject);
}

} // namespace

std::vector<Step::Removal> partitionDirsOf(const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    std::vector<Step::Removal> dirs;
    for (const Incident* const occurrence : incident.occurrences()) {
        const Finding& fix = incident.ofCase().finding(occurrence->fix);
        for (const std::string& dir : partitionsOfFix(fix, subject)) {
            for (const std::size_t logDir : subject.brokerOf(fix.logDir).logDirs) {
                if (!dir.empty() && subject.logDirs()[logDir].directory->names(dir)) {
                    dirs.push_back({.logDir = logDir, .dir = dir});
                }
            }
        }
    }
    return dirs;
}

void adjust::warnOfOnlyCopies(const IncidentFacts& incident, std::vector<Step>& steps)
{
    for (Step& step : steps) {
        if (!step.removes.empty()) {
            step.text = followedBy(step.text, warningAboutRemoval(step.removes, incident.ofCase().subject()));
        } else if (step.text == incident.fix().repair.how && isRemovalAdvised(incident.fix())) {
            step.text = followedBy(step.text, warningAboutAdvice(incident));
        }
    }
}

} // namespace core
