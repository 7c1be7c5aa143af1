#pragma once
// Tells to which member of a JSON text a byte belongs. It follows only brackets, commas and strings, and validates
// nothing, so it needs one pass and no tree, however large the text is.

#include <string>
#include <string_view>
#include <vector>

namespace core {

class JsonPaths {
public:
    explicit JsonPaths(std::string_view text)
        : text_(text)
    {
    }

    /// Such as "lines[3229].amount". A member has its name and the comma after it. `pos` must never decrease.
    const std::string& pathAt(std::size_t pos);

private:
    /// An object or array that is open.
    struct Level {
        bool isArray = false;
        std::size_t members = 0;    // that have begun
        std::string_view name = {}; // of the last one
    };

    void takeToken();
    std::string_view takeString();
    std::string pathOfLevels() const;

    std::string_view text_;
    std::size_t next_ = 0;
    std::vector<Level> levels_;
    std::size_t deeperLevels_ = 0; // than are kept
    bool followsComma_ = false;
    std::string path_;
};

} // namespace core
