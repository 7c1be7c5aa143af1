// From top to bottom a page has the answer, the controls of the subclass, the explanation with cards, and
// the main tables beside the details of their current row. Notes stand in a column at the right.
//
// Whatever changes the question calls invalidate(). load() then runs the subclass's work() in a job, and showSheet()
// rebuilds the widgets from the result.

#include "ui/analysis/sheet_view.h"

#include <QApplication>
#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>

#include <algorithm>

#include "ui/analysis/sheet_export.h"
#include "ui/analysis/sheet_parts.h"
#include "ui/analysis/sheet_table.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/widgets/answer_line.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kSheetMargin = 12;
constexpr int kSlowLoadMs = 250;

QMargins marginsOf(int sides)
{
    return {sides, sides * 3 / 4, sides, sides * 3 / 4};
}

QScrollArea* scrollingColumn(QWidget* parent, int margin)
{
    auto* content = new QWidget;
    layColumn(content, {}, marginsOf(margin), margin);
    content->setBackgroundRole(QPalette::Base);
    QScrollArea* const area = newScrollArea(parent, content);
    area->setFocusPolicy(Qt::NoFocus);
    return area;
}

QBoxLayout* columnOf(QScrollArea* area)
{
    return static_cast<QBoxLayout*>(area->widget()->layout());
}

QLabel* addLabel(QWidget* parent, const QString& text, const QFont& font)
{
    QLabel* const label = plainLabel(text, parent);
    label->setFont(font);
    parent->layout()->addWidget(label);
    label->setVisible(!text.isEmpty());
    return label;
}

QString queryFieldText(const GoTarget& target)
{
    if (target.kind == GoTarget::Kind::Time) {
        return formatTime(target.number);
    }
    return target.kind == GoTarget::Kind::Offset ? QString::number(target.number) : QString();
}

} // namespace

SheetView::SheetView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , controls_(new QWidget(this))
    , controlRow_(layRow(controls_, {}, {kSheetMargin, 5, kSheetMargin, 5}, 8))
    , answer_(new AnswerLine(this))
    , retry_(addButton("retry", [this] { invalidate(); }))
    , showRecord_(addButton("showRecord", [this] { choose(*sheet_->place, /*open=*/true); }))
    , copy_(addButton("copy", [this] { copyText(plainText()); }))
{
    controls_->hide();
    for (QPushButton* button : {retry_, showRecord_, copy_}) {
        controlRow_->removeWidget(button);
        answer_->layout()->addWidget(button);
    }
    layColumn(this, {answer_, controls_, {makeBody(), 1}});
    setFocusPolicy(Qt::ClickFocus);

    loadTimer_.setSingleShot(true);
    slowTimer_.setSingleShot(true);
    connect(&loadTimer_, &QTimer::timeout, this, &SheetView::load);
    connect(&slowTimer_, &QTimer::timeout, this, [this] { answer_->setAnswer(tr("Reading the log…")); });

    onEvent(this, {QEvent::FocusIn}, [this] {
        if (!sheet_->tables.empty()) {
            mainPane_->setFocus();
        }
    });
    onEvent(this, {QEvent::Show}, [this] {
        if (top_->layout()->count() == 0) { // no sheet was shown yet
            showSheet();
        }
        loadTimer_.start();
    });
    connectDocument();
    afterRestyle(this, [this] { showSheet(); });
}

