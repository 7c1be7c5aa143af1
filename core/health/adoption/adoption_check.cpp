#include "core/health/adoption/adoption_check.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/health/adoption/adoption_commands.h"
#include "core/health/catalogue/adoption_rows.h"
#include "core/health/catalogue/finding_draft.h"
#include "core/insight/group_table.h"
#include "core/insight/retention.h"
#include "core/payload/cluster_settings.h"

namespace core {

namespace {

using Target = AdoptedPartition::Target;

std::int32_t currentEpochOf(const AdoptedPartition& partition)
{
    return partition.state != nullptr ? partition.state->leaderEpoch : 0;
}

std::int64_t epochsAheadOf(const AdoptedPartition& partition)
{
    return std::int64_t{partition.best.highestEpoch} - currentEpochOf(partition);
}

class AdoptionCheck {
public:
    AdoptionCheck(const Case& subject, const Adoption& adoption, const std::string& workingDir,
                  const RunContext& context)
        : case_(subject)
        , adoption_(adoption)
        , cluster_(*adoption.cluster)
        , broker_(subject.brokerOf(adoption.logDirs.front()))
        , paths_(subject, adoption.logDirs, workingDir)
        , context_(context.withoutProgress())
    {
    }

    AdoptionChecked run() &&
    {
        if (checkSources()) {
            checkTopics();
            checkProducerIds();
            checkRetention();
            checkEpochs();
            checkPlaced();
            addSteps();
        }
        checkStrays();
        checkTransactions();
        checkLogStarts();
        checkGroups();
        AdoptionChecked checked;
        for (FindingDraft& finding : obstacles_) {
            checked.findings.push_back(std::move(finding).finish());
        }
        if (isBlocked_) {
            checked.obstacle = checked.findings.front().sentence;
        }
        for (FindingDraft& finding : others_) {
            checked.findings.push_back(std::move(finding).finish());
        }
        return checked;
    }

private:
    using Test = std::function<bool(const AdoptedPartition&)>;
    using Describe = std::function<void(FindingDraft&, const AdoptedPartition&)>;

    AdoptedPartitions where(const Test& test) const
    {
        AdoptedPartitions found;
        for (const AdoptedPartition& partition : adoption_.partitions) {
            if (test(partition)) {
                found.push_back(&partition);
            }
        }
        // The user knows the cluster by its own topics.
        std::stable_partition(found.begin(), found.end(),
                              [](const auto* each) { return !each->key.topic.starts_with("__"); });
        return found;
    }

    /// Each log dir gets one finding, about the first of its partitions.
    static void report(std::vector<FindingDraft>& to, const char* id, Severity severity,
                       const AdoptedPartitions& partitions, const Describe& describe = {})
    {
        std::set<std::size_t> logDirs;
        for (const AdoptedPartition* const partition : partitions) {
            for (const Target& target : partition->targets) {
                if (!logDirs.insert(target.logDir).second) {
                    continue;
                }
                FindingDraft& finding = to.emplace_back(id, severity);
                finding.logDir = static_cast<std::uint32_t>(target.logDir);
                finding.dir = target.files ? target.files->dir : "";
                finding.fact("partition", partition->key.shown()).fact("partitions", partitions.size());
                if (describe) {
                    describe(finding, *partition);
                }
            }
        }
    }

    void block(const char* id, Severity severity, const AdoptedPartitions& partitions, const Describe& describe = {})
    {
        const std::size_t before = obstacles_.size();
        report(obstacles_, id, severity, partitions, describe);
        isBlocked_ = isBlocked_ || obstacles_.size() > before;
    }

    /// False if no preparation of the new cluster would help.
    bool checkSources()
    {
        if (adoption_.old.empty()) {
            return true;
        }
        block("adopt-pending", Severity::Loss, where([](const auto& each) { return !each.scrubbed.empty(); }),
              [](FindingDraft& finding, const AdoptedPartition& partition) {
                  finding.variant("scrubbed").fact("source", escapeName(partition.scrubbed));
              });
        if (isBlocked_) {
            return false;
        }
        block("adopt-pending", Severity::Loss, where([](const auto& each) { return !each.best.intact; }),
              [this](FindingDraft& finding, const AdoptedPartition& partition) {
                  const PartitionDir& files = partition.best.files;
                  finding.variant("corrupt").fact("source", escapeName(files.directory->displayPath(files.dir)));
                  finding.fact("checkOld", paths_.checkOf(adoption_.old))
                      .fact("check", paths_.command("check", adoption_.old));
              });
        block("adopt-pending", Severity::Loss, where([](const auto& each) {
                  return each.best.last && each.anyTargetHolds(Target::Holds::OtherRecords);
              }),
              [](FindingDraft& finding, const AdoptedPartition&) { finding.variant("occupied"); });
        return !isBlocked_;
    }

