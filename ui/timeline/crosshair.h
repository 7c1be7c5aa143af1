#pragma once
// The one crosshair of a document, which the timeline and the density chart both move and both draw. It snaps to the
// nearest index entry, which a job looks up.

#include <QObject>

#include "core/report/indexes/nearest_entry.h"

namespace ui {

class Document;

class Crosshair : public QObject {
    Q_OBJECT
public:
    struct Aim {
        core::Offset offset = {};    // under the pointer
        core::OffsetSpan reach = {}; // how far it may snap
        core::IndexFile file = core::IndexFile::OffsetIndex;
    };

    static Crosshair& of(Document& document);

    void moveTo(const Aim& aim);
    void hide();
    bool isLoaded() const { return !isReading_; }
    /// Nothing while it is hidden. Without an entry in reach, it has only the offset under the pointer.
    const std::optional<core::NearestEntry>& place() const { return place_; }
    /// What a click at this offset selects: the entry that the crosshair shows for it, or else the offset itself.
    core::Offset snapped(core::Offset clicked) const;

signals:
    void moved();

private:
    explicit Crosshair(Document& document);
    void read(const Aim& aim);

    Document& document_;
    std::optional<Aim> wanted_;
    Aim answered_;
    std::optional<core::NearestEntry> place_;
    bool isReading_ = false;
};

} // namespace ui
