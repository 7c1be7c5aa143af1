#include "ui/widgets/shell_style.h"

#include <QAbstractItemView>
#include <QAbstractSpinBox>
#include <QApplication>
#include <QLabel>
#include <QPainter>
#include <QStyleFactory>
#include <QStyleOption>
#include <QTabBar>

#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"

namespace ui {

namespace {

constexpr int kFocusBar = 3;

bool hasProperty(const QWidget* widget, const char* name)
{
    return widget != nullptr && widget->property(name).toBool();
}

/// The option of an element that has this kind of option; otherwise null.
template <class Option>
const Option* optionIf(bool isElement, const QStyleOption* option)
{
    return isElement ? qstyleoption_cast<const Option*>(option) : nullptr;
}

void drawMiddleLine(QPainter* painter, const QRect& rect, bool vertical)
{
    painter->fillRect(vertical ? QRect(rect.center().x(), rect.top(), 1, rect.height())
                               : QRect(rect.left(), rect.center().y(), rect.width(), 1),
                      Tints::current().color(Tint::Line));
}

void drawField(QPainter* painter, const QStyleOption& option)
{
    const Tints tints = Tints::current();
    const bool enabled = option.state.testFlag(QStyle::State_Enabled);
    drawPanel(painter, option.rect, tints.color(enabled ? Tint::Base : Tint::Window),
              tints.color(enabled ? Tint::LineStrong : Tint::Line), kCornerRadius);
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        drawFocus(painter, option.rect, false);
    }
}

bool selectsRows(const QWidget* widget)
{
    const auto* view = qobject_cast<const QAbstractItemView*>(widget);
    return view != nullptr && view->selectionBehavior() == QAbstractItemView::SelectRows;
}

void drawButtonPanel(QPainter* painter, const QStyleOption& option, const QWidget* widget)
{
    const Tints tints = Tints::current();
    const bool enabled = option.state.testFlag(QStyle::State_Enabled);
    const bool down = option.state.testFlag(QStyle::State_Sunken);
    const bool hovered = enabled && option.state.testFlag(QStyle::State_MouseOver);
    QColor fill = tints.color(hovered ? Tint::Hover : Tint::Raised);
    QColor border = tints.color(enabled ? Tint::LineStrong : Tint::Line);
    if (hasProperty(widget, "primary") && enabled) {
        fill = hasProperty(widget, "destructive") ? tints.foreground(Look::Loss) : tints.color(Tint::Accent);
        if (down || hovered) {
            fill = tints.isDark() ? fill.lighter(down ? 115 : 107) : fill.darker(down ? 125 : 112);
        }
        border = fill;
    } else if (option.state.testFlag(QStyle::State_On)) {
        fill = tints.color(Tint::AccentBackground);
        border = tints.color(Tint::Accent);
    } else if (down) {
        fill = tints.color(Tint::AccentBackground);
    }
    drawPanel(painter, option.rect, fill, border, kCornerRadius);
    if (option.state.testFlag(QStyle::State_HasFocus) && option.state.testFlag(QStyle::State_KeyboardFocusChange)) {
        drawFocus(painter, option.rect, hasProperty(widget, "primary"));
    }
}

void drawToolPanel(QPainter* painter, const QStyleOption& option)
{
    const Tints tints = Tints::current();
    const bool enabled = option.state.testFlag(QStyle::State_Enabled);
    if (option.state.testFlag(QStyle::State_On)) {
        drawPanel(painter, option.rect, tints.color(Tint::AccentBackground), tints.color(Tint::Accent), kCornerRadius);
    } else if (enabled && option.state.testFlag(QStyle::State_Sunken)) {
        drawPanel(painter, option.rect, tints.color(Tint::AccentBackground), tints.color(Tint::Line), kCornerRadius);
    } else if (enabled && option.state.testFlag(QStyle::State_MouseOver)) {
        drawPanel(painter, option.rect, tints.color(Tint::Hover), tints.color(Tint::Line), kCornerRadius);
    }
    if (option.state.testFlag(QStyle::State_HasFocus) && option.state.testFlag(QStyle::State_KeyboardFocusChange)) {
        drawFocus(painter, option.rect, false);
    }
}

void drawCheck(QPainter* painter, const QStyleOption& option, bool round)
{
    const Tints tints = Tints::current();
    const bool enabled = option.state.testFlag(QStyle::State_Enabled);
    const bool on = option.state.testFlag(QStyle::State_On);
    const bool some = option.state.testFlag(QStyle::State_NoChange);
    const QColor accent = tints.color(enabled ? Tint::Accent : Tint::Disabled);
    const int side = qMin(option.rect.width(), option.rect.height());
    const QRect box = QStyle::alignedRect(option.direction, Qt::AlignCenter, QSize(side, side), option.rect);
    const bool filled = (on || some) && !round;
    drawPanel(painter, box, filled ? accent : tints.color(Tint::Base),
              on || some ? accent : tints.color(enabled ? Tint::LineStrong : Tint::Line), round ? side / 2.0 : 3);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    const QRectF area = box;
    if (round && on) {
        painter->setPen(Qt::NoPen);
        painter->setBrush(accent);
        painter->drawEllipse(area.center(), side * 0.26, side * 0.26);
    } else if (filled) {
        painter->setPen(QPen(tints.color(Tint::OnAccent), side / 8.0, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
        const auto at = [&](qreal x, qreal y) {
            return QPointF(area.left() + x * area.width(), area.top() + y * area.height());
        };
        painter->drawPolyline(some ? QPolygonF({at(0.28, 0.5), at(0.72, 0.5)})
                                   : QPolygonF({at(0.24, 0.52), at(0.43, 0.7), at(0.77, 0.31)}));
    }
    painter->restore();
}

void drawItemPanel(QPainter* painter, const QStyleOptionViewItem& option)
{
    if (option.backgroundBrush.style() != Qt::NoBrush) {
        painter->fillRect(option.rect, option.backgroundBrush);
    }
    const Tints tints = Tints::current();
    if (option.state.testFlag(QStyle::State_Selected)) {
        painter->fillRect(option.rect, tints.color(Tint::Selected));
        // Where whole rows are selected, the view that has the keyboard shows it by a bar at the row's beginning.
        const bool first = option.viewItemPosition == QStyleOptionViewItem::Beginning ||
                           option.viewItemPosition == QStyleOptionViewItem::OnlyOne;
        if (first && selectsRows(option.widget) && option.widget->hasFocus()) {
            painter->fillRect(QRect(option.rect.topLeft(), QSize(kFocusBar, option.rect.height())),
                              tints.color(Tint::Accent));
        }
    } else if (option.state.testFlag(QStyle::State_MouseOver) && option.state.testFlag(QStyle::State_Enabled)) {
        painter->fillRect(option.rect, tints.color(Tint::Hover));
    }
}

void drawTab(QPainter* painter, const QStyleOption& option)
{
    const Tints tints = Tints::current();
    const bool selected = option.state.testFlag(QStyle::State_Selected);
    if (!selected && option.state.testFlag(QStyle::State_MouseOver) && option.state.testFlag(QStyle::State_Enabled)) {
        painter->fillRect(option.rect, tints.color(Tint::Hover));
    }
    if (selected) {
        constexpr int kLine = 3;
        painter->fillRect(QRect(option.rect.left(), option.rect.bottom() - kLine + 1, option.rect.width(), kLine),
                          tints.color(Tint::Accent));
    }
    if (option.state.testFlag(QStyle::State_HasFocus)) {
        drawFocus(painter, option.rect.adjusted(1, 1, -1, -3), false);
    }
}

void drawHeaderSection(QPainter* painter, const QStyleOptionHeader& option)
{
    const Tints tints = Tints::current();
    painter->fillRect(option.rect, tints.color(Tint::Window));
    const QColor line = tints.color(Tint::Line);
    painter->fillRect(QRect(option.rect.left(), option.rect.bottom(), option.rect.width(), 1), line);
    if (option.position != QStyleOptionHeader::End && option.position != QStyleOptionHeader::OnlyOneSection) {
        painter->fillRect(QRect(option.rect.right(), option.rect.top(), 1, option.rect.height()), line);
    }
}

void drawScrollBar(QPainter* painter, const QStyleOptionSlider& option, const QRect& thumb)
{
    const Tints tints = Tints::current();
    painter->fillRect(option.rect, tints.color(Tint::Window));
    if (option.minimum == option.maximum) {
        return;
    }
    const bool held =
        option.state.testFlag(QStyle::State_Sunken) && option.activeSubControls == QStyle::SC_ScrollBarSlider;
    const bool hovered = option.state.testFlag(QStyle::State_MouseOver);
    const QRectF inner = option.orientation == Qt::Vertical ? QRectF(thumb).adjusted(3, 2, -3, -2)
                                                            : QRectF(thumb).adjusted(2, 3, -2, -3);
    drawRounded(painter, inner, Qt::NoPen,
                tints.color(held      ? Tint::Text2
                            : hovered ? Tint::Disabled
                                      : Tint::LineStrong),
                3);
}

void drawSpinBox(QPainter* painter, const QStyleOptionSpinBox& option, const QRect& up, const QRect& down)
{
    drawField(painter, option);
    const auto arrow = [&](const QRect& place, Qt::ArrowType direction, QAbstractSpinBox::StepEnabledFlag step) {
        const bool usable = option.state.testFlag(QStyle::State_Enabled) && option.stepEnabled.testFlag(step);
        drawChevron(painter, QRectF(place).center(), direction,
                    Tints::current().color(usable ? Tint::Text : Tint::Disabled), scaled(3));
    };
    arrow(up, Qt::UpArrow, QAbstractSpinBox::StepUpEnabled);
    arrow(down, Qt::DownArrow, QAbstractSpinBox::StepDownEnabled);
}

void drawProgress(QPainter* painter, const QStyleOptionProgressBar& option)
{
    const Tints tints = Tints::current();
    drawPanel(painter, option.rect, tints.color(Tint::Base), tints.color(Tint::LineStrong), 3);
    if (option.maximum > option.minimum && option.progress > option.minimum) {
        const qreal part = static_cast<qreal>(option.progress - option.minimum) / (option.maximum - option.minimum);
        QRectF done = option.rect.adjusted(2, 2, -2, -2);
        done.setWidth(done.width() * qMin<qreal>(part, 1));
        drawRounded(painter, done, Qt::NoPen, tints.color(Tint::Accent), 2);
    } else if (option.maximum == option.minimum) { // the share is unknown
        painter->fillRect(option.rect.adjusted(2, 2, -2, -2), QBrush(tints.color(Tint::Accent), Qt::BDiagPattern));
    }
}

} // namespace

ShellStyle::ShellStyle()
    : QProxyStyle(QStyleFactory::create(QStringLiteral("Fusion")))
{
}

void ShellStyle::drawPrimitive(PrimitiveElement element, const QStyleOption* option, QPainter* painter,
                               const QWidget* widget) const
{
    const Tints tints = Tints::current();
    const auto chevron = [&](Qt::ArrowType direction, qreal reach) {
        drawChevron(painter, QRectF(option->rect).center(), direction, tints.color(Tint::Text2), reach);
    };
    switch (element) {
    case PE_PanelButtonCommand:
        drawButtonPanel(painter, *option, widget);
        return;
    case PE_PanelButtonTool:
        drawToolPanel(painter, *option);
        return;
    case PE_PanelLineEdit:
    case PE_FrameLineEdit:
        if (const auto* frame = qstyleoption_cast<const QStyleOptionFrame*>(option);
            frame != nullptr && frame->lineWidth <= 0) {
            painter->fillRect(option->rect, option->palette.brush(QPalette::Base));
        } else {
            drawField(painter, *option);
        }
        return;
    case PE_IndicatorCheckBox:
    case PE_IndicatorItemViewItemCheck:
    case PE_IndicatorRadioButton:
        drawCheck(painter, *option, element == PE_IndicatorRadioButton);
        return;
    case PE_PanelItemViewItem:
        if (const auto* item = qstyleoption_cast<const QStyleOptionViewItem*>(option)) {
            drawItemPanel(painter, *item);
        }
        return;
    case PE_PanelItemViewRow:
        if (const auto* item = qstyleoption_cast<const QStyleOptionViewItem*>(option)) {
            if (item->state.testFlag(State_Selected)) {
                painter->fillRect(item->rect, tints.color(Tint::Selected));
            } else if (item->features.testFlag(QStyleOptionViewItem::Alternate)) {
                painter->fillRect(item->rect, tints.color(Tint::Alternate));
            }
        }
        return;
    case PE_PanelScrollAreaCorner:
        painter->fillRect(option->rect, tints.color(Tint::Window));
        return;
    case PE_FrameFocusRect:
        if (!selectsRows(widget)) { // else drawItemPanel() shows it
            drawFocus(painter, option->rect, false);
        }
        return;
    case PE_IndicatorBranch:
        if (option->state.testFlag(State_Children)) {
            chevron(option->state.testFlag(State_Open) ? Qt::DownArrow : Qt::RightArrow, scaled(32) / 10.0);
        }
        return;
    case PE_Frame:
    case PE_FrameMenu:
    case PE_FrameWindow:
        drawPanel(painter, option->rect, Qt::transparent, tints.color(Tint::Line), 0);
        return;
    case PE_PanelStatusBar:
        painter->fillRect(option->rect, tints.color(Tint::Window));
        painter->fillRect(option->rect.adjusted(0, 0, 0, 1 - option->rect.height()), tints.color(Tint::Line));
        return;
    case PE_FrameTabBarBase:
        painter->fillRect(option->rect, tints.color(Tint::Line));
        return;
    case PE_FrameStatusBarItem:
    case PE_FrameDockWidget:
    case PE_PanelToolBar:
        return;
    case PE_IndicatorDockWidgetResizeHandle:
        painter->fillRect(option->rect, tints.color(Tint::Window));
        drawMiddleLine(painter, option->rect, option->rect.height() > option->rect.width());
        return;
    case PE_IndicatorTabClose: {
        QStyleOption panel = *option;
        panel.state.setFlag(State_On, false);
        panel.state.setFlag(State_HasFocus, false);
        if (option->state.testFlag(State_MouseOver)) {
            drawToolPanel(painter, panel);
        }
        icon(QStringLiteral("close"), Tint::Text2).paint(painter, option->rect.adjusted(2, 2, -2, -2));
        return;
    }
    case PE_IndicatorHeaderArrow:
        if (const auto* header = qstyleoption_cast<const QStyleOptionHeader*>(option);
            header != nullptr && header->sortIndicator != QStyleOptionHeader::None) {
            chevron(header->sortIndicator == QStyleOptionHeader::SortUp ? Qt::UpArrow : Qt::DownArrow, 3);
        }
        return;
    case PE_IndicatorArrowDown:
        chevron(Qt::DownArrow, scaled(32) / 10.0);
        return;
    default:
        QProxyStyle::drawPrimitive(element, option, painter, widget);
    }
}

int ShellStyle::pixelMetric(PixelMetric metric, const QStyleOption* option, const QWidget* widget) const
{
    switch (metric) {
    case PM_SplitterWidth:
        return 1; // Qt widens what can be grabbed
    case PM_DockWidgetSeparatorExtent:
        return 4;
    case PM_ScrollBarExtent:
        return 12;
    case PM_ScrollBarSliderMin:
        return 28;
    case PM_DefaultFrameWidth:
        return 1;
    case PM_ButtonMargin:
        return 10;
    case PM_ButtonShiftHorizontal:
    case PM_ButtonShiftVertical:
    case PM_DockWidgetFrameWidth:
    case PM_ToolBarFrameWidth:
    case PM_MenuBarPanelWidth:
    case PM_TabBarTabShiftHorizontal:
    case PM_TabBarTabShiftVertical:
    case PM_TabBarTabOverlap:
        return 0;
    case PM_IndicatorWidth:
    case PM_IndicatorHeight:
    case PM_ExclusiveIndicatorWidth:
    case PM_ExclusiveIndicatorHeight:
    case PM_ButtonIconSize:
    case PM_SmallIconSize:
    case PM_TabBarIconSize:
    case PM_ToolBarIconSize:
    case PM_TabCloseIndicatorWidth:
    case PM_TabCloseIndicatorHeight:
        return scaled(16);
    case PM_TabBarTabHSpace:
        return 40;
    case PM_TreeViewIndentation:
        return scaled(14);
    case PM_HeaderMargin:
        return 7;
    case PM_HeaderMarkSize:
        return 9;
    case PM_MenuBarHMargin:
        return 6;
    case PM_FocusFrameHMargin:
        return 4;
    default:
        return QProxyStyle::pixelMetric(metric, option, widget);
    }
}

int ShellStyle::styleHint(StyleHint hint, const QStyleOption* option, const QWidget* widget,
                          QStyleHintReturn* result) const
{
    switch (hint) {
    case SH_EtchDisabledText:
    case SH_DitherDisabledText:
    case SH_ScrollBar_ContextMenu:
    case SH_DialogButtonBox_ButtonsHaveIcons:
        return 0;
    case SH_ItemView_ShowDecorationSelected: // a selected row is one bar, tree indentation included
    case SH_UnderlineShortcut:
        return 1;
    case SH_TabBar_Alignment:
        return Qt::AlignLeft;
    case SH_ToolTip_WakeUpDelay:
        return 400;
    default:
        return QProxyStyle::styleHint(hint, option, widget, result);
    }
}

QSize ShellStyle::sizeFromContents(ContentsType type, const QStyleOption* option, const QSize& size,
                                   const QWidget* widget) const
{
    QSize whole = QProxyStyle::sizeFromContents(type, option, size, widget);
    switch (type) {
    case CT_PushButton:
        whole.setHeight(qMax(scaled(28), size.height() + 10));
        whole.setWidth(size.width() + scaled(26));
        break;
    case CT_ComboBox:
    case CT_LineEdit:
    case CT_SpinBox:
        whole.setHeight(qMax(whole.height(), scaled(28)));
        break;
    case CT_ToolButton:
        whole = whole.expandedTo(QSize(scaled(28), scaled(28)));
        break;
    case CT_TabBarTab:
        if (const auto* tab = qstyleoption_cast<const QStyleOptionTab*>(option)) {
            // The selected tab is bold: every tab has room for that, so that they don't move.
            const QFontMetrics plain(bodyFont());
            const QFontMetrics strong(bold(bodyFont()));
            whole.rwidth() += strong.horizontalAdvance(tab->text) - plain.horizontalAdvance(tab->text);
            whole.setHeight(scaled(34));
        }
        break;
    case CT_HeaderSection:
        whole.setHeight(qMax(whole.height(), scaled(31)));
        break;
    case CT_MenuBarItem:
        whole = QSize(size.width() + scaled(14), scaled(26));
        break;
    case CT_ItemViewItem:
        whole.setHeight(qMax(whole.height(), scaled(20)));
        break;
    default:
        break;
    }
    return whole;
}

void ShellStyle::polish(QWidget* widget)
{
    QProxyStyle::polish(widget);
    // Qt would guess from the text, which often has names from disk. Tool tips go through literalToolTip().
    if (auto* label = qobject_cast<QLabel*>(widget);
        label != nullptr && label->textFormat() == Qt::AutoText && !label->isWindow()) {
        label->setTextFormat(Qt::PlainText);
    }
    if (hasProperty(widget, "primary")) {
        widget->setFont(bold(widget->font()));
    }
    if (qobject_cast<QAbstractItemView*>(widget) != nullptr || qobject_cast<QTabBar*>(widget) != nullptr) {
        widget->setAttribute(Qt::WA_Hover);
    }
}

void applyStyle()
{
    QApplication::setStyle(new ShellStyle);
}

void ShellStyle::drawControl(ControlElement element, const QStyleOption* option, QPainter* painter,
                             const QWidget* widget) const
{
    const Tints tints = Tints::current();
    const auto drawLabel = [&](auto label, QPalette::ColorRole role, Tint tint, const QFont& font) {
        label.state.setFlag(State_HasFocus, false); // the ring belongs to the shape
        label.palette.setColor(role, tints.color(tint));
        painter->save();
        painter->setFont(font);
        QProxyStyle::drawControl(element, &label, painter, widget);
        painter->restore();
    };
    const bool enabled = option->state.testFlag(State_Enabled);
    const bool selected = option->state.testFlag(State_Selected);
    if (const auto* button = optionIf<QStyleOptionButton>(element == CE_PushButtonLabel, option);
        button != nullptr && enabled && hasProperty(widget, "primary")) {
        drawLabel(*button, QPalette::ButtonText, Tint::OnAccent, painter->font());
    } else if (const auto* tool = optionIf<QStyleOptionToolButton>(element == CE_ToolButtonLabel, option);
               tool != nullptr && tool->toolButtonStyle == Qt::ToolButtonTextBesideIcon) {
        QStyleOptionToolButton copy = *tool;
        copy.rect.adjust(3, 0, 0, 0); // clear of the focus ring
        QProxyStyle::drawControl(element, &copy, painter, widget);
    } else if (element == CE_TabBarTabShape) {
        drawTab(painter, *option);
    } else if (const auto* tab = optionIf<QStyleOptionTab>(element == CE_TabBarTabLabel, option)) {
        drawLabel(*tab, QPalette::WindowText, selected ? Tint::Text : Tint::Text2,
                  selected ? bold(bodyFont()) : bodyFont());
    } else if (const auto* section = optionIf<QStyleOptionHeader>(element == CE_HeaderSection, option)) {
        drawHeaderSection(painter, *section);
    } else if (const auto* title = optionIf<QStyleOptionHeader>(element == CE_HeaderLabel, option)) {
        drawLabel(*title, QPalette::ButtonText, Tint::Text2, bold(secondaryFont()));
    } else if (element == CE_HeaderEmptyArea) {
        painter->fillRect(option->rect, tints.color(Tint::Line));
        painter->fillRect(option->rect.adjusted(0, 0, 0, -1), tints.color(Tint::Window));
    } else if (element == CE_MenuBarEmptyArea || element == CE_ToolBar || element == CE_Splitter) {
        painter->fillRect(option->rect, tints.color(element == CE_Splitter ? Tint::Line : Tint::Window));
    } else if (const auto* item = optionIf<QStyleOptionMenuItem>(element == CE_MenuBarItem, option)) {
        painter->fillRect(option->rect, tints.color(Tint::Window));
        if (selected) {
            drawPanel(painter, option->rect.adjusted(0, 1, 0, -1), tints.color(Tint::AccentBackground), Qt::transparent,
                      kCornerRadius);
        }
        drawItemText(painter, option->rect, Qt::AlignCenter | Qt::TextSingleLine | Qt::TextShowMnemonic, item->palette,
                     enabled, item->text, QPalette::WindowText);
    } else if (const auto* bar = optionIf<QStyleOptionProgressBar>(element == CE_ProgressBar, option)) {
        drawProgress(painter, *bar);
    } else if (const auto* frame = optionIf<QStyleOptionFrame>(element == CE_ShapedFrame, option);
               frame != nullptr && (frame->frameShape == QFrame::HLine || frame->frameShape == QFrame::VLine)) {
        drawMiddleLine(painter, option->rect, frame->frameShape == QFrame::VLine);
    } else {
        QProxyStyle::drawControl(element, option, painter, widget);
    }
}

void ShellStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex* option, QPainter* painter,
                                    const QWidget* widget) const
{
    const auto placeOf = [&](SubControl part) { return subControlRect(control, option, part, widget); };
    if (const auto* slider = optionIf<QStyleOptionSlider>(control == CC_ScrollBar, option)) {
        drawScrollBar(painter, *slider, placeOf(SC_ScrollBarSlider));
    } else if (const auto* spin = optionIf<QStyleOptionSpinBox>(control == CC_SpinBox, option)) {
        drawSpinBox(painter, *spin, placeOf(SC_SpinBoxUp), placeOf(SC_SpinBoxDown));
    } else if (const auto* box = optionIf<QStyleOptionComboBox>(control == CC_ComboBox, option)) {
        QStyleOption panel = *option;
        panel.state.setFlag(State_On, false);
        panel.state.setFlag(State_KeyboardFocusChange, true); // a box shows its focus always
        if (box->editable) {
            drawField(painter, panel);
        } else {
            drawButtonPanel(painter, panel, widget);
        }
        drawChevron(painter, QRectF(placeOf(SC_ComboBoxArrow)).center(), Qt::DownArrow,
                    Tints::current().color(option->state.testFlag(State_Enabled) ? Tint::Text : Tint::Disabled),
                    scaled(36) / 10.0);
    } else {
        QProxyStyle::drawComplexControl(control, option, painter, widget);
    }
}

QRect ShellStyle::subControlRect(ComplexControl control, const QStyleOptionComplex* option, SubControl part,
                                 const QWidget* widget) const
{
    const auto* slider = optionIf<QStyleOptionSlider>(control == CC_ScrollBar, option);
    if (slider == nullptr) {
        return QProxyStyle::subControlRect(control, option, part, widget);
    }
    // No arrow buttons: the whole bar is groove.
    const bool vertical = slider->orientation == Qt::Vertical;
    const int length = vertical ? slider->rect.height() : slider->rect.width();
    const auto range = static_cast<qint64>(slider->maximum) - slider->minimum;
    const qint64 whole = range + slider->pageStep;
    int thumb = length;
    if (range > 0 && whole > 0) {
        thumb = static_cast<int>(static_cast<qint64>(slider->pageStep) * length / whole);
        thumb = qBound(qMin(pixelMetric(PM_ScrollBarSliderMin, option, widget), length), thumb, length);
    }
    const int start = sliderPositionFromValue(slider->minimum, slider->maximum, slider->sliderPosition, length - thumb,
                                              slider->upsideDown);
    const auto span = [&](int from, int size) {
        return vertical ? QRect(slider->rect.left(), slider->rect.top() + from, slider->rect.width(), size)
                        : QRect(slider->rect.left() + from, slider->rect.top(), size, slider->rect.height());
    };
    switch (part) {
    case SC_ScrollBarSlider:
        return span(start, thumb);
    case SC_ScrollBarGroove:
        return span(0, length);
    case SC_ScrollBarSubPage:
        return span(0, start);
    case SC_ScrollBarAddPage:
        return span(start + thumb, length - start - thumb);
    default:
        return {};
    }
}

QRect ShellStyle::subElementRect(SubElement element, const QStyleOption* option, const QWidget* widget) const
{
    QRect rect = QProxyStyle::subElementRect(element, option, widget);
    if (const auto* frame = optionIf<QStyleOptionFrame>(element == SE_LineEditContents, option);
        frame != nullptr && frame->lineWidth > 0) {
        rect.adjust(5, 0, -5, 0);
    } else if (element == SE_HeaderArrow) {
        rect.moveTop(option->rect.top() + (option->rect.height() - rect.height()) / 2);
    }
    return rect;
}

} // namespace ui
