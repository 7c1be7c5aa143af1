#pragma once
// The bytes of the log to which a wrong index entry points, and those to which it should.

#include "core/base/run_context.h"
#include "core/diagnosis/catalogue/marks.h"
#include "core/io/directory.h"

namespace core {

/// A few bytes of a log around the place that an entry names.
struct LogExcerpt {
    static constexpr std::uint64_t kBytes = 64;
    static constexpr std::uint64_t kBytesBeforeTarget = 16;

    Text where = {};         // ends a sentence: "into a record value of batch 2188 to 2209."
    std::int64_t target = 0; // a position, which can lie outside the file
    std::uint64_t from = 0;
    std::vector<std::byte> bytes = {}; // empty if the entry names an offset that the segment lacks
    std::vector<FieldKind> kinds = {}; // one for each byte
};

struct EntryTargets {
    std::string log = {}; // the name of the file
    LogExcerpt stored = {};
    std::optional<LogExcerpt> right = {}; // only if the log proves the entry's value
};

/// `mark` is that of readMarkedPlace(). Nothing if the marked field names no place in the log, as a timestamp does not,
/// or if the log cannot be read.
std::optional<EntryTargets> readEntryTargets(const Directory& directory, const Finding& finding, const Mark& mark,
                                             const RunContext& context);

} // namespace core
