#include "core/report/text/json_writer.h"

#include <algorithm>
#include <array>

#include "core/base/escape.h"
#include "core/report/text/json_escape.h"

namespace core {

void appendJsonString(std::string& out, std::string_view text)
{
    constexpr std::size_t kPiece = 1024;
    std::array<char, jsonEscapeRoom(kPiece) + 8> buffer;
    char* at = buffer.data();
    *at++ = '"';
    for (;; at = buffer.data()) {
        std::string_view rest = text.substr(0, kPiece);
        at = escapeJson(at, rest);
        text.remove_prefix(static_cast<std::size_t>(rest.data() - text.data()));
        if (!rest.empty() && utf8SequenceLength(text) == 0) { // else the piece ended inside a character
            at = std::copy_n("\\ufffd", 6, at);
            text.remove_prefix(1);
        }
        if (text.empty()) {
            *at++ = '"';
        }
        out.append(buffer.data(), static_cast<std::size_t>(at - buffer.data()));
        if (text.empty()) {
            return;
        }
    }
}

void writeSentences(JsonWriter& json, std::string_view name, const std::vector<Text>& sentences)
{
    json.key(name).beginArray();
    for (const Text& text : sentences) {
        json.value(english(text));
    }
    json.endArray();
}

} // namespace core
