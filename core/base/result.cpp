#include "core/base/result.h"

namespace core {

Text Error::message() const
{
    // A caller may have added to `detail`; the full English text is then better than a translated part.
    return source != nullptr && english(*source) == detail ? *source : sentence("%1", {arg::words(detail)});
}

bool operator==(const Error& a, const Error& b)
{
    return a.code == b.code && a.detail == b.detail && a.filePos == b.filePos;
}

Error makeError(Errc code, const char* pattern, TextArgs args, std::optional<std::uint64_t> filePos)
{
    const auto text = std::make_shared<const Text>(sentence(pattern, std::move(args)));
    return {code, english(*text), filePos, text};
}

TextArg arg::error(const Error& value)
{
    return text(value.message());
}

} // namespace core
