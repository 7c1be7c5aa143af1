// The part of the verdict that describes the next startup. It joins the prediction with the findings, and takes its
// headline from the first of these that applies:
//   1. The startup fails, or takes a log dir offline.
//   2. It discards records, treats a partition as stray, or puts records or itself at risk after an unclean shutdown.
//   3. It succeeds, but records are missing or problems remain.
//   4. It succeeds, or else too little was read to say so.

#include <algorithm>
#include <limits>

#include "core/base/kafka_names.h"
#include "core/diagnosis/answer_types/loss_words.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/first_minutes.h"
#include "core/diagnosis/incidents/verdict.h"
#include "core/diagnosis/offsets/affected_names.h"

namespace core {

namespace {

std::int64_t signedCount(std::uint64_t count)
{
    return static_cast<std::int64_t>(std::min<std::uint64_t>(count, std::numeric_limits<std::int64_t>::max()));
}

/// Each pattern continues "This log will load".
const char* loadsDespite(const Finding& remaining)
{
    // A partition without a leader does not hold up a broker.
    const bool ofPartition = remaining.severity == Severity::Offline && remaining.has(Trait::Topic);
    switch (ofPartition ? Severity::Degraded : remaining.severity) {
    case Severity::Fatal:
    case Severity::Offline:
        return TR("%1, but the broker may not become ready");
    case Severity::Loss:
        return TR("%1, but data is lost or at risk");
    case Severity::Wrong:
        return TR("%1, but can give wrong results");
    default:
        return TR("%1, but stay degraded");
    }
}

/// What the findings add to the prediction.
struct StartupFindings {
    bool isBrokerRunning = false;            // never for a startup that the user only assumes
    const Finding* blocking = nullptr;       // it stops the broker or takes a log dir offline
    const Finding* worstRemaining = nullptr; // of the problems that the startup does not repair
    const Finding* notice = nullptr;         // it may be about lost or skipped records, so there is no all-clear
    const Finding* doubt = nullptr;          // the node may fail for a reason that the prediction does not know
    std::int64_t remaining = 0;
    std::int64_t losses = 0;
    std::int64_t misleading = 0; // problems that still give consumers wrong results after the startup
    bool acknowledgedMissing = false;
    bool mayHaveLostEnd = false; // as when a crash has destroyed the last records
    bool unsettled = false;      // some question is open, as when segments were not sent

    void addRemaining(const Finding& finding)
    {
        ++remaining;
        if (worstRemaining == nullptr || isListedBefore(finding, *worstRemaining)) {
            worstRemaining = &finding;
        }
    }
};

class StartupSummary {
public:
    StartupSummary(const StartupFindings& found, const StartOutlook& outlook, const Coverage& coverage)
        : found_(found)
        , outlook_(outlook)
        , coverage_(coverage)
    {
    }

    NextStartup take()
    {
        out_.remaining = found_.remaining;
        out_.lostRecords = outlook_.lostRecords;
        out_.intactRecords = outlook_.intactRecords;
        out_.lostOffsets = outlook_.lostOffsets;
        out_.misleading = static_cast<std::uint64_t>(found_.misleading);
        out_.lossSentence = lossSentence();
        out_.consumersSentence = consumersSentence();

        if (outlook_.failure || found_.blocking != nullptr) {
            describeFailure();
            return std::move(out_);
        }

        if (outlook_.known) {
            out_.outcome = outlook_.clean ? Outcome::Clean : Outcome::Unclean;
        }
        out_.sentence = outcomeSentence();

        // Reading more can add findings, but cannot change a prediction that is already made.
        const bool predicted = outlook_.known && found_.doubt == nullptr && coverage_.unreadable.empty() &&
                               coverage_.depth != Depth::Glance;
        const bool isDescribed = describeLoss() || (predicted && describeRemainingProblems());
        if (!isDescribed && isCertain()) {
            describeSuccess();
        } else if (!isDescribed) {
            describeUnknown();
        }
        out_.notes = firstMinutesNotes(outlook_);
        return std::move(out_);
    }

private:
    using Outcome = NextStartup::Outcome;

    bool isCertain() const { return outlook_.known && found_.doubt == nullptr && coverage_.isComplete(); }

    void set(Rating rating, Text headline, Text brief, std::vector<Text> details)
    {
        out_.rating = rating;
        out_.headline = std::move(headline);
        out_.brief = std::move(brief);
        std::erase_if(details, [](const Text& text) { return text.empty(); });
        out_.details = std::move(details);
    }

