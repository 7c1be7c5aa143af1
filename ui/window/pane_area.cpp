// Fields and Bytes are the two panels that show the selected record or batch, decoded and in hex. Every change of the
// arrangement or the size goes through arrange(), which decides whether the pane is a drawer and what is visible. Then
// placeDrawer() or placePane() sizes the pane, and dividePane() shares it between the two panels.

#include "ui/window/pane_area.h"

#include <QAbstractButton>
#include <QApplication>
#include <QPainter>
#include <QSplitter>

#include <algorithm>

#include "ui/bytes/fields_panel.h"
#include "ui/document/document.h"
#include "ui/records/counts_panel.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/window/absence_cover.h"

namespace ui {

namespace {

// Beside the page. The least width is what 16 bytes and their text need in compact type.
constexpr int kPaneWidthPercent = 35;
constexpr int kLeastPaneWidth = 490;
constexpr int kMostPaneWidth = 620;
constexpr int kLeastListWidth = 700;
constexpr int kLeastListWidthBesideDock = 510; // the inspector and the help page are of no use without the bytes
constexpr int kFieldsHeightPercent = 51;
constexpr int kFavouredFieldsHeightPercent = 74;
constexpr int kLeastHeightToStack = 330; // in a lower pane, the panels stand side by side

// Below the page.
constexpr int kPaneHeight = 224;
constexpr int kRoomyAreaHeight = 700; // the pane gets half of what is beyond this
constexpr int kMostPaneHeightPercent = 48;
constexpr int kFieldsWidthPercent = 40;
constexpr int kMostFieldsWidth = 540;

constexpr int kHandleWidth = 28;
constexpr int kWideDrawerPercent = 92; // the offsets of the list stay in sight
constexpr QSize kLeastPanelSize(120, 60);

int percentOf(int whole, int percent)
{
    return whole * percent / 100;
}

/// A strip with an arrow and a text that runs downwards.
class DrawerHandle : public QAbstractButton {
public:
    using QAbstractButton::QAbstractButton;

    QSize sizeHint() const override { return {scaled(kHandleWidth), 0}; }

protected:
    void paintEvent(QPaintEvent*) override
    {
        const Tints tints = Tints::current();
        QPainter painter(this);
        painter.fillRect(rect(), tints.color(underMouse() ? Tint::Hover : Tint::AccentBackground));
        painter.fillRect(QRect(0, 0, 1, height()), tints.color(Tint::Line));
        if (hasFocus()) {
            drawFocus(&painter, rect(), false);
        }
        const QColor ink = tints.color(Tint::Accent);
        drawChevron(&painter, QPointF(width() / 2.0, width() / 2.0), isChecked() ? Qt::RightArrow : Qt::LeftArrow, ink,
                    scaled(4));

        // Chinese is written downwards with upright characters.
        const QRect below = rect().adjusted(0, width(), 0, 0);
        if (text().front().script() == QChar::Script_Han) {
            painter.setPen(ink);
            painter.setFont(bold(secondaryFont()));
            painter.drawText(below, Qt::AlignHCenter | Qt::AlignTop,
                             text().split(QString(), Qt::SkipEmptyParts).join(u'\n'));
            return;
        }
        painter.translate(below.topRight());
        painter.rotate(90);
        drawElided(&painter, QRectF(0, 0, below.height(), below.width()), text(), bold(secondaryFont()), ink);
    }
};

} // namespace

PaneArea::PaneArea(const ViewContext& context, QWidget* page, QWidget* parent)
    : QWidget(parent)
    , document_(context.document)
    , page_(page)
    , split_(new QSplitter(this))
    , pane_(new QWidget(this))
    , panels_(new QSplitter(pane_))
    , fields_(findView(QStringLiteral("fields"))->make(context, panels_))
    , bytes_(findView(QStringLiteral("bytes"))->make(context, panels_))
    , counts_(new CountsPanel(context, pane_))
    , cover_(new AbsenceCover(context, panels_))
    , handle_(new DrawerHandle(this))
{
    pane_->setObjectName(QStringLiteral("pane"));
    setGround(pane_, Tint::Base, Qt::LeftEdge);
    layRow(pane_, {panels_, counts_});
    counts_->setMinimumSize(kLeastPanelSize);
    for (View* const view : {fields_, bytes_}) {
        view->setMinimumSize(kLeastPanelSize); // or the buttons of its header would decide how wide the pane is
        panels_->addWidget(view);
    }
    split_->addWidget(page_);
    split_->addWidget(pane_);
    split_->setChildrenCollapsible(false);
    panels_->setChildrenCollapsible(false);

    handle_->setObjectName(QStringLiteral("pane.handle"));
    handle_->setCheckable(true);
    handle_->setAttribute(Qt::WA_Hover);
    handle_->setFocusPolicy(Qt::TabFocus);
    handle_->setCursor(Qt::PointingHandCursor);
    handle_->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Expanding);
    clickOnEnter(handle_);
    layRow(this, {{split_, 1}, handle_});

