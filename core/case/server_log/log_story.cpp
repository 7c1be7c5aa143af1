// Turns the digests of all log files of a case into one story for each broker:
//
// 1. The logs are grouped by who wrote them. A broker has several: server.log, its rotated files, controller.log and
//    the console output. An excerpt keeps only the lines that no longer log has (excerpts.h).
// 2. The logs of each group are merged into a draft (story_draft.h).
// 3. The starts and stops of all drafts make the timeline of the cluster, since the restart of one broker explains
//    errors in the logs of the others.
// 4. Each draft is judged against that timeline (tell_story.h).

#include "core/case/server_log/log_story.h"

#include <algorithm>
#include <set>

#include "core/case/log_messages/message_rows.h"
#include "core/case/server_log/excerpts.h"
#include "core/case/server_log/rotated_logs.h"
#include "core/case/server_log/tell_story.h"

namespace core {

namespace {

/// One log in a file. The output of `docker compose logs` has several, one for each container. The digest of such a
/// file is that of its first log, and has the rest in `others`.
struct LogInFile {
    const LogDigest* log;
    std::string_view container; // empty unless its file has several
    std::optional<std::int32_t> nodeId;
    bool isOfOtherProcess = false; // than the logs beside it
};

/// The hosts of a cluster all have logs/server.log, so a folder is known only together with the input that has it.
struct LogFolder {
    std::string_view searched = {};
    std::string_view path = {};
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const LogFolder&, const LogFolder&) = default;
};

/// Logs with equal authors make one story. The stories are returned in this order, so those of known nodes come first.
struct StoryAuthor {
    std::int32_t nodeId = INT32_MAX; // this value if it is unknown
    LogFolder folder = {};           // of an unknown node
    std::string_view file = {};      // of another program than a broker
    std::string_view container = {}; // of an unknown node
    // NOLINTNEXTLINE(modernize-use-nullptr)
    friend auto operator<=>(const StoryAuthor&, const StoryAuthor&) = default;
};

std::map<LogFolder, std::vector<LogInFile>> logsByFolder(const std::vector<LogDigest>& files, const Excerpts& excerpts)
{
    std::map<LogFolder, std::vector<LogInFile>> folders;
    for (const LogDigest& file : files) {
        const LogDigest* const remainder = excerpts.remainderOf(file);
        if (remainder == nullptr) {
            continue;
        }
        const std::string_view source = file.source;
        std::vector<LogInFile>& logs =
            folders[{.searched = file.searched, .path = source.substr(0, source.rfind('/') + 1)}];
        const std::string_view container = file.others.empty() ? std::string_view() : file.container;
        logs.push_back({.log = remainder,
                        .container = container,
                        .nodeId = file.nodeId,
                        .isOfOtherProcess = excerpts.isOfOtherProcess(file)});
        for (const LogDigest& other : file.others) {
            logs.push_back({.log = &other, .container = other.container, .nodeId = other.nodeId});
        }
    }
    return folders;
}

/// Gives the older logs of a broker whose ID has changed its present one.
void followChangesOfNodeId(std::vector<LogInFile>& logsOfFolder)
{
    std::vector<const LogDigest*> digests;
    std::ranges::transform(logsOfFolder, std::back_inserter(digests), &LogInFile::log);
    const std::vector<std::optional<std::int32_t>> nodes = currentNodesOf(digests);
    for (std::size_t i = 0; i < nodes.size(); ++i) {
        logsOfFolder[i].nodeId = nodes[i];
    }
}

StoryAuthor authorOfLog(const LogInFile& each, const LogFolder& folder, const std::set<std::int32_t>& nodesInFolder)
{
    if (each.nodeId) {
        return {.nodeId = *each.nodeId};
    }
    if (!each.log->ofBroker || each.isOfOtherProcess) {
        return {.folder = folder, .file = each.log->source, .container = each.container};
    }
    // Some files of a broker never name it, so they are taken for those of the only node in their folder. One container
    // among several is not, because it is a process of its own and may be another broker.
    if (nodesInFolder.size() == 1 && each.container.empty()) {
        return {.nodeId = *nodesInFolder.begin()};
    }
    return {.folder = folder, .container = each.container};
}

std::map<StoryAuthor, std::vector<const LogDigest*>> groupByAuthor(const std::vector<LogDigest>& files,
                                                                   const Excerpts& excerpts)
{
    std::map<StoryAuthor, std::vector<const LogDigest*>> groups;
    for (auto& [folder, logs] : logsByFolder(files, excerpts)) {
        followChangesOfNodeId(logs);
        std::set<std::int32_t> nodes;
        for (const LogInFile& each : logs) {
            if (each.nodeId) {
                nodes.insert(*each.nodeId);
            }
        }
        for (const LogInFile& each : logs) {
            groups[authorOfLog(each, folder, nodes)].push_back(each.log);
        }
    }
    return groups;
}

/// The errors of a database or a web server beside Kafka are not Kafka's. Only current messages in Kafka's own words
/// stay. The impact Fallback is that of unknown errors, and of general exceptions that any Java program can log.
void dropErrorsOfOtherProgram(LogStory& story)
{
    std::erase_if(story.matches, [](const LogMatch& match) {
        return match.message->impact == Impact::Fallback || match.role == MessageRole::Past;
    });
}

} // namespace

std::vector<LogStory> storiesOf(const std::vector<LogDigest>& logs)
{
    const Excerpts excerpts(logs);
    std::map<StoryAuthor, StoryDraft> drafts;
    ClusterTimeline cluster;
    bool hasBroker = false;
    for (auto& [author, group] : groupByAuthor(logs, excerpts)) {
        StoryDraft draft = draftOfLogs(std::move(group));
        excerpts.markPastedLines(draft);
        hasBroker = hasBroker || draft.story.ofBroker;
        cluster.add(draft.runs, draft.story.matches);
        drafts.emplace(author, std::move(draft));
    }

    std::vector<LogStory> stories;
    for (auto& [author, draft] : drafts) {
        LogStory story = tellStory(std::move(draft), cluster);
        story.container = author.container;

        // `docker compose logs` brings all containers along, wanted or not. A file of its own is not filtered, since it
        // may be the log of the client that the user asks about.
        const bool isContainerBesideKafka = hasBroker && !story.ofBroker && !story.container.empty();
        if (isContainerBesideKafka) {
            dropErrorsOfOtherProgram(story);
            if (story.matches.empty()) {
                continue;
            }
        }
        stories.push_back(std::move(story));
    }
    return stories;
}

std::vector<LogMatch> scanPastedText(std::string_view text, bool withUnknown)
{
    MessageScanner scanner;
    scanner.feed(text);
    const LogDigest log = scanner.finish();
    std::vector<LogMatch> matches = tellStory(draftOfLogs({&log}), ClusterTimeline()).matches;

    const auto isUnknown = [](const LogMatch& match) { return match.message == &kUnknownError; };
    if (!withUnknown || std::ranges::all_of(matches, isUnknown)) {
        std::erase_if(matches, isUnknown);
    }
    return matches;
}

} // namespace core
