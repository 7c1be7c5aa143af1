#pragma once
// All pages of a report as they will be written, one below the other.

#include <QAbstractScrollArea>
#include <QImage>
#include <QTimer>

#include <map>

#include "ui/report/report_work.h"

namespace ui {

class ReportPreview : public QAbstractScrollArea {
    Q_OBJECT
public:
    ReportPreview(Document& document, QWidget* parent);

    /// Also takes the pins anew. The files are only read again for other partitions, payloads or another length.
    void setRequest(const ReportRequest& request);
    bool hasSummary() const;
    /// The short form as Markdown.
    QString summary() const;

    bool isLoaded() const { return hasSummary() && !isRendering_; }
    int pageCount() const { return rendered_.count; }
    int currentPage() const; // from 0
    /// Scrolls to it, now or as soon as the pages are there.
    void showFigure(int number);
    QSize sizeHint() const override;

Q_SIGNALS:
    void changed();

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void scrollContentsBy(int dx, int dy) override;

private:
    struct Rendered {
        int count = 0;
        std::map<int, QImage> pages = {};   // only those around the view
        std::vector<qreal> figureTops = {}; // see ReportPages
    };

    void load();
    /// The function owns what it needs, so a job can call it.
    std::function<std::vector<core::ReportBlock>()> blocksAt(core::ReportLength length) const;
    void renderSoon();
    void renderPages();
    void fitScrollBar();
    bool lacksPageInView() const;
    QRect paperOf(int page) const; // in the viewport
    int pitch() const;

    Document& document_;
    std::optional<ReportRequest> request_;
    std::shared_ptr<const core::Report> report_;
    Rendered rendered_;
    QTimer renderTimer_;
    bool isRendering_ = false;
    std::optional<int> wantedFigure_;
    QString state_; // in place of the pages
};

} // namespace ui
