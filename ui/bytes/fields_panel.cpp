#include "ui/bytes/fields_panel.h"

#include <QApplication>
#include <QEvent>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QStyledItemDelegate>
#include <QTreeView>

#include <algorithm>

#include "ui/bytes/byte_fetch.h"
#include "ui/document/internal_text.h"
#include "ui/document/unit_path.h"
#include "ui/look/field_text.h"
#include "ui/look/fonts.h"
#include "ui/look/harm_paint.h"
#include "ui/look/help_topic.h"
#include "ui/look/item_menu.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kWidth = 420;
constexpr int kHeight = 262;
constexpr int kMaxNameWidth = 176;
constexpr int kValueWidth = 160;
constexpr int kBytesWidth = 66;
constexpr int kDocHeight = 66;
constexpr int kLeastForDoc = 300; // height of the panel
constexpr int kIndentation = 12;

class FlipDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const std::optional<MarkedText> marked = static_cast<const FieldTreeModel*>(index.model())->flippedValue(index);
        if (!marked) {
            QStyledItemDelegate::paint(painter, option, index);
            return;
        }
        QStyleOptionViewItem cell = option;
        initStyleOption(&cell, index);
        cell.text.clear();
        cell.widget->style()->drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
        painter->save();
        painter->setFont(cell.font);
        marked->paint(*painter, cell.rect.adjusted(4, 0, -4, 0), cell.palette.color(QPalette::Text));
        painter->restore();
    }
};

} // namespace

