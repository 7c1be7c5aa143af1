#include "ui/widgets/payload_text.h"

#include <algorithm>
#include <string_view>

#include "core/base/escape.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

bool isSpace(char c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\r';
}

/// The text without white space outside of strings. It need not be whole: a preview ends anywhere.
std::string compact(std::string_view text)
{
    std::string result;
    result.reserve(text.size());
    bool inString = false;
    bool escaped = false;
    for (const char c : text) {
        if (inString) {
            inString = escaped || c != '"';
            escaped = !escaped && c == '\\';
        } else if (isSpace(c)) {
            continue;
        } else {
            inString = c == '"';
        }
        result.push_back(c);
    }
    return result;
}

/// The separators of lines and paragraphs, and the codes that embed, override or isolate a direction.
bool reordersText(QChar character)
{
    const char16_t code = character.unicode();
    return (code >= 0x2028 && code <= 0x202E) || (code >= 0x2066 && code <= 0x2069);
}

QString escaped(std::string_view text, bool cut, bool keepLines)
{
    QString result;
    result.reserve(static_cast<qsizetype>(text.size()));
    for (std::size_t at = 0; at < text.size();) {
        const auto byte = static_cast<unsigned char>(text[at]);
        if (byte >= ' ' && byte <= '~') { // spares most characters a string of their own
            result += QLatin1Char(text[at++]);
            continue;
        }
        const std::size_t length = core::utf8SequenceLength(text.substr(at));
        if (length == 0 && cut && text.size() - at < 4 && byte >= 0xC0) {
            break; // a character that goes on past the end of the preview
        }
        if (length == 0 || (byte < 0x20 && !(keepLines && isSpace(text[at]))) || byte == 0x7F) {
            result += QStringLiteral("\\x") + formatHex(byte, 2);
            ++at;
            continue;
        }
        const QString character = QString::fromUtf8(text.data() + at, static_cast<qsizetype>(length));
        const bool isShownAsCode = character.size() == 1 && reordersText(character.front());
        result += isShownAsCode ? QStringLiteral("\\u") + formatHex(character.front().unicode(), 4) : character;
        at += length;
    }
    return result;
}

} // namespace

QString payloadText(core::Bytes bytes, PayloadForm form, bool cut)
{
    const std::string_view raw = core::textOf(bytes);
    const auto first = std::ranges::find_if_not(raw, isSpace);
    QString text;
    if (form == PayloadForm::Hex) {
        text = QString::fromLatin1(QByteArray::fromRawData(raw.data(), std::ssize(raw)).toHex(' ').toUpper());
    } else if (form == PayloadForm::Json && first != raw.end() && (*first == '{' || *first == '[')) {
        text = escaped(compact(raw), cut, false);
    } else {
        text = escaped(raw, cut, form == PayloadForm::Lines);
    }
    return cut ? text + QChar(u'…') : text;
}

} // namespace ui
