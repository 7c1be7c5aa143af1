#include "core/format/java_text.h"

#include "core/base/escape.h"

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
        return sentence(CORE_TEXT("core", "The file begins with a byte order mark. Save it as UTF-8 without one."));
    }
    const auto isAscii = [&](std::size_t at) { return file[at] >= '\n' && file[at] <= '~' && file[at ^ 1U] == '\0'; };
    const bool unmarked =
        file.size() >= 6 && ((isAscii(0) && isAscii(2) && isAscii(4)) || (isAscii(1) && isAscii(3) && isAscii(5)));
    if (file.starts_with("\xff\xfe") || file.starts_with("\xfe\xff") || unmarked) {
        return sentence(
            CORE_TEXT("core", "The file is encoded in UTF-16. Save it as UTF-8 without a byte order mark."));
    }
    return std::nullopt;
}

void appendUtf8(std::string& out, std::uint32_t codePoint)
{
    const auto add = [&](std::uint32_t byte) { out += static_cast<char>(byte); };
    if (codePoint > 0x10ffff || (codePoint >= 0xd800 && codePoint <= 0xdfff)) {
        codePoint = 0xfffd;
    }
    if (codePoint < 0x80) {
        add(codePoint);
        return;
    }
    if (codePoint < 0x800) {
        add(0xc0 | (codePoint >> 6));
    } else {
        if (codePoint < 0x10000) {
            add(0xe0 | (codePoint >> 12));
        } else {
            add(0xf0 | (codePoint >> 18));
            add(0x80 | ((codePoint >> 12) & 0x3f));
        }
        add(0x80 | ((codePoint >> 6) & 0x3f));
    }
    add(0x80 | (codePoint & 0x3f));
}

} // namespace core
