#pragma once
// The files of the lab's partition as a diagram: a strip of batches for each segment, with its index entries below.

#include <QWidget>

#include <memory>

#include "core/lab/lab_frame.h"

namespace ui {

class Tints;

using SharedFrame = std::shared_ptr<const core::LabFrame>;

class FileDiagram : public QWidget {
    Q_OBJECT
public:
    explicit FileDiagram(QWidget* parent);
    /// A question and its answer are each other's `counterpart`, and are drawn at one scale.
    void setFrame(SharedFrame frame, SharedFrame counterpart = nullptr);
    double zoom() const { return zoom_; }
    /// Fills the parent with the largest zoom at which everything is visible.
    void arrange();
    /// Below 10 it may shrink to fit, which suits text that presenter mode has enlarged.
    void setLeastZoom(int tenths);

signals:
    void bytesRequested(const core::LabFocus& place, int node);
    void revealRequested(const QRect& area);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// One thing that is drawn. Its rectangle is without the zoom.
    struct Item {
        enum class Shape {
            Title,
            Note,
            Room, // the whole strip, behind its batches
            Batch,
            Entry, // of an index or another small file
            Flag,
            Group // a colour in the legend
        };
        Shape shape = Shape::Note;
        QString text = {};
        const core::DiagramFile* file = nullptr;
        const core::DiagramCell* cell = nullptr;
        QRect rect = {};
        std::size_t group = 0; // of Shape::Group
        int opensOn = 0;       // the broker that has its bytes, if they can be shown
    };

    /// What the frame and its counterpart need at the current zoom, whichever is more.
    struct Extent {
        int height = 0;
        int strips = 0;
        bool cutsText = false;
    };
    Extent measure();
    std::uint64_t fullBytes() const;
    /// Returns the area of the focused segment.
    QRect placeItems();
    QRect zoomed(const QRect& area) const { return {area.topLeft() * zoom_, area.size() * zoom_}; }
    int lineWidth() const { return static_cast<int>(width() / zoom_); }
    /// Returns the area of the focused segment.
    QRect addReplica(const core::DiagramReplica& replica);
    void addSegment(const core::DiagramSegment& segment);
    void addFlags(const core::DiagramSegment& segment);
    void addStrip(const core::DiagramFile& log, std::initializer_list<std::span<const core::DiagramCell>> parts);
    void addHeading(const QString& dir);
    bool isClipped(const Item& item) const;
    int xOf(std::uint64_t pos) const;
    void addFile(const core::DiagramFile& file, bool shortName);
    /// Keeps the items on one line if they fit.
    void flow(std::vector<Item> group);
    void newLine(int gap);
    void paintItem(QPainter& painter, const Item& item, const Tints& tints) const;
    void paintFlag(QPainter& painter, const Item& item) const;
    void paintCell(QPainter& painter, const Item& item) const;
    const Item* itemAt(const QPoint& point) const;
    /// Moves the keyboard's cursor to the next item that can be opened. False if there is none.
    bool moveCurrent(int direction);
    void openItem(const Item& item);
    static QFont fontOf(const Item& item);
    static QString describe(const Item& item);

    SharedFrame frame_;
    SharedFrame counterpart_;
    std::vector<Item> items_;
    double zoom_ = 1;
    int leastTenths_ = 10;
    int growth_ = 0;   // of each strip, into room that the zoom leaves
    QPoint cursor_;    // while arranging
    int current_ = -1; // for the keyboard
};

} // namespace ui
