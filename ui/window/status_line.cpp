#include "ui/window/status_line.h"

#include <QLabel>
#include <QProgressBar>
#include <QPushButton>

#include "ui/document/document.h"
#include "ui/document/record_content.h"
#include "ui/document/selected_unit.h"
#include "ui/document/selection.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/window/stop_questions.h"

namespace ui {

namespace {

constexpr int kShowAfterMs = 500; // a job that ends sooner is not worth a flicker
constexpr int kMostPlaceWidth = 420;

} // namespace

StatusLine::StatusLine(QWidget* parent)
    : QStatusBar(parent)
    , place_(new ElidedLabel(this))
    , selected_(new QLabel(this))
    , task_(new QLabel(this))
    , progress_(new QProgressBar(this))
    , stop_(new QPushButton(this))
    , depth_(new QLabel(this))
    , zone_(new QLabel(this))
{
    setSizeGripEnabled(false);
    auto* line = new QWidget(this);
    layRow(line, {place_, selected_, boxStretch(), task_, progress_, stop_, depth_, zone_}, {10, 0, 8, 0}, 22);
    place_->setElideMode(Qt::ElideMiddle);
    place_->setSizePolicy(QSizePolicy::Maximum, QSizePolicy::Fixed);
    progress_->setFixedSize(scaled(110), scaled(10));
    progress_->setRange(0, 1000);
    progress_->setTextVisible(false);
    stop_->setObjectName(QStringLiteral("status.stop"));
    stop_->setFixedHeight(scaled(21));
    addWidget(line, 1);
    jobTimer_.setSingleShot(true);
    jobTimer_.setInterval(kShowAfterMs);
    connect(&jobTimer_, &QTimer::timeout, this, &StatusLine::showJob);
    connect(stop_, &QPushButton::clicked, this, [this] {
        if (document_ != nullptr) {
            stopOrAsk(*document_, window());
        }
    });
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
        connect(document, &Document::jobStarted, this, [this] {
            if (!jobTimer_.isActive() && shown_ == nullptr) {
                jobTimer_.start();
            }
        });
        connect(document, &Document::jobFinished, this, [this](JobHandle* job) {
            if (shown_ == job) {
                shown_ = nullptr;
                showJob();
            }
        });
        jobTimer_.start();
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
        return document_->depth() == core::Depth::Decode ? tr("Headers checked; reading records")
                                                         : tr("Checking batches");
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
                                                     : tr("Headers checked, records not yet · %1").arg(took);
}

void StatusLine::refresh()
{
    place_->setText(placeText());
    place_->setMaximumWidth(qMin(place_->sizeHint().width(), scaled(kMostPlaceWidth)));
    selected_->setText(selectionText());
    depth_->setText(depthText());
    zone_->setText(zoneName());
}

void StatusLine::showJob()
{
    JobHandle* longest =
        document_ == nullptr || jobTimer_.isActive() || document_->jobs().empty() ? nullptr : document_->jobs().front();
    if (longest != nullptr && longest != shown_) {
        connect(longest, &JobHandle::progressed, progress_, &QProgressBar::setValue);
        progress_->setValue(longest->perMille());
        task_->setText(longest->title());
    }
    shown_ = longest;
    for (QWidget* part : std::initializer_list<QWidget*>{task_, progress_, stop_}) {
        part->setVisible(longest != nullptr);
    }
}

void StatusLine::restyle()
{
    stop_->setText(tr("Stop"));
    progress_->setAccessibleName(tr("Progress"));
    for (QWidget* part : std::initializer_list<QWidget*>{place_, selected_, task_, depth_, zone_}) {
        setQuiet(part, secondaryFont());
    }
    refresh();
}

} // namespace ui
