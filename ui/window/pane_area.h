#pragma once
// The room below the timeline: the page, and the pane with Fields and Bytes. The pane stands to the right of the record
// list, and below any other page. Beside the list, it can show Counts instead. Where the list and the pane do not fit
// side by side, the pane becomes a drawer that opens over the list, and a labelled handle at the edge shows that it is
// there.

#include <QWidget>

#include "ui/document/view.h"

class QAbstractButton;
class QSplitter;

namespace ui {

class AbsenceCover;
class CountsPanel;

class PaneArea : public QWidget {
    Q_OBJECT
public:
    struct Arrangement {
        bool showsFields = false;
        bool showsBytes = false;
        bool isBesidePage = false;
        bool showsPage = true;      // false while a panel is enlarged
        bool favoursFields = false; // who lists several partitions reads values rather than bytes
        friend bool operator==(const Arrangement&, const Arrangement&) = default;
    };
    /// What the user has dragged the separators to, in pixels. 0: it follows from the window's size.
    struct Sizes {
        int paneWidth = 0;    // beside the page
        int paneHeight = 0;   // below the page
        int fieldsWidth = 0;  // beside Bytes
        int fieldsHeight = 0; // above Bytes
    };

    PaneArea(const ViewContext& context, QWidget* page, QWidget* parent);

    /// Whether this is the id of one of its panels.
    static bool holds(const QString& id);
    View* panel(const QString& id) const;
    CountsPanel& counts() const { return *counts_; }
    QAbstractButton* drawerHandle() const { return handle_; }

    void setArrangement(const Arrangement& arrangement);
    const Sizes& sizes() const { return sizes_; }
    void setSizes(const Sizes& sizes);

    bool isDrawerClosed() const { return isDrawer_ && !isDrawerOpen_; }
    /// It has no effect while the pane is no drawer.
    void setDrawerOpen(bool open);

signals:
    void sizesDragged();
    void drawerChanged();

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void showCounts(bool shown);
    bool needsDrawer() const;
    void arrange();
    void placeDrawer();
    void placePane();
    void dividePane(QSize pane);

    const Document& document_;
    QWidget* page_;
    QSplitter* split_; // between the page and the pane
    QWidget* pane_;
    QSplitter* panels_;
    View* fields_;
    View* bytes_;
    CountsPanel* counts_;
    AbsenceCover* cover_;
    QAbstractButton* handle_;
    Arrangement arrangement_;
    Sizes sizes_;
    bool wantsCounts_ = false;
    bool offersCounts_ = false; // until then, a partition has no switch for them
    bool isDrawer_ = false;
    bool isDrawerOpen_ = false;
};

} // namespace ui
