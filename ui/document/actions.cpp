#include "ui/document/actions.h"

#include <QActionGroup>
#include <QApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QRegularExpression>
#include <QTextEdit>
#include <QTimer>

#include <algorithm>

#include "ui/widgets/widgets.h"

namespace ui {

namespace {

QList<QKeySequence> shortcutsOf(const ActionSpec& spec)
{
    QList<QKeySequence> shortcuts;
    for (const QString& text : QString::fromLatin1(spec.shortcut).split(QStringLiteral("; "), Qt::SkipEmptyParts)) {
        shortcuts.push_back(QKeySequence::fromString(text, QKeySequence::PortableText));
    }
    return shortcuts;
}

template <class Editor>
bool runInEditor(QWidget* focus, const QString& id)
{
    auto* const editor = qobject_cast<Editor*>(focus);
    if (editor != nullptr && id == u"edit.copy") {
        editor->copy();
        return true;
    }
    if (editor != nullptr && id == u"edit.selectAll") {
        editor->selectAll();
        return true;
    }
    return false;
}

/// Text that has the focus is what Copy and Select All mean, although a visible view handles them too. Qt leaves their
/// keys to the window while the text is read-only, as the manual is.
bool runOnFocusedText(const QString& id)
{
    QWidget* const focus = QApplication::focusWidget();
    if (const auto* const label = qobject_cast<QLabel*>(focus); id == u"edit.copy" && label != nullptr && label->hasSelectedText()) {
        copyText(label->selectedText());
        return true;
    }
    return runInEditor<QLineEdit>(focus, id) || runInEditor<QTextEdit>(focus, id) || runInEditor<QPlainTextEdit>(focus, id);
}

} // namespace

ActionRegistry::ActionRegistry(QObject* parent)
    : QObject(parent)
{
    QHash<QString, QActionGroup*> groups;
    for (const ActionSpec& spec : allActions()) {
        if (spec.submenu) {
            continue;
        }
        const QString id = QString::fromLatin1(spec.id);
        auto* action = new QAction(this);
        action->setObjectName(id);
        action->setShortcuts(shortcutsOf(spec));
        action->setEnabled(false);
        action->setProperty("whileHidden", spec.whileHidden);
        const QString group = QString::fromLatin1(spec.group);
        action->setCheckable(!group.isEmpty());
        if (!group.isEmpty() && group != QLatin1String("on")) {
            if (!groups.contains(group)) {
                groups.insert(group, new QActionGroup(this));
            }
            groups.value(group)->addAction(action);
        }
        connect(action, &QAction::triggered, this, [this, id] { trigger(id); });
        actions_.insert(id, action);
        order_.push_back(id);
    }
    retranslate();
    connect(qApp, &QApplication::focusChanged, this, &ActionRegistry::refresh);
}

void ActionRegistry::addTo(QWidget& menu, std::initializer_list<const char*> names) const
{
    for (const char* name : names) {
        menu.addAction(action(QString::fromLatin1(name)));
    }
}

void ActionRegistry::retranslate()
{
    for (const ActionSpec& spec : allActions()) {
        if (QAction* found = action(QString::fromLatin1(spec.id))) {
            found->setText(tr(spec.text));
        }
    }
}

QString ActionRegistry::title(const QString& id) const
{
    static const QRegularExpression mnemonic(QStringLiteral("\\(&.\\)|&"));
    QString text = actions_.value(id)->text();
    text.remove(mnemonic);
    const QString menu = id.section(QLatin1Char('.'), 0, 1);
    for (const ActionSpec& spec : allActions()) {
        if (spec.submenu && menu == QLatin1String(spec.id)) {
            //: a command that stands in a submenu: title of the submenu, command
            return tr("%1: %2").arg(tr(spec.text).remove(mnemonic), text);
        }
    }
    return text;
}

void ActionRegistry::handle(const QString& id, QWidget* owner, std::function<void()> run, std::function<bool()> enabled)
{
    handlers_[id].push_back({owner, std::move(run), std::move(enabled)});
    connect(owner, &QObject::destroyed, this, [this] { refresh(); });
    refresh();
}

const ActionRegistry::Handler* ActionRegistry::chosen(const QString& id) const
{
    const auto found = handlers_.constFind(id);
    if (found == handlers_.constEnd()) {
        return nullptr;
    }
    const auto usable = [](const Handler& handler) {
        return !handler.owner.isNull() && (!handler.enabled || handler.enabled());
    };
    for (QWidget* place = QApplication::focusWidget(); place != nullptr && !place->isWindow();
         place = place->parentWidget()) {
        for (const Handler& handler : *found) {
            if (handler.owner == place && usable(handler)) {
                return &handler;
            }
        }
    }
    const auto last = [&](auto&& wanted) -> const Handler* {
        const auto place = std::find_if(found->rbegin(), found->rend(), [&](const Handler& handler) {
            return usable(handler) && wanted(*handler.owner);
        });
        return place == found->rend() ? nullptr : &*place;
    };
    if (const Handler* shown = last([](const QWidget& owner) { return !owner.isWindow() && owner.isVisible(); })) {
        return shown;
    }
    const bool whileHidden = action(id)->property("whileHidden").toBool();
    return last([whileHidden](const QWidget& owner) { return whileHidden || owner.isWindow(); });
}

void ActionRegistry::trigger(const QString& id)
{
    if (const Handler* const handler = runOnFocusedText(id) ? nullptr : chosen(id)) {
        const std::function<void()> run = handler->run; // the handler may go while it runs
        run();
    }
    refresh();
}

void ActionRegistry::refresh()
{
    if (!refreshPending_) {
        refreshPending_ = true;
        QTimer::singleShot(0, this, &ActionRegistry::refreshNow);
    }
}

void ActionRegistry::refreshNow()
{
    refreshPending_ = false;
    for (std::vector<Handler>& handlers : handlers_) {
        std::erase_if(handlers, [](const Handler& handler) { return handler.owner.isNull(); });
    }
    for (const ActionSpec& spec : allActions()) {
        const QString id = QString::fromLatin1(spec.id);
        if (QAction* found = action(id)) {
            const bool needed = spec.needs == Needs::Nothing || (spec.needs == Needs::Document && document_) ||
                                (spec.needs == Needs::Partition && partition_) ||
                                (spec.needs == Needs::LogDir && logDir_);
            found->setEnabled(needed && chosen(id) != nullptr);
        }
    }
}

void ActionRegistry::setState(bool document, bool partition, bool logDir)
{
    document_ = document;
    partition_ = partition;
    logDir_ = logDir;
    refresh();
}

} // namespace ui
