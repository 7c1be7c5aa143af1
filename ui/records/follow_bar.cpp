// A timer calls poll(), in which a copy of the core::LogFollower looks at the files. apply() takes the result:
//  - batches that were appended to the active segment extend the document and its batch index in place;
//  - any other event, such as a roll or a truncation, makes the next poll() reload the document.
// After the reload, resumeAfterReload() restores the selection or goes to the end.

#include "ui/records/follow_bar.h"

#include <QAccessible>
#include <QDateTime>
#include <QMenu>

#include <limits>

#include "ui/document/batch_indexes.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/selected_unit.h"
#include "ui/widgets/answer_line.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

struct FollowPoll {
    core::LogFollower follower; // a copy, so that a cancelled poll loses nothing
    std::int64_t batches = 0;
    core::BatchHeader last = {};
    std::shared_ptr<BatchIndex> index = {}; // of the active segment, if it grew
    std::vector<core::FollowEvent> events = {};
    bool rolled = false; // before the first poll, a roll is no event
};

namespace {

constexpr std::size_t kMaxFollowEvents = 30;

void appendBatch(FollowPoll& polled, const BatchIndex& known, const core::BatchHeader& batch)
{
    // The first new batch copies the index. What looked corrupt at its end was a batch that was still being written.
    if (polled.index == nullptr) {
        polled.index = std::make_shared<BatchIndex>(known);
        std::erase_if(polled.index->damage, [](const core::DamagedRange& range) { return range.atEnd; });
    }
    // The index may already have the batch, and holds positions as 32 bits.
    std::vector<std::uint32_t>& positions = polled.index->positions;
    if ((positions.empty() || positions.back() < batch.pos.value) &&
        batch.pos.value <= std::numeric_limits<std::uint32_t>::max()) {
        positions.push_back(static_cast<std::uint32_t>(batch.pos.value));
    }
    polled.last = batch;
}

core::Result<FollowPoll> pollOnce(const core::LogFollower& follower, core::Offset active, const BatchIndex& index,
                                  const core::RunContext& context)
{
    FollowPoll polled{follower};
    const core::Status status = polled.follower.poll(context, [&](const core::FollowEvent& event) {
        if (event.kind != core::FollowEvent::Kind::Batch) {
            polled.events.push_back(event);
            return;
        }
        ++polled.batches;
        polled.rolled = polled.rolled || event.segment > active;
        if (event.segment == active) {
            appendBatch(polled, index, event.batch);
        }
    });
    RETURN_IF_ERROR(status);
    return polled;
}

} // namespace

