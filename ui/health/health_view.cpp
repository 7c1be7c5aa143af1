#include "ui/health/health_view.h"

#include <QStackedWidget>

#include <algorithm>

#include "core/diagnosis/follow_up/follow_up_words.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/preferences.h"
#include "ui/document/scan_words.h"
#include "ui/document/shown_account.h"
#include "ui/document/shown_affected.h"
#include "ui/document/start_words.h"
#include "ui/health/finding_detail.h"
#include "ui/health/format_line.h"
#include "ui/health/health_filter.h"
#include "ui/health/health_summary.h"
#include "ui/health/problem_pane.h"
#include "ui/jobs/free_later.h"
#include "ui/records/record_actions.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/fold_row.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/help_topic.h"
#include "ui/widgets/state_page.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kLateCheckMs = 500;
constexpr int kMostListedProblems = 4; // further ones scroll, as further notes do
constexpr int kLeastHeightOfColumns = 130;
constexpr int kLeastHeightAboveTargets = 230; // with less room, the panes scroll

// The share of the left column in the page's width, in percent.
constexpr int kShareBesidePicture = 35;
constexpr int kShareBesideRows = 28;
constexpr int kShareInSummary = 51;

} // namespace

HealthView::HealthView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , exports_(new RecordActions(context, this))
    , detail_(new FindingDetail(context, *exports_, this))
    , summary_(new HealthSummary(context, *exports_, this))
    , filter_(new HealthFilter(this))
    , problems_(new ProblemList(this))
    , columns_(new QWidget(this))
    , left_(new QStackedWidget(this))
    , right_(new QStackedWidget(this))
    , followUpsRow_(new FoldRow(this))
    , notesRow_(new FoldRow(this))
    , notes_(new ProblemList(this))
    , emptyPage_(new StatePage(this))
    , formats_(new FormatLine(context, this))
    , strip_(new Banner(this))
{
    setObjectName(QStringLiteral("health"));
    setFocusPolicy(Qt::ClickFocus); // for its keys, while it has no list
    layOut();
    connectDocument();
    connectLists();
    connectActions();
    takeFindings();

    afterRestyle(this, [this] {
        wordRows();
        showSpot(chosen_);
    });
    onEvent(this, {QEvent::Show}, [this] { setFocus(Qt::OtherFocusReason); });
}

HealthView::~HealthView()
{
    const std::size_t count = findings_->size();
    freeLater(std::move(findings_), count);
}

void HealthView::layOut()
{
    problems_->setObjectName(QStringLiteral("health.problems"));
    notes_->setObjectName(QStringLiteral("health.notes"));
    notesRow_->setObjectName(QStringLiteral("health.notesRow"));
    followUpsRow_->setObjectName(QStringLiteral("health.followUpsRow"));
    problems_->setMostRows(kMostListedProblems);
    notes_->setMostRows(kMostListedProblems);
    notes_->hideHeader();

    left_->addWidget(detail_->problemPane());
    left_->addWidget(summary_->leftColumn());
    right_->addWidget(detail_->placePane());
    right_->addWidget(summary_->rightColumn());
    auto* const leftColumn = new QWidget(columns_);
    layColumn(leftColumn, {{left_, 1}, followUpsRow_, notesRow_, notes_}, {0, 0, 1, 0});
    setGround(leftColumn, Tint::Base, Qt::RightEdge);
    left_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    leftColumn->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    right_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    layRow(columns_, {leftColumn, right_});

    auto* const all = new QWidget(this);
    all->setObjectName(QStringLiteral("health.detail"));
    layColumn(all, {{columns_, 1}, detail_->targetsPane()});
    panes_ = newScrollArea(this, all);
    panes_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    panes_->setFocusPolicy(Qt::NoFocus);

    layColumn(this, {filter_, problems_, {emptyPage_, 1}, {panes_, 1}, formats_, strip_});
}