    connect(handle_, &QAbstractButton::clicked, this, &PaneArea::setDrawerOpen);
    connect(split_, &QSplitter::splitterMoved, this, [this] {
        if (arrangement_.isBesidePage) {
            sizes_.paneWidth = pane_->width();
        } else {
            sizes_.paneHeight = pane_->height();
        }
        emit sizesDragged();
    });
    connect(panels_, &QSplitter::splitterMoved, this, [this] {
        if (panels_->orientation() == Qt::Horizontal) {
            sizes_.fieldsWidth = fields_->width();
        } else {
            sizes_.fieldsHeight = fields_->height();
        }
        emit sizesDragged();
    });
    connect(&context.pages, &Pages::countsRequested, this, [this](const std::optional<core::RecordField>& field) {
        if (field) {
            counts_->countBy({core::CountedField::Kind::Field, *field});
        }
        showCounts(true);
    });
    // A partition's first screen has no switch to the counts. It appears for a user who looks at the traffic.
    const auto offerCounts = [this] {
        if (!std::exchange(offersCounts_, true)) {
            arrange();
        }
    };
    connect(context.actions.action(QStringLiteral("view.axisTime")), &QAction::triggered, this, offerCounts);
    connect(counts_, &CountsPanel::fieldsWanted, this, [this] { showCounts(false); });
    connect(&context.pages, &Pages::recordRequested, this, [this] { showCounts(false); });
    connect(&context.document, &Document::glanceReady, this, &PaneArea::arrange);
    afterRestyle(this, [this] { arrange(); });
    arrange();
}

bool PaneArea::holds(const QString& id)
{
    return id == u"fields" || id == u"bytes";
}

View* PaneArea::panel(const QString& id) const
{
    return id == u"fields" ? fields_ : bytes_;
}

void PaneArea::setArrangement(const Arrangement& arrangement)
{
    arrangement_ = arrangement;
    arrange();
}

void PaneArea::setSizes(const Sizes& sizes)
{
    sizes_ = sizes;
    arrange();
}

void PaneArea::setDrawerOpen(bool open)
{
    if (!isDrawer_ || open == isDrawerOpen_) {
        return;
    }
    const bool hadFocus = pane_->isAncestorOf(QApplication::focusWidget());
    isDrawerOpen_ = open;
    arrange();
    if (hadFocus) {
        handle_->setFocus();
    }
    emit drawerChanged();
}

void PaneArea::showCounts(bool shown)
{
    const bool hadFocus = pane_->isAncestorOf(QApplication::focusWidget());
    offersCounts_ = offersCounts_ || shown;
    if (std::exchange(wantsCounts_, shown) != shown) {
        arrange();
    }
    if (shown) {
        setDrawerOpen(true);
    }
    if (hadFocus) {
        (shown ? counts_ : fields_)->setFocus();
    }
}

void PaneArea::resizeEvent(QResizeEvent*)
{
    arrange();
}

bool PaneArea::needsDrawer() const
{
    const bool windowIsNarrow = window()->width() < scaled(kLeastListWidth + kLeastPaneWidth);
    // If the window is wide enough but a side panel is open, the list may get narrower before the pane gives way.
    const bool docksTakeRoom = width() < scaled(kLeastListWidthBesideDock + kLeastPaneWidth);
    return arrangement_.isBesidePage && arrangement_.showsPage && (windowIsNarrow || docksTakeRoom);
}

