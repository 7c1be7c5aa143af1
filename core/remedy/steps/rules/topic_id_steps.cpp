#include "core/remedy/steps/rules/topic_id_steps.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/base/paragraph.h"
#include "core/diagnosis/log_answers/same_event.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/diagnosis/replicas/unique_records.h"
#include "core/remedy/steps/rules/only_copy.h"
#include "core/remedy/steps/rules/step_parts.h"

namespace core {

Actions give::adoptNewTopicId(const IncidentFacts& incident)
{
    const CaseFacts& ofCase = incident.ofCase();
    const std::vector<Action::Removal> replicas = partitionDirsOf(incident);
    std::set<std::string> topics;
    Command move;
    bool mayHavePeers = false;
    for (const auto& [logDir, dir] : replicas) {
        topics.insert(parsePartitionDirName(dir).value_or(PartitionDirName{.topic = dir}).topic);
        const std::string path = joinPath(ofCase.commands().pathOfLogDir(logDir), dir);
        move.andThen(Command("mv %1 %2", {word::path(joinPath(path, kPartitionMetadataFile)),
                                          word::path(joinPath(path, kOldTopicIdFile))}));
        mayHavePeers = mayHavePeers || hasOtherReplica(ofCase.subject(), logDir, dir) != Tri::No;
    }

    const Text ask = sentence(TR("Skip this step unless %1 was deleted on purpose. In that case, only stop the "
                                 "broker and move these partition directories out of the log directory."),
                              {partitionDirsPhrase(topics)});
    const Text adopt = followedBy(
        sentence(TR("Move partition.metadata aside. The broker then takes the new ID and keeps all records.")),
        sentence(mayHavePeers
                     ? TR("Do this on every stopped replica with the old ID, and only if no replica has the new one.")
                     : ""));
    return {{.advice = ask, .removes = replicas},
            give::stopOwnBrokers(incident).front(),
            withCommand({.advice = adopt, .changesLogDir = true}, move),
            give::startAfterChange(incident).front()};
}

} // namespace core
