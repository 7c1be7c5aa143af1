#include "ui/window/start_page.h"

#include <QEvent>
#include <QKeyEvent>
#include <QLabel>
#include <QListView>
#include <QPainter>
#include <QPushButton>
#include <QStyledItemDelegate>

#include "ui/document/actions.h"
#include "ui/widgets/card.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

constexpr int kRowHeight = 49;
constexpr int kRecentTextAt = 40;

/// Name and path above, verdict below.
class RecentDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override
    {
        return {scaled(200), scaled(kRowHeight)};
    }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const Tints tints = Tints::current();
        option.widget->style()->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
        const bool missing = index.data(RecentModel::kMissingRole).toBool();
        const QRect row = option.rect;
        const int side = scaled(16);
        const QRect mark(row.left() + scaled(12), row.center().y() - side / 2, side, side);
        const QVariant look = index.data(RecentModel::kLookRole);
        const QIcon sign = look.isValid() ? glyphIcon(static_cast<Look>(look.toInt()))
                                          : icon(QStringLiteral("log"), missing ? Tint::Disabled : Tint::Text2);
        sign.paint(painter, mark);
        const QRect line = row.adjusted(scaled(kRecentTextAt), scaled(6), -scaled(30), -row.height() / 2);
        const auto drawName = [&](const QRect& room, int role, const QFont& font, Tint tint) {
            const QFontMetrics metrics(font);
            const QString text = metrics.elidedText(index.data(role).toString(), Qt::ElideMiddle, room.width() - 1);
            drawElided(painter, room, text, font, tints.color(tint));
            return metrics.horizontalAdvance(text);
        };
        painter->save();
        const int nameWidth = drawName(line, Qt::DisplayRole, bold(bodyFont()), missing ? Tint::Text2 : Tint::Text);
        drawName(line.adjusted(nameWidth + scaled(10), 0, 0, 0), RecentModel::kShownPathRole, secondaryFont(), Tint::Text2);
        drawElided(painter, line.translated(0, line.height()), index.data(RecentModel::kLineRole).toString(),
                   secondaryFont(), tints.color(Tint::Text2));
        painter->restore();
        if (index.data(RecentModel::kPinnedRole).toBool()) {
            icon(QStringLiteral("pin"), Tint::Text2)
                .paint(painter, QRect(row.right() - scaled(24), mark.top(), side, side));
        }
        if (option.state.testFlag(QStyle::State_HasFocus)) {
            drawFocus(painter, row, false);
        }
    }
};

} // namespace

/// Tells that things can be dropped; the window takes drops everywhere.
class StartPage::DropField : public QWidget {
public:
    explicit DropField(QWidget* parent)
        : QWidget(parent)
    {
        setFixedHeight(scaled(66));
    }
    QString title;
    QString line;
    bool dragging = false;

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        QPen pen(tints.color(dragging ? Tint::Accent : Tint::LineStrong), 2);
        pen.setDashPattern({6, 4});
        drawRounded(&painter, QRectF(rect()).adjusted(1, 1, -1, -1), pen,
                    tints.color(dragging ? Tint::AccentBackground : Tint::Alternate), 6);
        const QRect upper(scaled(20), height() / 2 - scaled(20), width() - scaled(40), scaled(20));
        drawElided(&painter, upper, title, bold(bodyFont()), tints.color(Tint::Text2));
        drawElided(&painter, upper.translated(0, upper.height()), line, secondaryFont(), tints.color(Tint::Text2));
    }
};

