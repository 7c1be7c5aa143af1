// A change is an earlier repair, which the case (`subject`, everything that the user gave) knows from its journal. A
// change without a journal is only planned, and the check then simulates its result. The offsets that a repair listed
// as lost are "announced" or "given up". A problem that is only about those becomes a note, so that the user is not
// sent to repair the same gap again.
//
// A finding's `evidence` has its values by name, and `cost.records` is what a startup discards because of it. A
// LogMatch is all occurrences of one message in a server log, and `last` the latest of them.

#include "core/diagnosis/brokers/history_check.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/broker/startup/start_identity.h"
#include "core/case/case_evidence.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/log/gap_findings.h"
#include "core/diagnosis/offsets/gap_causes.h"
#include "core/io/path_status.h"

namespace core {

namespace {

bool isFinished(const KnownChange& change)
{
    return change.state == KnownChange::State::Finished;
}

/// Holds the findings that follow from a gap, and those about the end of a log, against what repairs gave up.
bool isAboutGivenUpOffsets(const Finding& finding, const Case& subject)
{
    const GivenUp givenUp = givenUpIn(subject, finding.logDir, lastName(finding.partition()));
    const auto number = [&finding](std::string_view key) -> std::optional<std::int64_t> {
        const std::optional<TextArg> value = finding.evidence.find(key);
        return value ? std::optional(value->number) : std::nullopt;
    };

    // A gap. A finding with "missingInAll" may stand for more gaps than the one that it names.
    if (const std::optional<OffsetSpan> gap = missingOffsetsOf(finding)) {
        return !number("missingInAll") && givenUp.covers(*gap);
    }

    // A gap in a producer's sequence numbers.
    if (const auto at = number("offset"), records = number("missingRecords"); at && records) {
        // It is explained if at least that many offsets before the batch were given up.
        return *records > 0 && *records <= givenUp.offsets.from({}).below({*at}).size();
    }

    // New records take the offsets of a lost end again, so it is history only until the broker runs.
    // `shown` is how far other files show that the log once reached.
    const std::optional<std::int64_t> end = number("logEnd");
    const std::optional<std::int64_t> shown =
        end && number("missingOffsets") ? *end + *number("missingOffsets") : number("highWatermark");
    return givenUp.fresh && end && shown && !finding.has(Trait::Replicas) && givenUp.covers({{*end}, {*shown}});
}

/// A log has no time zone, so its times decide only with the help of the files.
bool wasLoggedBefore(const LogMatch& match, const Case& subject, std::size_t logDir, const KnownChange& change)
{
    constexpr std::int64_t kHourMs = 3'600'000;
    constexpr std::int64_t kMostBehindUtcMs = 12 * kHourMs;
    constexpr std::int64_t kMostAheadOfUtcMs = 14 * kHourMs;
    const std::int64_t time = match.last.at.time;
    const std::map<std::string, std::int64_t>& modified = subject.evidence().modifiedMs;
    const auto file = modified.find(match.last.source);

    // A broker fails on the mark of a change while that is unfinished.
    const std::int64_t changedMs =
        match.message == &logMessage("unfinished-repair") ? change.endedMs : change.startedMs;
    const bool fileIsOlder =
        file != modified.end() && file->second <= changedMs && time <= changedMs + kMostAheadOfUtcMs;
    if (change.journal.empty() || fileIsOlder) {
        return true;
    }
    if (time <= 0 || time > changedMs) {
        return false;
    }

    // The line seems older. That is certain if no time zone can undo it, or if the broker has not run since the change.
    const bool ofEarlierRun = match.role == MessageRole::EndedEarlierRun;
    return time + kMostBehindUtcMs <= changedMs || ofEarlierRun || !hasRunSinceChanges(subject, logDir);
}

FindingDraft draftOfUnfinished(const KnownChange& change, bool isMarked)
{
    FindingDraft finding("change-interrupted", Severity::Degraded);
    finding.fact("journal", escapeName(change.journal)).fact("verb", escapeName(change.verb));
    finding.fact("started", change.startedMs);

    const bool isOvertaken = !change.canResume && !change.canUndo; // the files have changed since the interruption
    if (change.isPacked) {
        finding.variant("packed");
    } else if (isOvertaken && isMarked) {
        finding.variant("overtaken").variant("still-marked");
    } else if (isOvertaken) {
        finding.variant("overtaken").severity = Severity::Info;
    } else if (change.state == KnownChange::State::UndoInterrupted) {
        finding.variant("undoing");
    } else if (!change.canResume || !change.canUndo) {
        finding.variant(change.canUndo ? "only-undo" : "only-resume");
    }
    return finding;
}

/// For a mark whose journal the case does not have. The line can come from anywhere, so a step names the journal only
/// if that is an unfinished one of this very log dir, in another backup folder.
FindingDraft draftOfMark(const std::string& journal, const Directory& logDir)
{
    const std::optional<std::string> path = logDir.diskPath() ? realPath(*logDir.diskPath()) : std::nullopt;
    if (path && isOfKind(journal, PathKind::File)) {
        for (const KnownChange& change : knownChanges({*path}, parentPath(parentPath(journal)), {})) {
            if (change.journal == journal && !isFinished(change)) {
                return draftOfUnfinished(change, /*isMarked=*/true);
            }
        }
    }

    FindingDraft finding("change-interrupted", Severity::Degraded);
    finding.fact("journal", journal).variant("no-journal");
    return finding;
}

std::optional<StartFailure> failureByMark(const Case& subject, std::size_t logDir, const StartIdentity& own)
{
    const Broker& broker = subject.brokerOf(logDir);
    std::vector<StartIdentity> others;
    for (const std::size_t other : broker.logDirs) {
        if (other != logDir) {
            others.push_back(identityOf(*subject.logDirs()[other].directory, broker.settings.release));
        }
    }
    return unfinishedChangeFailure(own, others, rulesOf(broker.settings.release));
}

std::vector<FindingDraft> draftsOfUnfinishedIn(const Case& subject, std::size_t index)
{
    const CaseLogDir& logDir = subject.logDirs()[index];
    const StartIdentity identity = logDir.isInView() && logDir.directory->hasRootFiles()
                                       ? identityOf(*logDir.directory, subject.brokerOf(index).settings.release)
                                       : StartIdentity();
    const std::optional<std::string>& marked = identity.unfinishedJournal;

    std::vector<FindingDraft> drafts;
    bool isMarkExplained = false;
    for (const KnownChange& change : logDir.changes) {
        if (isFinished(change)) {
            continue;
        }
        // A backup folder can have been moved since, so a change that can still be ended is taken to own the mark.
        const bool isNamed = marked && lastName(parentPath(*marked)) == lastName(parentPath(change.journal));
        const bool ownsMark = marked && (isNamed || change.canResume || change.canUndo);
        isMarkExplained = isMarkExplained || ownsMark;
        drafts.push_back(draftOfUnfinished(change, ownsMark));
    }
    if (marked && !isMarkExplained) {
        drafts.push_back(draftOfMark(*marked, *logDir.directory));
    }

    const std::optional<StartFailure> failure = marked ? failureByMark(subject, index, identity) : std::nullopt;
    for (FindingDraft& finding : drafts) {
        if (failure && finding.severity != Severity::Info) {
            const bool aborts = failure->effect == StartFailure::Effect::AbortStart;
            finding.effect = aborts ? BrokerEffect::WillNotStart : BrokerEffect::DirOffline;
            finding.severity = aborts ? Severity::Fatal : Severity::Offline;
            finding.broker = failure->reason;
        }
    }
    return drafts;
}

} // namespace

std::vector<Finding> checkChanges(const Case& subject)
{
    std::vector<Finding> found;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        for (FindingDraft& finding : draftsOfUnfinishedIn(subject, i)) {
            finding.logDir = static_cast<std::uint32_t>(i);
            found.push_back(std::move(finding).finish());
        }
    }
    return found;
}