    void checkTopics()
    {
        const AdoptedPartitions missing = where([](const auto& each) { return each.state == nullptr; });
        block("adopt-topic", Severity::Loss, missing,
              [](FindingDraft& finding, const AdoptedPartition&) { finding.variant("missing"); });
        if (!missing.empty()) {
            commands_["create"] = createTopicsCommand(missing, adoption_);
        }
        block("adopt-topic", Severity::Loss, where([](const AdoptedPartition& each) {
                  return each.state != nullptr && std::ranges::any_of(each.targets, [&](const Target& target) {
                             return target.holds == Target::Holds::OldRecords && target.files->metadata &&
                                    target.files->metadata->topicId != each.topic->id;
                         });
              }));
    }

    void checkProducerIds()
    {
        const AdoptedPartitions ahead =
            where([this](const auto& each) { return each.best.highestProducerId >= cluster_.nextProducerId; });
        block("adopt-producer-id", Severity::Loss, ahead, [this](FindingDraft& finding, const AdoptedPartition& each) {
            finding.fact("producerId", each.best.highestProducerId).fact("nextProducerId", cluster_.nextProducerId);
        });
        if (!ahead.empty()) {
            const auto idOf = [](const AdoptedPartition* each) { return each->best.highestProducerId; };
            commands_["skipIds"] = skipProducerIdsCommand(idOf(std::ranges::max(ahead, {}, idOf)));
        }
    }

    /// The first offset that retention would keep; nothing if it deletes no old record.
    std::optional<Offset> keptFrom(const AdoptedPartition& partition) const
    {
        if (partition.topic == nullptr || !partition.best.last) {
            return std::nullopt;
        }
        PartitionDir files = partition.best.files;
        files.highWatermark = partition.best.last->nextOffset();
        files.cleanerPoint.reset(); // the policy is that of the new topic
        const Settings settings = settingsOfTopic(broker_.settings, &cluster_, partition.key.topic, broker_.nodeId);
        const Result<RetentionForecast> forecast = retentionForecast(files, settings, broker_.time, context_);
        const auto isLost = [](const SegmentFate& fate) { return fate.goes && fate.rule != RetentionRule::LogStart; };
        return forecast && std::ranges::any_of(forecast.value().segments, isLost) ? forecast.value().logStartAfter
                                                                                  : std::nullopt;
    }

    void checkRetention()
    {
        const AdoptedPartitions expired = where([this](const auto& each) { return keptFrom(each).has_value(); });
        block("adopt-retention", Severity::Loss, expired, [this](FindingDraft& finding, const AdoptedPartition& each) {
            finding.fact("keptFrom", keptFrom(each).value_or(Offset{0}));
        });
        if (!expired.empty()) {
            commands_["keep"] = keepRecordsCommand(expired);
        }
    }

    void checkEpochs()
    {
        const auto describe = [](FindingDraft& finding, const AdoptedPartition& each) {
            finding.fact("epoch", each.best.highestEpoch).fact("leaderEpoch", currentEpochOf(each));
        };
        const AdoptedPartitions replicated =
            where([this](const auto& each) { return epochsAheadOf(each) > 0 && replicaCountOf(each, adoption_) > 1; });
        block("adopt-leader-epoch", Severity::Wrong, replicated, describe);
        if (!replicated.empty()) {
            const auto ahead = [](const AdoptedPartition* each) { return epochsAheadOf(*each); };
            commands_["raiseEpochs"] =
                raiseEpochsCommand(replicated, ahead(std::ranges::max(replicated, {}, ahead)) + 1);
        }
        report(others_, "adopt-leader-epoch", Severity::Degraded, where([](const AdoptedPartition& each) {
                   return epochsAheadOf(each) > 0 && each.state != nullptr && each.state->replicas.size() == 1;
               }),
               [&](FindingDraft& finding, const AdoptedPartition& each) {
                   describe(finding.variant("one-replica"), each);
               });
    }

