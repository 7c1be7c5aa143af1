#pragma once
// A report laid out on pages of A4, for the PDF and the preview. Text and pictures stay vectors. A row moves to the
// next page as a whole, unless it is higher than a page; then it is divided between its lines.

#include <QSizeF>
#include <QString>

#include <functional>

#include "core/base/run_context.h"
#include "core/report/ticket/report_blocks.h"

class QPainter;

namespace ui {

/// An object may be used on any thread, but only on one.
class ReportPages {
public:
    static constexpr QSizeF kPaper{924, 1307};
    using Drawing = std::function<void(QPainter&)>;
    struct Page {
        qreal scale = 1; // a summary is made smaller if it then fits on one page
        std::vector<Drawing> drawings = {};
        std::vector<qreal> figureTops = {};
    };

    /// The pages are incomplete if `context` is stopped.
    ReportPages(std::span<const core::ReportBlock> blocks, core::ReportLanguage language,
                const core::RunContext& context = {});

    std::size_t count() const { return pages_.size(); }
    /// Where each pinned figure begins, in pages: 2.5 is the middle of the third.
    std::vector<qreal> figureTops() const;
    /// Paints into (0, 0, kPaper), which is taken to be white.
    void paint(QPainter& painter, std::size_t page) const;

private:
    core::ReportLanguage language_;
    core::ReportBlock title_;
    std::vector<Page> pages_;
};

} // namespace ui
