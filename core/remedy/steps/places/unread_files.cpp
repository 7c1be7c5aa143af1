#include "core/remedy/steps/places/unread_files.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/catalogue/finding_sets.h"
#include "core/diagnosis/offsets/partial_copy.h"
#include "core/diagnosis/permission/start_facts.h"

namespace core {

namespace {

bool wasSentInPart(const Case& subject, const Broker& broker)
{
    const auto lacksFiles = [&subject](std::size_t logDir) {
        const auto lacksRecords = [&](const std::string& dir) { return lacksSegments(subject, logDir, dir); };
        const Result<LogDirListing> listing = listLogDir(*subject.logDirs()[logDir].directory);
        return !subject.logDirs()[logDir].kindsNotInArchive.empty() ||
               (listing && std::ranges::any_of(listing.value().partitionDirs, lacksRecords));
    };
    return isMetadataLogNotSent(subject, broker) || !unsentPartitionDirs(subject, broker).empty() ||
           std::ranges::any_of(broker.logDirs, lacksFiles);
}

/// The owner of a file is in the list of files, and is corrected without any record.
bool isInUnreadPartition(const Case& subject, const Finding& finding)
{
    const std::string dir = lastName(finding.partition());
    return !isAmong(finding.id, kDeniedAccess) && parsePartitionDirName(dir) &&
           lacksSegments(subject, finding.logDir, dir);
}

/// Tells whether the files that were not sent hold back a problem, by its findings, its logged lines or its actions.
class UnsentFiles {
public:
    explicit UnsentFiles(const CaseFacts& ofCase)
        : ofCase_(ofCase)
        , case_(ofCase.subject())
        , isPartial_(std::ranges::any_of(case_.brokers(), [this](const Broker& b) { return wasSentInPart(case_, b); }))
        , mayOverlookCopy_(!ofCase.assessment().requests.empty())
    {
    }

    bool holdBack(const Finding& finding) const
    {
        if (!isProblem(finding) || finding.has(Trait::Logged)) {
            return false;
        }
        const bool lacksRecords = finding.has(Trait::MissingRecords) && !hasRepair(finding);
        const bool needsUnreadReplica =
            (lacksRecords && mayOverlookCopy_) || (isAmong(finding.id, kAbsentReplica) && isPartial_);
        return isInUnreadPartition(case_, finding) || needsUnreadReplica || nodeWithoutFiles(case_, finding);
    }

    bool holdBack(const LogAnswer& answer) const { return isPartial_ && answer.kind == LogAnswer::Kind::NotSent; }

    bool holdBack(const Action& action) const
    {
        const bool asksForPlan = action.kind == StepSpec::Hold && action.hostOfBroker;
        const bool givesUpRecords = asksForPlan || action.takesCopy || (action.repair && action.repair->acceptLoss);

        // Placeholders cannot tell one log directory from another, and are not worth it if a request follows anyway.
        const bool lacksPaths = std::ranges::none_of(ofCase_.commands().origins(), &Origin::isKnown) &&
                                (case_.logDirs().size() > 1 || isPartial_);
        return (givesUpRecords && mayOverlookCopy_) || changesUnreadPartition(action) ||
               fetchesFromUnseenBroker(action) || (action.kind == StepSpec::Stop && lacksPaths);
    }

private:
    bool changesUnreadPartition(const Action& action) const
    {
        const auto isUnread = [this](const Action::Removal& each) {
            return parsePartitionDirName(each.dir) && lacksSegments(case_, each.logDir, each.dir);
        };
        const bool repairsAll = action.repair && action.repair->partitions.empty() && action.repair->ids.empty();
        const bool reachesAll = repairsAll || action.movesOut != MovedOut::Nothing;
        return std::ranges::any_of(action.removes, isUnread) || (reachesAll && isPartial_);
    }

    bool fetchesFromUnseenBroker(const Action& action) const
    {
        const auto hasUnseenReplica = [this](const Finding* fix) {
            return !ofCase_.factsOf(*fix).unseenReplicas().empty();
        };
        return action.takesCopy && action.kind == StepSpec::Fetch &&
               std::ranges::any_of(ofCase_.findingsOf(action.incidents.front(), &Incident::fix), hasUnseenReplica);
    }

