#pragma once
// An absent offset has no fields and no bytes. On the Records page this lies over their panels and says where the
// offset is, so that nothing moves when the selection passes through a gap.

#include <QWidget>

#include "ui/document/view.h"

class QPushButton;

namespace ui {

class AbsencePanel;
class SectionHeader;

class AbsenceCover : public QWidget {
    Q_OBJECT
public:
    /// It becomes a sibling of `covered`.
    AbsenceCover(const ViewContext& context, QWidget* covered);

    void setAllowed(bool allowed);

private:
    void refresh();

    ViewContext context_;
    QWidget* covered_;
    SectionHeader* header_;
    QPushButton* copy_;
    AbsencePanel* panel_;
    bool allowed_ = false;
};

} // namespace ui
