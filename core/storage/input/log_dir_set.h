#pragma once
// Several log dirs below one folder or in one archive, presented as one read-only directory.

#include "core/io/directory.h"
#include "core/storage/input/brokers.h"

namespace core {

/// Lists each partition under its relative path ("broker-1/orders-0"). It has no root files and no disk path, so
/// nothing can be written through it; use a member for that.
class LogDirSet : public Directory {
public:
    struct Member {
        std::string path; // relative to the top; may be empty
        std::shared_ptr<const Directory> directory;
        std::vector<std::string> partitions = {};
        bool partial = false; // only `partitions` were asked for
    };
    struct Location {
        std::shared_ptr<const Directory> directory;
        std::string path;
    };

    /// `unsearched`: why there may be further log dirs.
    LogDirSet(std::shared_ptr<const Directory> top, std::vector<Member> members, std::vector<Error> unsearched = {},
              LogDirOrigin origin = LogDirOrigin::Found);

    const std::vector<Member>& members() const { return members_; }
    const std::vector<Error>& unsearched() const { return unsearched_; }
    LogDirOrigin origin() const { return origin_; }
    /// The folders beside the members that look like an emptied disk (empty_disk.h).
    std::vector<std::string> emptyDirs() const;
    /// The members, grouped by broker.
    std::vector<BrokerDirs> brokers() const;
    /// A partition, its file or a root file, within its own log dir. Other paths stay relative to the top.
    Location locate(const std::string& path) const;

    Result<std::vector<DirEntry>> list(const std::string& dir) const override;
    Result<std::vector<DirEntry>> names(const std::string& dir) const override;
    Result<FileContent> open(const std::string& path) const override;
    Result<FileContent> readPart(const std::string& path, std::uint64_t pos, std::size_t length) const override;
    std::string displayPath(const std::string& path) const override;
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return false; }

private:
    std::shared_ptr<const Directory> top_;
    std::vector<Member> members_;
    std::vector<Error> unsearched_;
    LogDirOrigin origin_;
    std::map<std::string, Location> partitions_; // by their paths in this directory
};

/// The members of a LogDirSet; any other directory is its own only member, without a list of partitions.
std::vector<LogDirSet::Member> logDirsIn(const std::shared_ptr<const Directory>& directory);

/// Whether the folder looks like a new or emptied disk (empty_disk.h).
bool isEmptyFolder(const Directory& directory, const std::string& path);

} // namespace core
