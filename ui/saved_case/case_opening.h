#pragma once
// Opening a saved case: it is read, and the user is asked about each of its files that is not beside it. Nothing is
// opened or stored until all are answered.

#include <QObject>

#include "ui/jobs/job.h"
#include "ui/saved_case/saved_case_file.h"

class QFileDialog;

namespace ui {

/// It deletes itself when it has ended, also if the user cancels.
class CaseOpening : public QObject {
    Q_OBJECT
public:
    CaseOpening(const QString& file, QWidget* window);

    /// Rather than waiting for the user.
    bool isReading() const { return job_ != nullptr; }

signals:
    void ready(const ui::WorkFile& saved);
    void failed(const core::Error& error);

private:
    void read(const Job<SavedWork>::Work& work);
    void goOn();
    void askAboutMissing(const QString& path);
    void askAboutOutside();
    void browseFor(const QString& path, bool isFolder);

    QString file_;
    QWidget* window_;
    Job<SavedWork>* job_ = nullptr;
    SavedWork saved_;
};

} // namespace ui
