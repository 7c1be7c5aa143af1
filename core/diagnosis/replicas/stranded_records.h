#pragma once
// Records are stranded if only a log dir has them that its broker does not use (CaseLogDir::use).

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct LogStory;

struct Stranding {
    enum class Remedy : std::uint8_t {
        None,       // nothing is stranded
        PointAtIt,  // the broker does not start where log.dirs points, so nothing was written there
        ListAgain,  // it is a disk that shares no partition with the others
        GoBack,     // to this log dir, after exporting the fewer records of the new one
        Export,     // its records, and stay with the new log dir
        CompareBoth // the new log dir is not in the case
    };
    Remedy remedy = Remedy::None;
    Severity severity = Severity::Info;
    std::set<std::string> partitions = {}; // of the user's topics
    std::set<std::string> uncompared = {}; // further ones, of which the files do not show whether any are stranded
    std::int64_t offsets = 0;
    bool areOffsetsReused = false;
    bool isLossShown = false; // otherwise the partitions may have been deleted or reassigned since
    /// The broker's other log dirs that may be in use.
    std::vector<std::size_t> current = {};
};

/// Reads the end of every log in the log dir, so keep the result.
Stranding strandingOf(const Case& subject, std::size_t logDir);

/// For each log dir that is not in use, by its index.
using Strandings = std::map<std::size_t, Stranding>;

/// Returns dir-left-behind for a log dir that is not in use, or is suspected of that, and nothing for any other.
std::optional<Finding> checkUseOfLogDir(const Case& subject, std::size_t logDir);

/// Returns the server log of the broker that has, or had, this log dir. Null if there is none.
const LogStory* storyOfLogDir(const Case& subject, std::size_t logDir);

/// The path of a log dir within the given folder, or else its whole path. It is not escaped.
std::string shownNameOfLogDir(const Case& subject, std::size_t logDir);

} // namespace core