QWidget* SheetView::makeBody()
{
    auto* body = new QWidget(this);
    QScrollArea* const area = scrollingColumn(body, 0);
    top_ = new QWidget(area->widget());
    layColumn(top_, {}, marginsOf(kSheetMargin), 8);

    auto* panes = new QSplitter(area->widget());
    panes->setChildrenCollapsible(false);
    panes->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    mainColumn_ = new QSplitter(Qt::Vertical, panes);
    mainPane_ = new SheetPane(mainColumn_);
    detailPane_ = new SheetPane(panes);
    // The splitter scales sizes to its width, so these only give the proportion.
    panes->setSizes({4400, 5600});
    columnOf(area)->addWidget(top_);
    // A layout counts the minimum height of the panes, so the cards are not squeezed.
    columnOf(area)->addLayout(layColumn(nullptr, {panes}), 1);

    side_ = scrollingColumn(body, kSheetMargin);
    notes_ = new QWidget(side_->widget());
    layColumn(notes_, {}, {}, 6);
    columnOf(side_)->addWidget(notes_);
    columnOf(side_)->addStretch(1);
    layRow(body, {{area, 1}, side_}, {}, 3);

    connectPanes();
    return body;
}

void SheetView::connectPanes()
{
    for (SheetPane* pane : {detailPane_, mainPane_}) { // without the focus, the last one exports
        connect(pane->table(), &SheetTableView::placeChosen, this, &SheetView::choose);
        const auto exportTable = [this, pane] { exportSheetTable(context_, pane->table()->listed(), this); };
        context_.actions.handle(QStringLiteral("file.export"), pane, exportTable, [pane] { return pane->isVisible(); });
        connect(ItemMenu::of(pane->table()), &ItemMenu::aboutToShow, this,
                [this, exportTable](QMenu* menu) { menu->addAction(tr("Export Table…"), this, exportTable); });
    }
    context_.actions.handle(QStringLiteral("edit.filter"), this,
                            [this] { (detailPane_->hasFocus() ? detailPane_ : mainPane_)->filter()->setFocus(); });

    // The detail tables belong to the rows of the first main table.
    connect(mainPane_, &SheetPane::currentRowChanged, this, [this] {
        const core::SheetRow* const current = mainPane_->table()->currentRow();
        detailPane_->setVisible(!sheet_->detailTables.empty() &&
                                mainPane_->table()->objectName() == QLatin1String(sheet_->tables.front().id));
        detailPane_->setGroup(current != nullptr ? current->group : std::string());
    });
}

void SheetView::connectDocument()
{
    Document* const document = &context_.document;
    const auto path = [document] {
        const core::PartitionDir* const partition = document->partition();
        return partition != nullptr ? partition->directory->displayPath(partition->dir)
                                    : document->place().toStdString();
    };
    partitionPath_ = path();
    connect(document, &Document::glanceReady, this, [this, path] {
        if (std::exchange(partitionPath_, path()) != path()) {
            setQuery({});
            setSheet({});
        }
        invalidate();
    });

    const auto contextChanged = [this] {
        // A page that uses no settings still waits for them in load(), so a stale one must try again.
        if (usesSettings_ || stale_) {
            invalidate();
        }
    };
    connect(document, &Document::settingsReady, this, contextChanged);
    connect(&document->starts(), &Starts::contextChanged, this, contextChanged);
    connect(&context_.preferences, &Preferences::changed, this, &SheetView::showSheet, Qt::QueuedConnection);
}

QPushButton* SheetView::addButton(const char* name, const std::function<void()>& pressed)
{
    QPushButton* const button = newButton(controls_, name, pressed);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    controlRow_->addWidget(button);
    return button;
}

void SheetView::addQueryField(bool acceptsTime)
{
    acceptsTime_ = acceptsTime;
    queryLabel_ = new QLabel(controls_);
    queryField_ = new QLineEdit(controls_);
    queryField_->setObjectName(QStringLiteral("query"));
    queryField_->setClearButtonEnabled(true);
    controlRow_->addWidget(queryLabel_);
    controlRow_->addWidget(queryField_);
    controls_->show();
    connect(queryField_, &QLineEdit::returnPressed, this, &SheetView::readQueryField);
    connect(queryField_, &QLineEdit::textEdited, this, [this](const QString& text) {
        if (text.isEmpty()) {
            readQueryField();
        }
    });
}

