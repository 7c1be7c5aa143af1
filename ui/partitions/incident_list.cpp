// refresh() builds the Overview's list from top to bottom: a headline if there is no problem, the cards, the shared
// steps, a link to the notes, and the caveats.
//
// A case is everything that the user opened, and the scope is the broker or topic that the window is narrowed to. The
// assessment is the whole answer of the check, and null until that ends. Its verdict is the rating and headline. An
// incident is the findings that have one cause: a problem if it is worse than informational, and otherwise a note.
// `first` is its first occurrence, and `first.cause` is an index into the assessment's findings. A step is one thing
// for the user to do. The steps arrive after the incidents, once the repairs have been simulated.

#include "ui/partitions/incident_list.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

#include "core/case/case_evidence.h"
#include "ui/document/document.h"
#include "ui/document/verdict_words.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/incident_card.h"
#include "ui/partitions/step_list.h"

namespace ui {

namespace {

constexpr std::size_t kCardsAtOnce = 30;
constexpr qsizetype kMostCaveats = 8;

} // namespace

IncidentList::IncidentList(const ViewContext& context, QWidget* parent)
    : QScrollArea(parent)
    , context_(context)
{
    setObjectName(QStringLiteral("overview.incidents"));
    setWidgetResizable(true);
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);
}

QBoxLayout* IncidentList::addSection()
{
    auto* const section = layColumn(nullptr, {}, {scaled(20), scaled(8), scaled(24), 0}, scaled(6));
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
}

/// The new content is empty and hidden.
void IncidentList::replaceContent()
{
    cards_.clear();
    if (QWidget* const old = takeWidget()) { // it is deleted later, because one of its buttons may have led here
        old->setParent(this);
        old->deleteLater();
    }

    auto* const content = new QWidget;
    content->setBackgroundRole(QPalette::Base);
    column_ = layColumn(content, {}, {0, 0, 0, scaled(8)});
    content->setMinimumSize(1, 1); // its height follows from its width alone
    setWidget(content);
    content->hide(); // otherwise its children would appear only with the next round of events
}

/// Keeps the unfolded incident if it is still listed, and otherwise takes the first problem. A note is unfolded only
/// if the verdict names it, since it may then be what the user asks about.
void IncidentList::chooseUnfolded(const std::vector<const core::CaseIncident*>& listed, bool areProblems)
{
    if (listed.empty() || std::ranges::count(listed, unfolded_) > 0) {
        return;
    }
    if (areProblems) {
        unfolded_ = listed.front();
        return;
    }

    const core::Verdict& verdict = context_.document.verdict();
    const auto named = std::ranges::find_if(listed, [&](const core::CaseIncident* each) {
        const core::Finding& cause = assessment_->findings[each->first.cause];
        return cause.id == verdict.problem.id || std::ranges::count(verdict.problem.details, cause.sentence) > 0;
    });
    unfolded_ = named != listed.end() ? *named : nullptr;
}

void IncidentList::refresh()
{
    const Document& document = context_.document;
    takeAssessment();
    replaceContent();

    std::vector<const core::CaseIncident*> problems;
    std::vector<const core::CaseIncident*> notes;
    if (assessment_ != nullptr) {
        for (const core::CaseIncident* const each : document.caseMap().incidentsIn(*assessment_, document.scope())) {
            (each->first.kind == core::Incident::Kind::Problem ? problems : notes).push_back(each);
        }
    }

    // The cards are the problems. Without any, they are the notes, below a headline that says so.
    const std::vector<const core::CaseIncident*>& listed = problems.empty() ? notes : problems;
    chooseUnfolded(listed, !problems.empty());
    if (problems.empty()) {
        addState(document.verdict(), notes);
    }
    // Stopping a broker or running a repair serves several problems at once, so their steps are then listed together.
    oneList_ = problems.size() > 1 && std::ranges::any_of(assessment_->steps, [](const core::Step& step) {
                   return step.kind == core::StepSpec::Stop || step.kind == core::StepSpec::Repair;
               });
    const std::size_t shown = std::min(listed.size(), kCardsAtOnce);
    addCards(std::span(listed).first(shown), column_->count());
    addMore({listed.begin() + static_cast<std::ptrdiff_t>(shown), listed.end()},
            tr("%Ln more", nullptr, static_cast<int>(listed.size() - shown)));

    if (oneList_) {
        addProcedure(std::span(problems).first(shown));
    }
    if (!problems.empty() && !document.isAssessed()) {
        addSection()->addWidget(plainLabel(tr("Simulating the repairs…"), widget()));
    }
    if (!problems.empty()) {
        addMore(notes, tr("%Ln note(s)", nullptr, static_cast<int>(notes.size())));
    }
    if (assessment_ != nullptr) {
        addCaveats(*assessment_);
    }
    column_->addStretch(1);
    widget()->show();
}

