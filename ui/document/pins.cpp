#include "ui/document/pins.h"

#include <QHash>
#include <QUuid>

#include <algorithm>
#include <tuple>

#include "core/storage/open/open_input.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"

namespace ui {

namespace {

bool isSamePinnedPlace(const Pin& one, const Pin& other)
{
    const auto key = [](const Pin& pin) {
        const Selection& at = pin.place;
        return std::tie(pin.kind, pin.end, pin.comparedWith, pin.comparedPath, at.file, at.batch, at.offset);
    };
    const bool isSameView = one.page == other.page && one.place.pos == other.place.pos;
    return key(one) == key(other) && (one.place.offset || isSameView);
}

} // namespace

Pins& Pins::of(Document& document)
{
    auto* const known = document.findChild<Pins*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new Pins(document);
}

Pins::Pins(Document& document)
    : QObject(&document)
    , document_(document)
{
    connect(&document, &Document::glanceReady, this, &Pins::refresh);
    refresh();
}

std::vector<Pin> Pins::listIn(const core::Directory& directory, const std::vector<std::string>& dirs) const
{
    const QMap<QString, Pin>& pins = KeptWork::of(document_).get().pins;
    if (pins.isEmpty()) { // a broker can have 20,000 partitions
        return {};
    }
    QHash<QString, std::string> homes;
    for (const std::string& dir : dirs) {
        homes.insert(locationOfPins(document_.paths(), directory, dir), dir);
    }

    std::vector<Pin> all;
    for (const Pin& pin : pins) {
        if (const auto home = homes.constFind(pin.location); home != homes.cend()) {
            all.push_back(pin);
            all.back().home = *home;
        }
    }

    // Bookmarks have no order of their own.
    std::ranges::stable_sort(all, {}, [](const Pin& pin) {
        return std::tuple(pin.order, pin.home, core::valueOf(pin.place.offset).value_or(-1), pin.place.pos);
    });
    return all;
}

std::vector<Pin> Pins::list(const std::vector<std::string>& dirs) const
{
    if (!document_.hasGlance()) {
        return {};
    }
    if (dirs.empty() && document_.isLogDir()) {
        return listOfCase();
    }
    const core::Opened& opened = document_.glance().opened;
    return listIn(*opened.directory, dirs.empty() ? std::vector{opened.partitionDir} : dirs);
}

std::vector<Pin> Pins::listOfCase() const
{
    if (!document_.hasGlance()) {
        return {};
    }
    std::vector<std::string> dirs{""};
    std::ranges::transform(document_.caseMap().replicas, std::back_inserter(dirs), &CaseReplica::dir);
    return listIn(*core::selectPartition(document_.glance().opened, {}).directory, dirs);
}

bool Pins::isOfOpenPlace(const Pin& pin) const
{
    const core::Opened& opened = document_.glance().opened;
    return pin.location == locationOfPins(document_.paths(), *opened.directory, opened.partitionDir);
}

Pin Pins::add(Pin pin, const PinWork& draw)
{
    const core::Opened& opened = document_.glance().opened;
    pin.home = document_.isLogDir() ? encodedName(pin.place.dir) : opened.partitionDir;
    pin.location = locationOfPins(document_.paths(), *opened.directory, pin.home);
    if (pin.comparedWith.startsWith(u'/')) {
        pin.comparedPath = std::exchange(pin.comparedWith, {});
    }
    pin.id = QUuid::createUuid().toString(QUuid::Id128);
    pin.pinnedMs = core::RunContext().clock().value;
    pin.order = *pin.pinnedMs; // which also orders the pins of different partitions
    for (const Pin& known : list({pin.home})) {
        const bool lacksPicture = !known.isDrawn() && !beingDrawn_.contains(known.id);
        if (lacksPicture && isSamePinnedPlace(known, pin) && known.showsContents() == pin.showsContents()) {
            pin.id = known.id;
            pin.caption = known.caption;
            pin.order = known.order;
            break;
        }
        pin.order = std::max(pin.order, known.order + 1);
    }

    KeptWork::of(document_).edit([pin](CaseWork& work) { work.pins.insert(pin.id, pin); });
    startDrawing(pin, draw);
    refresh();
    return pin;
}

/// Does nothing if the pin was removed meanwhile.
void Pins::change(const QString& id, const std::function<void(Pin&)>& edit)
{
    KeptWork::of(document_).edit([id, edit](CaseWork& work) {
        if (const auto pin = work.pins.find(id); pin != work.pins.end()) {
            edit(*pin);
        }
    });
}

void Pins::startDrawing(const Pin& pin, const PinWork& draw)
{
    const auto adopt = [this, id = pin.id](const core::Result<core::PinDrawing>& made) {
        beingDrawn_.remove(id);
        if (made) {
            change(id, [drawing = made.value()](Pin& drawn) { drawn.drawing = drawing; });
        }
        refresh();
    };
    beingDrawn_.insert(pin.id);
    Jobs::of(document_).run<core::PinDrawing>(this, {pin.id, JobSlot::Lasting}, tr("Drawing the figure"), draw, adopt);
}

void Pins::setCaption(const Pin& pin, const QString& caption)
{
    change(pin.id, [caption](Pin& named) { named.caption = caption; });
}

void Pins::setOrder(const std::vector<Pin>& pins)
{
    qint64 order = pins.empty() ? 0 : std::ranges::min_element(pins, {}, &Pin::order)->order;
    for (const Pin& pin : pins) {
        change(pin.id, [place = order++](Pin& moved) { moved.order = place; });
    }
    refresh();
}

void Pins::remove(const Pin& pin)
{
    KeptWork::of(document_).edit([id = pin.id](CaseWork& work) { work.pins.remove(id); });
    refresh();
}

void Pins::refresh()
{
    places_.clear();
    for (const Pin& pin : document_.isLogDir() ? std::vector<Pin>() : list()) {
        if (pin.kind != Pin::Kind::Chart && (pin.place.offset || !pin.place.file.isEmpty())) {
            places_.push_back(pin.place);
        }
    }
    emit changed();
}

} // namespace ui
