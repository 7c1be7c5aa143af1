#pragma once
// Much code treats a file that it can't open as absent, and an unreadable page of a mapping reads as zeros. So the
// failures are recorded here, where whoever draws a conclusion can ask whether the data behind it was really read.

#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/file_content.h"
#include "core/base/result.h"

namespace core {

struct ReadFailure {
    std::string path = {}; // of a file, directory or archive, as Directory::displayPath() gives it
    Error error = {};
    /// Set for an archive whose other members are intact: the path of the member that is not, or empty for none.
    std::optional<std::string> member = {};
    bool othersPresent = false; // besides, no member is missing
    bool isOfDisk = false;      // EIO, rather than a lack of memory or descriptors, or a bad copy
};

/// Collects the failures of all threads while it exists, and those of mappings and archives that are still open.
class ReadFailures {
public:
    static constexpr std::size_t kMaxKept = 1000;

    ReadFailures();
    ReadFailures(const ReadFailures&) = delete;
    ReadFailures& operator=(const ReadFailures&) = delete;
    ~ReadFailures();

    /// Adds those of earlier work whose results are used again, so that its files are not read again.
    void adopt(const std::vector<ReadFailure>& earlier);

    /// Those of reads that were tried, without what archives are known to lack.
    std::vector<ReadFailure> ofReads() const;
    std::vector<ReadFailure> all() const;
    /// Those at or below `path`, and that of an archive around it.
    std::vector<ReadFailure> affecting(const std::string& path) const;
    /// Throws the Error of the first one that affects `path`, and is not of one of the `expected` files.
    void throwIfAffected(const std::string& path, const std::set<std::string>& expected = {}) const;
    /// Files that were truncated under their mapping, which is normal under a running broker.
    std::vector<std::string> shrunkFiles() const;

    /// ioError(), recorded unless the file is absent or forbidden: a listing shows that too.
    static Error record(std::string_view doing, const std::string& path, int errorNumber);
    static Error record(const std::string& path, Error error);
    static void recordShrunk(const std::string& path);
    /// Counts while `failures` has an owner, or until the archive is opened again.
    static void recordArchive(const std::string& path, const std::shared_ptr<const std::vector<ReadFailure>>& failures);

private:
    static void add(const ReadFailure& failure);

    std::map<std::string, ReadFailure> errors_;
    std::vector<std::string> shrunk_;
};

/// `content`, or a recorded failure if `name` is that of a Kafka text file and it is too large to parse. The broker has
/// no such limit, so nothing may be concluded from a part of the file.
Result<FileContent> unlessOversizedText(Result<FileContent> content, std::string_view name, const std::string& path);
/// LF, CRLF and CR each end a line.
bool hasMoreLinesThan(std::size_t limit, std::string_view text);

/// By text alone. Nothing is below the empty path.
bool isAtOrBelow(const std::string& path, const std::string& dir);

} // namespace core
