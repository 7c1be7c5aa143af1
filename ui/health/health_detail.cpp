#include "ui/health/health_detail.h"

#include <QAction>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QStackedWidget>

#include <string_view>

#include "core/fetch/effect_text.h"
#include "core/format/batch_layout.h"
#include "core/health/check.h"
#include "core/health/consumer_effects.h"
#include "core/health/model/step.h"
#include "ui/bytes/byte_rows_page.h"
#include "ui/details/absence_panel.h"
#include "ui/document/document.h"
#include "ui/document/file_marks.h"
#include "ui/document/health_words.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/offered_steps.h"
#include "ui/document/range_cause.h"
#include "ui/document/selection.h"
#include "ui/document/shown_account.h"
#include "ui/document/start_words.h"
#include "ui/health/place_picture.h"
#include "ui/health/problem_row.h"
#include "ui/log/record_actions.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/harm_paint.h"
#include "ui/look/help_topic.h"
#include "ui/look/icons.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/partitions/step_list.h"

namespace ui {

namespace {

constexpr int kDetailMargin = 22;
constexpr int kLeastHeightWithRows = 190;

int lessonOf(const core::Finding& finding)
{
    const core::CheckRow* const row = core::findRow(finding.id);
    return row != nullptr ? row->lesson : 0;
}

QScrollArea* scrolledColumn(QWidget* parent, const std::vector<BoxItem>& items, int bottom)
{
    auto* const body = new QWidget;
    layColumn(body, items, {scaled(kDetailMargin), scaled(14), scaled(14), bottom}, scaled(10))->addStretch();
    QScrollArea* const area = newScrollArea(parent, body);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->viewport()->setAutoFillBackground(false);
    body->setAutoFillBackground(false); // setWidget() turned it on
    return area;
}

/// Why the right length is certain. Empty for any other mark.
QString lengthStory(const core::MarkedPlace& place)
{
    const core::Mark& mark = place.mark;
    const auto count = std::ranges::find(place.cells, &core::specOf(core::kBatchV2, "recordsCount"),
                                         [](const core::PlaceCell& cell) { return cell.field.spec; });
    const auto* const records = count == place.cells.end() ? nullptr : std::get_if<std::int64_t>(&count->field.value);
    if (mark.field != &core::specOf(core::kBatchV2, "batchLength") || !mark.right || !mark.stored || !records) {
        return {};
    }
    const std::int64_t surplus = *mark.stored - *mark.right;
    const QString seems =
        *mark.stored < 0 ? FindingDetail::tr("The length is negative.")
        : surplus > 0    ? FindingDetail::tr("The stored batch length is %1 bytes too large.").arg(formatCount(surplus))
                      : FindingDetail::tr("The stored batch length is %1 bytes too small.").arg(formatCount(-surplus));
    return paragraphOf(
        {seems, FindingDetail::tr("With a length of %1, the CRC matches, so all %Ln record(s) are intact.", nullptr,
                                  pluralCount(static_cast<std::uint64_t>(*records)))
                    .arg(formatCount(*mark.right))});
}

/// Whether the simulated startup succeeds before any step that loses records.
bool outageEndsWithoutLoss(const core::Assessment& assessment)
{
    const auto decisive = std::ranges::find_if(
        assessment.steps, [](const core::Step& step) { return step.endsOutage || !step.loses.empty(); });
    return decisive != assessment.steps.end() && decisive->repair != nullptr && decisive->loses.empty();
}

} // namespace

FindingDetail::FindingDetail(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , header_(new PanelHeader(this))
    , where_(new ElidedLabel(header_))
    , stepper_(new Stepper(header_))
    , details_(newButton(header_, "health.details", [this] { refresh(); }))
    , copy_(newButton(header_, "health.copy",
                      [this] { context_.actions.action(QStringLiteral("edit.copyPicture"))->trigger(); }))
    , headline_(plainLabel({}, this))
    , sentence_(plainLabel({}, this))
    , effects_(plainLabel({}, this))
    , fix_(plainLabel({}, this))
    , rebuild_(newButton(this, "health.rebuild", [this] { emit rebuildWanted(); }))
    , plan_(newButton(this, "health.plan", [this] { emit planWanted(); }))
    , command_(newButton(this, "health.command", [this] { copyText(commandOf(*finding_)); }))
    , replica_(newButton(this, "health.replica", [this] { askForReplica(context_); }))
    , records_(newButton(this, "health.records", [this] { emit recordsWanted(); }))
    , export_(newButton(this, "health.export", [this] { emit exportWanted(); }))
    , bytes_(newButton(this, "health.bytes", [this] { emit bytesWanted(); }))
    , explain_(newButton(this, "health.explain", [this] { showHelp(this, helpTopicOf(this)); }))
    , picture_(new PlacePicture(this))
    , facts_(new FactList(this))
    , lesson_(newButton(this, "", [this] { showHelp(this, QStringLiteral("lesson:%1").arg(lessonOf(*finding_))); }))
    , side_(new QStackedWidget(this))
    , absence_(new AbsencePanel(context, this))
    , body_(new QStackedWidget(this))
{
    setObjectName(QStringLiteral("health.detail"));
    header_->add(where_, 1);
    header_->add(stepper_);
    header_->add(records_);
    header_->add(export_);
    header_->add(details_);
    header_->add(copy_);
    details_->setCheckable(true);
    factsPage_ = scrolledColumn(this, {facts_, {lesson_, 0, Qt::AlignLeading}}, scaled(10));
    side_->addWidget(picture_);
    side_->addWidget(factsPage_);
    auto* const words = new QWidget(this);
    buttons_ = layRow(nullptr, {rebuild_, plan_, command_, replica_, bytes_, explain_, boxStretch()},
                      {scaled(kDetailMargin), scaled(10), scaled(8), scaled(12)}, 8);
    sentences_ = scrolledColumn(this, {headline_, sentence_, effects_, fix_}, 0);
    words_ = layColumn(words, {{sentences_, 1}, buttons_}, {0, 0, 1, 1});
    words_->setAlignment(buttons_, Qt::AlignTop);
    setGround(words, Tint::Base, Qt::RightEdge | Qt::BottomEdge);
    auto* const both = new QWidget(this);
    both_ = layRow(both, {{words, 3}, {side_, 7}});
    body_->addWidget(both);
    body_->addWidget(absence_);
    layColumn(this, {header_, {body_, 1}});
    rebuild_->setProperty("primary", true);
    connect(stepper_, &Stepper::stepped, this, &FindingDetail::placeWanted);
    connect(&ShownAccount::of(context.document), &ShownAccount::changed, this, &FindingDetail::refresh);
    connect(&context.document, &Document::assessed, this, &FindingDetail::refresh);
    connect(&context.document, &Document::stageChanged, this, &FindingDetail::refresh);
    connect(picture_, &PlacePicture::bytesChosen, this, [this](quint64 pos, quint64 length) {
        const core::MarkedPlace& place = picture_->place();
        context_.selection.select({.dir = decodedName(finding_->dir),
                                   .file = decodedName(finding_->file),
                                   .segment = finding_->segment,
                                   .pos = pos,
                                   .length = length,
                                   .decompressed = place.isDecompressed,
                                   .batch = place.isDecompressed ? std::optional(place.pos) : std::nullopt});
        context_.pages.show(QStringLiteral("bytes"));
    });
    refresh();
    onRestyle(this, [this] {
        listedIncident_.reset();
        refresh();
    });
    onEvent(this, {QEvent::Resize}, [this] { refresh(); });
    setGround(this, Tint::Base);
}

void FindingDetail::setFinding(const FindingModel& model, const QModelIndex& index, const QString& steps,
                               const Offers& offers)
{
    const std::shared_ptr<const core::Finding> before = std::exchange(finding_, model.finding(index));
    const bool moved = std::exchange(place_, model.place(index)) != place_ || before != finding_;
    if (!moved && steps_ == steps && offers_ == offers) {
        return;
    }
    steps_ = steps;
    offers_ = offers;
    incident_ = model.explanation(index);
    if (moved) {
        // While a check runs, the same finding arrives again and again, and its picture must not blink.
        const bool same = before != nullptr && finding_ != nullptr && before->id == finding_->id &&
                          before->file == finding_->file &&
                          core::placeAt(*finding_, picture_->place().mark.pos) == place_;
        if (!same) {
            picture_->setPlace({});
        }
        readPlace();
    }
    refresh();
}

void FindingDetail::readPlace()
{
    reading_ = finding_ != nullptr && place_ < finding_->places.size() && !finding_->has(core::Trait::ReadError) &&
               context_.document.hasGlance();
    if (reading_) {
        context_.document.run<core::MarkedPlace>(
            this, QStringLiteral("place"), QString(),
            [directory = context_.document.glance().opened.directory, finding = finding_, place = place_](
                const core::RunContext& run) { return core::readMarkedPlace(*directory, *finding, place, run); },
            [this, finding = finding_](const core::Result<core::MarkedPlace>& read) {
                if (finding == finding_) { // a file that can't be read leaves the facts
                    reading_ = false;
                    picture_->setPlace(read ? read.value() : core::MarkedPlace());
                    refresh();
                    emit loadedChanged();
                }
            });
    }
    emit loadedChanged();
}

bool FindingDetail::isLoaded() const
{
    return !reading_ && (rows_ == nullptr || rows_->isLoaded());
}

/// A value that is proved has its close-up instead, and foreign text its lines.
bool FindingDetail::showsRows() const
{
    const core::Finding& finding = *finding_;
    if (!finding.has(core::Trait::CorruptLog | core::Trait::WrongCrc) || place_ >= finding.places.size() ||
        !finding.segment || !ByteRowsPage::canShow(selectionOf(finding, place_), context_.document)) {
        return false;
    }
    const core::Mark mark = core::markOf(finding, place_);
    return !mark.right && !mark.flippedBit && picture_->place().form != core::MarkedPlace::Form::Lines;
}

QWidget* FindingDetail::rowsAt(const core::Finding& finding, const core::AccountRange* range)
{
    if (rows_ == nullptr) {
        rows_ = new ByteRowsPage(context_, this);
        rows_->setObjectName(QStringLiteral("health.rows"));
        side_->addWidget(rows_);
        connect(rows_, &View::loadedChanged, this, &FindingDetail::loadedChanged);
        connect(rows_, &ByteRowsPage::exportWanted, new RecordActions(context_, this), &RecordActions::exportReadable);
    }
    const core::ConsumerEffects effects = effectsInRange(finding, range);
    const core::FetchEffect* const met = core::effectOnArrival(effects);
    rows_->setFault({.place = {*finding.segment, finding.places[place_].filePos},
                     .finding = QString::fromStdString(finding.id),
                     .stopsConsumers = met != nullptr && met->kind != core::FetchEffect::Kind::Skips});
    return rows_;
}

/// Unreadable bytes have no picture, and no plan that would lead through their steps. So those stand beside the words.
/// Null for any other finding, and until the steps are known.
QWidget* FindingDetail::stepsOf(const core::Finding& finding)
{
    const SharedAssessment checked = context_.document.assessment();
    if (checked == nullptr || !finding.has(core::Trait::ReadError)) {
        return nullptr;
    }
    const auto isIt = [&](std::size_t i) {
        return checked->findings[i].id == finding.id && checked->findings[i].file == finding.file;
    };
    const auto incident = std::ranges::find_if(
        checked->incidents, [&](const core::CaseIncident& each) { return std::ranges::any_of(each.findings, isIt); });
    if (incident == checked->incidents.end() || incident->steps.empty()) {
        return nullptr;
    }

    if (listedIncident_.lock().get() != &*incident) {
        listedIncident_ = std::shared_ptr<const core::CaseIncident>(checked, &*incident);
        if (stepsPage_ != nullptr) {
            stepsPage_->deleteLater(); // one of its buttons may have led here
        }
        auto* const list = new StepList(context_, checked, stepsToOffer(*checked, *incident), &*incident, this);
        stepsPage_ = scrolledColumn(this, {list}, scaled(10));
        stepsPage_->setObjectName(QStringLiteral("health.steps"));
        side_->addWidget(stepsPage_);
    }
    return stepsPage_;
}

/// The rows need the whole width, so the words then stand above them, and take at most a third of the height.
void FindingDetail::arrangeWords(bool areAbove)
{
    both_->setDirection(areAbove ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    words_->setDirection(areAbove ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    QLayout* const column = sentences_->widget()->layout();
    column->setSpacing(scaled(areAbove ? 3 : 10));
    column->setContentsMargins(scaled(kDetailMargin), scaled(areAbove ? 8 : 14), scaled(14), scaled(areAbove ? 8 : 0));

    // If neither would be readable, the words get all the room. "Show in Bytes" still leads to the rows.
    const bool areAlone = areAbove && height() < scaled(kLeastHeightWithRows) && !details_->isChecked();
    side_->setHidden(areAlone);

    QWidget* const words = words_->parentWidget();
    if (areAbove && !areAlone) {
        const int needed = column->heightForWidth(width() - buttons_->sizeHint().width() - 1) + 1;
        words->setFixedHeight(std::max(std::min(needed, height() / 3), buttons_->sizeHint().height()));
    } else {
        words->setMinimumHeight(0);
        words->setMaximumHeight(QWIDGETSIZE_MAX);
    }
}

void FindingDetail::enter()
{
    for (QPushButton* button : {plan_, command_, replica_, bytes_, explain_, records_, details_}) {
        if (button->isVisible() && button->isEnabled()) {
            window()->setAttribute(Qt::WA_KeyboardFocusChange); // or the style would draw no focus
            button->setFocus(Qt::TabFocusReason);
            return;
        }
    }
}

QString FindingDetail::fixOf(const core::Finding& finding) const
{
    const bool another = incident_.fix != nullptr && !incident_.fix->repair.how.empty();
    const bool isGeneral = steps_.isEmpty() || finding.has(core::Trait::ReadError); // see stepsOf()
    return isGeneral ? localized((another ? *incident_.fix : finding).repair.how) : steps_;
}

FactList::Facts FindingDetail::factsOf(const core::Finding& finding) const
{
    const bool isEffect = incident_.cause != nullptr && incident_.cause != finding_;
    const QString own = localized(finding.repair.how);
    const QString all = formatCount(finding.count);
    FactList::Facts facts{
        {tr("Finding"), lengthStory(picture_->place()).isEmpty() ? QString() : localized(finding.sentence)},
        {tr("Likely cause"), localized(isEffect ? incident_.cause->sentence : finding.cause)},
        {tr("Broker"), localized(finding.broker)},
        {tr("Consumers"), localized(core::consumersText(finding))},
        {tr("For this file"), fixOf(finding).contains(own) ? QString() : own},
        {tr("Command"), commandOf(finding)},
        {tr("Cost"), steps_.isEmpty() ? localized(finding.repair.loses) : QString()}};
    if (finding.count > 1) {
        facts.emplace_back(
            tr("Occurrences"),
            finding.count > finding.places.size()
                ? tr("%1 in total, of which %2 can be viewed").arg(all, formatCount(finding.places.size()))
                : tr("%1 in total").arg(all));
    }
    facts.emplace_back(tr("Location"), fullPlace(finding, place_));
    facts.emplace_back(tr("Finding id"), QString::fromStdString(finding.id));
    if (place_ > 0) { // a finding keeps the evidence of its first place only
        facts.emplace_back(tr("Details"), tr("Only occurrence 1 has further facts."));
        return facts;
    }
    for (const core::Evidence& evidence : core::labelledEvidence(finding)) {
        if (std::string_view(evidence.key) != "command") {
            facts.emplace_back(localized(evidence.label), localized(evidence.value));
        }
    }
    return facts;
}

void FindingDetail::showWords(const core::Finding& finding, const core::AccountRange* range)
{
    const core::Mark& mark = picture_->place().mark;
    const core::PlaceCell* const cell = picture_->place().markedCell();
    QString headline = titleOf(finding);
    if (mark.field != nullptr && mark.stored && mark.right) {
        headline = tr("%1 is %2,\nshould be %3.")
                       .arg(QLatin1String(mark.field->name), markValueText(*mark.field, *mark.stored),
                            markValueText(*mark.field, *mark.right));
    } else if (mark.flippedBit && cell != nullptr) {
        headline = tr("One bit is flipped in the %1 field.").arg(QLatin1String(cell->field.spec->name));
    }
    const QString story = lengthStory(picture_->place());
    // Above the rows, the words have only a part of the height.
    const bool areAbove = showsRows();
    const int room = (height() - header_->sizeHint().height()) * (areAbove ? 2 : 3) / 3;
    headline_->setFont(explainingFont(headlineFont(), room));
    sentence_->setFont(explainingFont(bodyFont(), room));

    QString found = story.isEmpty() ? localized(finding.sentence) : story;
    const int line = width() - buttons_->sizeHint().width() - 2 * scaled(kDetailMargin);
    if (areAbove && headline_->fontMetrics().horizontalAdvance(found) <= line) {
        headline = std::exchange(found, {});
    }
    const QString effects = finding.has(core::Trait::CorruptLog)
                                ? paragraphOf(localizedAll(core::effectSentences(effectsInRange(finding, range))))
                                : localized(core::consumersText(finding));
    headline_->setText(headline);
    sentence_->setText(paragraphOf({found, areAbove ? effects : QString()}));
    sentence_->setVisible(!sentence_->text().isEmpty());
    effects_->setFont(sentence_->font());
    effects_->setText(effects);
    effects_->setVisible(!areAbove && !effects.isEmpty());

    const QString cost = steps_.isEmpty() && !finding.repair.loses.empty()
                             ? localized(core::lossSentence(finding.repair.loses))
                             : QString();
    QStringList advice{fixOf(finding), cost};
    if (areAbove && !finding.repair.loses.empty()) {
        advice.prepend(tr("Export any readable records first."));
        const SharedAssessment checked = context_.document.assessment();
        if (finding.effect == core::BrokerEffect::WillNotStart && checked != nullptr &&
            outageEndsWithoutLoss(*checked)) {
            advice << tr("The plan's lossless repair alone ends the outage.");
        }
    }
    if (range != nullptr && range->correctable && mark.flippedBit) { // the finding's own advice fits any CRC mismatch
        advice = {tr("Restoring this bit makes the CRC match, and nothing is lost.")};
    }
    advice << (steps_.isEmpty() ? offers_.obstacle : QString()); // the steps name it too
    fix_->setText(paragraphOf(advice));
    setQuiet(fix_, explainingFont(bodyFont(), room));
}

void FindingDetail::showButtons(const core::Finding& finding, const core::AccountRange* range)
{
    const bool hasRecords = place_ < finding.places.size() && finding.places[place_].offset;
    offerButton(rebuild_, offers_.rebuild ? tr("Rebuild now") : QString());
    rebuild_->setIcon(icon(QStringLiteral("wrench"), Tint::OnAccent));
    rebuild_->setToolTip(
        tr("Rebuilds the indexes that have this problem. No .log file is changed, and the rebuild can be undone."));
    offerButton(plan_, offers_.plan ? tr("Show plan") : QString());
    offerButton(command_, commandOf(finding).isEmpty() ? QString() : tr("Copy command"));
    const bool isLoss = needsReplica(finding) || (incident_.fix != nullptr && needsReplica(*incident_.fix));
    offerButton(replica_,
                range != nullptr && needsReplica(*range) && isLoss ? addCopyLabel(context_.document) : QString());
    const bool hasBytes = showsRows() || (hasRecords && finding.has(core::Trait::ReadError));
    offerButton(records_, offers_.records || hasRecords || range != nullptr ? tr("Show records") : QString());
    offerButton(export_, offers_.records ? tr("Export…") : QString());
    export_->setIcon(icon(QStringLiteral("export")));
    offerButton(bytes_, hasBytes ? tr("Show in Bytes") : QString());
    offerButton(copy_, tr("Copy picture"));
    copy_->setIcon(icon(QStringLiteral("copy")));
    offerButton(explain_, tr("Explain"));
    const int lesson = lessonOf(finding);
    offerButton(lesson_, lesson > 0 ? tr("See it happen in lesson %1").arg(lesson) : QString());

    // The buttons come together, or "Rebuild now" would take the place of one that the user is about to click.
    if (!context_.document.isAssessed()) {
        for (QWidget* const button : {rebuild_, plan_, command_, replica_, bytes_, explain_, lesson_}) {
            button->hide();
        }
    }
    stepper_->setVisible(finding.places.size() > 1);
    stepper_->setTexts(tr("Occurrence %1 of %2").arg(formatCount(place_ + 1), formatCount(finding.places.size())),
                       tr("Previous occurrence"), tr("Next occurrence"));
    stepper_->setAvailable(place_ > 0, place_ + 1 < finding.places.size());
}

void FindingDetail::refresh()
{
    body_->setVisible(finding_ != nullptr);
    if (finding_ == nullptr) {
        setAccessibleName(tr("No finding selected"));
        return;
    }
    const core::Finding& finding = *finding_;
    const core::MarkedPlace& place = picture_->place();
    const core::AccountRange* const range =
        harmedRange(finding, place_, ShownAccount::of(context_.document).account().get());
    const bool isAbsent = range != nullptr && !core::harmOfBytes(range->state) &&
                          !finding.has(core::Trait::CorruptLog | core::Trait::CorruptHeader);
    const bool hasRows = showsRows();
    const bool isPictured = !isAbsent && (hasRows || reading_ || !place.cells.empty());
    showButtons(finding, range);
    buttons_->invalidate(); // the words are fitted beside them
    showWords(finding, range);
    arrangeWords(hasRows);
    facts_->setFacts(factsOf(finding));
    if (isAbsent) {
        absence_->setAdvice(fixOf(finding));
        absence_->setOffset(range->offsets.from);
    }
    const QString file = escapedName(finding.file.empty() ? finding.dir : finding.file);
    if (isAbsent) {
        header_->setTitle(
            tr("Where are offsets %1?").arg(rangeText(range->offsets.from.value, range->offsets.to.value)));
        where_->setText({});
    } else if (hasRows) {
        header_->setTitle(tr("Corrupt bytes"));
        where_->setText(tr("%1 · position %2").arg(file, formatCount(finding.places[place_].filePos)));
    } else {
        header_->setTitle(isPictured ? localized(place.title) : tr("Finding"));
        where_->setText(place.cells.empty() ? file : tr("%1 · position %2").arg(file, formatCount(place.pos)));
    }
    setQuiet(where_, bodyFont());
    QWidget* const steps = stepsOf(finding);
    offerButton(details_, isAbsent || isPictured || steps != nullptr ? tr("All facts") : QString());
    if (context_.document.stage() != Document::Stage::Ready) { // the list above still grows, and would move them
        for (QWidget* const button : {records_, export_, details_, copy_}) {
            button->hide();
        }
    }
    QWidget* const pictured = hasRows ? rowsAt(finding, range) : picture_;
    QWidget* const beside = isPictured ? pictured : steps;
    side_->setCurrentWidget(beside != nullptr && !details_->isChecked() ? beside : factsPage_);
    body_->setCurrentIndex(isAbsent && !details_->isChecked() ? 1 : 0);
    //: the detail of a finding, as a screen reader speaks it
    setAccessibleName(tr("Detail: %1").arg(headline(finding)));
}

} // namespace ui
