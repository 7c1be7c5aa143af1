#pragma once
// The left pane of the Health page: the cause of one finding in words, and what is left for a person to do.

#include <QWidget>

#include "ui/document/problem_words.h"

namespace ui {

class SectionArea;
class SectionHeader;
class Stepper;

class ProblemPane : public QWidget {
    Q_OBJECT
public:
    struct Content {
        bool isNote = false;
        ProblemWords words = {};
        bool offersRecords = false;
        bool offersBytes = false; // the fault is inside a log, where the Bytes mode names its record and field
        friend bool operator==(const Content&, const Content&) = default;
    };

    explicit ProblemPane(QWidget* parent);

    void setContent(Content content);
    const Content& content() const { return content_; }
    /// Which of the problem's places is shown, from 0. With a single place, there is nothing to step through.
    void setPlace(std::size_t number, std::size_t count);

signals:
    void recordsWanted();
    void bytesWanted();
    void stepWanted(int direction);

private:
    void rebuild();

    Content content_;
    SectionHeader* header_;
    Stepper* stepper_;
    SectionArea* area_;
};

} // namespace ui