    /// It speaks of the logs, because only the permission (permission_words.h) speaks for a broker.
    Text willLoad(const char* pattern = "%1") const
    {
        const Text start = sentence(coverage_.partitions == 1 ? TR("This log will load") : TR("These logs will load"));
        return sentence(pattern, {start});
    }

    void describeFailure()
    {
        const bool predictedAbort = outlook_.failure && outlook_.failure->effect == StartFailure::Effect::AbortStart;
        const bool foundAbort = found_.blocking != nullptr && found_.blocking->effect == BrokerEffect::WillNotStart;

        // The worse of the two gives the reason, and the prediction wins a tie.
        if (outlook_.failure && (predictedAbort || !foundAbort)) {
            out_.reason = outlook_.failure->reason;
        } else if (found_.blocking != nullptr) {
            out_.reason = found_.blocking->sentence;
        }

        if (predictedAbort || foundAbort) {
            out_.outcome = Outcome::WillNotStart;
            out_.sentence = outlook_.brokers > 1 ? sentence(TR("At least one of the %1 brokers will not start."),
                                                            {arg::count(outlook_.brokers)})
                                                 : sentence(TR("The broker will not start."));
            const char* const headline =
                outlook_.brokers > 1 ? TR("A broker will not start") : TR("The broker will not start");
            set(Rating::Blocked, sentence(headline), sentence(TR("fails")),
                {out_.reason, outlook_.incompatible.empty() ? retrySentence() : Text{}});
        } else {
            out_.outcome = Outcome::DirOffline;
            out_.sentence = sentence(TR("The log directory will go offline."));
            set(Rating::Blocked, sentence(TR("The log directory will go offline")), sentence(TR("dir offline")),
                {out_.reason});
        }
    }

    Text retrySentence() const
    {
        if (!outlook_.retry) {
            return {};
        }
        if (outlook_.retry != StartPrediction::Outcome::Started) {
            return sentence(TR("A second startup fails too."));
        }
        if (coverage_.partitions > 1) {
            return {}; // it recovers the other partitions too, which is not predicted
        }
        if (outlook_.retryLostRecords > 0) {
            return {{TR_N("A second startup loses %n records."), "A second startup loses %n record."},
                    {},
                    signedCount(outlook_.retryLostRecords)};
        }
        return sentence(TR("A second startup loads this partition."));
    }

    /// Returns whether there is a loss or a risk to describe.
    bool describeLoss()
    {
        if (const std::int64_t records = signedCount(outlook_.lostRecords); records > 0) {
            set(Rating::Loss, sentence(TR("%1, but startup will discard %2"), {willLoad(), discarded(records)}),
                sentence(TR("loses %1"), {briefCount(records)}), {truncationSentence(), out_.lossSentence});
        } else if (!outlook_.stray.empty()) {
            set(Rating::Loss, willLoad(TR("%1, but a partition is treated as stray")), sentence(TR("marked stray")),
                {outlook_.stray});
        } else if (!outlook_.possibleFailure.empty()) {
            set(Rating::Blocked, sentence(TR("Startup can fail after an unclean shutdown")), sentence(TR("can fail")),
                {outlook_.possibleFailure, out_.sentence});
        } else if (const std::int64_t risked = signedCount(outlook_.recordsAtRisk); risked > 0) {
            set(Rating::Loss, sentence(TR("Startup can discard %1"), {discarded(risked)}),
                sentence(TR("can lose %1"), {briefCount(risked)}), {out_.lossSentence, out_.sentence});
        }
        return !out_.headline.empty();
    }

    TextArg discarded(std::int64_t records) const
    {
        return arg::text(recordsPhrase(RecordCount::ofOffsets(records, !outlook_.isUpperBound())));
    }

    TextArg briefCount(std::int64_t records) const
    {
        const TextArg count = arg::count(records);
        return outlook_.isUpperBound() ? arg::text(sentence(TR("up to %1"), {count})) : count;
    }

    /// Returns whether records are missing or a problem outlasts the startup.
    bool describeRemainingProblems()
    {
        if (found_.acknowledgedMissing) {
            set(Rating::Loss, willLoad(TR("%1, but records are missing")), sentence(TR("records missing")),
                {truncationSentence(), sentence(TR("Acknowledged records are missing or corrupt."))});
        } else if (const Finding* const worst = found_.worstRemaining) {
            set(std::max(Rating::Loss, ratingOf(worst->severity)), willLoad(loadsDespite(*worst)),
                sentence(TR("problem remains")), {worst->broker, truncationSentence()});
        }
        return !out_.headline.empty();
    }

