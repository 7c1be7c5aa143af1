// The text of a journal: written in its newest form, read in every one.

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <limits>
#include <nlohmann/json.hpp>

#include "core/base/checksum.h"
#include "core/base/escape.h"
#include "core/change/change_names.h"
#include "core/change/journal.h"
#include "core/change/repair_memory.h"

namespace core {

namespace {

using nlohmann::json;

constexpr int kJournalVersion = 3;

std::string hex(std::uint32_t value)
{
    return fmt::format("{:08x}", value);
}

std::optional<std::uint32_t> parseHex(std::string_view text)
{
    std::uint32_t value = 0;
    const auto parsed = std::from_chars(text.data(), text.data() + text.size(), value, 16);
    return parsed.ec == std::errc{} && parsed.ptr == text.data() + text.size() ? std::optional(value) : std::nullopt;
}

json nameJson(const std::string& name)
{
    if (isUtf8(name)) {
        return name;
    }
    std::string digits;
    for (const char c : name) {
        digits += fmt::format("{:02x}", static_cast<unsigned char>(c));
    }
    return {{"hex", digits}};
}

json fingerprintJson(const std::optional<Fingerprint>& print)
{
    if (!print) {
        return nullptr;
    }
    return {{"size", print->size}, {"crc32c", hex(print->crc32c)}, {"crc32", hex(print->crc32)}};
}

template <class T>
json timeJson(const T& timed)
{
    return {{"s", timed.mtimeSeconds}, {"ns", timed.mtimeNanoseconds}};
}

json attributesJson(const FileAttributes& attributes)
{
    json object = {
        {"mode", attributes.mode}, {"uid", attributes.uid}, {"gid", attributes.gid}, {"mtime", timeJson(attributes)}};
    if (attributes.extended) {
        object["xattrs"] = json::array();
        for (const auto& [name, value] : *attributes.extended) {
            object["xattrs"].push_back({{"name", nameJson(name)}, {"value", nameJson(value)}});
        }
    }
    return object;
}

json stepJson(const JournalStep& step)
{
    json object = attributesJson(step.attributes);
    object["kind"] = stepKindName(step.kind);
    object["path"] = nameJson(step.path);
    object["to"] = step.to.empty() ? json() : nameJson(step.to);
    object["size"] = step.size;
    object["before"] = fingerprintJson(step.before);
    object["after"] = fingerprintJson(step.after);
    object["backup"] = fingerprintJson(step.backup);
    object["tree"] = json::array();
    if (step.pos) {
        object["pos"] = *step.pos;
    }
    if (step.attributesAfter) {
        object["attributesAfter"] = attributesJson(*step.attributesAfter);
        object["directory"] = step.ofDirectory;
    }
    for (const TakenOver& entry : step.takenOver) {
        object["takenOver"].push_back({{"path", nameJson(entry.path)},
                                       {"before", attributesJson(entry.before)},
                                       {"after", attributesJson(entry.after)}});
    }
    for (const TreeFile& file : step.tree) {
        object["tree"].push_back({{"path", nameJson(file.path)}, {"size", file.size}, {"mtime", timeJson(file)}});
    }
    return object;
}

const char* certaintyName(OpenGap::Certainty certainty)
{
    switch (certainty) {
    case OpenGap::Certainty::Proven:
        return "proven";
    case OpenGap::Certainty::UnlessCompacted:
        return "unless-compacted";
    case OpenGap::Certainty::Inferred:
        break;
    }
    return "inferred";
}

/// A name that a later version has added counts as inferred.
OpenGap::Certainty certaintyNamed(const std::string& name)
{
    for (const OpenGap::Certainty known : {OpenGap::Certainty::Proven, OpenGap::Certainty::UnlessCompacted}) {
        if (name == certaintyName(known)) {
            return known;
        }
    }
    return OpenGap::Certainty::Inferred;
}

json openGapsJson(const OpenGapsOfReplica& replica)
{
    json gaps = json::array();
    for (const OpenGap& gap : replica.gaps) {
        gaps.push_back({{"from", gap.from.value}, {"to", gap.to.value}, {"certainty", certaintyName(gap.certainty)}});
    }
    return {{"dir", nameJson(replica.dir)}, {"topicId", nameJson(replica.topicId)}, {"gaps", std::move(gaps)}};
}

json formerLogJson(const FormerLog& log)
{
    json ranges = json::array();
    for (const FormerRange& range : log.ranges) {
        json object = {{"from", range.from.value}, {"to", range.to.value}, {"state", range.state}};
        const auto add = [&object](bool known, const char* name, const json& value) {
            if (known) {
                object[name] = value;
            }
        };
        add(!range.unless.empty(), "unless", range.unless);
        add(range.holes > 0, "holes", range.holes);
        add(!range.holeState.empty(), "holeState", range.holeState);
        add(range.writtenAfter.has_value(), "writtenAfter", valueOf(range.writtenAfter).value_or(0));
        add(range.writtenBefore.has_value(), "writtenBefore", valueOf(range.writtenBefore).value_or(0));
        add(!range.finding.empty(), "finding", range.finding);
        add(!range.remedy.empty(), "remedy", range.remedy);
        ranges.push_back(std::move(object));
    }
    return {{"dir", nameJson(log.dir)}, {"byRetention", log.byRetention}, {"ranges", std::move(ranges)}};
}

json memoryJson(const RepairMemory& memory)
{
    json replicas = json::array();
    for (const RememberedReplica& replica : memory.replicas) {
        // The records stay one string. As a tree, those of thousands of partitions would take ten times the memory.
        json object = {{"dir", nameJson(replica.dir)},
                       {"topicId", nameJson(replica.topicId)},
                       {"records", nameJson(replica.records)}};
        if (replica.lastEpoch) {
            object["lastEpoch"] = *replica.lastEpoch;
        }
        if (replica.reusedFrom) {
            object["reusedFrom"] = replica.reusedFrom->value;
        }
        if (const std::optional<CorrectedIndexEntry>& entry = replica.indexEntry) {
            object["indexEntry"] = {{"offset", entry->offset.value},
                                    {"wrongPosition", entry->wrongPosition},
                                    {"position", entry->position}};
        }
        replicas.push_back(std::move(object));
    }
    json problems = json::array();
    std::ranges::transform(memory.problems, std::back_inserter(problems), nameJson);
    return {{"problems", std::move(problems)}, {"replicas", std::move(replicas)}};
}

/// The compact text of the elements of an array. As a tree, the steps of a large change take ten times the memory.
class ArrayText {
public:
    /// Spare capacity takes no memory, unlike the copy that growing makes.
    explicit ArrayText(std::size_t expectedBytes = 0) { text_.reserve(expectedBytes); }

