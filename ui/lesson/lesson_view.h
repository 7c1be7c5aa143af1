#pragma once
// The view `lesson`. It fills a window that has no path open, because its files are those of the lab.

#include <QHash>
#include <QWidget>

#include "ui/lesson/lesson_player.h"
#include "ui/lesson/transcript.h"

class QLabel;
class QListWidget;
class QPushButton;
class QShortcut;
class QStackedWidget;
class QTextBrowser;
class QTimer;

namespace ui {

class Banner;
class LabConsole;
class LessonList;
class LessonSlide;
class LessonStage;
class PracticeBar;
class Preferences;
class StepPanel;

class LessonView : public QWidget {
    Q_OBJECT
public:
    LessonView(Preferences& preferences, QWidget* parent);
    ~LessonView() override;

    void open(const LessonRequest& request);
    LessonPlayer& player() { return player_; }
    LessonStage* stage() const { return stage_; }
    bool isLoaded() const;
    QString failure() const { return failure_; }
    void setPresenting(bool presenting);

signals:
    void presentingChanged(bool presenting);
    void windowRequested(const QString& path);

protected:
    void resizeEvent(QResizeEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void buildLayout();
    void connectPlayer();
    void connectControls();
    void addShortcuts();
    void addTrainerMenu();
    void toggleNotes();
    bool isPlaying() const;
    bool awaitsAnswer() const;
    void turn(int direction);
    void showSteps();
    void showStep();
    void showSlide();
    void showNotes();
    void showTranscript();
    void fitTranscript(int textWidth);
    void scrollTranscript();
    void showControls();
    QString nextButtonText() const;
    void showProgress();
    void fitSizes();
    void applyTextSize();
    void refresh();

    Preferences& preferences_;
    LessonPlayer player_{this};
    Banner* banner_;
    QStackedWidget* pages_;
    LessonList* list_;
    QWidget* body_;
    QWidget* blank_; // the black screen of presenter mode
    QListWidget* steps_;
    QWidget* scene_; // hidden behind a slide
    LessonSlide* slide_;
    PracticeBar* practice_;
    LessonSlide* notes_ = nullptr; // a window of its own, for the speaker's screen
    LessonStage* stage_;
    QTextBrowser* transcript_;
    QLabel* kafka_; // the command that does the same with Kafka's tools
    StepPanel* panel_;
    LabConsole* console_;
    QPushButton* all_;
    QLabel* title_;
    QLabel* state_;
    QPushButton* free_;
    QPushButton* trainer_;
    QPushButton* present_;
    QPushButton* back_;
    QPushButton* next_;
    Banner* busy_;
    QTimer* slow_; // shows the progress of a job that takes a while
    QList<QShortcut*> presenterKeys_;
    QHash<int, int> answers_; // by step
    std::string askedView_;   // by the frame that was shown last
    std::vector<TranscriptLine> transcriptLines_;
    QString failure_;
    bool presenting_ = false;
    int extraPercent_ = 0; // of text size, by the keys + and - of presenter mode
};

} // namespace ui
