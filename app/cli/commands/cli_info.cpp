#include <algorithm>

#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_account.h"
#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/report/analyses/info_sheet.h"
#include "core/report/command_output/account_json.h"
#include "core/report/inventory/inventory_report.h"
#include "core/storage/input/frozen_dir.h"
#include "core/storage/input/log_dir_set.h"

namespace app {

namespace {

using core::JsonWriter;
using core::Opened;

/// With more, a log dir lists its partitions only on request.
constexpr std::size_t kFewPartitions = 20;

class InfoRun {
public:
    explicit InfoRun(Session& session)
        : session_(session)
        , document_(session.document())
        , manyPaths_(session.arguments().paths.size() > 1)
    {
    }

    void run()
    {
        if (session_.namedEvidence() != nullptr && !session_.namedEvidence()->settings.empty()) {
            case_.get(); // tells what is wrong with the settings, also if no partition needs them
        }
        document_.beginRows("rows");
        for (const std::string& path : session_.arguments().paths) {
            if (session_.mustEnd()) {
                break;
            }
            if (const std::optional<OpenedPath> opened = openTarget(session_, path, PathUse::Describe)) {
                show(*opened);
            }
        }
        document_.endRows();
    }

private:
    /// Null if the command was stopped.
    const core::Inventory* inventory()
    {
        if (!inventory_) {
            inventory_ = core::takeInventory(case_.get(), core::InventoryDepth::Ends, session_.context());
        }
        return *inventory_ ? &inventory_->value() : nullptr;
    }

    void show(const OpenedPath& path)
    {
        if (path.opened.logDirs == nullptr) {
            showOne(path, {});
            return;
        }
        for (const core::LogDirSet::Member& member : path.opened.logDirs->members()) {
            showOne({path.shown, Opened{.directory = member.directory}}, core::escapeName(member.path));
        }
    }

    /// `member` is the log dir's path among several, or empty.
    void showOne(const OpenedPath& path, const std::string& member)
    {
        const core::Result<std::shared_ptr<const core::RootState>> root = core::readRoot(*path.opened.directory);
        if (!root) {
            session_.fail(root.error());
            return;
        }
        if (!first_) {
            document_.line();
        }
        first_ = false;
        switch (path.opened.what) {
        case Opened::What::LogDir:
            showLogDir(path, member, root.value());
            break;
        case Opened::What::PartitionDir:
            showPartition(path, root.value());
            break;
        case Opened::What::File:
            showFile(path);
            break;
        }
    }

    void showLogDir(const OpenedPath& path, const std::string& member,
                    const std::shared_ptr<const core::RootState>& root)
    {
        const core::Result<core::LogDirListing> listing = core::listLogDir(*path.opened.directory);
        if (!listing) {
            session_.fail(listing.error());
            return;
        }
        const core::Inventory* const all = inventory();
        if (all == nullptr) {
            return;
        }
        // An empty folder is not in the case, and must not get the figures of another log dir.
        const bool isInCase = !listing.value().partitionDirs.empty() || root->known;
        const std::size_t logDir = isInCase ? case_.get().indexOf(path.opened.directory.get()) : all->logDirs.size();
        const core::DiskUse disk = core::diskUseOf(*all, std::span(&logDir, 1));
        const std::vector<core::TopicTotal> topics =
            core::topicTotals(*all, [logDir](const core::ReplicaInventory& each) { return each.logDir == logDir; });

        document_.object([&](JsonWriter& json) {
            json.member("what", "log-dir");
            writePath(json, path);
            if (!member.empty()) {
                json.member("dir", member);
            }
            core::writeRootInfo(json, *root);
            json.member("partitions", listing.value().partitionDirs.size());
            json.key("foreignDirs").beginArray();
            for (const std::string& dir : listing.value().foreignDirs) {
                json.value(core::escapeName(dir));
            }
            json.endArray();
            core::writeInventory(json, disk, topics);
        });
        if (!topics.empty()) {
            session_.print(core::inventorySheet(disk, topics));
            document_.line();
        }
        session_.print(core::logDirSheet(member.empty() ? path.shown : core::joinPath(path.shown, member), *root,
                                         listing.value()));

        const std::vector<std::string>& dirs = listing.value().partitionDirs;
        if (document_.isText() && !session_.arguments().verbose && dirs.size() > kFewPartitions) {
            std::ranges::for_each(all->errors, [this](const core::Error& error) { session_.fail(error); });
            session_.print(TR("Add --verbose to list the partitions."), {}, core::Tone::Dim);
            return;
        }
        showPartitionsOf(path, member, dirs, root);
    }

