// The packed form of TextArgs: a PackedArg for each argument, followed by its text and, if it has one, its nested Text.

#include <algorithm>
#include <cstring>
#include <type_traits>

#include "core/base/text.h"

namespace core {

namespace {

struct PackedArg {
    std::int64_t number = 0;
    const char* key = nullptr;
    std::uint32_t textBytes = 0;
    std::uint16_t keyBytes = 0;
    TextArg::Kind kind = TextArg::Kind::Number;
    bool hasNested = false;
};

/// Its packed arguments follow.
struct PackedText {
    Sentence sentence = {};
    std::optional<std::int64_t> count = {};
    std::size_t argBytes = 0;
    bool clause = false;
};

template <class Record>
void appendRecord(std::string& packed, const Record& record)
{
    static_assert(std::is_trivially_copyable_v<Record>);
    packed.append(reinterpret_cast<const char*>(&record), sizeof record);
}

std::string_view takeBytes(std::string_view& packed, std::size_t count)
{
    const std::string_view taken = packed.substr(0, count);
    packed.remove_prefix(count);
    return taken;
}

template <class Record>
Record takeRecord(std::string_view& packed)
{
    Record record;
    std::memcpy(&record, takeBytes(packed, sizeof record).data(), sizeof record);
    return record;
}

} // namespace

TextArgs::TextArgs() noexcept = default;
TextArgs::TextArgs(const TextArgs& other) noexcept = default;
TextArgs::TextArgs(TextArgs&& other) noexcept = default;
TextArgs& TextArgs::operator=(const TextArgs& other) noexcept = default;
TextArgs& TextArgs::operator=(TextArgs&& other) noexcept = default;
TextArgs::~TextArgs() = default;

TextArgs::TextArgs(std::span<const TextArg> args)
{
    std::string packed;
    for (const TextArg& arg : args) {
        appendRecord(packed, PackedArg{arg.number, arg.key.data(), static_cast<std::uint32_t>(arg.text.size()),
                                       static_cast<std::uint16_t>(arg.key.size()), arg.kind, arg.nested != nullptr});
        packed.append(arg.text, 0, static_cast<std::uint32_t>(arg.text.size()));
        if (const Text* const nested = arg.nested.get()) {
            appendRecord(packed,
                         PackedText{nested->sentence, nested->count, nested->args.bytes().size(), nested->clause});
            packed += nested->args.bytes();
        }
    }
    store(packed);
}

void TextArgs::store(std::string_view packed)
{
    if (packed.empty()) {
        return;
    }
    const std::size_t size = packed.size();
    packed_ = std::make_shared<char[]>(sizeof size + size); // NOLINT(modernize-avoid-c-arrays): one allocation
    std::memcpy(packed_.get(), &size, sizeof size);
    std::ranges::copy(packed, packed_.get() + sizeof size);
}

std::string_view TextArgs::bytes() const
{
    if (empty()) {
        return {};
    }
    std::size_t size = 0;
    std::memcpy(&size, packed_.get(), sizeof size);
    return {packed_.get() + sizeof size, size};
}

std::vector<TextArg> TextArgs::list() const
{
    std::vector<TextArg> args;
    for (std::string_view rest = bytes(); !rest.empty();) {
        const auto arg = takeRecord<PackedArg>(rest);
        args.push_back({arg.kind, arg.number, std::string(takeBytes(rest, arg.textBytes)), {arg.key, arg.keyBytes}});
        if (arg.hasNested) {
            const auto nested = takeRecord<PackedText>(rest);
            Text text{nested.sentence, {}, nested.count, nested.clause};
            text.args.store(takeBytes(rest, nested.argBytes));
            args.back().nested = std::make_shared<const Text>(std::move(text));
        }
    }
    return args;
}

std::optional<TextArg> TextArgs::find(std::string_view key) const
{
    std::vector<TextArg> args = list();
    const auto found = std::ranges::find(args, key, &TextArg::key);
    return found == args.end() ? std::nullopt : std::optional(std::move(*found));
}

void TextArgs::append(const TextArgs& more)
{
    if (!more.empty()) {
        store(std::string(bytes()).append(more.bytes()));
    }
}

bool operator==(const TextArgs& a, const TextArgs& b)
{
    return a.packed_ == b.packed_ || a.list() == b.list();
}

} // namespace core
