// The pane of the place shows the first of these that applies:
//   - for absent offsets, the files that prove them;
//   - for corrupt bytes without a proven value, the rows of the Bytes mode;
//   - for anything else with a place in a file, its close-up;
//   - the steps, if some of them need a person;
//   - the facts of the finding.

#include "ui/health/finding_detail.h"

#include <QStackedWidget>

#include <algorithm>

#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/affected/harmed_offsets.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "core/remedy/repair/record_choice.h"
#include "core/storage/internal_topics/cluster_state.h"
#include "ui/bytes/byte_rows_page.h"
#include "ui/details/absence_panel.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/extract.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/document/shown_copies.h"
#include "ui/health/entry_targets_pane.h"
#include "ui/health/place_picture.h"
#include "ui/health/problem_pane.h"
#include "ui/overview/step_section.h"
#include "ui/records/record_actions.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

struct PlaceOfFinding {
    core::MarkedPlace marked = {};
    std::optional<core::EntryTargets> targets = {};
};

core::Result<PlaceOfFinding> readPlaceOfFinding(const core::Directory& directory, const core::Finding& finding,
                                                std::size_t place, const core::RunContext& context)
{
    ASSIGN_OR_RETURN(const core::MarkedPlace marked, core::readMarkedPlace(directory, finding, place, context));
    return PlaceOfFinding{marked, core::readEntryTargets(directory, finding, marked.mark, context)};
}

/// The incident of a problem, if no plan does all of its steps. Otherwise null.
const core::CaseIncident* incidentWithManualSteps(const ProblemFacts& facts)
{
    const core::CaseIncident* const incident = core::isProblem(facts.finding) ? facts.incident() : nullptr;
    if (incident == nullptr || core::awaitsAnswer(*facts.checked, facts.finding)) {
        return nullptr;
    }
    return std::ranges::any_of(incident->steps, needsPerson) ? incident : nullptr;
}

} // namespace

QString obstacleToRepair(const Document& document)
{
    const core::Opened& opened = document.glance().opened;
    if (!opened.directory->diskPath()) {
        return opened.archive != nullptr ? archiveRefusalText(opened)
                                         : FindingDetail::tr("Open the partition directory to repair it.");
    }
    return isOnFailingDisk(document) ? failingDiskText() : QString();
}

FindingDetail::FindingDetail(const ViewContext& context, RecordActions& exports, QWidget* page)
    : QObject(page)
    , context_(context)
    , exports_(exports)
    , words_(new ProblemPane(page))
    , place_(new QWidget(page))
    , placeHeader_(new SectionHeader(place_))
    , placeViews_(new QStackedWidget(place_))
    , picture_(new PlacePicture(place_))
    , absence_(new AbsencePanel(context, place_))
    , steps_(new SectionArea(place_))
    , facts_(new FactList(place_))
    , factsArea_(new SectionArea(place_, {withSectionMargins(facts_)}))
    , targetsPane_(new EntryTargetsPane(page))
{
    place_->setObjectName(QStringLiteral("health.placePane"));
    steps_->setObjectName(QStringLiteral("health.steps"));
    for (QWidget* const view : std::initializer_list<QWidget*>{picture_, absence_, steps_, factsArea_}) {
        placeViews_->addWidget(view);
    }
    placeViews_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    layColumn(place_, {placeHeader_, {placeViews_, 1}});
    targetsPane_->hide();

    connect(&ShownAccount::of(context.document), &ShownAccount::changed, this, &FindingDetail::refresh);
    connect(&ShownCopies::of(context.document), &ShownCopies::changed, this, &FindingDetail::refresh);
    connect(&context.checks, &Checks::assessed, this, &FindingDetail::refresh);
    connect(&context.document, &Document::stageChanged, this, &FindingDetail::refresh);
    connect(picture_, &PlacePicture::bytesChosen, this, &FindingDetail::showInBytes);
    afterRestyle(place_, [this] {
        listedIncident_.reset();
        refresh();
    });
}

QWidget* FindingDetail::targetsPane() const
{
    return targetsPane_;
}

void FindingDetail::setChoice(Choice choice)
{
    if (choice.finding == choice_.finding && choice.place == choice_.place) {
        return;
    }

    // While a check runs, the same finding arrives again and again, and its picture must not blink.
    const core::Finding* const before = choice_.finding.get();
    const core::Finding* const now = choice.finding.get();
    const bool isSamePlace = before != nullptr && now != nullptr && before->id == now->id && before->dir == now->dir &&
                             before->file == now->file &&
                             core::placeAt(*now, picture_->place().mark.pos) == choice.place;
    choice_ = std::move(choice);
    if (!isSamePlace) {
        picture_->setPlace({});
        targets_.reset();
    }

    readPlace();
    isPlaceKnown_ = !isReading_ || (isSamePlace && isPlaceKnown_);
    refresh();
    emit loadedChanged();
}

