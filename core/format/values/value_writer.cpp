#include "core/format/values/value_writer.h"

#include <algorithm>
#include <cmath>
#include <nettle/base64.h>

#include "core/base/escape.h"
#include "core/base/terminal_text.h"

namespace core {

namespace {

/// The JSON of a value is limited to a fixed allowance plus so much for each of its bytes. A null takes no bytes in
/// Avro, so ten bytes can ask for billions of them.
constexpr std::size_t kJsonBytesForAny = std::size_t{1} << 20;
constexpr std::size_t kJsonBytesPerByte = 256;

bool needsNoEscape(char c)
{
    return c >= ' ' && c < '\x7f' && c != '"' && c != '\\';
}

/// The length of the start of `text` that JSON takes as it is.
std::size_t unescapedLength(std::string_view text)
{
    // Eight bytes are tested at once. The terms of `special` set the top bit of a byte that is, in this order, not
    // ASCII, DEL, a control character, a quote or a backslash.
    constexpr std::uint64_t kOnes = 0x0101010101010101;
    const auto plainAt = [&text](std::size_t at) {
        std::uint64_t word = 0;
        std::memcpy(&word, text.data() + at, sizeof word);
        const std::uint64_t special = word | (word + kOnes) | (word - kOnes * ' ') | ((word ^ (kOnes * '"')) - kOnes) |
                                      ((word ^ (kOnes * '\\')) - kOnes);
        return (special & (kOnes * 0x80)) == 0;
    };

    std::size_t length = 0;
    while (length + 8 <= text.size() && plainAt(length)) {
        length += 8;
    }
    // The last few bytes are tested in a word that overlaps the one before.
    if (length > 0 && length + 8 > text.size() && plainAt(text.size() - 8)) {
        return text.size();
    }
    while (length < text.size() && needsNoEscape(text[length])) {
        ++length;
    }
    return length;
}

std::string escapeOfCharacter(std::string_view character)
{
    constexpr std::string_view kShort = "\"\\\n\r\t";
    if (const std::size_t known = kShort.find(character[0]); known != std::string_view::npos) {
        return {'\\', "\"\\nrt"[known]};
    }
    return unicodeEscapeOf(character);
}

} // namespace

bool ValueWriter::begin(std::size_t bytes)
{
    size_ = 0;
    depth_ = 0;
    nodes_.clear();
    open_.clear();
    conversions_.clear();
    traits_ = {};
    if (fault_.state != Decoding::State::Decoded) {
        fault_ = {};
    }
    limit_ = std::min(kJsonBytesForAny + bytes * kJsonBytesPerByte, 2 * kMostDecodedBytes);
    if (bytes > kMostDecodedBytes) {
        return overLimit(0);
    }

    // A guess at the size of the JSON, so that a small value needs no further growth.
    room(std::min<std::size_t>(4 * bytes, 4096) + 64);
    return true;
}

void ValueWriter::grow(std::size_t bytes)
{
    capacity_ = size_ + std::max(bytes, size_ / 2);
    out_.resize(start_ + capacity_);
    at_ = out_.data() + start_;
}

bool ValueWriter::openNamed(std::size_t pos, std::string_view name)
{
    separate();
    const std::size_t nameAt = size_;
    string(name);
    put(':');
    return opened(pos, nameAt);
}

std::string ValueWriter::memberName(std::string_view name)
{
    std::string text;
    ValueWriter writer(text, /*withNodes=*/false);
    writer.string(name);
    writer.put(':');
    writer.finish(/*keep=*/true);
    return text;
}

bool ValueWriter::openNode(std::size_t pos, std::size_t nameAt)
{
    if (nodes_.size() == kMostValueNodes) {
        return overLimit(pos);
    }
    open_.push_back(static_cast<std::uint32_t>(nodes_.size()));
    nodes_.push_back({.pos = static_cast<std::uint32_t>(pos),
                      .nameAt = static_cast<std::uint32_t>(nameAt),
                      .textAt = static_cast<std::uint32_t>(size_)});
    return true;
}

void ValueWriter::closeNode(std::size_t end, const char* type)
{
    ValueNode& node = nodes_[open_.back()];
    open_.pop_back();
    node.end = static_cast<std::uint32_t>(end);
    node.textEnd = static_cast<std::uint32_t>(size_);
    node.next = static_cast<std::uint32_t>(nodes_.size());
    node.type = type;
}

void ValueWriter::real(float value)
{
    if (std::isfinite(value)) {
        number(value);
    } else {
        real(static_cast<double>(value));
    }
}

void ValueWriter::real(double value)
{
    if (std::isfinite(value)) {
        number(value);
    } else if (std::isnan(value)) { // JSON has no number for this or for infinity
        put("\"NaN\"");
    } else {
        put(value > 0 ? "\"Infinity\"" : "\"-Infinity\"");
    }
}

bool ValueWriter::string(std::string_view text)
{
    bool valid = true;
    put('"');
    while (true) {
        const std::size_t plain = unescapedLength(text);
        put(text.substr(0, plain));
        text.remove_prefix(plain);
        if (text.empty()) {
            break;
        }

        const std::string_view character = text.substr(0, utf8SequenceLength(text));
        if (character.empty()) {
            valid = false;
            put("\\ufffd");
        } else if (character.size() == 1 || actsOnTerminals(character)) {
            put(escapeOfCharacter(character));
        } else {
            put(character);
        }
        text.remove_prefix(std::max<std::size_t>(character.size(), 1));
    }
    put('"');
    return valid;
}

void ValueWriter::base64(Bytes bytes)
{
    const std::size_t length = BASE64_ENCODE_RAW_LENGTH(bytes.size());
    put('"');
    if (length > 0) {
        base64_encode_raw(room(length), bytes.size(), reinterpret_cast<const std::uint8_t*>(bytes.data()));
        size_ += length;
    }
    put('"');
}

void ValueWriter::noteConversion(std::string_view stored, std::string_view type, std::optional<std::int32_t> scale)
{
    if (withNodes_) {
        conversions_.push_back({open_.back(), std::string(stored), type, scale});
    }
}

const ValueConversion* ValueWriter::conversionOf(std::size_t node) const
{
    const auto found = std::ranges::lower_bound(conversions_, node, {}, &ValueConversion::node);
    return found != conversions_.end() && found->node == node ? &*found : nullptr;
}

bool ValueWriter::stop(Decoding::State state, std::size_t pos, Text what)
{
    fault_ = {state, std::move(what), pos, open_.empty() ? 0 : open_.back()};
    // The open nodes are never closed, but the way to the fault must still lead through them.
    for (const std::uint32_t index : open_) {
        nodes_[index].next = static_cast<std::uint32_t>(nodes_.size());
    }
    return false;
}

bool ValueWriter::mismatch(std::size_t pos, const char* what, TextArgs args)
{
    return stop(Decoding::State::Mismatch, pos, sentence(what, std::move(args)));
}

bool ValueWriter::giveUp(std::size_t pos, const char* what, TextArgs args)
{
    return stop(Decoding::State::Unknown, pos, sentence(what, std::move(args)));
}

bool ValueWriter::endsEarly(std::size_t pos)
{
    return mismatch(pos, TR("The data ends too early."));
}

bool ValueWriter::tooLong(std::size_t pos, std::int64_t length, std::size_t left)
{
    return mismatch(pos, TR("The length is %1, but the remaining data is only %2."),
                    {arg::number(length), arg::fileSize(left)});
}

bool ValueWriter::badVarint(std::size_t pos)
{
    return mismatch(pos, TR("The varint is too long."));
}

bool ValueWriter::notUtf8(std::size_t pos)
{
    return mismatch(pos, kNotUtf8Text);
}

bool ValueWriter::undefinedType(std::size_t pos, const std::string& name)
{
    return giveUp(pos, TR("The schema uses the type %1, whose definition is missing."),
                  {arg::path(name.substr(0, 200))});
}

void ValueWriter::tolerateUndefinedType(std::size_t pos, const std::string& name)
{
    if (fault_.state == Decoding::State::Decoded) {
        tolerate(pos, sentence(TR("The definition of the type %1 is missing, so fields of that type "
                                  "are shown as stored."),
                               {arg::path(name.substr(0, 200))}));
        fault_.ofSchema = true;
    }
}

bool ValueWriter::overLimit(std::size_t pos)
{
    return giveUp(pos, kValueTooLargeText);
}

void ValueWriter::tolerate(std::size_t pos, Text what, std::optional<std::size_t> node)
{
    if (fault_.state == Decoding::State::Decoded) {
        fault_ = {Decoding::State::Tolerated, std::move(what), pos, node.value_or(open_.empty() ? 0 : open_.back())};
    }
}

} // namespace core
