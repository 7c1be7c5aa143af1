#include "ui/timeline/crosshair.h"

#include "ui/document/document.h"
#include "ui/document/jobs.h"

namespace ui {

Crosshair& Crosshair::of(Document& document)
{
    auto* const known = document.findChild<Crosshair*>({}, Qt::FindDirectChildrenOnly);
    if (known != nullptr) {
        return *known;
    }
    auto* const created = new Crosshair(document);
    created->setObjectName(QStringLiteral("crosshair"));
    return *created;
}

Crosshair::Crosshair(Document& document)
    : QObject(&document)
    , document_(document)
{
    connect(&document, &Document::glanceReady, this, [this] {
        isReading_ = false;
        hide();
    });
}

void Crosshair::moveTo(const Aim& aim)
{
    wanted_ = aim;
    // A job is left to finish, or nothing would arrive while the pointer moves.
    if (!isReading_ && document_.partition() != nullptr) {
        read(aim);
    }
}

void Crosshair::hide()
{
    wanted_.reset();
    if (std::exchange(place_, std::nullopt)) {
        emit moved();
    }
}

core::Offset Crosshair::snapped(core::Offset clicked) const
{
    return place_ && answered_.offset == clicked ? place_->offset : clicked;
}

void Crosshair::read(const Aim& aim)
{
    isReading_ = true;
    Jobs::of(document_).run<core::NearestEntry>(
        this, QStringLiteral("crosshair"), {},
        [partition = document_.sharedPartition(), aim](const core::RunContext&) -> core::Result<core::NearestEntry> {
            return core::nearestEntry(*partition, aim.file, aim.offset, aim.reach)
                .value_or(core::NearestEntry{aim.offset});
        },
        [this, aim](const core::Result<core::NearestEntry>& entry) {
            isReading_ = false;
            if (entry && wanted_) {
                answered_ = aim;
                place_ = entry.value();
                if (wanted_->offset != aim.offset || wanted_->file != aim.file) {
                    moveTo(*wanted_);
                }
            }
            emit moved();
        });
}

} // namespace ui
