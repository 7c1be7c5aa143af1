#pragma once
// Two lists side by side: what was verified of a healthy replica, and what was not checked.

#include <QWidget>

#include "core/health/verdict/verified_list.h"
#include "ui/document/view.h"

namespace ui {

class VerifiedPanel : public QWidget {
    Q_OBJECT
public:
    VerifiedPanel(const ViewContext& context, const core::VerifiedList& list, bool followsRepair, QWidget* parent);

private:
    QWidget* verifiedColumn(const core::VerifiedList& list, bool followsRepair);
    QWidget* uncheckedColumn(const core::VerifiedList& list);
    /// Null if the window can do nothing about it.
    QWidget* linkFor(const core::UncheckedItem& item);

    ViewContext context_;
};

} // namespace ui
