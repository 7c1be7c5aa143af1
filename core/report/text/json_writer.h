#pragma once
// Writes JSON onto the end of a string, piece by piece, so that a document of any size streams. Commas are set here;
// that brackets match is the caller's business.

#include <concepts>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/text.h"
#include "core/report/text/append.h"

namespace core {

/// Appends `text` as a JSON string, quotes included. Bytes that are not UTF-8 become U+FFFD; callers escape them before
/// where they matter.
void appendJsonString(std::string& out, std::string_view text);

class JsonWriter {
public:
    /// `drain` is called after each object and array, and may empty `out`.
    explicit JsonWriter(std::string& out, std::function<void()> drain = {})
        : out_(&out)
        , drain_(std::move(drain))
    {
    }

    void beginObject() { open('{'); }
    void endObject() { close('}'); }
    void beginArray() { open('['); }
    void endArray() { close(']'); }

    JsonWriter& key(std::string_view name)
    {
        separate();
        appendJsonString(*out_, name);
        *out_ += ':';
        comma_ = false;
        return *this;
    }

    template <std::integral T>
    void value(T number)
    {
        separate();
        if constexpr (std::same_as<T, bool>) {
            appendBool(*out_, number);
        } else {
            appendNumber(*out_, number);
        }
    }
    void value(std::string_view text)
    {
        separate();
        appendJsonString(*out_, text);
    }
    void value(const char* text) { value(std::string_view(text)); }
    template <class T>
    void value(const std::optional<T>& maybe)
    {
        if (maybe) {
            value(*maybe);
        } else {
            null();
        }
    }
    void null() { raw("null"); }
    /// A value that is JSON already.
    void raw(std::string_view json)
    {
        separate();
        *out_ += json;
    }

    template <class T>
    void member(std::string_view name, const T& of)
    {
        key(name).value(of);
    }
    /// Null unless `known`.
    template <class T>
    void memberIf(bool known, std::string_view name, const T& of)
    {
        known ? member(name, of) : key(name).null();
    }

private:
    void open(char bracket)
    {
        separate();
        *out_ += bracket;
        comma_ = false;
    }
    void close(char bracket)
    {
        *out_ += bracket;
        comma_ = true;
        if (drain_) {
            drain_();
        }
    }
    void separate()
    {
        if (comma_) {
            *out_ += ',';
        }
        comma_ = true;
    }

    std::string* out_;
    std::function<void()> drain_;
    bool comma_ = false;
};

/// A member with an array of these sentences, in English.
void writeSentences(JsonWriter& json, std::string_view name, const std::vector<Text>& sentences);

} // namespace core
