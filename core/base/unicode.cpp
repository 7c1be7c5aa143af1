#include "core/base/unicode.h"

namespace core {

void appendUtf8(std::string& out, std::uint32_t codePoint)
{
    const auto add = [&](std::uint32_t byte) { out += static_cast<char>(byte); };
    if (codePoint > 0x10ffff || isHighSurrogate(codePoint) || isLowSurrogate(codePoint)) {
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
