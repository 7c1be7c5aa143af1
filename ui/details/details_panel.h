#pragma once
// The side panel with the data inspector. It reads nothing while it is closed.

#include <QStandardItemModel>

#include <array>

#include "ui/document/view.h"
#include "ui/widgets/section_header.h"

class QToolButton;

namespace ui {

class RowTable;
class SelectedUnit;

inline constexpr auto kDetailsActions = std::to_array<ActionSpec>({
    {.id = "view.inspector",
     .text = QT_TRANSLATE_NOOP("ui::ActionRegistry", "D&ata Inspector"),
     .shortcut = "Ctrl+Shift+4",
     .needs = Needs::Partition,
     .whileHidden = true},
});

class DetailsPanel : public View {
    Q_OBJECT
public:
    DetailsPanel(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    QWidget* titleBar() override { return header_; }

private:
    void refresh();
    void inspect();
    void retranslate();

    SelectedUnit& selected_;
    SectionHeader* header_;
    QToolButton* close_;
    RowTable* inspector_;
    QStandardItemModel* values_;
    bool inspecting_ = false;
};

} // namespace ui
