#pragma once
// "Copy Picture": the name of what is open, the timeline with its axis and its sum, and the page.

namespace ui {

class Workspace;

void copyPagePicture(Workspace& workspace);

} // namespace ui
