#pragma once
// The close-up of a finding: the fields around its mark with their bytes, as the format's field table divides them.

#include "core/base/run_context.h"
#include "core/diagnosis/catalogue/marks.h"
#include "core/format/index.h"
#include "core/io/directory.h"

namespace core {

/// A field, or a line of foreign text.
struct PlaceCell {
    Field field = {};                  // without children
    Text label = {};                   // of such a line, in place of the field's name
    std::uint64_t from = 0;            // where `bytes` begin
    std::vector<std::byte> bytes = {}; // of a long field only a few: those at the mark, or else the first
    bool startsRow = false;            // it begins an entry or a line
};

struct MarkedPlace {
    enum class Form : std::uint8_t { Fields, Entries, Lines };
    Form form = Form::Fields;
    Text title = {};       // "Batch header"
    std::uint64_t pos = 0; // of what the title names
    /// The finding's, completed by what the files tell: the stored value, the extent of a line, and the value that an
    /// index entry should have.
    Mark mark = {};
    std::vector<PlaceCell> cells = {}; // empty if the file is, or if the bytes have no structure
    bool isDecompressed = false;       // the cells' positions count in the decompressed records of the batch at `pos`
    /// Of a time index that is cut off: the first entries that the log calls for, and how many there are in all.
    std::vector<TimeEntry> missingEntries = {};
    std::size_t missingCount = 0;

    /// The one that holds all of the mark; null if there is none.
    const PlaceCell* markedCell() const;
};

/// `directory` holds the finding's dir, and `place` is one of its places. Error: Io, Cancelled.
Result<MarkedPlace> readMarkedPlace(const Directory& directory, const Finding& finding, std::size_t place,
                                    const RunContext& context);

/// Where the offset of an index entry is the wrong field, its place gets that of the batch that the entry stands for,
/// or else that of the entry before. `dir` is the finding's partition in `directory`.
void placeEntriesAtTheirBatches(Finding& finding, const Directory& directory, const std::string& dir,
                                const RunContext& context);

} // namespace core
