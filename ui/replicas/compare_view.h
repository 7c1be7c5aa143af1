#pragma once
// The open partition or file beside another replica, folder or file, which the user chooses.

#include "ui/bytes/diff_panel.h"
#include "ui/document/view.h"

class QComboBox;

namespace ui {

class CompareView : public View {
    Q_OBJECT
public:
    CompareView(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override;
    /// A replica of the case, as for Document::openPartition(), or else a path.
    void compareWith(const QString& other);
    const QString& other() const { return other_; }
    bool isOtherInCase() const;
    DiffPanel& panel() const { return *panel_; }
    DiffView& diff() const { return panel_->view(); }

private:
    void takeGlance();
    QString bestPeer() const;
    void load();
    void takeChoice(int index);
    void refreshChoices();
    bool selectCurrent();

    QLabel* label_;
    QComboBox* choices_;
    DiffPanel* panel_;
    QString other_;
    std::optional<QString> place_;       // of the partition for which `other_` was chosen
    std::optional<core::Offset> pinned_; // to go to once the comparison has ended
    bool isStale_ = true;
    bool isComparing_ = false;
};

} // namespace ui
