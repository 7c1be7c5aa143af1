#pragma once
// Numbered steps. One that Seglens can do is a button, and every command can be copied.

#include <QWidget>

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
    void addStep(QBoxLayout& column, std::span<const core::Step> places);
    bool leadsToReplica(const core::Step& step) const;
    QPushButton* planButton(const core::Step& step, const QString& text);
    QPushButton* helperButton(const core::Step& step);

    ViewContext context_;
    SharedAssessment assessment_;
    const core::CaseIncident* incident_;
    std::set<std::string> needy_; // partitions that need a replica, and whose steps have no button for it yet
    bool hasPrimaryButton_ = false;
};

/// Its window has room for a whole sentence on a button.
bool isRoomy(const QWidget& widget);
/// A command that the user has to run, with a button that copies it.
QWidget* commandLine(const std::string& command, QWidget* parent);

} // namespace ui
