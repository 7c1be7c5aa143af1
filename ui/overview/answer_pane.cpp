// The assessment is the whole answer of the check. It is null until the check ends, and is replaced once more when the
// steps arrive, after the repairs have been simulated. The scope is the broker or topic that the window is narrowed to.

#include "ui/overview/answer_pane.h"

#include <QMenu>
#include <QScrollBar>

#include <algorithm>

#include "core/diagnosis/answer/loss_cells.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/follow_up/follow_up.h"
#include "core/diagnosis/headlines/note_interest.h"
#include "core/diagnosis/headlines/problem_words.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"
#include "core/io/path.h"
#include "core/report/ticket/report_damage.h"
#include "ui/chart/segment_strip.h"
#include "ui/overview/case_sections.h"
#include "ui/overview/log_events.h"
#include "ui/overview/loss_rows.h"
#include "ui/overview/step_section.h"
#include "ui/timeline/range_rows.h"
#include "ui/widgets/fold_row.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

/// With more steps, only those of the selected problem are listed.
constexpr std::size_t kMostStepsOfAllProblems = 40;

/// They come before any note, which after a repair would only describe the same gap.
bool hasOpenFollowUps(const core::Assessment& assessment)
{
    return assessment.followUps != nullptr && !assessment.followUps->open.empty();
}

bool mayExplainWhatUserSaw(const core::CaseIncident& note, const core::Assessment& assessment)
{
    // An answer to a log line explains it better, unless the note says that the input is not what the user meant.
    using Interest = core::NoteInterest;
    const Interest least = assessment.answers.empty() ? Interest::Overview : Interest::Mistake;
    return core::interestOfNote(note, assessment) <= least;
}

bool hasFullDisk(const core::Assessment& assessment)
{
    return std::ranges::any_of(assessment.findings, core::isFullDiskProblem);
}

std::vector<ProblemList::Row> rowsOfIncidents(const CaseAnswer& answer,
                                              std::span<const core::CaseIncident* const> incidents)
{
    std::vector<ProblemList::Row> rows;
    rows.reserve(incidents.size());
    for (const core::CaseIncident* const incident : incidents) {
        rows.push_back(rowOfIncident(answer, *incident));
    }
    return rows;
}

} // namespace

AnswerPane::AnswerPane(QWidget* disks, QWidget* treemap, QWidget* tablePlace, QWidget* parent)
    : QWidget(parent)
    , lead_(new SectionColumn(this))
    , tablePlace_(tablePlace)
    , listPlace_(new QWidget(this))
    , problemList_(new ProblemList(listPlace_))
    , problem_(new SectionColumn(this))
    , disks_(disks)
    , others_(new SectionColumn(this))
    , treemap_(treemap)
    , area_(new SectionArea(this, {lead_, listPlace_, problem_, disks_, others_, {treemap_, 1}}))
    , fold_(new FoldRow(this))
    , noteList_(new ProblemList(this))
    , noteArea_(new SectionArea(this, {noteList_}))
{
    layOut();

    connect(problemList_, &ProblemList::rowChosen, this, [this](int row) {
        if (row >= std::ssize(incidentOfRow_)) { // the fold
            isTableUnfolded_ = true;
            listProblems({});
            problemList_->setCurrentRow(row);
        }
        showProblem();
    });
    onEvent(this, {QEvent::Resize}, [this] { fitTable(); });
    connect(problemList_, &ProblemList::rowEntered, this, [this] {
        if (const SectionOffer* const way = wayToProblem()) {
            SectionOffer(*way).run(); // a copy, because the move replaces the sections
        }
    });
    connect(ItemMenu::of(&problemList_->table()), &ItemMenu::aboutToShow, this,
            [this](QMenu* menu) { addRareActions(*menu); });

    connect(noteList_, &ProblemList::rowChosen, this, &AnswerPane::showNote);
    connect(fold_, &FoldRow::toggled, this, &AnswerPane::showNote);

    onEvent(disks_, {QEvent::Move}, [this] { followSizes(); });
    connect(area_->verticalScrollBar(), &QScrollBar::rangeChanged, this, &AnswerPane::followSizes);
    connect(area_->verticalScrollBar(), &QScrollBar::actionTriggered, this, [this] { keepsSizesInView_ = false; });
    connect(problemList_, &ProblemList::rowChosen, this, [this] { keepsSizesInView_ = false; });
}

