// Rebuilds the offset, time or transaction indexes of the open partition with one click. allows() decides whether that
// is offered for a finding, which is one result of the health check. start() plans and executes in one job, and refuses
// a plan that does more than rebuild. The resulting ChangeRecord names the changed files and their backup, for undo().
// An incident groups the findings that have one cause. An account says what became of each offset of the replica. The
// lab is a simulated broker in memory. glanceReady() means that the document has shown or reloaded some files.

#include "ui/plan/quick_rebuild.h"

#include <QPointer>

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/change/preflight.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/report/indexes/index_health.h"
#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/document/shown_account.h"
#include "ui/plan/plan_work.h"
#include "ui/widgets/error_words.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

struct RebuildAttempt {
    ExecutedRepair done = {};
    bool needsConsent = false; // nothing was done, because the user has to see the plan first

    std::optional<core::Error> failureOfJob() const { return done.failure; }
};

core::Result<RebuildAttempt> planAndExecute(const PlanSource& source, const core::RepairRequest& request,
                                            const core::RunContext& context)
{
    ASSIGN_OR_RETURN(const PlannedRepair planned, makePlan(source, request, context));
    const core::RepairPlan& plan = *planned.plan;
    // Forcing log recovery concerns every partition of the broker, so it is never done unseen.
    const bool forcesRecovery = std::ranges::any_of(plan.steps, [](const core::PlanStep& step) {
        return step.file == core::kCleanShutdownFile || step.file == core::kRecoveryPointFile;
    });
    // Nor is the only evidence of a loss replaced unseen, although the journal keeps it.
    const bool involvesLoss = !plan.lost.empty() || !plan.transactions.empty() || !plan.openGaps.empty();
    if (plan.steps.empty() || involvesLoss || forcesRecovery) {
        return core::makeError(core::Errc::Refused, TR("a rebuild alone does not fix this; see the plan"));
    }

    // Only the user knows whether the broker can use files that get another owner.
    if (const auto owners = core::checkOwners(plan); owners && owners->unverified) {
        return RebuildAttempt{.needsConsent = true};
    }
    return RebuildAttempt{.done = carryOut(planned, source.backupRoot, context)};
}

/// An entry about an offset without a readable record may be the only proof that the log has lost it.
bool namesLostOffset(const core::Finding& finding, const core::Account* account)
{
    return std::ranges::any_of(finding.places, [account](const core::FindingPlace& place) {
        const core::AccountRange* const range =
            account != nullptr && place.offset ? account->at(*place.offset) : nullptr;
        // Unexplained means corrupt or missing. An offset that the account does not know counts as lost too.
        return place.offset && (range == nullptr || range->isUnexplained());
    });
}

QString rebuildOutcomeText(const ExecutedRepair& done)
{
    if (!done.failure) {
        return QuickRebuild::tr("Files rebuilt: %1. The originals are in the backup.")
            .arg(done.change ? done.change->files.size() : 0);
    }
    // A failure that has a change came after the repair had begun to write.
    const QString sentence =
        done.change ? QuickRebuild::tr("Stopped: %1.") : QuickRebuild::tr("Nothing was changed: %1.");
    return sentence.arg(reasonText(*done.failure));
}

} // namespace

QuickRebuild::QuickRebuild(const ViewContext& context, QWidget* page)
    : QObject(page)
    , context_(context)
{
    connect(&context.jobs, &Jobs::started, this, [this] {
        if (context_.jobs.isWriting()) { // changes are undone in reverse order
            forget();
        }
    });
    connect(&context.checks, &Checks::assessed, this, &QuickRebuild::changed);
    connect(&context.document, &Document::glanceReady, this, [this] {
        if (pathOnDisk(context_.document) != path_) {
            forget();
        }
    });
    context.actions.handle(
        QStringLiteral("repair.undo"), page, [this] { undo(); },
        [this, page] { return canUndo() && page->isVisible() && !isOnFailingDisk(context_.document); });
}

bool QuickRebuild::allows(const core::Finding& finding) const
{
    const Document& document = context_.document;
    const core::PartitionDir* const partition = document.partition();
    if (partition == nullptr || partition->segments.empty() || document.stage() != Document::Stage::Ready) {
        return false;
    }
    // Live: a broker holds the lock. The lab's files are not on disk, but the lab rebuilds them itself.
    const bool isWritable = !document.isLive() && (!pathOnDisk(document).empty() || redirected_);
    if (!isWritable || !core::hasLossless({&finding, 1}) || isOnFailingDisk(document)) {
        return false;
    }
    if (namesLostOffset(finding, ShownAccount::of(context_.document).account().get())) {
        return false;
    }

    // Indexes are built from valid batches, so the log of the segment has to be repaired first.
    const std::vector<core::Finding>& all = context_.checks.findings();
    const auto corruptsItsLog = [&finding](const core::Finding& each) {
        return each.segment == finding.segment && each.dir == finding.dir && each.has(core::Trait::CorruptLog) &&
               core::isProblem(each);
    };
    if (std::ranges::any_of(all, corruptsItsLog)) {
        return false;
    }

    // An index that is wrong only because of other damage is `related` in an incident whose first fix is no rebuild,
    // and is repaired with that. The planner has the last word, in start().
    const auto isRebuild = [](const core::Finding& each) {
        return each.repair.verb == core::RepairVerb::RebuildIndexes ||
               each.repair.verb == core::RepairVerb::RebuildTxnIndex;
    };
    return isRebuild(finding) &&
           std::ranges::none_of(context_.checks.verdict().incidents, [&](const core::Incident& incident) {
               return !isRebuild(all[incident.fix]) && std::ranges::any_of(incident.related, [&](std::size_t i) {
                   return all[i].id == finding.id && all[i].file == finding.file;
               });
           });
}