    Text noLossSentence() const
    {
        return sentence(found_.remaining > 0 || found_.notice != nullptr || outlook_.failure ||
                                (found_.mayHaveLostEnd && !outlook_.clean)
                            ? TR("The next startup discards no records.")
                            : TR("No data is lost."));
    }

    void describeSuccess()
    {
        set(Rating::Healthy, willLoad(), sentence(TR("starts")), {noLossSentence()});
        if (outlook_.lostBytes > 0) {
            out_.brief = sentence(TR("truncates tail"));
            out_.details = {truncationSentence(), sentence(TR("The removed bytes hold no complete batch."))};
        } else if (outlook_.rebuiltSegments > 0) {
            if (outlook_.clean) {
                out_.brief = sentence(TR("rebuilds indexes"));
            }
            out_.details.push_back(
                {{TR_N("The indexes of %n segments are rebuilt."), "The indexes of %n segment are rebuilt."},
                 {},
                 signedCount(outlook_.rebuiltSegments)});
        }
    }

    void describeUnknown()
    {
        const Text brief = sentence(TR("unknown"));
        if (coverage_.progress == Coverage::Progress::Reading) {
            set(Rating::Unknown, sentence(TR("The next startup is not known yet")), brief, {});
        } else {
            set(Rating::Unknown, sentence(TR("The next startup is unknown")), brief, {out_.sentence});
        }
    }

    Text outcomeSentence() const
    {
        if (found_.doubt != nullptr) {
            return found_.doubt->sentence;
        }
        if (!coverage_.isComplete()) {
            return sentence(TR("The result of the next startup is unknown because the check is incomplete."));
        }
        // The files of a running broker look like those of a crash, but its shutdown is yet to come.
        if (found_.isBrokerRunning) {
            return sentence(outlook_.brokers > 1 ? TR("At least one of the brokers is running.")
                                                 : TR("The broker is running."));
        }
        if (!outlook_.known) {
            return sentence(TR("Without the log directory's top-level files, Seglens cannot tell "
                               "whether the next startup runs log recovery."));
        }
        if (found_.worstRemaining != nullptr && isAtLeast(found_.worstRemaining->severity, Severity::Offline)) {
            return sentence(TR("The logs can be loaded, but the broker may still not become ready."));
        }

        if (outlook_.brokers > 1) {
            return sentence(coverage_.metadataUnread
                                ? TR("Each of the %1 brokers will start if its KRaft metadata is intact.")
                                : TR("Each of the %1 brokers will start."),
                            {arg::count(outlook_.brokers)});
        }

        if (coverage_.otherPartitions > 0) {
            return willLoad(outlook_.clean ? TR("%1 without log recovery, because the last shutdown was clean.")
                                           : TR("%1 with log recovery, because the last shutdown was unclean."));
        }

        const char* starts = TR("The broker will start.");
        if (coverage_.metadataUnread) {
            starts = TR("The broker will start if its KRaft metadata is intact.");
        }
        return sentence(outlook_.clean ? TR("%1 It skips log recovery because the last shutdown was clean.")
                                       : TR("%1 It runs log recovery because the last shutdown was unclean."),
                        {sentence(starts)});
    }

    Text truncationSentence() const
    {
        if (!outlook_.firstLoss) {
            return {};
        }
        const StartLoss::Part& part = *outlook_.firstLoss;
        if (coverage_.partitions > 1) {
            return sentence(TR("The first affected partition is %1."), {arg::path(outlook_.firstLossDir)});
        }
        return sentence(part.deleted ? TR("Segments are deleted, starting with segment %1.")
                                     : TR("Segment %1 is truncated at position %2."),
                        {part.segment, arg::byte(signedCount(part.from))});
    }

    Text lossSentence() const
    {
        if (outlook_.lostRecords > 0) {
            return sentence(
                TR("Startup discards %1 (%2 intact on disk)."),
                {discarded(signedCount(outlook_.lostRecords)), arg::count(signedCount(outlook_.intactRecords))});
        }
        if (!outlook_.stray.empty()) {
            return sentence(TR("The broker no longer serves the partitions that it treats as stray."));
        }
        if (outlook_.recordsAtRisk > 0) {
            return sentence(TR("After an unclean shutdown, log recovery can discard %1."),
                            {discarded(signedCount(outlook_.recordsAtRisk))});
        }

        // The startup itself discards nothing.
        if (found_.losses > 0) {
            return {{TR_N("%n findings report data that is lost or at risk."),
                     "%n finding reports data that is lost or at risk."},
                    {},
                    found_.losses};
        }
        if (!coverage_.isComplete() || found_.unsettled) {
            return sentence(coverage_.singleFiles
                                ? TR("Individual files cannot show whether the partition has lost data.")
                                : TR("Data loss cannot be ruled out."));
        }
        return noLossSentence();
    }

