#pragma once
// The time zones of the IANA database, for core and for the user to choose from.

#include <QComboBox>

#include "core/base/shown_zone.h"

namespace ui {

/// UTC for a name that the database does not have.
core::ShownZone zoneNamed(const QString& name);
QString localZoneName();

/// Lists all zones. Typing a part of a name, such as a city, finds it.
class ZoneBox : public QComboBox {
    Q_OBJECT
public:
    explicit ZoneBox(QWidget* parent);

    void setZone(const QString& name);
    /// Also one that was typed just now.
    QString zone();

signals:
    void chosen(const QString& name);

private:
    void takeTyped();

    QString zone_;
};

} // namespace ui
