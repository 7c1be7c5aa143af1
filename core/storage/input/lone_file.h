#pragma once
// A Kafka file outside its partition, possibly renamed by a browser or a ticket system.

#include "core/io/directory.h"

namespace core {

/// The Kafka file name inside a longer one, such as "orders-0_00000000000000001700 (1).log.txt"; empty if none.
std::string embeddedKafkaName(const std::string& savedName);

/// The name that a broker would give the file; empty if it is not Kafka's. Content decides. The name supplies the base
/// offset, and the kind where content cannot prove one (indexes, corrupt files).
std::string kafkaNameOf(const std::string& name, Bytes content);

/// Equal for the files of one segment that were saved the same way, such as "BASE (1).log" and "BASE (1).index".
std::string withoutKafkaSuffix(const std::string& name);

/// The partition that a folder or an archive is named after; empty if none.
std::string partitionInNameOf(const Directory& folder);

/// A read-only view of files in the root of a folder, as one partition dir in which they have Kafka's names.
class RenamedFiles : public Directory {
public:
    struct Names {
        std::string partitionDir;
        std::map<std::string, std::string> savedByKafkaName;
    };
    RenamedFiles(std::shared_ptr<const Directory> folder, const Names& names);

    /// Empty for a root file of a log dir.
    const std::string& partitionDir() const { return partitionDir_; }
    bool contains(const std::string& kafkaName) const
    {
        return savedNames_.contains(joinPath(partitionDir_, kafkaName));
    }
    /// Equal for the views of all files of one segment.
    std::string identity() const;

    Result<std::vector<DirEntry>> list(const std::string& dir) const override;
    Result<FileContent> open(const std::string& path) const override;
    std::string displayPath(const std::string& path) const override;
    std::optional<std::string> diskPath() const override { return std::nullopt; }
    bool hasRootFiles() const override { return partitionDir_.empty(); }

private:
    std::shared_ptr<const Directory> folder_;
    std::string partitionDir_;
    std::map<std::string, std::string> savedNames_; // path in this view -> name in the folder
};

/// One file, with the other files of its segment that were saved the same way. What is absent was not sent.
class LoneFile : public RenamedFiles {
public:
    /// The file is `name` in the root of `folder`.
    LoneFile(const std::shared_ptr<const Directory>& folder, const std::string& name, const std::string& kafkaName);
};

} // namespace core
