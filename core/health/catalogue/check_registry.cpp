#include <algorithm>
#include <cassert>
#include <unordered_map>
#include <vector>

#include "core/health/catalogue/check_row.h"
#include "core/health/catalogue/topic_rows.h"

namespace core {

namespace {

const std::vector<CheckRow>& allRows()
{
    static const std::vector<CheckRow> rows = [] {
        std::vector<CheckRow> joined;
        for (const std::span<const CheckRow> family :
             {offsetIndexRows(), timeIndexRows(), txnIndexRows(), logRows(), offsetRows(), batchShapeRows(),
              recordRows(), timestampRows(), producerRows(), segmentSetRows(), snapshotRows(), leaderEpochRows(),
              partitionMetadataRows(), rootRows(), leftoverRows(), deploymentRows(), startupRows(), readingRows(),
              topicRows()}) {
            joined.insert(joined.end(), family.begin(), family.end());
        }
        return joined;
    }();
    return rows;
}

/// In allRows() and allChecks(). Each finding asks several times.
std::optional<std::size_t> checkIndex(std::string_view id)
{
    static const auto indexes = [] {
        std::unordered_map<std::string_view, std::size_t> all;
        for (std::size_t i = 0; i < allRows().size(); ++i) {
            all.emplace(allRows()[i].info.id, i);
        }
        return all;
    }();
    const auto found = indexes.find(id);
    return found == indexes.end() ? std::nullopt : std::optional(found->second);
}

} // namespace

std::span<const CheckInfo> allChecks()
{
    static const std::vector<CheckInfo> infos = [] {
        std::vector<CheckInfo> out;
        for (const CheckRow& row : allRows()) {
            out.push_back(row.info);
        }
        return out;
    }();
    return infos;
}

const CheckInfo* findCheck(std::string_view id)
{
    const std::optional<std::size_t> index = checkIndex(id);
    return index ? &allChecks()[*index] : nullptr;
}

const CheckRow& checkRow(std::string_view id)
{
    const std::optional<std::size_t> index = checkIndex(id);
    assert(index);
    return allRows()[*index];
}

Text findingTitle(const Finding& finding)
{
    const CheckInfo* const info = findCheck(finding.id);
    if (info == nullptr) {
        return finding.sentence;
    }
    for (const FindingText& text : checkRow(finding.id).variants) {
        if (text.title != nullptr && std::string_view(text.message.many) == finding.sentence.sentence.many) {
            return sentence(text.title);
        }
    }
    return sentence(info->title);
}

} // namespace core
