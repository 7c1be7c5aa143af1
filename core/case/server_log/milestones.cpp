#include "core/case/server_log/milestones.h"

#include <charconv>

#include "core/base/clock.h"
#include "core/case/log_messages/logged_paths.h"
#include "core/case/server_log/quote_text.h"

namespace core {

namespace {

constexpr std::size_t kMostMilestones = 512; // of each sort
constexpr std::size_t kLongestMilestone = 1000;

template <class Item>
void addAsLatest(std::deque<Item>& items, Item item)
{
    items.push_back(std::move(item));
    if (items.size() > kMostMilestones) {
        items.pop_front();
    }
}

LogMilestone milestoneOf(LogMilestone::Kind kind, const LoggedEntry& entry)
{
    return {kind,
            {.at = entry.at,
             .level = entry.level,
             .text = std::string(entry.message().substr(0, kLongestMilestone)),
             .cause = std::string(entry.cause().substr(0, kLongestMilestone))}};
}

} // namespace

void MilestoneReader::takeEntry(const LoggedEntry& entry, const EntryMatch& found, bool truncates)
{
    using Kind = LogMilestone::Kind;
    const RunEvent event = found.event;
    const bool stops = event == RunEvent::Signal || event == RunEvent::Stopping;
    const bool fails = event == RunEvent::StartFailed || event == RunEvent::Halted;

    if (beginsRun(event)) {
        addLastLine(Kind::BeforeStart);
        isEnding_ = false;
    } else if (event == RunEvent::Ready) {
        addAsLatest(ofRuns_, milestoneOf(Kind::Ready, entry));
    } else if ((stops || fails) && !std::exchange(isEnding_, true)) {
        addAsLatest(ofRuns_, milestoneOf(stops ? Kind::Stop : Kind::Failure, entry));
    } else if (event == RunEvent::PrintsClock) {
        takeClock(entry);
    } else if (truncates || (found.message != nullptr && found.values.numbers.find(Quantity::TruncatedTo))) {
        LogMilestone truncation = milestoneOf(Kind::Truncation, entry);
        LogPlace& place = truncation.quote.values.place;
        place = truncates ? found.eventValues.place : found.values.place;
        if (!truncates) {
            completePlace(place, *found.message, entry.text);
        }
        addAsLatest(truncations_, std::move(truncation));
    }
}

void MilestoneReader::addLastLine(LogMilestone::Kind kind)
{
    if (!last_.text.empty() && !isEnding_) {
        addAsLatest(ofRuns_, milestoneOf(kind, last_));
    }
}

/// The line is logged moments after the time that it names. Every zone is a multiple of a quarter of an hour.
void MilestoneReader::takeClock(const LoggedEntry& entry)
{
    constexpr std::string_view kLead = "startTimeMs: ";
    constexpr std::int64_t kQuarterMs = 900'000;
    constexpr std::int64_t kFurthestZoneMs = 56 * kQuarterMs;
    const std::string_view text = entry.text;
    const std::string_view digits = text.substr(std::min(text.find(kLead), text.size() - kLead.size()) + kLead.size());

    std::int64_t clock = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), clock);
    const bool isPossible =
        clock > 0 && clock < kYear10000 && std::abs(entry.at.time - clock) <= kFurthestZoneMs + 60'000;
    if (isPossible) {
        const std::int64_t quarters = (entry.at.time - clock + kFurthestZoneMs + kQuarterMs / 2) / kQuarterMs;
        addAsLatest(zones_, {.since = entry.at.time, .aheadMs = quarters * kQuarterMs - kFurthestZoneMs});
    }
}

void MilestoneReader::keepAsLast(LoggedEntry& entry, RunEvent event, bool hasNamedNode)
{
    // Old versions print their settings before the first line of a start.
    if (entry.hasOwnLevel() && hasNamedNode && event != RunEvent::PrintsSettings) {
        last_.text.swap(entry.text);
        last_.at = entry.at;
        last_.messageStart = entry.messageStart;
        last_.messageEnd = entry.messageEnd;
    }
}

void MilestoneReader::finishInto(LogDigest& digest)
{
    addLastLine(LogMilestone::Kind::EndOfFile);
    digest.zones.assign(zones_.begin(), zones_.end());
    digest.milestones.assign(ofRuns_.begin(), ofRuns_.end());
    digest.milestones.insert(digest.milestones.end(), truncations_.begin(), truncations_.end());
    for (LogMilestone& milestone : digest.milestones) {
        makeQuoteSafe(milestone.quote, nullptr, digest.source);
    }
}

} // namespace core
