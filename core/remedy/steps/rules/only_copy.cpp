#include "core/remedy/steps/rules/only_copy.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/case/log_dir_use.h"
#include "core/case/server_log/log_story.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident_text.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/stranded_records.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/remedy/steps/procedure/wording.h"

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
    const auto topicOf = [](const std::string& dir) {
        return parsePartitionDirName(dir).value_or(PartitionDirName()).topic;
    };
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

std::set<std::string> formerNamesOfStrays(const Directory& logDir)
{
    std::set<std::string> dirs;
    if (const auto entries = logDir.names("")) {
        for (const DirEntry& entry : entries.value()) {
            const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
            if (name && name->state == PartitionDirState::Stray) {
                dirs.insert(name->topic + '-' + std::to_string(name->partition));
            }
        }
    }
    return dirs;
}

/// For a log dir that was left behind, it is the successor that makes way.
std::vector<Action::Removal> partitionDirsOfNodes(const IncidentFacts& incident, MovedOut which)
{
    const Case& subject = incident.ofCase().subject();
    std::set<std::size_t> logDirs;
    for (const Finding* const fix : incident.fixes()) {
        const Broker& node = subject.brokerOf(currentLogDirFor(subject, fix->logDir));
        logDirs.insert(node.logDirs.begin(), node.logDirs.end());
    }

    std::vector<Action::Removal> dirs;
    for (const std::size_t logDir : logDirs) {
        const Directory& directory = *subject.logDirs()[logDir].directory;
        const std::set<std::string> strays = formerNamesOfStrays(directory);
        for (const std::string& dir : userPartitionsIn(directory)) {
            if (which == MovedOut::AllOfNode || strays.contains(dir)) {
                dirs.push_back({.logDir = logDir, .dir = dir});
            }
        }
    }
    return dirs;
}

/// `uncompared` are further partitions of which the files do not tell.
Text warningAboutRemoval(const std::vector<Action::Removal>& removed, const Case& subject,
                         std::set<std::string> uncompared = {})
{
    UniqueRecordsFinder finder(subject);
    for (const auto& [logDir, dir] : removed) {
        finder.leaveOut(logDir, dir);
    }

    std::set<std::string> partitions;
    bool isCertain = true;
    for (const auto& [logDir, dir] : removed) {
        const Tri hasOnlyCopy = finder.in(logDir, dir).exist;
        if (hasOnlyCopy == Tri::Yes) {
            partitions.insert(dir);
            isCertain = isCertain && hasOtherReplica(subject, logDir, dir) == Tri::No;
        } else if (hasOnlyCopy == Tri::Unknown) {
            uncompared.insert(dir);
        }
    }

    const auto about = [](const std::set<std::string>& dirs, const char* words) {
        return dirs.empty() ? Text() : sentence(words, {partitionDirsPhrase(dirs)});
    };
    std::erase_if(uncompared, [&partitions](const std::string& dir) { return partitions.contains(dir); });
    const char* const loss =
        isCertain ? TR("That takes away the only copy of records of %1, and consumers lose them.")
                  : TR("That can take away the only copy of records of %1, and consumers then lose them.");
    const char* const doubt =
        TR("The files do not show whether that takes away the only copy of records of %1. If so, consumers lose them.");
    return followedBy(about(partitions, loss), about(uncompared, doubt));
}

/// Of two directories of one partition the longer stays, which costs nothing if it has all records of the other.
Text warningAboutDuplicates(std::vector<Action::Removal> duplicates, const Case& subject)
{
    UniqueRecordsFinder finder(subject);
    std::set<std::string> contained;
    std::set<std::string> uncompared;
    for (const auto& [logDir, dir] : duplicates) {
        if (const Tri hasOnlyCopy = finder.in(logDir, dir).exist; hasOnlyCopy != Tri::Yes) {
            (hasOnlyCopy == Tri::No ? contained : uncompared).insert(dir);
        }
    }

    std::erase_if(uncompared, [&contained](const std::string& dir) { return contained.contains(dir); });
    std::erase_if(duplicates, [&](const Action::Removal& each) {
        return contained.contains(each.dir) || uncompared.contains(each.dir);
    });
    return warningAboutRemoval(duplicates, subject, std::move(uncompared));
}

Text warningAboutAdvice(const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    if (isAmong(incident.fix().id, kLogDirLeftBehind)) {
        return warningAboutRemoval(partitionDirsOfNodes(incident, MovedOut::AllOfNode), subject);
    }

    const std::vector<Action::Removal> removed = partitionDirsOf(incident);
    // The files are not here, or the user chooses the segment or the partitions.
    if (removed.empty() || incident.fix().segment || removed.front().dir == kClusterMetadataDir) {
        return sentence(TR("Consumers lose any record that only those files have."));
    }
    return isAmong(incident.fix().id, kDuplicatePartition) ? warningAboutDuplicates(removed, subject)
                                                           : warningAboutRemoval(removed, subject);
}

/// Empty if the step takes no records away.
Text warningAboutStep(const Action& step, const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    if (step.movesOut == MovedOut::ForAdoption) { // all replicas move, so there is nothing to compare
        return sentence(
            TR("These files are still needed: consumers lose their records until a new cluster has adopted them."));
    }
    if (step.movesOut != MovedOut::Nothing) {
        return warningAboutRemoval(partitionDirsOfNodes(incident, step.movesOut), subject);
    }
    if (!step.removes.empty()) {
        return warningAboutRemoval(step.removes, subject);
    }
    const bool quotesRemoval = step.quotesFix && isRemovalAdvised(incident.fix());
    return quotesRemoval ? warningAboutAdvice(incident) : Text();
}

} // namespace

std::vector<Action::Removal> partitionDirsOf(const IncidentFacts& incident)
{
    const Case& subject = incident.ofCase().subject();
    std::vector<Action::Removal> dirs;
    for (const Finding* const fix : incident.fixes()) {
        for (const std::string& dir : partitionsOfFix(*fix, subject)) {
            for (const std::size_t logDir : subject.brokerOf(fix->logDir).logDirs) {
                if (!dir.empty() && listsPartitionDir(subject.logDirs()[logDir], dir)) {
                    dirs.push_back({.logDir = logDir, .dir = dir});
                }
            }
        }
    }
    return dirs;
}

void warnOfOnlyCopies(const IncidentFacts& incident, Actions& steps)
{
    for (Action& step : steps) {
        if (const Text warning = warningAboutStep(step, incident); !warning.empty()) {
            step.caveats.insert(step.caveats.begin(), caveat::Quoted{warning});
        }
    }
}

} // namespace core
