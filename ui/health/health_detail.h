#pragma once
// The lower half of the health page: the place of one finding, with a few words on it. Corrupt bytes have the rows
// of Bytes, a wrong value has its close-up, and a missing range its witnesses. All other facts open on request.

#include <QWidget>

#include <memory>

#include "core/health/catalogue/finding.h"
#include "ui/document/view.h"
#include "ui/health/health_model.h"
#include "ui/look/fact_list.h"

class QBoxLayout;
class QPushButton;
class QScrollArea;
class QStackedWidget;

namespace ui {

class AbsencePanel;
class ByteRowsPage;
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
        bool records = false;  // some of its records can be read
        QString obstacle = {}; // why these files can't be repaired
        friend bool operator==(const Offers&, const Offers&) = default;
    };

    FindingDetail(const ViewContext& context, QWidget* parent);

    /// `steps` replace the general fix of its kind.
    void setFinding(const FindingModel& model, const QModelIndex& index, const QString& steps, const Offers& offers);
    const PlacePicture& picture() const { return *picture_; }
    bool isLoaded() const;
    /// The focus goes to the first button.
    void enter();

signals:
    void planWanted();
    void rebuildWanted();
    void recordsWanted();
    void exportWanted();
    void bytesWanted();
    void placeWanted(int step);
    void loadedChanged();

private:
    void readPlace();
    void refresh();
    bool showsRows() const;
    QWidget* rowsAt(const core::Finding& finding, const core::AccountRange* range);
    QWidget* stepsOf(const core::Finding& finding);
    void arrangeWords(bool areAbove);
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
    QLabel* effects_;
    QLabel* fix_;
    QPushButton* rebuild_;
    QPushButton* plan_;
    QPushButton* command_;
    QPushButton* replica_;
    QPushButton* records_;
    QPushButton* export_;
    QPushButton* bytes_;
    QPushButton* explain_;
    PlacePicture* picture_;
    FactList* facts_;
    QPushButton* lesson_;
    QWidget* factsPage_ = nullptr;
    ByteRowsPage* rows_ = nullptr; // made when it is first needed
    QWidget* stepsPage_ = nullptr;
    std::weak_ptr<const core::CaseIncident> listedIncident_; // whose steps that page has
    QScrollArea* sentences_ = nullptr;
    QBoxLayout* buttons_ = nullptr;
    QBoxLayout* words_ = nullptr; // the sentences and the buttons
    QBoxLayout* both_ = nullptr;  // the words and the side
    QStackedWidget* side_;        // the picture, the rows or the facts
    AbsencePanel* absence_;
    QStackedWidget* body_; // words and side, or the absence
};

} // namespace ui
