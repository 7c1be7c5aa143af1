#include "core/repair/planner/replica_copies.h"

#include <algorithm>

#include "core/case/expected_replicas.h"
#include "core/health/assessment.h"
#include "core/health/replicas/replica_accounts.h"
#include "core/health/replicas/replica_contents.h"
#include "core/insight/remote_uploads.h"
#include "core/replicas/epoch_history.h"
#include "core/segment/open_input.h"
#include "core/segment/scrubbed.h"

namespace core {

namespace {

/// The partition dirs in a path of --replica. Of a single file, only its segment counts.
Result<std::vector<ReplicaCopy>> copiesAt(const std::string& path, const RunContext& context)
{
    const Result<Opened> opened = openInput(path, context);
    if (!opened || (opened.value().archive != nullptr && opened.value().archive->damage)) {
        return opened ? *opened.value().archive->damage : opened.error();
    }
    const Opened& input = opened.value();
    std::vector<ReplicaCopy> copies;
    for (const LogDirSet::Member& member : logDirsIn(input.directory)) {
        const auto root = readRoot(*member.directory);
        const Result<LogDirListing> listing = !root ? root.error()
                                              : input.what == Opened::What::LogDir
                                                  ? listLogDir(*member.directory)
                                                  : LogDirListing{{input.partitionDir}, {}};
        if (!listing) {
            return listing.error();
        }
        for (const std::string& dir : listing.value().partitionDirs) {
            Result<PartitionDir> files = glancePartition(member.directory, dir, root.value());
            if (!files) {
                return files.error();
            }
            std::erase_if(files.value().segments,
                          [&](const Segment& each) { return !input.file.empty() && each.log.name != input.file; });
            if (!files.value().segments.empty()) {
                const bool inside = input.what == Opened::What::LogDir;
                copies.push_back(
                    {std::move(files).value(), inside ? joinPath(joinPath(path, member.path), dir) : path});
            }
        }
    }
    if (copies.empty()) {
        return makeError(Errc::Io, CORE_TEXT("core", "%1 contains no segment"), {arg::path(path)});
    }
    return copies;
}

/// A log dir that was just formatted has no checkpoints that list its partitions, and perhaps no metadata either.
bool mayBelongIn(const std::string& dir, const RootState& root, const Broker& broker)
{
    const std::optional<PartitionDirName> name = parsePartitionDirName(dir);
    if (!root.meta || !name || name->state != PartitionDirState::Live) {
        return false;
    }
    if (!root.highWatermarks.entries.empty() && !root.highWatermarks.find(name->topic, name->partition)) {
        return false;
    }
    if (broker.cluster == nullptr || broker.cluster->topics.empty()) {
        return true;
    }
    const std::optional<Assignment> assignment = assignmentOf(*broker.cluster, dir, broker.settings);
    return assignment && assignment->state.hasReplica(broker.nodeId.value_or(-1));
}

/// The partition dirs that the log dir lacks and that these copies may bring.
std::set<std::string> expectedDirs(const Case& subject, std::size_t logDir, const RootState& root,
                                   const ReplicaCopies& copies)
{
    const Broker& broker = subject.brokerOf(logDir);
    auto places = absentReplicas(subject, broker, broker.cluster.get()).logDirs;
    if (copies.size() == 1) {
        if (broker.kraft) { // among other partitions, it may belong in a metadata.log.dir
            places.emplace(kClusterMetadataDir, logDir);
        }
        if (const std::string& dir = copies.begin()->first; mayBelongIn(dir, root, broker)) {
            places.emplace(dir, logDir);
        }
    }
    std::set<std::string> dirs;
    for (const auto& [dir, place] : places) {
        if (place == logDir) {
            dirs.insert(dir);
        }
    }
    return dirs;
}

/// Whether a copy starts where its partition does.
enum class CopyStart : std::uint8_t { Unknown, LogStart, Later };

/// Retention also removes the leader epochs of what it deletes.
CopyStart copyStartOf(const ReplicaState& copy, const ReplicaFiles& files)
{
    if (copy.epochs.empty()) {
        return CopyStart::Unknown;
    }
    return copy.epochs.front().startOffset < copy.start ? CopyStart::Later
           : files.files.leaderEpochs                   ? CopyStart::LogStart
                                                        : CopyStart::Unknown;
}

bool hasDamage(const ReplicaState& replica)
{
    return !replica.holes.empty() || replica.lostItsEnd();
}

} // namespace

Result<Case> caseWithCopies(const Case& subject, const RepairTarget& target, const RepairRequest& request,
                            const RunContext& context)
{
    const std::size_t logDir = subject.indexOf(target.logDir.get());
    const auto root = readRoot(*target.logDir);
    const Result<LogDirListing> listing = root ? listLogDir(*target.logDir) : root.error();
    if (!listing) {
        return listing.error();
    }
    ReplicaCopies copies;
    for (const std::string& path : request.replicas) {
        Result<std::vector<ReplicaCopy>> found = copiesAt(path, context.withoutProgress());
        if (!found) {
            return found.error();
        }
        for (ReplicaCopy& copy : found.value()) { // the copy of a single partition may have any name
            const bool single = target.dirs.size() == 1 && found.value().size() == 1;
            copies[single ? target.dirs.front() : copy.files.dir].push_back(std::move(copy));
        }
    }
    std::set<std::string> wanted(target.dirs.begin(), target.dirs.end());
    if (wanted.empty()) {
        wanted = expectedDirs(subject, logDir, *root.value(), copies);
        wanted.insert(listing.value().partitionDirs.begin(), listing.value().partitionDirs.end());
    }
    std::erase_if(copies, [&](const auto& each) {
        return !wanted.contains(each.first) || !(request.partitions.empty() || request.partitions.contains(each.first));
    });
    if (copies.empty()) {
        const std::string path = target.logDir->displayPath(target.dirs.size() == 1 ? target.dirs.front() : "");
        return makeError(Errc::Refused, CORE_TEXT("core", "none of these replicas belongs to %1"), {arg::path(path)});
    }
    std::vector<std::string> dirs;
    for (const auto& each : copies) {
        dirs.push_back(each.first);
    }
    return subject.viewing({{logDir, std::move(dirs)}}).withCopies(logDir, std::move(copies));
}

std::vector<ReplicaAccount> accountsOfVanished(const Assessment& assessment)
{
    std::map<std::string, std::vector<const Finding*>> byName;
    for (const Finding& finding : assessment.findings) {
        if (isProblem(finding) && finding.has(Trait::Replicas) && !finding.dir.empty()) {
            byName[lastName(finding.dir)].push_back(&finding);
        }
    }
    for (auto each = assessment.accounts.begin(); each != assessment.accounts.end() && !byName.empty(); ++each) {
        byName.erase(lastName(each->name));
    }
    std::vector<ReplicaAccount> accounts;
    for (const auto& each : byName) {
        for (const Finding* const finding : each.second) {
            const auto logged = finding->evidence.find("lostOffsets");
            if (const auto end = logged ? logged : finding->evidence.find("highWatermark"); end && end->number > 0) {
                const AccountRange all{
                    .offsets = {{}, {end->number}}, .location = AccountRange::Location::End, .inferred = true};
                accounts.push_back({.logDir = finding->logDir, .name = finding->dir, .account = {{all}}});
            }
        }
    }
    return accounts;
}

Result<SurveyedPartition> surveyCopies(const Case& subject, std::size_t logDir, const std::string& dir,
                                       const RepairRequest& request, const RunContext& context)
{
    const Broker& broker = subject.brokerOf(logDir);
    const CaseLogDir& at = subject.logDirs()[logDir];
    const auto root = readRoot(*at.directory);
    const auto entry = root ? at.directory->find(dir) : root.error();
    if (!entry) {
        return entry.error();
    }
    const bool absent = !entry.value();
    Result<PartitionDir> replica =
        absent ? absentPartition(at.directory, dir, root.value()) : glancePartition(at.directory, dir, root.value());
    if (!replica) {
        return replica.error();
    }
    std::vector<ReplicaFiles> files{{std::move(replica).value(), at.directory->displayPath(dir)}};
    for (const ReplicaCopy& copy : at.copies->at(dir)) {
        if (bringsFiller(copy.files, files.front().files)) {
            return scrubbedSource(copy.shown);
        }
        files.push_back({copy.files, copy.shown});
    }
    const Settings settings = broker.settingsOf(files.front().files);
    const Tristate tiered = tieringOf(settings, broker.cluster != nullptr || settings.topics != nullptr);
    const SurveyOptions options = surveyOptionsFor(files, settings, tiered);
    if (options.facts.compacted) { // of equal donors the first is taken, and a missing segment leaves no hole there
        std::ranges::stable_sort(files.begin() + 1, files.end(), std::greater(),
                                 [](const ReplicaFiles& each) { return each.files.logBytes(); });
    }
    SurveyedPartition surveyed{{files.front().files.dir}};
    for (ReplicaFiles& each : files) {
        const bool isAbsent = absent && &each == files.data();
        // Tiered or not, the replica may take the first segments that a copy has.
        SurveyOptions own = options;
        if (&each == files.data() && tiered == Tristate::Unknown) {
            own.facts.tiered = Tristate::No;
        }
        std::optional<ReplicaState> state = isAbsent ? ReplicaState{.absent = true} : surveyReplica(each, own, context);
        if (!state) {
            return context.stopRequested()
                       ? Error{Errc::Cancelled, "stopped"}
                       : makeError(Errc::Refused,
                                   CORE_TEXT("core", "%1 cannot be compared; seglens check says what is wrong with it"),
                                   {arg::path(each.shown)});
        }
        state->node.reset(); // whoever names a copy wants all that it has, whether this replica can be elected or not
        state->logDir = &each == files.data() ? logDir : ReplicaState::kCopy;
        surveyed.partition.replicas.push_back(std::move(*state));
    }
    // The topic ID that counts is that of the replica to restore, unless a copy has the one in the metadata. No copies
    // prove that every replica was read.
    const std::optional<Assignment> known =
        broker.cluster ? assignmentOf(*broker.cluster, surveyed.partition.name, settings) : std::nullopt;
    const std::string& ownId = surveyed.partition.replicas.front().topicId;
    const bool outdatedId =
        known && std::ranges::count(surveyed.partition.replicas, known->topicId, &ReplicaState::topicId) > 0;
    surveyed.partition.assignment =
        Assignment{.state = {.replicas = {-1}, .isr = {}, .directories = {}},
                   .topicId = known && (ownId.empty() || outdatedId) ? known->topicId : ownId};
    if (!request.topicId.empty()) { // this broker's copy of the metadata may be as old as its replica
        surveyed.partition.assignment->topicId = request.topicId;
    }
    // Whoever names the copies and accepts a loss wants their history, whether this replica can be elected or not.
    surveyed.partition.followsCopies = request.acceptLoss;
    // A marker that other files prove needs no other replica either, and --lossless refuses to give up anything else.
    const std::vector<ReplicaState>& states = surveyed.partition.replicas;
    const bool mayLackMarker = hasDamage(states.front()) && std::ranges::any_of(states, &ReplicaState::transactional);
    surveyed.partition.noOtherCopies = request.acceptLoss || (request.lossless && mayLackMarker);
    const auto first = std::ranges::min_element(states.begin() + 1, states.end(), {}, &ReplicaState::start);
    const CopyStart start = first == states.end()
                                ? CopyStart::Unknown
                                : copyStartOf(*first, files[static_cast<std::size_t>(first - states.begin())]);
    // As leader, it would make the other replicas delete what they have before its start.
    if (files.front().runs.empty() && start == CopyStart::Later && !surveyed.partition.noOtherCopies) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "an empty replica needs a copy of the whole partition, and this one lacks "
                                           "the offsets before %1. If no replica has them, add "
                                           "--accept-loss"),
                         {arg::offset(first->start.value)});
    }
    surveyed.partition.partialCopies = start != CopyStart::LogStart || states.front().end >= first->start;
    surveyed.files = std::move(files);
    compareContents(surveyed, options, context);
    explainHoles(surveyed, subject, *uploadsIn(subject, broker), settings, context);
    return surveyed;
}