    void add(const json& element)
    {
        text_.append(text_.empty() ? "" : ",").append(element.dump(-1, ' ', false, json::error_handler_t::replace));
    }

    /// Moves them into the member `key` of `object`, a compact text where it is an empty array.
    void moveInto(std::string& object, const char* key)
    {
        const std::string opening = fmt::format("\"{}\":[", key);
        if (const std::size_t at = object.rfind(opening + "]"); at != std::string::npos) {
            text_.insert(0, object, 0, at + opening.size()).append(object, at + opening.size());
            object = std::move(text_);
        }
    }

private:
    std::string text_;
};

/// Hands the elements of "dirs" and "steps" to `take`, and returns the text with those arrays emptied. Empty if it is
/// malformed or `take` says so. The library's parser callback would need quadratic time for any other long array.
template <class Take>
std::string withoutLongArrays(std::string_view text, const Take& take)
{
    constexpr int kArrayDepth = 3;
    constexpr int kMaxDepth = 16; // dump() is recursive
    std::string rest;
    std::string_view member;
    std::size_t restFrom = 0;
    std::size_t elementFrom = 0;
    std::size_t gapFrom = 0; // after the previous element, or after the opening bracket
    const auto isGap = [&](std::string_view expected, std::size_t to) {
        std::string gap(text.substr(gapFrom, to - gapFrom));
        std::erase_if(gap, [](char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; });
        return gap == expected;
    };
    int depth = 0;
    for (std::size_t at = 0; at < text.size() && depth >= 0 && depth <= kMaxDepth; ++at) {
        const bool isLong = member == R"("dirs")" || member == R"("steps")";
        if (text[at] == '"') {
            const std::size_t from = at++;
            while (at < text.size() && text[at] != '"') {
                at += text[at] == '\\' ? 2U : 1U;
            }
            member = depth == kArrayDepth - 1 ? text.substr(from, at + 1 - from) : member;
        } else if (text[at] == '{' || text[at] == '[') {
            if (++depth == kArrayDepth && isLong) {
                rest += text.substr(restFrom, at + 1 - restFrom);
                gapFrom = at + 1;
            } else if (depth == kArrayDepth + 1 && isLong) {
                if (!isGap(text[gapFrom - 1] == '[' ? "" : ",", at)) {
                    return {};
                }
                elementFrom = at;
            }
        } else if (text[at] == '}' || text[at] == ']') {
            if (--depth == kArrayDepth && isLong) {
                if (!take(member == R"("steps")", text.substr(elementFrom, at + 1 - elementFrom))) {
                    return {};
                }
                gapFrom = at + 1;
            } else if (depth == kArrayDepth - 1 && isLong) {
                if (!isGap("", at)) {
                    return {};
                }
                restFrom = at;
            }
        }
    }
    return depth == 0 ? rest.append(text.substr(restFrom)) : std::string();
}

/// "file", "dir" or "dir/file", and nothing that leads out of the root.
bool isInside(const std::string& path)
{
    const std::size_t slash = path.find('/');
    const auto plain = [](const std::string& name) {
        return !name.empty() && name != "." && name != ".." && name.find('/') == std::string::npos &&
               name.find('\0') == std::string::npos;
    };
    return slash == std::string::npos ? plain(path) : plain(path.substr(0, slash)) && plain(path.substr(slash + 1));
}

/// Takes a value apart; the first that is missing or of another type makes all fail.
class Reader {
public:
    bool failed() const { return failed_; }

