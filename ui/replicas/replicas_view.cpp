#include "ui/replicas/replicas_view.h"

#include <QStackedWidget>

#include <algorithm>

#include "core/health/replicas/replica_check.h"
#include "core/health/replicas/replica_findings.h"
#include "core/report/ticket/report_damage.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/plan_view.h"
#include "ui/sheets/sheet_pages.h"
#include "ui/timeline/painted_log.h"
#include "ui/timeline/range_bar.h"
#include "ui/timeline/range_rows.h"

namespace ui {

namespace {

constexpr std::size_t kMostReplicaRows = 9;

} // namespace

ReplicasView::ReplicasView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , top_(new QWidget(this))
    , legend_(new HarmLegend(top_))
    , hint_(new ElidedLabel(top_))
    , part_(new ChoiceButtons(2, top_))
    , rows_(new RangeRows(top_))
    , range_(new RangeBar(context, rows_, false))
    , below_(new QStackedWidget(this))
    , plan_(new PlanView(context, below_, true))
    , compare_(new CompareView(context, below_))
{
    setObjectName(QStringLiteral("replicas"));
    rows_->setObjectName(QStringLiteral("replicas.rows"));
    rows_->setLanes({}, {});
    part_->setObjectName(QStringLiteral("replicas.part"));
    setGround(top_, Tint::Base);
    below_->addWidget(plan_);
    below_->addWidget(compare_);
    layColumn(top_, {layRow(nullptr, {legend_, {hint_, 1}, part_}, {12, 6, 12, 0}, kUsualSpacing), rows_});
    layColumn(this, {top_, {below_, 1}});
    connect(part_, &ChoiceButtons::chose, this, &ReplicasView::refresh);

    range_->setSource([this](const ValueRange& range) { return sourceOf(range); });
    connect(rows_, &RangeRows::selectionChanged, this, [this] {
        const std::optional<ValueRange>& range = rows_->selected();
        range_->setRange(range, range ? (rows_->pixelOf(range->from) + rows_->pixelOf(range->to)) / 2 : 0);
        if (range && compare_->isVisible()) {
            compare_->chooseOffset(core::Offset{range->from});
        }
    });
    connect(plan_, &View::loadedChanged, this, &View::loadedChanged);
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
    return !loading_ && static_cast<View*>(below_->currentWidget())->isLoaded();
}

void ReplicasView::showFormerPage(bool compares)
{
    part_->setChosen(compares ? 1 : 0);
    refresh();
}

void ReplicasView::load()
{
    Document& document = context_.document;
    if (!stale_ || !isVisible() || top_->isHidden() || document.stage() != Document::Stage::Ready ||
        document.partition() == nullptr || document.subject() == nullptr) {
        return;
    }
    stale_ = false;
    loading_ = true;
    using Shared = std::shared_ptr<const Loaded>;
    document.run<Shared>(
        this, QStringLiteral("replicas"), tr("Reading the replicas"),
        [subject = document.subject(), partition = document.sharedPartition(),
         known = document.assessment()](const core::RunContext& context) -> core::Result<Shared> {
            auto loaded = std::make_shared<Loaded>();
            // The check keeps only the partitions whose replicas differ.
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
            loaded_ = result && partition == context_.document.sharedPartition() ? result.value() : nullptr;
            stale_ = stale_ || loaded_ == nullptr;
            refresh();
            emit loadedChanged();
        });
    refresh();
}

QString ReplicasView::roleOf(const core::ReplicaState& state) const
{
    const core::PartitionReplicas& partition = loaded_->survey.partition;
    QStringList parts;
    if (partition.assignment && state.node && !partition.isMetadataLog()) {
        const core::ClusterPartition& known = partition.assignment->state;
        const std::int32_t leader = core::lastLeaderOf(known);
        if (leader >= 0 || !known.hasReplica(*state.node)) {
            parts << (leader == *state.node           ? tr("last leader")
                      : known.hasReplica(*state.node) ? tr("follower")
                                                      : tr("not assigned"));
        }
        parts << (std::ranges::count(known.isr, *state.node) > 0   ? QStringLiteral("ISR")
                  : std::ranges::count(known.elr, *state.node) > 0 ? QStringLiteral("ELR")
                                                                   : tr("not in ISR"));
    }
    if (state.absent || state.running) {
        parts << (state.absent ? tr("no directory") : tr("running"));
    }
    return parts.join(QStringLiteral(" · "));
}

/// The open replica if it has the whole range, or else the one that has most of it.
QString ReplicasView::sourceOf(const ValueRange& range) const
{
    QString best;
    std::pair<std::int64_t, bool> most{-1, false};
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

void ReplicasView::refresh()
{
    const Document& document = context_.document;
    std::vector<RangeRows::Row> rows;
    std::vector<core::HarmedRange> ranges;
    std::vector<core::EpochEntry> epochs;
    std::ptrdiff_t read = 0;
    const bool alone = document.replicasOfPartition().size() < 2;
    top_->setVisible(!alone);
    below_->setCurrentIndex(alone ? 1 : part_->chosen());
    setFocusProxy(below_->currentWidget() == plan_ ? static_cast<QWidget*>(rows_) : compare_);
    if (loaded_ != nullptr && !loaded_->survey.comparison.needs.empty()) {
        const core::SurveyedPartition& survey = loaded_->survey;
        const core::TimelineRow own = paintedLog(document);
        epochs = survey.partition.replicas[survey.comparison.reference].epochs;
        const SharedAssessment checked = document.caseAssessment() ? document.caseAssessment() : document.assessment();
        const auto accounts = checked != nullptr ? checked->accounts : std::span<const core::ReplicaAccount>();
        for (core::TimelineRow& log : core::comparedRows(survey, accounts)) {
            const std::size_t i = rows.size();
            // Only the open replica was checked for transactions. One that ends where it does has the same.
            std::ranges::copy_if(own.ranges, std::back_inserter(log.ranges), [&](const core::HarmedRange& range) {
                return range.harm == core::Harm::Blocked && log.to == own.to;
            });
            log.ranges = core::joinedRanges(std::move(log.ranges));
            std::ranges::copy(log.ranges, std::back_inserter(ranges));
            const QString name = log.name.empty() ? shownName(loaded_->dirs[i]) : localized(log.name);
            rows.push_back({std::move(log), name, roleOf(survey.partition.replicas[i])});
            read += survey.partition.replicas[i].absent ? 0 : 1;
        }
        const std::optional<core::Assignment>& assigned = survey.partition.assignment;
        for (const std::int32_t node : assigned ? assigned->state.replicas : std::vector<std::int32_t>()) {
            if (rows.size() < kMostReplicaRows &&
                std::ranges::count(survey.partition.replicas, std::optional(node), &core::ReplicaState::node) == 0) {
                const std::int64_t start = rows.front().log.from;
                rows.push_back({{{}, start, start},
                                tr("Broker %1").arg(node),
                                roleOf({.node = node}),
                                tr("Not read"),
                                Look::Info});
            }
        }
    }
    rows_->setRows(std::move(rows));
    rows_->setLanes(std::move(epochs), loaded_ != nullptr ? loaded_->groups : std::vector<TimelineMarker>());
    legend_->setRanges(ranges);
    setQuiet(hint_, secondaryFont());
    hint_->setText(loaded_ == nullptr ? (loading_ ? tr("Reading the replicas") : QString())
                   : read < std::ssize(document.replicasOfPartition())
                       ? tr("A copy that is unreadable or belongs to another cluster is not shown.")
                   : ranges.empty() ? tr("Drag to select offsets.")
                                    : tr("Damage is enlarged. Drag to select offsets."));
    part_->setTexts({tr("Repair plan"), tr("Compare batches")},
                    {QStringLiteral("Ctrl+9"), QStringLiteral("Ctrl+Shift+D")});
    setAccessibleName(tr("Replicas of %1").arg(document.title()));
}

} // namespace ui
