#include "core/case/known_copies.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/io/path.h"
#include "core/io/path_status.h"

namespace core {

bool isKnownCopy(const CaseLogDir& logDir)
{
    // The overlay of a planned repair has no path on disk, but shows that of the files below it.
    const std::optional<std::string> path = realPath(logDir.directory->displayPath(""));
    if (!path) {
        return false;
    }
    if (!logDir.collectedPath.empty()) {
        return !isSameFile(*path, logDir.collectedPath);
    }
    return std::ranges::any_of(piecesOf(*path, "/"),
                               [](std::string_view name) { return name.ends_with(kExtractedSuffix); });
}

bool isRepairedCopy(const CaseLogDir& logDir)
{
    const auto wasMadeHere = [](const KnownChange& change) { return !change.isPacked && !change.journal.empty(); };
    return std::ranges::any_of(logDir.changes, wasMadeHere) && isKnownCopy(logDir);
}

} // namespace core
