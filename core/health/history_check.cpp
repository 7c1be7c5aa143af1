#include "core/health/history_check.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/evidence/case_evidence.h"
#include "core/health/catalogue/finding_draft.h"
#include "core/health/incident.h"
#include "core/health/replicas/offset_set.h"

namespace core {

namespace {

bool isFinished(const KnownChange& change)
{
    return change.state == KnownChange::State::Finished;
}

/// A broker that gets as far as loading its logs writes its root files.
bool hasRunSince(const Case& subject, std::size_t logDir, const KnownChange& change)
{
    if (change.journal.empty()) {
        return false;
    }
    const Result<std::shared_ptr<const RootState>> root = readRoot(*subject.logDirs()[logDir].directory);
    // Later changes write them too.
    const std::int64_t endedMs = std::ranges::max(subject.logDirs()[logDir].changes, {}, &KnownChange::endedMs).endedMs;
    return subject.brokerOf(logDir).running || !root ||
           std::ranges::any_of(root.value()->files,
                               [&](const NamedFile& file) { return file.entry.mtimeMs > endedMs; });
}

/// The offsets of one partition that finished changes gave up, on any broker of its cluster: a gap is replicated.
class AnnouncedGaps {
public:
    AnnouncedGaps(const Case& subject, const Finding& finding)
    {
        const std::string dir = lastName(finding.partition());
        const Broker& own = subject.brokerOf(finding.logDir);
        std::vector<OffsetSpan> ranges;
        for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
            const bool related =
                i == finding.logDir || (!own.clusterId.empty() && subject.brokerOf(i).clusterId == own.clusterId);
            for (const KnownChange& change : subject.logDirs()[i].changes) {
                const std::size_t before = ranges.size();
                for (const LostRange& gap : change.gaps) {
                    if (related && isFinished(change) && gap.dir == dir && gap.from < gap.to) {
                        ranges.push_back({gap.from, gap.to});
                    }
                }
                if (ranges.size() > before && i == finding.logDir) {
                    fresh_ = !hasRunSince(subject, i, change);
                }
            }
        }
        gaps_ = OffsetSet(std::move(ranges));
    }

    bool explain(const Finding& finding) const
    {
        const auto number = [&finding](std::string_view key) -> std::optional<std::int64_t> {
            const std::optional<TextArg> value = finding.evidence.find(key);
            return value ? std::optional(value->number) : std::nullopt;
        };
        if (const auto first = number("firstMissing"), last = number("lastMissing"); first && last) {
            return has(Offset{*first}, Offset{*last} + 1) &&
                   (finding.count == 1 || !number("missingInAll") || haveAllOf(finding, *number("missingInAll")));
        }
        if (const auto at = number("offset"), records = number("missingRecords"); at && records) { // of a producer
            return *records > 0 && *records <= sizeWithin(Offset{0}, Offset{*at});
        }
        // New records take the offsets of a lost end again, so it is history only until the broker runs.
        const std::optional<std::int64_t> end = number("logEnd");
        const std::optional<std::int64_t> shown =
            end && number("missingOffsets") ? *end + *number("missingOffsets") : number("highWatermark");
        return fresh_ && end && shown && !finding.has(Trait::Replicas) && has(Offset{*end}, Offset{*shown});
    }

private:
    /// Once the broker has run, it may have written new records there, so only the same gap counts.
    bool has(Offset from, Offset to) const
    {
        return std::ranges::any_of(gaps_.spans(), [&](const OffsetSpan& gap) {
            return fresh_ ? gap.from <= from && to <= gap.to : gap.from == from && gap.to == to;
        });
    }

    std::int64_t sizeWithin(Offset from, Offset to) const { return gaps_.from(from).below(to).size(); }

