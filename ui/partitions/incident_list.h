#pragma once
// The answer about a case: the incidents in scope with one of them unfolded, or that there are none, and the caveats.

#include <QScrollArea>

#include "ui/document/view.h"

class QBoxLayout;

namespace core {
struct Assessment;
struct CaseIncident;
} // namespace core

namespace ui {

class IncidentCard;

class IncidentList : public QScrollArea {
    Q_OBJECT
public:
    IncidentList(const ViewContext& context, QWidget* parent);

    /// Builds the list anew from the document's assessment.
    void refresh();
    const QList<IncidentCard*>& cards() const { return cards_; }

private:
    void takeAssessment();
    void replaceContent();
    void chooseUnfolded(const std::vector<const core::CaseIncident*>& listed, bool areProblems);
    void addState(const core::Verdict& verdict, std::span<const core::CaseIncident* const> notes);
    void addCards(std::span<const core::CaseIncident* const> incidents, int position);
    void addMore(std::vector<const core::CaseIncident*> incidents, const QString& text);
    void addProcedure(std::span<const core::CaseIncident* const> incidents);
    void addCaveats(const core::Assessment& assessment);
    QBoxLayout* addSection();

    ViewContext context_;
    std::shared_ptr<const core::Assessment> assessment_;
    QBoxLayout* column_ = nullptr;
    QList<IncidentCard*> cards_;
    const core::CaseIncident* unfolded_ = nullptr; // in assessment_
    bool oneList_ = false;                         // the problems share one list of steps below all cards
};

} // namespace ui