/// The headline for a scope without problems. If the verdict has a problem, that lies elsewhere in the case.
void IncidentList::addState(const core::Verdict& verdict, std::span<const core::CaseIncident* const> notes)
{
    if (assessment_ == nullptr) { // the bar tells how far the check is
        return;
    }
    const bool elsewhere = verdict.problem.severity.has_value();
    const VerdictWords words =
        elsewhere ? wordScope(*assessment_, notes, tr("No problems found in %1").arg(context_.document.scopeTitle()))
                  : wordVerdict(verdict);

    QBoxLayout* const section = addSection();
    auto* const sign = new QLabel(widget());
    sign->setPixmap(glyph(words.look, scaled(24), devicePixelRatioF()));
    QLabel* const title = plainLabel(words.headline, widget());
    title->setFont(headlineFont());
    section->addLayout(layRow(nullptr, {sign, {title, 1}}, {}, scaled(12)));

    // An unfolded note takes the place of the details, and addCaveats() lists what was not checked.
    QStringList details = unfolded_ != nullptr ? QStringList() : words.details;
    details.removeIf([&words](const QString& each) { return each.isEmpty() || words.notChecked.contains(each); });
    for (const QString& detail : details) {
        section->addWidget(plainLabel(detail, widget()));
    }
    section->addSpacing(scaled(8));
}

void IncidentList::addCards(std::span<const core::CaseIncident* const> incidents, int position)
{
    for (const core::CaseIncident* const incident : incidents) {
        const bool withSteps = !oneList_ || incident->first.kind != core::Incident::Kind::Problem;
        auto* const card = new IncidentCard(context_, assessment_, *incident, withSteps, widget());
        card->setUnfolded(incident == unfolded_);
        column_->insertWidget(position++, card);
        cards_.push_back(card);
        connect(card->header(), &QAbstractButton::clicked, this, [this, card, incident] {
            unfolded_ = incident;
            for (IncidentCard* const other : std::as_const(cards_)) {
                if (other != card) {
                    other->setUnfolded(false);
                }
            }
        });
    }
}

/// Steps that stop or repair a broker serve several incidents, so all of them are one list.
void IncidentList::addProcedure(std::span<const core::CaseIncident* const> incidents)
{
    // A step is listed if it serves one of these incidents. A shared step (stop, repair, start or check) is also listed
    // whenever the scope is the whole case.
    std::vector<core::Step> steps;
    std::ranges::copy_if(assessment_->steps, std::back_inserter(steps), [&](const core::Step& step) {
        return (step.isShared() && context_.document.scope() == Scope{}) ||
               std::ranges::find_first_of(step.incidents, incidents, {}, {}, &core::CaseIncident::index) !=
                   step.incidents.end();
    });
    QBoxLayout* const section = addSection();
    QLabel* const title = plainLabel(localized(core::sentence(CORE_TEXT("core", "What to do"))), widget());
    title->setFont(headlineFont());
    section->addWidget(title);
    section->addWidget(new StepList(context_, assessment_, steps, nullptr, widget()));
}

/// Adds a link that shows the cards of these incidents, kCardsAtOnce with each click.
void IncidentList::addMore(std::vector<const core::CaseIncident*> incidents, const QString& text)
{
    if (incidents.empty()) {
        return;
    }
    QBoxLayout* const section = addSection();
    auto* const link = new LinkButton(widget(), text);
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

void IncidentList::addCaveats(const core::Assessment& assessment)
{
    const core::Verdict& verdict = assessment.verdict;
    const core::Opened& opened = context_.document.glance().opened;
    QBoxLayout* const section = addSection();

    // First come the requests for more files.
    for (const core::Step& request : assessment.requests) {
        section->addWidget(plainLabel(localized(request.text), widget()));
        section->addWidget(commandLine(request.command, widget()));
    }
    // `further` says what else could be checked. If only server logs or settings were opened (`onlyEvidence`), its
    // command collects the data files.
    if (const std::optional<core::Step>& further = assessment.further) {
        section->addWidget(plainLabel(localized(further->text), widget()));
        if (assessment.coverage.onlyEvidence) {
            section->addWidget(commandLine(further->command, widget()));
        }
        auto* const add = new QPushButton(tr("Add files…"), widget());
        connect(add, &QPushButton::clicked, context_.actions.action(QStringLiteral("file.addFiles")),
                &QAction::trigger);
        section->addWidget(add, 0, Qt::AlignLeft);
    }

    // Then, in small print: the next startup, what was not checked, and how the input was understood.
    QStringList caveats;
    // `startup` predicts what the broker does when it next starts. `live` means that it is running on these files now.
    if (verdict.startup.outcome != core::NextStartup::Outcome::Unknown && !assessment.coverage.live) {
        caveats << localized(core::sentence(CORE_TEXT("core", "%1."), {core::arg::text(verdict.startup.headline)}));
    }
    caveats << localizedAll(verdict.startup.notes) << localizedAll(verdict.notChecked).mid(0, kMostCaveats)
            << localized(opened.takenAs);
    caveats.removeAll(QString());
    for (const QString& caveat : caveats) {
        QLabel* const label = plainLabel(caveat, widget());
        setQuiet(label, secondaryFont());
        section->addWidget(label);
    }
}

} // namespace ui
