// The preview beside the options of a report, in two jobs:
// 1. load() reads the files and makes the report (`report_`).
// 2. renderPages() applies what needs no reading, such as the note, the language and the pins, breaks the report into
//    pages, and paints those around the view. A full report can have hundreds, and laid-out text cannot leave its
//    thread, so scrolling far runs this job again.

#include "ui/report/report_preview.h"

#include <QPainter>
#include <QScrollBar>

#include "core/report/ticket/report_page.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/report/report_pages.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/tints.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kAroundPaper = 15;

/// Drawn large and then reduced, because glyphs of a few pixels are spaced unevenly.
QImage previewOfPage(const ReportPages& pages, int page, QSize size)
{
    const qreal scale = std::max(1.5, size.width() / ReportPages::kPaper.width());
    QImage large((ReportPages::kPaper * scale).toSize(), QImage::Format_ARGB32_Premultiplied);
    large.fill(Qt::white);
    QPainter painter(&large);
    painter.scale(scale, scale);
    pages.paint(painter, static_cast<std::size_t>(page));
    painter.end();
    return large.scaled(size, Qt::IgnoreAspectRatio, Qt::SmoothTransformation);
}

} // namespace

ReportPreview::ReportPreview(Document& document, QWidget* parent)
    : QAbstractScrollArea(parent)
    , document_(document)
{
    constexpr int kTypingPauseMs = 80;
    setAccessibleName(tr("Preview"));
    setMinimumSize(scaled(240), scaled(240));
    setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn);
    verticalScrollBar()->setSingleStep(scaled(40));
    renderTimer_.setSingleShot(true);
    renderTimer_.setInterval(kTypingPauseMs);
    renderTimer_.callOnTimeout(this, [this] { renderPages(); });
}

QSize ReportPreview::sizeHint() const
{
    return {scaled(716), scaled(836)};
}

void ReportPreview::setRequest(const ReportRequest& request)
{
    const auto read = [](const ReportRequest& each) {
        return std::tie(each.dirs, each.ofOpenPartition, each.backupRoot, each.length, each.payloads);
    };
    const bool isRead = (request_ && read(*request_) == read(request)) || document_.mergedResults() != nullptr;
    request_ = request;
    if (isRead) {
        renderSoon();
    } else {
        load();
    }
    emit changed();
}

void ReportPreview::load()
{
    using Made = std::shared_ptr<const core::Report>;
    report_.reset();
    rendered_.pages.clear();
    state_ = tr("Preparing the preview…");
    viewport()->update();

    ReportSource source = reportSourceOf(document_, *request_);
    source.options.forPages = true; // the format can change without another reading
    // A new job stops the previous preview. A Lasting job goes on when the document moves or reloads.
    Jobs::of(document_).run<Made>(
        this, {QStringLiteral("preview"), JobSlot::Lasting}, {},
        [source](const core::RunContext& context) -> core::Result<Made> {
            ASSIGN_OR_RETURN(core::Report report, reportOf(source, context));
            return std::make_shared<const core::Report>(std::move(report));
        },
        [this](const core::Result<Made>& made) {
            if (made) {
                report_ = made.value();
                renderPages();
            } else {
                state_ = tr("There is no preview: %1.").arg(localized(made.error().message()));
                setAccessibleDescription(state_);
                viewport()->update();
            }
            emit changed();
        });
}

std::function<std::vector<core::ReportBlock>()> ReportPreview::blocksAt(core::ReportLength length) const
{
    ReportSource source = reportSourceOf(document_, *request_);
    source.options.length = length;
    return [source, read = report_, language = reportLanguage(request_->language, request_->zone)] {
        if (source.merged != nullptr) {
            return mergedBlocks(source, language);
        }
        core::Report report = *read;
        report.length = source.options.length;
        report.ticket = source.options.ticket;
        report.note = source.options.note;
        report.showsPaths = source.options.showsPaths;
        report.pins = source.options.pins;
        return core::blocksOf(report, language);
    };
}

bool ReportPreview::hasSummary() const
{
    return request_ && (document_.mergedResults() != nullptr || (report_ != nullptr && document_.hasSettings()));
}

QString ReportPreview::summary() const
{
    return hasSummary() ? QString::fromStdString(core::markdownPage(blocksAt(core::ReportLength::Short)())) : QString();
}

void ReportPreview::renderSoon()
{
    isRendering_ = true;
    renderTimer_.start();
}

