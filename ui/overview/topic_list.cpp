#include "ui/overview/topic_list.h"

#include <QAction>
#include <QCoreApplication>
#include <QLineEdit>

#include "core/diagnosis/inventory/inventory_text.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kSearchRowHeight = 46;

} // namespace

TopicList::TopicList(QWidget* parent)
    : QWidget(parent)
    , model_(new TopicModel(this))
    , tree_(new TopicTree(*model_, this))
    , header_(new SectionHeader(this))
    , controls_(new QWidget(this))
    , search_(new QLineEdit(controls_))
    , searchIcon_(search_->addAction(QIcon(), QLineEdit::LeadingPosition))
    , controlRow_(layRow(controls_, {{search_, 1}}, {scaled(kSectionMargin), 0, scaled(kSectionMargin), 1}, scaled(10)))
{
    tree_->setObjectName(QStringLiteral("topics"));
    search_->setObjectName(QStringLiteral("topics.search"));
    search_->setClearButtonEnabled(true);
    setGround(controls_, Tint::Base, Qt::BottomEdge);
    auto* const footer = new QWidget(this);
    setGround(footer, Tint::Base);
    layRow(footer, {{legend_ = new ElidedLabel(footer), 1}}, {scaled(29), scaled(4), scaled(12), scaled(4)});
    layColumn(this, {header_, controls_, {tree_, 1}, footer});
    setFocusProxy(tree_);

    connect(search_, &QLineEdit::textChanged, this, [this](const QString& text) { model_->setSearch(text.trimmed()); });
    connect(tree_, &TopicTree::typed, this, &TopicList::type);
    connect(model_, &QAbstractItemModel::modelReset, this, &TopicList::showCount);
    onKey(search_, [this](const QKeyEvent& key) { return passKeyToTree(key); });
    onEvent(header_, {QEvent::Resize}, [this] { showCount(); });
    afterRestyle(this, [this] { restyle(); });
    restyle();
}

void TopicList::addControl(QWidget* control)
{
    controlRow_->addWidget(control);
}

void TopicList::type(const QString& text)
{
    search_->setFocus(Qt::OtherFocusReason);
    search_->setText(search_->text() + text.trimmed());
}

void TopicList::showTopic(const std::string& topic)
{
    if (!model_->indexOf(topic).isValid()) {
        search_->clear();
    }
    tree_->choose(topic);
}

int TopicList::heightOfRows(int rows) const
{
    return header_->height() + scaled(kSearchRowHeight) + tree_->heightOfRows(rows);
}

/// The user can pick a match without leaving the search field.
bool TopicList::passKeyToTree(const QKeyEvent& key)
{
    const bool isAtEnd = search_->cursorPosition() == search_->text().size() && !search_->hasSelectedText();
    const bool expands = key.key() == Qt::Key_Right && isAtEnd;
    const bool moves = QList<int>{Qt::Key_Up, Qt::Key_Down, Qt::Key_PageUp, Qt::Key_PageDown}.contains(key.key());
    const bool enters = key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter;
    const bool isPlain = (key.modifiers() & ~Qt::KeypadModifier) == Qt::NoModifier;
    if (!isPlain || !(expands || moves || enters)) {
        return false;
    }
    QKeyEvent copy(QEvent::KeyPress, key.key(), Qt::NoModifier);
    QCoreApplication::sendEvent(tree_, &copy);
    return true;
}

void TopicList::restyle()
{
    controls_->setFixedHeight(scaled(kSearchRowHeight));
    search_->setToolTip(tr("Type words of the name in any order. Add a codec, such as lz4 or codec:none, to see only "
                           "the topics that use it."));
    search_->setPlaceholderText(tr("Search topics"));
    search_->setAccessibleName(tr("Search topics"));
    searchIcon_->setIcon(icon(QStringLiteral("find"), Tint::Text2));
    tree_->setAccessibleName(tr("Topics"));
    setQuiet(legend_, secondaryFont());
    legend_->setWrapping(2);
    showCount();
}

void TopicList::showCount()
{
    std::uint64_t bytes = 0;
    std::size_t partitions = 0;
    for (const ListedTopic* const topic : model_->matches()) {
        bytes += topic->total.figures.bytes;
        partitions += topic->partitions.size();
    }
    const std::size_t all = model_->topics().size();
    const QString topics =
        model_->search().text().isEmpty()
            ? localized(core::topicCountText(all))
            : tr("%1 of %Ln topic(s)", nullptr, pluralCount(all)).arg(formatCount(model_->matches().size()));
    QStringList parts{topics, localized(core::partitionCountText(partitions))};
    if (model_->hasSizes()) {
        parts << formatBytes(bytes);
    }

    const bool isBySize = model_->sortColumn() == TopicModel::Size && model_->sortOrder() == Qt::DescendingOrder;
    const QString title = isBySize ? tr("Topics by size") : tr("Topics");
    const QString separator = QStringLiteral(" · ");
    const int needed = QFontMetrics(bold(bodyFont())).horizontalAdvance(title) +
                       QFontMetrics(bodyFont()).horizontalAdvance(parts.join(separator)) + scaled(3 * kSectionMargin);
    if (needed > header_->width()) {
        parts.removeAt(1); // the partitions are of least interest
    }
    header_->setTexts(title, parts.join(separator));

    legend_->setText(model_->hasCellForEachBroker()
                         ? tr("The cells show log end offsets. A star marks the last leader.")
                         : tr("The cells show the broker and its log end offset. A star marks the last leader."));
    legend_->parentWidget()->setVisible(model_->cellColumns() > 0);
}

} // namespace ui