void FindingDetail::readPlace()
{
    const std::shared_ptr<const core::Finding> finding = choice_.finding;
    // Bytes that the disk can't read would show as zeros.
    isReading_ = finding != nullptr && choice_.place < finding->places.size() &&
                 !finding->has(core::Trait::ReadError) && context_.document.hasGlance();
    if (!isReading_) {
        return;
    }

    context_.jobs.run<PlaceOfFinding>(
        this, QStringLiteral("place"), QString(),
        [directory = context_.document.glance().opened.directory, finding, place = choice_.place](
            const core::RunContext& run) { return readPlaceOfFinding(*directory, *finding, place, run); },
        [this, finding](const core::Result<PlaceOfFinding>& read) {
            if (finding != choice_.finding) {
                return;
            }
            PlaceOfFinding place = read ? read.value() : PlaceOfFinding(); // a file that can't be read leaves the facts
            picture_->setPlace(std::move(place.marked));
            targets_ = std::move(place.targets);
            isReading_ = false;
            isPlaceKnown_ = true;
            refresh();
            emit loadedChanged();
        });
}

bool FindingDetail::isLoaded() const
{
    return !isReading_ && (rows_ == nullptr || rows_->isLoaded());
}

/// A value that is proved has its close-up instead, and foreign text its lines.
bool FindingDetail::showsRows() const
{
    const core::Finding* const finding = choice_.finding.get();
    if (finding == nullptr || !finding->has(core::Trait::CorruptLog | core::Trait::WrongCrc) ||
        choice_.place >= finding->places.size() || !finding->segment ||
        !ByteRowsPage::canShow(selectionOf(*finding, choice_.place), context_.document)) {
        return false;
    }
    const core::Mark mark = core::markOf(*finding, choice_.place);
    return !mark.right && !mark.flippedBit && picture_->place().form != core::MarkedPlace::Form::Lines;
}

void FindingDetail::setShowsFacts(bool shows)
{
    showsFacts_ = shows;
    refresh();
}

core::RecordChoice FindingDetail::records() const
{
    const SharedAssessment checked = context_.checks.assessment();
    const bool isSettled = choice_.finding != nullptr && checked != nullptr;
    return isSettled ? core::recordsOfProblem(*checked, *choice_.finding) : core::RecordChoice();
}

bool FindingDetail::needsAnotherCopy() const
{
    const std::shared_ptr<const core::Account> account = ShownAccount::of(context_.document).account();
    const core::AccountRange* const range = core::harmedRange(*choice_.finding, choice_.place, account.get());
    return range != nullptr && core::needsReplica(*range) &&
           (core::needsReplica(*choice_.finding) || core::needsReplica(*choice_.fix));
}

ProblemFacts FindingDetail::facts(const core::Assessment* checked, const core::Account* account) const
{
    const Document& document = context_.document;
    const std::optional<core::Offset> base = choice_.finding->segment;
    const core::Segment* const segment =
        base && document.partition() != nullptr ? document.partition()->segment(*base) : nullptr;
    return {.finding = *choice_.finding,
            .place = choice_.place,
            .marked = picture_->place(),
            .cause = *choice_.cause,
            .fix = *choice_.fix,
            .fixes = core::fixesOf(context_.checks.assessment().get()),
            .account = account,
            .checked = checked,
            .nextSegment = segment != nullptr ? segment->nextBase : std::nullopt,
            .isOnlyReplica = core::hasSingleReplica(document.cluster().get(), document.partition()),
            .obstacle = obstacleToRepair(document),
            .copy = ShownCopies::of(context_.document).copyAt(*choice_.finding, choice_.place)};
}