void SheetView::setQueryLabel(const QString& label)
{
    queryLabel_->setText(label);
    queryField_->setVisible(!label.isEmpty());
    queryField_->setAccessibleName(label);
    queryField_->setPlaceholderText(acceptsTime_ ? tr("Offset or time") : tr("Offset"));
    queryField_->setFixedWidth(scaled(acceptsTime_ ? 210 : 150));
}

void SheetView::readQueryField()
{
    const GoTarget typed = parseGo(queryField_->text(), shownZone());
    if (typed.kind == GoTarget::Kind::Offset || (acceptsTime_ && typed.kind == GoTarget::Kind::Time) ||
        queryField_->text().trimmed().isEmpty()) {
        if (!acceptsTime_) {
            mainPane_->forgetTab();
        }
        setQuery(typed);
        typed_ = true;
    } else {
        answer_->setAnswer(acceptsTime_ ? tr("Enter an offset such as 1500, or a time such as 2025-11-28 09:00.")
                                        : tr("Enter an offset such as 1500."),
                           Look::Info);
    }
}

void SheetView::setQuery(const GoTarget& target)
{
    target_ = target;
    typed_ = false;
    if (queryField_ != nullptr) {
        queryField_->setText(queryFieldText(target));
    }
    invalidate();
}

void SheetView::invalidate()
{
    stale_ = true;
    loadTimer_.start();
    emit loadedChanged();
}

void SheetView::load()
{
    Document& document = context_.document;
    if (!stale_ || !isVisible() || (document.partition() == nullptr && !document.isLogDir()) ||
        !document.hasSettings()) {
        return;
    }

    core::SheetQuery query{document.sharedPartition(), document.settings(), document.cluster(), document.now()};
    if (target_.kind == GoTarget::Kind::Time) {
        query.time = core::TimestampMs{target_.number};
    } else if (target_.kind == GoTarget::Kind::Offset) {
        query.offset = core::Offset{target_.number};
    }

    stale_ = false;
    loading_ = true;
    slowTimer_.start(kSlowLoadMs);
    context_.jobs.run<core::Sheet>(
        this, QStringLiteral("sheet"), tr("Analysing"),
        [analyse = work(query)](const core::RunContext& context) -> core::Result<core::Sheet> {
            core::Result<core::Sheet> result = analyse(context);
            if (context.stopRequested()) {
                return core::Error{core::Errc::Cancelled, "analysis stopped"};
            }
            return result;
        },
        [this](const core::Result<core::Sheet>& result) {
            loading_ = false;
            slowTimer_.stop();
            // If the question or the files have changed meanwhile, another load follows.
            if (!stale_ && context_.document.stage() != Document::Stage::Opening) {
                setSheet(result ? result.value() : core::failureSheet(result.error()), !result);
                if (std::exchange(typed_, false) && target_ != GoTarget{} && sheet_->place) {
                    choose(*sheet_->place, /*open=*/false);
                }
            }
            emit loadedChanged();
        });
}

void SheetView::setSheet(core::Sheet sheet, bool failed)
{
    // The facts are shown as one more table.
    if (!sheet.facts.empty()) {
        sheet.tables.push_back({"facts", TR("Summary"), {TR("Property"), TR("Value")}});
    }
    for (const core::SheetFact& fact : sheet.facts) {
        sheet.tables.back().add({.cells = {fact.label, fact.value}, .details = {fact.value}});
    }

    sheet_ = std::make_shared<const core::Sheet>(std::move(sheet));
    failed_ = failed;
    showSheet();
}

void SheetView::showSheet()
{
    answer_->setAnswer(joined(sheet_->answer), sheet_->answer.empty() ? std::nullopt : lookOf(sheet_->tone));
    const auto offer = [](QPushButton* button, const QString& text, bool offered) {
        offerButton(button, offered ? text : QString());
    };
    offer(retry_, tr("Try again"), failed_);
    offer(showRecord_, tr("Show record"), sheet_->place.has_value());
    offer(copy_, tr("Copy"), failed_ || !sheet_->tables.empty());

    showCards();
    mainColumn_->parentWidget()->setMinimumHeight(scaled(180));
    detailPane_->setTables({sheet_, &sheet_->detailTables});
    mainPane_->setTables({sheet_, &sheet_->tables});
    showNotes();

    updateControls();
    context_.actions.refresh();
    if (QApplication::focusWidget() == this && !sheet_->tables.empty()) {
        mainPane_->setFocus();
    }
}

