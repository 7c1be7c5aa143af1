#include "ui/health/finding_match.h"

#include <string>
#include <unordered_map>

namespace ui {

namespace {

/// Repeats of one id in one file are one finding, but in files of the root, which speak of many partitions: there they
/// are told apart by their number.
class Keys {
public:
    std::string next(const core::Finding& finding)
    {
        std::string key = finding.id;
        key.push_back('\0');
        key += finding.dir;
        key.push_back('\0');
        key += finding.file;
        const std::size_t number = seen_[key]++;
        return number == 0 ? key : key + '\0' + std::to_string(number);
    }

private:
    std::unordered_map<std::string, std::size_t> seen_;
};

bool isSame(const core::Finding& a, const core::Finding& b)
{
    return &a == &b || (a.id == b.id && a.file == b.file && a.dir == b.dir);
}

} // namespace

std::vector<std::optional<std::size_t>> previousIndexes(const std::vector<const core::Finding*>& before,
                                                        const std::vector<const core::Finding*>& now)
{
    std::vector<std::optional<std::size_t>> indexes(now.size());
    std::size_t next = 0;
    for (std::size_t i = 0; i < now.size() && next < before.size(); ++i) {
        if (isSame(*before[next], *now[i])) {
            indexes[i] = next++;
        }
    }
    if (next == before.size()) { // a running check only adds findings
        return indexes;
    }
    std::unordered_map<std::string, std::size_t> known;
    Keys oldKeys;
    for (std::size_t i = 0; i < before.size(); ++i) {
        known.emplace(oldKeys.next(*before[i]), i);
    }
    Keys keys;
    for (std::size_t i = 0; i < now.size(); ++i) {
        const auto found = known.find(keys.next(*now[i]));
        indexes[i] = found == known.end() ? std::nullopt : std::optional(found->second);
    }
    return indexes;
}

} // namespace ui
