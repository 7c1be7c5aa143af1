#include "ui/saved_case/saved_case_file.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

#include "core/base/text.h"
#include "ui/document/names.h"
#include "ui/pins/figure_picture.h"

namespace ui {

namespace {

constexpr WorkLimits kSavedCaseLimits{.bytes = qint64{64} << 20, .values = 1'000'000};
constexpr qsizetype kMostSavedPins = 100;
constexpr qsizetype kMostSavedPaths = 1000;
constexpr qsizetype kMostSavedCharacters = 100'000; // of any one text
constexpr int kWidthOfRedrawnFigure = 1800;

/// Those that are opened, or that a copied command would open. The others only name things.
QStringList openedPathsOf(const CaseWork& work)
{
    QStringList paths = work.paths;
    for (const QStringList& copies : work.copies) {
        paths += copies;
    }
    std::ranges::transform(work.choices.settings.files, std::back_inserter(paths), decodedName);
    paths.removeDuplicates();
    return paths;
}

bool isWithin(const QString& path, const QString& folder)
{
    return path == folder || path.startsWith(folder.endsWith(u'/') ? folder : QString(folder + u'/'));
}

/// Not through a link, which may have come with the saved case. The folder itself may be that of all downloads.
bool liesBelow(const QString& path, const QString& folder)
{
    const QString real = QFileInfo(path).canonicalFilePath();
    const QString realFolder = QFileInfo(folder).canonicalFilePath();
    return real.isEmpty() ? isWithin(path, folder) : real != realFolder && isWithin(real, realFolder);
}

/// What the user said for their own use: a pasted server log, their word on a crash, and their consent.
void dropPersonalWork(CaseWork& work)
{
    work.choices.pastedLog.clear();
    work.source = core::StartOptions::Source::Auto;
    work.rootsOfSource = 0;
    work.allowsContentsInFigures = false;
    work.movedPinSettings.clear();
}

qsizetype lengthOfTextsIn(const Pin& pin)
{
    std::size_t bytes = 0;
    for (const auto& [language, figure] : pin.drawing.figures) {
        bytes += figure.kind.size() + figure.subject.size();
        for (const std::vector<std::string>& row : figure.table) {
            std::ranges::for_each(row, [&bytes](const std::string& cell) { bytes += cell.size() + 1; });
        }
    }
    return static_cast<qsizetype>(bytes) + pin.caption.size() + pin.zone.size() + pin.place.file.size();
}

core::Status checkSavedWork(const CaseWork& work)
{
    const auto refusal = [](const char* why, qsizetype most) {
        return core::makeError(core::Errc::Refused, why, {core::arg::count(most)});
    };
    if (work.paths.isEmpty()) {
        return core::makeError(core::Errc::Malformed, TR("it names no files"));
    }
    if (openedPathsOf(work).size() > kMostSavedPaths) {
        return refusal(TR("it names more than %1 files"), kMostSavedPaths);
    }
    if (work.pins.size() > kMostSavedPins) {
        return refusal(TR("it has more than %1 pins"), kMostSavedPins);
    }

    qsizetype longest = std::max({work.ticket.size(), work.note.size(), work.zone.size()});
    for (const Pin& pin : work.pins) {
        longest = std::max(longest, lengthOfTextsIn(pin));
        const auto isPicture = [](const auto& figure) { return isFigureOfPicture(figure.second.svg); };
        if (!std::ranges::all_of(pin.drawing.figures, isPicture) || pin.place.file.contains(u'/')) {
            return core::makeError(core::Errc::Malformed, TR("one of its pins is not as Seglens saves them"));
        }
    }
    if (longest > kMostSavedCharacters) {
        return refusal(TR("it has a text of more than %1 characters"), kMostSavedCharacters);
    }
    return core::Done{};
}

QStringList missingPathsOf(const CaseWork& work)
{
    QStringList missing = openedPathsOf(work);
    missing.removeIf([](const QString& path) { return QFileInfo::exists(path); });
    return missing;
}

} // namespace

bool isSavedCase(const QString& path)
{
    return path.endsWith(kSavedCaseSuffix, Qt::CaseInsensitive);
}

core::Result<QByteArray> savedCaseOf(WorkFile saved, const QString& file, bool withRecordContents)
{
    CaseWork& work = saved.work;
    dropPersonalWork(work);
    work.pins.removeIf([&](const auto& pin) { return pin.value().showsContents() && !withRecordContents; });

    // Seglens 0.8 drew its figures with lines and text.
    for (Pin& pin : work.pins) {
        for (auto& [language, figure] : pin.drawing.figures) {
            if (!isFigureOfPicture(figure.svg)) {
                figure.svg = figureOfPicture(figureImage(figure.svg, kWidthOfRedrawnFigure));
            }
        }
    }
    RETURN_IF_ERROR(checkSavedWork(work));

    const QDir folder = QFileInfo(file).absoluteDir();
    work.mapPaths([&folder](const QString& path) {
        const QString relative = folder.relativeFilePath(path);
        return relative.isEmpty() ? QStringLiteral(".") : relative;
    });
    const QByteArray json = jsonOfWork(saved);
    if (json.size() > kSavedCaseLimits.bytes) {
        return core::makeError(core::Errc::Refused, TR("it is larger than %1"),
                               {core::arg::size(kSavedCaseLimits.bytes)});
    }
    return json;
}

core::Result<SavedWork> readSavedCase(const QString& file)
{
    ASSIGN_OR_RETURN(WorkFile content, readWorkFile(file, kSavedCaseLimits));
    CaseWork& work = content.work;
    RETURN_IF_ERROR(checkSavedWork(work));
    dropPersonalWork(work);

    const QString folder = QDir::cleanPath(QFileInfo(file).absolutePath());
    work.mapPaths([&folder](const QString& path) { return QDir::cleanPath(QDir(folder).absoluteFilePath(path)); });
    for (Pin& pin : work.pins) { // showing the pin would open it
        pin.comparedPath = liesBelow(pin.comparedPath, folder) ? pin.comparedPath : QString();
    }

    QStringList outside = openedPathsOf(work);
    outside.removeIf([&folder](const QString& path) { return liesBelow(path, folder); });
    return SavedWork{.content = content, .outside = outside, .missing = missingPathsOf(work)};
}

SavedWork withFoundPath(SavedWork saved, const QString& missing, const QString& found)
{
    const QString oldFolder = QFileInfo(missing).path();
    const QDir newFolder = QFileInfo(found).dir();
    const auto moved = [&](const QString& path) {
        if (isWithin(path, missing)) {
            return QString(found + path.sliced(missing.size()));
        }
        const bool movedAlong = isWithin(path, oldFolder) && !QFileInfo::exists(path);
        return movedAlong ? QDir::cleanPath(newFolder.filePath(QDir(oldFolder).relativeFilePath(path))) : path;
    };

    // The user has chosen that folder, so what is found in it needs no further question.
    saved.outside.removeIf([&](const QString& path) { return path == missing || moved(path) != path; });
    saved.content.work.mapPaths(moved);
    saved.missing = missingPathsOf(saved.content.work);
    return saved;
}

SavedWork withoutPath(SavedWork saved, const QString& path)
{
    CaseWork& work = saved.content.work;
    for (QStringList* const paths : {&work.paths, &saved.outside, &saved.missing}) {
        paths->removeAll(path);
    }
    for (QStringList& copies : work.copies) {
        copies.removeAll(path);
    }
    std::erase(work.choices.settings.files, encodedName(path)); // its values are in the saved case
    return saved;
}

} // namespace ui
