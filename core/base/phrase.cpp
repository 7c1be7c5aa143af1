#include "core/base/phrase.h"

#include "core/base/paragraph.h"

namespace core {

Text Phrase::whole() const
{
    return followedBy(lead, rest);
}

Phrase phraseOf(const Text& paragraph)
{
    const std::vector<TextArg> parts = paragraph.args.list();
    const bool isJoined = parts.size() == 2 && parts[0].nested != nullptr && parts[1].nested != nullptr &&
                          followedBy(*parts[0].nested, *parts[1].nested) == paragraph;
    if (!isJoined) {
        return {paragraph};
    }
    const Phrase first = phraseOf(*parts[0].nested);
    return {first.lead, followedBy(first.rest, *parts[1].nested)};
}

} // namespace core
