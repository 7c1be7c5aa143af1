// A case is everything that the user opened, and the scope is the broker or topic that the window is narrowed to. The
// assessment is the whole answer of the check, and null until that ends. Its verdict is the rating and headline. An
// incident is the findings that have one cause: a problem if it is worse than informational, and otherwise a note.
// `first` is its first occurrence, and `first.cause` is an index into the assessment's findings. A step is one thing
// for the user to do. The steps arrive after the incidents, once the repairs have been simulated.

#include "ui/partitions/incident_list.h"

#include <QBoxLayout>
#include <QLabel>

#include "core/health/model/listed_steps.h"
#include "core/health/permission/permission_words.h"
#include "core/health/verdict/note_interest.h"
#include "core/offsets/affected_records.h"
#include "ui/document/document.h"
#include "ui/document/offered_steps.h"
#include "ui/document/shown_affected.h"
#include "ui/document/verdict_words.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/answer_section.h"
#include "ui/partitions/caveat_list.h"
#include "ui/partitions/deletion_section.h"
#include "ui/partitions/follow_up_section.h"
#include "ui/partitions/incident_card.h"
#include "ui/partitions/log_events.h"
#include "ui/partitions/preliminary_section.h"
#include "ui/partitions/question_section.h"
#include "ui/partitions/side_section.h"
#include "ui/partitions/step_list.h"