void AnswerPane::layOut()
{
    layColumn(this, {{area_, 1}, fold_, {noteArea_, 1}});

    layColumn(listPlace_, {problemList_});
    problemList_->table().setObjectName(QStringLiteral("overview.problems"));
    noteList_->table().setObjectName(QStringLiteral("overview.noteList"));
    fold_->setObjectName(QStringLiteral("overview.notes"));
    noteList_->hideHeader();
    for (QWidget* const absent :
         std::initializer_list<QWidget*>{problemList_, listPlace_, tablePlace_, fold_, noteArea_}) {
        absent->hide();
    }
}

void AnswerPane::setAnswer(const CaseAnswer& answer)
{
    const int row = problemList_->currentRow();
    const ProblemList::Row selected =
        row >= 0 ? problemList_->rows().at(static_cast<std::size_t>(row)) : ProblemList::Row();
    if (answer.assessment == nullptr) { // the files may have changed
        segmentsOf_.clear();
    }
    answer_.emplace(answer);
    selected_.reset();
    area_->setAccessibleName(tr("Result of the check"));
    noteArea_->setAccessibleName(tr("Notes"));

    sortIncidents();
    listProblems(selected);
    showSizes();
    showProblem();

    noteList_->setRows(rowsOfIncidents(answer, notes_));
    fold_->setNoteCount(notes_.size());
    showNote();
}

void AnswerPane::sortIncidents()
{
    inScope_ = {};
    problems_.clear();
    notes_.clear();
    leadingNote_ = nullptr;
    if (answer_->assessment == nullptr) {
        return;
    }

    const core::Assessment& assessment = *answer_->assessment;
    inScope_ = core::answerOf(assessment, {.reader = core::AnswerReader::Window,
                                           .scope = answer_->map->findingsIn(assessment, answer_->scope)});
    problems_ = inScope_.problems;
    notes_ = answer_->map->incidentsIn(assessment, answer_->scope);
    std::erase_if(notes_, [](const core::CaseIncident* each) { return each->isProblem(); });

    const auto leading = std::ranges::find_if(
        notes_, [&](const core::CaseIncident* note) { return mayExplainWhatUserSaw(*note, assessment); });
    if (problems_.empty() && leading != notes_.end() && !hasOpenFollowUps(assessment)) {
        leadingNote_ = *leading;
        notes_.erase(leading);
    }
}

void AnswerPane::listProblems(const ProblemList::Row& selected)
{
    const core::LossTable& table = inScope_.table;
    std::vector<ProblemList::Row> rows =
        table.isShown() ? rowsOfTable(table, isTableUnfolded_) : rowsOfIncidents(*answer_, problems_);
    incidentOfRow_.clear();
    for (std::size_t row = 0; row < rows.size() && rows[row].kind == ProblemList::Row::Kind::Problem; ++row) {
        incidentOfRow_.push_back(table.isShown() ? table.rows[row].incident : problems_[row]->index);
    }

    const std::optional<std::size_t> wanted = std::exchange(wantedIncident_, std::nullopt);
    int current = 0;
    for (std::size_t row = incidentOfRow_.size(); row-- > 0;) {
        const bool wasSelected = rows[row].partition == selected.partition && rows[row].title == selected.title;
        current = (wanted ? incidentOfRow_[row] == *wanted : wasSelected) ? static_cast<int>(row) : current;
    }

    if (QWidget* const place = table.isShown() ? tablePlace_ : listPlace_; problemList_->parentWidget() != place) {
        place->layout()->addWidget(problemList_);
    }
    problemList_->setRows(std::move(rows));
    problemList_->setVisible(!problems_.empty());
    tablePlace_->setVisible(table.isShown());
    listPlace_->setVisible(!problems_.empty() && !table.isShown());
    fitTable();
    if (problems_.empty()) {
        return;
    }

    const bool nothingIsLost = inScope_.losesNothing && answer_->followUps.empty();
    problemList_->setRemark(nothingIsLost ? tr("no records are lost") : QString());
    problemList_->setCurrentRow(current);
}

