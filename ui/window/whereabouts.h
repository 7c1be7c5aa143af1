#pragma once
// Where the user is in a case: partition, page, filter, zoom and selection. Recent keeps it for the next time.

#include <QVariantMap>

namespace ui {

class Workspace;

/// Empty while nothing is shown.
QVariantMap whereaboutsOf(Workspace& workspace);
/// Goes there as soon as the files are open, and as far as they still allow.
void returnTo(Workspace& workspace, const QVariantMap& whereabouts);

} // namespace ui