namespace ui {

namespace {

constexpr std::size_t kCardsAtOnce = 30;

/// Only where everything was read, and the worst problem is milder than a loss.
bool showsThatNothingIsLost(const core::Assessment& assessment)
{
    const auto isMild = [](const core::CaseIncident& each) {
        return !core::isWorseThan(each.first.severity, core::Severity::Degraded);
    };
    const auto missesRecords = [](const core::Finding& each) {
        return core::provesMissingRecords(each) || (core::isProblem(each) && each.has(core::Trait::DependsOnSettings));
    };
    return assessment.verdict.complete && assessment.verdict.loss.partitions.empty() &&
           assessment.verdict.affected().partitions.empty() && assessment.deletions == nullptr &&
           std::ranges::all_of(assessment.incidents, isMild) &&
           std::ranges::none_of(assessment.findings, missesRecords);
}

Look lookOfPermission(core::StartState state)
{
    if (state == core::StartState::Unsafe) {
        return Look::Block;
    }
    return state == core::StartState::Safe ? Look::Ok : Look::Info;
}

} // namespace

IncidentList::IncidentList(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
{
    setObjectName(QStringLiteral("overview.incidents"));
    layColumn(this, {});
}

QBoxLayout* IncidentList::addSection()
{
    const int margin = scaled(kSectionMargin);
    auto* const section = layColumn(nullptr, {}, {margin, scaled(8), margin, scaled(8)}, scaled(6));
    column_->addLayout(section);
    return section;
}

/// The assessment is replaced when its steps arrive. The unfolded incident then stays open.
void IncidentList::takeAssessment()
{
    // `before` keeps alive what unfolded_ points to.
    const SharedAssessment before = std::exchange(assessment_, context_.document.assessment());
    if (unfolded_ != nullptr) {
        const std::size_t index = unfolded_->index;
        const bool same = assessment_ != nullptr && index < assessment_->incidents.size() &&
                          assessment_->incidents[index].title == unfolded_->title;
        unfolded_ = same ? &assessment_->incidents[index] : nullptr;
    }

    steps_.clear();
    if (assessment_ != nullptr) {
        steps_ = assessment_->question != nullptr ? core::stepsBeforeAnswer(*assessment_) : assessment_->steps;
    }
}

/// The new content is empty and hidden.
void IncidentList::replaceContent()
{
    cards_.clear();
    question_ = nullptr;
    oneList_ = false;
    discardSection(std::exchange(content_, new QWidget(this)));
    column_ = layColumn(content_, {});
    content_->hide(); // otherwise its children would appear only with the next round of events
    layout()->addWidget(content_);
}

void IncidentList::refresh(bool aboveSizes)
{
    Document& document = context_.document;
    aboveSizes_ = aboveSizes;
    takeAssessment();
    replaceContent();

    if (assessment_ == nullptr && !aboveSizes && document.worstSoFar() != nullptr) {
        column_->addWidget(new PreliminarySection(context_, *document.worstSoFar(), content_));
        content_->show();
    }

    // Until the check ends, the bar tells how far it is. A user who turns from a problem to the sizes wants only those.
    if (assessment_ == nullptr || (aboveSizes && document.verdict().problem.severity)) {
        return;
    }

    Incidents problems;
    Incidents notes;
    for (const core::CaseIncident* const each : document.caseMap().incidentsIn(*assessment_, document.scope())) {
        if (assessment_->question != nullptr && each->index == assessment_->question->incident) {
            question_ = new QuestionSection(document, *assessment_->question, content_);
            column_->addWidget(question_);
        } else {
            (each->first.kind == core::Incident::Kind::Problem ? problems : notes).push_back(each);
        }
    }

    // Recent deletions follow the problems, but are of more interest than a note.
    addAnswers();
    if (!problems.empty()) {
        addProblems(problems, notes);
    }
    if (const auto& followUps = ShownAffected::of(document).followUps(); !followUps.empty()) {
        column_->addWidget(new FollowUpSection(context_, followUps, content_));
    }
    if (assessment_->deletions != nullptr) {
        column_->addWidget(new DeletionSection(context_, *assessment_->deletions, content_));
    }
    if (aboveSizes) {
        if (document.hasWritten()) {
            addPermission();
        }
        addLeadingNote(notes);
    } else if (problems.empty() && question_ == nullptr) {
        addNotes(notes);
    } else if (problems.empty()) {
        addMore(notes, tr("%Ln note(s)", nullptr, pluralCount(notes.size())));
    }
    content_->show();
}

void IncidentList::addPermission()
{
    // A repair that succeeds takes the steps away with the problem, although the start is still to come.
    const bool isRepaired = context_.document.hasWritten() && !assessment_->verdict.problem.severity;
    const std::vector<core::Text> sentences =
        isRepaired ? core::permissionSentences(assessment_->startPermission) : core::shownPermission(*assessment_);

    // The steps can still ask to keep a broker stopped, or put a question in the place of a hold.
    if (sentences.empty() || !context_.document.isAssessed()) {
        return;
    }

    if (localized(sentences.front()) == startupWarning(context_.document)) { // the bar has it
        return;
    }

    addPermissionRow(sentences, assessment_->startPermission.state());
}

void IncidentList::addPermissionRow(const std::vector<core::Text>& sentences, core::StartState state)
{
    auto* const sign = new QLabel(content_);
    sign->setPixmap(glyph(lookOfPermission(state), scaled(16), devicePixelRatioF()));
    QLabel* const text = plainLabel(localizedAll(sentences).join(u'\n'), content_);
    text->setObjectName(QStringLiteral("overview.permission"));
    text->setFont(state == core::StartState::Unsafe ? bold(bodyFont()) : bodyFont());
    addSection()->addLayout(layRow(nullptr, {sign, {text, 1}}, {}, scaled(8)));
}

void IncidentList::addAnswers()
{
    bool isFirst = true;
    for (const core::LogAnswer& answer : core::shownAnswers(assessment_->answers)) {
        auto* const section =
            new AnswerSection(context_, *assessment_, answer, std::exchange(isFirst, false), content_);
        connect(section, &AnswerSection::incidentRequested, this, [this](std::size_t incident) {
            // The answers are about the whole case, and their incident may lie outside the scope.
            if (context_.document.scope() != Scope{}) {
                unfolded_ = &assessment_->incidents.at(incident);
                context_.document.setScope({});
            } else {
                reveal(incident);
            }
        });
        column_->addWidget(section);
    }
}

/// Of the notes that may explain what the user saw, the first one stands above the sizes, with its advice.
void IncidentList::addLeadingNote(const Incidents& notes)
{
    // An answer to a log line explains it better, unless the note says that the input is not what the user meant.
    using Interest = core::NoteInterest;
    const Interest least = assessment_->answers.empty() ? Interest::Overview : Interest::Mistake;
    const auto leading = std::ranges::find_if(
        notes, [&](const core::CaseIncident* note) { return core::interestOfNote(*note, *assessment_) <= least; });
    if (leading != notes.end()) {
        unfolded_ = *leading;
        addCards(std::span(leading, 1), column_->count());
    }
}

void IncidentList::addProblems(const Incidents& problems, const Incidents& notes)
{
    // The open question has the user's attention, unless a problem that holds either way is worse.
    const bool isOpenAlready = std::ranges::count(problems, unfolded_) > 0;
    if (!isOpenAlready) {
        const bool questionLeads = question_ != nullptr && assessment_->question->incident < problems.front()->index;
        unfolded_ = questionLeads ? nullptr : problems.front();
    }

    QString remark;
    if (question_ != nullptr) {
        remark = tr("with either answer");
    } else if (showsThatNothingIsLost(*assessment_) && ShownAffected::of(context_.document).followUps().empty()) {
        remark = tr("no records are lost");
    }
    const core::Text count{{CORE_TEXT_N("core", "%n incidents"), "%n incident"}, {}, std::ssize(problems)};
    addHeader(localized(count), remark);
    addPermission();

    // A stop, a repair, a hold or a start concerns several problems at once, so their steps are then listed together.
    oneList_ = problems.size() > 1 && std::ranges::any_of(steps_, [](const core::Step& step) {
                   return step.kind == core::StepSpec::Stop || step.kind == core::StepSpec::Repair ||
                          step.kind == core::StepSpec::Hold || step.startsBroker;
               });
    oneList_ = oneList_ || (!steps_.empty() && assessment_->stepsAreForOrigin);
    const std::span<const core::CaseIncident* const> shown = addFirstCards(problems);
    if (oneList_) {
        addProcedure(shown);
    }
    if (const core::Text safeStart = core::permissionBelowSteps(*assessment_); !safeStart.empty()) {
        addPermissionRow({safeStart}, core::StartState::Safe);
    }
    if (!context_.document.isAssessed()) {
        addSection()->addWidget(plainLabel(tr("Simulating the repairs…"), content_));
    }
    addMore(notes, tr("%Ln note(s)", nullptr, pluralCount(notes.size())));
}

/// Without a problem in scope, the cards are the notes, below a headline that says so.
void IncidentList::addNotes(const Incidents& notes)
{
    // A note is unfolded only if the verdict names it, since it may then be what the user asks about.
    const core::Verdict& verdict = context_.document.verdict();
    if (std::ranges::count(notes, unfolded_) == 0) {
        const auto named = std::ranges::find_if(notes, [&](const core::CaseIncident* each) {
            const core::Finding& cause = assessment_->findings[each->first.cause];
            return cause.id == verdict.problem.id || std::ranges::count(verdict.problem.details, cause.sentence) > 0;
        });
        unfolded_ = named != notes.end() ? *named : nullptr;
    }

    addHeader(tr("Result of the check"), {});
    addState(verdict, notes);
    addPermission();
    if (!verdict.problem.severity && !steps_.empty()) { // a start that needs proof has steps without any problem
        addProcedure({});
    }
    addFirstCards(notes);

    // No problem is there to hold the events of the server logs.
    const std::optional<std::size_t> broker = context_.document.scope().broker;
    auto* const events = new LogEvents(content_);
    events->setStories(storiesOfBrokers(context_.document, broker ? std::set{*broker} : std::set<std::size_t>()));
    if (!events->isHidden()) {
        addSection()->addWidget(events);
    }
}

void IncidentList::addHeader(const QString& title, const QString& remark)
{
    LinkButton* toSizes = nullptr;
    if (!context_.document.caseMap().replicas.empty()) {
        toSizes = new LinkButton(content_, tr("Topics by size"));
        toSizes->setObjectName(QStringLiteral("overview.toSizes"));
        connect(toSizes, &LinkButton::clicked, this, &IncidentList::sizesRequested);
    }
    QWidget* const header = sectionHeader(title, remark, toSizes, content_);
    header->setMinimumHeight(column_->count() == 0 ? scaled(kTopHeaderHeight) : 0);
    column_->addWidget(header);
}

/// The headline for a scope without problems. If the verdict has a problem, that lies elsewhere in the case.
void IncidentList::addState(const core::Verdict& verdict, std::span<const core::CaseIncident* const> notes)
{
    const bool elsewhere = verdict.problem.severity.has_value();
    VerdictWords words =
        elsewhere ? wordScope(*assessment_, notes, tr("No problems found in %1").arg(context_.document.scopeTitle()))
                  : wordVerdict(verdict);
    if (isAllClearOfCopy(assessment_.get())) {
        words = wordRepairedCopy();
    }

    QBoxLayout* const section = addSection();
    auto* const sign = new QLabel(content_);
    sign->setPixmap(glyph(words.look, scaled(24), devicePixelRatioF()));
    QLabel* const title = plainLabel(words.headline, content_);
    title->setFont(headlineFont());
    section->addLayout(layRow(nullptr, {sign, {title, 1}}, {}, scaled(12)));

    // An unfolded note takes the place of the details, and the caveats list what was not checked.
    QStringList details = unfolded_ != nullptr ? QStringList() : words.details;
    details.removeIf([&words](const QString& each) { return each.isEmpty() || words.notChecked.contains(each); });
    for (const QString& detail : details) {
        section->addWidget(plainLabel(detail, content_));
    }
}

std::span<const core::CaseIncident* const> IncidentList::addFirstCards(const Incidents& incidents)
{
    const std::span<const core::CaseIncident* const> first =
        std::span(incidents).first(std::min(incidents.size(), kCardsAtOnce));
    addCards(first, column_->count());

    // A row of the list can have opened one that is far down.
    Incidents rest(incidents.begin() + std::ssize(first), incidents.end());
    if (std::erase(rest, unfolded_) > 0) {
        addCards(std::span(&unfolded_, 1), column_->count());
    }
    addMore(rest, tr("%Ln more", nullptr, pluralCount(rest.size())));
    return first;
}

std::vector<core::Step> IncidentList::stepsOnCard(const core::CaseIncident& incident) const
{
    const bool isProblem = incident.first.kind == core::Incident::Kind::Problem;
    if (isProblem && oneList_) {
        return {};
    }
    return stepsToOffer(*assessment_, incident);
}

void IncidentList::addCards(std::span<const core::CaseIncident* const> incidents, int position)
{
    for (const core::CaseIncident* const incident : incidents) {
        auto* const card = new IncidentCard(context_, assessment_, *incident, stepsOnCard(*incident), content_);
        card->setUnfolded(incident == unfolded_);
        column_->insertWidget(position++, card);
        cards_.push_back(card);
        connect(card->header(), &QAbstractButton::clicked, this,
                [this, incident](bool opens) { unfoldOnly(opens ? incident : nullptr); });
    }
}

void IncidentList::unfoldOnly(const core::CaseIncident* incident)
{
    unfolded_ = incident;
    for (IncidentCard* const card : std::as_const(cards_)) {
        card->setUnfolded(&card->incident() == incident);
    }
}

void IncidentList::reveal(std::size_t incident)
{
    if (assessment_ == nullptr || incident >= assessment_->incidents.size()) {
        return;
    }
    if (question_ != nullptr && assessment_->question->incident == incident) {
        emit revealed(question_);
        return;
    }

    const auto findCard = [this, incident] {
        return std::ranges::find(cards_, incident, [](const IncidentCard* card) { return card->incident().index; });
    };
    unfoldOnly(&assessment_->incidents[incident]);
    if (findCard() == cards_.end()) {
        refresh(aboveSizes_);
    }
    if (const auto card = findCard(); card != cards_.end()) {
        emit revealed(*card);
    }
}

/// Steps that stop or repair a broker serve several incidents, so all of them are one list.
void IncidentList::addProcedure(std::span<const core::CaseIncident* const> incidents)
{
    // The whole case has all steps. A narrower scope has those that serve one of its incidents.
    std::vector<core::Step> steps;
    std::ranges::copy_if(steps_, std::back_inserter(steps), [&](const core::Step& step) {
        return assessment_->stepsAreForOrigin || step.incidents.empty() || context_.document.scope() == Scope{} ||
               std::ranges::find_first_of(step.incidents, incidents, {}, {}, &core::CaseIncident::index) !=
                   step.incidents.end();
    });
    QBoxLayout* const section = addSection();
    QLabel* const title = plainLabel(localized(core::listingOf(steps).title()), content_);
    title->setFont(headlineFont());
    section->addWidget(title);
    section->addWidget(new StepList(context_, assessment_, steps, nullptr, content_));
}

/// Adds a link that shows the cards of these incidents, kCardsAtOnce with each click.
void IncidentList::addMore(Incidents incidents, const QString& text)
{
    if (incidents.empty()) {
        return;
    }
    QBoxLayout* const section = addSection();
    auto* const link = new LinkButton(content_, text);
    link->setObjectName(QStringLiteral("overview.more"));
    section->addWidget(link);
    connect(link, &LinkButton::clicked, this, [this, link, section, rest = std::move(incidents)]() mutable {
        const std::size_t count = std::min(rest.size(), kCardsAtOnce);
        addCards(std::span(rest).first(count), column_->indexOf(section));
        rest.erase(rest.begin(), rest.begin() + static_cast<std::ptrdiff_t>(count));
        cards_[cards_.size() - static_cast<qsizetype>(count)]->header()->setFocus();
        link->setText(tr("%Ln more", nullptr, static_cast<int>(rest.size())));
        link->setVisible(!rest.empty());
    });
}

} // namespace ui