    const json& member(const json& object, const char* name)
    {
        static const json kNothing;
        const auto at = object.is_object() ? object.find(name) : object.end();
        if (!object.is_object() || at == object.end()) {
            failed_ = true;
            return kNothing;
        }
        return *at;
    }

    std::int64_t number(const json& object, const char* name)
    {
        const json& value = member(object, name);
        failed_ = failed_ || !value.is_number_integer();
        return failed_ ? 0 : value.get<std::int64_t>();
    }

    std::uint32_t word(const json& object, const char* name)
    {
        const std::int64_t value = number(object, name);
        failed_ = failed_ || value < 0 || value > std::numeric_limits<std::uint32_t>::max();
        return static_cast<std::uint32_t>(value);
    }

    std::uint64_t size(const json& object, const char* name)
    {
        const std::int64_t value = number(object, name);
        failed_ = failed_ || value < 0;
        return static_cast<std::uint64_t>(value);
    }

    std::string text(const json& value)
    {
        if (value.is_string()) {
            return value.get<std::string>();
        }
        const json& digits = member(value, "hex");
        std::string name;
        const std::string all = digits.is_string() ? digits.get<std::string>() : "";
        for (std::size_t i = 0; i + 1 < all.size(); i += 2) {
            const std::optional<std::uint32_t> byte = parseHex(std::string_view(all).substr(i, 2));
            failed_ = failed_ || !byte;
            name += static_cast<char>(byte.value_or(0));
        }
        failed_ = failed_ || all.empty() || all.size() % 2 != 0;
        return name;
    }

    std::uint32_t checksum(const json& object, const char* name)
    {
        const json& value = member(object, name);
        const std::optional<std::uint32_t> parsed =
            value.is_string() ? parseHex(value.get<std::string>()) : std::nullopt;
        failed_ = failed_ || !parsed;
        return parsed.value_or(0);
    }

    std::optional<Fingerprint> fingerprint(const json& value)
    {
        if (value.is_null()) {
            return std::nullopt;
        }
        return Fingerprint{size(value, "size"), checksum(value, "crc32c"), checksum(value, "crc32")};
    }

    template <class T>
    void time(const json& value, T& timed)
    {
        timed.mtimeSeconds = number(value, "s");
        timed.mtimeNanoseconds = number(value, "ns");
    }

