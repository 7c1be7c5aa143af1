#pragma once
// The Jobs panel: what runs, how far it is, Stop; what has ended stays until it is cleared.

#include <QWidget>

class QPushButton;
class QTreeWidget;

namespace ui {

class Document;
class JobList;
struct ListedJob;

class JobsPanel : public QWidget {
    Q_OBJECT
public:
    /// `document` is null when nothing is open.
    JobsPanel(JobList& jobs, Document* document, QWidget* parent);

    /// "12 s left", "Stopped after 3 s"
    static QString stateText(const ListedJob& job);

signals:
    void closeRequested();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    /// The selected job if it runs, or without a selection the oldest that does. Otherwise null.
    const ListedJob* jobToStop() const;
    void stopJob();
    void clearEnded();
    void refresh();

    JobList& jobs_;
    Document* document_;
    QTreeWidget* list_;
    QPushButton* stop_;
    QPushButton* clear_;
    QPushButton* close_;
};

} // namespace ui
