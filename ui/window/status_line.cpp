#include "ui/window/status_line.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/record_content.h"
#include "ui/document/replica_check.h"
#include "ui/document/scan_words.h"
#include "ui/document/selected_unit.h"
#include "ui/document/selection.h"
#include "ui/document/shown_matches.h"
#include "ui/jobs/job_list.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"
#include "ui/window/jobs_panel.h"
#include "ui/window/stop_questions.h"

namespace ui {

namespace {

constexpr int kMostPlaceWidth = 420;

/// Whether the files can change, or have changed. Empty while they are as they were opened.
QString accessText(const Document& document)
{
    if (Jobs::of(document).isWriting()) {
        //: in the status bar: files are being changed
        return StatusLine::tr("Writing");
    }
    if (document.isLive()) {
        return StatusLine::tr("Broker is running");
    }
    if (hasStandingChange(document) || document.isOutdated()) {
        return StatusLine::tr("Files changed");
    }
    return document.isOnDisk() ? QString() : StatusLine::tr("Read-only");
}

} // namespace

StatusLine::StatusLine(JobList& jobs, QWidget* parent)
    : QStatusBar(parent)
    , jobs_(jobs)
    , place_(new ElidedLabel(this))
    , selected_(new ElidedLabel(this))
    , release_(new QLabel(this))
    , task_(new LinkButton(this))
    , progress_(new QProgressBar(this))
    , remaining_(new QLabel(this))
    , stop_(new QPushButton(this))
    , depth_(new QLabel(this))
    , access_(new QLabel(this))
    , zone_(new QLabel(this))
{
    setSizeGripEnabled(false);
    auto* line = new QWidget(this);
    layRow(line,
           {place_, {selected_, 1}, release_, layRow(nullptr, {task_, progress_, remaining_, stop_, depth_}, {}, 8),
            access_, zone_},
           {10, 0, 8, 0}, 22);
    place_->setElideMode(Qt::ElideMiddle);
    place_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    selected_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    progress_->setTextVisible(false);
    release_->setObjectName(QStringLiteral("status.release"));
    access_->setObjectName(QStringLiteral("status.access"));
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
        for (const auto signal : {&Document::stageChanged, &Document::glanceReady, &Document::filesChanged}) {
            connect(document, signal, this, &StatusLine::refresh);
        }
        connect(&Checks::of(*document), &Checks::verdictChanged, this, &StatusLine::refresh);
        connect(&Jobs::of(*document), &Jobs::started, this, &StatusLine::refresh);
        connect(&Jobs::of(*document), &Jobs::finished, this, &StatusLine::refresh);
        connect(&document->starts(), &Starts::contextChanged, this, &StatusLine::refresh);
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
    if (!showsLogs() || document_->stage() == Document::Stage::Opening) {
        return {};
    }
    if (document_->stage() == Document::Stage::Checking) {
        return tr("Checking records");
    }
    if (!ScanWords::notSearched(*document_).isEmpty()) {
        return tr("Search stopped");
    }
    const SharedAssessment checked = Checks::of(*document_).assessment();
    const auto lacksFiles = [](const core::ReplicaAccount& each) {
        return each.account.count(core::OffsetState::NotSent) > 0;
    };
    if (!Checks::of(*document_).verdict().complete || (checked != nullptr && std::ranges::any_of(checked->accounts, lacksFiles))) {
        return tr("Not fully checked");
    }
    return tr("All records read");
}

bool StatusLine::showsLogs() const
{
    return document_ != nullptr && (document_->partition() != nullptr || document_->isLogDir());
}

QString StatusLine::shutdownText() const
{
    const Starts& starts = document_->starts();
    if (!starts.isKindKnown()) {
        return tr("Shutdown unknown");
    }
    if (starts.isMixed()) {
        return tr("Mixed shutdowns");
    }
    return starts.isClean() ? tr("Clean shutdown") : tr("Unclean shutdown");
}

/// The kind of shutdown is in the tool tip, unless the user has chosen another one than the files show.
void StatusLine::refreshRelease()
{
    release_->setVisible(showsLogs());
    if (showsLogs()) {
        const QString release = QStringLiteral("Kafka ") + document_->starts().releaseName();
        release_->setText(document_->starts().isChanged() ? tr("%1 · %2, assumed").arg(release, shutdownText()) : release);
        release_->setToolTip(shutdownText());
    }
}

void StatusLine::refresh()
{
    place_->setText(placeText());
    place_->setMaximumWidth(qMin(place_->sizeHint().width(), scaled(kMostPlaceWidth)));
    selected_->setText(selectionText());
    depth_->setText(depthText());
    depth_->setToolTip(showsLogs() ? tr("The check took %1.").arg(formatDuration(Checks::of(*document_).replicaCheck().tookMs())) : QString());
    access_->setText(document_ != nullptr && document_->hasGlance() ? accessText(*document_) : QString());
    access_->setVisible(!access_->text().isEmpty());
    refreshRelease();
    zone_->setText(zoneName());
}

void StatusLine::stopJobs()
{
    const bool asksFirst = document_ != nullptr && Jobs::of(*document_).isWriting();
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
    for (QWidget* part : std::initializer_list<QWidget*>{place_, selected_, release_, task_, remaining_, depth_, access_, zone_}) {
        setQuiet(part, secondaryFont());
    }
    access_->setToolTip(tr("Opening files never modifies them. Only a repair does, and repairs can be undone."));
    task_->setToolTip(tr("Show all jobs"));
    stop_->setFont(secondaryFont());

    // The bar is as high with a job as without one.
    for (QWidget* part : std::initializer_list<QWidget*>{place_, selected_, release_, task_, remaining_, stop_, depth_, access_, zone_}) {
        part->setFixedHeight(std::max(scaled(17), zone_->fontMetrics().height()));
    }
    progress_->setFixedSize(scaled(90), scaled(10));
    constexpr qint64 kWidestMs = 3'599'000;
    const QString widest = JobsPanel::stateText({.job = {}, .title = {}, .elapsedMs = kWidestMs});
    remaining_->setFixedWidth(remaining_->fontMetrics().horizontalAdvance(widest) + 2);
    refresh();
}

} // namespace ui
