#include "core/diagnosis/headlines/mark_assumptions.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/configured_path.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/copy_rows.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

/// The versions, newest first, that a broker is likely to run if its files do not tell.
constexpr Release kLikelyOlderReleases[] = {{3, 9, 2}, {3, 6, 2}, {3, 2, 3}, {2, 8, 2}};
/// Each try simulates a startup, and one fault can hit every partition. Further ones get the answer of their kind.
constexpr int kMostFailuresTried = 5;

bool comparesTwoLogDirs(const Finding& finding)
{
    // The other variant of meta-mismatch compares a log dir with the settings.
    return isAmong(finding.id, kBetweenLogDirs) && finding.sentence.args.find("other");
}

bool isAboutAbsentFile(const Finding& finding)
{
    return isAmong(finding.id, kAbsentSmallFile) || isAmong(finding.id, kLogFileIsGone) ||
           isAmong(finding.id, kGroupBeyondEnd);
}

bool hasVariantToConfirm(const Finding& finding, std::string_view variant)
{
    return finding.inferred && finding.confirmFrom != nullptr && finding.confirmFrom->variant == variant;
}

bool isVersionAssumed(const Broker& broker)
{
    const bool isStated =
        broker.settings.isReleaseGiven() || broker.settings.releaseSource == SettingSource::BrokerFile;
    return !isStated && !(broker.writer && broker.writer->exact);
}

/// Nothing if the files cannot be read.
std::optional<bool> failsToLoad(const Finding& finding, const Case& subject, Release release, const RunContext& context)
{
    StartOptions options = subject.startOptions(finding.logDir);
    options.settings.release = release;
    options.onlyDir = lastName(finding.dir); // empty for the root files, and then it matches no partition
    options.checksNode = finding.dir.empty();
    options.checksFormats = true;
    options.keepsFiles = options.predictsNext = false;
    const Result<StartPrediction> prediction =
        predictStart(subject.logDirs()[finding.logDir].directory, options, context);
    return prediction ? std::optional(prediction.value().failure.has_value()) : std::nullopt;
}

/// The newest likely version that starts on the files on which the assumed one fails.
std::optional<Release> lastReleaseSpared(const Finding& finding, const Case& subject, const RunContext& context)
{
    const Release assumed = subject.brokerOf(finding.logDir).settings.release;
    if (failsToLoad(finding, subject, assumed, context) != true) {
        return std::nullopt;
    }
    for (const Release& older : kLikelyOlderReleases) {
        if (older < assumed && failsToLoad(finding, subject, older, context) == false) {
            return older;
        }
    }
    return std::nullopt;
}

/// Retention counts a segment's age from the last entry of its time index, or from 1970 if that is zeros.
bool hasExpiredByTimeIndex(const Finding& finding, const Broker& broker)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(lastName(finding.dir));
    const std::int64_t lastEntry = finding.evidence.find("entryTimestamp").value_or(TextArg()).number;
    return !name || !broker.time || lastEntry < broker.time->value - broker.settingsOf(name->topic).retentionMs;
}

} // namespace