void HealthView::connectDocument()
{
    Document& document = context_.document;
    connect(&document, &Document::glanceReady, this, [this] {
        hasSettled_ = false;
        followUpsRow_->setChecked(false);
        takeFindings();
    });
    connect(&context_.checks, &Checks::findingsChanged, this, &HealthView::takeFindings);
    connect(&ShownAccount::of(document), &ShownAccount::changed, this, &HealthView::wordRows);
    connect(&document, &Document::stageChanged, this, [this] {
        if (context_.document.stage() == Document::Stage::Checking && !lateTimer_.isActive()) {
            isLate_ = false;
            lateTimer_.start(kLateCheckMs);
        }
        showParts();
        emit loadedChanged();
    });
    connect(&context_.checks, &Checks::assessed, this, &View::loadedChanged);
    lateTimer_.setSingleShot(true);
    connect(&lateTimer_, &QTimer::timeout, this, [this] {
        isLate_ = true;
        showParts();
    });

    connect(&context_.selection, &SelectionModel::changed, this, [this](const Selection& now, QObject* origin) {
        if (const std::optional<FindingSpot> spot = origin != this ? spotOf(now) : std::nullopt) {
            showSpot(spot);
        }
    });
    connect(&context_.preferences, &Preferences::changed, this, &HealthView::arrangeRows);

    connect(detail_, &FindingDetail::changed, this, &HealthView::showParts);
    connect(summary_, &HealthSummary::changed, this, &HealthView::showParts);
    connect(detail_, &FindingDetail::loadedChanged, this, &View::loadedChanged);
    connect(summary_, &HealthSummary::loadedChanged, this, &View::loadedChanged);
    connect(formats_, &FormatLine::loadedChanged, this, &View::loadedChanged);
}

void HealthView::connectLists()
{
    connect(filter_, &HealthFilter::changed, this, &HealthView::arrangeRows);
    connect(filter_, &HealthFilter::finished, this, [this] {
        showParts();
        setFocus(Qt::OtherFocusReason);
    });

    connect(problems_, &ProblemList::rowChosen, this,
            [this](int row) { chooseSpot({rows_.problems.at(static_cast<std::size_t>(row)).findings.front()}); });
    connect(notes_, &ProblemList::rowChosen, this,
            [this](int row) { chooseSpot({rows_.notes.at(static_cast<std::size_t>(row))}); });

    connect(notesRow_, &FoldRow::toggled, this, [this](bool isUnfolded) {
        wordRows();
        const bool hidesChosen = !isUnfolded && chosen_ && rows_.noteRowOf(chosen_->finding) >= 0;
        showSpot(hidesChosen ? firstProblem() : chosen_);
    });
    connect(followUpsRow_, &FoldRow::toggled, this, [this](bool isUnfolded) {
        if (isUnfolded || !chosen_) {
            showSpot(isUnfolded ? std::nullopt : firstProblem());
        }
    });
}

bool HealthView::isLoaded() const
{
    const Document& document = context_.document;
    return (context_.checks.isAssessed() && detail_->isLoaded() && formats_->isLoaded() && summary_->isLoaded()) ||
           document.stage() == Document::Stage::Failed;
}

const core::Finding* HealthView::chosenFinding() const
{
    return detail_->choice().finding.get();
}

std::vector<core::Finding> HealthView::shownFindings() const
{
    std::vector<core::Finding> shown;
    for (const std::size_t number : rows_.listed()) {
        shown.push_back(findings_->at(number));
    }
    return shown;
}

void HealthView::takeFindings()
{
    const Document& document = context_.document;
    findings_ = std::make_shared<std::vector<core::Finding>>(context_.checks.findings());
    // Above a partition, the verdict is about other findings.
    incidents_ = document.isLogDir() ? std::vector<core::Incident>() : context_.checks.verdict().incidents;
    arrangeRows();
}

/// The chosen finding stays chosen for as long as it is listed.
void HealthView::arrangeRows()
{
    FindingFilter filter = filter_->filter();
    filter.normal = context_.preferences.showNormal();
    rows_ = arrangeFindings(*findings_, incidents_, filter);
    filter_->setCounts(rows_.listed().size(), findings_->size());

    std::optional<FindingSpot> spot = spotOf(context_.selection.current());
    const bool isFoldedAway =
        spot && rows_.noteRowOf(spot->finding) >= 0 && !notesRow_->isHidden() && !notesRow_->isChecked();
    if (isFoldedAway || followUpsRow_->isChecked()) {
        spot.reset();
    }
    if (const core::Finding* const before = chosenFinding(); !spot && before != nullptr) {
        if (const std::optional<std::size_t> kept = numberOf(before->id, before->dir, before->file)) {
            spot = {*kept, chosen_->place < findings_->at(*kept).places.size() ? chosen_->place : 0};
        }
    }
    if (!spot && !followUpsRow_->isChecked()) {
        spot = firstProblem();
    }

    chosen_ = spot;
    wordRows();
    showSpot(spot);
    if (!filter.text.isEmpty() || filter.group) {
        notesRow_->setChecked(true);
    }
    context_.actions.refresh();
}

