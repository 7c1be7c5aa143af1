// The preview beside the options of a report, in three steps that each keep their result:
// 1. load() reads the files on a worker and makes the short form of the report (`report_`);
// 2. layOut() applies the options that need no reading, such as the note and the language, words the report as blocks
// of content (`blocks_`) and breaks these into pages (`pages_`);
// 3. paintEvent() renders the first page (`page_`) and scales it to the widget.

#include "ui/report/report_preview.h"

#include <QPainter>

#include "core/report/ticket/report_page.h"
#include "ui/document/document.h"
#include "ui/look/fonts.h"
#include "ui/look/words.h"

namespace ui {

ReportPreview::ReportPreview(Document& document, QWidget* parent)
    : QWidget(parent)
    , document_(document)
{
    setAccessibleName(tr("Preview of page 1"));
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
    setMinimumSize(scaled(240), scaled(340));
}

QSize ReportPreview::sizeHint() const
{
    return ReportPages::kPaper.scaled(scaled(640), scaled(640), Qt::KeepAspectRatio).toSize();
}

void ReportPreview::setRequest(const ReportRequest& request)
{
    const bool same = request_ && request_->dirs == request.dirs && request_->backupRoot == request.backupRoot;
    request_ = request;
    if (same || document_.mergedResults() != nullptr) {
        layOut();
    } else {
        load();
    }
}

void ReportPreview::load()
{
    using Made = std::shared_ptr<core::Report>;
    report_.reset();
    state_ = tr("Preparing the preview…");
    layOut();

    ReportSource source = reportSourceOf(document_, *request_);
    source.options.length = core::ReportLength::Short;
    source.options.forPages = true; // the format can change without another reading
    // A new job stops the previous preview. A Lasting job goes on when the document moves or reloads.
    document_.run<Made>(
        this, {QStringLiteral("preview"), JobSlot::Lasting}, {},
        [source](const core::RunContext& context) -> core::Result<Made> {
            core::Result<core::Report> report = reportOf(source, context);
            if (!report) {
                return report.error();
            }
            return std::make_shared<core::Report>(std::move(report).value());
        },
        [this](const core::Result<Made>& made) {
            report_ = made ? made.value() : nullptr;
            state_ = made ? QString() : tr("There is no preview: %1.").arg(localized(made.error().message()));
            layOut();
        });
}

void ReportPreview::layOut()
{
    pages_.reset();
    page_ = {};
    blocks_.clear();
    const core::ReportLanguage language = reportLanguage(request_->language);
    if (document_.mergedResults() != nullptr) {
        ReportSource source = reportSourceOf(document_, *request_);
        source.options.length = core::ReportLength::Short;
        blocks_ = mergedBlocks(source, language);
        pages_.emplace(blocks_, language);
    } else if (report_ != nullptr) {
        report_->ticket = request_->ticket.toStdString();
        report_->note = request_->note.toStdString();
        report_->showsPaths = request_->localPaths;
        report_->payload = request_->payloads ? core::PayloadForm::Text : core::PayloadForm::Hidden;
        blocks_ = core::blocksOf(*report_, language);
        pages_.emplace(blocks_, language);
    }
    setAccessibleDescription(pages_ ? summary() : state_);
    update();
    emit changed();
}

QString ReportPreview::summary() const
{
    return QString::fromStdString(core::markdownPage(blocks_));
}

void ReportPreview::paintEvent(QPaintEvent* /*event*/)
{
    QPainter painter(this);
    QRectF paper({}, ReportPages::kPaper.scaled(size() - QSize(2, 2), Qt::KeepAspectRatio));
    paper.moveCenter(QRectF(rect()).center());
    painter.setPen(palette().color(QPalette::Mid));
    painter.setBrush(pages_ ? QColor(Qt::white) : palette().color(QPalette::Base));
    painter.drawRect(paper.toRect());
    if (!pages_) {
        painter.setPen(palette().color(QPalette::Text));
        painter.drawText(paper.adjusted(16, 16, -16, -16), Qt::AlignCenter | Qt::TextWordWrap, state_);
        return;
    }

    // Drawn large and then reduced, because glyphs of a few pixels are spaced unevenly.
    constexpr qreal kLarger = 1.5;
    if (page_.isNull()) {
        page_ = QImage((ReportPages::kPaper * kLarger).toSize(), QImage::Format_ARGB32_Premultiplied);
        page_.fill(Qt::white);
        QPainter large(&page_);
        large.scale(kLarger, kLarger);
        pages_->paint(large, 0, /*numbered=*/false);
    }
    painter.drawImage(paper.toRect().adjusted(1, 1, 0, 0),
                      page_.scaled(((paper.toRect().size() - QSize(1, 1)) * devicePixelRatio()), Qt::IgnoreAspectRatio,
                                   Qt::SmoothTransformation));
}

} // namespace ui
