#pragma once
// A report is forwarded, so it does not tell where its author keeps the files.

#include "core/diagnosis/incidents/assessment.h"
#include "core/report/text/report_language.h"

namespace core {

struct LocalPath {
    std::string whole;          // as it is on the author's machine
    std::string shown;          // what the report says instead
    bool isData = false;        // it leads to Kafka's data, rather than to server logs, settings or backups
    bool isPlaceholder = false; // for an added copy; the report explains it
};

/// The data is named from the nearest folder that contains all of it, so that commands run there; it comes first.
/// Logs, settings files and the backup folder keep their last name.
std::vector<LocalPath> localPathsOf(const Case& subject, const std::string& backupRoot, const CopyPaths& copies);

/// Names the absolute paths in `data` from the nearest folder that contains them all: "/a/b1/x" and "/a/b2" give "b1"
/// and "b2". Empty if they have only the root in common.
std::vector<LocalPath> fromCommonFolder(std::vector<std::string> data);

/// Shortens the paths in every text, also where they are escaped or quoted for a shell. Masks the hosts and users
/// in lines of a log.
ReportLanguage hidingPaths(ReportLanguage language, std::vector<LocalPath> paths);

} // namespace core
