#include "ui/window/go_field.h"

#include <QApplication>
#include <QClipboard>
#include <QKeyEvent>
#include <QListWidget>
#include <QMenu>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTimer>

#include "core/base/typed_value.h"
#include "core/case/server_log/log_story.h"
#include "core/records/query/find_query.h"
#include "core/records/query/time_condition.h"
#include "ui/document/actions.h"
#include "ui/document/names.h"
#include "ui/document/navigator.h"
#include "ui/document/scope.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/style_paint.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kFieldWidth = 420;
constexpr int kMostPlaces = 6;
constexpr int kMostRows = 12;
constexpr int kShortcutRole = Qt::UserRole;
constexpr int kMaxShownQuery = 100;
constexpr int kMaxPastedLength = 262'144;

/// The text, and at the end of the row the keys.
class RowDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const QSize own = index.data(Qt::SizeHintRole).toSize(); // of a sentence that wraps
        return {QStyledItemDelegate::sizeHint(option, index).width(), std::max(scaled(24), own.height())};
    }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        QStyledItemDelegate::paint(painter, option, index);
        painter->save();
        drawElided(painter, option.rect.adjusted(10, 0, -10, 0), index.data(kShortcutRole).toString(), secondaryFont(),
                   Tints::current().color(Tint::Text2), Qt::AlignRight);
        painter->restore();
    }
};

QList<QAction*> commandsOf(const QMenu& menu)
{
    QList<QAction*> commands;
    for (QAction* const action : menu.actions()) {
        if (action->menu() != nullptr) {
            commands += commandsOf(*action->menu());
        } else if (!action->isSeparator()) {
            commands += action;
        }
    }
    return commands;
}

} // namespace

GoField::GoField(ActionRegistry& actions, QWidget* parent)
    : QLineEdit(parent)
    , actions_(actions)
    , popup_(new QFrame(window()))
    , list_(new QListWidget(popup_))
{
    setObjectName(QStringLiteral("go"));
    fit();
    addAction(icon(QStringLiteral("find"), Tint::Text2), QLineEdit::LeadingPosition);
    keepEscape(this);
    popup_->hide();
    popup_->setFrameShape(QFrame::StyledPanel);
    popup_->setAutoFillBackground(true);
    layColumn(popup_, {list_}, {1, 1, 1, 1});
    list_->setFrameShape(QFrame::NoFrame);
    list_->setItemDelegate(new RowDelegate(list_));
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setFocusPolicy(Qt::NoFocus); // the field keeps the focus and moves the current row itself
    list_->setObjectName(QStringLiteral("go.list"));
    setMaxLength(kMaxPastedLength);
    connect(this, &QLineEdit::textEdited, this, [this] {
        refresh();
        // A pasted log message is complete, so it needs no Enter.
        if (!core::scanPastedText(text().toStdString()).empty() &&
            QApplication::clipboard()->text().simplified() == text().simplified()) {
            accept();
        }
    });
    connect(list_, &QListWidget::itemClicked, this, &GoField::accept);
    retranslate();
    onEvent(this, {QEvent::LanguageChange}, [this] { retranslate(); });
}

void GoField::retranslate()
{
    setPlaceholderText(tr("Offset, time, key, log line or >command"));
    setAccessibleName(tr("Go to offset, time or position, or run a command"));
    setToolTip(
        tr("Offset 2,143,552 · position @41941730 or +61 · time 2025-11-28 09:00, 09:00 or -2h · search key:A-17 or "
           "\"text\" · command >reload"));
    list_->setAccessibleName(tr("Input interpreted as"));
}

void GoField::setNavigator(Navigator* navigator)
{
    navigator_ = navigator;
    map_.reset();
    dismiss();
    if (navigator_ != nullptr) {
        connect(navigator_, &Navigator::failed, this, [this](const QString& sentence) { say(sentence, true); });
        connect(navigator_, &Navigator::explained, this, [this](const QString& sentence) {
            say(sentence, true);
            // It covers the verdict, and without the focus no key would close it.
            constexpr int kShownMs = 10'000;
            QTimer::singleShot(kShownMs, this, [this, sentence] {
                if (list_->count() == 1 && list_->item(0)->text() == sentence) {
                    popup_->hide();
                }
            });
        });
    }
}

/// A second press of the shortcut must not forget where the focus came from.
void GoField::takeFocus()
{
    if (!hasFocus()) {
        before_ = QApplication::focusWidget();
    }
    setFocus(Qt::ShortcutFocusReason);
}

void GoField::start()
{
    takeFocus();
    wasChosen_ = true; // also if it had the focus already
    selectAll();
    refresh();
}

void GoField::startCommand()
{
    takeFocus();
    setText(QStringLiteral(">"));
    refresh();
}

