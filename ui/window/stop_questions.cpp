#include "ui/window/stop_questions.h"

#include <QAbstractButton>
#include <QMessageBox>
#include <QPointer>
#include <QTimer>

#include "ui/document/change_work.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/window/main_window.h"

namespace ui {

namespace {

struct StopQuestion {
    QString name;
    QString text;
    QString detail;
    QString agree;
    QString decline;
};

/// Both Enter and Esc decline, so that a key that is pressed twice stops nothing.
void askBeforeStopping(QWidget* window, const StopQuestion& question, const std::function<void()>& agreed)
{
    const auto answered = [agreed](bool agrees) {
        if (agrees) {
            agreed();
        }
    };
    QMessageBox* const box = askOnce(window, question.name, question.text, question.detail, question.agree, answered);
    box->button(QMessageBox::Cancel)->setText(question.decline);
    box->setDefaultButton(QMessageBox::Cancel);
}

void askToStopChange(Document& document, QWidget* window)
{
    const StopQuestion question{
        .name = QStringLiteral("writing.question"),
        .text = MainWindow::tr("Files are still being written. Stop now?"),
        .detail = MainWindow::tr(
            "The window stays open and shows the result. If files were already changed, it offers Undo."),
        .agree = MainWindow::tr("Stop"),
        .decline = MainWindow::tr("Keep running")};
    askBeforeStopping(window, question, [open = QPointer<Document>(&document)] {
        if (open != nullptr) {
            Jobs::of(*open).stop(JobSlot::Writing);
        }
    });
}

/// Without this way out, a change on a disk that hangs would keep the window open for ever.
StopQuestion questionOfStoppingChange()
{
    return {.name = QStringLiteral("stopping.question"),
            .text = MainWindow::tr("The change has not stopped yet. Close anyway?"),
            .detail = MainWindow::tr("The files may be left partly changed. Before the broker starts, open them again "
                                     "to resume or undo the change."),
            .agree = MainWindow::tr("Close anyway"),
            .decline = MainWindow::tr("Keep waiting")};
}

StopQuestion questionOfRunningExport()
{
    return {.name = QStringLiteral("exporting.question"),
            .text = MainWindow::tr("A report or an export is still being written. Close anyway?"),
            .detail = MainWindow::tr("Closing cancels it."),
            .agree = MainWindow::tr("Close anyway"),
            .decline = MainWindow::tr("Keep running")};
}

} // namespace

void stopOrAsk(Document& document, QWidget* window)
{
    if (Jobs::of(document).hasUnstopped(JobSlot::Writing)) {
        askToStopChange(document, window);
    } else {
        Jobs::of(document).stopAll();
    }
}

bool mayCloseOrAsk(Document& document, QWidget* window, const std::function<void()>& close)
{
    // The question must be gone first, since a window cannot close beneath it.
    const auto closeSoon = [window, close] {
        auto* const timer = new QTimer(window);
        timer->setSingleShot(true);
        QObject::connect(timer, &QTimer::timeout, timer, &QObject::deleteLater);
        QObject::connect(timer, &QTimer::timeout, window, close);
        timer->start(0);
    };
    if (Jobs::of(document).hasUnstopped(JobSlot::Writing)) {
        askToStopChange(document, window);
    } else if (Jobs::of(document).isWriting()) {
        askBeforeStopping(window, questionOfStoppingChange(), closeSoon);
    } else if (Jobs::of(document).hasUnstopped(JobSlot::Exporting)) {
        askBeforeStopping(window, questionOfRunningExport(), closeSoon);
    } else {
        return true;
    }
    return false;
}

} // namespace ui
