// A case is everything that the user opened, often the log dirs of several brokers. Its assessment is the whole answer
// of the check: findings, incidents (the findings that have one cause), steps for the user, and a verdict.
//
// readCase() first glances at each replica, which reads only names, sizes and the ends of files. Then it runs the check
// and updates each replica's status as findings arrive.
//
// A Look is the colour and glyph of a status. The coverage says how much was read, the outlook predicts the next
// startup, and an account says what became of each offset of a replica.

#include "ui/document/case_reading.h"

#include <algorithm>

#include "core/diagnosis/check_case/assess.h"
#include "core/diagnosis/check_case/case_progress.h"
#include "core/diagnosis/check_case/first_glance.h"
#include "core/diagnosis/check_case/replica_part.h"

namespace ui {

namespace {

/// Runs in a job, and puts each change of a replica's status into the inbox, from which the window takes it.
class Reading {
public:
    Reading(const CaseReading& work, const core::RunContext& context)
        : work_(work)
        , map_(*work.map)
        , status_(map_.replicas.size())
        , context_(context)
    {
    }

    core::Assessment run()
    {
        for (std::size_t i = 0; i < status_.size() && !context_.stopRequested(); ++i) {
            // A foreign directory has no segments, so there is nothing to open.
            if (!map_.replicas[i].foreign) {
                glanceAt(i);
            }
        }

        const core::CaseSize size = core::sizeOfCase(*work_.subject, context_);
        core::glanceFirst(*work_.subject, size, context_,
                          [this](core::Finding finding) { takePreliminary(std::move(finding)); });

        core::AssessEvents events;
        events.finding = [this](core::Finding finding) { take(std::move(finding)); };
        if (!size.isQuickToRead()) {
            events.early = [this](core::Finding finding) {
                if (core::isCorruptInItself(finding) && !context_.stopRequested()) {
                    takePreliminary(std::move(finding));
                }
            };
        }
        events.partition = [this](const core::PartitionChecked& one) {
            if (!context_.stopRequested()) {
                takePartition(one);
            }
            return true;
        };
        core::CaseProgress progress(size.logBytes, context_);
        // The repairs are simulated by another job, so damage must not add to the total of this one.
        events.partition = progress.following(*work_.subject, events).partition;
        return core::assess(*work_.subject, work_.options, progress.context(), events);
    }

private:
    void publish(std::size_t i) const
    {
        const std::scoped_lock lock(work_.inbox->mutex);
        work_.inbox->replicas.emplace_back(i, status_[i]);
    }

    void glanceAt(std::size_t i)
    {
        ReplicaStatus& status = status_[i];
        const auto partition = core::glancePartition(work_.directory, map_.replicas[i].dir, work_.root);
        if (!partition) {
            status.look = Look::Info;
            status.note = partition.error().message();
        } else {
            status.identity = core::identityOfFiles(partition.value().files);
            status.end = core::glanceLogEnd(partition.value());
        }
        publish(i);
    }

    /// A finding that is not settled keeps a replica from showing as healthy, but never hides a problem.
    void noteQuestion(std::size_t i, const core::Text& question)
    {
        if (!status_[i].hasProblem()) {
            status_[i].look = Look::Info;
            status_[i].note = question;
            publish(i);
        }
    }

    void take(core::Finding finding)
    {
        if (!core::isProblem(finding)) {
            // An Unsettled note says that a fact is unknown, without which there is no all-clear.
            if (const CaseReplica* const asked =
                    finding.has(core::Trait::Unsettled) ? map_.replicaOf(finding) : nullptr) {
                noteQuestion(static_cast<std::size_t>(asked - map_.replicas.data()), finding.sentence);
            }
            return;
        }

        // A replica shows its worst problem. Looks are ordered with the worst first.
        if (const CaseReplica* const replica = map_.replicaOf(finding)) {
            const auto i = static_cast<std::size_t>(replica - map_.replicas.data());
            if (lookOf(finding.severity) < status_[i].look.value_or(Look::Ok) || !status_[i].hasProblem()) {
                status_[i].look = lookOf(finding.severity);
                status_[i].note = finding.sentence;
                publish(i);
            }
        }
        offerAsWorst(std::move(finding));
    }

    /// The status is shown but not kept, so that the full check of the replica replaces it.
    void takePreliminary(core::Finding finding)
    {
        if (const CaseReplica* const replica = map_.replicaOf(finding)) {
            const auto i = static_cast<std::size_t>(replica - map_.replicas.data());
            ReplicaStatus status = status_[i];
            status.look = lookOf(finding.severity);
            status.note = core::sentence(TR("So far: %1"), {finding.sentence});
            const std::scoped_lock lock(work_.inbox->mutex);
            work_.inbox->replicas.emplace_back(i, std::move(status));
        }
        offerAsWorst(std::move(finding));
    }

    /// While the check runs, the window gets only the worst finding so far.
    void offerAsWorst(core::Finding finding)
    {
        if (core::isWorseThan(finding.severity, worst_)) {
            worst_ = finding.severity;
            const std::scoped_lock lock(work_.inbox->mutex);
            work_.inbox->findings = {std::move(finding)};
        }
    }

    void takePartition(const core::PartitionChecked& one)
    {
        const auto place = map_.byDir.find(one.name);
        if (place == map_.byDir.end()) { // it came after the list was made
            return;
        }

        ReplicaStatus& status = status_[place->second];
        status.isRead = true;
        if (!status.hasProblem()) {
            const bool hasOpenQuestion = status.look == Look::Info;
            status.look = one.coverage.isComplete() && !hasOpenQuestion ? Look::Ok : Look::Info;
            if (!one.coverage.unreadable.empty()) {
                status.note = one.coverage.unreadable.front();
            }
        }

        // With its share, the replica can be opened without being checked again (partOfReplica).
        if (one.coverage.isComplete()) {
            core::ReplicaShare share{one.logDir, one.outlook, one.scanned};
            // The outlook is the predicted startup. Add what retention and the coordinator do just after it, and count
            // the one broker, as assess() does for the whole case.
            share.outlook.add(one.firstMinutes);
            share.outlook.brokers = share.outlook.known ? 1 : 0;
            status.share = std::make_shared<const core::ReplicaShare>(std::move(share));
        }
        publish(place->second);
    }

    const CaseReading& work_;
    const CaseMap& map_;
    std::vector<ReplicaStatus> status_;
    const core::RunContext& context_;
    core::Severity worst_ = core::Severity::Info;
};

} // namespace

bool isRunning(const core::Case& subject)
{
    return std::ranges::any_of(subject.brokers(), &core::Broker::running);
}

core::Case caughtUp(const core::Case& subject, const core::RunContext& context)
{
    return subject.afterChanges({}, isRunning(subject), context);
}

core::Assessment readCase(const CaseReading& work, const core::RunContext& context)
{
    return Reading(work, context).run();
}

} // namespace ui
