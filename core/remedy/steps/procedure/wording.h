#pragma once
// What the wordsOf() of an action or a caveat may know besides its own struct (core/diagnosis/answer_types/meaning.h).
//
// An action is worded as one instruction of at most 35 words, with at most one condition and no command in its prose.

#include "core/remedy/steps/procedure/places.h"

namespace core {

/// Only a report speaks to the customer, as in "Send us the file".
enum class Addressee : std::uint8_t { User, Customer };

struct Wording {
    const Action& action;
    std::span<const StepBroker> places;
    Addressee addressee = Addressee::User;

    bool isForCustomer() const { return addressee == Addressee::Customer; }
    /// "broker 2", "the brokers on kafka-1 and kafka-2" or "the broker".
    TextArg names(const BrokerIndexes& brokers) const { return arg::text(namesOfBrokers(brokers, places)); }
};

namespace caveat {

/// A sentence of a table's row, of a finding or of the planner.
struct Quoted {
    Text text;
    bool operator==(const Quoted&) const = default;
};
inline Text wordsOf(const Quoted& quoted, const Wording& /*wording*/)
{
    return quoted.text;
}

} // namespace caveat

/// The words of an action or a caveat that has no data for other code to read.
struct Saying {
    const char* text;
    const char* toCustomer = nullptr; // in the place of `text`

    /// Fills in the arguments of `text`, so it does not go with `toCustomer`. Without this, %1 is Action::brokers.
    caveat::Quoted with(TextArgs args) const { return {sentence(text, std::move(args))}; }
    bool operator==(const Saying& other) const { return std::string_view(text) == other.text; }
};

inline Text wordsOf(const Saying& saying, const Wording& wording)
{
    const char* const text = wording.isForCustomer() && saying.toCustomer != nullptr ? saying.toCustomer : saying.text;
    const bool namesBrokers = std::string_view(text).find("%1") != std::string_view::npos;
    return namesBrokers ? sentence(text, {wording.names(wording.action.brokers)}) : sentence(text);
}

} // namespace core
