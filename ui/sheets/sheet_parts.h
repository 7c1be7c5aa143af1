#pragma once
// The small widgets that a sheet is drawn with.

#include <QWidget>

#include <optional>
#include <vector>

#include "core/report/sheets/sheet.h"
#include "ui/look/tints.h"
#include "ui/look/widgets.h"

namespace ui {

std::optional<Look> lookOf(core::SheetTone tone);
QString cellText(const core::SheetCell& cell);
QString joined(const std::vector<core::Text>& sentences);

/// A rounded frame in the colours of a tone.
class SheetBox : public QWidget {
    Q_OBJECT
public:
    SheetBox(core::SheetTone tone, QWidget* parent);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    core::SheetTone tone_;
};

} // namespace ui
