#pragma once
// The Fields panel: the selected record, or else the batch or the stretch of a file around the selection, field by
// field. Below the tree stands what the selected row has no room for.

#include <QHash>

#include "core/records/query/match_finder.h"
#include "core/storage/segment/batch_row.h"
#include "ui/bytes/field_tree_model.h"
#include "ui/document/selected_unit.h"
#include "ui/document/view.h"
#include "ui/widgets/section_header.h"

class QMenu;
class QTreeView;

namespace ui {

class ChoiceButtons;
class ElidedLabel;
class FieldNote;
class LinkButton;

class FieldsPanel : public View {
    Q_OBJECT
public:
    FieldsPanel(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override { return !unit_.isLoading() && !readsOutcome_; }
    QWidget* titleBar() override { return header_; }
    QSize sizeHint() const override;

    QTreeView* tree() const { return tree_; }
    FieldTreeModel& model() const { return *model_; }
    /// Hidden until whoever has the Records page beside this panel shows and connects it.
    LinkButton* bytesLink() const { return bytesLink_; }
    /// At the end of the key's row, while it has a text.
    LinkButton* keyLink() const { return keyLink_; }
    void setKeyLinkText(const QString& text);
    /// There is a Counts panel. With `hasSwitch`, the title is a switch that leads there.
    void offerCounts(bool hasSwitch);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void follow();
    void showTree();
    void showTitle();
    void showMatches();
    void placeKeyLink();
    void readOutcome();
    QString keyOfRow(const QModelIndex& index) const;
    void restoreExpansion(const QModelIndex& parent);
    void rememberExpansion(const QModelIndex& index, bool expanded);
    void showCurrent();
    QModelIndex firstFault(const QModelIndex& parent) const;
    void showDoc();
    void choose(const QModelIndex& index);
    void hover(const QModelIndex& index);
    void copy();
    void fillMenu(QMenu* menu, const QModelIndex& index);
    void addFilterEntries(QMenu& menu, const FieldRow& row);
    void retranslate();
    void resizeColumns();

    SelectedUnit& unit_;
    SectionHeader* header_;
    ChoiceButtons* switch_;
    ElidedLabel* subtitle_;
    LinkButton* bytesLink_;
    QTreeView* tree_;
    LinkButton* keyLink_;
    FieldTreeModel* model_;
    FieldNote* note_;
    core::MatchFinder finder_;
    QHash<QString, bool> expanded_;     // by keyOfRow(): what the user chose, for all records
    std::shared_ptr<const Unit> shown_; // what the rows were made of
    core::TxnOutcome outcome_ = core::TxnOutcome::None;
    bool readsOutcome_ = false;
    bool canCount_ = false;
    bool following_ = false;
    bool ownSelection_ = false; // the selection was made here
};

} // namespace ui
