#pragma once
// Where the user is in a case: partition, page, filter, zoom and selection. Recent keeps it for the next time.

#include <QVariantMap>

namespace ui {

class Document;
class Recent;
class Workspace;

/// Empty while nothing is shown.
QVariantMap whereaboutsOf(Workspace& workspace);
/// Goes there as soon as the files are open, and as far as they still allow.
void returnTo(Workspace& workspace, const QVariantMap& whereabouts);
/// Tells Recent the verdict of the document, and the names that repairs give to its paths.
void keepRecentInStep(Recent& recent, Document& document);

} // namespace ui
