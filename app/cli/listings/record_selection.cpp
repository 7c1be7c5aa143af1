#include "app/cli/listings/record_selection.h"

#include <algorithm>
#include <charconv>

#include "app/cli/listings/cli_search.h"
#include "app/cli/session/cli_settings.h"
#include "core/base/pieces.h"
#include "core/base/shell_word.h"
#include "core/base/typed_value.h"
#include "core/records/query/filter_habits.h"

namespace app {

namespace {

constexpr std::int64_t kMsOfDay = 86'400'000;

struct AgeUnit {
    std::string_view names;
    std::int64_t ms;
};

constexpr AgeUnit kAgeUnits[] = {
    {"ms", 1},
    {"s sec second seconds", 1'000},
    {"m min minute minutes", 60'000},
    {"h hour hours", 3'600'000},
    {"d day days", kMsOfDay},
    {"w week weeks", 7 * kMsOfDay},
};

std::optional<std::int64_t> parseTimeBefore(std::int64_t nowMs, std::string_view text)
{
    if (text == "now") {
        return nowMs;
    }
    if (text == "today" || text == "yesterday") {
        return nowMs - nowMs % kMsOfDay - (text == "today" ? 0 : kMsOfDay);
    }
    const std::optional<std::int64_t> age = parseAgeMs(text.substr(text.starts_with("now-") ? text.find('-') : 0));
    return age ? std::optional(std::max(nowMs, *age) - *age) : std::nullopt;
}

/// For a time of day, or a range. `time` is spelled as in rows.
void refuseTimeWithoutDate(Session& session, const char* option, const std::string& time)
{
    // A filter cannot join another search, and does not give the state at a time.
    const Arguments& arguments = session.arguments();
    if (arguments.latestPerKey || arguments.key || arguments.filter || !arguments.bytes.empty()) {
        const std::string dated = "2025-03-04 " + time;
        const std::string example = core::parseTypedTime(dated).time ? dated : "2025-03-04 14:30";
        session.failUsage(TR("%1 takes one time with its date, as in %1 %2"),
                          {core::arg::name(option), core::arg::name(core::shellWord(example))});
        return;
    }
    const char* const ofOneTime = std::string_view(option) == "--since" ? "time >= " : "time <= ";
    const std::string filter = (time.find("..") == std::string::npos ? ofOneTime : "time = ") + time;
    session.failUsage(TR("%1 takes one time with its date; did you mean --filter %2?"),
                      {core::arg::name(option), core::arg::name(core::shellWord(filter))});
}

/// Nothing if the option is absent, or after a failure that has been told.
std::optional<std::int64_t> readTimeBound(Session& session, const char* option, const std::optional<std::string>& text,
                                          std::int64_t nowMs)
{
    if (!text) {
        return std::nullopt;
    }
    if (const std::optional<std::int64_t> time = parseTimeBefore(nowMs, *text)) {
        // A copy is often older than its reader thinks, and then has no such records.
        session.note(TR("%1 %2 is %3"), {core::arg::name(option), core::arg::path(*text), core::arg::time(*time)});
        return time;
    }

    // A time of day, or a range, is something that only a filter takes.
    const std::string respelled = core::plainTime(*text).value_or(*text);
    const core::TypedTime typed = core::parseTypedTime(respelled);
    if (!typed.time && core::parseShownTime(respelled, core::ShownZone())) {
        refuseTimeWithoutDate(session, option, std::string(core::trimTyped(respelled)));
        return std::nullopt;
    }
    if (typed.form == core::TypedTime::Form::Invalid || (typed.time && typed.time->value < 0)) {
        session.failUsage(TR("%1 takes an age such as -2h, a time such as 2025-03-04T14:30+08:00, or ms since 1970"),
                          {core::arg::name(option)});
        return std::nullopt;
    }
    return core::valueOf(readTimeOption(session, option, *text));
}

/// The last millisecond of the day, minute or second that --until names, given its first.
std::int64_t endOfUnit(const std::string& typed, std::int64_t first)
{
    const auto unit = core::parseShownTime(core::plainTime(typed).value_or(""), core::ShownZone());
    return unit ? first + unit->to - unit->from : first;
}

} // namespace

std::optional<std::int64_t> parseAgeMs(std::string_view text)
{
    constexpr std::int64_t kLongestMs = kMsOfDay * 365'000;
    text.remove_prefix(text.starts_with('-') ? 1 : 0);
    text = text.ends_with(" ago") ? text.substr(0, text.rfind(' ')) : text;

    std::optional<std::int64_t> age;
    while (!text.empty()) {
        std::uint32_t amount = 0;
        const std::from_chars_result read = std::from_chars(text.data(), text.data() + text.size(), amount);
        text.remove_prefix(static_cast<std::size_t>(read.ptr - text.data()));
        const std::string_view name = text.substr(0, text.find_first_of("0123456789"));
        text.remove_prefix(name.size());

        const auto* const unit = std::ranges::find_if(kAgeUnits, [name](const AgeUnit& each) {
            return std::ranges::count(core::piecesOf(each.names, " "), core::withoutBlanks(name)) > 0;
        });
        if (read.ec != std::errc{} || unit == std::end(kAgeUnits)) {
            return std::nullopt;
        }
        age = std::min(age.value_or(0) + amount * unit->ms, kLongestMs);
    }
    return age;
}

PartitionSelection::PartitionSelection(const Arguments& arguments)
    : topics_(arguments.topics.begin(), arguments.topics.end())
    , unmatchedTopics_(topics_)
{
    for (const std::string& given : arguments.partitionNames) {
        partitions_.insert(partitionNameIn(given));
    }
    unmatchedPartitions_ = partitions_;
}

bool PartitionSelection::takes(const Target& target)
{
    // A -delete, -stray or -future directory would add records that the topic does not have, or has already.
    const auto& name = target.partition.name;
    if (!name || name->state != core::PartitionDirState::Live) {
        return topics_.empty() && partitions_.empty();
    }

    if (!topics_.empty() && !topics_.contains(name->topic)) {
        return false;
    }
    unmatchedTopics_.erase(name->topic);

    const std::string number = std::to_string(name->partition);
    const std::string fullName = name->topic + '-' + number;
    unmatchedPartitions_.erase(number);
    unmatchedPartitions_.erase(fullName);
    return partitions_.empty() || partitions_.contains(number) || partitions_.contains(fullName);
}

void PartitionSelection::reportUnmatched(Session& session) const
{
    const bool lacksTopic = !unmatchedTopics_.empty();
    if (!lacksTopic && unmatchedPartitions_.empty()) {
        return;
    }
    session.failUsage(TR("no partition matches %1 %2. To list the partitions: %3"),
                      {core::arg::name(lacksTopic ? "--topic" : "--partition"),
                       core::arg::path(*(lacksTopic ? unmatchedTopics_ : unmatchedPartitions_).begin()),
                       core::arg::name("seglens info -v " + core::shellPath(session.arguments().paths.front()))});
}

core::BatchFilter TimeBounds::filter() const
{
    // A record without a timestamp has -1, and lies in no range.
    return since || until ? core::BatchFilter::ofTimes(since.value_or(core::TimestampMs{0}),
                                                       until.value_or(core::TimestampMs{INT64_MAX}))
                          : core::BatchFilter();
}

TimeBounds timeBoundsOf(Session& session)
{
    std::optional<core::TimestampMs> now;
    if (!readNow(session, now)) {
        return {};
    }
    const std::int64_t nowMs = now.value_or(session.context().clock()).value;
    const std::optional<std::int64_t> since = readTimeBound(session, "--since", session.arguments().since, nowMs);
    const std::optional<std::int64_t> until = readTimeBound(session, "--until", session.arguments().until, nowMs);

    // With --since D --until D, the range is one millisecond, but the whole day is meant.
    const std::string typedUntil = session.arguments().until.value_or("");
    const std::int64_t end = until ? endOfUnit(typedUntil, *until) : 0;
    if (since && until && *since >= *until && *since < end) {
        session.failUsage(TR("--until stops at the first millisecond of %1; to include all of it, use --until %2"),
                          {core::arg::path(typedUntil), core::arg::name(core::shellWord(core::englishTime(end)))});
        return {};
    }
    if (since && until && *since > *until) {
        session.failUsage(TR("--since is later than --until"));
        return {};
    }
    return {since ? std::optional(core::TimestampMs{*since}) : std::nullopt,
            until ? std::optional(core::TimestampMs{*until}) : std::nullopt};
}

core::OffsetRange askedOffsetsOf(const Arguments& arguments)
{
    return {std::max(arguments.from, arguments.offset),
            arguments.offset ? std::min(*arguments.offset, arguments.to.value_or(INT64_MAX)) : arguments.to};
}

std::optional<core::Offset> timestampStartOf(Session& session, const core::PartitionDir& partition,
                                             core::TimestampMs time)
{
    const core::Result<core::LookupResult> found = core::findTimestamp(partition, time, session.context());
    if (!found) {
        session.fail(found.error());
        return std::nullopt;
    }

    const std::optional<core::RecordPlace>& intact = found.value().truth;
    const auto isLateEnough = [&](const core::Record& record) {
        return record.timestamp >= time && (!intact || record.offset < intact->offset);
    };
    if (const auto unverified = unverifiedRecordMissedBy(session, partition, found.value(), isLateEnough)) {
        return unverified;
    }
    return intact ? std::optional(intact->offset) : std::nullopt;
}

} // namespace app
