#pragma once
// An absent offset has no fields and no bytes. On the Records page this lies over their docks and says where the offset
// is, so that nothing moves when the selection passes through a gap.

#include <QTimer>
#include <QWidget>

#include <array>

#include "ui/document/view.h"

class QDockWidget;
class QPushButton;

namespace ui {

class AbsencePanel;
class PanelHeader;

class AbsenceCover : public QWidget {
    Q_OBJECT
public:
    AbsenceCover(const ViewContext& context, std::array<QDockWidget*, 2> docks, QWidget* window);
    ~AbsenceCover() override;

    void refresh();

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    ViewContext context_;
    std::array<QDockWidget*, 2> docks_;
    PanelHeader* header_;
    QPushButton* copy_;
    AbsencePanel* panel_;
    QTimer afterLayout_;
};

} // namespace ui
