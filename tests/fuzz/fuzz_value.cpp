// A key and a value without a schema from elsewhere, in an ordinary topic or in one of MirrorMaker's.

#include <nlohmann/json.hpp>

#include "core/format/codec/codec.h"
#include "core/format/values/connect_json.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/schema_decoder.h"
#include "core/format/values/value_tree.h"
#include "tests/fuzz/fuzz.h"

namespace {

void requireInside(const core::ValueField& field, std::size_t size)
{
    fuzz::require(field.pos <= size && field.length <= size - field.pos, "a field lies in the value");
    for (const core::ValueField& child : field.children) {
        requireInside(child, size);
    }
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    constexpr const char* kTopics[] = {"orders", "heartbeats", "a.checkpoints.internal", "mm2-offset-syncs.a.internal"};
    constexpr std::uint8_t kCompressed = 0x80; // mutations would hardly ever pass gzip's CRC
    fuzz::Input input(data, size);
    const std::uint8_t mode = input.byte();
    const core::SchemaDecoder decoder(nullptr, kTopics[mode % std::size(kTopics)]);
    const core::Bytes key = input.part();
    const std::vector<std::byte> value =
        core::compress(mode == kCompressed ? core::CodecId::Gzip : core::CodecId::None, 2, input.rest());
    const core::Record record{.key = key, .value = value};

    std::string json;
    const core::Decoding decoding = decoder.appendJson(json, record, core::RecordPart::Value);
    fuzz::require(json.empty() != decoding.hasValue(), "there is JSON only with a value");
    fuzz::require(decoding.state == core::Decoding::State::Plain || decoding.hasValue() || !decoding.why.empty(),
                  "a fault has a note");
    // That parser refuses numbers beyond the range of a double, which JSON may hold.
    const bool isPassedOn =
        decoding.format == core::SchemaFormat::Json || decoding.format == core::SchemaFormat::Connect;
    fuzz::require(json.empty() || isPassedOn || nlohmann::json::accept(json), "it is JSON");
    const bool isRuledOut =
        !decoder.mayNeedDecoding(record, core::RecordPart::Value) && !core::mayBeConnectJson(core::textOf(value));
    fuzz::require(!isRuledOut || !decoding.hasValue(), "filters skip nothing that rows show");

    core::summaryOfChangeEvent(json, core::textOf(key));
    core::readKnownHeader({core::textAsBytes("retry_topic-backoff-timestamp"), key});
    const std::string path[] = {"payload", "after"};
    decoder.anyField(record, core::RecordPart::Value, path, [](std::string_view) { return false; });
    if (const core::ValueTree tree = decoder.treeOf(record, core::RecordPart::Value); tree.root) {
        requireInside(*tree.root, value.size());
    }
    return 0;
}
