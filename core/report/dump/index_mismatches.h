#pragma once
// The index entries that disagree with their logs. kafka-dump-log lists them on stderr after the last file, by kind.

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace core {

struct IndexMismatch {
    enum class Kind : std::uint8_t { LastOffset, Timestamp, TimestampOrder, OffsetNotFound };
    Kind kind = Kind::LastOffset;
    std::int64_t indexed = 0;
    std::int64_t other = 0; // from the log, or for TimestampOrder from the entry before
};

class IndexMismatches {
public:
    /// The tool names a file by its absolute path.
    void add(const std::string& file, const IndexMismatch& mismatch);
    void print(const std::function<void(std::string_view)>& write) &&;

private:
    std::map<IndexMismatch::Kind, std::map<std::string, std::vector<IndexMismatch>>> byKindAndFile_;
    std::uint64_t listed_ = 0;
    std::uint64_t omitted_ = 0;
};

} // namespace core