RebuildOffer QuickRebuild::offerAmong(std::set<std::string> ids) const
{
    // A repair takes all findings of an id, so one that needs a plan bars the others.
    const std::vector<core::Finding>& findings = context_.checks.findings();
    for (const core::Finding& finding : findings) {
        if (ids.contains(finding.id) && core::isProblem(finding) && !allows(finding)) {
            ids.erase(finding.id);
        }
    }

    std::set<std::string_view> files;
    for (const core::Finding& finding : findings) {
        if (ids.contains(finding.id) && core::isProblem(finding)) {
            files.insert(finding.file);
        }
    }
    return {std::move(ids), files.size()};
}

RebuildOffer QuickRebuild::offerForIndexes() const
{
    std::set<std::string> ids;
    for (const core::Finding& finding : context_.checks.findings()) {
        if (core::indexFileOf(finding.file) && core::isProblem(finding)) {
            ids.insert(finding.id);
        }
    }
    return offerAmong(std::move(ids));
}

RebuildOffer QuickRebuild::offerForAll() const
{
    const Document& document = context_.document;
    if (document.partition() == nullptr || !context_.checks.isAssessed()) {
        return {};
    }
    std::set<std::string> ids;
    for (const core::Incident& incident : context_.checks.verdict().incidents) {
        if (incident.kind == core::Incident::Kind::Problem && incident.fix < context_.checks.findings().size()) {
            ids.insert(context_.checks.findings()[incident.fix].id);
        }
    }
    const RebuildOffer offer = offerAmong(ids);
    return offer.ids == ids ? offer : RebuildOffer();
}

void QuickRebuild::tell(std::optional<core::ChangeRecord> rebuilt, const std::function<QString()>& outcome, bool failed)
{
    rebuilt_ = std::move(rebuilt);
    outcome_ = outcome;
    failed_ = failed;
    context_.actions.refresh();
    emit changed();
}

void QuickRebuild::start(std::set<std::string> ids)
{
    Document& document = context_.document;
    if (ids.empty() || Jobs::of(document).isWriting()) {
        return;
    }
    if (redirected_) {
        redirected_();
        return;
    }

    path_ = pathOnDisk(document);
    const core::RepairRequest request{
        .verb = core::RepairRequest::Verb::Findings, .ids = std::move(ids), .lossless = true};
    Jobs::of(document).run<RebuildAttempt>(
        &document, {QStringLiteral("write.rebuild"), JobSlot::Writing}, tr("Rebuilding indexes"),
        std::bind_front(planAndExecute, planSourceOf(document, backupRootOf(context_.preferences)), request),
        [&document, request, self = QPointer<QuickRebuild>(this)](const core::Result<RebuildAttempt>& result) {
            const ExecutedRepair done = result ? result.value().done : ExecutedRepair{.failure = result.error()};
            // The job belongs to the document, so the page may be gone or show another partition.
            const bool isShown = self != nullptr && self->path_ == pathOnDisk(document);
            if (isShown && result && result.value().needsConsent) {
                self->forget();
                self->context_.pages.planRepair(request);
            } else if (isShown) {
                self->tell(
                    done.change, [done] { return rebuildOutcomeText(done); }, done.failure.has_value());
            }
            if (done.change) {
                reloadAfter(document, *done.change);
            }
        });
}

void QuickRebuild::undo()
{
    const std::optional<core::ChangeRecord> change = rebuilt_;
    if (!change || context_.jobs.isWriting()) {
        return;
    }
    endChange(context_.document, ChangeEnd::Undo, *change, backupRootOf(context_.preferences),
              [self = QPointer<QuickRebuild>(this), change](const core::Result<core::ChangeRecord>& result) {
                  if (self == nullptr || self->path_ != pathOnDisk(self->context_.document)) {
                      return;
                  }
                  if (result) {
                      self->tell(
                          std::nullopt, [] { return tr("The rebuild was undone."); }, /*failed=*/false);
                  } else {
                      self->tell(
                          change, [error = result.error()] { return tr("Undo failed: %1.").arg(reasonText(error)); },
                          /*failed=*/true);
                  }
              });
}

} // namespace ui
