#include "core/io/codec_ending.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <string>

namespace core {

std::string_view withoutCodecEnding(std::string_view name)
{
    constexpr std::array<std::string_view, 5> kEndings = {".gz", ".zst", ".xz", ".bz2", ".lz4"};
    const std::size_t dot = std::min(name.rfind('.'), name.size());
    std::string ending(name.substr(dot));
    std::ranges::transform(ending, ending.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
    return std::ranges::count(kEndings, ending) > 0 ? name.substr(0, dot) : name;
}

} // namespace core
