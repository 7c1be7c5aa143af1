#pragma once
// The bar that can't be closed: the worst problem in view, whether the broker may start, and the one button that
// repairs. It only shows what bar_content.h has worded.

#include <QWidget>

#include "core/broker/startup/start.h"
#include "ui/document/start_words.h"
#include "ui/widgets/icons.h"

class QLabel;
class QMenu;
class QPushButton;

namespace ui {

class LinkButton;

/// A core::Brief in the user's language.
struct BarWords {
    enum class Button : std::uint8_t { None, Plan, Rebuild, ShowFix, CheckAgain, NextExercise };

    Look look = Look::Info;
    QString headline = {};
    qsizetype leadSize = 0; // of the headline, in characters; 0: all of it is its lead
    QStringList details = {};
    QString adviceText = {};
    QStringList steps = {};
    QStringList notChecked = {};
    bool hasFinding = false;
    StartWords start = {};
    Button button = Button::None;
    int count = 0; // of the partitions or indexes that the button is for, where it says so
    QStringList loss = {};
    QString givenUp = {};
    bool keepsAdvice = false;
};

struct BarContent {
    BarWords words = {};        // the headline, the button, and the rest for the tool tip
    QString label = {};         // before the headline: "DATA LOSS"
    ProblemMark mark = {};      // goes with the label
    QString warning = {};       // opens the second line in bold: "Do not start broker 1 yet."
    QString secondLine = {};    // follows the warning
    QList<ProblemSign> elsewhere = {}; // the problems of the case, while a part of it is in view
    QString yes = {};           // the answers, if it is open whether the files are a live copy
    QString no = {};
    bool offersReport = false;

    bool asks() const { return !yes.isEmpty(); }
};

class VerdictBar : public QWidget {
    Q_OBJECT
public:
    explicit VerdictBar(QWidget* parent = nullptr);

    void setContent(const BarContent& content);
    const BarContent& content() const { return content_; }
    const BarWords& words() const { return content_.words; }
    QSize sizeHint() const override;
    QPushButton* primaryButton() const { return primary_; }
    /// Its owner fills it whenever it is about to show.
    QMenu* moreMenu() const;

signals:
    void pressed(ui::BarWords::Button button);
    void caseRequested();
    void reportRequested();
    void sourceStated(core::StartOptions::Source source);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    class Line;

    QString primaryText() const;
    /// No problem that holds with either answer comes before the question.
    bool showsOnlyQuestion() const { return content_.asks() && words().look == Look::Info; }
    QColor ink() const;
    void refresh();
    void refreshButtons();
    void fit();
    void placeTexts(int mostLines);

    Line* headline_;
    Line* secondLine_;
    QLabel* glyph_;
    QLabel* label_;
    LinkButton* unfold_;
    QWidget* buttons_;
    LinkButton* elsewhere_;
    QPushButton* copied_;
    QPushButton* crashed_;
    QPushButton* primary_;
    QPushButton* report_;
    QPushButton* more_;
    BarContent content_;
    bool isUnfolded_ = false; // the user has asked for more lines than the bar reserves
};

} // namespace ui
