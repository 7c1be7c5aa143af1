#pragma once
// The small widgets that a sheet is drawn with.

#include <QWidget>

#include <optional>
#include <vector>

#include "core/report/sheets/sheet.h"
#include "ui/chart/timeline_scale.h"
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

/// The strips of a sheet: named lanes of coloured offset ranges on one axis.
class SheetStrips : public QWidget {
    Q_OBJECT
public:
    SheetStrips(const core::Sheet& sheet, QWidget* parent);

signals:
    void offsetChosen(core::Offset offset);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    TimelineScale scale() const;

    std::vector<core::SheetStrip> strips_;
    ValueRange range_ = {INT64_MAX, INT64_MIN};
};

} // namespace ui
