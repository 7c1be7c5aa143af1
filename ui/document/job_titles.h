#pragma once

#include <QString>

namespace ui {

/// Names a job without a title, by its slot. Such work is usually instant, but a slow disk can bring it into the list.
QString titleOfSlot(const QString& slot);

} // namespace ui
