#pragma once
// The result of an analysis as values that are not yet formatted: an answer, the steps that led to it, and tables
// whose rows refer to bytes. It is the one model of a bounded answer for people: the window and reports render it in
// the user's language, and sheet_text.h renders it for a terminal.

#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/text.h"
#include "core/records/statistics/index_density.h"
#include "core/storage/segment/partition.h"

namespace core {

struct InternalRecord;

enum class SheetTone : std::uint8_t { Plain, Ok, Info, Degraded, Wrong, Loss };

/// A byte range of a file in the partition directory, or without a file the record at `offset`.
struct SheetPlace {
    std::optional<Offset> offset = {};
    std::optional<Offset> segment = {};
    std::string file = {};
    std::uint64_t pos = 0;
    std::uint64_t length = 0;
    std::string partition = {}; // "orders-0", in a sheet about several
};

struct SheetShare {
    double fraction = 0;
    bool percent = true; // false: a ratio, such as records per batch

    double shown() const { return percent ? fraction * 100 : fraction; }
};
using SheetCell = std::variant<std::monostate, TextArg, Text, SheetShare>;

struct SheetRow {
    std::vector<SheetCell> cells = {};
    std::optional<SheetPlace> place = {};
    SheetTone tone = SheetTone::Plain;
    bool marked = false; // chosen or changed by the step that is shown
    std::vector<Text> details = {};
    std::string group = {};           // relates the rows of detail tables to a row of a main table
    std::vector<MinMax> history = {}; // committed offsets by time
};

struct SheetTable {
    static constexpr std::size_t kMaxRows = 20'000;

    const char* id = "";
    const char* title = "";
    std::vector<const char*> columns = {};
    Text caption = {};
    std::vector<SheetRow> rows = {};
    std::uint64_t omitted = 0;
    bool needsDetails = false; // the rows cannot be understood without them, so a terminal prints them too

    /// Beyond kMaxRows, the row is only counted in `omitted`.
    void add(SheetRow row);
    void keepFirst(std::uint64_t count);
};

struct SheetFact {
    Text label = {};
    Text value = {};
};

/// A box in the window with one figure or one rule, and its result.
struct SheetCard {
    const char* title = "";
    Text rule = {};
    Text result = {};
    SheetTone tone = SheetTone::Plain;
};

struct SheetNote {
    const char* title = "";
    std::vector<Text> paragraphs = {};
    std::string command = {};
};

struct SheetSpan {
    Offset from = {};
    Offset to = {}; // exclusive
    Text label = {};
    SheetTone tone = SheetTone::Plain;
};

/// How far an internal topic was replayed.
struct SheetReplay {
    Offset first = {};
    Offset offset = {};
    TimestampMs time = {-1};
    std::optional<Offset> next = {}; // of the record after `offset`; nothing at the end of the log
    std::vector<Offset> events = {}; // the offsets of the rows in the table of events
};

struct Sheet {
    std::vector<Text> answer = {};
    std::vector<Text> explanation = {};
    SheetTone tone = SheetTone::Info;
    std::optional<SheetPlace> place = {};
    std::vector<SheetCard> cards = {};
    std::vector<SheetTable> tables = {};
    std::vector<SheetTable> detailTables = {};
    std::vector<SheetNote> notes = {};
    std::optional<SheetReplay> replay = {};
    std::vector<SheetFact> facts = {};
    std::string subject = {}; // escaped; tells apart sheets that follow each other

    /// Qualifies the answer, because corrupt or unreadable data was skipped.
    void markIncomplete();
};

Sheet failureSheet(const Error& error);

/// Makers of cells and of other small parts of a sheet.
namespace cell {

TextArg count(std::uint64_t value);
TextArg offset(Offset value);
TextArg position(std::uint64_t value);
/// Escaped, and shortened if long.
TextArg text(std::string_view raw);
SheetCell payload(const std::optional<Bytes>& bytes);
/// Empty if absent or negative.
SheetCell knownOffset(std::optional<Offset> value);
SheetCell knownTime(std::optional<TimestampMs> value);
SheetCell knownNumber(std::int64_t value);
SheetCell share(std::uint64_t part, std::uint64_t whole);
SheetCell ratio(std::uint64_t dividend, std::uint64_t divisor);
/// Empty if the time is unknown or in the future.
SheetCell age(std::optional<TimestampMs> time, TimestampMs now);
/// "-" if empty.
Text asText(const SheetCell& value);
/// The items that are not empty, separated by commas.
Text list(const std::vector<Text>& items);
/// An empty value is shown as unknown.
SheetFact fact(const char* label, const SheetCell& value);
/// The type of an internal topic's record, and what it says.
Text record(const InternalRecord& decoded);
Text counted(Sentence forms, std::uint64_t number, TextArgs args = {});
SheetPlace placeOf(const Segment& segment);
SheetPlace placeOf(const Segment& segment, const BatchHeader& batch);

} // namespace cell

} // namespace core
