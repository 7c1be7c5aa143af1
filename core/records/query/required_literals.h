#pragma once
// The texts without which a pattern cannot match. Looking for them is many times quicker than running RE2, and it can
// be done in a whole batch at once, because they are not anchored.

#include <string>
#include <string_view>
#include <vector>

namespace core {

class RequiredLiterals {
public:
    RequiredLiterals() = default; // requires nothing
    /// For a search of `text` that ignores case.
    static RequiredLiterals ofText(std::string_view text);
    static RequiredLiterals ofRegex(const std::string& regex);

    /// False only if the pattern matches neither `text` nor any part of it.
    bool mayOccurIn(std::string_view text) const;
    /// False only if the pattern matches no text that consists of these characters.
    bool canBeSpelledWith(std::string_view characters) const;

private:
    using Alternatives = std::vector<std::string>;

    std::vector<Alternatives> required_; // a match has one text of each
};

} // namespace core