/// The table leaves half of the page to the selected problem and the steps.
void AnswerPane::fitTable()
{
    constexpr int kMostRowsOfList = 5;
    constexpr int kFewestRowsOfTable = 3;
    const int room = tablePlace_->parentWidget()->height() / 2 / problemList_->rowHeight() - 1;
    problemList_->setMostRows(problemList_->isTable() ? std::max(room, kFewestRowsOfTable) : kMostRowsOfList);
}

/// A row of the table is about one partition, also if its problem has others.
void AnswerPane::takeChosenRow()
{
    selected_.reset();
    const int current = problemList_->currentRow();
    if (current < 0 || current >= std::ssize(incidentOfRow_)) {
        return;
    }
    const auto row = static_cast<std::size_t>(current);
    const core::Assessment& assessment = *answer_->assessment;
    const core::CaseIncident& incident = assessment.incidents.at(incidentOfRow_[row]);
    if (!inScope_.table.isShown() || !inScope_.table.rows[row].hasRecords()) {
        selected_ = incident;
        return;
    }
    selected_ = core::incidentAmong(assessment, incident, [&](std::size_t finding) {
        return core::lastName(assessment.findings[finding].partition()) == inScope_.table.rows[row].partition;
    });
}

const core::CaseIncident* AnswerPane::selectedProblem() const
{
    return selected_ ? &*selected_ : nullptr;
}

/// The steps and the events depend on the selection too, so this fills all but the lists.
void AnswerPane::showProblem()
{
    takeChosenRow();
    std::vector<Section> explained;
    if (const core::CaseIncident* const problem = selectedProblem()) {
        const bool isHeadlineOfBar = problem->title == inScope_.headline.text.whole();
        explained = {
            incidentSection(*answer_, *problem, {.hasTitle = !isHeadlineOfBar, .listsFindings = listsFindings_})};
        explained.front().picture = newPicture(*problem);
        setHelpTopic(problemList_, explained.front().helpTopic);
    } else if (leadingNote_ != nullptr) {
        explained = {incidentSection(*answer_, *leadingNote_, {.listsFindings = listsFindings_})};
        // Below an all-clear, only a note on something that is amiss gets steps.
        if (core::interestOfNote(*leadingNote_, *answer_->assessment) < core::NoteInterest::Retention) {
            explained.push_back(stepSection(*answer_, core::stepsToOffer(*answer_->assessment, *leadingNote_)));
        }
    }

    // The bars of a full disk belong to its problem, so the steps follow them. Otherwise they belong to the treemap.
    std::vector<Section> others = otherSections();
    const bool isChecked = answer_->assessment != nullptr;
    if (!isChecked || !hasFullDisk(*answer_->assessment)) {
        std::ranges::move(std::exchange(others, {}), std::back_inserter(explained));
    }

    lead_->setSections(isChecked ? answerSections(/*pasted=*/true) : std::vector{preliminarySection(*answer_)});
    problem_->setSections(std::move(explained));
    others_->setSections(std::move(others));
    area_->column().setSections(isChecked ? std::vector{eventSection(), caveatSection(*answer_)}
                                          : std::vector<Section>());
}