    Journal journal(const json& change, std::int64_t version)
    {
        Journal journal;
        journal.verb = text(member(change, "verb"));
        journal.command = text(member(change, "command"));
        journal.partitionPath = text(member(change, "partition"));
        journal.logDirPath = text(member(change, "logDir"));
        journal.startedMs = number(change, "startedMs");
        journal.step = number(change, "step");
        const std::optional<ChangeRecord::State> state = parseChangeState(text(member(change, "state")));
        failed_ = failed_ || !state;
        journal.state = state.value_or(journal.state);
        if (version == 1) {
            files(change, journal);
        } else {
            journal.rootPath = text(member(change, "root"));
            // Elements that withoutLongArrays() did not see would be lost.
            const bool taken = array(change, "dirs").empty() && array(change, "steps").empty();
            failed_ = failed_ || !taken;
            journal.dirs = std::move(dirs_);
            journal.steps = std::move(steps_);
        }
        if (change.contains("group")) {
            journal.group = text(member(change, "group"));
        }
        if (change.contains("groupSize")) {
            journal.groupSize = number(change, "groupSize");
        }
        if (change.contains("gaps")) {
            for (const json& gap : array(change, "gaps")) {
                journal.gaps.push_back({.from = Offset{number(gap, "from")},
                                        .to = Offset{number(gap, "to")},
                                        .dir = text(member(gap, "dir"))});
                if (gap.contains("records")) {
                    journal.gaps.back().records =
                        static_cast<std::uint64_t>(std::max<std::int64_t>(number(gap, "records"), 0));
                }
            }
        }
        if (change.contains("openGaps")) {
            for (const json& replica : array(change, "openGaps")) {
                journal.openGaps.push_back(openGaps(replica));
            }
        }
        journal.formerLogs = Reader().formerLogs(change);
        journal.memory = Reader().memory(change);
        if (change.contains("otherLogs")) {
            journal.otherLogs.emplace();
            for (const json& dir : array(change, "otherLogs")) {
                journal.otherLogs->emplace(text(member(dir, "path")), checksum(dir, "crc32c"));
            }
        }
        return journal;
    }

    // The elements of "dirs" and "steps" come before journal(), and are no longer in its tree.
    void addDir(const json& each)
    {
        JournalDir dir{text(member(each, "path"))};
        time(member(each, "mtime"), dir);
        failed_ = failed_ || (!dir.path.empty() && (!isInside(dir.path) || dir.path.find('/') != dir.path.npos));
        dirs_.push_back(std::move(dir));
    }

    void addStep(const json& each)
    {
        JournalStep step;
        const std::optional<StepKind> kind = parseStepKind(text(member(each, "kind")));
        const json& to = member(each, "to");
        step.kind = kind.value_or(step.kind);
        step.path = text(member(each, "path"));
        step.to = to.is_null() ? std::string() : text(to);
        step.size = size(each, "size");
        step.before = fingerprint(member(each, "before"));
        step.after = fingerprint(member(each, "after"));
        step.backup = fingerprint(member(each, "backup"));
        attributes(each, step.attributes);
        if (each.contains("pos")) {
            step.pos = size(each, "pos");
            failed_ = failed_ || step.kind != StepKind::Write || !step.before || !step.after ||
                      step.before->size != step.after->size || *step.pos > step.size ||
                      step.after->size > step.size - *step.pos;
        }
        if (step.kind == StepKind::Attributes) {
            const json& directory = member(each, "directory");
            attributes(member(each, "attributesAfter"), step.attributesAfter.emplace());
            failed_ = failed_ || !directory.is_boolean();
            step.ofDirectory = !failed_ && directory.get<bool>();
        }
        for (const json& file : array(each, "tree")) {
            TreeFile treeFile{text(member(file, "path")), size(file, "size")};
            time(member(file, "mtime"), treeFile);
            step.tree.push_back(std::move(treeFile));
        }
        if (each.contains("takenOver")) {
            for (const json& entry : array(each, "takenOver")) {
                step.takenOver.push_back({text(member(entry, "path")), {}, {}});
                attributes(member(entry, "before"), step.takenOver.back().before);
                attributes(member(entry, "after"), step.takenOver.back().after);
                failed_ = failed_ || ("/" + step.takenOver.back().path + "/").find("/../") != std::string::npos;
            }
        }
        failed_ = failed_ || !kind || !isInside(step.path) || !mayLead(step);
        steps_.push_back(std::move(step));
    }

private:
    const json& array(const json& object, const char* name)
    {
        static const json kNone = json::array();
        const json& value = member(object, name);
        failed_ = failed_ || !value.is_array();
        return failed_ ? kNone : value;
    }

