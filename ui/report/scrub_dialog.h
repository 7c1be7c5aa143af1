#pragma once
// File > Scrub: asks for a folder, writes the copy and says what it could not preserve. Closing it stops the work.

#include <QDialog>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>
#include <QPushButton>
#include <QWidget>

#include "ui/document/document.h"

namespace ui {

class ScrubDialog : public QDialog {
    Q_OBJECT

public:
    ScrubDialog(Document& document, QWidget* parent);

private:
    void browse();
    void start();
    void setRunning(bool running);

    Document& document_;
    QLineEdit* folder_;
    QProgressBar* progress_;
    QPlainTextEdit* result_;
    QPushButton* start_ = nullptr;
    QPushButton* close_ = nullptr;
};

} // namespace ui
