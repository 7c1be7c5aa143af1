#include "core/diagnosis/catalogue/manual_fixes.h"

#include <algorithm>
#include <array>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/named_facts.h"
#include "core/diagnosis/catalogue/stored_wording.h"

namespace core {

namespace {

/// The fix of the row says that there is nothing to do, and no variant has another.
constexpr FindingSet kAlwaysEndsByItself{.ids = "ck-hw-zero"};

/// The fix of the row itself says that there is nothing to do. That of a variant may not.
constexpr FindingSet kEndsByItself{.ids = "replica-absent"};

/// The broker does not start before these are fixed, and the user has all that the fix takes.
constexpr FindingSet kMustBeFixedByHand{.ids = "dir-duplicate-partition dir-copied-partition dir-foreign-name "
                                               "dir-unknown-to-version meta-mismatch meta-dup-dirid meta-invalid "
                                               "meta-missing kraft-file-corrupt kraft-voters-changed"};

constexpr FindingSet kMayFindCompressedLogs{.ids = "seg-compressed dir-empty"};

/// These take a backup, another replica or a decision about which records to keep.
constexpr FindingSet kMayBeFixedByHand{
    .traits = Trait::MissingRecords,
    .ids = "replica-absent dir-empty dir-stray tmp-swap fs-nfs-leftover log-wrong-segment-name epoch-backwards "
           "batch-offset-below-base batch-overlaps-next-segment txn-marker-undecodable txn-nontransactional-inside "
           "kraft-log-missing kraft-duplicate-topic kraft-topics-lost"};

/// The messages of a server log whose fix moves or edits files. The log may be older than the files.
constexpr std::array<std::string_view, 9> kMessagesFixedInFiles{
    "corrupt-bootstrap-checkpoint", "corrupt-quorum-state", "disk-error",
    "duplicate-partition",          "file-name-too-long",   "invalid-directory-name",
    "malformed-meta-properties",    "removed-below-tmp",    "unsupported-file-system"};

} // namespace

bool needsNoAction(const Finding& finding)
{
    // The result of a host can come from another version of Seglens, which words the same fix differently.
    if (isAmong(finding.id, kAlwaysEndsByItself) && finding.fixVariant == 0) {
        return true;
    }
    // A finding from a host's result does not tell its variant, so the fix is recognised by its sentence.
    return isAmong(finding.id, kEndsByItself) && isStoredFixByFetching(english(finding.repair.how));
}

bool requiresChangeByHand(const Finding& finding)
{
    // Any repair would take records that are only compressed for lost.
    if (isAmong(finding.id, kMayFindCompressedLogs) && areRecordsInCompressedFiles(finding)) {
        return true;
    }
    const bool stopsBroker = isAtLeast(finding.severity, Severity::Offline);
    return stopsBroker && !finding.inferred && isAmong(finding.id, kMustBeFixedByHand);
}

bool suggestsChangeByHand(const Finding& finding)
{
    if (finding.has(Trait::Logged)) {
        const std::optional<TextArg> message = finding.evidence.find("message");
        return message && std::ranges::count(kMessagesFixedInFiles, message->text) > 0;
    }
    const bool isListed = isAmong(finding.id, kMustBeFixedByHand) || isAmong(finding.id, kMayBeFixedByHand);
    return isListed && !needsNoAction(finding);
}

} // namespace core
