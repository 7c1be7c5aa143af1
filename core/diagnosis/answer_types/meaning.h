#pragma once
// What an action or a caveat is, as data. It holds any struct T for which there is a function
//
//     Text wordsOf(const T&, const Wording&);
//
// Each family of such structs has a header in core/remedy/steps/procedure, with its sentences in the .cpp file beside
// it.

#include <concepts>
#include <memory>

#include "core/base/text.h"

namespace core {

struct Wording;

template <class T>
concept HasWords = requires(const T& value, const Wording& wording)
{
    wordsOf(value, wording);
};

class Meaning {
public:
    Meaning() = default;
    template <HasWords T>
    Meaning(T value)
        : held_(std::make_shared<const Held<T>>(std::move(value)))
    {
    }

    bool empty() const { return held_ == nullptr; }

    /// Null if it holds something else.
    template <class T>
    const T* as() const
    {
        const auto* const held = dynamic_cast<const Held<T>*>(held_.get());
        return held != nullptr ? &held->value : nullptr;
    }
    template <class T>
    bool is() const
    {
        return as<T>() != nullptr;
    }

    Text words(const Wording& wording) const { return empty() ? Text() : held_->words(wording); }

    /// A struct with members and without operator== equals only the copies of the same Meaning.
    bool operator==(const Meaning& other) const { return held_ == other.held_ || (!empty() && held_->equals(other)); }

private:
    struct Holder {
        virtual ~Holder() = default;
        virtual Text words(const Wording& wording) const = 0;
        virtual bool equals(const Meaning& other) const = 0;
    };

    template <class T>
    struct Held final : Holder {
        explicit Held(T given)
            : value(std::move(given))
        {
        }
        Text words(const Wording& wording) const override { return wordsOf(value, wording); }
        bool equals(const Meaning& other) const override
        {
            if constexpr (std::equality_comparable<T>) {
                return other.is<T>() && *other.as<T>() == value;
            } else {
                return std::is_empty_v<T> && other.is<T>();
            }
        }
        T value;
    };

    std::shared_ptr<const Holder> held_;
};

} // namespace core