/// The replicas if they differ, or else the segments around the harmed offsets. Null if there is nothing to draw.
QWidget* AnswerPane::newPicture(const core::CaseIncident& problem)
{
    strip_.clear();
    if (const core::SurveyedPartition* const survey = comparedReplicasOf(*answer_, problem);
        survey != nullptr && survey->partition.replicas.size() > 1) {
        std::vector<RangeRows::Row> rows;
        for (core::TimelineRow& log : core::comparedRows(*survey, answer_->assessment->accounts)) {
            rows.push_back({std::move(log)});
        }
        auto* const replicas = new RangeRows(nullptr);
        replicas->setRows(std::move(rows));
        return withSectionMargins(replicas);
    }

    const core::ReplicaAccount* const replica = harmedOffsetsOf(*answer_, problem).replica;
    if (replica == nullptr) {
        return nullptr;
    }
    if (segmentsOf_ != replica->name) {
        segmentsOf_ = replica->name;
        segments_.clear();
    }
    if (segments_.empty()) {
        emit segmentsWanted(replica->name);
    }
    strip_ = new SegmentStrip(nullptr);
    fillStrip();
    return strip_;
}

void AnswerPane::setSegments(const std::string& dir, std::vector<core::Segment> segments)
{
    if (dir == segmentsOf_) {
        segments_ = std::move(segments);
        fillStrip();
    }
}

void AnswerPane::fillStrip()
{
    const HarmedOffsets harmed =
        selectedProblem() != nullptr ? harmedOffsetsOf(*answer_, *selectedProblem()) : HarmedOffsets();
    if (strip_ != nullptr && harmed.replica != nullptr) {
        StripContent content =
            stripOfReplica(harmed.offsets, segments_, *harmed.replica, answer_->assessment->verdict.affected());
        // Records that only a wrong index endangers are in no list, but the picture must still show where they are.
        if (std::vector<StripPart>& parts = content.rows.front().parts; parts.empty()) {
            parts.push_back({.offsets = harmed.offsets,
                             .look = lookOf(selectedProblem()->first.severity),
                             .label = rangeText(harmed.offsets.from.value, harmed.offsets.to.value)});
        }
        strip_->setContent(std::move(content));
    }
}

std::vector<core::Step> AnswerPane::shownSteps() const
{
    std::vector<core::Step> steps = inScope_.steps;
    if (problems_.empty() && hasOpenFollowUps(*answer_->assessment)) { // those of a note are folded with it
        std::erase_if(steps, [](const core::Step& step) { return !step.incidents.empty(); });
    }
    if (steps.size() > kMostStepsOfAllProblems && selected_ && !inScope_.stepsAreForOrigin) {
        std::erase_if(steps, [this](const core::Step& step) {
            return !step.incidents.empty() && std::ranges::count(step.incidents, selected_->index) == 0;
        });
    }
    return steps;
}

/// A pasted line is the user's question, so its answer comes first. Those of the server logs follow the steps.
std::vector<Section> AnswerPane::answerSections(bool pasted)
{
    const auto revealInCase = [this](std::size_t incident) {
        if (!reveal(incident)) {
            wantedIncident_ = incident;
            emit wholeCaseWanted();
        }
    };

    std::vector<Section> sections;
    for (const core::LogAnswer& line : core::shownAnswers(answer_->assessment->answers)) {
        if (line.pasted != pasted) {
            continue;
        }
        Section& section = sections.emplace_back(logAnswerSection(*answer_, line, revealInCase));
        if (section.link.text.isEmpty()) {
            section.link = {"answer.why", tr("Why"), [this, topic = section.helpTopic] { showHelp(this, topic); }};
        }
    }
    return sections;
}

std::vector<Section> AnswerPane::otherSections()
{
    if (answer_->assessment == nullptr) {
        return {};
    }

    std::vector<Section> sections{stepSection(*answer_, shownSteps()), permissionSection(*answer_)};
    if (!answer_->hasSteps && !problems_.empty()) {
        sections.emplace_back().add(tr("Simulating the repairs…"), SectionLine::Style::Quiet);
    }
    std::ranges::move(answerSections(/*pasted=*/false), std::back_inserter(sections));
    sections.insert(sections.end(), {followUpSection(*answer_), deletionSection(*answer_), requestSection(*answer_)});
    return sections;
}

