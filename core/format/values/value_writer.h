#pragma once
// Where the readers of all formats write. They produce JSON; on request also a node for each value, which ties its
// JSON to its bytes. The field tree, filters and the validation of JSON work on those nodes.

#include <charconv>
#include <cstring>
#include <string>
#include <vector>

#include "core/format/values/schema_decoder.h"

namespace core {

// limits.md states these.
inline constexpr int kDeepestValue = 200;
inline constexpr std::size_t kMostDecodedBytes = std::size_t{64} << 20;
inline constexpr std::size_t kMostValueNodes = 2'000'000;

/// Nodes are stored in the order of the JSON, each before its descendants.
struct ValueNode {
    std::uint32_t pos = 0; // in the bytes
    std::uint32_t end = 0;
    std::uint32_t nameAt = 0; // in the JSON; equal to textAt without a name
    std::uint32_t textAt = 0;
    std::uint32_t textEnd = 0;  // 0: the reader failed inside
    std::uint32_t next = 0;     // the first node that is no descendant
    const char* type = nullptr; // null: it has no bytes of its own, like a repeated field of Protobuf
};

/// A field whose JSON is not what is stored, such as a date that is stored as a number.
struct ValueConversion {
    std::size_t node = 0;
    std::string stored = {};    // as JSON
    std::string_view type = {}; // a literal
    std::optional<std::int32_t> scale = {};
};

struct ValueFault {
    Decoding::State state = Decoding::State::Decoded;
    Text what = {};
    std::size_t pos = 0;
    std::size_t node = 0;
    bool ofSchema = false; // the data is not to blame
};

/// What a reader has noticed besides the value.
struct ValueTraits {
    std::string_view branch = {}; // the named type that a union at the root holds
    bool undeclaredFields = false;
};

/// A reader calls open() for each value, writes its JSON with put(), string() and the like, and calls close(). The
/// writer adds the commas, enforces the limits, and keeps the fault if there is one.
class ValueWriter {
public:
    /// Appends to `out`, which has spare bytes at its end until finish().
    ValueWriter(std::string& out, bool withNodes)
        : out_(out)
        , start_(out.size())
        , withNodes_(withNodes)
    {
    }

    /// Starts on a value of so many bytes, and drops what was written before. False if it is too large.
    bool begin(std::size_t bytes);
    /// Keeps the JSON, or removes it.
    void finish(bool keep) { out_.resize(keep ? start_ + size_ : start_); }
    bool keepsNodes() const { return withNodes_; }
    void keepNodes() { withNodes_ = true; }

    std::string_view json() const { return {out_.data() + start_, size_}; }
    const std::vector<ValueNode>& nodes() const { return nodes_; }
    std::vector<ValueNode> takeNodes() { return std::move(nodes_); }
    /// In the order of their nodes.
    const std::vector<ValueConversion>& conversions() const { return conversions_; }
    /// Null if that node is as it is stored.
    const ValueConversion* conversionOf(std::size_t node) const;
    const ValueFault& fault() const { return fault_; }
    ValueTraits& traits() { return traits_; }

    /// Starts a value at `pos` of the bytes. `name` is empty or comes from memberName(). False at a limit.
    bool open(std::size_t pos, std::string_view name = {})
    {
        separate();
        const std::size_t nameAt = size_;
        put(name);
        return opened(pos, nameAt);
    }
    /// The same with a name from the data.
    bool openNamed(std::size_t pos, std::string_view name);
    /// Ends the value that was opened last, at `end` of the bytes. `type` is that of its ValueNode.
    void close(std::size_t end, const char* type)
    {
        --depth_;
        if (withNodes_) {
            closeNode(end, type);
        }
    }
    /// The name as JSON, with its quotes and the colon.
    static std::string memberName(std::string_view name);

