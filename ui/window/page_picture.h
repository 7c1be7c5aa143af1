#pragma once
// The picture of a page with the timeline above it, for the clipboard and for the report.

namespace ui {

class Workspace;

void copyPagePicture(Workspace& workspace);
/// With the filter and the panes, as they are on the screen.
void pinPagePicture(Workspace& workspace);

} // namespace ui