void noteAnnouncedGap(Finding& finding, const Case& subject)
{
    const auto hasChanges = [](const CaseLogDir& each) { return !each.changes.empty(); };
    // What another replica can still supply, or a start would discard, is no history.
    if (!isProblem(finding) || finding.partition().empty() || finding.repair.verb == RepairVerb::Restore ||
        finding.cost.records > 0 || finding.has(Trait::CorruptLog | Trait::Topic | Trait::LostMarker) ||
        std::ranges::none_of(subject.logDirs(), hasChanges) || !isAboutGivenUpOffsets(finding, subject)) {
        return;
    }
    finding = expectedAfterRepair(std::move(finding));
}

bool precedesRepair(const LogMatch& match, const Broker* broker, const Case& subject)
{
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        for (const KnownChange& change : subject.logDirs()[i].changes) {
            const auto wasChanged = [&change](const LogPlace& place) {
                // A packed journal speaks only for the partitions in which it lists a gap.
                if (change.isPacked) {
                    return std::ranges::count(change.gaps, place.dir, &LostRange::dir) > 0;
                }
                return std::ranges::binary_search(change.dirs, place.dir);
            };
            const bool concerned = (&subject.brokerOf(i) == broker && !change.isPacked) ||
                                   (!match.places.empty() && std::ranges::all_of(match.places, wasChanged));
            if (isFinished(change) && concerned && wasLoggedBefore(match, subject, i, change)) {
                return true;
            }
        }
    }
    return false;
}

} // namespace core
