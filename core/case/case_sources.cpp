// Decides how the files of each broker got here (broker_source.h). The first of these that applies wins:
//   1. A broker holds the lock: it is running here.
//   2. There is a clean shutdown file: it has stopped.
//   3. The user says that it was copied while running, or that it crashed.
//   4. The collector's manifest says that it ran, or that it did not.
//   5. The log dir is where the broker's settings have it, or its server log ends with a failure: it crashed.
//   6. Nothing tells.
// Damage that no copy causes also shows a crash, but only a check finds that (core/diagnosis/copies/copy_judge.h).

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/case.h"
#include "core/case/case_evidence.h"
#include "core/case/configured_path.h"
#include "core/storage/input/frozen_dir.h"

namespace core {

namespace {

bool hasCleanShutdownFile(const Directory& logDir)
{
    // Without the root files, as when only a partition dir was copied, nothing is known about the shutdown.
    return logDir.hasRootFiles() && entryOrNone(logDir, kCleanShutdownFile);
}

/// Whether the server log ends with the broker's exit, and the files are not from a later run.
bool logEndsWithFailure(const LogStory& story, std::optional<TimestampMs> lastWrite)
{
    const auto endedProcess = [](const LogMatch& match) {
        return match.role == MessageRole::EndedStart || match.role == MessageRole::EndedRun;
    };
    if (std::ranges::none_of(story.matches, endedProcess)) {
        return false;
    }

    // The lines of a log have no time zone.
    constexpr std::int64_t kLargestZoneMs = std::int64_t{14} * 60 * 60 * 1000;
    const bool hasTimes = lastWrite && !story.runs.empty() && story.runs.back().to > 0;
    return !hasTimes || lastWrite->value <= story.runs.back().to + kLargestZoneMs;
}

/// Step 5.
bool evidenceShowsCrash(const Case& subject, const Broker& broker, std::optional<TimestampMs> lastWrite)
{
    // A story is what the server logs tell about one broker. The only broker of a case also takes a log that does not
    // show its node ID.
    const bool alone = subject.brokers().size() == 1;
    const LogStory* const story = subject.evidence().storyOf(broker.nodeId, alone);

    const auto isOriginal = [&subject](std::size_t logDir) { return isAtConfiguredPath(subject, logDir); };
    return std::ranges::any_of(broker.logDirs, isOriginal) ||
           (story != nullptr && logEndsWithFailure(*story, lastWrite));
}

/// All steps except the user's word. `lastWrite` is the time of the broker's newest root file (Case::readClock()). Only
/// a broker in view has one, which is a broker with files that the user has asked about.
BrokerSource sourceByFiles(const Case& subject, const Broker& broker, std::optional<TimestampMs> lastWrite)
{
    const std::vector<std::shared_ptr<const Directory>> logDirs = subject.directoriesOf(broker.logDirs);
    const auto isLocked = [](const std::shared_ptr<const Directory>& logDir) { return hasRunningBroker(*logDir); };
    // Case::readClock() has already probed the locks of a broker in view. For the others, `running` is not set.
    if (broker.inView ? broker.running : std::ranges::any_of(logDirs, isLocked)) {
        return BrokerSource::RunningHere;
    }

    // A running broker has removed the file from all its log dirs, so one is enough.
    if (std::ranges::any_of(logDirs, [](const auto& logDir) { return hasCleanShutdownFile(*logDir); })) {
        return BrokerSource::Stopped;
    }

    using State = CollectorManifest::BrokerState;
    const State collected = broker.manifest != nullptr ? broker.manifest->broker : State::Unknown;
    if (collected != State::Unknown) {
        return collected == State::Running ? BrokerSource::LiveCopy : BrokerSource::Crashed;
    }
    return evidenceShowsCrash(subject, broker, lastWrite) ? BrokerSource::Crashed : BrokerSource::CrashedOrCopied;
}

BrokerSource sourceAsStated(BrokerSource byFiles, const StartOptions& given, bool wasRepaired)
{
    if (byFiles == BrokerSource::Stopped || byFiles == BrokerSource::RunningHere) {
        return byFiles;
    }
    if (given.source != StartOptions::Source::Auto) {
        return given.source == StartOptions::Source::LiveCopy ? BrokerSource::LiveCopy : BrokerSource::Crashed;
    }

    // Someone who has repaired the files, or says how the broker is to start on them, has settled the question too.
    const bool isMeantToStart = wasRepaired || given.kind != StartOptions::Kind::Auto;
    return byFiles == BrokerSource::CrashedOrCopied && isMeantToStart ? BrokerSource::Crashed : byFiles;
}

} // namespace

void Case::attachManifests()
{
    for (CaseLogDir& logDir : logDirs_) {
        const auto isOfLogDir = [&logDir](const CollectedLogDir& each) {
            return each.directory.lock() == logDir.directory;
        };
        const auto collected = std::ranges::find_if(evidence_->collected, isOfLogDir);
        if (collected == evidence_->collected.end()) {
            continue;
        }

        logDir.collectedPath = collected->pathOnHost;
        logDir.changes = collected->packedChanges;
        if (Broker& broker = brokers_[logDir.broker]; broker.manifest == nullptr) {
            broker.manifest = collected->manifest;
        }
    }
}

/// Brokers that are only context get a source too, because their replicas are compared with those in view.
void Case::readSources()
{
    ownSources_.clear();
    for (std::size_t i = 0; i < brokers_.size(); ++i) {
        ownSources_.push_back(sourceByFiles(*this, brokers_[i], ownTimes_[i]));
    }
}

/// Adds the user's word. It reads nothing, so it can be called again when that changes.
void Case::settleSources()
{
    for (std::size_t i = 0; i < brokers_.size(); ++i) {
        const auto wasChanged = [this](std::size_t logDir) { return logDirs_[logDir].wasChangedHere(); };
        const bool wasRepaired = std::ranges::any_of(brokers_[i].logDirs, wasChanged);
        brokers_[i].source = sourceAsStated(ownSources_[i], given_, wasRepaired);
    }
}

bool Case::hasLiveCopy() const
{
    return std::ranges::count(brokers_, BrokerSource::LiveCopy, &Broker::source) > 0;
}

/// For predicting a startup or planning a repair: a broker that starts on a live copy finds the files of a crash.
Case Case::asCrashed() const
{
    Case copy = *this;
    if (hasLiveCopy()) {
        copy.given_.source = StartOptions::Source::Crashed;
        copy.settleSources();
    }
    return copy;
}

} // namespace core
