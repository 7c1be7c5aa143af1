#pragma once
// What kafka-dump-log lists on stderr after the last file, by kind: the index entries that disagree with their logs,
// and the records that do not follow the offset before them.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace core {

struct DumpMismatch {
    enum class Kind : std::uint8_t { LastOffset, Timestamp, TimestampOrder, OffsetNotFound, NonConsecutive };
    Kind kind = Kind::LastOffset;
    std::int64_t value = 0; // of the index entry; for NonConsecutive the offset of the record before
    std::int64_t other = 0; // from the log; for TimestampOrder from the entry before
};

/// Four times the index entries of a segment with the default settings.
inline constexpr std::size_t kMostListedMismatches = std::size_t{1} << 20;

class DumpMismatches {
public:
    /// The tool names a file by its absolute path.
    void add(const std::string& file, const DumpMismatch& mismatch);
    /// For a run in which the tool gives up, and so lists no offsets.
    void dropNonConsecutive() { byKindAndFile_.erase(DumpMismatch::Kind::NonConsecutive); }
    void print(const std::function<void(std::string_view)>& write) &&;

private:
    std::map<DumpMismatch::Kind, std::map<std::string, std::vector<DumpMismatch>>> byKindAndFile_;
    std::uint64_t listed_ = 0;
    std::uint64_t omitted_ = 0;
};

} // namespace core
