#pragma once
// The one layout of a repair plan: its heading, what is lost and kept, the choices, the segments around each loss, the
// files that change, and the button. It shows what it is given, and tells what the user has pressed.

#include <QWidget>

#include "ui/plan/plan_content.h"

class QBoxLayout;
class QLabel;
class QProgressBar;
class QPushButton;
class QScrollArea;
class QSplitter;

namespace ui {

class ElidedLabel;
class PlanFiles;
class PlanStrips;
class PlanTable;
class PlanTopicId;

class PlanPage : public QWidget {
    Q_OBJECT
public:
    explicit PlanPage(QWidget* parent);

    void setContent(PlanContent content);
    const PlanContent& content() const { return content_; }
    /// Adds a pane below the files, for their bytes.
    void addPane(QWidget* pane);
    void setShowsDetails(bool shows);
    bool showsDetails() const { return showsDetails_; }

    PlanTable& table() const { return *table_; }
    PlanStrips& strips() const { return *strips_; }
    PlanFiles& files() const { return *files_; }
    PlanTopicId& topicId() const { return *topicId_; }
    QProgressBar& progress() const { return *progress_; }
    QPushButton& more() const { return *more_; }
    QPushButton* button(PlanButton which) const { return buttons_.at(which); }
    QPushButton* button(PlanChoice which) const { return choices_.at(which).button; }

signals:
    void chosen(ui::PlanChoice choice);
    void pressed(ui::PlanButton button);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Choice {
        QWidget* box = nullptr;
        ElidedLabel* sentence = nullptr;
        QPushButton* button = nullptr;
    };

    QWidget* buildHeading();
    QWidget* buildChoices(QWidget* parent);
    QWidget* buildFooter();
    void refresh();
    void replaceBands();
    void fitRows();

    PlanContent content_;
    bool showsDetails_ = false;

    QLabel* wrench_ = nullptr;
    ElidedLabel* title_ = nullptr;
    ElidedLabel* subtitle_ = nullptr;
    QPushButton* more_ = nullptr;
    QSplitter* panes_ = nullptr;
    QScrollArea* body_ = nullptr;
    QBoxLayout* bands_ = nullptr;
    QBoxLayout* choiceRow_ = nullptr;
    std::map<PlanChoice, Choice> choices_;
    PlanTopicId* topicId_ = nullptr;
    PlanTable* table_ = nullptr;
    PlanStrips* strips_ = nullptr;
    PlanFiles* files_ = nullptr;
    QBoxLayout* footerRow_ = nullptr;
    QBoxLayout* buttonRow_ = nullptr;
    QLabel* promise_ = nullptr;
    ElidedLabel* backup_ = nullptr;
    QProgressBar* progress_ = nullptr;
    std::map<PlanButton, QPushButton*> buttons_;
};

} // namespace ui
