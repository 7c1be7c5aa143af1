#pragma once
// Much code treats a file that it can't open as absent, and an unreadable page of a mapping reads as zeros. So the
// failures are recorded here, where whoever draws a conclusion can ask whether the data behind it was really read.

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "core/base/result.h"

namespace core {

struct ReadFailure {
    std::string path = {}; // of a file, directory or archive, as Directory::displayPath() gives it
    Error error = {};
    /// Set for an archive that only ends early: the path of its incomplete member, if any. The others are intact.
    std::optional<std::string> truncatedMember = {};
};

/// Collects the failures of all threads while it exists, and those of mappings and archives that are still open.
class ReadFailures {
public:
    static constexpr std::size_t kMaxKept = 1000;

    ReadFailures();
    ReadFailures(const ReadFailures&) = delete;
    ReadFailures& operator=(const ReadFailures&) = delete;
    ~ReadFailures();

    std::vector<ReadFailure> all() const;
    /// Those at or below `path`, and that of an archive around it.
    std::vector<ReadFailure> affecting(const std::string& path) const;
    /// Throws the Error of the first one that affects `path`.
    void throwIfAffected(const std::string& path) const;
    /// Files that were truncated under their mapping, which is normal under a running broker.
    std::vector<std::string> shrunkFiles() const;

    /// ioError(), recorded unless the file is absent or forbidden: a listing shows that too.
    static Error record(std::string_view doing, const std::string& path, int errorNumber);
    static void recordShrunk(const std::string& path);
    /// Counts while `failure` has an owner, or until the archive is opened again. Null for an intact archive.
    static void recordArchive(const std::string& path, const std::shared_ptr<const ReadFailure>& failure);

private:
    std::map<std::string, Error> errors_;
    std::vector<std::string> shrunk_;
};

/// By text alone. Nothing is below the empty path.
bool isAtOrBelow(const std::string& path, const std::string& dir);

} // namespace core
