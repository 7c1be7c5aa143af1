#pragma once
// Words the bar from the document's assessment. core judges; this only chooses what fits into two lines.

#include <set>
#include <string>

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

/// The problems of the open partition that a rebuild of indexes ends. Empty unless that ends all of them.
std::set<std::string> idsOfQuickRebuild(const Document& document, const QuickRebuild& rebuild);

} // namespace ui
