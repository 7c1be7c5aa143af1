// The files server.log, server.log.2025-03-04-10 and server.log.1 have one writer if their times follow each other.
// All of them then belong to the node that the newest names. Other files of the folder, such as a controller.log that
// is no longer written, follow if they end before that node's first line.

#include "core/case/server_log/rotated_logs.h"

#include <algorithm>
#include <set>

#include "core/io/codec_ending.h"

namespace core {

namespace {

/// A file's name, taken apart: "server.log" and ".2025-03-04-10".
struct RotatedName {
    std::string_view stem;
    std::string_view suffix = {};
};

RotatedName rotatedNameOf(std::string_view source)
{
    constexpr std::string_view kLog = ".log";
    const std::size_t log = source.rfind(kLog);
    if (log == std::string_view::npos) {
        return {.stem = source};
    }
    const std::string_view suffix = withoutCodecEnding(source.substr(log + kLog.size()));
    if (suffix.find_first_not_of("0123456789.-_") != std::string_view::npos) {
        return {.stem = source};
    }
    return {.stem = source.substr(0, log + kLog.size()), .suffix = suffix};
}

/// `files` have one stem, and are sorted by their ends.
bool haveOneWriter(const std::vector<const LogDigest*>& files)
{
    constexpr std::int64_t kDisorderMs = 5'000; // the threads of one broker log slightly out of order
    const auto overlap = [](const LogDigest* older, const LogDigest* newer) {
        return newer->firstTime + kDisorderMs < older->end.time;
    };

    // People also number the logs of their brokers. Where a rotation numbers the files, the newest has no number.
    constexpr std::size_t kShortestDate = std::string_view(".20250304").size();
    const std::size_t newestSuffix = rotatedNameOf(files.back()->source).suffix.size();
    const bool newestIsNumbered = newestSuffix > 0 && newestSuffix < kShortestDate;

    // The same name twice is that of two files from different places.
    std::set<std::string_view> names;
    for (const LogDigest* file : files) {
        names.insert(file->source);
    }
    return names.size() == files.size() && !newestIsNumbered &&
           std::ranges::adjacent_find(files, overlap) == files.end();
}

} // namespace

std::vector<std::optional<std::int32_t>> currentNodesOf(std::span<const LogDigest* const> logs)
{
    std::map<std::string_view, std::vector<const LogDigest*>> filesByStem;
    for (const LogDigest* log : logs) {
        if (log->nodeId && log->end.time != 0) {
            filesByStem[rotatedNameOf(log->source).stem].push_back(log);
        }
    }

    struct Successor {
        std::int32_t nodeId = 0;
        std::int64_t since = 0; // the first time in the file that follows the last one of the former ID
    };
    std::map<std::int32_t, Successor> successors; // by the former ID
    for (auto& [stem, files] : filesByStem) {
        std::ranges::sort(files, {}, [](const LogDigest* file) { return file->end.time; });
        if (!haveOneWriter(files)) {
            continue;
        }
        const std::int32_t current = *files.back()->nodeId;
        for (std::size_t i = 0; i + 1 < files.size(); ++i) {
            if (files[i]->nodeId != current) {
                successors[*files[i]->nodeId] = {.nodeId = current,
                                                 .since = std::max(files[i]->end.time, files[i + 1]->firstTime)};
            }
        }
    }

    std::vector<std::optional<std::int32_t>> nodes;
    nodes.reserve(logs.size());
    for (const LogDigest* log : logs) {
        const auto successor = log->nodeId ? successors.find(*log->nodeId) : successors.end();
        const bool isOfFormerId = successor != successors.end() && log->end.time <= successor->second.since;
        nodes.push_back(isOfFormerId ? successor->second.nodeId : log->nodeId);
    }
    return nodes;
}

} // namespace core
