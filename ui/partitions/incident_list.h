#pragma once
// The answer about a case, on the right side of the Overview: the open question, the answers to log lines, the
// incidents in scope with one of them unfolded, and the recent deletions. A section that has nothing to say is absent.

#include <QWidget>

#include "ui/document/case_reading.h"
#include "ui/document/view.h"

class QBoxLayout;

namespace ui {

class IncidentCard;

class IncidentList : public QWidget {
    Q_OBJECT
public:
    IncidentList(const ViewContext& context, QWidget* parent);

    /// Builds the list anew from the document's assessment. Above the sizes, it has only what qualifies an all-clear.
    void refresh(bool aboveSizes);
    /// Unfolds an incident of the assessment, if it is in scope, and asks for it to be scrolled into view.
    void reveal(std::size_t incident);
    const QList<IncidentCard*>& cards() const { return cards_; }

signals:
    void sizesRequested();
    void revealed(QWidget* section);

private:
    using Incidents = std::vector<const core::CaseIncident*>;

    void takeAssessment();
    void replaceContent();
    void addPermission();
    void addPermissionRow(const std::vector<core::Text>& sentences, core::StartState state);
    void addAnswers();
    void addLeadingNote(const Incidents& notes);
    void addProblems(const Incidents& problems, const Incidents& notes);
    void addNotes(const Incidents& notes);
    void addHeader(const QString& title, const QString& remark);
    void addState(const core::Verdict& verdict, std::span<const core::CaseIncident* const> notes);
    /// Returns those that got a card. A link leads to the others.
    std::span<const core::CaseIncident* const> addFirstCards(const Incidents& incidents);
    void addCards(std::span<const core::CaseIncident* const> incidents, int position);
    void addMore(Incidents incidents, const QString& text);
    void addProcedure(std::span<const core::CaseIncident* const> incidents);
    std::vector<core::Step> stepsOnCard(const core::CaseIncident& incident) const;
    void unfoldOnly(const core::CaseIncident* incident);
    QBoxLayout* addSection();

    ViewContext context_;
    SharedAssessment assessment_;
    std::vector<core::Step> steps_; // those of the assessment that may be offered now
    QWidget* content_ = nullptr;
    QBoxLayout* column_ = nullptr;
    QWidget* question_ = nullptr; // null unless one is asked
    QList<IncidentCard*> cards_;
    const core::CaseIncident* unfolded_ = nullptr; // in assessment_
    bool aboveSizes_ = false;
    bool oneList_ = false; // the problems share one list of steps below all cards
};

} // namespace ui