void HealthView::wordRows()
{
    const GroupBy by = filter_->filter().by;
    const std::shared_ptr<const core::Account> account = ShownAccount::of(context_.document).account();
    problems_->setRows(wordProblemRows(rows_, *findings_, account.get(), by));
    problems_->setRemark(by == GroupBy::File ? tr("by file") : QString());
    problems_->setCurrentRow(chosen_ ? rows_.problemRowOf(chosen_->finding) : -1);
    notes_->setRows(notesRow_->isChecked() ? wordNoteRows(rows_, *findings_) : std::vector<ProblemList::Row>());
    notes_->setCurrentRow(chosen_ && notesRow_->isChecked() ? rows_.noteRowOf(chosen_->finding) : -1);
}

/// Nothing if no such finding is listed.
std::optional<std::size_t> HealthView::numberOf(const std::string& id, const std::string& dir,
                                                const std::string& file) const
{
    for (const std::size_t number : rows_.listed()) {
        const core::Finding& finding = findings_->at(number);
        if (finding.id == id && finding.dir == dir && finding.file == file) {
            return number;
        }
    }
    return std::nullopt;
}

std::optional<FindingSpot> HealthView::spotOf(const Selection& selection) const
{
    if (selection.finding.isEmpty()) {
        return std::nullopt;
    }
    const std::optional<std::size_t> number =
        numberOf(selection.finding.toStdString(), encodedName(selection.dir), encodedName(selection.file));
    if (!number) {
        return std::nullopt;
    }
    return FindingSpot{*number, core::placeAt(findings_->at(*number), selection.pos).value_or(0)};
}

std::optional<FindingSpot> HealthView::firstProblem() const
{
    return rows_.problems.empty() ? std::nullopt : std::optional(FindingSpot{rows_.problems.front().findings.front()});
}

std::vector<FindingSpot> HealthView::spotsOfRow() const
{
    std::vector<FindingSpot> spots;
    for (const std::size_t number : chosen_ ? rows_.rowMatesOf(chosen_->finding) : std::vector<std::size_t>()) {
        const std::size_t places = std::max<std::size_t>(1, findings_->at(number).places.size());
        for (std::size_t place = 0; place < places; ++place) {
            spots.push_back({number, place});
        }
    }
    return spots;
}

void HealthView::showSpot(std::optional<FindingSpot> spot)
{
    chosen_ = spot;
    FindingDetail::Choice choice;
    if (spot) {
        const auto shared = [this](std::size_t number) {
            return std::shared_ptr<const core::Finding>(findings_, &findings_->at(number));
        };
        const auto incident = std::ranges::find_if(incidents_, [number = spot->finding](const core::Incident& each) {
            return each.cause == number || std::ranges::count(each.related, number) > 0;
        });
        const bool isAlone = incident == incidents_.end();
        choice = {.finding = shared(spot->finding),
                  .place = spot->place,
                  .cause = shared(isAlone ? spot->finding : incident->cause),
                  .fix = shared(isAlone ? spot->finding : incident->fix)};
    }
    setHelpTopic(this, spot ? QString::fromStdString(choice.finding->id) : QString());
    detail_->setChoice(std::move(choice));

    const int noteRow = spot ? rows_.noteRowOf(spot->finding) : -1;
    if (spot) {
        followUpsRow_->setChecked(false);
    }
    if (noteRow >= 0) {
        notesRow_->setChecked(true);
    }
    problems_->setCurrentRow(spot ? rows_.problemRowOf(spot->finding) : -1);
    notes_->setCurrentRow(noteRow);
    showParts();
}

void HealthView::chooseSpot(FindingSpot spot)
{
    showSpot(spot);
    context_.selection.select(selectionOf(findings_->at(spot.finding), spot.place, *findings_), this);
}