void ReportPreview::renderPages()
{
    renderTimer_.stop();
    isRendering_ = hasSummary();
    if (!isRendering_) {
        return;
    }

    constexpr int kPagesAhead = 2;
    const auto paint = [blocks = blocksAt(request_->length),
                        language = reportLanguage(request_->language, request_->zone),
                        size = paperOf(0).size() * devicePixelRatioF(), current = currentPage(),
                        reach = kPagesAhead + height() / pitch() / 2](const core::RunContext& context) {
        const ReportPages pages(blocks(), language, context);
        Rendered made{.count = static_cast<int>(pages.count()), .figureTops = pages.figureTops()};
        for (int page = 0; page < made.count && !context.stopRequested(); ++page) {
            if (std::abs(page - std::min(current, made.count - 1)) <= reach) {
                made.pages[page] = previewOfPage(pages, page, size);
            }
        }
        return made;
    };
    const auto adopt = [this](const core::Result<Rendered>& made) {
        isRendering_ = renderTimer_.isActive();
        if (made) {
            rendered_ = made.value();
            fitScrollBar();
            if (wantedFigure_) {
                showFigure(*wantedFigure_);
            }
            scrollContentsBy(0, 0);
        }
    };
    Jobs::of(document_).run<Rendered>(this, {QStringLiteral("preview"), JobSlot::Lasting}, {}, paint, adopt);
}

void ReportPreview::showFigure(int number)
{
    wantedFigure_ = isLoaded() ? std::nullopt : std::optional(number);
    if (wantedFigure_ || number > std::ssize(rendered_.figureTops)) {
        return;
    }
    const int top = qRound(rendered_.figureTops[static_cast<std::size_t>(number) - 1] * pitch());
    const int inView = top - verticalScrollBar()->value();
    if (inView < 0 || inView > viewport()->height() * 2 / 3) {
        verticalScrollBar()->setValue(top - viewport()->height() / 4);
    }
}

int ReportPreview::pitch() const
{
    const int width = std::max(1, viewport()->width() - 2 * kAroundPaper);
    return qRound(width * ReportPages::kPaper.height() / ReportPages::kPaper.width()) + kAroundPaper;
}

QRect ReportPreview::paperOf(int page) const
{
    return {kAroundPaper, kAroundPaper + page * pitch() - verticalScrollBar()->value(),
            viewport()->width() - 2 * kAroundPaper, pitch() - kAroundPaper};
}

int ReportPreview::currentPage() const
{
    return std::max(0, std::min((verticalScrollBar()->value() + viewport()->height() / 2) / pitch(), pageCount() - 1));
}

bool ReportPreview::lacksPageInView() const
{
    for (int page = 0; page < pageCount(); ++page) {
        if (paperOf(page).intersects(viewport()->rect()) && !rendered_.pages.contains(page)) {
            return true;
        }
    }
    return false;
}

void ReportPreview::fitScrollBar()
{
    verticalScrollBar()->setPageStep(viewport()->height());
    verticalScrollBar()->setMaximum(std::max(0, pageCount() * pitch() + kAroundPaper - viewport()->height()));
}

void ReportPreview::resizeEvent(QResizeEvent* /*event*/)
{
    fitScrollBar();
    renderSoon();
}

void ReportPreview::scrollContentsBy(int /*dx*/, int /*dy*/)
{
    if (!isRendering_ && lacksPageInView()) {
        renderSoon();
    }
    viewport()->update();
    emit changed();
}

void ReportPreview::paintEvent(QPaintEvent* /*event*/)
{
    const Tints tints = Tints::current();
    const QRect view = viewport()->rect();
    QPainter painter(viewport());
    painter.fillRect(view, tints.color(Tint::Window).darker(106));
    if (rendered_.pages.empty()) {
        painter.setPen(tints.color(Tint::Text));
        painter.drawText(view.adjusted(16, 16, -16, -16), Qt::AlignCenter | Qt::TextWordWrap, state_);
        return;
    }

    for (int page = 0; page < pageCount(); ++page) {
        const QRect paper = paperOf(page);
        painter.fillRect(paper.adjusted(-1, -1, 1, 1), tints.color(Tint::Line));
        if (const auto image = rendered_.pages.find(page); image != rendered_.pages.end()) {
            painter.drawImage(paper, image->second);
        } else {
            painter.fillRect(paper, Qt::white);
        }
    }
}

} // namespace ui
