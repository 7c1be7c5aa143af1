#include "ui/widgets/widgets.h"

#include <QAccessibleWidget>
#include <QClipboard>
#include <QGridLayout>
#include <QGuiApplication>
#include <QHelpEvent>
#include <QLabel>
#include <QPainter>
#include <QRegularExpression>
#include <QTimer>
#include <QToolTip>

#include <algorithm>

#include "ui/widgets/elided_label.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/scroll_area.h"

namespace ui {
namespace {

/// An event filter made of a function. It is a child of the widget, which deletes it.
class EventWatch : public QObject {
public:
    /// `filter` returns whether it has dealt with the event.
    EventWatch(QWidget* widget, std::function<bool(QEvent*)> filter)
        : QObject(widget)
        , filter_(std::move(filter))
    {
        widget->installEventFilter(this);
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override { return filter_(event); }

private:
    std::function<bool(QEvent*)> filter_;
};

class SpokenWidget : public QAccessibleWidget {
public:
    SpokenWidget(QWidget* widget, QAccessible::Role role, std::function<QString()> value)
        : QAccessibleWidget(widget, role)
        , value_(std::move(value))
    {
    }

    QString text(QAccessible::Text kind) const override
    {
        return kind == QAccessible::Value ? value_() : QAccessibleWidget::text(kind);
    }

private:
    std::function<QString()> value_;
};

QBoxLayout* filledBox(QBoxLayout* box, const std::vector<BoxItem>& items, QMargins margins, int spacing)
{
    box->setContentsMargins(margins);
    box->setSpacing(spacing);
    for (const BoxItem& item : items) {
        item.addTo(*box);
    }
    return box;
}

} // namespace

BoxItem boxStretch(int factor)
{
    return BoxItem([factor](QBoxLayout& box) { box.addStretch(factor); });
}

BoxItem boxGap(int pixels)
{
    return BoxItem([pixels](QBoxLayout& box) { box.addSpacing(pixels); });
}

QBoxLayout* layRow(QWidget* parent, const std::vector<BoxItem>& items, QMargins margins, int spacing)
{
    return filledBox(new QHBoxLayout(parent), items, margins, spacing);
}

QBoxLayout* layColumn(QWidget* parent, const std::vector<BoxItem>& items, QMargins margins, int spacing)
{
    return filledBox(new QVBoxLayout(parent), items, margins, spacing);
}

QBoxLayout* layDialog(QDialog* dialog, std::vector<BoxItem> items, QDialogButtonBox* buttons)
{
    QObject::connect(buttons, &QDialogButtonBox::rejected, dialog, &QDialog::reject);
    items.emplace_back(buttons);
    return layColumn(dialog, items, {16, 14, 16, 14}, 10);
}

void onEvent(QWidget* widget, const std::vector<QEvent::Type>& types, const std::function<void()>& react)
{
    new EventWatch(widget, [types, react](QEvent* event) {
        if (std::ranges::count(types, event->type()) > 0) {
            react();
        }
        return false;
    });
}

void onRestyle(QWidget* widget, const std::function<void()>& react)
{
    onEvent(widget, {QEvent::LanguageChange, QEvent::FontChange, QEvent::PaletteChange}, react);
}

void afterRestyle(QWidget* widget, const std::function<void()>& react)
{
    auto* const timer = new QTimer(widget);
    timer->setSingleShot(true);
    timer->callOnTimeout(widget, react);
    onRestyle(widget, [timer] { timer->start(); });
}

void onKey(QWidget* widget, const std::function<bool(const QKeyEvent&)>& handle)
{
    new EventWatch(widget, [handle](QEvent* event) {
        return event->type() == QEvent::KeyPress && handle(*static_cast<QKeyEvent*>(event));
    });
}

void keepEscape(QWidget* widget)
{
    new EventWatch(widget, [](QEvent* event) {
        const bool kept =
            event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape;
        event->setAccepted(kept || event->isAccepted());
        return kept;
    });
}

void onToolTip(QWidget* widget, const std::function<QString(const QPoint&)>& textAt)
{
    new EventWatch(widget, [widget, textAt](QEvent* event) {
        if (event->type() == QEvent::ToolTip) {
            const auto* const help = static_cast<QHelpEvent*>(event);
            QToolTip::showText(help->globalPos(), literalToolTip(textAt(help->pos())), widget);
        }
        return event->type() == QEvent::ToolTip;
    });
}

void setGround(QWidget* widget, Tint tint, Qt::Edges lines)
{
    onEvent(widget, {QEvent::Paint}, [=] {
        const auto inset = [lines](Qt::Edge edge) { return lines.testFlag(edge) ? 1 : 0; };
        const QMargins edges(inset(Qt::LeftEdge), inset(Qt::TopEdge), inset(Qt::RightEdge), inset(Qt::BottomEdge));
        QPainter painter(widget);
        painter.fillRect(widget->rect(), Tints::current().color(Tint::Line));
        painter.fillRect(widget->rect() - edges, Tints::current().color(tint));
    });
}

QPushButton* newButton(QWidget* parent, const char* name, const std::function<void()>& pressed)
{
    auto* const button = new QPushButton(parent);
    button->setObjectName(name);
    QObject::connect(button, &QPushButton::clicked, button, pressed);
    return button;
}

QToolButton* newIconButton(QWidget* parent, const char* icon, const char* name, const std::function<void()>& pressed)
{
    auto* const button = new QToolButton(parent);
    button->setObjectName(name);
    button->setIcon(ui::icon(QString::fromLatin1(icon)));
    button->setAutoRaise(true);
    QObject::connect(button, &QToolButton::clicked, button, pressed);
    return button;
}

void clickOnEnter(QAbstractButton* button)
{
    onKey(button, [button](const QKeyEvent& key) {
        const bool enter = key.key() == Qt::Key_Return || key.key() == Qt::Key_Enter;
        if (enter) {
            button->click();
        }
        return enter;
    });
}

void setName(QWidget* control, const QString& name)
{
    control->setAccessibleName(name);
    control->setToolTip(name);
}

void setSpokenValue(QWidget* widget, QAccessible::Role role, const std::function<QString()>& value)
{
    QAccessible::registerAccessibleInterface(new SpokenWidget(widget, role, value));
} // NOLINT(clang-analyzer-cplusplus.NewDeleteLeaks): Qt deletes it with the widget

void offerButton(QAbstractButton* button, const QString& text)
{
    button->setText(text);
    button->setVisible(!text.isEmpty());
}

QLabel* plainLabel(const QString& text, QWidget* parent)
{
    auto* const label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    label->setWordWrap(true);
    label->setMinimumWidth(1); // a long word must not widen the window
    label->setText(text);
    return label;
}

void stressWords(QLabel& label, QStringList words)
{
    const QString text = label.text();
    words.removeIf([&text](const QString& word) { return word.isEmpty() || !text.contains(word); });
    if (words.isEmpty()) {
        return;
    }

    // One name can begin with another, as "billing.eu" does with "billing".
    std::sort(words.begin(), words.end(), [](const QString& a, const QString& b) { return a.size() > b.size(); });
    for (QString& word : words) {
        word = QRegularExpression::escape(word);
    }
    const QRegularExpression anyWord(QStringLiteral(R"((?<![\w.-])(%1)(?![\w-]))").arg(words.join(u'|')));

    QString html;
    qsizetype done = 0;
    for (const QRegularExpressionMatch& word : anyWord.globalMatch(text)) {
        html += text.mid(done, word.capturedStart() - done).toHtmlEscaped();
        html += QStringLiteral("<b>%1</b>").arg(word.captured().toHtmlEscaped());
        done = word.capturedEnd();
    }
    label.setTextFormat(Qt::RichText);
    label.setText(html + text.mid(done).toHtmlEscaped());
}

void setQuiet(QWidget* label, const QFont& font)
{
    label->setFont(font);
    label->setPalette(Tints::current().quietPalette());
}

void setInk(QWidget* label, const QColor& colour)
{
    QPalette colours;
    colours.setColor(QPalette::WindowText, colour);
    label->setPalette(colours);
    label->setForegroundRole(QPalette::WindowText);
}

QFrame* newRule(QFrame::Shape shape)
{
    auto* const rule = new QFrame;
    rule->setFrameShape(shape);
    rule->setMaximumSize(shape == QFrame::VLine ? QSize(1, QWIDGETSIZE_MAX) : QSize(QWIDGETSIZE_MAX, 1));
    return rule;
}

QScrollArea* newScrollArea(QWidget* parent, QWidget* content)
{
    auto* const area = new ScrollArea(parent);
    area->setWidget(content);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    return area;
}

QFileDialog* newFileDialog(QWidget* parent, const QString& title, QFileDialog::FileMode mode, const QString& folder,
                           const QString& filter)
{
    auto* const dialog = new QFileDialog(parent, title, folder, filter);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(mode);

    // In a browser, the user expects the files of their own computer here.
    auto* const grid = qobject_cast<QGridLayout*>(dialog->layout());
    if (grid != nullptr && mode != QFileDialog::AnyFile && qEnvironmentVariableIsSet("SEGLENS_SESSION_DIR")) {
        auto* const hint = new QLabel(QCoreApplication::translate(
            "ui::MainWindow", "These are the files of the host on which Seglens runs. For files on your own computer, "
                              "cancel, and use Upload in the bar below."));
        hint->setWordWrap(true);
        grid->addWidget(hint, grid->rowCount(), 0, 1, grid->columnCount());
    }
    return dialog;
}

void discardChildren(QWidget* parent)
{
    for (QWidget* const child : parent->findChildren<QWidget*>(Qt::FindDirectChildrenOnly)) {
        child->hide();
        child->deleteLater();
    }
}

void copyText(const QString& text)
{
    QGuiApplication::clipboard()->setText(text);
}

} // namespace ui
