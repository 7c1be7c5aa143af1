// Sorts the paths that a user gave, and makes a case of them. The first of these that fits decides what a path is:
//   1. evidence, if it is a file or a pipe with a log, settings or tool output,
//   2. data, if Kafka's files are found at or below it,
//   3. evidence again, if it is a folder or an archive with such files,
//   4. an empty folder, which may be an unmounted disk,
//   5. or else unread, with the reason. One such path does not keep the others from being checked.

#include "core/case/open_case.h"

#include <algorithm>
#include <map>

#include "core/base/byte_cursor.h"
#include "core/base/paragraph.h"
#include "core/case/evidence_search.h"
#include "core/case/read_evidence.h"
#include "core/case/sent_files/evidence_kind.h"
#include "core/format/file_name.h"
#include "core/io/disk_file.h"
#include "core/io/text_blocks.h"
#include "core/storage/open/open_input.h"
#include "core/storage/open/open_paste.h"
#include "core/storage/open/repeated_archives.h"

namespace core {

namespace {

class PathSorter {
public:
    PathSorter(const OpenChoices& choices, const RunContext& context, CaseEvidence known)
        : choices_(choices)
        , context_(context)
        , sorted_{.inputs = {}, .evidence = std::move(known)}
    {
    }

    void add(const std::string& path)
    {
        GivenPath given = take(path);
        sorted_.evidence.given.push_back(std::move(given));
    }

    SortedPaths finish() &&
    {
        // So far, `why` of an empty folder describes the search that found nothing. That helps a user who has given no
        // data at all. If other paths have data, the folder may just be an unmounted disk, and a short remark is
        // enough.
        for (GivenPath& given : sorted_.evidence.given) {
            if (given.role == Role::EmptyFolder && !sorted_.inputs.empty()) {
                given.why = makeError(Errc::Unsupported, TR("%1 contains no Kafka data"), {arg::path(given.path)});
            }
        }
        leaveOutEarlierArchives();
        if (choices_.asOneInput && sorted_.inputs.size() > 1) {
            joinIntoOneInput();
        }
        noteSkippedPaths();
        return std::move(sorted_);
    }

private:
    using Role = GivenPath::Role;

    /// Adds what is behind the path to the inputs or the evidence, and returns what it was.
    GivenPath take(const std::string& path)
    {
        if (std::optional<GivenPath> text = takeAsEvidenceText(path)) {
            return std::move(*text);
        }

        Result<Opened> input = choices_.open ? choices_.open(path) : openInput(path, context_);
        if (!input) {
            return {path, Role::Unread, input.error()};
        }
        const Opened& opened = input.value();
        // FileKind::Foreign is any name that is not one of Kafka's.
        if (opened.what == Opened::What::File && parseFileName(opened.file).kind == FileKind::Foreign) {
            if (const auto content = openDiskFile(path);
                content && startsAsOwnResult(textOf(content.value().bytes()))) {
                return {path, Role::Unread,
                        makeError(
                            Errc::Unsupported,
                            TR("%1 is a stored result of Seglens; seglens report --from reads those of check --jsonl"),
                            {arg::path(path)})};
            }
            if (choices_.takesEvidence && isShortTextFile(path)) {
                skippable_[path] = TR("%1 was skipped. It contains no known log message or setting.");
            }
            return {path, Role::Unread,
                    makeError(Errc::Unsupported,
                              TR("%1 is not one of the files that Kafka keeps in a partition or log directory"),
                              {arg::path(path)})};
        }
        if (opened.match == Opened::Match::Nothing) {
            if (choices_.takesEvidence && isArchiveWithFileList(opened)) {
                archivesWithoutData_.push_back({.opened = opened, .paths = {path}});
                return {path, Role::Evidence};
            }
            return takeFolderWithoutData(path, opened);
        }
        sorted_.inputs.push_back({.opened = std::move(input).value(), .paths = {path}});
        return {path, Role::Data};
    }

    /// Step 1. Returns nothing if the path is still to be tried as data.
    std::optional<GivenPath> takeAsEvidenceText(const std::string& path)
    {
        if (!choices_.takesEvidence) {
            return std::nullopt;
        }
        if (path != "-") {
            const bool added = addEvidenceFile(sorted_.evidence, path, context_);
            return added ? std::optional(GivenPath{path, Role::Evidence}) : std::nullopt;
        }

        // Standard input can be read only once, so its first bytes decide; both tests only peek at them. An archive,
        // and bytes that were pasted as text, such as a hex dump, are data. Any other text is evidence, or else is
        // reported as unread.
        const int fd = choices_.standardInput;
        if (fd < 0 || !continuesWithText(fd, context_) || continuesWithPaste(fd, context_)) {
            return std::nullopt;
        }
        const Status added = addPipedEvidence(sorted_.evidence, fd, context_);
        return added ? GivenPath{path, Role::Evidence} : GivenPath{path, Role::Unread, added.error()};
    }

    /// Steps 3 to 5, for a folder or an archive.
    GivenPath takeFolderWithoutData(const std::string& path, const Opened& opened)
    {
        CaseEvidence& evidence = sorted_.evidence;
        // `surroundings` is the folder or archive itself. It is evidence only if some text was read, so empty logs do
        // not count. For a file or a pipe, the functions of step 1 add the path to `evidence.paths` themselves.
        if (choices_.takesEvidence && opened.surroundings != nullptr) {
            const std::uint64_t bytesBefore = evidence.bytes;
            addEvidenceIn(evidence, *opened.surroundings, context_);
            if (evidence.bytes > bytesBefore) {
                evidence.paths.push_back(path);
                return {path, Role::Evidence};
            }
        }

        if (choices_.takesEvidence && mayBeOfZooKeeper(opened)) {
            skippable_[path] =
                TR("%1 was skipped. It contains no broker data or server log, and may belong to ZooKeeper.");
        }

        const bool isEmpty =
            opened.archive == nullptr && isEmptyFolder(*diskDirectory(path, /*hasRootFiles=*/false), "");
        // Where no data was found, `takenAs` is the sentence that says so.
        return {path, isEmpty ? Role::EmptyFolder : Role::Unread,
                makeError(Errc::Unsupported, TR("%1"), {opened.takenAs})};
    }