    void showPartitionsOf(const OpenedPath& path, const std::string& member, const std::vector<std::string>& dirs,
                          const std::shared_ptr<const core::RootState>& root)
    {
        document_.flush(); // the table can take seconds
        core::Sheet list{.tables = {core::partitionList()}};
        for (const std::string& dir : dirs) {
            if (session_.mustEnd()) {
                return;
            }
            const core::Result<core::PartitionDir> partition = core::glancePartition(path.opened.directory, dir, root);
            if (!partition) {
                if (!core::isRemovedByBroker(*path.opened.directory, dir)) {
                    session_.fail(partition.error());
                }
                continue;
            }
            const core::PartitionInfo info = core::lookAt(partition.value());
            writeObject(path, info, core::joinPath(member, core::escapeName(dir)));
            if (document_.isText()) {
                list.tables.front().rows.push_back(core::partitionRow(info));
            }
        }
        session_.print(list);
    }

    void showPartition(const OpenedPath& path, const std::shared_ptr<const core::RootState>& root)
    {
        const core::Result<core::PartitionDir> partition =
            core::glancePartition(path.opened.directory, path.opened.partitionDir, root);
        if (!partition) {
            session_.fail(partition.error());
            return;
        }
        core::PartitionInfo info = core::lookAt(partition.value());
        const core::Account account = glanceAccount(session_, case_, partition.value());
        if (account.count(core::OffsetState::Tiered) > 0) {
            info.logStart = account.logStart();
        }
        writeObject(path, info, {}, &account);
        core::Sheet sheet = core::partitionSheet(path.shown, info);
        // A segment that was sent on its own does not show what became of the offsets below it.
        const core::PartitionDir& files = partition.value();
        const bool isLoneSegment = files.segments.size() == 1 && !files.root->known && !files.leaderEpochs;
        if (!isLoneSegment || account.count(core::OffsetState::Deleted) == 0) {
            sheet.explanation.insert(sheet.explanation.begin(), core::sumSentence(account));
        }
        session_.print(std::move(sheet));
    }

    void showFile(const OpenedPath& path)
    {
        const core::Result<std::vector<core::DirEntry>> entries = path.opened.directory->list(path.opened.partitionDir);
        if (!entries) {
            session_.fail(entries.error());
            return;
        }
        const auto entry = std::ranges::find(entries.value(), path.opened.file, &core::DirEntry::name);
        if (entry == entries.value().end()) {
            session_.fail(core::makeError(core::Errc::Io, TR("%1 no longer exists"), {core::arg::name(path.shown)}));
            return;
        }
        const core::FileName name = core::parseFileName(entry->name);
        const core::ContentVerdict content = contentOf(path, name);
        document_.object([&](JsonWriter& json) {
            json.member("what", "file");
            writePath(json, path);
            core::writeFileInfo(json, *entry, name);
            core::writeContentVerdict(json, content);
        });
        session_.print(core::fileSheet(path.shown, *entry, content));
    }

    /// What cannot be read has no content that could be told.
    static core::ContentVerdict contentOf(const OpenedPath& path, const core::FileName& name)
    {
        const core::Result<core::FileContent> content = path.opened.directory->open(filePathOf(path.opened));
        return content ? core::judgeContent(name, content.value().bytes()) : core::ContentVerdict();
    }

    void writePath(JsonWriter& json, const OpenedPath& path) const
    {
        if (manyPaths_) {
            json.member("path", path.shown);
        }
    }

    void writeObject(const OpenedPath& path, const core::PartitionInfo& info, const std::string& dir,
                     const core::Account* account = nullptr)
    {
        document_.object([&](JsonWriter& json) {
            json.member("what", "partition");
            writePath(json, path);
            if (!dir.empty()) {
                json.member("dir", dir);
            }
            core::writePartitionInfo(json, info);
            if (account != nullptr) {
                json.key("account").beginObject();
                core::writeAccount(json, *account);
                json.endObject();
                json.key("root").beginObject();
                core::writeRootInfo(json, *info.partition->root);
                json.endObject();
            }
        });
    }

    Session& session_;
    core::DocumentWriter& document_;
    LazyCase case_{session_};
    std::optional<core::Result<core::Inventory>> inventory_;
    bool manyPaths_;
    bool first_ = true;
};

} // namespace

void runInfo(Session& session)
{
    InfoRun(session).run();
}

} // namespace app