StartPage::StartPage(ActionRegistry& actions, Recent& recent, bool hasDemo, QWidget* parent)
    : QWidget(parent)
    , actions_(actions)
    , recent_(recent)
    , model_(new RecentModel(recent, this))
    , openTitle_(new QLabel(this))
    , folder_(new Card(QStringLiteral("folder"), this))
    , file_(new Card(QStringLiteral("log"), this))
    , drop_(new DropField(this))
    , tryTitle_(new QLabel(this))
    , cluster_(new Card(QStringLiteral("play"), this))
    , demo_(new Card(QStringLiteral("play"), this))
    , lessons_(new Card(QStringLiteral("info"), this))
    , footer_(new QLabel(this))
    , recentTitle_(new QLabel(this))
    , list_(new QListView(this))
    , empty_(new QLabel(this))
    , clear_(new QPushButton(this))
{
    setObjectName(QStringLiteral("start"));
    onEvent(this, {QEvent::Resize}, [this] { footer_->setVisible(window()->height() >= scaled(560)); });
    auto* left = layColumn(nullptr,
                           {openTitle_, folder_, file_, drop_, boxGap(scaled(8)), tryTitle_, cluster_, demo_, lessons_,
                            boxStretch(), footer_},
                           {scaled(40), scaled(12), scaled(30), 0}, scaled(7));
    auto* right = layColumn(nullptr, {recentTitle_, empty_, {list_, 100}, {clear_, 0, Qt::AlignLeading}, boxStretch()},
                            {scaled(28), scaled(12), 0, 0}, scaled(9));
    layRow(this, {{left, 6}, newRule(QFrame::VLine), {right, 5}}, {scaled(40), 4, scaled(30), 8});

    demo_->setVisible(hasDemo);
    cluster_->setVisible(hasDemo);
    cluster_->setObjectName(QStringLiteral("start.cluster"));
    list_->setModel(model_);
    list_->setItemDelegate(new RecentDelegate(list_));
    list_->setFrameShape(QFrame::NoFrame);
    list_->setMouseTracking(true);
    list_->setUniformItemSizes(true);
    onKey(list_, std::bind_front(&StartPage::takeKey, this));
    list_->setObjectName(QStringLiteral("start.recent"));
    const auto open = [this](const QModelIndex& index) {
        emit openRequested(index.data(RecentModel::kPathRole).toString());
    };
    connect(list_, &QListView::activated, this, open);
    connect(list_, &QListView::clicked, this, open);
    connect(clear_, &QPushButton::clicked, &recent, &Recent::clear);
    connect(model_, &QAbstractItemModel::modelReset, this, &StartPage::refresh);
    const auto trigger = [this](const char* id) { actions_.action(QString::fromLatin1(id))->trigger(); };
    connect(folder_, &QAbstractButton::clicked, this, [trigger] { trigger("file.openFolder"); });
    connect(file_, &QAbstractButton::clicked, this, [trigger] { trigger("file.openFile"); });
    connect(demo_, &QAbstractButton::clicked, this, [trigger] { trigger("file.demo"); });
    connect(cluster_, &QAbstractButton::clicked, this, [trigger] { trigger("file.demoCluster"); });
    connect(lessons_, &QAbstractButton::clicked, this, [trigger] { trigger("help.lessons"); });
    retranslate();
    refresh();
    onEvent(this, {QEvent::LanguageChange}, [this] {
        retranslate();
        model_->reload();
    });
    onEvent(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] { refresh(); });
    setGround(this, Tint::Base, Qt::TopEdge);
}

void StartPage::setDragging(bool dragging)
{
    drop_->dragging = dragging;
    drop_->update();
}

void StartPage::retranslate()
{
    const auto shortcut = [this](const char* id) {
        return actions_.action(QString::fromLatin1(id))->shortcut().toString(QKeySequence::NativeText);
    };
    openTitle_->setText(tr("Open"));
    folder_->setTexts(tr("Folder…"), tr("a partition, a log directory, a cluster or a support bundle"),
                      shortcut("file.openFolder"));
    file_->setTexts(tr("File or archive…"), tr("a segment, server.log, .tar.gz, .zip or a saved case"),
                    shortcut("file.openFile"));
    drop_->title = tr("Drop a folder or file here");
    drop_->line = tr("Opening files never modifies them, so the broker can keep running.");
    //: title above what can be tried out
    tryTitle_->setText(tr("Get started"));
    cluster_->setTexts(tr("Demo cluster"), tr("three brokers after a power failure, with their server logs"));
    demo_->setTexts(tr("Demo partition"), tr("a private copy with real corruption to inspect and repair"));
    lessons_->setTexts(tr("Lessons and free lab"), tr("watch a small log grow, roll and crash"),
                       shortcut("help.lessons"));
    footer_->setText(tr("Supports Kafka 0.8 to 4.x. Independent of the Apache Kafka project."));
    recentTitle_->setText(tr("Recent"));
    empty_->setText(tr("Recently opened items appear here with their last verdict."));
    clear_->setText(tr("Clear list"));
    list_->setAccessibleName(tr("Recent"));
    drop_->update();
}

void StartPage::refresh()
{
    const bool any = model_->rowCount() > 0;
    list_->setVisible(any);
    clear_->setVisible(any);
    empty_->setVisible(!any);
    // The button follows the last row instead of sitting at the foot of the page.
    list_->setMaximumHeight(scaled(kRowHeight) * qMax(1, model_->rowCount()) + 4);
    setQuiet(footer_, secondaryFont());
    setQuiet(empty_, secondaryFont());
    for (QLabel* label : {openTitle_, tryTitle_, recentTitle_}) {
        label->setFont(headlineFont());
    }
}

bool StartPage::takeKey(const QKeyEvent& key)
{
    const QModelIndex current = list_->currentIndex();
    const QString path = current.data(RecentModel::kPathRole).toString();
    if (current.isValid() && key.key() == Qt::Key_Delete) {
        emit forgetRequested(path);
    } else if (current.isValid() && key.text() == QLatin1String("p")) {
        recent_.setPinned(path, !current.data(RecentModel::kPinnedRole).toBool());
    } else {
        return false;
    }
    return true;
}

} // namespace ui