    OpenGapsOfReplica openGaps(const json& value)
    {
        OpenGapsOfReplica replica{.dir = text(member(value, "dir")), .topicId = text(member(value, "topicId"))};
        for (const json& gap : array(value, "gaps")) {
            replica.gaps.push_back({.from = Offset{number(gap, "from")},
                                    .to = Offset{number(gap, "to")},
                                    .certainty = certaintyNamed(text(member(gap, "certainty")))});
        }
        return replica;
    }

    /// None if any of them is malformed.
    std::vector<FormerLog> formerLogs(const json& change)
    {
        std::vector<FormerLog> logs;
        for (const json& log : array(change, "formerLogs")) {
            logs.push_back({text(member(log, "dir")), member(log, "byRetention") == true});
            for (const json& range : array(log, "ranges")) {
                const auto name = [&](const char* key) { return range.contains(key) ? text(range[key]) : ""; };
                const auto timeAt = [&](const char* key) {
                    return range.contains(key) ? std::optional(TimestampMs{number(range, key)}) : std::nullopt;
                };
                logs.back().ranges.push_back({Offset{number(range, "from")}, Offset{number(range, "to")}, name("state"),
                                              name("unless"), range.contains("holes") ? number(range, "holes") : 0,
                                              name("holeState"), timeAt("writtenAfter"), timeAt("writtenBefore"),
                                              name("finding"), name("remedy")});
            }
        }
        return failed_ ? std::vector<FormerLog>() : logs;
    }

    /// Nothing if it is absent or malformed.
    std::optional<RepairMemory> memory(const json& change)
    {
        const json& affected = member(change, "affected");
        RepairMemory read;
        for (const json& id : array(affected, "problems")) {
            read.problems.push_back(text(id));
        }
        for (const json& each : array(affected, "replicas")) {
            RememberedReplica replica{.dir = text(member(each, "dir")),
                                      .topicId = text(member(each, "topicId")),
                                      .records = text(member(each, "records"))};
            if (each.contains("lastEpoch")) {
                replica.lastEpoch = static_cast<std::int32_t>(number(each, "lastEpoch"));
            }
            if (each.contains("reusedFrom")) {
                replica.reusedFrom = Offset{static_cast<std::int64_t>(size(each, "reusedFrom"))};
            }
            if (each.contains("indexEntry")) {
                const json& entry = member(each, "indexEntry");
                replica.indexEntry = CorrectedIndexEntry{Offset{number(entry, "offset")},
                                                         number(entry, "wrongPosition"), number(entry, "position")};
            }
            read.replicas.push_back(std::move(replica));
        }
        std::ranges::stable_sort(read.replicas, {}, &RememberedReplica::dir);
        return failed_ ? std::nullopt : std::optional(std::move(read));
    }

    // Version 1: whole files of one partition dir.
    void files(const json& change, Journal& journal)
    {
        const std::string& partition = journal.partitionPath;
        const std::string dir = lastName(partition);
        journal.rootPath = parentPath(partition);
        journal.dirs.push_back({dir});
        time(member(change, "dirMtime"), journal.dirs.back());
        for (const json& each : array(change, "files")) {
            const std::string name = text(member(each, "name"));
            const json& before = member(each, "before");
            JournalStep step;
            step.path = dir + "/" + name;
            step.before = fingerprint(before);
            step.backup = step.before;
            step.size = step.before ? step.before->size : 0;
            step.after = fingerprint(member(each, "after"));
            if (step.before) {
                attributes(before, step.attributes);
            }
            failed_ = failed_ || !isInside(step.path);
            journal.steps.push_back(std::move(step));
        }
    }

    void attributes(const json& object, FileAttributes& attributes)
    {
        attributes.mode = word(object, "mode");
        attributes.uid = word(object, "uid");
        attributes.gid = word(object, "gid");
        time(member(object, "mtime"), attributes);
        if (object.contains("xattrs")) {
            attributes.extended.emplace();
            for (const json& each : array(object, "xattrs")) {
                attributes.extended->emplace_back(text(member(each, "name")), text(member(each, "value")));
            }
        }
    }