void SheetView::showCards()
{
    discardChildren(top_);
    addLabel(top_, joined(sheet_->explanation), bodyFont());

    auto* const cards = new QWidget(top_);
    QBoxLayout* const row = layRow(cards, {}, {}, 8);
    for (const core::SheetCard& card : sheet_->cards) {
        auto* const box = new QWidget(cards);
        setGround(box, Tint::Alternate, Qt::TopEdge | Qt::LeftEdge | Qt::RightEdge | Qt::BottomEdge);
        layColumn(box, {}, marginsOf(9), 2);
        addLabel(box, localizedSource(card.title), bodyFont());
        addLabel(box, localized(card.result), headlineFont());
        row->addWidget(box);
    }
    top_->layout()->addWidget(cards);
    cards->setVisible(!sheet_->cards.empty());
    top_->setVisible(!sheet_->cards.empty() || !sheet_->explanation.empty());
}

void SheetView::showNotes()
{
    discardChildren(notes_);
    for (const core::SheetNote& note : sheet_->notes) {
        addLabel(notes_, localizedSource(note.title), bold(bodyFont()));
        addLabel(notes_, joined(note.paragraphs), secondaryFont());
        if (const QString command = QString::fromStdString(note.command); !command.isEmpty()) {
            QPushButton* const copy = newButton(notes_, "copyCommand", [command] { copyText(command); });
            copy->setText(tr("Copy command"));
            addLabel(notes_, command, smallFont())->setPalette(Tints::current().quietPalette());
            notes_->layout()->addWidget(copy);
            copy->show();
        }
    }
    side_->setFixedWidth(scaled(330));
    side_->setVisible(!sheet_->notes.empty());
}

QString SheetView::plainText() const
{
    QStringList lines = {joined(sheet_->answer), joined(sheet_->explanation)};
    for (const core::SheetCard& card : sheet_->cards) {
        lines << QStringLiteral("%1: %2").arg(localizedSource(card.title), localized(card.result));
    }
    for (const core::SheetNote& note : sheet_->notes) {
        lines << joined(note.paragraphs) << QString::fromStdString(note.command);
    }
    lines.removeAll(QString());
    return lines.join(u'\n');
}

void SheetView::choose(const core::SheetPlace& place, bool open)
{
    const core::PartitionDir* const partition = context_.document.partition();
    // A place in another partition can only be opened, not selected.
    if (!place.partition.empty() && (partition == nullptr || partition->dir != place.partition)) {
        const std::vector<CaseReplica>& replicas = context_.document.caseMap().replicas;
        if (const auto replica = std::ranges::find(replicas, place.partition, &CaseReplica::name);
            open && replica != replicas.end()) {
            context_.selection.visit(decodedName(replica->dir),
                                     {.dir = decodedName(replica->name), .offset = place.offset},
                                     QStringLiteral("log"));
        }
        return;
    }
    if (partition == nullptr) {
        return;
    }

    Selection next{.dir = decodedName(partition->dir),
                   .file = decodedName(place.file),
                   .segment = place.segment,
                   .pos = place.pos,
                   .length = place.length,
                   .offset = place.offset};
    if (place.file.empty()) {
        const core::Segment* const segment = place.offset ? partition->segmentOf(*place.offset) : nullptr;
        if (segment == nullptr) {
            return;
        }
        next.file = decodedName(segment->log.name);
        next.segment = segment->base;
    }

    context_.selection.select(next, this);
    if (open) {
        context_.pages.show(next.file.endsWith(u".log") ? QStringLiteral("log") : QStringLiteral("bytes"));
    }
}

} // namespace ui
