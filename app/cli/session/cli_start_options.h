#pragma once
// What the options state about a case, and the case of a command's paths.

#include "app/cli/session/cli_targets.h"
#include "core/case/case_schemas.h"
#include "core/case/open_case.h"

namespace app {

/// Where backups and journals go.
std::string backupRootOf(const Arguments& arguments);

/// Settings, version, time, kind of shutdown and topic IDs. Nothing after a failure, which has been told.
std::optional<core::StartOptions> startOptionsOf(Session& session);
/// For commands that predict or prepare a startup. Returns Case::asCrashed(), and says so if that changes the case.
core::Case caseToStart(Session& session, const core::Case& subject);

/// Adds the further disks of --log-dir. False after a failure, which has been told.
bool addLogDirs(Session& session, core::StartOptions& options);

/// What an empty folder is if no other path has data: a mistake, or a replaced disk.
enum class EmptyFolders : std::uint8_t { Refuse, Accept };

/// core::sortPaths() with standard input. A path that cannot be used is told as a failure, except an empty folder
/// beside data, about which the assessment decides.
core::SortedPaths sortPaths(Session& session, const std::vector<std::string>& paths, core::OpenChoices choices = {},
                            EmptyFolders emptyFolders = EmptyFolders::Refuse);
/// Paths that must all hold data. Nothing after a failure, which has been told.
std::optional<std::vector<core::CaseInput>> openInputs(Session& session, const std::vector<std::string>& paths);

/// Adds the paths of --replica as core::Case::peerCopies(). False after a failure, which has been told.
bool addPeerCopies(Session& session, core::SortedPaths& sorted);
/// A copy from another cluster would be compared with nothing. False after that failure, which has been told.
bool hasOnlyCopiesOfOwnCluster(Session& session, const core::Case& subject);

/// The case of the command's paths and options. Nothing if an option is wrong or no path could be used, which has been
/// told. If only some could not, the session has failed and they are in Case::unread().
std::optional<core::Case> openCase(Session& session);

void noteUnreadMetadata(Session& session, const core::Case& subject);
/// The case of paths that the command has sorted or opened itself. Also notes the unread metadata.
core::Case openCase(Session& session, core::SortedPaths sorted, core::StartOptions given);

/// The case of all paths, for commands that may not need it: it is only recognised on first use.
class LazyCase {
public:
    explicit LazyCase(Session& session, core::StartOptions given = {})
        : session_(session)
        , given_(std::move(given))
    {
    }

    const core::Case& get();
    const core::Broker& brokerOf(const core::PartitionDir& partition) { return get().brokerOf(partition); }
    core::Settings settingsOf(const core::PartitionDir& partition) { return brokerOf(partition).settingsOf(partition); }
    /// Reads the files of --schema, which `filters`, a count or the payload form may need. False after a failure,
    /// which has been told.
    bool readSchemaFiles(bool filters = false);
    /// One that decodes nothing if none of those needs it.
    core::SchemaDecoder schemasOf(const core::PartitionDir& partition);

private:
    Session& session_;
    core::StartOptions given_;
    std::optional<core::Case> case_;
    std::shared_ptr<const core::SchemaFiles> schemaFiles_; // null: nothing is decoded
    std::optional<core::CaseSchemas> schemas_;
};

} // namespace app
