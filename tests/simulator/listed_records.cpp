#include "tests/simulator/listed_records.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <set>

namespace sim {

void ListedRecords::add(const nlohmann::json& list)
{
    static const std::set<std::string> intactAfter{"saved", "refetched", "saved-after-skip", "may-need-rereading"};

    for (const auto& partition : list) {
        const std::string name = partition.at("partition");
        if (partition.at("openEnd").is_number()) {
            listed_.emplace(name, Range{partition.at("openEnd"), INT64_MAX});
        }
        for (const auto& entry : partition.at("entries")) {
            for (const auto& offsets : entry.at("ranges")) {
                const Range range{offsets.at("from"), offsets.at("to")};
                listed_.emplace(name, range);
                if (intactAfter.contains(entry.at("after"))) {
                    saved_.emplace(name, range);
                }
            }
        }
    }
}

bool ListedRecords::has(const std::string& partition, std::int64_t offset) const
{
    return covers(listed_, partition, offset);
}

bool ListedRecords::callsSaved(const std::string& partition, std::int64_t offset) const
{
    return covers(saved_, partition, offset);
}

bool ListedRecords::covers(const Ranges& ranges, const std::string& partition, std::int64_t offset)
{
    const auto [first, last] = ranges.equal_range(partition);
    return std::any_of(first, last,
                       [offset](const auto& each) { return each.second.from <= offset && offset < each.second.to; });
}

} // namespace sim