FieldsPanel::FieldsPanel(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , unit_(SelectedUnit::of(context.document, context.selection))
    , header_(new PanelHeader(this))
    , kind_(new ChoiceButtons(2, header_))
    , tree_(new QTreeView(this))
    , model_(new FieldTreeModel(this))
    , doc_(new QLabel(this))
    , docArea_(newScrollArea(this, doc_))
{
    setObjectName(QStringLiteral("fields"));
    header_->addStretch();
    header_->add(kind_);
    tree_->setModel(model_);
    tree_->setItemDelegate(new FlipDelegate(tree_));
    tree_->setObjectName(QStringLiteral("fieldTree"));
    tree_->setFrameShape(QFrame::NoFrame);
    tree_->setUniformRowHeights(true);
    tree_->setAlternatingRowColors(true);
    tree_->setIndentation(scaled(kIndentation));
    tree_->setMouseTracking(true);
    tree_->header()->setStretchLastSection(false);
    tree_->setHeaderHidden(true);
    tree_->header()->setSectionResizeMode(FieldTreeModel::Name, QHeaderView::Stretch);
    doc_->setWordWrap(true);
    doc_->setTextFormat(Qt::RichText);
    doc_->setTextInteractionFlags(Qt::TextBrowserInteraction | Qt::TextSelectableByKeyboard);
    connect(doc_, &QLabel::linkActivated, this, [this](const QString& topic) { showHelp(this, topic); });
    doc_->setContentsMargins(12, 6, 12, 6);
    doc_->setAlignment(Qt::AlignTop | Qt::AlignLeading);
    doc_->setAutoFillBackground(true);
    doc_->setBackgroundRole(QPalette::Window);
    docArea_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    layColumn(this, {header_, {tree_, 1}, docArea_});
    setFocusProxy(tree_);

    connect(&unit_, &SelectedUnit::changed, this, &FieldsPanel::follow);
    connect(&unit_, &SelectedUnit::loadingChanged, this, &View::loadedChanged);
    connect(&context.document, &Document::batchIndexReady, this, [this] {
        showTree(); // a tree that gets its number is a new one, so its row is chosen anew
        showCurrent();
    });
    connect(&context.document, &Document::findingsChanged, this, [this] {
        showTree();
        showCurrent();
    });
    connect(&context.selection, &SelectionModel::changed, this,
            [this](const Selection&, QObject* origin) { ownSelection_ = origin == this; });
    connect(&context.selection, &SelectionModel::hovered, this, [this](const Selection& place, QObject* origin) {
        if (origin != this) {
            const bool here = place.file == unit_.unit().place.file && place.decompressed == isStreamShown();
            model_->setHovered(place.pos, here ? place.length : 0);
        }
    });
    connect(tree_->selectionModel(), &QItemSelectionModel::currentChanged, this, [this](const QModelIndex& current) {
        if (!following_) {
            choose(current);
        }
    });
    connect(ItemMenu::of(tree_), &ItemMenu::aboutToShow, this, &FieldsPanel::fillMenu);
    connect(tree_, &QTreeView::entered, this, &FieldsPanel::hover);
    connect(tree_, &QTreeView::viewportEntered, this, [this] { hover({}); });
    connect(tree_, &QTreeView::activated, this, [this] { context_.pages.show(QStringLiteral("bytes")); });
    connect(kind_, &ChoiceButtons::chose, this, [this](int number) { setShowsRecord(number == 1); });
    context.actions.handle(
        QStringLiteral("edit.copy"), this, [this] { copy(); }, [this] { return tree_->currentIndex().isValid(); });
    qApp->installEventFilter(this); // Alt, wherever the focus is
    onEvent(this, {QEvent::Resize, QEvent::FontChange}, [this] {
        docArea_->setFixedHeight(scaled(kDocHeight));
        docArea_->setVisible(height() >= scaled(kLeastForDoc)); // the fields come first
        resizeColumns();
    });
    onEvent(this, {QEvent::LanguageChange}, [this] {
        retranslate();
        shownTree_.reset();
        shownRoot_ = nullptr;
        showTree();
        showCurrent();
    });
    retranslate();
    follow();
}

bool FieldsPanel::isStreamShown() const
{
    return shownTree_ != nullptr && shownTree_ == unit_.unit().records;
}

void FieldsPanel::setShowsRecord(bool record)
{
    const Unit& unit = unit_.unit();
    if (record && !unit.place.record && unit.stream != nullptr && unit.stream->records() > 0) {
        Selection first = unit_.placeAt(0, 0, unit.isCompressed());
        first.batch = unit.place.batch;
        first.record = 0;
        record_ = true;
        context_.selection.select(first, this);
        return;
    }
    record_ = record;
    showTree();
    showCurrent();
}

void FieldsPanel::follow()
{
    const Unit& unit = unit_.unit();
    // What is selected decides which of both is shown: a record from elsewhere is shown as one, a batch never is.
    if (!unit.place.record || unit.stream == nullptr) {
        record_ = false;
    } else if (unit.place.decompressed) {
        record_ = true;
    } else if (!ownSelection_ && unit.stored != nullptr) {
        const auto fields = fieldsTo(*unit.stored, unit.place.pos, unit.place.length);
        record_ = record_ || (!fields.empty() && isRecordField(*fields.back()) && fields.size() > 1);
    }
    showTree();
    showCurrent();
    emit loadedChanged();
}

void FieldsPanel::showTree()
{
    const Unit& unit = unit_.unit();
    const bool hasRecords = unit.stream != nullptr && unit.stream->records() > 0;
    kind_->setAvailable(0, unit.batch.has_value());
    kind_->setAvailable(1, hasRecords);
    kind_->setChosen(record_ ? 1 : 0);
    kind_->setVisible(unit.file == nullptr || unit.file->isLog());
    const std::shared_ptr<const core::Field> tree = record_ && unit.isCompressed() ? unit.records : unit.stored;
    const core::Field* root = tree.get();
    QString title;
    QString value;
    std::optional<Look> look;
    if (record_ && tree != nullptr) {
        for (const core::Field* field : fieldsTo(*tree, unit.place.pos, unit.place.length)) {
            if (isRecordField(*field)) {
                root = field;
            }
        }
        if (root != tree.get() && unit.place.record && unit.place.offset) {
            title = tr("Record %1").arg(formatOffset(unit.place.offset->value));
            value = tr("index %1 of %2").arg(formatCount(*unit.place.record), formatCount(unit.stream->records()));
            value = hasCrcMismatch(unit) ? tr("%1, unverified").arg(value) : value;
            look = root->damaged || hasCrcMismatch(unit) ? lookOf(core::Harm::Corrupt) : Look::Ok;
        }
    } else if (root != nullptr && unit.batch) {
        const auto number = batchNumber(context_.document, unit);
        title = number ? tr("Batch %1").arg(formatCount(*number)) : tr("Batch");
        const bool broken = root->damaged || std::ranges::any_of(root->children, &core::Field::damaged);
        look = broken ? lookOf(core::Harm::Corrupt) : Look::Ok;
        value = broken ? tr("corrupt") : QString();
    } else if (root != nullptr && unit.damage) {
        look = lookOf(core::Harm::Corrupt);
    }
    const std::vector<FileMark> ofFile = marksIn(context_.document.findings(), unit.place.dir, unit.place.file);
    // The records of a compressed batch have no positions in the file, so its marks hold for all of them.
    const core::Field* const stored = tree == unit.stored ? root : unit.stored.get();
    if (const FileMark* const marked =
            look && stored != nullptr ? markAt(ofFile, stored->pos, stored->length) : nullptr) {
        look = marked->look;
    }
    std::vector<FileMark> marks = tree == unit.stored ? ofFile : std::vector<FileMark>();
    if (tree == shownTree_ && root == shownRoot_ && title == shownTitle_ && marks == model_->marks()) {
        return;
    }
    shownTree_ = tree;
    shownRoot_ = root;
    shownTitle_ = title;
    following_ = true;
    model_->setFlip(tree == unit.stored ? unit.flip : std::nullopt);
    model_->setMarks(std::move(marks));
    model_->setTree(tree, root, title, value, look);
    if (root != nullptr) {
        const QModelIndex top = model_->index(0, 0);
        tree_->expand(top);
        for (int row = 0; row < model_->rowCount(top); ++row) {
            const QModelIndex child = model_->index(row, 0, top);
            if (unit.damage || (record_ && model_->field(child)->spec->kind == core::FieldKind::Value)) {
                tree_->expand(child);
            }
        }
    }
    following_ = false;
}

void FieldsPanel::showCurrent()
{
    const Unit& unit = unit_.unit();
    following_ = true;
    QModelIndex current;
    if (unit.place.decompressed == isStreamShown()) {
        current = model_->indexOf(unit.place.pos, std::max<std::uint64_t>(unit.place.length, 1));
    } else if (shownRoot_ != nullptr && unit.stream != nullptr) { // the payload that holds the place
        current = model_->indexOf(unit.stream->filePos(), unit.stream->storedBytes());
    }
    const QModelIndex before = tree_->currentIndex();
    if (current.isValid() && (current.internalId() != before.internalId() || !before.isValid())) {
        tree_->setCurrentIndex(current);
        if (!unit.batch) {
            tree_->expand(current);
        }
        tree_->scrollTo(current);
        revealContent(current);
    } else if (!current.isValid()) {
        tree_->setCurrentIndex({});
    }
    following_ = false;
    showDoc();
    context_.actions.refresh();
}

/// Of a whole batch or record, what is corrupt matters most, and then the key and the value.
void FieldsPanel::revealContent(const QModelIndex& whole)
{
    if (whole.parent().isValid() || ownSelection_) {
        return;
    }
    const std::vector<core::Field>& fields = model_->field(whole)->children;
    const auto indexOf = [&](auto field) { return model_->index(static_cast<int>(field - fields.begin()), 0, whole); };
    const std::optional<core::BitFlip>& flip = unit_.unit().flip;
    if (const QModelIndex flipped =
            flip && record_ && !isStreamShown() ? model_->indexOf(flip->byte, 1) : QModelIndex();
        flipped.isValid()) {
        tree_->scrollTo(flipped);
    } else if (const auto damaged = std::ranges::find_if(
                   fields, [this](const core::Field& each) { return each.damaged || model_->lookOfField(each); });
               damaged != fields.end()) {
        tree_->scrollTo(indexOf(damaged));
    } else if (const auto content = std::ranges::find_if(fields, &core::Field::payload);
               record_ && content != fields.end()) {
        tree_->scrollTo(indexOf(content), QAbstractItemView::PositionAtTop);
    }
}

void FieldsPanel::showDoc()
{
    const QModelIndex current = tree_->currentIndex();
    const core::Field* const field = model_->field(current);
    setHelpTopic(this, field == nullptr ? QString() : QString::fromUtf8(field->spec->section));
    QStringList parts;
    if (field != nullptr) {
        parts = {fieldDocText(*field, model_->name(current)), recordText()};
    }
    if (!current.parent().isValid()) {
        std::ranges::reverse(parts); // the record itself: first of all what it says
    }
    parts.removeAll(QString());
    doc_->setText(parts.join(QStringLiteral("<br>")));
    docArea_->ensureVisible(0, 0);
}

/// Of the shown record, if it is one of Kafka's own topics.
QString FieldsPanel::recordText() const
{
    constexpr std::size_t kMostJson = 4000; // bytes
    const Unit& unit = unit_.unit();
    if (!record_ || unit.stream == nullptr || !unit.place.record || unit.stream->header().isControl()) {
        return {};
    }
    QString text;
    unit.stream->forEach(
        static_cast<std::uint64_t>(*unit.place.record), [&](std::uint64_t, const core::Record& record) {
            if (const auto internal = decoderOf(context_.document).read(record.key, record.value)) {
                const InternalText says = internalText(*internal);
                QString json = QString::fromStdString(says.json.substr(0, kMostJson));
                if (says.json.size() > kMostJson) {
                    json += QChar(u'…');
                }
                text = QStringLiteral("<b>%1</b> %2<br>%3")
                           .arg(says.kind, localized(says.sentence).toHtmlEscaped(), json.toHtmlEscaped());
            }
            return false;
        });
    return text;
}

void FieldsPanel::choose(const QModelIndex& index)
{
    const core::Field* const field = model_->field(index);
    showDoc();
    if (field == nullptr || field->length == 0) {
        return;
    }
    Selection place = unit_.placeAt(field->pos, field->length, isStreamShown());
    place.offset = unit_.unit().place.offset;
    place.time = unit_.unit().place.time;
    if (record_) {
        place.record = unit_.unit().place.record;
    } else if (index.internalId() == 0) {
        place.record.reset();
    }
    if (!record_ && unit_.unit().batch) { // an offset goes with a record; the batch has its first one
        place.offset = unit_.unit().batch->baseOffset;
    }
    context_.selection.select(place, this);
}

void FieldsPanel::hover(const QModelIndex& index)
{
    const core::Field* const field = model_->field(index);
    const Selection place =
        field != nullptr && field->length > 0 ? unit_.placeAt(field->pos, field->length, isStreamShown()) : Selection();
    model_->setHovered(place.pos, place.length);
    emit context_.selection.hovered(place, this);
}

void FieldsPanel::copy()
{
    const QModelIndex current = tree_->currentIndex();
    if (current.isValid()) {
        copyText(current.siblingAtColumn(FieldTreeModel::Value).data().toString());
    }
}

bool FieldsPanel::eventFilter(QObject* watched, QEvent* event)
{
    switch (event->type()) {
    case QEvent::KeyPress:
    case QEvent::KeyRelease:
        if (static_cast<QKeyEvent*>(event)->key() == Qt::Key_Alt && isVisible()) {
            model_->setRaw(event->type() == QEvent::KeyPress);
        }
        break;
    case QEvent::ApplicationDeactivate:
    case QEvent::WindowDeactivate:
        model_->setRaw(false); // the release goes to another window
        break;
    case QEvent::Resize:
        if (watched == tree_->viewport()) {
            resizeColumns();
        }
        break;
    case QEvent::Leave:
        if (watched == tree_->viewport()) {
            hover({});
        }
        break;
    default:
        break;
    }
    return View::eventFilter(watched, event);
}

void FieldsPanel::resizeColumns()
{
    const int width = tree_->viewport()->width();
    tree_->header()->resizeSection(FieldTreeModel::Value, std::max(std::min(scaled(kValueWidth), width * 2 / 5),
                                                                   width - scaled(kMaxNameWidth + kBytesWidth)));
    tree_->header()->resizeSection(FieldTreeModel::Bytes, std::min(scaled(kBytesWidth), width / 5));
}

QSize FieldsPanel::sizeHint() const
{
    return {scaled(kWidth), scaled(kHeight)};
}

void FieldsPanel::retranslate()
{
    header_->setTitle(tr("Fields"));
    kind_->setTexts({tr("Batch"), tr("Record")}, {tr("The batch header and its records"), tr("The selected record")});
    tree_->setAccessibleName(tr("Fields"));
    doc_->setAccessibleName(tr("About the field"));
}

} // namespace ui
