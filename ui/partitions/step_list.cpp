// A step is one thing for the user to do: a text, and perhaps a command. Each gets a row with its number, perhaps a
// button that opens a repair plan, its text, perhaps a button for another page or a new check, and its command.
//
// The assessment is the whole answer of a check, and an incident is those of its findings that have one cause.
// `first.cause` and `first.fix` index the finding that explains the others and the one whose fix comes first. A step
// has `repair` if its command is `seglens repair`, and `loses` says what its command loses. It isShared() if it belongs
// to the whole procedure, such as stopping a broker. A copy is another replica's directory, to restore batches from.

#include "ui/partitions/step_list.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

#include "core/health/incident_text.h"
#include "core/health/model/listed_steps.h"
#include "core/health/model/step_command.h"
#include "core/io/path.h"
#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/selection.h"
#include "ui/document/verdict_words.h"
#include "ui/log/record_actions.h"
#include "ui/log/step_export.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/style_paint.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/sheets/sheet_parts.h"

namespace ui {

namespace {

constexpr int kWidestButtonBesideText = 220;

QLabel* stepNumber(const QString& number, QWidget* parent)
{
    const Tints tints = Tints::current();
    const int side = scaled(24);
    QPixmap disc(QSize(side, side) * parent->devicePixelRatioF());
    disc.setDevicePixelRatio(parent->devicePixelRatioF());
    disc.fill(Qt::transparent);
    QPainter painter(&disc);
    const QRectF box(0, 0, side, side);
    drawRounded(&painter, box, Qt::NoPen, tints.background(Look::Info), side / 2.0);
    drawElided(&painter, box, number, bold(secondaryFont()), tints.color(Tint::Text), Qt::AlignHCenter);
    painter.end();
    auto* const label = new QLabel(parent);
    label->setPixmap(disc);
    label->setAccessibleName(number);
    label->setFixedSize(side, scaled(28));
    return label;
}

QToolButton* copyButton(const std::string& command, QWidget* parent)
{
    QToolButton* const copy =
        newIconButton(parent, "copy", "step.copy", [command] { copyText(QString::fromStdString(command)); });
    copy->setAccessibleName(StepList::tr("Copy command"));
    copy->setToolTip(literalToolTip(copy->accessibleName() + u'\n' + QString::fromStdString(command)));
    return copy;
}

} // namespace

void visitAnd(const ViewContext& context, const std::string& dir, const QString& page, std::function<void()> next)
{
    Document& document = context.document;
    context.selection.visit(decodedName(dir), {}, page);
    QObject::connect(
        &document, &Document::glanceReady, &context.pages,
        [&document, dir, next = std::move(next)] {
            // glanceReady() follows every move, and the user may have gone elsewhere meanwhile.
            if (document.place() == decodedName(dir)) {
                next();
            }
        },
        Qt::SingleShotConnection);
}

bool isRoomy(const QWidget& widget)
{
    return widget.window()->width() >= scaled(1300);
}

QWidget* commandLine(const std::string& command, QWidget* parent)
{
    auto* const box = new SheetBox(core::SheetTone::Plain, parent);
    auto* const text = new ElidedLabel(box); // unlike a QLabel, it also wraps inside a long path
    text->setFont(fixedFont());
    text->setWrapping();
    text->setText(QString::fromStdString(command));
    layRow(box, {{text, 1}, {copyButton(command, box), 0, Qt::AlignTop}}, {scaled(8), 2, 2, 2}, kUsualSpacing);
    return box;
}

StepList::StepList(const ViewContext& context, SharedAssessment assessment, std::span<const core::Step> steps,
                   const core::CaseIncident* incident, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , assessment_(std::move(assessment))
    , incident_(incident)
{
    QBoxLayout* const column = layColumn(this, {}, {0, scaled(3), 0, 0}, scaled(8));
    // No repair can be planned in an archive or in memory, or while a broker runs on the files.
    if (context.document.isOnDisk() && !context.document.isLive()) {
        needy_ = partitionsNeedingReplica(*assessment_);
    }

    const core::StepListing listing = core::listingOf(steps);
    // The list of a single incident has no heading above it.
    if (incident != nullptr && !listing.condition.empty()) {
        addHeading(*column, listing.title());
    }
    if (!listing.setUp.empty()) {
        column->addWidget(plainLabel(localized(listing.setUp), this));
    }

    for (const core::ListedStep& listed : listing.steps) {
        if (!listed.heading.empty()) {
            addHeading(*column, listed.heading);
        }
        if (!listed.step().text.empty()) {
            QBoxLayout* const parts = layColumn(nullptr, {}, {}, scaled(4));
            QLabel* const number = stepNumber(QString::fromStdString(listed.number), this);
            column->addLayout(layRow(nullptr, {{number, 0, Qt::AlignTop}, {parts, 1}}, {}, scaled(12)));
            addStep(*parts, listed);
        }
    }
}

void StepList::addHeading(QBoxLayout& column, const core::Text& text)
{
    QLabel* const heading = plainLabel(localized(text), this);
    heading->setFont(bold(bodyFont()));
    column.addWidget(heading);
}

void StepList::addStep(QBoxLayout& column, const core::ListedStep& listed)
{
    const std::span<const core::Step> places = listed.places;
    const core::Step& step = places.front();
    QBoxLayout* const row = layRow(nullptr, {}, {}, scaled(8));
    column.addLayout(row);

    // In the list for several incidents, a step begins with its partition, unless its text names that already.
    QString text = localized(core::sentenceOf(step));
    if (const QString name = escapedName(core::lastName(step.partition));
        incident_ == nullptr && places.size() == 1 && !step.isShared() && !text.contains(name)) {
        text = localized(core::sentence(CORE_TEXT("core", "%1: %2"), {core::arg::path(core::lastName(step.partition)),
                                                                      core::arg::text(core::sentenceOf(step))}));
    }

    text = addPlanButton(*row, step, text);
    QLabel* const label = plainLabel(text, this);
    label->setContentsMargins(0, scaled(5), 0, scaled(4)); // its first line is beside the number
    label->setAlignment(Qt::AlignTop);

    // Beside a button with a whole sentence, the text would have room for a word or two in each line.
    const int buttonWidth = row->count() > 0 ? row->itemAt(0)->widget()->sizeHint().width() : 0;
    if (buttonWidth > scaled(kWidestButtonBesideText) && !text.isEmpty()) {
        label->setContentsMargins({});
        row->addStretch(1);
        column.addWidget(label);
    } else {
        row->addWidget(label, 1);
    }

    QPushButton* const helper = helperButton(step);
    if (helper != nullptr) {
        row->addWidget(helper, 0, Qt::AlignTop);
    }

    if (addExportButtons(column, places)) {
        return;
    }

    // If a button does what the command does, a copy button is enough. "Show records" does not count, because the
    // command exports the records byte for byte.
    const bool helperDoesIt = helper != nullptr && helper->objectName() != u"step.records";
    if (step.repair != nullptr || (restoresFromCopy(step) && !step.command.empty()) || helperDoesIt) {
        row->addWidget(copyButton(step.command, this), 0, Qt::AlignTop);
        return;
    }
    for (const core::Step& place : places) {
        if (const core::Text host = listed.labelOf(place); !host.empty()) {
            column.addWidget(plainLabel(localized(host), this));
        }
        if (!place.command.empty()) {
            column.addWidget(commandLine(place.command, this));
        }
    }
}

/// Adds a button in place of each command, if all of them are exports that the window can do.
bool StepList::addExportButtons(QBoxLayout& column, std::span<const core::Step> places)
{
    std::vector<StepExport> exports;
    for (const core::Step& place : places) {
        std::optional<StepExport> wanted = exportOfCommand(core::commandOfStep(place), context_.document);
        if (!wanted || assessment_->stepsAreForOrigin) {
            return false;
        }
        exports.push_back(std::move(*wanted));
    }

    auto* const actions = new RecordActions(context_, this);
    for (std::size_t i = 0; i < places.size(); ++i) {
        QPushButton* const button =
            newButton(this, "step.export", [actions, wanted = exports[i]] { actions->exportForStep(wanted); });
        button->setText(tr("Export…"));
        button->setIcon(icon(QStringLiteral("export")));
        auto* const name = new ElidedLabel(this);
        name->setText(shownName(exports[i].fileName) + QStringLiteral(".jsonl"));
        setQuiet(name, secondaryFont());
        column.addLayout(layRow(nullptr, {button, {name, 1}, copyButton(places[i].command, this)}, {}, scaled(8)));
    }
    return true; // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): `actions` has a parent
}

/// Adds a button that opens a plan, if the step has one. Returns the text that belongs beside it.
QString StepList::addPlanButton(QBoxLayout& row, const core::Step& step, const QString& text)
{
    const bool fromCopy = restoresFromCopy(step);
    if (fromCopy || leadsToReplica(step)) {
        // From here on, leadsToReplica() is false for this partition, so later advice does not repeat the button.
        needy_.erase(core::lastName(step.partition));
        row.addWidget(planButton(step, tr("Add a replica…")), 0, Qt::AlignTop);
        return fromCopy ? tr("If another broker or a backup has %1, add a copy of it to the plan.")
                              .arg(escapedName(core::lastName(step.partition)))
                        : text;
    }
    if (step.repair == nullptr) {
        return text;
    }

    // If there is room, the first sentence is the button's label.
    const auto [first, rest] = splitSentence(text);
    if (isRoomy(*this) && fontMetrics().horizontalAdvance(first) < scaled(330)) {
        row.addWidget(planButton(step, first + u'…'), 0, Qt::AlignTop);
        return rest;
    }
    row.addWidget(planButton(step, step.repair->acceptLoss ? tr("Review the loss…") : tr("Plan repair…")), 0,
                  Qt::AlignTop);
    return text;
}

/// Whether the step restores from a copy that the user names, and the open files can be repaired.
bool StepList::restoresFromCopy(const core::Step& step) const
{
    return step.takesCopy && context_.document.isOnDisk() && !context_.document.isLive();
}

/// Whether the step is advice without a command, about records that only another replica can bring back.
bool StepList::leadsToReplica(const core::Step& step) const
{
    // `Own` is plain advice, and `Hold` says that no broker may start yet. A step that `needsCluster` comes after the
    // brokers have started.
    const auto isInWords = [](const core::Step& each) {
        const bool isAdvice = each.kind == core::StepSpec::Own || each.kind == core::StepSpec::Hold;
        return isAdvice && each.command.empty() && !each.needsCluster;
    };
    const auto showsLoss = [&](std::size_t incident) {
        // An inferred cause is one that the files do not prove.
        const core::CaseIncident& own = assessment_->incidents.at(incident);
        // The advice for an inference begins with how to confirm it, which is no place for the button.
        const bool confirms = assessment_->findings[own.first.cause].inferred &&
                              std::ranges::count_if(own.steps, isInWords) > 1 &&
                              std::ranges::find_if(own.steps, isInWords)->text == step.text;
        return !confirms && needsReplica(assessment_->findings[own.first.fix]);
    };
    return isInWords(step) && needy_.contains(core::lastName(step.partition)) &&
           std::ranges::any_of(step.incidents, showsLoss);
}

/// Opens the plan of this step's command, or else of its partition. The plan opens without the step's consent to lose
/// records, which only the user can give.
QPushButton* StepList::planButton(const core::Step& step, const QString& text)
{
    const auto open = [this, request = step.repair, partition = step.partition] {
        if (request != nullptr) {
            context_.pages.planRepair(withChoices(*request, {}, /*givesUp=*/false));
        } else if (partition.empty()) {
            // An empty list plans for everything that was opened.
            context_.pages.planRepairOf(std::vector<std::string>());
        } else {
            context_.pages.planRepairOf(std::vector<std::string>{partition});
        }
    };
    QPushButton* const button = newButton(this, step.repair != nullptr ? "step.plan" : "step.replica", open);
    button->setText(QString(text).replace(u'&', QStringLiteral("&&")));

    // Only the first button of the list stands out.
    if (!std::exchange(hasPrimaryButton_, true)) {
        button->setIcon(icon(QStringLiteral("wrench"), Tint::OnAccent));
        button->setProperty("primary", true);
        button->setFont(bold(bodyFont()));
    }
    return button;
}

/// The button for a step that is no repair. Null unless the window can help with the step.
QPushButton* StepList::helperButton(const core::Step& step)
{
    // After a read error the steps go on with a copy, and the buttons would act on the failing disk.
    const auto isReadError = [](const core::Finding& finding) { return finding.has(core::Trait::ReadError); };
    if (assessment_->stepsAreForOrigin || std::ranges::any_of(assessment_->findings, isReadError)) {
        return nullptr;
    }

    const auto made = [this](const char* name, const QString& text, const std::function<void()>& pressed) {
        QPushButton* const button = newButton(this, name, pressed);
        button->setText(text);
        return button;
    };
    const auto trigger = [this](const char* id) {
        return [action = context_.actions.action(QString::fromLatin1(id))] { action->trigger(); };
    };

    // The broker is down until the preview has answered, so that must not read everything again as Reload does.
    if (core::commandOfStep(step).isSeglens("preview")) {
        return made("step.check", tr("Check now"), [this] { context_.document.reloadChangedFiles(); });
    }
    if (step.kind == core::StepSpec::Check || step.kind == core::StepSpec::Recheck) {
        return made("step.check", tr("Check now"), trigger("file.reload"));
    }
    if (step.kind == core::StepSpec::Groups) {
        return made("step.groups", tr("Show groups"), trigger("view.groups"));
    }

    if (step.kind != core::StepSpec::Export) {
        return nullptr;
    }

    // The records that a step exports can be shown, if their replica is among the open files.
    const core::CaseIncident& incident =
        incident_ != nullptr ? *incident_ : assessment_->incidents.at(step.incidents.at(0));
    const core::Finding& fix = assessment_->findings[incident.first.fix];
    const std::optional<core::TextArg> from = core::factOf(fix, "offset");
    if (!from || context_.document.caseMap().find(fix.partition()) == nullptr) {
        return nullptr;
    }
    return made("step.records", tr("Show records"), [this, dir = fix.partition(), offset = from->number] {
        visitAnd(context_, dir, QStringLiteral("log"),
                 [&pages = context_.pages, offset] { pages.filterLog(QStringLiteral("offset >= %1").arg(offset)); });
    });
}

} // namespace ui