    Text consumersSentence() const
    {
        if (found_.misleading > 0) {
            return {
                {TR_N("%n problems can cause errors or wrong results for consumers, and startup does not repair them."),
                 "%n problem can cause errors or wrong results for consumers, and startup does not repair it."},
                {},
                found_.misleading};
        }

        if (outlook_.failure) {
            return sentence(TR("Consumers cannot read from a log directory that fails to load."));
        }
        if (found_.acknowledgedMissing || outlook_.lostRecords > 0) {
            return sentence(TR("Consumers cannot read the missing records from this replica."));
        }

        if (const Finding* const open = found_.worstRemaining != nullptr ? found_.worstRemaining : found_.notice) {
            return open->sentence;
        }
        if (!coverage_.isComplete()) {
            return sentence(TR("The effect on consumers is unknown because the check is incomplete."));
        }
        return sentence(TR("No finding affects what consumers read after startup."));
    }

    const StartupFindings& found_;
    const StartOutlook& outlook_;
    const Coverage& coverage_;
    NextStartup out_;
};

} // namespace

NextStartup nextStartupOf(std::span<const Finding> findings, const StartOutlook& outlook, const Coverage& coverage,
                          const Finding* notice)
{
    StartupFindings found{.notice = notice};
    found.isBrokerRunning = coverage.live;
    found.acknowledgedMissing = std::ranges::any_of(findings, provesMissingRecords);
    Rating worst = Rating::Healthy;
    for (const Finding& finding : findings) {
        worst = std::min(worst, ratingOf(finding.severity));
        found.unsettled |= finding.has(Trait::Unsettled) && !isProblem(finding);
        // A failure that only a server log shows may be over by now.
        const bool blocks = !finding.harmless && !finding.has(Trait::Logged) && stopsStartup(finding.effect);
        if (blocks && (found.blocking == nullptr || finding.effect < found.blocking->effect)) {
            found.blocking = &finding;
        }
        if (finding.has(Trait::Unsettled) && finding.has(Trait::BeyondPrediction)) {
            found.doubt = &finding;
        }

        if (!isProblem(finding)) {
            continue;
        }
        if (finding.effect != BrokerEffect::Repairs) {
            found.addRemaining(finding);
        }
        const bool unchanged =
            finding.effect == BrokerEffect::DoesNotNotice || finding.effect == BrokerEffect::LeavesIt;
        found.misleading += unchanged && finding.severity == Severity::Wrong ? 1 : 0;
        found.mayHaveLostEnd |= isAmong(finding.id, kUnreadableLogEnd) || finding.has(Trait::CorruptTail) ||
                                (finding.has(Trait::DanglingEntry) && finding.has(Trait::MisplacesLogEnd));
        found.losses += finding.severity == Severity::Loss ? 1 : 0;
    }

    NextStartup startup = StartupSummary(found, outlook, coverage).take();
    // What can only happen after an unclean shutdown is no worse than its cause. While reading, that is yet to come.
    if (coverage.progress != Coverage::Progress::Reading) {
        startup.rating = std::max(startup.rating, worst);
    }
    return startup;
}

NextStartup whatIfStartup(std::span<const Finding> findings, const PredictedStart& start,
                          std::optional<Offset> highWatermark, const Coverage& coverage)
{
    const StartOutlook outlook = startOutlook(start, highWatermark);
    StartupFindings found;
    found.acknowledgedMissing = outlook.belowHighWatermark || std::ranges::any_of(findings, [](const Finding& finding) {
                                    return provesMissingRecords(finding) && finding.has(Trait::MissingRecords);
                                });

    // The findings were made for the real startup. Those that this one repairs or makes irrelevant do not remain.
    const auto isTouched = touchedBy(start);
    for (const Finding& finding : findings) {
        const bool isOfRoot = finding.dir.empty();
        const bool isOfIgnoredCleanShutdown = finding.file == kCleanShutdownFile && !start.clean();
        const bool gone =
            isOfRoot ? finding.effect == BrokerEffect::Repairs || isOfIgnoredCleanShutdown : isTouched(finding);
        if (isProblem(finding) && !gone && !finding.has(Trait::OfOneStartup)) {
            found.addRemaining(finding);
        }
    }
    return StartupSummary(found, outlook, coverage).take();
}

} // namespace core