void FindingDetail::refresh()
{
    Document& document = context_.document;
    if (targets_) {
        targetsPane_->setTargets(*targets_);
    }
    targetsPane_->setVisible(targets_.has_value());
    if (choice_.finding == nullptr || !document.hasGlance()) {
        emit changed();
        return;
    }

    // The steps of an assessment are provisional until their rehearsal has ended.
    const SharedAssessment checked = context_.checks.isAssessed() ? context_.checks.assessment() : nullptr;
    const std::shared_ptr<const core::Account> account = ShownAccount::of(document).account();
    const ProblemFacts known = facts(checked.get(), account.get());
    const core::Finding& finding = known.finding;
    ProblemWords words = problemWords(known);

    const bool hasPicture = known.isAboutAbsence() || showsRows() || !isPlaceKnown_ || !known.marked.cells.empty();
    const core::CaseIncident* const withSteps = hasPicture || showsFacts_ ? nullptr : incidentWithManualSteps(known);
    if (withSteps != nullptr) {
        words.toDo.clear();
    }
    showPlace(known, words, withSteps);

    // The links wait until the words above them are complete.
    const bool namesOffset = known.place < finding.places.size() && finding.places[known.place].offset;
    const bool hasRecords = namesOffset || known.range() != nullptr || !records().offsets.empty();
    const bool isComplete = context_.checks.isAssessed() && isPlaceKnown_;
    const bool isInsideLog =
        finding.has(core::Trait::CorruptLog | core::Trait::WrongCrc) && !known.marked.cells.empty();
    words_->setContent({.isNote = !core::isProblem(finding),
                        .words = std::move(words),
                        .offersRecords = hasRecords && isComplete,
                        .offersBytes = isInsideLog && isComplete});
    emit changed();
}

void FindingDetail::showPlace(const ProblemFacts& facts, const ProblemWords& said, const core::CaseIncident* withSteps)
{
    const core::Finding& finding = facts.finding;
    const QString file = escapedName(finding.file.empty() ? finding.dir : finding.file);
    const auto show = [this](QWidget* view, const QString& title, const QString& remark) {
        placeHeader_->setTexts(title, remark);
        placeHeader_->setVisible(view != steps_); // they have their own
        placeViews_->setCurrentWidget(view);
        if (view == steps_ || view == factsArea_) {
            view->setAccessibleName(title);
        }
    };

    if (!showsFacts_ && facts.isAboutAbsence()) {
        const core::OffsetSpan offsets = facts.range()->offsets;
        absence_->setAdvice(localized(facts.fixes.fixOf(facts.fix).how));
        absence_->setOffset(offsets.from);
        show(absence_, tr("Where are offsets %1?").arg(rangeText(offsets.from.value, offsets.to.value)), {});
    } else if (!showsFacts_ && showsRows()) {
        show(rowsAt(facts), tr("Corrupt bytes"), {}); // the rows name their file
    } else if (!showsFacts_ && (!isPlaceKnown_ || !facts.marked.cells.empty())) {
        show(picture_, localized(facts.marked.title), file);
    } else if (withSteps != nullptr) {
        show(stepsOf(*withSteps), tr("What to do"), {});
    } else {
        facts_->setFacts(furtherFacts(facts, said));
        show(factsArea_, tr("Facts"), {});
    }
}

QWidget* FindingDetail::rowsAt(const ProblemFacts& facts)
{
    if (rows_ == nullptr) {
        rows_ = new ByteRowsPage(context_, place_);
        rows_->setObjectName(QStringLiteral("health.rows"));
        placeViews_->addWidget(rows_);
        connect(rows_, &View::loadedChanged, this, &FindingDetail::loadedChanged);
        connect(rows_, &ByteRowsPage::exportWanted, &exports_, &RecordActions::exportReadable);
    }

    const core::Finding& finding = facts.finding;
    const core::ConsumerEffects effects = facts.effectsHere();
    const core::FetchEffect* const met = core::effectOnArrival(effects);
    rows_->setFault({.place = {*finding.segment, finding.places[facts.place].filePos},
                     .finding = QString::fromStdString(finding.id),
                     .stopsConsumers = met != nullptr && met->kind != core::FetchEffect::Kind::Skips});
    return rows_;
}

QWidget* FindingDetail::stepsOf(const core::CaseIncident& incident)
{
    if (listedIncident_.lock().get() != &incident) {
        const SharedAssessment checked = context_.checks.assessment();
        listedIncident_ = std::shared_ptr<const core::CaseIncident>(checked, &incident);
        steps_->column().setSections(
            {stepSection(caseAnswerOf(context_, exports_), core::stepsToOffer(*checked, incident))});
    }
    return steps_;
}

void FindingDetail::showInBytes(quint64 pos, quint64 length)
{
    const bool isDecompressed = picture_->place().isDecompressed;
    context_.selection.select({.dir = decodedName(choice_.finding->dir),
                               .file = decodedName(choice_.finding->file),
                               .segment = choice_.finding->segment,
                               .pos = pos,
                               .length = length,
                               .decompressed = isDecompressed,
                               .batch = isDecompressed ? std::optional(picture_->place().pos) : std::nullopt});
    context_.pages.show(QStringLiteral("bytes"));
}

} // namespace ui
