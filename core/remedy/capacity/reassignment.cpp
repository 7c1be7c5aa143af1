// Seglens plans moves of replicas between log dirs, and leaves their execution to kafka-reassign-partitions.sh. This
// file reads the current assignment or a saved plan, and writes a plan as that tool's JSON. Text that begins with '{'
// is read as JSON, and any other as the output of --describe. One invalid entry rejects the whole text.

#include "core/remedy/capacity/reassignment.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <optional>
#include <set>

#include "core/base/pieces.h"
#include "core/format/java_text.h"
#include "core/io/disk_file.h"

namespace core {
namespace {

using Json = nlohmann::json;

std::optional<std::int32_t> idOf(const Json& value)
{
    return value.is_number_unsigned() ? parseJavaInteger<std::int32_t>(value.dump()) : std::nullopt;
}

/// Returns false if the entry is invalid or repeats a partition. The readers pass -1 for a number that they cannot
/// parse.
bool addAssignment(Reassignment& all, const PartitionKey& key, const ReplicaAssignment& assignment)
{
    const std::set<std::int32_t> distinct(assignment.replicas.begin(), assignment.replicas.end());
    const bool hasValidReplicas =
        !distinct.empty() && *distinct.begin() >= 0 && distinct.size() == assignment.replicas.size();
    const bool hasValidLogDirs = assignment.logDirs.empty() || assignment.logDirs.size() == distinct.size();
    return key.partition >= 0 && hasValidReplicas && hasValidLogDirs && all.emplace(key, assignment).second;
}

bool readJsonAssignments(std::string_view text, Reassignment& all)
{
    Json json = Json::parse(text, nullptr, /*allow_exceptions=*/false);
    if (!json.is_object()) {
        return false;
    }
    // `json` is not const, so operator[] gives null for a missing member, and a loop over null is empty.
    for (Json& entry : json["partitions"]) {
        if (!entry.is_object() || !entry["topic"].is_string()) {
            return false;
        }
        ReplicaAssignment assignment;
        for (const Json& replica : entry["replicas"]) {
            assignment.replicas.push_back(idOf(replica).value_or(-1));
        }
        for (const Json& dir : entry["log_dirs"]) {
            if (!dir.is_string()) {
                return false;
            }
            assignment.logDirs.push_back(dir.get<std::string>());
        }
        if (!addAssignment(all, {entry["topic"].get<std::string>(), idOf(entry["partition"]).value_or(-1)},
                           assignment)) {
            return false;
        }
    }
    return true;
}

/// Reads a line such as "Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2  Isr: 1,2". Lines without a partition
/// are skipped. Returns false if the line is invalid.
bool readDescribedLine(std::string_view line, Reassignment& all)
{
    const std::vector<TextPart> words = splitAtSpace(line, 64);
    // Returns the word that stands `distance` words after the label, or an empty one.
    const auto after = [&](std::string_view label, std::ptrdiff_t distance = 1) {
        const auto found = std::ranges::find(words, label, &TextPart::text);
        return words.end() - found > distance ? found[distance].text : std::string_view();
    };
    if (after("Partition:").empty()) {
        return true;
    }

    ReplicaAssignment assignment{.reassigning = after("Adding") == "Replicas:"};
    for (const std::string_view id : piecesOf(after("Replicas:"), ",")) {
        assignment.replicas.push_back(parseJavaInteger<std::int32_t>(id).value_or(-1));
    }

    // "Isr:" must follow the list, because a line that is cut within the list would drop replicas.
    return after("Replicas:", 2) == "Isr:" &&
           addAssignment(
               all, {std::string(after("Topic:")), parseJavaInteger<std::int32_t>(after("Partition:")).value_or(-1)},
               assignment);
}

} // namespace

Result<Reassignment> readReassignment(std::string_view text)
{
    if (text.size() > std::size_t{32} << 20) {
        return makeError(Errc::Unsupported, TR("the assignment is larger than 32 MiB"), {});
    }

    // Windows tools write byte order marks. That of UTF-8 is skipped.
    if (text.starts_with("\xFF\xFE") || text.starts_with("\xFE\xFF")) {
        return makeError(Errc::Malformed, TR("the file is in UTF-16; save it as UTF-8"), {});
    }
    text.remove_prefix(text.starts_with("\xEF\xBB\xBF") ? 3 : 0);

    Reassignment all;
    bool valid = true;
    if (const std::size_t first = text.find_first_not_of(" \t\r\n"); first < text.size() && text[first] == '{') {
        valid = readJsonAssignments(text, all);
    } else {
        LineReader lines(text);
        for (auto line = lines.next(); line && valid; line = lines.next()) {
            valid = readDescribedLine(line->text, all);
        }
    }
    if (!valid || all.empty()) {
        return makeError(Errc::Malformed,
                         TR("expected reassignment JSON or the complete output of kafka-topics.sh "
                            "--describe, with each partition once"),
                         {});
    }
    return all;
}

Result<Reassignment> loadReassignment(const std::string& path)
{
    if (path.empty()) {
        return Reassignment();
    }
    const Result<FileContent> file = openDiskFile(path);
    return file ? readReassignment(textOf(file.value().bytes())) : file.error();
}

std::string reassignmentJson(const Reassignment& reassignment)
{
    std::string entries;
    for (const auto& [key, assignment] : reassignment) {
        const Json entry = {{"topic", key.topic},
                            {"partition", key.partition},
                            {"replicas", assignment.replicas},
                            {"log_dirs", assignment.logDirs}};
        entries += (entries.empty() ? "" : ",") + entry.dump(-1, ' ', false, Json::error_handler_t::replace);
    }
    return R"({"version":1,"partitions":[)" + entries + "]}";
}

} // namespace core