void HealthView::showParts()
{
    Document& document = context_.document;
    const bool hasProblem = !rows_.problems.empty();
    const SharedAssessment checked = context_.checks.assessment();
    const bool isAllClear = checked != nullptr && !checked->verdict.problem.severity && checked->followUps == nullptr;

    // The buttons wait for the end of the check, because the panes that come until then would move them.
    const bool arePanesKnown = detail_->isPlaceKnown() && !summary_->isReadingRepair();
    if (!hasSettled_ && document.stage() == Document::Stage::Ready && arePanesKnown) {
        hasSettled_ = true;
        if (!hasProblem && rows_.hasNotice && isAllClear) {
            notesRow_->setChecked(true);
        }
    }
    const std::vector<FindingSpot> spots = hasSettled_ ? spotsOfRow() : std::vector<FindingSpot>();
    detail_->problemPane()->setPlace(static_cast<std::size_t>(std::ranges::find(spots, chosen_) - spots.begin()),
                                     spots.size());
    notesRow_->setNoteCount(hasSettled_ ? rows_.notes.size() : 0);
    notes_->setVisible(!notesRow_->isHidden() && notesRow_->isChecked());
    const bool hasFollowUps = hasSettled_ && hasProblem && !ShownAffected::of(document).followUps().empty();
    followUpsRow_->setText(hasFollowUps ? localized(core::followUpTotal(ShownAffected::of(document).followUps()))
                                        : QString());
    followUpsRow_->setVisible(hasFollowUps);

    const bool listsProblems = rows_.problems.size() > 1 || (hasProblem && !filter_->isHidden());
    const bool hadFocus = hasFocus();
    problems_->setVisible(listsProblems);
    setFocusProxy(listsProblems ? problems_ : nullptr);
    if (hadFocus) {
        setFocus(Qt::OtherFocusReason);
    }

    const bool isFilteredOut = !filter_->isHidden() && !findings_->empty() && !hasProblem && rows_.notes.empty();
    const bool hasSummary = summary_->hasLeftColumn() && !isFilteredOut;
    const bool hasContent = chosen_ || hasSummary;
    left_->setCurrentWidget(chosen_ ? detail_->problemPane() : summary_->leftColumn());
    right_->setCurrentWidget(chosen_ ? detail_->placePane() : summary_->rightColumn());
    left_->setVisible(hasContent);
    right_->setVisible(chosen_ || (hasSummary && summary_->hasRightColumn()));
    emptyPage_->setVisible(!hasContent);
    emptyPage_->setState(isFilteredOut ? tr("No finding matches the filter.") : sentenceForEmptyPage(), {});
    panes_->setVisible(hasContent || !notesRow_->isHidden());

    int share = kShareInSummary;
    if (hasProblem && chosen_) {
        share = detail_->showsRows() ? kShareBesideRows : kShareBesidePicture;
    }
    auto* const row = static_cast<QBoxLayout*>(columns_->layout());
    row->setStretch(0, share);
    row->setStretch(1, 100 - share);
    left_->setMinimumHeight(scaled(kLeastHeightOfColumns));
    right_->setMinimumHeight(detail_->showsTargets() ? scaled(kLeastHeightAboveTargets) : 0);

    formats_->setWanted(isAllClear);
    showWhatIsUnknown();
}

QString HealthView::sentenceForEmptyPage() const
{
    const Document& document = context_.document;
    const SharedAssessment checked = context_.checks.assessment();
    if (document.stage() == Document::Stage::Checking && isLate_) {
        return tr("Nothing found so far.");
    }
    const bool isPassed = checked != nullptr && context_.checks.coverage().isComplete() && !checked->verdict.problem.severity;
    if (!isPassed || !summary_->isLoaded()) {
        return ScanWords::notChecked(document);
    }

    const auto segments = static_cast<int>(document.partition() != nullptr ? document.partition()->segments.size() : 0);
    const core::CheckScanned& scanned = checked->scanned;
    const QString read =
        scanned.records > 0
            ? tr("%Ln segment(s), %1 records read.", nullptr, segments).arg(formatCount(scanned.records))
            : tr("%Ln segment(s), %1 batches read.", nullptr, segments).arg(formatCount(scanned.batches));
    return findings_->empty() ? tr("No findings. %1").arg(read) : read;
}

void HealthView::showWhatIsUnknown()
{
    const Document& document = context_.document;
    const bool isReady = document.stage() == Document::Stage::Ready;
    // The window's own banner says what is not checked in a file that is read on its own.
    const bool isLoneFile = document.hasGlance() && !document.glance().opened.takenAs.empty() &&
                            !document.glance().opened.file.empty() && Checks::of(document).coverage().unreadable.empty();
    const bool hasGaps = isReady && document.partition() != nullptr && !Checks::of(document).verdict().complete && !isLoneFile;
    const bool hasFailed = hasGaps && !Checks::of(document).coverage().isComplete(); // otherwise reading again answers nothing

    Banner::Message unknown{.stays = true, .warning = hasFailed};
    if (hasGaps && ScanWords::notChecked(document).isEmpty()) { // the verdict bar tells of a stop
        constexpr std::size_t kMostListed = 10;
        const std::span gaps(Checks::of(document).verdict().notChecked);
        unknown.text = paragraphOf(localizedAll(gaps.first(std::min(gaps.size(), kMostListed))));
    }

    if (hasFailed) {
        unknown.button = tr("Try again");
        unknown.press = [&opened = context_.document] {
            if (isOnFailingDisk(opened)) {
                opened.reload(); // a check alone would not try the failed pages again
            } else {
                Checks::of(opened).start();
            }
        };
    }
    strip_->replace(std::move(unknown));
}

} // namespace ui
