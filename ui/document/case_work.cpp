#include "ui/document/case_work.h"

#include <algorithm>

#include "ui/document/names.h"

namespace ui {

bool CaseChoices::isEmpty() const
{
    return settings.given.empty() && settings.topics == nullptr && !now && !releaseLine &&
           startKind == core::StartOptions::Kind::Auto && pastedLog.empty();
}

void CaseWork::mapPaths(const std::function<QString(const QString&)>& map)
{
    std::ranges::transform(paths, paths.begin(), map);
    for (QStringList& ofPartition : copies) {
        std::ranges::transform(ofPartition, ofPartition.begin(), map);
    }
    for (std::string& file : choices.settings.files) {
        file = encodedName(map(decodedName(file)));
    }

    for (Pin& pin : pins) {
        for (QString* const path : {&pin.location, &pin.comparedPath}) {
            *path = path->isEmpty() ? QString() : map(*path);
        }
    }
}

} // namespace ui
