#include "core/records/statistics/stored_schemas.h"

#include "core/format/values/schema_set.h"
#include "core/storage/segment/record_range.h"

namespace core {

namespace {

constexpr std::uint64_t kMostRegistryBytes = std::uint64_t{512} << 20;
constexpr int kMostForeignRecords = 100;

class RegistryReader {
public:
    RegistryReader(SchemaIndex& index, const std::stop_token& stop)
        : index_(index)
        , context_{.stop = stop}
    {
    }

    void readLogDir(const std::shared_ptr<const Directory>& logDir)
    {
        // A partition that was copied without the root files is opened without its neighbours.
        const std::optional<std::string> path = logDir->hasRootFiles() ? std::nullopt : logDir->diskPath();
        const std::shared_ptr<const Directory> whole = path ? diskDirectory(*path, false) : logDir;
        const Result<std::vector<DirEntry>> entries = whole->names("");
        if (!entries) {
            return;
        }
        for (const DirEntry& entry : entries.value()) {
            // The topic has one partition. kafkastore.topic can rename it, so its records decide.
            const std::optional<PartitionDirName> name = parsePartitionDirName(entry.name);
            const bool mayBeRegistry = name && name->partition == 0 && name->state != PartitionDirState::Delete &&
                                       name->topic.find("schemas") != std::string::npos;
            if (mayBeRegistry && !context_.stopRequested()) {
                if (const auto partition = glancePartition(whole, entry.name, std::make_shared<const RootState>())) {
                    readPartition(partition.value());
                }
            }
        }
    }

private:
    /// Gives up on a topic whose first records are not the registry's.
    void readPartition(const PartitionDir& partition)
    {
        int foreign = 0;
        bool isRegistry = false;
        readRecordRange(partition, {}, context_, [&](const BatchHeader& batch, const Record& record) {
            bytes_ += record.length;
            isRegistry = (!batch.isControl() && index_.add(record)) || isRegistry;
            return bytes_ < kMostRegistryBytes && (isRegistry || ++foreign < kMostForeignRecords);
        });
    }

    SchemaIndex& index_;
    RunContext context_;
    std::uint64_t bytes_ = 0;
};

} // namespace

std::shared_ptr<const SchemaSet> storedSchemas(std::vector<std::shared_ptr<const Directory>> logDirs,
                                               std::shared_ptr<const SchemaFiles> given)
{
    const auto load = [logDirs = std::move(logDirs)](SchemaIndex& index, const std::stop_token& stop) {
        RegistryReader reader(index, stop);
        for (const std::shared_ptr<const Directory>& logDir : logDirs) {
            reader.readLogDir(logDir);
        }
    };
    return std::make_shared<const SchemaSet>(load, std::move(given));
}

} // namespace core
