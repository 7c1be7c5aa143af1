#pragma once
// The one line that can't be closed: the worst incident in view and what to do about it. On the overview, which lists
// the incidents itself, it says what was read.

#include <QWidget>

#include "core/start/start.h"
#include "ui/document/verdict_words.h"

class QLabel;
class QPushButton;

namespace ui {

class ElidedLabel;
class LinkButton;

/// Whether the files are a live copy or those of a crashed broker, if only the user can tell.
enum class SourceQuestion : std::uint8_t {
    None,
    Open,
    AskedByPage, // it is open, and the page has the buttons
    Answered
};

/// What the bar shows besides the verdict, depending on the page and the scope.
struct BarPlace {
    QString title = {};         // instead of the headline
    QString summary = {};       // instead of both
    QList<Look> incidents = {}; // of the whole case, unless the title is about the only one
    bool adds = false;          // offers to add files
    bool reports = false;
    bool previews = false; // leads to the startup page
    bool assumed = false;  // the kind of shutdown is not what the files say
    bool arrived = false;  // the page that its button leads to is in front
    SourceQuestion question = SourceQuestion::None;
    QString yes = {}; // the answers to an open question
    QString no = {};
    QString followUp = {}; // follows the headline
    Look followUpLook = Look::Wrong;
    bool isProvisional = false; // the links wait, because the button that may come would push them aside

    bool asks() const { return question == SourceQuestion::Open || question == SourceQuestion::AskedByPage; }
};

class VerdictBar : public QWidget {
    Q_OBJECT
public:
    explicit VerdictBar(QWidget* parent = nullptr);

    void setWords(const VerdictWords& words, const BarPlace& place);
    const VerdictWords& words() const { return words_; }
    QSize sizeHint() const override;
    QPushButton* primaryButton() const { return primary_; }
    QPushButton* addButton() const { return add_; }

signals:
    void planRequested();
    void checkRequested();
    void previewRequested();
    void findingRequested();
    void caseRequested();
    void reportRequested();
    void settingsRequested();
    /// Auto takes an answer back.
    void sourceStated(core::StartOptions::Source source);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    struct Offer {
        QString text = {}; // empty: none
        void (VerdictBar::*request)() = nullptr;
        bool repairs = false;
    };
    Offer offer() const;
    QString startupText() const;
    void refresh();
    /// No problem that holds with either answer comes before the question.
    bool showsOnlyQuestion() const { return place_.asks() && words_.look == Look::Info; }
    void refreshSourceQuestion();
    void fit();
    void shareRoom();

    QLabel* glyph_;
    ElidedLabel* headline_;
    ElidedLabel* followUp_;
    ElidedLabel* aside_;
    LinkButton* more_;
    LinkButton* startup_;
    LinkButton* settings_;
    LinkButton* incidents_;
    LinkButton* askAgain_;
    QPushButton* copied_;
    QPushButton* crashed_;
    QPushButton* primary_;
    QPushButton* add_;
    QPushButton* report_;
    VerdictWords words_;
    BarPlace place_;
    bool isUnfolded_ = false; // the user has asked for more than two lines
};

} // namespace ui
