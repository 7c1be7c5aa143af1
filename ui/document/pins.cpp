// Each partition has one setting, named by a hash of its path, which maps ids to stored pins. Every change reads the
// setting anew and touches one entry, so that two windows do not overwrite each other's pins.

#include "ui/document/pins.h"

#include <QCryptographicHash>
#include <QDir>
#include <QUuid>

#include <algorithm>
#include <tuple>

#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/stored_settings.h"

namespace ui {

using namespace Qt::StringLiterals;

namespace {

/// An empty `entry` removes the pin.
void writePinEntry(const Pin& pin, const QVariantMap& entry)
{
    QVariantMap all = storedSettings().value(pin.group).toMap();
    all.remove(pin.id);
    if (!entry.isEmpty()) {
        all.insert(pin.id, entry);
    }
    if (all.isEmpty()) {
        storeSettings({}, {pin.group});
    } else {
        storeSettings({{pin.group, all}});
    }
}

/// Does nothing if the pin was removed meanwhile.
void changeStoredPin(const Pin& pin, const QVariantMap& changes)
{
    QVariantMap entry = storedSettings().value(pin.group).toMap().value(pin.id).toMap();
    if (!entry.isEmpty()) {
        entry.insert(changes);
        writePinEntry(pin, entry);
    }
}

bool isSamePinnedPlace(const Pin& one, const Pin& other)
{
    const auto key = [](const Pin& pin) {
        const Selection& at = pin.place;
        return std::tie(pin.kind, pin.end, pin.comparedWith, at.file, at.batch, at.offset);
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

QString Pins::groupOf(const std::string& dir) const
{
    const core::Opened& opened = document_.glance().opened;
    // Files in an archive or in a prediction have no path on disk, so the document's path is put in front.
    const bool onDisk = opened.archive == nullptr && !document_.isPrediction();
    const QString path = (onDisk ? QString() : document_.path()) +
                         QDir::cleanPath(QString::fromStdString(opened.directory->displayPath(dir)));
    // Every release looks under this name.
    return u"bookmarks/"_s +
           QString::fromLatin1(QCryptographicHash::hash(path.toUtf8(), QCryptographicHash::Sha1).toHex());
}

std::vector<Pin> Pins::list(std::vector<std::string> dirs) const
{
    if (!document_.hasGlance()) {
        return {};
    }
    if (dirs.empty()) {
        dirs = document_.isLogDir() ? document_.glance().partitionDirs : std::vector<std::string>();
        dirs.push_back(document_.glance().opened.partitionDir);
    }

    const QVariantMap settings = storedSettings();
    std::vector<Pin> all;
    for (const std::string& dir : dirs) {
        const QString group = groupOf(dir);
        const QVariantMap entries = settings.value(group).toMap();
        for (auto entry = entries.begin(); entry != entries.end(); ++entry) {
            Pin& pin = all.emplace_back(pinFromStored(entry.value().toMap()));
            pin.home = dir;
            pin.group = group;
            pin.id = entry.key();
            if (const auto kept = drawn_.find(QString(group + pin.id)); kept != drawn_.end()) {
                pin.drawing = *kept;
            }
        }
    }

    // Bookmarks have no order of their own.
    std::ranges::stable_sort(all, {}, [](const Pin& pin) {
        return std::tuple(pin.order, pin.home, core::valueOf(pin.place.offset).value_or(-1), pin.place.pos);
    });
    return all;
}

Pin Pins::add(Pin pin, const PinWork& draw)
{
    pin.home = document_.isLogDir() ? encodedName(pin.place.dir) : document_.glance().opened.partitionDir;
    pin.group = groupOf(pin.home);
    pin.id = QUuid::createUuid().toString(QUuid::Id128);
    pin.pinnedMs = core::RunContext().clock().value;
    pin.order = *pin.pinnedMs; // which also orders the pins of different partitions
    for (const Pin& known : list({pin.home})) {
        const bool lacksPicture = !known.isDrawn() && !beingDrawn_.contains(known.group + known.id);
        if (lacksPicture && isSamePinnedPlace(known, pin) && known.showsContents() == pin.showsContents()) {
            pin.id = known.id;
            pin.caption = known.caption;
            pin.order = known.order;
            break;
        }
        pin.order = std::max(pin.order, known.order + 1);
    }

    writePinEntry(pin, storedPin(pin));
    startDrawing(pin, draw);
    refresh();
    return pin;
}

void Pins::startDrawing(const Pin& pin, const PinWork& draw)
{
    const QString key = pin.group + pin.id;
    const auto adopt = [this, pin, key](const core::Result<core::PinDrawing>& made) {
        beingDrawn_.remove(key);
        if (made) {
            drawn_.insert(key, made.value());
            changeStoredPin(pin, storedDrawing(made.value()));
        }
        refresh();
    };
    beingDrawn_.insert(key);
    document_.run<core::PinDrawing>(this, {key, JobSlot::Lasting}, tr("Drawing the figure"), draw, adopt);
}

void Pins::setCaption(const Pin& pin, const QString& caption)
{
    changeStoredPin(pin, {{u"note"_s, caption}});
}

void Pins::setOrder(const std::vector<Pin>& pins)
{
    qint64 order = pins.empty() ? 0 : std::ranges::min_element(pins, {}, &Pin::order)->order;
    for (const Pin& pin : pins) {
        changeStoredPin(pin, {{u"order"_s, order++}});
    }
    refresh();
}

void Pins::remove(const Pin& pin)
{
    writePinEntry(pin, {});
    drawn_.remove(QString(pin.group + pin.id));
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