    void checkPlaced()
    {
        if (!adoption_.old.empty() && !isBlocked_) {
            report(obstacles_, "adopt-pending", Severity::Degraded, where([](const AdoptedPartition& each) {
                       return each.best.last && each.anyTargetHolds(Target::Holds::Nothing);
                   }),
                   [](FindingDraft& finding, const AdoptedPartition&) { finding.dir.clear(); }); // it is about all
        }
    }

    /// The traps have one list of steps, because their order matters.
    void addSteps()
    {
        // Preparing the cluster means starting it, which would spring the traps on files that are already inside.
        const bool inside =
            !where([](const auto& each) { return each.anyTargetHolds(Target::Holds::OldRecords); }).empty();
        const FindingText* steps = &kPrepareForAdoption;
        if (!isBlocked_) {
            steps = &kPlaceAdopted;
            commands_ = {{"place", paths_.command("place", adoption_.old)}, {"check", paths_.command("check", {})}};
        } else if (inside) {
            steps = &kMoveAdoptedOut;
            const AdoptionPaths::Move move = paths_.movePartitions(adoption_);
            commands_ = {{"move", move.command}, {"check", move.check}};
        } else {
            commands_["check"] = paths_.command("check", adoption_.old);
        }
        for (FindingDraft& finding : obstacles_) {
            finding.advise(*steps);
            if (adoption_.setAside) { // so that it explains the -stray directories, and its steps replace theirs
                finding.severity = Severity::Loss;
            }
            // Several old partitions leave no doubt, and these steps must come before any that start the cluster.
            finding.inferred = finding.inferred && adoption_.old.empty() && adoption_.partitions.size() == 1;
            for (const auto& [key, command] : commands_) {
                finding.fact(key, command);
            }
        }
    }

    void checkStrays()
    {
        report(others_, "adopt-pending", Severity::Loss, where([](const auto& each) { return !each.leftOut.empty(); }),
               [](FindingDraft& finding, const AdoptedPartition& each) {
                   finding.variant("stray").fact("source", escapeName(each.leftOut));
               });
    }

    void checkTransactions()
    {
        const auto isState = [](const auto& each) { return each.key.topic == kTransactionTopic && each.best.last; };
        const LocalReplicas& here = replicas();
        const std::vector<std::int32_t> numbers = here.partitionsOf(kTransactionTopic);
        const auto hasRecords = [&here](std::int32_t number) {
            const std::optional<PartitionDir> partition = here.open({kTransactionTopic, number});
            return !partition || partition->logBytes() > 0;
        };
        const bool elsewhere = numbers.empty() && cluster_.topicNamed(kTransactionTopic) != nullptr;
        if (where(isState).empty() && !elsewhere && std::ranges::none_of(numbers, hasRecords)) {
            report(others_, "adopt-transactions", Severity::Degraded,
                   where([](const auto& each) { return !each.best.openTransactions.empty(); }),
                   [](FindingDraft& finding, const AdoptedPartition& each) {
                       finding.fact("producerId", *each.best.openTransactions.begin());
                   });
        }
    }

    /// Without the old checkpoints, only the first leader epoch tells: deleting records moves its start offset.
    std::optional<Offset> inferredLogStartOf(const PartitionDir& old) const
    {
        if (old.logStartCheckpoint || (old.recoveryPoint && !adoption_.old.empty()) || old.segments.empty() ||
            !old.leaderEpochs || old.leaderEpochs->entries.empty()) {
            return std::nullopt;
        }
        const Offset start = old.leaderEpochs->entries.front().startOffset;
        const std::optional<BatchHeader> first = glanceSegment(old, old.segments.front()).firstBatch;
        return first && !first->isLegacy() && first->baseOffset < start ? std::optional(start) : std::nullopt;
    }

