#pragma once
// The end of the Overview's right side: the requests for more files, and in small print what limits the answer.

#include <QWidget>

#include "ui/document/view.h"

class QBoxLayout;

namespace core {
struct Assessment;
}

namespace ui {

/// "Do not start broker 1 yet. ...", for the bar above the Overview's incidents. Empty if no start is unsafe, or if
/// only a part of the case is in view.
QString startupWarning(const Document& document);

class CaveatList : public QWidget {
    Q_OBJECT
public:
    CaveatList(const ViewContext& context, QWidget* parent);

    /// Builds the list anew from the document's assessment. Below the sizes, it only says what an all-clear leaves out.
    void refresh(bool belowSizes);

private:
    void addRequests(const core::Assessment& assessment, QBoxLayout& column);

    ViewContext context_;
    QWidget* content_ = nullptr;
};

} // namespace ui
