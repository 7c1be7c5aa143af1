// The journal of the manifest's Nth "journal" line is the file repair-N.journal beside the manifest. Its marks
// (done_marks.h) are in repair-N.done.

#include "core/case/sent_files/packed_journals.h"

#include <algorithm>
#include <fmt/format.h>
#include <limits>

#include "core/base/byte_cursor.h"
#include "core/change/done_marks.h"
#include "core/change/journal.h"

namespace core {

namespace {

std::optional<Journal> parsePackedJournal(const FileContent& content)
{
    constexpr std::string_view kFirstLine = "seglens-collect journal\n";
    constexpr std::size_t kMostJournalBytes = std::size_t{256} << 20;
    const Bytes bytes = content.bytes(0, kMostJournalBytes);
    if (!textOf(bytes).starts_with(kFirstLine)) {
        return std::nullopt;
    }
    return parseJournal(bytes.subspan(kFirstLine.size()));
}

KnownChange::State stateOfPacked(const Journal& journal)
{
    switch (journal.state) {
    case ChangeRecord::State::Done:
        return KnownChange::State::Finished;
    case ChangeRecord::State::Undoing:
        return KnownChange::State::UndoInterrupted;
    default:
        return KnownChange::State::Interrupted;
    }
}

/// Times from another host can be anything, and hours are added to them later.
std::int64_t boundedJournalTime(std::int64_t ms)
{
    return std::clamp<std::int64_t>(ms, 0, std::numeric_limits<std::int64_t>::max() / 4);
}

/// A journal is last written when its change ends, at `writtenMs`.
KnownChange changeOfPacked(Journal journal, const std::string& pathOnHost, std::int64_t writtenMs)
{
    std::erase_if(journal.gaps, [](const LostRange& gap) { return gap.from < Offset{0} || gap.to < gap.from; });

    constexpr std::int64_t kTarResolutionMs = 1000;
    KnownChange change = changeInJournal(pathOnHost, journal);
    change.state = stateOfPacked(journal);
    change.startedMs = boundedJournalTime(journal.startedMs);
    change.endedMs = boundedJournalTime(writtenMs) + kTarResolutionMs;
    change.isPacked = true;
    change.packedJournal = std::make_shared<const Journal>(std::move(journal));
    return change;
}

std::set<std::string> packedDoneMarks(const Directory& top, const std::string& path)
{
    const Result<FileContent> content = entryOrNone(top, path) ? top.open(path) : Error{};
    return content ? parseDoneMarks(content.value()) : std::set<std::string>();
}

} // namespace

PackedJournals readPackedJournals(const CollectorManifest& manifest, const Directory& top, const std::string& folder)
{
    constexpr std::size_t kMostNamedJournals = 10;
    PackedJournals packed;
    for (std::size_t i = 0; i < manifest.journals.size(); ++i) {
        const std::string path = joinPath(folder, fmt::format("repair-{}.journal", i + 1));
        const std::optional<DirEntry> entry = entryOrNone(top, path);
        const Result<FileContent> content = entry ? top.open(path) : Error{};
        std::optional<Journal> journal = content ? parsePackedJournal(content.value()) : std::nullopt;

        if (journal && journal->state != ChangeRecord::State::Undone) {
            packed.changes.push_back(changeOfPacked(*std::move(journal), manifest.journals[i], entry->mtimeMs));
            packed.changes.back().doneMarks =
                packedDoneMarks(top, joinPath(folder, fmt::format("repair-{}.done", i + 1)));
        } else if (!journal && packed.unread.size() < kMostNamedJournals) {
            packed.unread.push_back(
                makeError(Errc::Malformed, TR("%1 is not a valid journal"), {arg::path(manifest.journals[i])}));
        }
    }
    std::ranges::stable_sort(packed.changes, {}, &KnownChange::startedMs);
    return packed;
}

std::vector<KnownChange> packedChangesOf(const PackedJournals& journals, const CollectorManifest& manifest,
                                         const std::string& pathOnHost)
{
    const auto resolved = manifest.resolvedLogDirs.find(pathOnHost);
    const std::string& withoutLinks = resolved == manifest.resolvedLogDirs.end() ? pathOnHost : resolved->second;

    std::vector<KnownChange> changes;
    std::ranges::copy_if(journals.changes, std::back_inserter(changes),
                         [&withoutLinks](const KnownChange& change) { return change.logDir == withoutLinks; });
    return changes;
}

} // namespace core