    /// For a folder without data or evidence. Kafka's scripts give ZooKeeper the same log files as a broker.
    static bool mayBeOfZooKeeper(const Opened& opened)
    {
        return opened.layout == ForeignLayout::ZooKeeper || opened.layout == ForeignLayout::ApplicationLogs;
    }

    /// For a file that is no evidence, such as a complaint that was saved from a ticket.
    static bool isShortTextFile(const std::string& path)
    {
        constexpr std::uint64_t kLongestNote = 16'384;
        if (!path.ends_with(".txt")) {
            return false;
        }
        const Result<FileContent> content = openDiskFile(path);
        if (!content || content.value().size() > kLongestNote) {
            return false;
        }
        const std::string_view text = textOf(content.value().bytes());
        return text.find('\0') == std::string_view::npos && startsAsText(text);
    }

    /// People send ZooKeeper's files and their own words along with a broker's files. Leaving those out leaves nothing
    /// of Kafka's unchecked.
    void noteSkippedPaths()
    {
        for (GivenPath& given : sorted_.evidence.given) {
            if (sorted_.inputs.empty() || !skippable_.contains(given.path)) {
                continue;
            }
            given = {given.path, Role::Evidence};
            sorted_.evidence.paths.push_back(given.path);

            const Text note = sentence(skippable_.at(given.path), {arg::path(given.path)});
            Text& takenAs = sorted_.inputs.front().opened.takenAs;
            takenAs = followedBy(takenAs, note);
        }
    }

    /// The later archive of a broker stands for both. The earlier one stays among the paths, for commands.
    void leaveOutEarlierArchives()
    {
        std::vector<CaseInput> inputs = std::exchange(sorted_.inputs, {});
        std::ranges::move(archivesWithoutData_, std::back_inserter(inputs));
        std::vector<Opened*> all;
        all.reserve(inputs.size());
        for (CaseInput& input : inputs) {
            all.push_back(&input.opened);
        }
        const std::vector<std::size_t> earlier = joinRepeatedArchives(all);

        for (std::size_t i = 0; i < inputs.size(); ++i) {
            if (std::ranges::binary_search(earlier, i)) {
                sorted_.evidence.paths.push_back(inputs[i].paths.front());
            } else if (inputs[i].opened.match == Opened::Match::Nothing) {
                takeArchiveWithoutData(inputs[i]);
            } else {
                sorted_.inputs.push_back(std::move(inputs[i]));
            }
        }
    }

    /// Such an archive is read only once it is known to be the latest of its host.
    void takeArchiveWithoutData(const CaseInput& archive)
    {
        const std::string& path = archive.paths.front();
        const GivenPath taken = takeFolderWithoutData(path, archive.opened);
        *std::ranges::find(sorted_.evidence.given, path, &GivenPath::path) = taken;

        if (!sorted_.inputs.empty()) {
            Text& takenAs = sorted_.inputs.front().opened.takenAs;
            for (const Text& note : archive.opened.archive->notes) {
                takenAs = followedBy(takenAs, note);
            }
        }
    }

    void joinIntoOneInput()
    {
        // The joined input no longer knows the folders in which the data was found, so they are searched now.
        addEvidenceAround(sorted_.evidence, sorted_.inputs, context_);

        std::vector<std::pair<std::string, Opened>> parts;
        std::vector<std::string> paths;
        for (const CaseInput& input : sorted_.inputs) {
            parts.emplace_back(input.paths.front(), input.opened);
            paths.push_back(input.paths.front());
        }
        sorted_.inputs = {{.opened = joinInputs(parts), .paths = std::move(paths)}};
    }

    const OpenChoices& choices_;
    const RunContext& context_;
    SortedPaths sorted_;
    std::vector<CaseInput> archivesWithoutData_;
    std::map<std::string, const char*> skippable_; // by path, the sentence that says why
};

} // namespace

SortedPaths sortPaths(const std::vector<std::string>& paths, const OpenChoices& choices, const RunContext& context,
                      CaseEvidence known)
{
    const ReadFailures failures;
    PathSorter sorter(choices, context, std::move(known));
    for (const std::string& path : paths) {
        sorter.add(path);
    }
    SortedPaths sorted = std::move(sorter).finish();
    sorted.evidence.readFailures = failures.ofReads();
    return sorted;
}

Case openCase(const std::vector<std::string>& paths, StartOptions given, const RunContext& context,
              const OpenChoices& choices)
{
    return openCase(sortPaths(paths, choices, context), std::move(given), choices.backupRoot, context);
}

Case openCase(SortedPaths sorted, StartOptions given, const std::string& backupRoot, const RunContext& context)
{
    Case opened(std::move(sorted.inputs), std::move(given), context, &sorted.evidence);
    return withBackupRoot(std::move(opened), backupRoot, context);
}

Case withBackupRoot(Case subject, const std::string& backupRoot, const RunContext& context)
{
    if (subject.backupRoot() != backupRoot) {
        subject.readChanges(backupRoot, context);
    }
    return subject;
}

} // namespace core
