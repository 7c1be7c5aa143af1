#pragma once
// Words the bar from the document's assessment. core judges; this only chooses what fits into two lines.

#include "ui/window/verdict_bar.h"

namespace ui {

class Document;
class QuickRebuild;

/// What is in front of the user, besides the document.
struct BarPlace {
    QString page = {};
    int chosenPartitions = 0; // in the Overview's list, if there are several
};

BarContent barContentOf(Document& document, const QuickRebuild& rebuild, const BarPlace& place);

} // namespace ui
