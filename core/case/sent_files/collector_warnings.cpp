// The collector runs its tools in the C locale, so their messages are English. GNU's and BusyBox's differ in form:
//
//   find: '/data/orders-0': Permission denied                        GNU
//   tar: data/orders-0: Warning: Cannot open: Permission denied      GNU
//   find: /data/orders-0: Permission denied                          BusyBox
//   tar: can't open 'data/meta.properties': Permission denied        BusyBox

#include "core/case/sent_files/collector_warnings.h"

#include <algorithm>
#include <array>
#include <set>

#include "core/format/file_name.h"
#include "core/storage/segment/file_roles.h"

namespace core {

namespace {

constexpr std::string_view kAfterWarningPart = ": ";

/// The errors of a file that exists. After an I/O error, GNU tar fills the rest of the file with zeros.
constexpr auto kReasonsOfUnreadFile =
    std::to_array<std::string_view>({"Permission denied", "Operation not permitted", "Input/output error", "I/O error",
                                     "Stale file handle", "Structure needs cleaning", "Bad message"});

/// `df` complains too, but reads no file.
constexpr auto kToolsThatRead = std::to_array<std::string_view>({"cd", "find", "stat", "tar"});

/// `message` is what stands between the name of the tool and the reason. The result is absolute.
std::string pathInWarning(std::string_view message)
{
    // The apostrophe in "can't" opens no quotation, so the opening one must begin a word.
    std::string_view path = message.substr(0, message.find(kAfterWarningPart));
    if (path.size() > 2 && path.ends_with('\'')) {
        path.remove_suffix(1);
        const std::size_t afterWords = path.find(" '");
        if (path.starts_with('\'')) {
            path.remove_prefix(1);
        } else if (afterWords != std::string_view::npos) {
            path.remove_prefix(afterWords + 2);
        }
    }
    if (path.ends_with('/')) {
        path.remove_suffix(1);
    }
    return path.starts_with('/') ? std::string(path) : '/' + std::string(path);
}

std::optional<UncollectedPath> uncollectedPathIn(std::string_view warning)
{
    const std::size_t afterTool = warning.find(kAfterWarningPart);
    const std::size_t beforeReason = warning.rfind(kAfterWarningPart);
    if (afterTool == beforeReason) {
        return std::nullopt;
    }

    const std::string_view tool = warning.substr(0, afterTool);
    const std::string_view reason = warning.substr(beforeReason + kAfterWarningPart.size());
    if (std::ranges::count(kToolsThatRead, tool) == 0 || std::ranges::count(kReasonsOfUnreadFile, reason) == 0) {
        return std::nullopt;
    }

    const std::size_t start = afterTool + kAfterWarningPart.size();
    if (beforeReason <= start) {
        return std::nullopt;
    }
    return UncollectedPath{.pathOnHost = pathInWarning(warning.substr(start, beforeReason - start)),
                           .reason = std::string(reason)};
}

} // namespace

std::vector<Offset> vanishedSegments(const CollectorManifest& manifest, const std::string& dir)
{
    const std::string inPath = '/' + dir + '/';
    std::vector<Offset> bases;
    for (const std::string& warning : manifest.warnings) {
        const std::size_t found = warning.find(inPath);
        const bool isGone = warning.ends_with("No such file or directory") || warning.ends_with("before we read it");
        if (found == std::string::npos || !isGone) {
            continue;
        }
        const std::size_t start = found + inPath.size();
        const FileName name = parseFileName(warning.substr(start, warning.find_first_of("':", start) - start));
        if (isSegmentKind(name.kind) && name.base) {
            bases.push_back(*name.base);
        }
    }
    return bases;
}

std::vector<UncollectedPath> uncollectedPaths(const CollectorManifest& manifest, std::size_t limit)
{
    std::vector<UncollectedPath> paths;
    std::set<std::string> seen;
    for (const std::string& warning : manifest.warnings) {
        std::optional<UncollectedPath> path = uncollectedPathIn(warning);
        if (path && paths.size() < limit && seen.insert(path->pathOnHost).second) {
            paths.push_back(std::move(*path));
        }
    }
    return paths;
}

} // namespace core
