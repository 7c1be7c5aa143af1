#pragma once
// Result of an operation that can fail without a bug: I/O, cancellation, unsupported or malformed input, refusal.
// Damage in the user's data is not an Error; it is a Finding (core/diagnosis/catalogue/finding.h).

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/text.h"

namespace core {

enum class Errc : std::uint8_t { Cancelled, Io, Unsupported, Malformed, Refused };

struct Error {
    Errc code = Errc::Malformed;
    std::string detail;                        // one English sentence, with the file; no trailing period
    std::optional<std::uint64_t> filePos = {}; // where in the file, when there is a where
    std::shared_ptr<const Text> source = {};   // of `detail`, when makeError() made it

    /// `detail` for a reader of any language.
    Text message() const;
    friend bool operator==(const Error& a, const Error& b);
};

/// An error that can be translated: `pattern` is a TR(). Only what the window never shows may be a plain string.
Error makeError(Errc code, const char* pattern, TextArgs args = {}, std::optional<std::uint64_t> filePos = {});

namespace arg {
TextArg error(const Error& value);
} // namespace arg

template <class T>
class [[nodiscard]] Result {
public:
    Result(T value)
        : state_(std::in_place_index<0>, std::move(value))
    {
    }
    Result(Error error)
        : state_(std::in_place_index<1>, std::move(error))
    {
    }

    explicit operator bool() const noexcept { return state_.index() == 0; }
    const T& value() const& { return std::get<0>(state_); }
    T& value() & { return std::get<0>(state_); }
    T&& value() && { return std::get<0>(std::move(state_)); }
    const Error& error() const { return std::get<1>(state_); }

private:
    std::variant<T, Error> state_;
};

struct Done {
    friend bool operator==(const Done&, const Done&) = default;
};
using Status = Result<Done>; // succeeded, or why not

} // namespace core

// These pass an error on to the caller, as the macros of Abseil do:
//
//     RETURN_IF_ERROR(writer.finish());
//     ASSIGN_OR_RETURN(const FileContent log, directory.open(name));
//
// A type with a comma in its name must be declared as auto.
#define RETURN_IF_ERROR(...) CORE_RETURN_IF_ERROR(CORE_NAME_OF_LINE(checked, __LINE__), __VA_ARGS__)
#define ASSIGN_OR_RETURN(target, ...) CORE_ASSIGN_OR_RETURN(CORE_NAME_OF_LINE(result, __LINE__), target, __VA_ARGS__)

// NOLINTBEGIN(bugprone-macro-parentheses): the arguments are declarations
#define CORE_RETURN_IF_ERROR(name, ...)                                                                                \
    do {                                                                                                               \
        if (const auto& name = (__VA_ARGS__); !name) {                                                                 \
            return name.error();                                                                                       \
        }                                                                                                              \
    } while (false)

#define CORE_ASSIGN_OR_RETURN(name, target, ...)                                                                       \
    auto name = (__VA_ARGS__);                                                                                         \
    if (!name) {                                                                                                       \
        return name.error();                                                                                           \
    }                                                                                                                  \
    target = std::move(name).value()
// NOLINTEND(bugprone-macro-parentheses)

// The second step lets __LINE__ become a number first.
#define CORE_NAME_OF_LINE(stem, line) CORE_JOINED(stem, line)
#define CORE_JOINED(left, right) left##right
