#pragma once
// Lays out the lines that core words for the Size page.

#include <QWidget>

#include "core/report/size/size_lines.h"

namespace ui {

class SizeLinesView : public QWidget {
    Q_OBJECT
public:
    SizeLinesView(const char* name, QWidget* parent);

    /// Also after a change of the language, the text size or the theme.
    void setLines(const core::SizeLines& lines);

private:
    QWidget* newRow(const core::SizeLine& line, int labelWidth);
};

} // namespace ui
