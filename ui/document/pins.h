#pragma once
// The pins of a document, which are a part of the work on its case.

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
    std::vector<Pin> list(const std::vector<std::string>& dirs = {}) const;
    /// All of them, also while a partition is open. Their homes are named as in the case's map.
    std::vector<Pin> listOfCase() const;
    /// In the open partition, for the views that mark them.
    const std::vector<Selection>& places() const { return places_; }
    bool isDrawing() const { return !beingDrawn_.isEmpty(); }
    /// It was pinned in the open partition, or above the partitions if none is open.
    bool isOfOpenPlace(const Pin& pin) const;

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
    std::vector<Pin> listIn(const core::Directory& directory, const std::vector<std::string>& dirs) const;
    void change(const QString& id, const std::function<void(Pin&)>& edit);
    void startDrawing(const Pin& pin, const PinWork& draw);
    void refresh();

    Document& document_;
    QSet<QString> beingDrawn_;
    std::vector<Selection> places_;
};

} // namespace ui
