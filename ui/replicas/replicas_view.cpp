// The Replicas page. load() gets a survey on a worker: what each replica of the open partition holds, from reading its
// batches, and how they compare. refresh() turns it into a row of coloured offset ranges for each replica, with lanes
// for the leader epochs and the consumer groups. The comparison below is a view that loads by itself.
// `subject` is the case, that is, all log dirs that the user has opened, and an assessment is the result of their
// health check. An account says what became of each offset of a replica. A harm is the kind of problem that colours a
// range. glanceReady() means that the document has moved to other files or reloaded them.

#include "ui/replicas/replicas_view.h"

#include <algorithm>

#include "core/diagnosis/replicas/replica_check.h"
#include "core/diagnosis/replicas/replica_findings.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/report/ticket/report_damage.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/replicas/compare_view.h"
#include "ui/replicas/restore_bar.h"
#include "ui/timeline/painted_log.h"
#include "ui/timeline/range_bar.h"
#include "ui/timeline/range_rows.h"
#include "ui/timeline/sign_legend.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostReplicaRows = 9;

} // namespace

ReplicasView::ReplicasView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , top_(new QWidget(this))
    , legend_(new SignLegend(top_))
    , hint_(new ElidedLabel(top_))
    , rows_(new RangeRows(top_))
    , range_(new RangeBar(context, rows_, /*zooms=*/false))
    , compare_(new CompareView(context, this))
    , restore_(new RestoreBar(this))
{
    setObjectName(QStringLiteral("replicas"));
    rows_->setObjectName(QStringLiteral("replicas.rows"));
    rows_->setLanes({}, {});
    setGround(top_, Tint::Base);
    setFocusProxy(compare_);
    layColumn(top_, {layRow(nullptr, {legend_, {hint_, 1}}, {12, 6, 12, 0}, kUsualSpacing), rows_});
    layColumn(this, {top_, {compare_, 1}, restore_});
    connect(restore_, &RestoreBar::planRequested, this, &ReplicasView::planRestore);
    connect(&compare_->diff(), &DiffView::changed, this, &ReplicasView::refreshRestore);

    range_->setSource([this](const ValueRange& range) { return sourceOf(range); });
    connect(rows_, &RangeRows::selectionChanged, this, [this] {
        const std::optional<ValueRange>& range = rows_->selected();
        range_->setRange(range, range ? (rows_->pixelOf(range->from) + rows_->pixelOf(range->to)) / 2 : 0);
        if (range && compare_->isVisible()) {
            compare_->diff().goToOffset(core::Offset{range->from});
        }
    });

    connect(compare_, &View::loadedChanged, this, &View::loadedChanged);
    connect(&context.document, &Document::glanceReady, this, [this] {
        loaded_.reset();
        stale_ = true;
        rows_->select(std::nullopt);
        refresh();
    });
    connect(&context.document, &Document::stageChanged, this, [this] {
        stale_ = true; // other settings can change who is elected
        load();
    });
    refresh();
    onRestyle(this, [this] { refresh(); });
    onEvent(this, {QEvent::Show}, [this] { load(); });
}

bool ReplicasView::isLoaded() const
{
    return !loading_ && compare_->isLoaded();
}

void ReplicasView::refreshRestore()
{
    const DiffView& diff = compare_->diff();
    restore_->offer(diff.difference().get(), compare_->isOtherInCase());

    const core::DiffItem* const item = diff.currentItem();
    rows_->setPointer(item != nullptr && core::isDifference(item->state) ? core::valueOf(item->offset) : std::nullopt);
}

void ReplicasView::planRestore()
{
    if (compare_->isOtherInCase()) {
        context_.pages.planFix();
    } else {
        const core::RepairRequest repair{.verb = core::RepairRequest::Verb::Findings};
        context_.pages.planRepair(core::withChoices(repair, {encodedName(compare_->other())}, /*givesUp=*/false));
    }
}

