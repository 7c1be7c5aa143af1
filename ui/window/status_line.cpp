#include "ui/window/status_line.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include "ui/document/document.h"
#include "ui/document/record_content.h"
#include "ui/document/scan_words.h"
#include "ui/document/selected_unit.h"
#include "ui/document/selection.h"
#include "ui/document/shown_matches.h"
#include "ui/jobs/job_list.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/link_button.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/window/jobs_panel.h"
#include "ui/window/stop_questions.h"

namespace ui {

namespace {

constexpr int kMostPlaceWidth = 420;

} // namespace

StatusLine::StatusLine(JobList& jobs, QWidget* parent)
    : QStatusBar(parent)
    , jobs_(jobs)
    , place_(new ElidedLabel(this))
    , selected_(new ElidedLabel(this))
    , task_(new LinkButton(this))
    , progress_(new QProgressBar(this))
    , remaining_(new QLabel(this))
    , stop_(new QPushButton(this))
    , depth_(new QLabel(this))
    , zone_(new QLabel(this))
{
    setSizeGripEnabled(false);
    auto* line = new QWidget(this);
    layRow(line, {place_, {selected_, 1}, layRow(nullptr, {task_, progress_, remaining_, stop_, depth_}, {}, 8), zone_},
           {10, 0, 8, 0}, 22);
    place_->setElideMode(Qt::ElideMiddle);
    place_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    selected_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    progress_->setTextVisible(false);
    task_->setObjectName(QStringLiteral("status.jobs"));
    stop_->setObjectName(QStringLiteral("status.stop"));
    stop_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    addWidget(line, 1);
    connect(task_, &LinkButton::clicked, this, &StatusLine::jobsRequested);
    connect(stop_, &QPushButton::clicked, this, &StatusLine::stopJobs);
    connect(&jobs, &JobList::changed, this, &StatusLine::showJob);
    restyle();
    onRestyle(this, [this] { restyle(); });
    showJob();
}

void StatusLine::setDocument(Document* document, SelectionModel* selection)
{
    document_ = document;
    selection_ = selection;
    if (document != nullptr) {
        connect(document, &Document::stageChanged, this, &StatusLine::refresh);
        connect(document, &Document::glanceReady, this, &StatusLine::refresh);
        connect(selection, &SelectionModel::changed, this, &StatusLine::refresh);
        connect(&SelectedUnit::of(*document, *selection), &SelectedUnit::changed, this, &StatusLine::refresh);
        connect(&ShownMatches::of(*document), &ShownMatches::changed, this, &StatusLine::refresh);
    }
    refresh();
    showJob();
}

QString StatusLine::placeText() const
{
    return document_ == nullptr ? tr("Nothing open") : document_->placePath();
}

QString StatusLine::selectionText() const
{
    if (selection_ == nullptr) {
        return {};
    }
    Selection at = selection_->current();
    // A selection of bytes does not know which record they are in, or knows only the batch.
    const SelectedUnit& selected = SelectedUnit::of(*document_, *selection_);
    const RecordContent* const record = selected.isLoading() ? nullptr : selected.unit().content.get();
    if (record != nullptr && !at.file.isEmpty() && (at.length > 0 || !at.offset)) {
        at.offset = selected.unit().place.offset;
    }
    const bool isInRecord = record != nullptr && at.length > 0 && at.decompressed == selected.unit().isCompressed();
    const QString path = isInRecord ? record->pathAt(at.pos, at.length) : QString();
    if (at.file.isEmpty()) {
        return at.offset ? tr("offset %1").arg(formatOffset(at.offset->value)) : QString();
    }
    const QString byte = formatCount(at.pos);
    QString text;
    if (at.decompressed) {
        text = at.offset ? tr("offset %1 · decompressed byte %2").arg(formatOffset(at.offset->value), byte)
                         : tr("decompressed byte %1").arg(byte);
    } else if (at.offset && at.offset != at.segment && at.batch != 0U && at.pos == 0 && at.length == 0) {
        text = tr("offset %1").arg(formatOffset(at.offset->value)); // selected by offset: the position is unknown
    } else {
        text = at.offset ? tr("offset %1 · position %2").arg(formatOffset(at.offset->value), byte)
                         : tr("position %1").arg(byte);
    }
    if (!path.isEmpty()) {
        text += QStringLiteral(" · ") + path;
    }
    if (at.length > 0) {
        //: %1 is "offset N · byte N"
        text = at.length == 1 ? tr("%1 · 1 byte selected").arg(text)
                              : tr("%1 · %2 bytes selected").arg(text, formatCount(at.length));
    }
    return text;
}

QString StatusLine::depthText() const
{
    if (document_ == nullptr || document_->partition() == nullptr || document_->stage() == Document::Stage::Opening) {
        return {};
    }
    if (document_->stage() == Document::Stage::Checking) {
        return document_->depth() == core::Depth::Decode ? tr("All CRCs checked; decoding records")
                                                         : tr("Checking batches");
    }
    if (!ScanWords::notSearched(*document_).isEmpty()) {
        return tr("Search stopped");
    }
    const SharedAssessment checked = document_->assessment();
    const auto lacksFiles = [](const core::ReplicaAccount& each) {
        return each.account.count(core::OffsetState::NotSent) > 0;
    };
    if (!document_->verdict().complete || (checked != nullptr && std::ranges::any_of(checked->accounts, lacksFiles))) {
        return tr("Not fully checked");
    }
    const QString took = formatDuration(document_->checkMs());
    return document_->depth() == core::Depth::Decode ? tr("All records read · %1").arg(took)
                                                     : tr("All CRCs checked, records not decoded · %1").arg(took);
}

void StatusLine::refresh()
{
    place_->setText(placeText());
    place_->setMaximumWidth(qMin(place_->sizeHint().width(), scaled(kMostPlaceWidth)));
    selected_->setText(selectionText());
    depth_->setText(depthText());
    zone_->setText(zoneName());
}

void StatusLine::stopJobs()
{
    const bool asksFirst = document_ != nullptr && document_->isWriting();
    for (const ListedJob& listed : jobs_.rows()) {
        if (!listed.hasEnded() && !asksFirst) {
            listed.job->stop();
        }
    }
    if (document_ != nullptr) {
        stopOrAsk(*document_, window());
    }
}

void StatusLine::showJob()
{
    const int running = jobs_.runningCount();
    depth_->setVisible(running == 0);
    for (QWidget* part : std::initializer_list<QWidget*>{task_, progress_, remaining_, stop_}) {
        part->setVisible(running > 0);
    }
    if (running == 0) {
        return;
    }

    // Stop concerns a change before all else. Otherwise the oldest job that knows its progress says most.
    const auto rank = [](const ListedJob& job) { return std::tuple(job.hasEnded(), !job.changesFiles, !job.percent); };
    const ListedJob& shown = *std::ranges::min_element(jobs_.rows(), {}, rank);
    task_->setText(running == 1 ? shown.title : tr("%1 and %2 more").arg(shown.title, formatCount(running - 1)));
    progress_->setRange(0, shown.percent ? 100 : 0);
    progress_->setValue(shown.percent.value_or(0));
    remaining_->setText(JobsPanel::stateText(shown));
}

void StatusLine::restyle()
{
    stop_->setText(tr("Stop"));
    progress_->setAccessibleName(tr("Progress"));
    for (QWidget* part : std::initializer_list<QWidget*>{place_, selected_, task_, remaining_, depth_, zone_}) {
        setQuiet(part, secondaryFont());
    }
    task_->setToolTip(tr("Show all jobs"));
    stop_->setFont(secondaryFont());

    // The bar is as high with a job as without one.
    for (QWidget* part : std::initializer_list<QWidget*>{place_, selected_, task_, remaining_, stop_, depth_, zone_}) {
        part->setFixedHeight(std::max(scaled(17), zone_->fontMetrics().height()));
    }
    progress_->setFixedSize(scaled(90), scaled(10));
    constexpr qint64 kWidestMs = 3'599'000;
    const QString widest = JobsPanel::stateText({.job = {}, .title = {}, .elapsedMs = kWidestMs});
    remaining_->setFixedWidth(remaining_->fontMetrics().horizontalAdvance(widest) + 2);
    refresh();
}

} // namespace ui