    void put(char c)
    {
        *room(1) = c;
        ++size_;
    }
    void put(std::string_view text)
    {
        copy(room(text.size()), text);
        size_ += text.size();
    }
    template <class Number>
    void number(Number value)
    {
        constexpr std::size_t kLongest = 32;
        char* const at = room(kLongest);
        size_ += static_cast<std::size_t>(std::to_chars(at, at + kLongest, value).ptr - at);
    }
    void real(float value);
    void real(double value);
    /// False if it is not UTF-8; such bytes become U+FFFD.
    bool string(std::string_view text);
    void base64(Bytes bytes);
    /// The open value, which has no children, was converted from `stored`. It is only kept along with the nodes.
    void noteConversion(std::string_view stored, std::string_view type, std::optional<std::int32_t> scale = {});

    /// These note a fault that ends the reading, and return false for the reader to pass up. `what` is a whole
    /// sentence. giveUp(), undefinedType() and overLimit() don't blame the data, so their state is Unknown.
    bool mismatch(std::size_t pos, const char* what, TextArgs args = {});
    bool giveUp(std::size_t pos, const char* what, TextArgs args = {});
    bool endsEarly(std::size_t pos);
    bool tooLong(std::size_t pos, std::int64_t length, std::size_t left);
    bool badVarint(std::size_t pos);
    bool notUtf8(std::size_t pos);
    bool undefinedType(std::size_t pos, const std::string& name);
    bool overLimit(std::size_t pos);
    /// The reader goes on, and shows the bytes of the field.
    void tolerateUndefinedType(std::size_t pos, const std::string& name);
    /// Notes a fault after which the reader goes on. Only the first counts. Without `node`, it is in the open value.
    void tolerate(std::size_t pos, Text what, std::optional<std::size_t> node = {});

private:
    char* room(std::size_t bytes)
    {
        if (capacity_ - size_ < bytes) {
            grow(bytes);
        }
        return at_ + size_;
    }
    /// Most pieces are so short that a call of memcpy would cost more than the copying. Two copies of a fixed size,
    /// which may overlap, cover them.
    static void copy(char* to, std::string_view text)
    {
        const std::size_t size = text.size();
        if (size > 16) {
            std::memcpy(to, text.data(), size);
        } else if (size >= 8) {
            std::memcpy(to, text.data(), 8);
            std::memcpy(to + size - 8, text.data() + size - 8, 8);
        } else if (size >= 4) {
            std::memcpy(to, text.data(), 4);
            std::memcpy(to + size - 4, text.data() + size - 4, 4);
        } else if (size > 0) {
            to[0] = text[0];
            to[size / 2] = text[size / 2];
            to[size - 1] = text[size - 1];
        }
    }
    void separate()
    {
        if (size_ > 0 && at_[size_ - 1] != '{' && at_[size_ - 1] != '[') {
            put(',');
        }
    }
    bool opened(std::size_t pos, std::size_t nameAt)
    {
        if (++depth_ > kDeepestValue || size_ > limit_) {
            return overLimit(pos);
        }
        return !withNodes_ || openNode(pos, nameAt);
    }
    void grow(std::size_t bytes);
    bool openNode(std::size_t pos, std::size_t nameAt);
    void closeNode(std::size_t end, const char* type);
    bool stop(Decoding::State state, std::size_t pos, Text what);

    std::string& out_;
    std::size_t start_;
    bool withNodes_;
    char* at_ = nullptr;   // the start of the JSON in out_
    std::size_t size_ = 0; // of the JSON
    std::size_t capacity_ = 0;
    std::size_t limit_ = 0; // for size_
    int depth_ = 0;
    std::vector<ValueNode> nodes_;
    std::vector<std::uint32_t> open_; // the nodes that are not closed yet, the innermost last
    std::vector<ValueConversion> conversions_;
    ValueFault fault_;
    ValueTraits traits_;
};

inline constexpr const char* kNotUtf8Text = TR("The string is not valid UTF-8.");
inline constexpr const char* kBytesLeftText = TR("The last field ends here, followed by %1 of extra data.");
inline constexpr const char* kRequiredFieldText = TR("The required field %1 is missing.");
inline constexpr const char* kValueTooLargeText = TR("The data is too large or nested too deeply.");
inline constexpr const char* kSchemaTooLargeText = TR("it is too large or nested too deeply");

} // namespace core
