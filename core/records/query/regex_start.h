#pragma once
// How every match of a regular expression begins. In a search for IDs, such as `order-\d{4}00`, each record has the
// literal, and only the characters behind it can rule the record out before RE2 runs.

#include <bitset>
#include <string>
#include <string_view>
#include <vector>

namespace core {

class RegexStart {
public:
    RegexStart() = default; // requires nothing
    /// `regex` must be valid.
    explicit RegexStart(std::string_view regex);

    /// False only if the expression matches neither `text` nor any part of it.
    bool mayOccurIn(std::string_view text) const;

private:
    std::string literal_;
    std::vector<std::bitset<256>> following_; // the possible bytes at each position behind the literal
};

} // namespace core
