#pragma once
// The pins of a document. They are kept in the user's settings, never beside the data. A drawing that must not be
// stored stays here until the document is closed.

#include <QHash>
#include <QObject>
#include <QSet>

#include "core/base/run_context.h"
#include "ui/document/pin.h"

namespace ui {

class Document;

/// Runs in a job, so it must own all that it uses.
using PinWork = std::function<core::PinDrawing(const core::RunContext&)>;

class Pins : public QObject {
    Q_OBJECT
public:
    static Pins& of(Document& document);

    /// Of these partitions, in the order of their figures. Without any: of the open partition or log directory.
    std::vector<Pin> list(std::vector<std::string> dirs = {}) const;
    /// In the open partition, for the views that mark them.
    const std::vector<Selection>& places() const { return places_; }
    bool isDrawing() const { return !beingDrawn_.isEmpty(); }

    /// Returns the pin with its id, while the drawing follows. It replaces a pin of the same place that has none.
    Pin add(Pin pin, const PinWork& draw);
    void setCaption(const Pin& pin, const QString& caption);
    void setOrder(const std::vector<Pin>& pins);
    void remove(const Pin& pin);

signals:
    /// Anything but a caption.
    void changed();
    /// The page that compares is to show this pin.
    void comparisonWanted(const ui::Pin& pin);

private:
    explicit Pins(Document& document);
    QString groupOf(const std::string& dir) const;
    void startDrawing(const Pin& pin, const PinWork& draw);
    void refresh();

    Document& document_;
    QHash<QString, core::PinDrawing> drawn_; // by group and id
    QSet<QString> beingDrawn_;
    std::vector<Selection> places_;
};

} // namespace ui