void markAssumptions(std::span<Finding> findings, const Case& subject, const RunContext& context)
{
    const std::set<std::size_t> incomplete = possiblyIncompleteCopies(findings, subject);
    int failuresTried = 0;
    std::map<std::pair<const Broker*, std::string>, std::optional<Release>> sparedByKind;
    for (Finding& finding : findings) {
        if (!isProblem(finding) || finding.has(Trait::Logged)) {
            continue;
        }
        const Broker& broker = subject.brokerOf(finding.logDir);
        Assumptions& assumes = finding.assumes;

        if (const Text logDirs = comparesTwoLogDirs(finding) ? logDirsTakenForOneBroker(subject, broker) : Text();
            !logDirs.empty()) {
            assumes.oneBroker = true;
            addUndeclaredFact(finding, "logDirs", arg::text(logDirs));
        }

        assumes.completeCopy = incomplete.contains(finding.logDir) && isAboutAbsentFile(finding);

        // Where the metadata shows that the topic has no policy of its own, compaction is not likely.
        assumes.neverCompacted = finding.has(Trait::OffsetGap) && (hasVariantToConfirm(finding, "inferred") ||
                                                                   hasVariantToConfirm(finding, "repeated-key"));

        // An old broker fails on a corrupt index too, or rebuilds it, and the fix is the same.
        const bool failsStartup = stopsStartup(finding.effect) && !assumes.oneBroker &&
                                  !finding.has(Trait::OffsetIndex | Trait::TimeIndex | Trait::TxnIndex);
        if (failsStartup && isVersionAssumed(broker) && !broker.running) {
            std::optional<Release>& spared = sparedByKind[{&broker, finding.id}];
            if (++failuresTried <= kMostFailuresTried) {
                spared = lastReleaseSpared(finding, subject, context);
            }
            if (spared) {
                assumes.version = true;
                const std::string text = releaseText(*spared);
                addUndeclaredFact(finding, "lastSpared", arg::name(text.substr(0, text.rfind('.'))));
            }
        }
    }
}

void markDeferredLoss(Finding& finding, const Case& subject)
{
    const Broker& broker = subject.brokerOf(finding.logDir);
    finding.isOfRunningBroker = broker.wasRunning();
    if (finding.severity != Severity::Loss) {
        return;
    }

    // Without the root files, nothing shows that a broker is stopped, or how.
    const bool isStartAhead = !broker.wasRunning() && broker.rootFiles;
    if (finding.has(Trait::TimeIndex) && finding.cost.records == 0) {
        finding.isLossDeferred = !isStartAhead || !hasExpiredByTimeIndex(finding, broker);
    } else {
        const bool takesRecovery = finding.cost.records > 0 || isAmong(finding.id, kOffsetsOutOfOrder) ||
                                   finding.has(Trait::OffsetIndex | Trait::CorruptHeader);
        finding.isLossDeferred = takesRecovery && !isStartAhead;
    }
}

std::set<std::size_t> possiblyIncompleteCopies(std::span<const Finding> findings, const Case& subject)
{
    std::map<std::size_t, std::set<const FindingSet*>> signsByLogDir;
    for (const Finding& finding : findings) {
        for (const FindingSet& sign : kSignsOfIncompleteCopy) {
            if (!finding.harmless && isAmong(finding.id, sign)) {
                signsByLogDir[finding.logDir].insert(&sign);
            }
        }
    }

    std::set<std::size_t> doubtful;
    for (const auto& [logDir, signs] : signsByLogDir) {
        // A list of the broker's files answers the question, and so does the broker's own path.
        const bool isSettled = hasFileList(subject, logDir) || isAtConfiguredPath(subject, logDir);
        if (signs.size() > 1 && subject.brokerOf(logDir).source == BrokerSource::Stopped && !isSettled) {
            doubtful.insert(logDir);
        }
    }
    return doubtful;
}

Text logDirsTakenForOneBroker(const Case& subject, const Broker& broker)
{
    const auto isKnownInUse = [&subject](std::size_t i) {
        const CaseLogDir& logDir = subject.logDirs()[i];
        const bool isStated = std::ranges::count(subject.given().otherLogDirs, logDir.directory) > 0;
        return logDir.use.state == LogDirUse::State::InUse || !logDir.collectedPath.empty() || isStated;
    };
    // The disks that the user states join the first log dir, so one of them may lack a sign of its own.
    const auto unknown = std::ranges::count_if(broker.logDirs, std::not_fn(isKnownInUse));
    if (broker.logDirs.size() < 2 || unknown <= (subject.given().otherLogDirs.empty() ? 0 : 1)) {
        return {};
    }

    std::set<std::string> names;
    for (const std::size_t i : broker.logDirs) {
        names.insert(lastName(subject.logDirs()[i].directory->displayPath("")));
    }
    if (names.size() < broker.logDirs.size()) {
        return sentence(TR("these log directories"));
    }
    return namesPhrase({names.begin(), names.end()});
}

} // namespace core
