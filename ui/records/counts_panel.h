#pragma once
// The Counts panel, which can take the place of Fields and Bytes beside the record list. It counts the listed records
// by a field, and reads nothing while it is hidden.

#include <QTimer>

#include "ui/document/view.h"
#include "ui/records/counts_model.h"

class QComboBox;
class QLabel;

namespace ui {

class ChoiceButtons;
class ElidedLabel;
class ListedQuery;
class RowTable;
class SectionHeader;

class CountsPanel : public View {
    Q_OBJECT
public:
    CountsPanel(const ViewContext& context, QWidget* parent);

    bool isLoaded() const override { return !isVisible() || (!soon_.isActive() && step_ == Step::None); }
    void countBy(const core::CountedField& field);
    RowTable* table() const { return table_; }

signals:
    void fieldsWanted();

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    enum class Step : std::uint8_t { None, Fields, Listed, All };

    void forgetCounts(bool alsoOfAll);
    void goOn();
    void readFields();
    void count(Step step);
    void filterBy(int row, bool excludes);
    void fillMenu(QMenu* menu, const QModelIndex& index);
    void fillChooser();
    void showCounts();
    QString note() const;
    void retranslate();

    ListedQuery& listed_;
    SectionHeader* header_;
    ChoiceButtons* switch_;
    QLabel* of_;
    QComboBox* chooser_;
    ElidedLabel* number_;
    CountsModel* model_;
    RowTable* table_;
    ElidedLabel* note_;
    QTimer soon_;

    std::string topic_; // that the fields are of
    std::vector<core::CountedField> fields_;
    bool hasReadFields_ = false;
    std::optional<core::CountedField> field_;
    SharedCounts ofListed_;
    SharedCounts ofAll_;
    bool hidesDeleted_ = true; // in `ofAll_`
    Step step_ = Step::None;
    bool isStopped_ = false;
    bool hasGrown_ = false; // the log, since the counting began
};

} // namespace ui
