// TextArgs keeps all arguments of a sentence in one block of bytes, which its copies share and never change. Each
// argument is packed as:
//   1. a PackedArg;
//   2. the address of its key, if it has one. The key itself is not copied;
//   3. its number and the length of its text, as varints, and the text;
//   4. if it has a nested Text: a PackedText, and the packed arguments of that.

#include <algorithm>
#include <atomic>
#include <cstring>
#include <new>
#include <type_traits>
#include <utility>

#include "core/base/text.h"
#include "core/base/varint.h"

namespace core {

/// The head of an allocation. `size` packed bytes follow it.
struct TextArgs::Block {
    std::atomic<std::uint32_t> owners;
    std::uint32_t size;
};

namespace {

struct PackedArg {
    TextArg::Kind kind = TextArg::Kind::Number;
    bool hasNested = false;
    bool clause = false;
    bool afterComma = false;
    std::uint8_t keyBytes = 0; // if not 0, the address of the key follows
};

/// The head of a nested Text. `argBytes` bytes of its packed arguments follow.
struct PackedText {
    Sentence sentence = {};
    TextCount count = {};
    std::size_t argBytes = 0;
};

void appendBytes(std::vector<std::byte>& packed, Bytes bytes)
{
    packed.insert(packed.end(), bytes.begin(), bytes.end());
}

template <class Record>
void appendRecord(std::vector<std::byte>& packed, const Record& record)
{
    static_assert(std::is_trivially_copyable_v<Record>);
    packed.resize(packed.size() + sizeof(Record));
    std::memcpy(&packed[packed.size() - sizeof(Record)], &record, sizeof(Record));
}

Bytes takeBytes(Bytes& packed, std::size_t count)
{
    return std::exchange(packed, packed.subspan(count)).first(count);
}

template <class Record>
Record takeRecord(Bytes& packed)
{
    Record record{};
    std::memcpy(&record, takeBytes(packed, sizeof(Record)).data(), sizeof(Record));
    return record;
}

std::int64_t takeNumber(Bytes& packed)
{
    const auto [value, size] = decodeVarlong(packed).value_or(Varint<std::int64_t>{});
    takeBytes(packed, size);
    return value;
}

/// Passes over one argument without unpacking it, and returns its key.
std::string_view skipPackedArg(Bytes& packed)
{
    const auto head = takeRecord<PackedArg>(packed);
    const std::string_view key(head.keyBytes != 0 ? takeRecord<const char*>(packed) : "", head.keyBytes);
    takeNumber(packed);
    takeBytes(packed, static_cast<std::size_t>(takeNumber(packed)));
    if (head.hasNested) {
        takeBytes(packed, takeRecord<PackedText>(packed).argBytes);
    }
    return key;
}

} // namespace

TextArgs::TextArgs() noexcept = default;

TextArgs::TextArgs(const TextArgs& other) noexcept
    : packed_(other.packed_)
{
    if (packed_ != nullptr) {
        ++packed_->owners;
    }
}

TextArgs::TextArgs(TextArgs&& other) noexcept
    : packed_(std::exchange(other.packed_, nullptr))
{
}

TextArgs& TextArgs::operator=(TextArgs other) noexcept
{
    std::swap(packed_, other.packed_);
    return *this;
}

TextArgs::~TextArgs()
{
    if (packed_ != nullptr && --packed_->owners == 0) {
        ::operator delete(packed_);
    }
}

TextArgs::TextArgs(std::span<const TextArg> args)
{
    std::vector<std::byte> packed;
    packed.reserve(args.size() * 64);
    for (const TextArg& arg : args) {
        appendRecord(packed, PackedArg{arg.kind, arg.nested != nullptr, arg.clause, arg.afterComma,
                                       static_cast<std::uint8_t>(arg.key.size())});
        if (!arg.key.empty()) {
            appendRecord(packed, arg.key.data());
        }
        appendVarlong(packed, arg.number);
        appendVarlong(packed, std::ssize(arg.text));
        appendBytes(packed, std::as_bytes(std::span(arg.text)));
        if (const Text* const nested = arg.nested.get()) {
            appendRecord(packed, PackedText{nested->sentence, nested->count, nested->args.bytes().size()});
            appendBytes(packed, nested->args.bytes());
        }
    }
    store(packed);
}

void TextArgs::store(Bytes packed)
{
    if (packed.empty()) {
        return;
    }
    if (packed.size() > UINT32_MAX) {
        throw std::bad_alloc();
    }
    // After the swap, `stored` releases the previous block.
    TextArgs stored;
    stored.packed_ =
        new (::operator new(sizeof(Block) + packed.size())) Block{1, static_cast<std::uint32_t>(packed.size())};
    std::ranges::copy(packed, reinterpret_cast<std::byte*>(stored.packed_ + 1));
    std::swap(packed_, stored.packed_);
}

Bytes TextArgs::bytes() const
{
    return empty() ? Bytes() : Bytes(reinterpret_cast<const std::byte*>(packed_ + 1), packed_->size);
}

std::vector<TextArg> TextArgs::list() const
{
    std::vector<TextArg> args;
    for (Bytes rest = bytes(); !rest.empty();) {
        const auto packed = takeRecord<PackedArg>(rest);
        TextArg arg{.kind = packed.kind, .clause = packed.clause, .afterComma = packed.afterComma};
        if (packed.keyBytes != 0) {
            arg.key = {takeRecord<const char*>(rest), packed.keyBytes};
        }
        arg.number = takeNumber(rest);
        const Bytes text = takeBytes(rest, static_cast<std::size_t>(takeNumber(rest)));
        arg.text.assign(reinterpret_cast<const char*>(text.data()), text.size());
        if (packed.hasNested) {
            const auto head = takeRecord<PackedText>(rest);
            Text nested{head.sentence, {}, head.count};
            nested.args.store(takeBytes(rest, head.argBytes));
            arg.nested = std::make_shared<const Text>(std::move(nested));
        }
        args.push_back(std::move(arg));
    }
    return args;
}

std::optional<TextArg> TextArgs::find(std::string_view key) const
{
    for (Bytes rest = bytes(); !rest.empty();) {
        const Bytes from = rest;
        if (skipPackedArg(rest) == key) {
            TextArgs found;
            found.store(from.first(from.size() - rest.size()));
            return std::move(found.list().front());
        }
    }
    return std::nullopt;
}

void TextArgs::append(const TextArgs& more)
{
    if (!more.empty()) {
        std::vector<std::byte> packed;
        appendBytes(packed, bytes());
        appendBytes(packed, more.bytes());
        store(packed);
    }
}

bool operator==(const TextArgs& a, const TextArgs& b)
{
    // Equal arguments can differ in their packed bytes, which include the addresses of the keys.
    return a.packed_ == b.packed_ || a.list() == b.list();
}

} // namespace core
