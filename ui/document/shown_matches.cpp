// A partition of up to kAlwaysCountedBytes is always counted. Anything else is counted only for a filter, and not while
// the log is followed, which means that the window shows what a running broker appends.
//
// The job leaves its count so far in an Inbox, and a timer takes it from there. The places of a count (`spread`) say
// where the matches lie.

#include "ui/document/shown_matches.h"

#include <mutex>

#include "core/records/query/byte_search.h"
#include "ui/document/document.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/scope_records.h"

namespace ui {

namespace {

constexpr std::uint64_t kAlwaysCountedBytes = std::uint64_t{64} << 20;
constexpr int kCountProgressMs = 100;
constexpr int kFirstMatchMs = 10; // the Bytes mode goes to it at once

} // namespace

/// The job copies its count only after the window has taken the last one, because a copy can have a megabyte.
struct ShownMatches::Inbox {
    std::mutex mutex;
    std::optional<core::MatchCount> soFar;
};

ShownMatches& ShownMatches::of(Document& document)
{
    auto* const known = document.findChild<ShownMatches*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ShownMatches(document);
}

ShownMatches::ShownMatches(Document& document)
    : QObject(&document)
    , document_(document)
{
    connect(&progress_, &QTimer::timeout, this, &ShownMatches::takeProgress);
}

void ShownMatches::countRows(const core::ListQuery& query)
{
    query_ = query;
    sought_.reset();
    count_ = {};
    start(/*showsProgress=*/true);
}

void ShownMatches::countBytes(core::Pattern sought)
{
    query_ = {};
    sought_ = std::make_shared<const core::Pattern>(std::move(sought));
    count_ = {};
    start(/*showsProgress=*/true);
}

void ShownMatches::countAgain()
{
    if (sought_ == nullptr) { // bytes are searched once, and not again for each new batch
        start(/*showsProgress=*/false);
    }
}

void ShownMatches::start(bool showsProgress)
{
    const core::PartitionDir* const partition = document_.partition();
    const bool isSmall = partition != nullptr && partition->logBytes() <= kAlwaysCountedBytes;
    const bool isWanted = isSmall || (isFiltered() && !Following::of(document_).isOn()) || sought_ != nullptr;

    inbox_ = std::make_shared<Inbox>();
    core::CountOptions options{.withPlaces = isFiltered() && partition != nullptr, .withTimes = isFiltered()};
    options.advanced = [inbox = inbox_](const core::MatchCount& soFar) {
        const std::lock_guard lock(inbox->mutex);
        if (!inbox->soFar) {
            inbox->soFar = soFar;
        }
    };
    if (showsProgress && isWanted) {
        progress_.start(sought_ != nullptr ? kFirstMatchMs : kCountProgressMs);
    } else {
        progress_.stop();
    }

    // A job is started even if no count is wanted, because that stops the one before it.
    state_ = State::Counting;
    Jobs::of(document_).run<core::MatchCount>(
        this, QStringLiteral("count"), isWanted && !isSmall ? tr("Counting matches") : QString(),
        [list = ScopeRecords::of(document_).shownList(), query = query_, files = document_.sharedPartition(),
         sought = sought_, options, isWanted](const core::RunContext& context) -> core::Result<core::MatchCount> {
            if (sought != nullptr && files != nullptr) {
                return core::countStoredMatches(*files, *sought, options.advanced, context);
            }
            return isWanted ? core::countMatches(*list, query, options, context) : core::MatchCount();
        },
        [this, isWanted](const core::Result<core::MatchCount>& result) {
            progress_.stop();
            if (result) {
                count_ = result.value();
                state_ = isWanted ? State::Counted : State::NotCounted;
            } else {
                state_ = State::Stopped;
                takeProgress();
            }
            emit changed();
        });
    emit changed();
}

std::optional<ScanReach> ShownMatches::reach() const
{
    const core::PartitionDir* const partition = document_.partition();
    const bool isStopped = state_ == State::Stopped;
    const bool isUnfinished = (isStopped || progress_.isActive()) && count_.unread.partition == 0;
    if (query_.filter.empty() || !isUnfinished || partition == nullptr || partition->segments.empty()) {
        return std::nullopt;
    }
    if (!count_.unreadOffset) {
        const core::Offset first = partition->segments.front().base;
        return ScanReach{isStopped, first, 0, first};
    }
    return ScanReach{isStopped, count_.unread.segment, count_.unread.pos, *count_.unreadOffset};
}

void ShownMatches::takeProgress()
{
    std::unique_lock lock(inbox_->mutex);
    std::optional<core::MatchCount> soFar = std::exchange(inbox_->soFar, std::nullopt);
    lock.unlock();
    if (soFar) {
        count_ = std::move(*soFar);
        count_.spread.sort();
        progress_.setInterval(kCountProgressMs);
        emit changed();
    }
}

} // namespace ui
