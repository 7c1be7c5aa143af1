// Someone who copies a broker's files often leaves out a whole kind, such as all .index files. Each partition would
// then get a problem that the broker does not have. The check passes its findings through here: explain() says which to
// drop because the files were provably "not sent", and giveBothReadings() rewords those where that cannot be told.
//
// The case is everything that the user gave. A file list is a listing of the broker's real files that came with the
// copy. Root files are those directly in a log dir, and a finding's `cause` is the sentence with its likely reason.

#include "core/diagnosis/check_log_dir/left_out_kinds.h"

#include <algorithm>
#include <array>

#include "core/case/unsent_files.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/diagnosis/incidents/incident.h"

namespace core {

namespace {

/// A kind of file, and the findings that its absence causes.
struct MissedKind {
    FileKind kind;
    FindingSet findings;
};

constexpr auto kMissedKinds = std::to_array<MissedKind>({
    {FileKind::OffsetIndex, {.ids = "idx-missing copy-without-indexes"}},
    {FileKind::TimeIndex, {.ids = "tidx-missing"}},
    {FileKind::TxnIndex, {.ids = "xidx-missing-entry"}},
    {FileKind::ProducerSnapshot, {.ids = "psnap-none-clean"}},
    {FileKind::LeaderEpochCheckpoint, {.ids = "lepoch-missing-or-empty"}},
    {FileKind::PartitionMetadata, {.ids = "pmeta-missing"}},
    {FileKind::MetaProperties, {.ids = "meta-missing"}},
    {FileKind::ReplicationCheckpoint, {.ids = "ck-hw-zero"}},
});

/// Returns null unless the finding is a problem that the absence of a kind of file causes.
const MissedKind* kindMissedBy(const Finding& finding)
{
    const auto* const missed = std::ranges::find_if(
        kMissedKinds, [&finding](const MissedKind& each) { return isAmong(finding.id, each.findings); });
    return missed != kMissedKinds.end() && isProblem(finding) ? missed : nullptr;
}

/// A single partition says nothing about how a copy was made, so the broker must have several.
bool isAbsentFromAllPartitions(const Case& subject, const Broker& broker, FileKind kind)
{
    const auto isOfKind = [kind](const DirEntry& file) { return parseFileName(file.name).kind == kind; };
    std::size_t partitions = 0;
    for (const std::shared_ptr<const Directory>& directory : subject.directoriesOf(broker.logDirs)) {
        const Result<LogDirListing> listing = listLogDir(*directory);
        if (!listing) {
            return false;
        }
        for (const std::string& dir : listing.value().partitionDirs) {
            const Result<std::vector<DirEntry>> files = directory->names(dir);
            if (!files || std::ranges::any_of(files.value(), isOfKind)) {
                return false;
            }
            ++partitions;
        }
    }
    return partitions > 1;
}

} // namespace

FindingSet findingsOfAbsent(FileKind kind)
{
    const auto* const missed = std::ranges::find(kMissedKinds, kind, &MissedKind::kind);
    return missed != kMissedKinds.end() ? missed->findings : FindingSet{};
}

bool LeftOutKinds::explain(const Finding& finding, std::size_t logDir, const FindingSink& sink)
{
    const MissedKind* const missed = kindMissedBy(finding);
    if (missed == nullptr || !isKindNotSent(case_, logDir, finding.partition(), missed->kind)) {
        return false;
    }
    places_.emplace(logDir, finding.dir);

    if (noted_.insert(missed->kind).second) {
        FindingDraft note = draftOfLogDir("files-not-sent", Severity::Info, {}, {});
        note.fact("kind", std::string(kindName(missed->kind)));
        if (hasFileList(case_, logDir)) {
            note.variant("listed");
        }
        sink(std::move(note).finish());
    }
    return true;
}

void LeftOutKinds::giveBothReadings(Finding& finding, std::size_t logDir)
{
    const MissedKind* const missed = kindMissedBy(finding);
    if (missed == nullptr || isRootFile(missed->kind)) { // the causes for root files have both readings anyway
        return;
    }

    const auto [absent, isNew] = absentThroughout_.try_emplace(missed->kind, false);
    if (isNew) {
        // A held lock shows that the folder is no copy, and a file list that the broker lacks the files too.
        const Broker& broker = case_.brokerOf(logDir);
        const bool mayBeFilteredCopy =
            case_.logDirs()[logDir].directory->diskPath() && !broker.running && !hasFileList(case_, logDir);
        absent->second = mayBeFilteredCopy && isAbsentFromAllPartitions(case_, broker, missed->kind);
    }
    if (absent->second) {
        finding.cause = sentence(TR("All such files were deleted, or left out of a copy."));
    }
}

} // namespace core
