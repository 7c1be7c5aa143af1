#pragma once
// What jobs read for a view of bytes: pages of a file or of a decompressed stream with their fields, and the ranges in
// them that deserve a name.

#include <QString>

#include <functional>
#include <optional>
#include <vector>

#include "core/storage/fields/byte_runs.h"
#include "core/storage/fields/field_tree.h"
#include "ui/bytes/hex_cache.h"
#include "ui/bytes/hex_layout.h"
#include "ui/document/batch_indexes.h"
#include "ui/document/selected_unit.h"

namespace ui {

/// The bytes that a panel shows: of a file, or of a batch's stream.
struct ByteSource {
    std::shared_ptr<const OpenedFile> file;
    std::shared_ptr<const core::RecordStream> stream; // not null: its decompressed bytes
    bool isStream() const { return stream != nullptr; }
    core::Bytes bytes() const;
    /// For a job. It fails if the disk cannot read all of them, so that nobody gets zeros in their place.
    core::Result<core::Bytes> read(const ByteSpan& span) const;
    friend bool operator==(const ByteSource&, const ByteSource&) = default;
};

core::Result<std::vector<BytePage>> readPages(const ByteSource& source, std::shared_ptr<const BatchIndex> index,
                                              const std::vector<std::uint64_t>& numbers,
                                              const core::RunContext& context);

struct FoundRange {
    HexRange range;
    std::function<QString()> title; // for the GUI thread, which knows the language
};

/// Damaged or unreadable ranges and long runs of equal bytes: in order, not overlapping.
core::Result<std::vector<FoundRange>> findRanges(const ByteSource& source, std::shared_ptr<const BatchIndex> index,
                                                 const core::RunContext& context);

} // namespace ui