void GoField::refresh()
{
    list_->clear();
    runs_.clear();
    const GoTarget target = parseGo(text(), shownZone());
    if (const auto matches = core::scanPastedText(text().toStdString()); !matches.empty()) {
        listExplanation(tr("Explain: %1").arg(localizedSource(matches.front().message->title)));
    } else if (target.kind == GoTarget::Kind::Command) {
        listCommands(target.text);
    } else if (core::parseTypedTime(text().toStdString()).form == core::TypedTime::Form::Ambiguous) {
        say(tr("Day and month are ambiguous. Use YYYY-MM-DD."), false);
        return;
    } else if (!text().trimmed().isEmpty()) {
        const QString reading = navigator_ == nullptr ? QString() : navigator_->describe(target);
        if (!reading.isEmpty()) {
            // A time such as -2h counts from the moment of the choice.
            addRow(reading, [this] { goTo(parseGo(text(), shownZone())); });
            listTimes(target);
            if (ofCase_ || core::parseFindQuery(text().trimmed().toStdString())) { // a number or time in quotes
                listSearch();
            }
            if (target.kind == GoTarget::Kind::Time && text().simplified().count(QLatin1Char(' ')) > 3) { // a log line
                listExplanation(tr("Not recognised. Search the manual"));
            }
        } else if (listTimes(target); list_->count() > 0) {
            listSearch();
        } else if (target.kind == GoTarget::Kind::Nothing) {
            listPlaces(text().trimmed().toStdString());
            listCommands(text().trimmed());
            const bool isCommand = list_->count() > 0;
            if (text().startsWith(QLatin1Char('/'))) {
                listExplanation(tr("Explain this file"));
            }
            listSearch();
            if (!isCommand && !text().startsWith(QLatin1Char('/'))) {
                listExplanation(list_->count() == 0 ? tr("Not recognised. Search the manual")
                                                    : tr("Search the manual"));
            }
        }
        if (list_->count() == 0 && ofCase_) {
            listSearch(); // above the partitions, a number is something to search for
        }
        if (list_->count() == 0) {
            say(navigator_ == nullptr ? tr("Open a partition first.")
                                      : tr("Not a valid offset, time or position in this partition."),
                false);
            return;
        }
    }
    if (list_->count() > 0) {
        list_->setCurrentRow(0);
    }
    place();
}

void GoField::say(const QString& sentence, bool failed)
{
    list_->clear();
    runs_.clear();
    auto* item = new QListWidgetItem(sentence, list_);
    item->setFlags(Qt::ItemIsEnabled);
    list_->setWordWrap(failed);
    if (failed) {
        const QRect room(0, 0, scaled(460 - 60), 0);
        item->setSizeHint(list_->fontMetrics().boundingRect(room, Qt::TextWordWrap, sentence).size() +
                          QSize(0, scaled(10)));
        item->setIcon(glyphIcon(Look::Info));
    }
    if (hasFocus() || failed) {
        place();
    }
}

void GoField::fit()
{
    setMinimumWidth(scaled(kFieldWidth / 4)); // it gives way to the breadcrumb
    setMaximumWidth(scaled(kFieldWidth));
}

void GoField::setCaseMap(std::shared_ptr<const CaseMap> map, bool ofCase)
{
    map_ = std::move(map);
    ofCase_ = ofCase;
}

void GoField::listPlaces(const std::string& name)
{
    if (map_ == nullptr || map_->replicas.size() < 2 || name.size() < 2) {
        return;
    }
    const auto add = [this](const QString& shown, const std::string& place) {
        addRow(tr("Open %1").arg(shown), [this, place] {
            leave();
            emit placeRequested(decodedName(place));
        });
    };
    std::string_view topic;
    for (const CaseReplica& replica : map_->replicas) {
        if (replica.foreign || !replica.name.starts_with(name) || list_->count() >= kMostPlaces) {
            continue;
        }
        if (replica.topic.starts_with(name) && std::exchange(topic, replica.topic) != replica.topic) {
            add(escapedName(replica.topic), "//" + replica.topic);
        }
        add(escapedName(replica.dir), replica.dir);
    }
}

QListWidgetItem* GoField::addRow(const QString& label, std::function<void()> run)
{
    runs_.push_back(std::move(run));
    return new QListWidgetItem(label, list_);
}

/// A time as rows show it lists its records. A partition or a topic also has a first record at that time to go to,
/// which several topics do not have.
void GoField::listTimes(const GoTarget& target)
{
    if (navigator_ == nullptr || !actions_.action(QStringLiteral("edit.filter"))->isEnabled()) {
        return;
    }
    const std::string typed = text().toStdString();
    const core::ShownZone& zone = shownZone();
    const auto listRecords = [this, zone](const std::string& filter) {
        const core::ParsedBatchFilter parsed = core::parseSearch(filter, zone);
        if (const core::TimeCondition* const time = parsed.filter.onlyTime()) {
            const GoTarget records{.kind = GoTarget::Kind::Range, .text = QString::fromStdString(filter)};
            //: %1 is "from 14:32:00 to 14:32:59 UTC"
            addRow(tr("Records written %1").arg(localized(time->words())), [this, records] { goTo(records); });
        }
    };

    if (const std::optional<std::string> filter = core::timeFilterToOffer(typed)) {
        listRecords(*filter);
    }
    if (ofCase_ && target.kind == GoTarget::Kind::Time) {
        listRecords("time >= " + formatTime(target.number).toStdString());
    }

    const std::optional<core::TimeCondition> time = core::parseShownTime(typed, zone);
    const std::optional<core::TimestampMs> day = navigator_->timeInView();
    if (time && time->everyDay && day) {
        const GoTarget onThatDay{.kind = GoTarget::Kind::Time, .number = time->startOnDayOf(*day).value};
        if (const QString reading = navigator_->describe(onThatDay); !reading.isEmpty()) {
            addRow(reading, [this, onThatDay] { goTo(onThatDay); });
        }
    }
}