    /// Several gaps of one segment are one finding. Its places are the batches behind them.
    bool haveAllOf(const Finding& finding, std::int64_t missing) const
    {
        const auto followsGap = [this](const FindingPlace& place) {
            return place.offset && sizeWithin(*place.offset + -1, *place.offset) == 1;
        };
        if (finding.places.empty() || !std::ranges::all_of(finding.places, followsGap)) {
            return false;
        }
        const Offset end =
            finding.places.size() < finding.count ? gaps_.spans().back().to : *finding.places.back().offset;
        return missing <= sizeWithin(finding.segment.value_or(Offset{0}), end);
    }

    OffsetSet gaps_;
    bool fresh_ = false; // the finding's own broker has not run since it was changed
};

/// A log has no time zone, so its times decide only with the help of the files.
bool wasLoggedBefore(const LogMatch& match, const Case& subject, std::size_t logDir, const KnownChange& change)
{
    constexpr std::int64_t kHourMs = 3'600'000;
    constexpr std::int64_t kMostBehindUtcMs = 12 * kHourMs;
    constexpr std::int64_t kMostAheadOfUtcMs = 14 * kHourMs;
    const std::int64_t time = match.last.at.time;
    const std::map<std::string, std::int64_t>& modified = subject.evidence().modifiedMs;
    const auto file = modified.find(match.last.source);
    if (change.journal.empty() ||
        (file != modified.end() && file->second <= change.startedMs && time <= change.startedMs + kMostAheadOfUtcMs)) {
        return true;
    }
    if (time <= 0 || time > change.startedMs) {
        return false;
    }
    const bool ofEarlierRun = match.standing == Standing::EndedEarlierRun;
    return time + kMostBehindUtcMs <= change.startedMs || ofEarlierRun || !hasRunSince(subject, logDir, change);
}

} // namespace

std::vector<Finding> checkChanges(const Case& subject)
{
    std::vector<Finding> found;
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        for (const KnownChange& change : subject.logDirs()[i].changes) {
            if (isFinished(change)) {
                continue;
            }
            FindingDraft finding("change-interrupted", Severity::Degraded);
            finding.logDir = static_cast<std::uint32_t>(i);
            finding.fact("journal", escapeName(change.journal)).fact("verb", escapeName(change.verb));
            finding.fact("started", change.startedMs);
            if (!change.canResume && !change.canUndo) {
                finding.variant("overtaken").severity = Severity::Info;
            } else if (change.state == KnownChange::State::UndoInterrupted) {
                finding.variant("undoing");
            } else if (!change.canResume || !change.canUndo) {
                finding.variant(change.canUndo ? "only-undo" : "only-resume");
            }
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
        std::ranges::none_of(subject.logDirs(), hasChanges) || !AnnouncedGaps(subject, finding).explain(finding)) {
        return;
    }
    static constexpr FindingText kAnnounced{
        .cause = CORE_TEXT("core", "A repair removed these offsets. seglens history lists it."),
        .fix = {.how = CORE_TEXT("core", "Nothing to do.")},
        .confirm = {""}};
    FindingDraft draft(std::move(finding));
    draft.advise(kAnnounced).severity = Severity::Info;
    finding = std::move(draft).finish();
    finding.titleFrom = nullptr;
    finding.sentence = sentence(CORE_TEXT("core", "Expected after the repair. %1"), {arg::text(finding.sentence)});
}

bool precedesRepair(const LogMatch& match, const Broker* broker, const Case& subject)
{
    for (std::size_t i = 0; i < subject.logDirs().size(); ++i) {
        for (const KnownChange& change : subject.logDirs()[i].changes) {
            const auto wasChanged = [&change](const LogPlace& place) {
                return std::ranges::binary_search(change.dirs, place.dir);
            };
            const bool concerned = &subject.brokerOf(i) == broker ||
                                   (!match.places.empty() && std::ranges::all_of(match.places, wasChanged));
            if (isFinished(change) && concerned && wasLoggedBefore(match, subject, i, change)) {
                return true;
            }
        }
    }
    return false;
}

} // namespace core
