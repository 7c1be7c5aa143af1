#pragma once
// What stands in the place of the incidents while a case is being checked, or after that check was stopped: the worst
// problem so far, and the way to its steps. A check of terabytes takes hours, and that of one partition minutes.

#include <QWidget>

#include "core/health/catalogue/finding.h"
#include "ui/document/view.h"

namespace ui {

class PreliminarySection : public QWidget {
    Q_OBJECT
public:
    PreliminarySection(const ViewContext& context, const core::Finding& problem, QWidget* parent);
};

} // namespace ui