void GoField::listSearch()
{
    if (navigator_ != nullptr && actions_.action(QStringLiteral("edit.filter"))->isEnabled()) {
        addRow(tr("Find in all records: %1").arg(text().simplified().left(kMaxShownQuery)),
               [this] { emit findRequested(dismiss().trimmed()); });
    }
}

void GoField::listExplanation(const QString& label)
{
    addRow(label, [this] { emit explainRequested(dismiss()); });
}

void GoField::listCommands(const QString& words)
{
    const QStringList wanted = words.toCaseFolded().split(QLatin1Char(' '), Qt::SkipEmptyParts);
    const auto list = [&](QAction* action, const QString& text) {
        const QString searched = (text + QLatin1Char(' ') + action->objectName()).toCaseFolded();
        const bool matches = std::ranges::all_of(wanted, [&](const QString& word) { return searched.contains(word); });
        if (!matches || !action->isEnabled()) {
            return;
        }
        const QString shortcut = action->shortcut().toString(QKeySequence::NativeText);
        QListWidgetItem* const item = addRow(text, [this, command = QPointer(action)] {
            leave(); // the command is meant for what had the focus before
            if (command != nullptr) {
                command->trigger();
            }
        });
        item->setData(kShortcutRole, shortcut);
        item->setData(Qt::AccessibleTextRole, shortcut.isEmpty() ? text : tr("%1, %2").arg(text, shortcut));
    };
    for (const QString& id : actions_.ids()) {
        list(actions_.action(id), actions_.title(id));
    }

    ofPage_ = std::make_unique<QMenu>();
    if (addPageActions_) {
        addPageActions_(*ofPage_);
    }
    for (QAction* const action : commandsOf(*ofPage_)) {
        if (action->parent() != &actions_) {
            list(action, action->iconText()); // which has no mnemonic
        }
    }
}

void GoField::place()
{
    if (list_->count() == 0) {
        popup_->hide();
        return;
    }
    const int row = list_->sizeHintForRow(0);
    const int rows = qMin(list_->count(), kMostRows);
    QPoint below = mapTo(window(), QPoint(0, height() + 2));
    below.setX(std::clamp(below.x(), 0, std::max(0, window()->width() - scaled(470))));
    popup_->setGeometry(QRect(below, QSize(qMax(width(), scaled(460)), row * rows + 4)));
    popup_->show();
    popup_->raise();
}

void GoField::accept()
{
    if (const int row = list_->currentRow(); row >= 0 && row < std::ssize(runs_)) {
        const std::function<void()> run = runs_[static_cast<std::size_t>(row)]; // it may replace the rows
        run();
    }
}

void GoField::goTo(const GoTarget& target)
{
    popup_->hide();
    navigator_->goAndShow(target);
    selectAll();
}

QString GoField::dismiss()
{
    QString typed = text();
    clear();
    popup_->hide();
    runs_.clear(); // or Enter in the empty field would run a row that is no longer seen
    return typed;
}

void GoField::leave()
{
    dismiss();
    if (before_ != nullptr && before_ != this) {
        before_->setFocus(Qt::OtherFocusReason);
    } else {
        clearFocus();
    }
}

void GoField::keyPressEvent(QKeyEvent* event)
{
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
        accept();
        return;
    case Qt::Key_Escape:
        leave();
        return;
    case Qt::Key_Down:
    case Qt::Key_Up:
    case Qt::Key_PageDown:
    case Qt::Key_PageUp: {
        if (list_->count() == 0) {
            return;
        }
        const bool page = event->key() == Qt::Key_PageDown || event->key() == Qt::Key_PageUp;
        const bool down = event->key() == Qt::Key_Down || event->key() == Qt::Key_PageDown;
        const int step = (page ? kMostRows - 1 : 1) * (down ? 1 : -1);
        list_->setCurrentRow(qBound(0, list_->currentRow() + step, list_->count() - 1));
        return;
    }
    default:
        QLineEdit::keyPressEvent(event);
    }
}

void GoField::focusInEvent(QFocusEvent* event)
{
    QLineEdit::focusInEvent(event);
    if (event->reason() != Qt::ActiveWindowFocusReason) {
        wasChosen_ = event->reason() == Qt::MouseFocusReason || event->reason() == Qt::ShortcutFocusReason;
    }
    if (!text().isEmpty()) {
        refresh();
    }
}

void GoField::focusOutEvent(QFocusEvent* event)
{
    QLineEdit::focusOutEvent(event);
    if (event->reason() != Qt::ActiveWindowFocusReason && event->reason() != Qt::PopupFocusReason) {
        popup_->hide();
    }
}

} // namespace ui