FollowBar::FollowBar(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , line_(new AnswerLine(this))
    , resume_(newButton(this, "log.resume", [this] { setPaused(false); }))
    , history_(newButton(this, "", [this] { showHistory(); }))
{
    layRow(this, {line_});
    line_->layout()->addWidget(resume_);
    line_->layout()->addWidget(history_);
    hide();
    timer_.setInterval(core::kFollowIntervalMs);
    connect(&timer_, &QTimer::timeout, this, &FollowBar::poll);
    connect(&context.pages, &Pages::followToggled, this, [this] { setFollowing(!isOn()); });
    // Queued, because the workspace first resets the selection.
    connect(&context.document, &Document::glanceReady, this, &FollowBar::resumeAfterReload, Qt::QueuedConnection);
}

void FollowBar::setFollowing(bool on)
{
    Document& document = context_.document;
    follower_.reset();
    topicWatch_.reset();
    timer_.stop();
    paused_ = false;
    events_.clear();
    warning_ = {};
    if (on && context_.following.isPossible() && document.isLogDir()) {
        topicWatch_.emplace(document);
        path_ = document.place();
        timer_.start();
    } else if (on && context_.following.isPossible()) {
        follower_.emplace(*document.partition(), document.glance().logEnd);
        path_ = document.placePath();
        batches_ = 0;
        // Stale: the files have changed since the document read them.
        reloadDue_ = startedStale_ = document.isOutdated();
        timer_.start();
        selectEnd();
    }
    context_.following.setOn(isOn());
    setVisible(isOn());
    retranslate();
}

void FollowBar::setPaused(bool paused)
{
    if (!isOn() || std::exchange(paused_, paused) == paused) {
        return;
    }
    retranslate();
    if (!paused && context_.following.isPossible()) {
        selectEnd();
        emit resumed();
    }
}

void FollowBar::poll()
{
    Document& document = context_.document;
    if (topicWatch_) {
        if (!paused_ && document.isLogDir() && document.stage() != Document::Stage::Opening) {
            topicWatch_->poll();
        }
        return;
    }

    // If the document has gone to another partition, resumeAfterReload() ends the following.
    if (polling_ || document.stage() == Document::Stage::Opening || document.isLogDir() ||
        !Following::of(document).isPossible() || document.placePath() != path_) {
        return;
    }

    if (reloadDue_ && !Jobs::of(document).isWriting()) {
        reloadDue_ = false;
        kept_ = paused_ ? std::optional(context_.selection.current()) : std::nullopt;
        document.reloadChangedFiles();
        return;
    }

    // New batches are added to the batch index of the active segment, so the poll waits for that.
    const core::Offset active = document.partition()->segments.back().base;
    const auto index = BatchIndexes::of(document).find(active);
    const bool isIndexing = index == nullptr ? !BatchIndexes::of(document).isUnreadable(active) : !index->complete;
    if (isIndexing) {
        return;
    }

    polling_ = true;
    Jobs::of(document).run<FollowPoll>(
        this, QStringLiteral("follow"), QString(),
        [follower = *follower_, active, known = index != nullptr ? index : std::make_shared<const BatchIndex>()](
            const core::RunContext& context) { return pollOnce(follower, active, *known, context); },
        [this, glance = document.sharedGlance()](const core::Result<FollowPoll>& result) {
            polling_ = false;
            // After a reload, the result is about files that the document no longer shows.
            if (result && follower_ && glance == context_.document.sharedGlance()) {
                apply(result.value());
            } else if (!result && result.error().code != core::Errc::Cancelled) {
                setFollowing(false);
                emit context_.pages.notified(tr("Stopped following: %1.").arg(localized(result.error().message())));
            }
        });
}

void FollowBar::apply(const FollowPoll& polled)
{
    using Kind = core::FollowEvent::Kind;
    follower_ = polled.follower;
    batches_ += polled.batches;
    for (const core::FollowEvent& event : polled.events) {
        events_.push_front({.time = QDateTime::currentMSecsSinceEpoch(), .message = event.message});
        const bool isRoutine = event.kind == Kind::Roll || event.kind == Kind::Deleted;
        if (!isRoutine) {
            warning_ = event.message;
        }
    }
    events_.resize(std::min(events_.size(), kMaxFollowEvents));
    retranslate();

    if (polled.rolled || !polled.events.empty()) {
        QAccessibleEvent alert(this, QAccessible::Alert);
        QAccessible::updateAccessibility(&alert);
        reloadDue_ = true;
        poll();
    } else if (polled.index != nullptr && !reloadDue_) {
        // A log that ended below its high watermark was reported as missing records. Check again once they are back.
        const std::optional<core::Offset> watermark = context_.document.partition()->highWatermark;
        reloadDue_ = context_.document.glance().logEnd < watermark && polled.last.nextOffset() >= watermark;
        context_.following.extendActiveSegment(polled.last, polled.index);
        if (!paused_) {
            selectEnd();
        }
    }
}

void FollowBar::resumeAfterReload()
{
    const Document& document = context_.document;
    const std::optional<Selection> kept = std::exchange(kept_, std::nullopt);
    if (topicWatch_ && (!document.isLogDir() || !context_.following.isPossible() || document.place() != path_)) {
        setFollowing(false);
    }
    if (!follower_) {
        return;
    }

    if (document.isLogDir() || !context_.following.isPossible() || document.placePath() != path_) {
        setFollowing(false);
    } else if (startedStale_) {
        setFollowing(true);
    } else if (kept && kept->segment && document.partition()->segment(*kept->segment) != nullptr &&
               kept->offset < document.glance().logEnd) {
        // The selection from before the reload is still there: no deletion or truncation has taken it.
        context_.selection.replace(*kept, this);
    } else {
        selectEnd();
    }
}

void FollowBar::selectEnd()
{
    if (context_.document.isLogDir() || !context_.pages.appliedFilter().empty()) { // the list selects its newest row
        return;
    }
    const Document& document = context_.document;
    const core::Offset active = document.partition()->segments.back().base;
    Selection end{.dir = QString::fromStdString(document.partition()->dir),
                  .segment = active,
                  .offset = std::max(active, document.glance().logEnd.value_or(active) + -1)};
    end.file = fileOf(end, document);
    context_.selection.replace(end, this);
}

void FollowBar::showHistory()
{
    QMenu* const menu = newPopupMenu(this);
    for (const auto& [time, message] : events_) {
        menu->addAction(localized(message) + u'\t' + formatTime(time));
    }
    menu->popup(history_->mapToGlobal(history_->rect().bottomLeft()));
}

QString FollowBar::stateSentence() const
{
    if (topicWatch_) {
        return paused_ ? tr("Following is paused. Records that were written since are not listed.")
                       : tr("Following the newest records of all partitions. The findings cover only the data present "
                            "at the last check.");
    }
    const QString state =
        paused_ ? tr("Scrolling is paused. New batches: %1.")
                : tr("Following the log. New batches: %1. The findings cover only the data present at the last check.");
    return state.arg(formatCount(batches_));
}

void FollowBar::retranslate()
{
    QStringList sentences = {localized(warning_), events_.empty() ? QString() : localized(events_.front().message),
                             stateSentence()};
    sentences.removeDuplicates();
    line_->setAnswer(sentences.join(u' ').simplified(), warning_.empty() ? Look::Info : Look::Loss);
    setAccessibleName(line_->sentence());
    offerButton(resume_, paused_ ? tr("Show newest") : QString());
    history_->setText(tr("Events…"));
    history_->setVisible(!topicWatch_);
    history_->setEnabled(!events_.empty());
}

} // namespace ui
