#pragma once
// The right half of the health page: one finding in full, and the buttons for its ways out.

#include <QWidget>

#include <memory>

#include "core/health/catalogue/finding.h"
#include "ui/health/health_model.h"
#include "ui/look/fact_list.h"

class QPushButton;
class QScrollArea;

namespace ui {

class ElidedLabel;
class Stepper;

class FindingDetail : public QWidget {
    Q_OBJECT
public:
    explicit FindingDetail(QWidget* parent);

    /// `steps` replace the general fix of its kind.
    void setFinding(const FindingModel& model, const QModelIndex& index, const QString& steps = {});
    /// Whether the plan button can be used, and the reason when it can't.
    void setPlanState(bool shown, bool enabled, const QString& reason);
    /// Offers to rebuild the index without a plan.
    void setRebuild(bool offered);
    QPushButton* planButton() const { return plan_; }
    /// The focus goes to the first way out.
    void enter();

signals:
    void planWanted();
    void rebuildWanted();
    void bytesWanted();
    void placeWanted(int step);

private:
    void refresh();
    FactList::Facts factsOf(const core::Finding& finding) const;

    std::shared_ptr<const core::Finding> finding_;
    QString steps_;
    std::size_t place_ = 0;
    FindingModel::Explanation incident_;
    QWidget* body_;
    QScrollArea* scroll_;
    QLabel* glyph_;
    QLabel* sentence_;
    FactList* facts_;
    Stepper* stepper_;
    QPushButton* rebuild_;
    QPushButton* plan_;
    QPushButton* command_;
    QPushButton* bytes_;
    QPushButton* explain_;
    QPushButton* lesson_;
    ElidedLabel* reason_;
};

} // namespace ui