void ReplicasView::load()
{
    Document& document = context_.document;
    // refresh() hides top_ if the partition has no other replica.
    if (!stale_ || !isVisible() || top_->isHidden() || document.stage() != Document::Stage::Ready ||
        document.partition() == nullptr || document.subject() == nullptr) {
        return;
    }
    stale_ = false;
    loading_ = true;

    using Shared = std::shared_ptr<const Loaded>;
    Jobs::of(document).run<Shared>(
        this, QStringLiteral("replicas"), tr("Reading the replicas"),
        [subject = document.subject(), partition = document.sharedPartition(),
         known = Checks::of(document).assessment()](const core::RunContext& context) -> core::Result<Shared> {
            auto loaded = std::make_shared<Loaded>();
            // The check of the open replica has a comparison only if the replicas differ, and then just this one.
            // Otherwise they are compared here.
            loaded->survey = known != nullptr && !known->replicas.empty()
                                 ? known->replicas.front()
                                 : core::surveyPartition(*subject, partition->dir, context);
            loaded->groups = groupPositions(*subject, *partition, context);
            for (const core::ReplicaState& replica : loaded->survey.partition.replicas) {
                const std::string dir = core::joinPath(subject->logDirs()[replica.logDir].path, partition->dir);
                loaded->dirs.push_back(decodedName(dir));
            }
            if (context.stopRequested()) {
                return core::Error{core::Errc::Cancelled, {}};
            }
            return Shared(loaded);
        },
        [this, partition = document.sharedPartition()](const core::Result<Shared>& result) {
            loading_ = false;
            // A result is dropped if another partition was opened meanwhile, or the files were read again.
            loaded_ = result && partition == context_.document.sharedPartition() ? result.value() : nullptr;
            stale_ = stale_ || loaded_ == nullptr;
            refresh();
            emit loadedChanged();
        });
    refresh();
}

/// For example "follower · ISR · running". The roles are those in the cluster metadata, if that was read.
QString ReplicasView::roleOf(const core::ReplicaState& state) const
{
    const core::PartitionReplicas& partition = loaded_->survey.partition;
    QStringList parts;
    if (partition.assignment && state.node && !partition.isMetadataLog()) {
        const core::ClusterPartition& known = partition.assignment->state;
        const std::int32_t leader = core::lastLeaderOf(known);
        const std::int32_t node = *state.node;
        if (leader >= 0 && leader == node) {
            parts << tr("last leader");
        } else if (!known.hasReplica(node)) {
            parts << tr("not assigned");
        } else if (leader >= 0) { // without a known leader, any replica may have been it
            parts << tr("follower");
        }

        if (std::ranges::count(known.isr, node) > 0) {
            parts << QStringLiteral("ISR");
        } else if (std::ranges::count(known.elr, node) > 0) {
            parts << QStringLiteral("ELR");
        } else {
            parts << tr("not in ISR");
        }
    }

    if (state.absent || state.running) {
        parts << (state.absent ? tr("no directory") : tr("running"));
    }
    return parts.join(QStringLiteral(" · "));
}

/// The open replica if it has the whole range, or else the one that has most of it.
QString ReplicasView::sourceOf(const ValueRange& range) const
{
    // The open replica is returned as an empty string, which is what RangeBar expects.
    QString best;
    std::pair<std::int64_t, bool> most{-1, false}; // how far a replica is intact; the open one wins a tie
    for (std::size_t i = 0; loaded_ != nullptr && i < loaded_->dirs.size(); ++i) {
        const core::ReplicaState& replica = loaded_->survey.partition.replicas[i];
        const bool open = loaded_->dirs[i] == context_.document.place();
        const std::pair own{std::min(core::intactUntil(replica, core::Offset{range.from}).value, range.to), open};
        if (!replica.absent && own > most) {
            most = own;
            best = open ? QString() : loaded_->dirs[i];
        }
    }
    return best;
}

