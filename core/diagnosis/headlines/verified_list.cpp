// A check reports only what it objects to. So a kind of file counts as verified if the check was complete, the replica
// has such files, and no finding doubts them. A kind that the replica does not have is in neither list.

#include "core/diagnosis/headlines/verified_list.h"

#include <algorithm>

#include "core/base/release_rules.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/offsets/account_text.h"
#include "core/diagnosis/producers/snapshot_glance.h"

namespace core {

namespace {

struct VerifiedIndexKind {
    const char* subject;
    Trait family;
    std::optional<DirEntry> Segment::*file;
    std::size_t SegmentGlance::*entries;
};

constexpr auto kVerifiedIndexKinds = std::to_array<VerifiedIndexKind>({
    {TR("Offset indexes"), Trait::OffsetIndex, &Segment::index, &SegmentGlance::offsetEntries},
    {TR("Time indexes"), Trait::TimeIndex, &Segment::timeIndex, &SegmentGlance::timeEntries},
    {TR("Transaction indexes"), Trait::TxnIndex, &Segment::txnIndex, &SegmentGlance::txnEntries},
});

/// The count stands in a column of its own, so it only chooses the form of the words.
VerifiedItem verifiedItem(const char* subject, std::int64_t count, Sentence result)
{
    return {sentence(subject), count, sentence(count == 1 ? result.one : result.many)};
}

/// What a live copy or the next startup excuses is no problem, but it has not passed the check either.
VerifiedItem limitedByNotes(VerifiedItem item, Traits family, const Assessment& checked)
{
    item.hasNote = std::ranges::any_of(checked.findings, [family](const Finding& note) {
        const bool contradictsLog = note.has(Trait::DanglingEntry | Trait::BeyondLogEnd | Trait::CorruptLog);
        const bool isUsual = note.harmless || note.has(Trait::Routine | Trait::Preallocated);
        return note.has(family) && (contradictsLog || !isUsual);
    });
    if (item.hasNote) {
        item.result = sentence(TR("checked. See the notes."));
    }
    return item;
}

VerifiedItem verifiedBatches(const Assessment& checked)
{
    const Sentence allValid{TR("have a valid CRC."), TR("has a valid CRC.")};
    const Sentence outerValid{TR("have a valid CRC. Those inside compressed messages were not read."),
                              TR("has a valid CRC. Those inside the compressed message were not read.")};
    return verifiedItem(TR("Batches"), static_cast<std::int64_t>(checked.scanned.batches),
                        checked.coverage.innerCrcsUnread ? outerValid : allValid);
}

VerifiedItem verifiedOffsets(const Account& account)
{
    const char* const subject = TR("Offsets");
    const std::int64_t readable = account.count(OffsetState::Readable);
    if (readable > 0 && readable == account.end() - account.logStart() && account.possiblyDeleted.empty()) {
        const char* const whole = TR("from %1 to %2, without gaps.");
        return {sentence(subject), readable,
                sentence(whole, {account.logStart(), arg::offset(account.end().value - 1)})};
    }
    if (account.end() == Offset{}) {
        return {sentence(subject), 0, sentence(TR("The log is empty."))};
    }
    return {.subject = sentence(subject),
            .count = account.end().value,
            .result = sentence(TR("in total: %1."), {sumPhrase(account)}),
            .hasNote = std::ranges::any_of(account.ranges, [](const AccountRange& range) {
                return isLostOrNotSent(range.state) || range.isUnexplained();
            })};
}

std::optional<VerifiedItem> verifiedIndexes(const VerifiedIndexKind& kind, const PartitionDir& files,
                                            std::span<const SegmentGlance> glances)
{
    if (std::ranges::none_of(files.segments, [&kind](const Segment& each) { return (each.*kind.file).has_value(); })) {
        return std::nullopt;
    }

    std::int64_t entries = 0;
    for (const SegmentGlance& glance : glances) {
        entries += static_cast<std::int64_t>(glance.*kind.entries);
    }
    const Sentence matches{TR("entries match the log."), TR("entry matches the log.")};
    return verifiedItem(kind.subject, entries, entries > 0 ? matches : Sentence{TR("entries.")});
}

/// The check leaves out the snapshots that the next startup deletes unread. It compares the others with the log only as
/// far as that still has the producers' batches.
std::optional<VerifiedItem> verifiedSnapshots(const PartitionDir& files)
{
    const std::vector<SnapshotFile> all = snapshotsOf(files);
    const std::int64_t read = std::ranges::count_if(all, [&](const SnapshotFile& each) {
        return each.offset > files.logStart() && (&each == &all.back() || files.segment(each.offset) != nullptr);
    });
    if (read == 0) {
        return std::nullopt;
    }
    return verifiedItem(
        TR("Producer snapshots"), read,
        {TR("files are valid, and do not contradict the log."), TR("file is valid, and does not contradict the log.")});
}

std::optional<VerifiedItem> verifiedEpochs(const PartitionDir& files)
{
    if (!files.leaderEpochs || files.leaderEpochs->entries.empty()) {
        return std::nullopt;
    }
    return verifiedItem(TR("Leader epochs"), std::ssize(files.leaderEpochs->entries),
                        {TR("epochs match the batches."), TR("epoch matches the batches.")});
}

std::vector<UncheckedItem> uncheckedItems(const Assessment& checked, const Case& subject, const Broker& broker)
{
    // What the user can add gets an item of its own, and the verdict words the rest.
    std::vector<UncheckedItem> items;
    Coverage rest = checked.coverage;
    rest.uncompared = Tri::No;
    if (const std::size_t others = std::exchange(rest.otherPartitions, 0); others > 0) {
        const Sentence words{TR_N("The broker's other %n partitions"), "The broker's other partition"};
        items.push_back({.subject = {words, {}, static_cast<std::int64_t>(others)}, .isRestOfBroker = true});
    }
    const bool isAlone = subject.brokers().size() == 1;
    const bool lacksServerLog = subject.evidence().storyOf(broker.nodeId, isAlone) == nullptr;
    if (lacksServerLog && broker.peerLogDirs.empty()) {
        items.push_back({sentence(TR("The server log, and other brokers"))});
    } else if (lacksServerLog) {
        items.push_back({sentence(TR("The server log"))});
    } else if (broker.peerLogDirs.empty()) {
        items.push_back({sentence(TR("Other brokers"))});
    }
    items.push_back({sentence(TR("What consumers really received"))});
    items.push_back({sentence(TR("Disks and network"))});

    const Verdict verdict = verdictOf(checked.findings, checked.outlook, rest);
    for (const std::vector<Text>& gaps : {verdict.notChecked, verdict.scope}) {
        for (const Text& gap : gaps) {
            items.push_back({gap});
        }
    }
    return items;
}

} // namespace

std::optional<VerifiedList> verifiedListOf(const Assessment& checked, const Case& subject, const PartitionDir& files,
                                           std::span<const SegmentGlance> glances)
{
    const bool wasRead = checked.coverage.isComplete() && checked.accounts.size() == 1 && !files.segments.empty();
    if (!wasRead || checked.verdict.problem.severity) {
        return std::nullopt;
    }

    const ReplicaAccount& replica = checked.accounts.front();
    const Broker& broker = subject.brokerOf(subject.firstLogDirInView());
    VerifiedList list{.unchecked = uncheckedItems(checked, subject, broker)};

    const bool versionKnowsProducers = rulesOf(broker.settings.release).producerStates;
    const auto add = [&](const std::optional<VerifiedItem>& item, Traits family) {
        const bool wasSkipped =
            !versionKnowsProducers && family.hasAny(Trait::TxnIndex | Trait::Snapshot | Trait::LeaderEpochs);
        if (item && wasSkipped) {
            list.unchecked.push_back({item->subject});
        } else if (item) {
            list.verified.push_back(limitedByNotes(*item, family, checked));
        }
    };

    if (checked.scanned.batches > 0) {
        add(verifiedBatches(checked), Trait::CorruptLog | Trait::CorruptTail | Trait::CorruptHeader | Trait::WrongCrc);
    }
    list.verified.push_back(verifiedOffsets(replica.account));
    for (const VerifiedIndexKind& kind : kVerifiedIndexKinds) {
        add(verifiedIndexes(kind, files, glances), kind.family);
    }
    add(verifiedSnapshots(files), Trait::Snapshot);
    add(verifiedEpochs(files), Trait::LeaderEpochs);
    return list;
}

} // namespace core
