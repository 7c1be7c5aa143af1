#pragma once
// The numbered steps that resolve an incident. A step that Seglens can do gets a button, and every command can be
// copied.

#include <QWidget>

#include "core/health/model/listed_steps.h"
#include "ui/document/case_reading.h"
#include "ui/document/view.h"

class QBoxLayout;
class QPushButton;

namespace ui {

class StepList : public QWidget {
    Q_OBJECT
public:
    /// `incident` is null if the steps are those of several; then they name their partitions.
    StepList(const ViewContext& context, SharedAssessment assessment, std::span<const core::Step> steps,
             const core::CaseIncident* incident, QWidget* parent);

private:
    void addHeading(QBoxLayout& column, const core::Text& text);
    void addStep(QBoxLayout& column, const core::ListedStep& listed);
    /// `places` is one step, repeated for each place where it is needed.
    bool addExportButtons(QBoxLayout& column, std::span<const core::Step> places);
    QString addPlanButton(QBoxLayout& row, const core::Step& step, const QString& text);
    bool restoresFromCopy(const core::Step& step) const;
    bool leadsToReplica(const core::Step& step) const;
    QPushButton* planButton(const core::Step& step, const QString& text);
    QPushButton* helperButton(const core::Step& step);

    ViewContext context_;
    SharedAssessment assessment_;
    const core::CaseIncident* incident_;
    std::set<std::string> needy_; // partitions that need a replica, and whose steps have no button for it yet
    bool hasPrimaryButton_ = false;
};

/// Opens a replica on `page`, and goes on when it is there.
void visitAnd(const ViewContext& context, const std::string& dir, const QString& page, std::function<void()> next);
/// Whether the widget's window has room for a whole sentence on a button.
bool isRoomy(const QWidget& widget);
/// A command that the user has to run, with a button that copies it.
QWidget* commandLine(const std::string& command, QWidget* parent);

} // namespace ui
