// The old and the new directory of a partition have the same offsets, so only one can be served. The records of the
// other are exported, and produced again. No step deletes either.

#include "core/remedy/steps/rules/stray_steps.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/base/checksum.h"
#include "core/base/kafka_names.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/stray_records.h"
#include "core/remedy/steps/procedure/loss_words.h"
#include "core/remedy/steps/procedure/wording.h"
#include "core/remedy/steps/rules/leftover_steps.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {

namespace {

/// Collects the commands for the -stray directories of one broker.
class StraySteps {
public:
    explicit StraySteps(const CaseFacts& ofCase)
        : ofCase_(ofCase)
    {
    }

    void add(const StrayRecords& stray)
    {
        if (!stray.isPutBack) {
            exportAndMoveOut(stray.logDir, stray.dir, stray.partition);
            return;
        }

        const std::string old = pathOf(stray.logDir, stray.dir);
        if (stray.successorLogDir) {
            makeWayFor(stray, *stray.successorLogDir);
        }
        renames_.andThen(Command("mv -T %1 %2", {word::path(old), word::path(pathOf(stray.logDir, stray.partition))}));
        putBack_.insert(stray.partition);
    }

    Actions beforeCheck() const
    {
        Actions steps;
        if (!exported_.empty()) {
            const Text text = sentence(TR("The old and the new records of %1 have the same offsets. "
                                          "Export those that will not be served."),
                                       {partitionDirsPhrase(exported_)});
            steps.push_back(withCommand({.advice = text, .kind = StepSpec::Export}, exports_));
        }
        if (!topicIds_.empty()) {
            const Text text = sentence(TR("Give each -stray directory the topic ID of its partition."));
            steps.push_back(withCommand({.advice = text, .changesLogDir = true}, topicIds_));
        }
        if (!moves_.empty()) {
            const Text text = sentence(TR("Move the exported directories out of the log directory, and keep them."));
            steps.push_back(withCommand({.advice = text, .changesLogDir = true}, moves_));
        }
        if (!putBack_.empty()) {
            const Text text = sentence(TR("Put the records of %1 back, by giving the -stray directory "
                                          "its old name. Nothing is deleted."),
                                       {partitionDirsPhrase(putBack_)});
            steps.push_back(withCommand({.advice = text, .changesLogDir = true}, renames_));
        }
        return steps;
    }

    bool hasExports() const { return !exported_.empty(); }

private:
    std::string pathOf(std::size_t logDir, const std::string& dir) const
    {
        return joinPath(ofCase_.commands().pathOfLogDir(logDir), dir);
    }

    void makeWayFor(const StrayRecords& stray, std::size_t successorLogDir)
    {
        const std::string successor = pathOf(successorLogDir, stray.partition);
        if (!stray.hasTopicId && stray.successorHasTopicId) { // otherwise the next check has the repair
            topicIds_.andThen(Command("cp -p %1 %2", {word::path(joinPath(successor, kPartitionMetadataFile)),
                                                      word::path(pathOf(stray.logDir, stray.dir))}));
        }
        if (stray.successorHasRecords) {
            exportAndMoveOut(successorLogDir, stray.partition, stray.partition);
            return;
        }

        // The empty one becomes a stray itself. If a record reaches it before the broker stops, the next check finds
        // it.
        const std::string name =
            fmt::format("{}.{:032x}-stray", stray.partition, crc32c(std::as_bytes(std::span(stray.dir))));
        renames_.andThen(Command("mv -T %1 %2", {word::path(successor), word::path(pathOf(successorLogDir, name))}));
    }

    void exportAndMoveOut(std::size_t logDir, const std::string& dir, const std::string& partition)
    {
        exports_.andThen(Command("seglens records %1 --jsonl --payload base64 --include-deleted > %2",
                                 {word::path(pathOf(logDir, dir)), word::value(dir + ".jsonl")}));
        moves_.andThen(commandToMoveOutOf(ofCase_, logDir, dir));
        exported_.insert(partition);
    }

    const CaseFacts& ofCase_;
    Command exports_;
    Command topicIds_;
    Command moves_;
    Command renames_;
    std::set<std::string> exported_;
    std::set<std::string> putBack_;
};

} // namespace

Actions give::serveStrayRecords(const IncidentFacts& incident)
{
    // A finding that comes first takes in the others of its kind, so the occurrences do not list them all.
    const CaseFacts& ofCase = incident.ofCase();
    const bool putsBack = incident.fix().has(Trait::ComesFirst);
    std::map<std::size_t, std::set<std::string>> partitionsByBroker;
    for (const Finding& finding : ofCase.assessment().findings) {
        if (isAmong(finding.id, kRecordsInStray) && finding.has(Trait::ComesFirst) == putsBack) {
            partitionsByBroker[ofCase.subject().logDirs()[finding.logDir].broker].insert(lastName(finding.dir));
        }
    }

    Actions steps{{.kind = StepSpec::Stop}};
    bool hasExports = false;
    for (const auto& [broker, partitions] : partitionsByBroker) {
        StraySteps ofBroker(ofCase);
        for (const StrayRecords& stray : strayRecordsOf(ofCase.subject(), ofCase.subject().brokers()[broker])) {
            if (partitions.contains(stray.partition)) {
                ofBroker.add(stray);
            }
        }
        steps.front().brokers.push_back(broker);
        std::ranges::move(ofBroker.beforeCheck(), std::back_inserter(steps));
        hasExports |= ofBroker.hasExports();
    }

    steps.push_back({.kind = StepSpec::Check});
    if (hasExports) {
        steps.push_back({.what = act::kProduceAgain, .needsCluster = true});
    }
    return steps;
}

} // namespace core
