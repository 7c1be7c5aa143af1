#pragma once
// Asks for a report: form, language, payloads, pins, file; and shows its pages and the same as a command line.

#include <QDialog>

#include "ui/report/report_work.h"

class QCheckBox;
class QComboBox;
class QDialogButtonBox;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace ui {

class Document;
class PinList;
class ReportPreview;
class ZoneBox;
struct ViewContext;

class ReportDialog : public QDialog {
    Q_OBJECT
public:
    /// `language`: the one that is offered first. `chosen`: partitions of a log dir that a report can be about.
    ReportDialog(Document& document, const QString& language, std::vector<std::string> chosen, QWidget* parent);

    ReportRequest request() const;
    void setRequest(const ReportRequest& request);
    QString refusal() const { return refusal_; } // why it cannot be written so; empty: it can
    QPushButton* writeButton() const { return write_; }
    PinList& pins() const { return *pins_; }
    /// Lets a pin be shown in this window, which closes the dialog, and be saved by it.
    void connectTo(const ViewContext& context);

protected:
    bool focusNextPrevChild(bool forwards) override;
    void showEvent(QShowEvent* event) override;

private:
    /// What is on disk under the name of the report.
    enum class Target { Free, File, Folder, InsideOpened };

    void layOut(QPushButton* choose, QDialogButtonBox* buttons);
    void lookAtTarget(const QString& file);
    void chooseFile();
    void changeSuffix();
    void takeFormFromName();
    void keepInCase();
    QString warningAbout(const ReportRequest& wanted) const;
    void refresh();
    QLabel* makePageNumber();

    Document& document_;
    std::vector<std::string> chosen_;
    QComboBox* about_;
    QComboBox* form_;
    QComboBox* language_;
    ZoneBox* zone_;
    QComboBox* payloads_;
    QComboBox* length_;
    QCheckBox* paths_;
    QLineEdit* ticket_;
    QPlainTextEdit* comment_;
    PinList* pins_;
    QLineEdit* file_;
    QLineEdit* command_;
    QLabel* note_;
    QPushButton* includePins_;
    QPushButton* copy_;
    QPushButton* write_;
    ReportPreview* preview_;
    core::ShownZone chosenZone_;
    QString refusal_;
    QString targetFile_;
    Target target_ = Target::Free;
    std::string backupRoot_;
};

} // namespace ui
