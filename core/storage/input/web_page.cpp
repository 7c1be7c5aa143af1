#include "core/storage/input/web_page.h"

#include <algorithm>
#include <cctype>

#include "core/base/escape.h"
#include "core/base/text.h"
#include "core/storage/input/foreign_layout.h"

namespace core {

bool isWebPage(Bytes file)
{
    // In lower case, and without white space.
    constexpr std::string_view kBeginnings[] = {
        "<!doctypehtml", "<html",    "<head",        "<body",        "<script",  "<meta",        "<!--",     "<?xml",
        "<error>",       "{\"error", "{\"message\"", "404:notfound", "notfound", "unauthorized", "forbidden"};

    std::string_view head = textOf(file).substr(0, kWebPageHeadBytes);
    if (head.find('\0') != std::string_view::npos) {
        return false;
    }
    head.remove_prefix(head.starts_with(kUtf8Mark) ? kUtf8Mark.size() : 0);

    std::string bare;
    for (const char each : head) {
        if (const auto c = static_cast<unsigned char>(each); c > ' ') {
            bare += static_cast<char>(std::tolower(c));
        }
    }
    return std::ranges::any_of(kBeginnings, [&bare](std::string_view each) { return bare.starts_with(each); });
}

Error failedDownloadError(const std::string& path)
{
    if (isNamedLikeArchive(path)) {
        return makeError(Errc::Unsupported,
                         TR("%1 has an archive extension but is not an archive: a failed download left "
                            "a web page in it. Download the file again"),
                         {arg::path(path)});
    }
    return makeError(Errc::Io,
                     TR("%1 is a failed download: it contains a web page, such as a sign-in form or an "
                        "error message. Download the file again"),
                     {arg::path(path)});
}

} // namespace core
