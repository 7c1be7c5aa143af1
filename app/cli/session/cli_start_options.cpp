#include "app/cli/session/cli_start_options.h"

#include <algorithm>
#include <sstream>

#include "app/cli/session/cli_settings.h"
#include "app/cli/session/unused_settings.h"
#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/case/option_words.h"
#include "core/change/executor.h"
#include "core/format/java_text.h"
#include "core/io/path.h"
#include "core/io/saved_text.h"
#include "core/remedy/repair/planner/corrected_copies.h"
#include "core/storage/input/schema_files.h"
#include "core/storage/internal_topics/cluster_state.h"

namespace app {

namespace {

/// Returns the path of a file of the broker's metadata log. If the broker has none and uses that of a peer, the path
/// has no log directory.
std::string pathOfMetadataFile(const core::Case& subject, const core::Broker& broker, const std::string& file)
{
    std::string inLogDir = core::joinPath(core::kClusterMetadataDir, file);
    for (const std::size_t i : broker.logDirs) {
        const core::Directory& logDir = *subject.logDirs()[i].directory;
        if (const auto entry = logDir.find(inLogDir); entry && entry.value()) {
            return logDir.displayPath(inLogDir);
        }
    }
    return inLogDir;
}

/// 16 bytes in URL-safe base64.
bool isTopicId(std::string_view word)
{
    return word.size() == 22 && std::ranges::all_of(word, [](char c) {
               return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '-' ||
                      c == '_';
           });
}

/// Ids from lines "topic id". Nothing after a failure, which has been told.
std::optional<std::set<std::string>> topicIdsOf(Session& session, const std::string& path)
{
    const core::Result<core::FileContent> content = core::openSavedText(path);
    if (!content) {
        session.fail(content.error());
        return std::nullopt;
    }
    const std::string_view text = core::textOf(content.value().bytes());
    if (text.size() > std::size_t{64} << 20 || core::hasMoreLinesThan(1'000'000, text) ||
        text.find('\0') != std::string_view::npos) {
        session.failUsage(TR("--topic-ids: expected a UTF-8 text file of at most 64 MiB and 1 million lines"));
        return std::nullopt;
    }
    core::LineReader lines(text);
    std::set<std::string> ids;
    while (const std::optional<core::TextLine> line = lines.next()) {
        std::string row(line->text);
        std::ranges::replace_if(
            row, [](char c) { return c == '"' || c == '\'' || c == ',' || c == ';'; }, ' ');
        std::istringstream words(row);
        std::string first;
        std::string second;
        std::string surplus;
        if (!(words >> first)) {
            continue;
        }
        if (!(words >> second) || words >> surplus || !(isTopicId(first) || isTopicId(second))) {
            session.failUsage(TR("--topic-ids: line %1 of %2 is not a topic name followed by a topic ID"),
                              {core::arg::name(std::to_string(line->number)), core::arg::path(path)});
            return std::nullopt;
        }
        // The columns may be swapped, and a topic may be named like an ID. One ID too many makes no difference.
        for (const std::string& word : {first, second}) {
            if (isTopicId(word)) {
                ids.insert(word);
            }
        }
    }
    if (ids.empty()) {
        session.failUsage(TR("--topic-ids: %1 lists no topic, so every partition would be a stray"),
                          {core::arg::path(path)});
        return std::nullopt;
    }
    return ids;
}

core::CaseEvidence namedEvidenceOf(Session& session)
{
    return session.namedEvidence() != nullptr ? *session.namedEvidence() : core::CaseEvidence();
}

} // namespace

std::optional<core::StartOptions> startOptionsOf(Session& session)
{
    const Arguments& arguments = session.arguments();
    const std::optional<core::Settings> settings = settingsOf(session);
    if (!settings) {
        return std::nullopt;
    }
    core::StartOptions options;
    options.settings = *settings;
    options.kind = startKindOf(arguments.start);
    options.source = core::statedSource(arguments.source);
    if (!readNow(session, options.now)) {
        return std::nullopt;
    }
    if (!arguments.topicIds.empty()) {
        options.topicIds = topicIdsOf(session, arguments.topicIds);
        if (!options.topicIds) {
            return std::nullopt;
        }
    }
    return options;
}

bool addLogDirs(Session& session, core::StartOptions& options)
{
    for (const std::string& other : session.arguments().logDirs) {
        const std::optional<OpenedPath> opened = openTarget(session, other, PathUse::Exact);
        if (!opened) {
            return false;
        }
        if (opened->opened.what != core::Opened::What::LogDir) {
            session.failUsage(TR("--log-dir expects a log directory, not %1"), {core::arg::name(opened->shown)});
            return false;
        }
        options.otherLogDirs.push_back(opened->opened.directory);
    }
    return true;
}

core::SortedPaths sortPaths(Session& session, const std::vector<std::string>& paths, core::OpenChoices choices,
                            EmptyFolders emptyFolders)
{
    choices.open = [&session](const std::string& path) { return openOnce(session, path); };
    choices.standardInput = session.streams().inIsTerminal ? -1 : session.streams().in;
    core::SortedPaths sorted = core::sortPaths(paths, choices, session.context(), namedEvidenceOf(session));
    for (const core::GivenPath& given : sorted.evidence.given) {
        const bool mayBeWiped =
            given.role == core::GivenPath::Role::EmptyFolder &&
            (emptyFolders == EmptyFolders::Accept || (choices.takesEvidence && !sorted.inputs.empty()));
        if (given.why && !mayBeWiped) {
            session.fail(*given.why);
        }
    }
    return sorted;
}

std::optional<std::vector<core::CaseInput>> openInputs(Session& session, const std::vector<std::string>& paths)
{
    core::SortedPaths sorted = sortPaths(session, paths, {.takesEvidence = false});
    return session.failed() ? std::nullopt : std::optional(std::move(sorted.inputs));
}

bool addPeerCopies(Session& session, core::SortedPaths& sorted)
{
    for (const std::string& path : session.arguments().replicas) {
        std::optional<std::vector<core::CaseInput>> copies = openInputs(session, {path});
        if (!copies) {
            return false;
        }
        for (core::CaseInput& copy : *copies) {
            copy.isPeerCopy = true;
            sorted.inputs.push_back(std::move(copy));
        }
    }
    return true;
}

bool hasOnlyCopiesOfOwnCluster(Session& session, const core::Case& subject)
{
    for (const core::CaseLogDir& logDir : subject.logDirs()) {
        const std::string& id = subject.brokers()[logDir.broker].clusterId;
        const auto mayBeItsPeer = [&id](const core::Broker& own) {
            return own.inView && (id.empty() || own.clusterId.empty() || own.clusterId == id);
        };
        if (logDir.isPeerCopy && std::ranges::none_of(subject.brokers(), mayBeItsPeer)) {
            session.fail(core::makeError(core::Errc::Refused,
                                         TR("--replica: %1 is from another cluster, with the ID %2"),
                                         {core::arg::path(logDir.directory->displayPath("")), core::arg::path(id)}));
            return false;
        }
    }
    return true;
}

std::optional<core::Case> openCase(Session& session)
{
    std::optional<core::StartOptions> given = startOptionsOf(session);
    if (!given) {
        return std::nullopt;
    }
    core::SortedPaths sorted = sortPaths(session, session.arguments().paths);
    if ((sorted.inputs.empty() && sorted.evidence.empty()) || !addLogDirs(session, *given)) {
        return std::nullopt;
    }
    if (session.arguments().asPeers && !addPeerCopies(session, sorted)) {
        return std::nullopt;
    }
    core::Case subject = openCase(session, std::move(sorted), std::move(*given));
    return hasOnlyCopiesOfOwnCluster(session, subject) ? std::optional(std::move(subject)) : std::nullopt;
}

void noteUnreadMetadata(Session& session, const core::Case& subject)
{
    for (const core::Broker& broker : subject.brokers()) {
        if (broker.clusterError && broker.clusterError->code != core::Errc::Cancelled) {
            session.note(TR("The cluster metadata cannot be read and is ignored: %1"),
                         {core::arg::error(*broker.clusterError)});
        } else if (broker.cluster != nullptr && broker.cluster->skippedCount > 0) {
            const core::ClusterState::Skipped& first = broker.cluster->skipped.front();
            session.note(
                broker.cluster->skippedCount == 1
                    ? TR("The cluster metadata is only partly readable. It has %1 error, at position %2 of %3: %4")
                    : TR("The cluster metadata is only partly readable. It has %1 errors, the first at "
                         "position %2 of %3: %4"),
                {core::arg::name(std::to_string(broker.cluster->skippedCount)),
                 core::arg::name(std::to_string(first.pos.value)),
                 core::arg::path(pathOfMetadataFile(subject, broker, first.file)), first.why});
        }
    }
}

core::Case caseToStart(Session& session, const core::Case& subject)
{
    if (subject.hasLiveCopy()) {
        session.note(TR("These files were copied from a running broker. They are treated as if the "
                        "broker had crashed, which is also how Kafka treats them at startup."));
    }
    return subject.asCrashed();
}

std::string backupRootOf(const Arguments& arguments)
{
    return arguments.backup.empty() ? core::defaultBackupRoot() : arguments.backup;
}

core::Case openCase(Session& session, core::SortedPaths sorted, core::StartOptions given)
{
    core::Case subject = core::openCaseWithCorrectedCopies(std::move(sorted), given, backupRootOf(session.arguments()),
                                                           session.context());
    noteUnreadMetadata(session, subject);
    return subject;
}

bool LazyCase::readSchemaFiles(bool filters)
{
    const Arguments& arguments = session_.arguments();
    const bool decodes =
        filters || arguments.csv || arguments.countBy || payloadForm(arguments) == core::PayloadForm::Decoded;
    if (!decodes) {
        if (!arguments.schemas.empty()) {
            session_.note(TR("--schema has no effect without --payload decoded"));
        }
        return true;
    }
    const auto files = core::readSchemaFiles(arguments.schemas);
    if (!files) {
        session_.failUsage("--schema: %1", {core::arg::error(files.error())});
        return false;
    }
    schemaFiles_ = files.value();
    return true;
}

core::SchemaDecoder LazyCase::schemasOf(const core::PartitionDir& partition)
{
    if (schemaFiles_ != nullptr && !schemas_) {
        schemas_.emplace(get(), schemaFiles_);
    }
    return schemas_ ? schemas_->decoderFor(partition, session_.context().stop) : core::SchemaDecoder();
}

const core::Case& LazyCase::get()
{
    if (!case_) {
        // The command itself tells what it cannot use.
        const core::OpenChoices choices{.open = [this](const std::string& path) { return openOnce(session_, path); },
                                        .takesEvidence = false};
        core::SortedPaths sorted =
            core::sortPaths(session_.arguments().paths, choices, session_.context(), namedEvidenceOf(session_));
        case_ = core::openCase(std::move(sorted), given_, backupRootOf(session_.arguments()), session_.context());
        noteUnreadMetadata(session_, *case_);
        noteInvalidSettings(session_, case_->evidence());
    }
    return *case_;
}

} // namespace app
