#pragma once
// What the answers of a session say in their lists of affected records.

#include <cstdint>
#include <map>
#include <nlohmann/json_fwd.hpp>
#include <string>
#include <vector>

namespace sim {

class ListedRecords {
public:
    /// Takes the array `affected` of an answer.
    void add(const nlohmann::json& list);

    bool has(const std::string& partition, std::int64_t offset) const;
    /// Whether the record is said to be intact after the steps.
    bool callsSaved(const std::string& partition, std::int64_t offset) const;

private:
    struct Range {
        std::int64_t from;
        std::int64_t to; // exclusive
    };
    using Ranges = std::multimap<std::string, Range>; // by partition

    static bool covers(const Ranges& ranges, const std::string& partition, std::int64_t offset);

    Ranges listed_;
    Ranges saved_;
};

} // namespace sim
