#include "core/report/bytes/json_paths.h"

#include <algorithm>
#include <utility>

namespace core {

namespace {

constexpr std::size_t kMostPathLevels = 16;
constexpr std::size_t kLongestNameInPath = 60;

} // namespace

const std::string& JsonPaths::pathAt(std::size_t pos)
{
    const std::size_t before = next_;
    while (next_ <= pos && next_ < text_.size()) {
        takeToken();
    }
    if (next_ != before) {
        path_ = pathOfLevels();
    }
    return path_;
}

void JsonPaths::takeToken()
{
    const char first = text_[next_++];
    if (first == ' ' || first == '\n' || first == '\r' || first == '\t') {
        return;
    }
    const std::string_view content = first == '"' ? takeString() : std::string_view();
    const bool startsMember = std::exchange(followsComma_, first == ',');

    if (first == '}' || first == ']') {
        if (deeperLevels_ > 0) {
            --deeperLevels_;
        } else if (!levels_.empty()) {
            levels_.pop_back();
        }
        return;
    }

    if (!levels_.empty() && deeperLevels_ == 0 && (startsMember || levels_.back().members == 0)) {
        ++levels_.back().members;
        levels_.back().name = content;
    }

    const bool opensLevel = first == '{' || first == '[';
    if (opensLevel && levels_.size() == kMostPathLevels) {
        ++deeperLevels_;
    } else if (opensLevel) {
        levels_.push_back({.isArray = first == '['});
    }
}

/// From behind its opening quote. Escapes stay as they are written.
std::string_view JsonPaths::takeString()
{
    const std::size_t start = next_;
    std::size_t end = start;
    while (end < text_.size() && text_[end] != '"') {
        end += text_[end] == '\\' ? 2U : 1U;
    }
    next_ = std::min(end + 1, text_.size());
    return text_.substr(start, end - start);
}

std::string JsonPaths::pathOfLevels() const
{
    std::string path;
    for (const Level& level : levels_) {
        if (level.members == 0) {
            break;
        }
        if (level.isArray) {
            path += '[' + std::to_string(level.members - 1) + ']';
        } else {
            path.append(path.empty() ? "" : ".").append(level.name.substr(0, kLongestNameInPath));
            path += level.name.size() > kLongestNameInPath ? "…" : "";
        }
    }
    return deeperLevels_ > 0 ? path + "…" : path;
}

} // namespace core
