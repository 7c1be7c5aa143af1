#pragma once
// The manual with search, and the explanation of log messages. It is a dock, so that it works with nothing open and
// stays beside the file that it talks about.

#include <QDockWidget>

#include <memory>

#include "core/report/manual/advice_in_case.h"
#include "core/report/manual/diagnosis.h"
#include "core/report/manual/manual.h"
#include "ui/document/document.h"
#include "ui/document/selection.h"
#include "ui/document/view.h"
#include "ui/jobs/job.h"

class QLineEdit;
class QPushButton;
class QTextBrowser;
class QToolButton;

namespace ui {

class HelpPage : public QDockWidget {
    Q_OBJECT
public:
    explicit HelpPage(QWidget* parent);

    /// The opened path, or null. A log message that is shown is checked against it.
    void setContext(const ViewContext* context);
    /// Shows a topic, search results, a pasted log message or the log file at an absolute path. Empty: the contents.
    void explain(const QString& what);
    void focusSearch();
    QString text() const;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    /// Shows the last entry of history_.
    void load();
    void setMatches(std::vector<core::LogMatch> matches, bool navigate);
    /// Checks the matched log messages against the open files, in a job.
    void check();
    void refresh();
    std::string topicMarkdown() const;
    void follow(const QUrl& link);
    void goTo(std::size_t diagnosis, bool plan);
    /// Selects destination_ in its partition, which is open now.
    void arrive();
    void retranslate();
    void toggleFloating();
    /// The repair to offer, if any. A request with a finding id stands for the steps of that finding.
    std::optional<core::RepairRequest> repairFor(const core::Diagnosis& diagnosis) const;

    QLineEdit* search_;
    QToolButton* back_;
    QToolButton* contents_;
    QToolButton* float_;
    QToolButton* close_;
    QTextBrowser* browser_;
    QPushButton* plan_;
    core::Manual manual_;
    const ViewContext* context_ = nullptr;

    QStringList history_ = {QString()}; // the last one is shown
    QString status_;
    std::unique_ptr<Job<std::vector<core::LogMatch>>> scan_;
    std::vector<core::LogMatch> matches_;
    std::vector<core::Diagnosis> diagnoses_;
    core::AdviceInCase inCase_;
    int generation_ = 0;    // results of older checks are dropped
    bool navigate_ = false; // go to the file when the check ends
    std::size_t worst_ = 0; // in diagnoses_: the first that the files confirm

    struct Destination {
        Selection place;
        std::optional<core::RepairRequest> repair;
    };
    std::optional<Destination> destination_; // while its partition is being opened
    bool narrow_ = true;                     // too narrow for tables
};

} // namespace ui
