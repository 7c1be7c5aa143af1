#pragma once
// The replicas of a partition as parallel rows on one axis of offsets, with their damage painted in.

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "core/base/id.h"
#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/offsets/account.h"
#include "core/report/text/report_language.h"

namespace core {

/// Each has one colour and one pattern. Later ones are painted over earlier ones.
enum class Harm : std::uint8_t { BadIndex, Blocked, Diverged, AtRisk, Missing, Corrupt, Unreadable };

/// Of offsets whose bytes are in a segment, but give no valid batch. Nothing for any other state.
std::optional<Harm> harmOfBytes(OffsetState state);
/// The log does not deliver these records to anybody.
constexpr bool takesRecords(Harm harm)
{
    return harm == Harm::Missing || harm == Harm::Corrupt || harm == Harm::Unreadable;
}

struct HarmLook {
    Severity colours;
    const char* hatch; // the directions of its lines; none: an empty, dashed box
    const char* name;
    const char* counted; // with the number of offsets; empty if that says nothing
};
/// The same in reports and in the window.
const HarmLook& harmLook(Harm harm);

struct HarmedRange {
    Harm harm = Harm::Corrupt;
    std::int64_t from = 0; // never negative
    std::int64_t to = 0;   // exclusive
    bool endKnown = true;
};

struct TimelineRow {
    Text name = {};
    std::int64_t from = 0;
    std::int64_t to = 0;
    std::vector<Offset> segments = {};
    std::vector<HarmedRange> ranges = {};
};

struct GroupMark {
    std::int64_t offset = 0; // committed; never negative
    std::string group = {};  // escaped
    std::size_t others = 0;  // groups at the same offset
};

/// Ranges of one kind that touch become one. The result is sorted by kind and offset.
std::vector<HarmedRange> joinedRanges(std::vector<HarmedRange> ranges);

/// What a row has beyond its harms.
struct RowAccount {
    Account account = {};
    OffsetSet recovered = {};
};

/// An <svg> element; empty if the rows have no offsets. `partition` is escaped as a name. `accounts` has none or one a
/// row; one without ranges is unknown.
std::string timelineSvg(const std::string& partition, std::span<const TimelineRow> rows,
                        std::span<const GroupMark> groups, const ReportLanguage& language,
                        std::span<const RowAccount> accounts = {});
/// A sample of the pattern, for a legend. Readable is a tick.
std::string swatchSvg(OffsetState state);
/// CSS that gives these pictures the colours of the dark theme.
std::string darkPictureRules();

} // namespace core
