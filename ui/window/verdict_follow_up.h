#pragma once
// The bar's words for records that need a follow-up.

#include "ui/window/verdict_bar.h"

namespace ui {

class Document;

void addFollowUps(Document& document, VerdictWords& words, BarPlace& place);

} // namespace ui
