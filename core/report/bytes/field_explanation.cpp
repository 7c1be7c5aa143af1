#include "core/report/bytes/field_explanation.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "core/format/batch_layout.h"

namespace core {

namespace {

using TermLook = ExplanationTerm::Look;

constexpr unsigned kVarintBits = 7;
constexpr unsigned kVarintMask = 0x7F;
constexpr std::size_t kMostSummands = 6;
constexpr std::size_t kMostExplainedCharacters = 12;

TermLook lookOfGroup(std::size_t number)
{
    return number % 2 == 0 ? TermLook::Group : TermLook::OtherGroup;
}

/// From its start, as far as the rows show them.
std::vector<unsigned> shownBytesOf(const ByteBlock& block, const Field& field)
{
    std::vector<unsigned> bytes;
    for (const ByteRow& row : block.rows) {
        for (std::size_t i = 0; i < row.bytes.size(); ++i) {
            if (row.pos + i == field.pos + bytes.size() && bytes.size() < field.length) {
                bytes.push_back(std::to_integer<unsigned>(row.bytes[i]));
            }
        }
    }
    return bytes;
}

/// "128 + 4 + 2". Empty if that would be too long to help.
Text sumOfBits(std::uint64_t value)
{
    std::vector<std::uint64_t> summands;
    for (std::uint64_t bit = std::uint64_t{1} << 63; bit > 0; bit >>= 1) {
        if ((value & bit) != 0) {
            summands.push_back(bit);
        }
    }
    const bool helps = summands.size() > 1 && summands.size() <= kMostSummands;
    return helps ? sentence("%1", {arg::words(fmt::format("{}", fmt::join(summands, " + ")))}) : Text();
}

std::vector<ExplanationStep> varintSteps(const std::vector<unsigned>& bytes, std::int64_t value, bool hasZigzag)
{
    ExplanationStep split{.title = sentence(TR("A top bit of 1 means: read on")),
                          .remark = sentence(TR("Each byte carries 7 bits."))};
    ExplanationStep join{.title =
                             sentence(bytes.size() > 1 ? TR("Join them, last byte first") : TR("Read the 7 bits"))};
    std::uint64_t joined = 0;
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        const ExplanationTerm bits{fmt::format("{:07b}", bytes[i] & kVarintMask), lookOfGroup(i)};
        split.terms.push_back({fmt::format("{}{:02X}", i > 0 ? " " : "", bytes[i])});
        split.terms.push_back({std::to_string(bytes[i] >> kVarintBits), TermLook::Flag});
        split.terms.push_back(bits);
        join.terms.insert(join.terms.begin(), bits);
        joined |= std::uint64_t{bytes[i] & kVarintMask} << std::min<std::size_t>(kVarintBits * i, 63);
    }
    join.terms.push_back({"="});
    join.terms.push_back({std::to_string(joined), hasZigzag ? TermLook::Plain : TermLook::Result});
    join.remark = sumOfBits(joined);
    if (!hasZigzag) {
        return {split, join};
    }

    const std::string halving = value < 0 ? fmt::format("-({} + 1) / 2 =", joined) : fmt::format("{} / 2 =", joined);
    return {split,
            join,
            {.title = sentence(TR("Undo the zigzag")),
             .terms = {{halving}, {std::to_string(value), TermLook::Result}},
             .remark = sentence(TR("Odd numbers encode negatives."))}};
}

std::vector<ExplanationStep> integerSteps(const std::vector<unsigned>& bytes, const Field& field, std::int64_t value)
{
    ExplanationStep order{.title = sentence(TR("The highest byte comes first"))};
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        order.terms.push_back({fmt::format("{:02X}", bytes[i]), lookOfGroup(i)});
    }
    if (field.spec->kind == FieldKind::Crc) {
        order.remark = field.note;
        return {order};
    }

    const Text sign = sentence(TR("A top bit of 1 makes it negative."));
    return {order,
            {.title = sentence(TR("As a decimal number")),
             .terms = {{std::to_string(value), TermLook::Result}},
             .remark = value < 0 ? sign : field.note}};
}

std::vector<ExplanationStep> attributeSteps(std::int64_t attributes)
{
    const BatchHeader batch{.attributes = static_cast<std::int16_t>(attributes)};
    const auto flag = [](const char* title, bool isSet) {
        return ExplanationStep{.title = sentence(title), .terms = {{isSet ? "1" : "0", TermLook::Flag}}};
    };
    const auto named = [](std::string_view name) { return sentence("%1", {arg::name(std::string(name))}); };

    ExplanationStep time = flag(TR("Bit 3: timestamp type"), batch.timestampType() == TimestampType::LogAppendTime);
    time.remark = named(timestampTypeName(batch.timestampType()));
    return {{.title = sentence(TR("Bits 0 to 2: codec")),
             .terms = {{fmt::format("{:03b}", attributes & 0x07), TermLook::Group}},
             .remark = named(codecName(batch.codec()))},
            time,
            flag(TR("Bit 4: transactional"), batch.isTransactional()),
            flag(TR("Bit 5: control batch"), batch.isControl()),
            flag(TR("Bit 6: delete horizon"), batch.hasDeleteHorizon())};
}

/// Nothing unless the field begins with printable ASCII.
std::vector<ExplanationStep> textSteps(std::vector<unsigned> bytes)
{
    bytes.resize(std::min(bytes.size(), kMostExplainedCharacters));
    if (!std::ranges::all_of(bytes, [](unsigned byte) { return byte >= ' ' && byte <= '~'; })) {
        return {};
    }

    ExplanationStep stored{.title = sentence(TR("Its first bytes"))};
    ExplanationStep read{.title = sentence(TR("As UTF-8 text"))};
    for (std::size_t i = 0; i < bytes.size(); ++i) {
        stored.terms.push_back({fmt::format("{:02X}", bytes[i]), lookOfGroup(i)});
        read.terms.push_back({std::string(1, static_cast<char>(bytes[i])), lookOfGroup(i)});
    }
    return {stored, read};
}

} // namespace

FieldExplanation explainField(const ByteBlock& block, std::size_t number)
{
    const Field& field = block.fields.at(number).field;
    const FieldType type = field.spec->type;
    const std::vector<unsigned> bytes = shownBytesOf(block, field);
    const TextArg name = arg::path(field.name());
    const auto length = static_cast<std::int64_t>(field.length);

    FieldExplanation explanation{.meaning = sentence(field.spec->doc)};
    const auto* const value = std::get_if<std::int64_t>(&field.value);
    if (value == nullptr) {
        explanation.title = {{TR_N("%1 takes %n bytes"), "%1 takes %n byte"}, {name}, length};
        explanation.steps = textSteps(bytes);
    } else if (fixedSize(type) == 0) {
        explanation.title = sentence(TR("%1 is a varint"), {name});
        explanation.steps = varintSteps(bytes, *value, type != FieldType::UnsignedVarint);
    } else if (field.spec == &specOf(kBatchV2, "attributes")) {
        explanation.title = sentence(TR("%1 is a set of bits"), {name});
        explanation.steps = attributeSteps(*value);
    } else {
        explanation.title = sentence(TR("%1 is an integer of %2 bits"), {name, arg::number(8 * length)});
        explanation.steps = integerSteps(bytes, field, *value);
    }
    return explanation;
}

} // namespace core