    /// What a step's kind needs.
    static bool mayLead(const JournalStep& step)
    {
        switch (step.kind) {
        case StepKind::Rename:
        case StepKind::RenameDir:
            return isInside(step.to);
        case StepKind::MoveIn:
            return step.to.starts_with('/');
        case StepKind::Write:
            return step.after.has_value() && step.before.has_value() == step.backup.has_value();
        case StepKind::Truncate:
            return step.after.has_value() && step.backup.has_value() && step.after->size <= step.size;
        case StepKind::Extend:
            return step.after.has_value() && step.before.has_value();
        case StepKind::Unlink:
            return step.before.has_value() && step.backup.has_value();
        default:
            return true;
        }
    }

    std::vector<JournalDir> dirs_;
    std::vector<JournalStep> steps_;
    bool failed_ = false;
};

} // namespace

std::string journalText(const Journal& journal)
{
    json change = {{"verb", nameJson(journal.verb)},
                   {"command", nameJson(journal.command)},
                   {"root", nameJson(journal.rootPath)},
                   {"partition", nameJson(journal.partitionPath)},
                   {"logDir", nameJson(journal.logDirPath)},
                   {"startedMs", journal.startedMs},
                   {"state", changeStateName(journal.state)},
                   {"step", journal.step},
                   {"dirs", json::array()},
                   {"steps", json::array()}};
    if (!journal.group.empty()) {
        change["group"] = journal.group;
    }
    if (journal.groupSize > 0) {
        change["groupSize"] = journal.groupSize;
    }
    for (const LostRange& gap : journal.gaps) {
        change["gaps"].push_back({{"dir", nameJson(gap.dir)}, {"from", gap.from.value}, {"to", gap.to.value}});
        if (gap.records > 0) {
            change["gaps"].back()["records"] = gap.records;
        }
    }
    for (const OpenGapsOfReplica& replica : journal.openGaps) {
        change["openGaps"].push_back(openGapsJson(replica));
    }
    for (const FormerLog& log : journal.formerLogs) {
        change["formerLogs"].push_back(formerLogJson(log));
    }
    if (journal.memory) {
        change["affected"] = memoryJson(*journal.memory);
    }
    if (journal.otherLogs) {
        change["otherLogs"] = json::array();
        for (const auto& [dir, digest] : *journal.otherLogs) {
            change["otherLogs"].push_back({{"path", nameJson(dir)}, {"crc32c", hex(digest)}});
        }
    }
    ArrayText dirs;
    for (const JournalDir& dir : journal.dirs) {
        dirs.add({{"path", nameJson(dir.path)}, {"mtime", timeJson(dir)}});
    }
    constexpr std::size_t kUsualStepBytes = 512;
    ArrayText steps(journal.steps.size() * kUsualStepBytes);
    for (const JournalStep& step : journal.steps) {
        steps.add(stepJson(step));
    }
    std::string text = change.dump();
    dirs.moveInto(text, "dirs");
    steps.moveInto(text, "steps");
    const std::uint32_t checksum = crc32c(textAsBytes(text));
    text.insert(0, fmt::format(R"({{"seglensJournal":{},"crc32c":"{}","change":)", kJournalVersion, hex(checksum)));
    return std::move(text += "}\n");
}

std::optional<Journal> parseJournal(Bytes text)
{
    Reader reader;
    ArrayText dirs;
    ArrayText steps;
    const std::string rest = withoutLongArrays(textOf(text), [&](bool isStep, std::string_view element) {
        const json value = json::parse(element, nullptr, false);
        isStep ? reader.addStep(value) : reader.addDir(value);
        (isStep ? steps : dirs).add(value);
        return !reader.failed();
    });
    const json whole = json::parse(rest, nullptr, false);
    const std::int64_t version = reader.number(whole, "seglensJournal");
    if (version < 1 || version > kJournalVersion) {
        return std::nullopt;
    }
    const json& change = reader.member(whole, "change");
    std::string compact = change.dump(-1, ' ', false, json::error_handler_t::replace);
    dirs.moveInto(compact, "dirs");
    steps.moveInto(compact, "steps");
    if (crc32c(textAsBytes(compact)) != reader.checksum(whole, "crc32c") || reader.failed()) {
        return std::nullopt;
    }
    Journal journal = reader.journal(change, version);
    return reader.failed() ? std::nullopt : std::optional(std::move(journal));
}

} // namespace core
