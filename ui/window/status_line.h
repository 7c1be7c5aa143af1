#pragma once
// The status bar: where we are, what is selected, the Kafka version, how deep was read, whether files have changed,
// and the time zone. A job takes the place of the text on how deep was read.

#include <QPointer>
#include <QStatusBar>

class QLabel;
class QProgressBar;
class QPushButton;

namespace ui {

class Document;
class ElidedLabel;
class JobList;
class LinkButton;
class SelectionModel;

class StatusLine : public QStatusBar {
    Q_OBJECT
public:
    StatusLine(JobList& jobs, QWidget* parent);

    /// Null when nothing is open.
    void setDocument(Document* document, SelectionModel* selection);
    void refresh();
    QString placeText() const;
    QString selectionText() const;
    QString depthText() const;

signals:
    void jobsRequested();

private:
    bool showsLogs() const;
    QString shutdownText() const;
    void refreshRelease();
    void showJob();
    void stopJobs();
    void restyle();

    JobList& jobs_;
    QPointer<Document> document_;
    QPointer<SelectionModel> selection_;
    ElidedLabel* place_;
    ElidedLabel* selected_;
    QLabel* release_;
    LinkButton* task_;
    QProgressBar* progress_;
    QLabel* remaining_;
    QPushButton* stop_;
    QLabel* depth_;
    QLabel* access_;
    QLabel* zone_;
};

} // namespace ui