bool isAsCompleteAsCopies(const SurveyedPartition& surveyed)
{
    const ReplicaState& own = surveyed.partition.replicas.front();
    const auto agrees = [](const ReplicaNeeds& needs) { return !needs.otherTopic && !needs.divergedAt; };
    const bool compared = !surveyed.comparison.needs.empty() && std::ranges::all_of(surveyed.comparison.needs, agrees);
    return compared && !hasDamage(own) && own.end >= surveyed.comparison.end;
}

Error nothingToRestore(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    const std::vector<ReplicaState>& replicas = surveyed.partition.replicas;
    const TextArg copy = arg::path(surveyed.files.back().shown);
    if (needs.empty() || needs.back().otherTopic) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 has another topic ID"), {copy});
    }
    if (const std::optional<Offset> conflict = firstEpochConflict(replicas.front(), replicas.back())) {
        return makeError(Errc::Refused,
                         CORE_TEXT("core", "%1 has another leader epoch from offset %2 on, so its records "
                                           "there are not the missing ones"),
                         {copy, arg::offset(conflict->value)});
    }
    if (needs.front().lost.empty()) {
        return makeError(Errc::Refused, CORE_TEXT("core", "%1 has nothing that is missing here"), {copy});
    }
    const OffsetSpan lost = needs.front().lost.front();
    return makeError(Errc::Refused,
                     CORE_TEXT("core", "%1 does not have offsets %2 to %3 intact either. If no other replica has them, "
                                       "add --accept-loss"),
                     {copy, arg::offset(lost.from.value), arg::offset(lost.to.value - 1)});
}

bool isLostInCopies(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    return !needs.empty() && (!needs.front().lost.empty() || surveyed.partition.replicas.front().tail.isCorrupt());
}

std::optional<Error> wrongCopyAmong(const SurveyedPartition& surveyed)
{
    const std::vector<ReplicaNeeds>& needs = surveyed.comparison.needs;
    if (!isLostInCopies(surveyed)) {
        return std::nullopt;
    }
    for (std::size_t i = 1; i < needs.size(); ++i) {
        const ReplicaFiles& copy = surveyed.files[i];
        const bool gives = std::ranges::count(needs.front().fills, i, &ReplicaFill::source) > 0;
        const bool namedOtherwise =
            copy.files.name && copy.files.root->known && copy.files.dir != surveyed.partition.name;
        if (needs[i].otherTopic) {
            return makeError(Errc::Refused, CORE_TEXT("core", "%1 has another topic ID"), {arg::path(copy.shown)});
        }
        if (namedOtherwise && !gives) {
            return makeError(Errc::Refused, CORE_TEXT("core", "%1 is another partition"), {arg::path(copy.shown)});
        }
    }
    return std::nullopt;
}

} // namespace core