void PaneArea::arrange()
{
    const bool wasDrawer = std::exchange(isDrawer_, needsDrawer());
    // A drawer lies over the page, so it leaves the splitter and is placed by hand.
    if (isDrawer_ && !wasDrawer) {
        pane_->setParent(this);
    } else if (wasDrawer && !isDrawer_) {
        split_->addWidget(pane_);
    }

    const bool isBesideList = arrangement_.isBesidePage && arrangement_.showsPage;
    const bool showsCounts = wantsCounts_ && isBesideList;
    const bool hasPanel = arrangement_.showsFields || arrangement_.showsBytes || showsCounts;
    static_cast<FieldsPanel*>(fields_)->offerCounts(isBesideList && (document_.isLogDir() || offersCounts_));
    panels_->setVisible(!showsCounts);
    counts_->setVisible(showsCounts);
    page_->setVisible(arrangement_.showsPage);
    fields_->setVisible(arrangement_.showsFields);
    bytes_->setVisible(arrangement_.showsBytes);
    pane_->setVisible(hasPanel && !isDrawerClosed());
    pane_->layout()->setContentsMargins(isDrawer_ ? 1 : 0, 0, 0, 0); // the drawer's edge
    handle_->setText(showsCounts ? tr("Counts") : tr("Fields and Bytes"));
    handle_->setChecked(isDrawerOpen_);
    handle_->setVisible(isDrawer_ && hasPanel);
    // The cover explains an offset without a record in place of the two panels. It belongs to the record list only.
    cover_->setAllowed(arrangement_.isBesidePage && !showsCounts);

    if (isDrawer_) {
        placeDrawer();
    } else {
        placePane();
    }
    if (wasDrawer != isDrawer_) {
        emit drawerChanged();
    }
}

void PaneArea::placeDrawer()
{
    const int room = width() - handle_->sizeHint().width();
    const int most = percentOf(room, kWideDrawerPercent);
    // A low drawer has its panels side by side, and so needs more width.
    const int drawerWidth = height() < scaled(kLeastHeightToStack) ? most : std::min(most, scaled(kLeastPaneWidth));
    pane_->setGeometry(room - drawerWidth, 0, drawerWidth, height());
    pane_->raise();
    dividePane(pane_->size());
}

void PaneArea::placePane()
{
    QSize pane = size();
    if (arrangement_.isBesidePage) {
        const int usual =
            std::clamp(percentOf(width(), kPaneWidthPercent), scaled(kLeastPaneWidth), scaled(kMostPaneWidth));
        pane.setWidth(sizes_.paneWidth > 0 ? sizes_.paneWidth : usual);
        split_->setOrientation(Qt::Horizontal);
        split_->setSizes({std::max(1, width() - split_->handleWidth() - pane.width()), pane.width()});
    } else {
        const int spare = std::max(0, height() - scaled(kRoomyAreaHeight));
        const int usual = std::min(scaled(kPaneHeight) + spare / 2, percentOf(height(), kMostPaneHeightPercent));
        pane.setHeight(sizes_.paneHeight > 0 ? sizes_.paneHeight : usual);
        split_->setOrientation(Qt::Vertical);
        split_->setSizes({std::max(1, height() - split_->handleWidth() - pane.height()), pane.height()});
    }
    dividePane(pane);
}

void PaneArea::dividePane(QSize pane)
{
    const bool isLowDrawer = isDrawer_ && pane.height() < scaled(kLeastHeightToStack);
    if (arrangement_.isBesidePage && !isLowDrawer) {
        const int percent = arrangement_.favoursFields ? kFavouredFieldsHeightPercent : kFieldsHeightPercent;
        const int fields = sizes_.fieldsHeight > 0 ? sizes_.fieldsHeight : percentOf(pane.height(), percent);
        panels_->setOrientation(Qt::Vertical);
        panels_->setSizes({fields, std::max(1, pane.height() - panels_->handleWidth() - fields)});
    } else {
        const int usual = std::min(percentOf(pane.width(), kFieldsWidthPercent), scaled(kMostFieldsWidth));
        const int fields = sizes_.fieldsWidth > 0 ? sizes_.fieldsWidth : usual;
        panels_->setOrientation(Qt::Horizontal);
        panels_->setSizes({fields, std::max(1, pane.width() - panels_->handleWidth() - fields)});
    }
}

} // namespace ui