/// Without a problem, the events can only explain a note, or tell what the check could not see.
Section AnswerPane::eventSection() const
{
    const bool leavesDoubt =
        leadingNote_ != nullptr || !answer_->assessment->verdict.complete || answer_->map->replicas.empty();
    const core::CaseIncident* const problem = answer_->map->replicas.empty() ? nullptr : selectedProblem();
    QWidget* const events = problem != nullptr || leavesDoubt ? newLogEvents(*answer_, problem) : nullptr;
    if (events == nullptr) {
        return {};
    }
    return {.title = events->accessibleName(), .picture = withSectionMargins(events)};
}

void AnswerPane::showSizes()
{
    const SharedAssessment& assessment = answer_->assessment;
    bool shown = !answer_->worstSoFar && showsSizes(); // so that a reload does not make the pane flicker
    if (assessment != nullptr) {
        shown = problems_.empty() || hasFullDisk(*assessment);
    }
    shown = (shown || wantsSizes_) && !answer_->map->replicas.empty();

    disks_->setVisible(shown);
    treemap_->setVisible(shown);
}

void AnswerPane::showNote()
{
    const bool isUnfolded = fold_->isChecked() && !notes_.empty();
    noteArea_->setVisible(isUnfolded);
    if (!isUnfolded) {
        noteArea_->column().setSections({});
        return;
    }

    noteList_->setCurrentRow(std::max(0, noteList_->currentRow()));
    const core::CaseIncident& note = *notes_.at(static_cast<std::size_t>(noteList_->currentRow()));
    const Section explained = incidentSection(*answer_, note, {.listsFindings = listsFindings_});
    setHelpTopic(noteArea_, explained.helpTopic);
    noteArea_->column().setSections({explained, stepSection(*answer_, core::stepsToOffer(*answer_->assessment, note))});
}

bool AnswerPane::reveal(std::size_t incident)
{
    if (std::ranges::count(problems_, incident, &core::CaseIncident::index) == 0) {
        return false;
    }
    if (!selected_ || selected_->index != incident) {
        isTableUnfolded_ = isTableUnfolded_ || std::ranges::count(incidentOfRow_, incident) == 0;
        wantedIncident_ = incident;
        listProblems({});
        showProblem();
    }
    keepsSizesInView_ = false;
    area_->verticalScrollBar()->setValue(problemList_->isTable() ? problem_->y() : listPlace_->y());
    return true;
}

void AnswerPane::revealSizes()
{
    wantsSizes_ = true;
    if (answer_) {
        showSizes();
    }
    keepsSizesInView_ = true;
    followSizes();
}

/// The sizes move down while the answer above them is filled in.
void AnswerPane::followSizes()
{
    if (keepsSizesInView_) {
        area_->verticalScrollBar()->setValue(disks_->y());
    }
}

void AnswerPane::scrollToTop()
{
    keepsSizesInView_ = false;
    area_->verticalScrollBar()->setValue(0);
}

const SectionOffer* AnswerPane::wayToProblem() const
{
    if (selectedProblem() == nullptr || problem_->sections().empty()) {
        return nullptr;
    }
    const Section& section = problem_->sections().front();
    if (!section.link.text.isEmpty()) {
        return &section.link;
    }
    return section.rareOffers.empty() ? nullptr : &section.rareOffers.front();
}

void AnswerPane::addRareActions(QMenu& menu)
{
    if (const core::CaseIncident* const incident = selectedProblem() != nullptr ? selectedProblem() : leadingNote_) {
        const QString topic = QString::fromStdString(answer_->causeOf(*incident).id);
        menu.addAction(tr("Explain"), this, [this, topic] { showHelp(this, topic); });

        QAction* const findings = addSwitch(menu, tr("List All Findings"), listsFindings_, this, [this](bool isOn) {
            listsFindings_ = isOn;
            showProblem();
            showNote();
        });
        findings->setObjectName(QStringLiteral("incident.findings"));
    }

    for (const SectionColumn* const column : {problem_, others_, &noteArea_->column()}) {
        for (const Section& section : column->sections()) {
            for (const SectionOffer& offer : section.rareOffers) {
                menu.addAction(QString(offer.text).replace(u'&', QStringLiteral("&&")), this, offer.run)
                    ->setObjectName(offer.name);
            }
        }
    }
}

} // namespace ui
