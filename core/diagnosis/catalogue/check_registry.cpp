#include <algorithm>
#include <cassert>
#include <unordered_map>
#include <vector>

#include "core/diagnosis/catalogue/adoption_rows.h"
#include "core/diagnosis/catalogue/check_row.h"

namespace core {

namespace {

struct RowTable {
    std::span<const CheckRow> rows;
    Traits traits = {};
    int lesson = 0;
};

const std::vector<CheckRow>& allRows()
{
    static const std::vector<CheckRow> rows = [] {
        const RowTable tables[] = {{offsetIndexRows(), Trait::OffsetIndex | Trait::Routine, 12},
                                   {timeIndexRows(), Trait::TimeIndex | Trait::Routine, 7},
                                   {txnIndexRows(), Trait::TxnIndex | Trait::Routine, 10},
                                   {logRows()},
                                   {offsetRows()},
                                   {batchShapeRows()},
                                   {recordRows()},
                                   {timestampRows(), Trait::Routine},
                                   {producerRows()},
                                   {segmentSetRows()},
                                   {snapshotRows(), Trait::Snapshot | Trait::Routine},
                                   {leaderEpochRows(), Trait::LeaderEpochs | Trait::Routine},
                                   {partitionMetadataRows(), Trait::PartitionMetadata | Trait::Routine},
                                   {rootRows()},
                                   {leftoverRows()},
                                   {replicaRows(), Trait::Replicas | Trait::BeyondPrediction},
                                   {deploymentRows()},
                                   {startupRows(), Trait::BeyondPrediction},
                                   {predictionRows(), Trait::BeyondPrediction},
                                   {adoptionRows(), Trait::BeyondPrediction | Trait::ConcernsBroker},
                                   {membershipRows(), Trait::BeyondPrediction | Trait::ConcernsBroker},
                                   {readingRows()},
                                   {historyRows()},
                                   {evidenceRows(), Trait::BeyondPrediction},
                                   {clusterRows(), Trait::BeyondPrediction | Trait::Topic},
                                   {topicRows(), Trait::Topic},
                                   {symptomRows(), Trait::Topic}};
        std::vector<CheckRow> joined;
        for (const RowTable& table : tables) {
            for (CheckRow row : table.rows) {
                row.traits = row.traits | table.traits;
                row.lesson = row.lesson != 0 ? row.lesson : table.lesson;
                joined.push_back(row);
            }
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

const CheckRow* findRow(std::string_view id)
{
    const std::optional<std::size_t> index = checkIndex(id);
    return index ? &allRows()[*index] : nullptr;
}

bool Finding::has(Traits traits) const
{
    return variantTraits.hasAny(traits) || isAmong(id, FindingSet{traits});
}

bool isAmong(std::string_view id, const FindingSet& set)
{
    for (std::string_view rest = set.ids; !rest.empty();) {
        const std::string_view first = rest.substr(0, rest.find(' '));
        if (first == id) {
            return true;
        }
        rest.remove_prefix(std::min(rest.size(), first.size() + 1));
    }
    const CheckRow* const row = findRow(id);
    return row != nullptr && row->traits.hasAny(set.traits);
}

bool hasFixOfCatalogue(const Finding& finding)
{
    const FindingText* const text = textWithFixOf(finding);
    return text != nullptr && text->fix.how != nullptr &&
           std::string_view(text->fix.how) == finding.repair.how.sentence.many;
}

const FindingText* textWithFixOf(const Finding& finding)
{
    const CheckRow* const row = findRow(finding.id);
    if (row == nullptr) {
        return nullptr;
    }
    if (finding.fixVariant == 0) {
        return &row->text;
    }
    // Variants are counted from 1. A higher number stands for a text of no row.
    const std::span<const FindingText> variants(row->variants);
    return finding.fixVariant <= variants.size() ? &variants[finding.fixVariant - 1] : nullptr;
}

bool offersVariant(const Finding& finding, std::string_view name)
{
    return std::ranges::count(checkRow(finding.id).variants, name, &FindingText::variant) > 0;
}

Text findingTitle(const Finding& finding)
{
    const CheckRow* const row = findRow(finding.id);
    if (row == nullptr) {
        return finding.sentence;
    }
    const char* const own =
        finding.sentenceVariant == 0 ? nullptr : row->variants.begin()[finding.sentenceVariant - 1].title;
    return sentence(own != nullptr ? own : row->info.title);
}

} // namespace core