    void checkLogStarts()
    {
        const auto isLeftBehind = [this](const AdoptedPartition& each) {
            return !adoption_.old.empty() && std::ranges::any_of(each.targets, [&](const Target& target) {
                return target.holds == Target::Holds::OldRecords &&
                       target.files->logStart() < each.best.files.logStartCheckpoint;
            });
        };
        report(others_, "adopt-log-start", Severity::Wrong, where(isLeftBehind),
               [this](FindingDraft& finding, const AdoptedPartition& each) {
                   finding.fact("logStart", each.best.files.logStartCheckpoint.value_or(Offset{0}));
                   finding.fact("place", paths_.command("place", adoption_.old));
               });
        // Outside the cluster it can wait for the other steps.
        report(
            others_, "adopt-log-start", adoption_.old.empty() ? Severity::Wrong : Severity::Degraded,
            where([this](const auto& each) { return inferredLogStartOf(each.best.files).has_value(); }),
            [this](FindingDraft& finding, const AdoptedPartition& each) {
                finding.variant("inferred").fact("logStart", inferredLogStartOf(each.best.files).value_or(Offset{0}));
                finding.fact("check", paths_.command("check", adoption_.old) + " --adopt OLD_LOG_DIR");
            });
    }

    void checkGroups()
    {
        if (!cluster_.quorum.created) {
            return;
        }
        std::set<std::string> groups;
        std::optional<PartitionDir> source;
        for (const Group& group : readGroups(replicas(), {}, context_).groups) {
            const bool stale = std::ranges::any_of(group.offsets, [this](const auto& each) {
                const auto& [key, at] = each;
                const ClusterTopic* const topic = cluster_.topicNamed(key.topic);
                return at.offset.value >= 0 && at.time < *cluster_.quorum.created && !at.topicId.empty() &&
                       topic != nullptr && topic->id != at.topicId;
            });
            if (stale && !group.removed && !group.movedTo && group.source.topic == kOffsetsTopic) {
                groups.insert(group.id);
                source = source ? source : replicas().open(group.source);
            }
        }
        if (source) {
            FindingDraft& finding = others_.emplace_back("adopt-group-commits", Severity::Degraded);
            finding.logDir = static_cast<std::uint32_t>(case_.indexOf(source->directory.get()));
            finding.dir = source->dir;
            finding.fact("group", escapeName(*groups.begin())).fact("groups", groups.size());
            finding.fact("command", commitAgainCommand(groups)).fact("check", paths_.command("check", {}));
        }
    }

    const LocalReplicas& replicas()
    {
        if (!replicas_) {
            replicas_.emplace(case_.directoriesOf(adoption_.logDirs), adoption_.cluster);
        }
        return *replicas_;
    }

    const Case& case_;
    const Adoption& adoption_;
    const ClusterState& cluster_;
    const Broker& broker_;
    const AdoptionPaths paths_;
    const RunContext context_;
    std::optional<LocalReplicas> replicas_;
    std::vector<FindingDraft> obstacles_; // what lies between the old files and their place; they share their steps
    std::vector<FindingDraft> others_;
    std::map<std::string, std::string> commands_; // by the name of their fact
    bool isBlocked_ = false;
};

} // namespace

AdoptionChecked checkAdoption(const Case& subject, const Adoption& adoption, const std::string& workingDir,
                              const RunContext& context)
{
    return AdoptionCheck(subject, adoption, workingDir, context).run();
}

void offerAdoption(Finding& finding, const Case& subject, const std::string& workingDir)
{
    const std::vector<std::size_t> logDirs = offersVariant(finding, "adopt") && !finding.has(Trait::ComesFirst)
                                                 ? logDirsWithoutMetadata(subject)
                                                 : std::vector<std::size_t>();
    if (logDirs.empty()) {
        return;
    }
    // Another ID keeps a forgotten old node out of the new cluster.
    constexpr std::size_t kIdLength = 22;
    std::string id = subject.brokerOf(finding.logDir).clusterId;
    id = id.size() == kIdLength ? id.replace(0, 3, id.starts_with("new") ? "NEW" : "new") : "NEW_CLUSTER_ID";
    const AdoptionPaths::Move move = AdoptionPaths(subject, logDirs, workingDir).moveLogDirs();
    FindingDraft draft(std::move(finding));
    draft.variant("adopt").fact("move", move.command).fact("newClusterId", escapeName(id)).fact("check", move.check);
    finding = std::move(draft).finish();
}

} // namespace core