    const CaseFacts& ofCase_;
    const Case& case_;
    bool isPartial_;
    bool mayOverlookCopy_; // only the other replicas and the metadata show whether a loss is final
};

bool isOfFullDisk(const CaseFacts& ofCase, std::size_t incident)
{
    return IncidentFacts(ofCase, incident, ChosenRepairs()).isFullDisk();
}

bool keepsDamageFromSpreading(const CaseFacts& ofCase, const Action& stop)
{
    const auto spreads = [](const Finding& finding) {
        return finding.has(Trait::SpreadsIfLeader | Trait::StopsAllReplicas);
    };
    const auto lacksRecordsWhileRunning = [&ofCase](std::size_t incident) {
        return IncidentFacts(ofCase, incident, ChosenRepairs()).lacksRecordsOnRunningBroker();
    };
    return std::ranges::any_of(ofCase.assessment().findings, spreads) ||
           std::ranges::any_of(stop.incidents, lacksRecordsWhileRunning);
}

} // namespace

bool isAddressed(const CaseFacts& ofCase, std::size_t broker)
{
    const Broker& own = ofCase.subject().brokers()[broker];
    return own.inView && !own.successor && !ofCase.commands().origins()[broker].sameHostAs;
}

std::optional<std::int32_t> nodeWithoutFiles(const Case& subject, const Finding& finding)
{
    const std::optional<std::int32_t> node = emptyNodeOf(finding);
    return std::ranges::count(subject.brokers(), node, &Broker::nodeId) == 0 ? node : std::nullopt;
}

std::set<std::size_t> problemsAwaitingFiles(const CaseFacts& ofCase, const Actions& actions)
{
    const Assessment& assessment = ofCase.assessment();
    const UnsentFiles unsentFiles(ofCase);
    const auto holdsBackFinding = [&](std::size_t i) { return unsentFiles.holdBack(ofCase.finding(i)); };

    std::set<std::size_t> waiting;
    for (const CaseIncident& incident : assessment.incidents) {
        const bool wasOnlyGlancedAt = IncidentFacts(ofCase, incident.index, {}).lacksRecordsAtGlance();
        if (wasOnlyGlancedAt || std::ranges::any_of(incident.findings, holdsBackFinding)) {
            waiting.insert(incident.index);
        }
    }
    for (const LogAnswer& answer : assessment.answers) {
        if (answer.incident && unsentFiles.holdBack(answer)) {
            waiting.insert(*answer.incident);
        }
    }
    for (const Action& action : actions) {
        if (unsentFiles.holdBack(action)) {
            waiting.insert(action.incidents.begin(), action.incidents.end());
        }
    }

    // Making room needs no records, and every other change needs that room.
    std::erase_if(waiting, [&ofCase](std::size_t incident) { return isOfFullDisk(ofCase, incident); });
    return waiting;
}

bool startsOnUnreadFiles(const CaseFacts& ofCase, std::span<const StepBroker> places)
{
    for (std::size_t i = 0; i < places.size(); ++i) {
        const bool isUnproven = !places[i].running && places[i].proof.afterSteps.ownStartup.state != StartState::Safe;
        if (isUnproven && isAddressed(ofCase, i) && wasSentInPart(ofCase.subject(), ofCase.subject().brokers()[i])) {
            return true;
        }
    }
    return false;
}

SlottedActions withoutWaitingWork(const CaseFacts& ofCase, const SlottedActions& actions,
                                  const std::set<std::size_t>& waiting)
{
    const auto waits = [&waiting](std::size_t incident) { return waiting.contains(incident); };
    const auto needsRoom = [&ofCase](std::size_t incident) { return isOfFullDisk(ofCase, incident); };
    const auto runs = [&ofCase](std::size_t broker) { return ofCase.subject().brokers()[broker].wasRunning(); };

    SlottedActions kept;
    for (const auto& [slot, action] : actions) {
        if (slot == Slot::Gate || slot == Slot::StartOfTurn || slot == Slot::Start) {
            break;
        }

        bool stays = action.leads || std::ranges::none_of(action.incidents, waits);
        if (slot == Slot::Stop) {
            const bool isUrgent =
                keepsDamageFromSpreading(ofCase, action) || std::ranges::any_of(action.incidents, needsRoom);
            if (!isUrgent && std::ranges::any_of(action.brokers, runs)) {
                break;
            }
            stays = isUrgent || !std::ranges::all_of(action.incidents, waits);
        }
        if (stays) {
            kept.push_back({slot, action});
        }
    }
    return kept;
}

} // namespace core
