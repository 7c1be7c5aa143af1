#include "core/format/java_text.h"

#include <ctime>
#include <iomanip>
#include <sstream>

#include "core/base/escape.h"
#include "core/base/pieces.h"

namespace core {

std::optional<TextLine> LineReader::next()
{
    constexpr std::size_t kMaxTextFileBytes = std::size_t{64} << 20;
    text_ = text_.substr(0, kMaxTextFileBytes);
    if (pos_ == text_.size()) {
        return std::nullopt;
    }
    const std::size_t end = std::min(text_.find_first_of("\r\n", pos_), text_.size());
    TextLine line{++lines_, pos_, text_.substr(pos_, end - pos_), 0};
    if (end < text_.size()) {
        line.endBytes = text_.substr(end).starts_with("\r\n") ? 2 : 1;
    }
    pos_ = end + line.endBytes;
    return line;
}

std::vector<TextPart> splitAtSpace(std::string_view line, std::size_t most)
{
    std::vector<TextPart> parts;
    for (std::size_t at = 0; at < line.size() && parts.size() < most;) {
        std::size_t end = at;
        while (end < line.size() && !isJavaSpace(line[end])) {
            ++end;
        }
        parts.push_back({at, line.substr(at, end - at)});
        at = end;
        while (at < line.size() && isJavaSpace(line[at])) {
            ++at;
        }
    }
    return parts;
}

std::vector<std::byte> bytesOf(std::string_view text)
{
    const auto* const data = reinterpret_cast<const std::byte*>(text.data());
    return {data, data + text.size()};
}

std::optional<Text> encodingProblem(std::string_view file)
{
    if (file.starts_with("\xef\xbb\xbf")) {
        return sentence(TR("The file begins with a byte order mark. Save it as UTF-8 without one."));
    }
    const auto isAscii = [&](std::size_t at) { return file[at] >= '\n' && file[at] <= '~' && file[at ^ 1U] == '\0'; };
    const bool unmarked =
        file.size() >= 6 && ((isAscii(0) && isAscii(2) && isAscii(4)) || (isAscii(1) && isAscii(3) && isAscii(5)));
    if (file.starts_with("\xff\xfe") || file.starts_with("\xfe\xff") || unmarked) {
        return sentence(TR("The file is encoded in UTF-16. Save it as UTF-8 without a byte order mark."));
    }
    return std::nullopt;
}

std::optional<std::int64_t> timeInJavaComment(Bytes properties)
{
    constexpr std::size_t kHeadBytes = 256;
    for (const std::string_view line : piecesOf(textOf(properties).substr(0, kHeadBytes), "\n")) {
        std::istringstream words{std::string(line)};
        words.imbue(std::locale::classic());
        std::tm time{};
        std::string zone;
        std::int16_t year = 0;
        if (words >> std::get_time(&time, "#%a %b %d %H:%M:%S") >> zone >> year) {
            time.tm_year = year - 1900;
            return std::int64_t{timegm(&time)} * 1000;
        }
    }
    return std::nullopt;
}

} // namespace core
