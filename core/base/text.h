#pragma once
// What core has to say to a person, written once: an English sentence from a table and typed arguments.
// The command line fills the English in with english(); the window translates the same sentence (its English text is
// the key, context "core") and fills it in with QLocale.
//
// Sentences are marked where they are written, so that packaging/collect-sentences finds them:
//     TR("The last batch is torn: %1 of %2 bytes were written.")
//     Sentence{TR_N("%n records are lost."), "%n record is lost."}   // many, one
// An argument is a TextArg from arg::, or an Offset, a FilePos, a TimestampMs or a Text, which convert by themselves.
// %1..%9 are the arguments in order, {key} is the argument with that key, and %n is the count.

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/byte_cursor.h"
#include "core/base/id.h"

#define TR(sentence) sentence
#define TR_N(sentence) sentence

namespace core {

struct Sentence {
    const char* many = ""; // English, with TR() or TR_N(); the key of the translation
    const char* one = "";  // English for a count of one; empty when the sentence has no %n
};

struct Text;

struct TextArg {
    enum class Kind : std::uint8_t {
        Number,    // plain integer, shown as it is (ids, epochs, magic)
        Count,     // a quantity: grouped by locale
        LogOffset, // grouped by locale
        Byte,      // position in a file: grouped by locale
        Size,      // bytes: the window shows KiB, MiB, GiB
        Time,      // ms since 1970: ISO 8601 UTC in English
        Duration,  // ms: "2 d 3 h"
        Hex32,     // 8 hex digits (CRC)
        Name,      // a file name or a setting: never translated, already escaped
        Words,     // a piece of text from the data's side, never translated
    };
    Kind kind = Kind::Number;
    std::int64_t number = 0;
    std::string text = {};
    std::string_view key = {};               // of a named placeholder; a literal of at most 255 bytes
    std::shared_ptr<const Text> nested = {}; // set by arg::text(): the translatable source of `text`
    bool clause = false;                     // set by arg::clause()
    bool afterComma = false;                 // set by arg::afterComma()
    friend bool operator==(const TextArg& a, const TextArg& b);
};

/// A check of a large broker holds hundreds of thousands of texts. So their arguments are packed into a fifth of the
/// space, and copies share them.
class TextArgs {
public:
    // Not inline: that would be a lot of code at each of thousands of sentences.
    TextArgs() noexcept;
    TextArgs(const TextArgs& other) noexcept;
    TextArgs(TextArgs&& other) noexcept;
    TextArgs& operator=(TextArgs other) noexcept;
    ~TextArgs();
    TextArgs(std::initializer_list<TextArg> args)
        : TextArgs(std::span(args))
    {
    }
    TextArgs(const std::vector<TextArg>& args)
        : TextArgs(std::span(args))
    {
    }

    bool empty() const { return packed_ == nullptr; }
    std::vector<TextArg> list() const;
    std::optional<TextArg> find(std::string_view key) const;
    void append(const TextArgs& more);
    friend bool operator==(const TextArgs& a, const TextArgs& b);

private:
    explicit TextArgs(std::span<const TextArg> args);
    void store(Bytes packed);
    Bytes bytes() const;

    struct Block;
    Block* packed_ = nullptr; // shared, and never changed
};

/// Like std::optional<std::int64_t>, in half the space.
class TextCount {
public:
    TextCount() = default;
    TextCount(std::int64_t value)
        : value_(value == kNone ? kNone + 1 : value)
    {
    }
    TextCount(std::optional<std::int64_t> value)
        : TextCount(value ? TextCount(*value) : TextCount())
    {
    }
    std::optional<std::int64_t> value() const { return value_ == kNone ? std::nullopt : std::optional(value_); }
    friend bool operator==(TextCount, TextCount) = default;

private:
    static constexpr std::int64_t kNone = INT64_MIN;
    std::int64_t value_ = kNone;
};

struct Text {
    Sentence sentence = {};
    TextArgs args = {};
    TextCount count = {}; // fills %n and chooses the form
    bool empty() const { return sentence.many[0] == '\0'; }
    operator TextArg() const; // as arg::text()
    friend bool operator==(const Text& a, const Text& b);
};

/// One sentence without a count.
inline Text sentence(const char* english, TextArgs args = {})
{
    return {{english, ""}, std::move(args), {}};
}

/// Makers of arguments, one a kind.
namespace arg {
TextArg number(std::int64_t value);
TextArg count(std::int64_t value);
TextArg offset(std::int64_t value);
TextArg byte(std::int64_t value);
TextArg size(std::int64_t value);
TextArg time(std::int64_t value);
TextArg duration(std::int64_t value);
TextArg hex32(std::uint32_t value);
TextArg name(std::string value);
TextArg path(const std::string& raw); // a name that is not escaped yet
TextArg fileSize(std::uint64_t bytes);
TextArg words(std::string value);
TextArg text(Text value);       // a phrase that is translated with the sentence around it
TextArg clause(Text value);     // a sentence that continues another one, so its final period is dropped
TextArg afterComma(Text value); // a sentence that ends another one, so it starts in lower case unless with a name
} // namespace arg

/// `pattern`, the text's sentence in any language, with its placeholders replaced. What is inserted is not scanned
/// again.
std::string fillIn(std::string_view pattern, const Text& text,
                   const std::function<std::string(const TextArg&)>& format);

/// The sentence in English, arguments in the C locale: digits without grouping, sizes as "N bytes", times as
/// "2023-11-14 22:13:20.000 UTC".
std::string english(const Text& text);
std::string english(const TextArg& arg);

/// ISO 8601 UTC with milliseconds; a value outside the years 1 to 9999 is shown as its number followed by " ms".
std::string englishTime(std::int64_t ms);
/// The two largest units: "2 d 3 h", "4 min 10 s", "850 ms".
std::string englishDuration(std::int64_t ms);

} // namespace core
