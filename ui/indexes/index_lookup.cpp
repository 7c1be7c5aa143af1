// ask() has core::replayLookup() record, in the background, how the broker would find the offset or time. The result is
// a replay: a list of frames, each one moment of the lookup, of which the last is the answer. This widget only chooses
// the frame, by the timer or the stepper. The page draws it when changed() is emitted. An empty GoTarget means no
// lookup.

#include "ui/indexes/index_lookup.h"

#include <QDate>
#include <QLineEdit>
#include <QToolButton>

#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/preferences.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// Dates a time such as 18:10:00 so that it lies in the first of the ranges that has it, as late as possible. If none
/// has it, the date is that on which the last range ends.
GoTarget parseTimeOfDay(const QString& text, const std::vector<ValueRange>& ranges)
{
    constexpr std::int64_t kSlackMs = 60'000; // labels leave out milliseconds, and users leave out seconds
    const auto onDate = [&](QDate date) { return parseGo(date.toString(Qt::ISODate) + u' ' + text, shownZone()); };

    QDate lastDate;
    for (const ValueRange& range : ranges) {
        lastDate = QDate::fromString(formatTime(range.to).section(u' ', 0, 0), Qt::ISODate);
        for (const QDate date : {lastDate, lastDate.addDays(-1)}) {
            GoTarget dated = onDate(date);
            if (dated.kind == GoTarget::Kind::Time && dated.number + kSlackMs > range.from &&
                dated.number <= range.to) {
                return dated;
            }
        }
    }
    return onDate(lastDate);
}

} // namespace

IndexLookup::IndexLookup(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , play_(newIconButton(this, "play", "indexes.play", [this] { togglePlayer(); }))
    , stepper_(new Stepper(this))
    , field_(new QLineEdit(this))
{
    field_->setObjectName(QStringLiteral("indexes.lookup"));
    field_->setClearButtonEnabled(true);
    field_->addAction(icon(QStringLiteral("find")), QLineEdit::LeadingPosition);
    layRow(this, {play_, stepper_, field_}, {}, 6);

    player_.setInterval(1200);
    player_.callOnTimeout(this, [this] { showFrame(frame_ + 1); });
    connect(stepper_, &Stepper::stepped, this, [this](int direction) {
        player_.stop();
        // A step back from the first frame wraps around, and showFrame() ignores it.
        showFrame(frame_ + static_cast<std::size_t>(direction));
    });

    connect(field_, &QLineEdit::returnPressed, this, &IndexLookup::askForTyped);
    connect(field_, &QLineEdit::textChanged, this, [this](const QString& text) {
        if (text.isEmpty() && target_ != GoTarget{}) {
            clear();
            emit changed();
        }
    });
    onKey(field_, [this](const QKeyEvent& key) {
        const bool steps = replay_ != nullptr && (key.key() == Qt::Key_Up || key.key() == Qt::Key_Down);
        if (steps) {
            emit stepper_->stepped(key.key() == Qt::Key_Up ? -1 : 1);
        }
        return steps;
    });

    onRestyle(this, [this] { refresh(); });
    refresh();
}

void IndexLookup::togglePlayer()
{
    if (player_.isActive()) {
        showFrame(frame_);
        player_.stop();
    } else {
        showFrame(0);
        player_.start();
    }
    refresh();
}

void IndexLookup::askForTyped()
{
    const QString text = field_->text().trimmed();
    GoTarget typed = parseGo(text, shownZone());
    if (typed == GoTarget{} && text.contains(u':') && shownTimes_) {
        typed = parseTimeOfDay(text, shownTimes_());
    }

    if (typed.kind == GoTarget::Kind::Offset || typed.kind == GoTarget::Kind::Time) {
        ask(typed);
    } else {
        emit failed(tr("Enter an offset such as 1500, or a time such as 2025-11-28 09:00."));
    }
}

void IndexLookup::focus()
{
    field_->setFocus(Qt::ShortcutFocusReason);
    field_->selectAll();
}

void IndexLookup::clear()
{
    target_ = {};
    replay_.reset();
    reading_ = false;
    player_.stop();
    field_->clear();
    refresh();
}

void IndexLookup::ask(const GoTarget& target)
{
    if (target == GoTarget{} || context_.document.partition() == nullptr) {
        return;
    }
    target_ = target;
    replay_.reset();
    reading_ = true;
    player_.stop();
    field_->setText(target.kind == GoTarget::Kind::Time ? formatTime(target.number) : formatOffset(target.number));
    if (target.kind == GoTarget::Kind::Time) {
        field_->setCursorPosition(0); // a narrow field must show the date, which the user may not have typed
    }
    refresh();

    // The broker's steps take milliseconds and are shown at once. The scan that verifies them may read the whole log,
    // so it follows in a second run.
    read(/*verify=*/false);
}

void IndexLookup::read(bool verify)
{
    core::SheetQuery query{.partition = context_.document.sharedPartition(), .settings = context_.document.settings()};
    if (target_.kind == GoTarget::Kind::Time) {
        query.time = core::TimestampMs{target_.number};
    } else {
        query.offset = core::Offset{target_.number};
    }

    context_.jobs.run<core::LookupReplay>(
        this, QStringLiteral("lookup"), tr("Looking up"), std::bind_front(core::replayLookup, query, verify),
        [this, verify, asked = target_](const core::Result<core::LookupReplay>& result) {
            // The user has cleared the field or asked for something else meanwhile.
            if (asked != target_) {
                return;
            }
            // After a successful first run, the verifying one is still to come.
            reading_ = result && !verify;
            if (!result) {
                emit failed(tr("Lookup failed: %1.").arg(localized(result.error().message())));
                return;
            }

            // A new lookup shows its answer. If the user has stepped back since, the verified replay stays at that
            // step.
            const bool atEnd = replay_ == nullptr || frame_ + 1 == replay_->frames.size();
            replay_ = std::make_shared<const core::LookupReplay>(result.value());
            if (!verify) {
                read(/*verify=*/true);
            }
            showFrame(atEnd ? replay_->frames.size() - 1 : frame_);
        });
}

void IndexLookup::showFrame(std::size_t frame)
{
    if (replay_ == nullptr || frame >= replay_->frames.size()) {
        return;
    }
    frame_ = frame;
    if (frame + 1 == replay_->frames.size()) {
        player_.stop();
    }
    refresh();
    emit changed();
}

void IndexLookup::refresh()
{
    const std::size_t frames = replay_ == nullptr ? 0 : replay_->frames.size();
    play_->setVisible(frames > 0);
    play_->setIcon(icon(player_.isActive() ? QStringLiteral("stop") : QStringLiteral("play")));
    setName(play_, player_.isActive() ? tr("Stop") : tr("Replay the lookup"));
    stepper_->setVisible(frames > 0);
    stepper_->setTexts(tr("Step %1 of %2").arg(frame_ + 1).arg(frames), tr("Previous step"), tr("Next step"));
    stepper_->setAvailable(frame_ > 0, frame_ + 1 < frames);
    field_->setPlaceholderText(tr("Look up an offset or time"));
    field_->setAccessibleName(field_->placeholderText());

    const int widest = scaled(frames == 0 || target_.kind == GoTarget::Kind::Time ? 236 : 176);
    field_->setMinimumSize(frames == 0 ? widest : scaled(112), scaled(26));
    field_->setMaximumSize(widest, scaled(26));
}

} // namespace ui
