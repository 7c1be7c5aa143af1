#pragma once
// The lower half of the health page: the place of one finding, with a few words on it. A missing range has its
// witnesses instead. All other facts open on request.

#include <QWidget>

#include <memory>

#include "core/health/catalogue/finding.h"
#include "ui/document/view.h"
#include "ui/health/health_model.h"
#include "ui/look/fact_list.h"

class QPushButton;
class QStackedWidget;

namespace ui {

class AbsencePanel;
class ElidedLabel;
class PanelHeader;
class PlacePicture;
class Stepper;

class FindingDetail : public QWidget {
    Q_OBJECT
public:
    struct Offers {
        bool rebuild = false;  // without a plan
        bool plan = false;     // where the verdict bar does not offer it
        QString obstacle = {}; // why these files can't be repaired
        friend bool operator==(const Offers&, const Offers&) = default;
    };

    FindingDetail(const ViewContext& context, QWidget* parent);

    /// `steps` replace the general fix of its kind.
    void setFinding(const FindingModel& model, const QModelIndex& index, const QString& steps, const Offers& offers);
    const PlacePicture& picture() const { return *picture_; }
    bool isLoaded() const { return !reading_; }
    /// The focus goes to the first button.
    void enter();

signals:
    void planWanted();
    void rebuildWanted();
    void recordsWanted();
    void placeWanted(int step);
    void loadedChanged();

private:
    void readPlace();
    void refresh();
    void showWords(const core::Finding& finding, const core::AccountRange* range);
    void showButtons(const core::Finding& finding, const core::AccountRange* range);
    QString fixOf(const core::Finding& finding) const;
    FactList::Facts factsOf(const core::Finding& finding) const;

    ViewContext context_;
    std::shared_ptr<const core::Finding> finding_;
    QString steps_;
    Offers offers_;
    std::size_t place_ = 0;
    FindingModel::Explanation incident_;
    bool reading_ = false;
    PanelHeader* header_;
    ElidedLabel* where_;
    Stepper* stepper_;
    QPushButton* details_;
    QPushButton* copy_;
    QLabel* headline_;
    QLabel* sentence_;
    QLabel* fix_;
    QPushButton* rebuild_;
    QPushButton* plan_;
    QPushButton* command_;
    QPushButton* replica_;
    QPushButton* records_;
    QPushButton* explain_;
    PlacePicture* picture_;
    FactList* facts_;
    QPushButton* lesson_;
    QWidget* factsPage_ = nullptr;
    QStackedWidget* side_; // the picture or the facts
    AbsencePanel* absence_;
    QStackedWidget* body_; // words and side, or the absence
};

} // namespace ui
