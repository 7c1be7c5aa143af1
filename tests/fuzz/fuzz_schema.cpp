// A schema of each format as a registry stores it, a second one that it refers to, and a record that uses them
// in any framing.

#include <nlohmann/json.hpp>

#include "core/format/batch_layout.h"
#include "core/format/values/schema_set.h"
#include "core/format/values/value_tree.h"
#include "core/report/text/json_writer.h"
#include "core/report/text/schema_text.h"
#include "tests/fuzz/fuzz.h"

namespace {

void requireCovered(const core::Field& field)
{
    std::uint64_t pos = field.pos;
    for (const core::Field& child : field.children) {
        fuzz::require(child.pos == pos, "fields follow each other");
        requireCovered(child);
        pos = child.end();
    }
    fuzz::require(field.children.empty() || pos == field.end(), "fields cover their parent");
}

void addEntry(core::SchemaIndex& index, const char* type, int id, core::Bytes text)
{
    std::string json = R"({"version":1,"references":[{"name":"other","subject":"2","version":1}],"schemaType":")";
    json.append(type).append(R"(","subject":")").append(std::to_string(id));
    json.append(R"(","id":)").append(std::to_string(id)).append(R"(,"schema":)");
    core::appendJsonString(json, core::textOf(text));
    const core::Result<core::JsonDocument> document = core::readJsonDocument(json + '}');
    fuzz::require(static_cast<bool>(document), "our JSON is read");
    index.add(document.value().root());
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    fuzz::Input input(data, size);
    const std::uint8_t mode = input.byte();
    const int choice = mode % 5;
    const core::Bytes first = input.part();
    const core::Bytes second = input.part();
    const auto files = std::make_shared<core::SchemaFiles>();
    if (choice == 3) { // a descriptor set
        const core::SchemaSource source{"", core::textOf(first)};
        files->index.add(1, core::compileProtobuf({&source, 1}));
    } else if (choice == 4) { // records of the registry's topic
        files->index.add(core::Record{.key = first, .value = second});
    } else {
        const char* const type = choice == 0 ? "AVRO" : choice == 1 ? "PROTOBUF" : "JSON";
        addEntry(files->index, type, 1, first);
        addEntry(files->index, type, 2, second);
    }
    if (const core::SchemaEntry* const entry = files->index.find({.id = 1}, "", {}).entry;
        mode / 5 % 2 == 1 && entry != nullptr && entry->schema()) { // as --schema FILE
        files->byPart[1] = entry->schema().value();
    }
    const core::SchemaDecoder decoder(std::make_shared<core::SchemaSet>(nullptr, files), "topic");

    core::Record record;
    for (int i = 0; i < mode / 10 % 3; ++i) {
        record.headers.push_back({input.part(), input.part()});
    }
    record.value = input.rest();
    std::string json;
    if (core::appendSchemaJson(json, record, decoder)) {
        // That parser refuses numbers beyond the range of a double, which a record in JSON may hold.
        const bool passedOn = json.find(R"("format":"json")") != std::string::npos ||
                              json.find(R"("format":"connect")") != std::string::npos;
        fuzz::require(passedOn || nlohmann::json::accept(json), "it is JSON");
    }
    const std::string path[] = {"items", "0"};
    decoder.anyField(record, core::RecordPart::Value, path, [](std::string_view) { return false; });

    const core::ValueTree shown = decoder.treeOf(record, core::RecordPart::Value);
    fuzz::require(!shown.root || shown.root->end() <= input.rest().size(), "the tree lies in the value");

    core::Field tree{&core::kRecordGroup, {}, 0, input.rest().size()};
    tree.children.push_back({&core::specOf(core::kRecord, "value"), {}, 0, tree.length, std::string()});
    decoder.addFields(tree, input.rest());
    requireCovered(tree);
    return 0;
}
