#include "core/records/counts/countable_fields.h"

#include <algorithm>

#include "core/format/values/value_tree.h"

namespace core {

namespace {

constexpr std::size_t kMostCountableFields = 60;
constexpr std::size_t kFewValues = 10;

class FieldSample {
public:
    void take(const Record& record, const SchemaDecoder& schemas)
    {
        for (const RecordHeader& header : record.headers) {
            add({RecordField::Part::Header, {std::string(textOf(header.key))}},
                header.value ? textOf(*header.value) : "");
        }
        for (const RecordPart part : {RecordPart::Value, RecordPart::Key}) {
            const ValueTree tree = schemas.treeOf(record, part);
            RecordField field{part == RecordPart::Key ? RecordField::Part::Key : RecordField::Part::Value};
            if (tree.root) {
                addScalars(*tree.root, field, tree.isConnectEnvelope);
            }
        }
    }

    CountableFields fields()
    {
        using Kind = CountedField::Kind;
        const CountedField key{Kind::Field, {RecordField::Part::Key}};
        CountableFields countable{.all = {key, {Kind::Producer}, {Kind::Partition}}, .suggested = key};

        std::stable_partition(seen_.begin(), seen_.end(),
                              [](const Seen& each) { return each.field.part == RecordField::Part::Header; });
        for (const Seen& each : seen_) {
            countable.all.push_back({Kind::Field, each.field});
            const bool sortsRecords =
                each.values.size() > 1 && each.values.size() <= kFewValues && each.records > 2 * kFewValues;
            if (sortsRecords && countable.suggested == key) {
                countable.suggested = countable.all.back();
            }
        }
        return countable;
    }

private:
    struct Seen {
        RecordField field;
        std::set<std::string> values = {}; // at most one more than kFewValues
        std::size_t records = 0;
    };

    /// A path leaves out the indexes of arrays, and so stands for all their elements.
    void addScalars(const ValueField& node, RecordField& field, bool isEnvelope = false)
    {
        if (!node.isContainer() && !field.path.empty()) {
            add(field, node.text);
        }
        for (const ValueField& child : node.children) {
            if (node.kind == ValueField::Kind::Array) {
                addScalars(child, field);
            } else if (!isEnvelope || child.name != "schema") {
                field.path.push_back(child.name);
                addScalars(child, field);
                field.path.pop_back();
            }
        }
    }

    void add(const RecordField& field, std::string_view value)
    {
        auto seen = std::ranges::find(seen_, field, &Seen::field);
        if (seen == seen_.end()) {
            if (seen_.size() == kMostCountableFields) {
                return;
            }
            seen = seen_.insert(seen, {field});
        }
        ++seen->records;
        if (seen->values.size() <= kFewValues) {
            seen->values.emplace(value.substr(0, kLongestTreeText));
        }
    }

    std::vector<Seen> seen_;
};

} // namespace

CountableFields countableFieldsOf(const RecordList& list, const RunContext& context)
{
    constexpr int kSampledRecords = 200;
    constexpr std::uint64_t kSampledBytes = std::uint64_t{4} << 20;

    FieldSample sample;
    int left = kSampledRecords;
    const auto take = [&](const ListEntry& entry) {
        if (entry.kind == ListEntry::Kind::Record && entry.batch.crcValid && !entry.batch.header.isControl()) {
            sample.take(*entry.record, entry.partition->decoder.schemas());
            --left;
        }
        return left > 0;
    };
    std::ignore = list.read({.hidesDeleted = true}, {}, list.end(), context, take, kSampledBytes);
    return sample.fields();
}

} // namespace core
