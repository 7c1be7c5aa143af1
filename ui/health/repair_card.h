#pragma once
// The last repair of the open replica: what it changed, where the backup is, and the button that undoes it.

#include <QWidget>

#include "core/change/executor.h"
#include "core/report/sheets/changed_entry.h"

namespace ui {

struct LastRepair {
    core::ChangeRecord change = {};
    core::Text done = {};                         // "Changed 3 files in orders-0."
    std::optional<core::ChangedEntry> entry = {}; // if it has corrected no more than that
};

class RepairCard : public QWidget {
    Q_OBJECT
public:
    /// `obstacle` says why the repair can't be undone now, and is empty if it can.
    RepairCard(const LastRepair& repair, const QString& obstacle, QWidget* parent);

signals:
    void undoWanted();
};

} // namespace ui