std::vector<RangeRows::Row> ReplicasView::rowsOfReplicas() const
{
    const core::SurveyedPartition& survey = loaded_->survey;
    const core::TimelineRow own = paintedLog(context_.document);
    const SharedAssessment checked =
        context_.checks.caseAssessment() ? context_.checks.caseAssessment() : context_.checks.assessment();
    const auto accounts = checked != nullptr ? checked->accounts : std::span<const core::ReplicaAccount>();

    std::vector<RangeRows::Row> rows;
    for (core::TimelineRow& log : core::comparedRows(survey, accounts)) {
        const std::size_t i = rows.size();
        // Only the open replica was checked for transactions. One that ends where it does has the same.
        // Blocked is the range from the last stable offset on, which read_committed consumers cannot read.
        std::ranges::copy_if(own.ranges, std::back_inserter(log.ranges), [&](const core::HarmedRange& range) {
            return range.harm == core::Harm::Blocked && log.to == own.to;
        });
        log.ranges = core::joinedRanges(std::move(log.ranges));
        const QString name = log.name.empty() ? shownName(loaded_->dirs[i]) : localized(log.name);
        rows.push_back({.log = std::move(log), .caption = name, .note = roleOf(survey.partition.replicas[i])});
    }
    return rows;
}

/// Adds an empty row for each broker that the metadata assigns a replica to, but whose files were not opened.
void ReplicasView::addUnreadBrokers(std::vector<RangeRows::Row>& rows) const
{
    const core::PartitionReplicas& partition = loaded_->survey.partition;
    if (!partition.assignment) {
        return;
    }
    for (const std::int32_t node : partition.assignment->state.replicas) {
        const bool wasRead = std::ranges::count(partition.replicas, std::optional(node), &core::ReplicaState::node) > 0;
        if (!wasRead && rows.size() < kMostReplicaRows) {
            const std::int64_t start = rows.front().log.from;
            rows.push_back({.log = {.from = start, .to = start},
                            .caption = tr("Broker %1").arg(node),
                            .note = roleOf({.node = node}),
                            .words = tr("Not read"),
                            .look = Look::Info});
        }
    }
}

QString ReplicasView::hintText(std::ptrdiff_t shownCopies, bool hasDamage) const
{
    if (loaded_ == nullptr) {
        return loading_ ? tr("Reading the replicas") : QString();
    }
    if (shownCopies < std::ssize(context_.document.replicasOfPartition())) {
        return tr("A copy that is unreadable or belongs to another cluster is not shown.");
    }
    return hasDamage ? tr("Ranges with problems are enlarged. Drag to select offsets.") : tr("Drag to select offsets.");
}

void ReplicasView::refresh()
{
    const Document& document = context_.document;
    const bool alone = document.replicasOfPartition().size() < 2;
    top_->setVisible(!alone);
    refreshRestore();

    std::vector<RangeRows::Row> rows;
    std::vector<core::HarmedRange> ranges;
    std::vector<core::EpochEntry> epochs;
    std::ptrdiff_t shownCopies = 0;
    // `needs` has an entry for each compared replica. Without any, there is no reference either.
    if (loaded_ != nullptr && !loaded_->survey.comparison.needs.empty()) {
        const core::SurveyedPartition& survey = loaded_->survey;
        // The reference is the replica whose leader epochs are taken as the partition's history.
        epochs = survey.partition.replicas[survey.comparison.reference].epochs;
        rows = rowsOfReplicas();
        for (std::size_t i = 0; i < rows.size(); ++i) {
            std::ranges::copy(rows[i].log.ranges, std::back_inserter(ranges));
            shownCopies += survey.partition.replicas[i].absent ? 0 : 1;
        }
        addUnreadBrokers(rows);
    }

    rows_->setRows(std::move(rows));
    rows_->setLanes(std::move(epochs), loaded_ != nullptr ? loaded_->groups : std::vector<TimelineMarker>());
    legend_->setHarms(ranges);
    setQuiet(hint_, secondaryFont());
    hint_->setText(hintText(shownCopies, !ranges.empty()));
    setAccessibleName(tr("Replicas of %1").arg(document.title()));
}

} // namespace ui
