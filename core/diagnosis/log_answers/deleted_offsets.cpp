#include "core/diagnosis/log_answers/deleted_offsets.h"

#include <algorithm>

#include "core/case/log_messages/log_words.h"
#include "core/case/log_messages/message_rows.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/format/file_name.h"

namespace core {

namespace {

/// Returns the lowest log start offset among the replicas in the case; nothing if there is none.
std::optional<Offset> lowestLogStartOf(const std::string& dir, const Case& subject)
{
    std::optional<Offset> lowest;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        const Result<PartitionDir> replica = glancePartition(logDir.directory, dir);
        const std::optional<Offset> start = replica ? replica.value().logStart() : std::nullopt;
        if (start && (!lowest || *start < *lowest)) {
            lowest = start;
        }
    }
    return lowest;
}

/// Returns the latest lowered retention or DeleteRecords request of a topic that can have preceded a line.
std::optional<RecentDeletion> purgeBefore(std::int64_t loggedAt, const std::string& topic, const Case& subject)
{
    constexpr std::int64_t kMostBehindUtcMs = std::int64_t{12} * 3'600'000; // a log has no time zone
    const std::shared_ptr<const RecentDeletions> deletions = recentDeletionsOf(subject);
    if (deletions == nullptr) {
        return std::nullopt;
    }
    const auto purge = std::ranges::find_if(deletions->lines, [&](const RecentDeletion& each) {
        const bool mayBeEarlier = loggedAt == 0 || each.time.value <= loggedAt + kMostBehindUtcMs;
        return each.kind != RecentDeletion::Kind::Topics && mayBeEarlier && std::ranges::count(each.topics, topic) > 0;
    });
    return purge == deletions->lines.end() ? std::nullopt : std::optional(*purge);
}

bool hasDeletedLogFile(const Directory& logDir, const std::string& dir)
{
    const auto isDeletedLog = [](const DirEntry& file) { return file.name.ends_with(".log.deleted"); };
    const Result<std::vector<DirEntry>> files = logDir.names(dir);
    return files && std::ranges::any_of(files.value(), isDeletedLog);
}

} // namespace

std::optional<LineOutcome> outcomeOfPurgedOffset(const LoggedLine& line, const Case& subject)
{
    const LogMatch& match = line.match;
    const LogPlace& place = match.last.values.place;
    if (match.message != &logMessage("offset-out-of-range") || !subject.hasData() || !place.offset) {
        return std::nullopt;
    }

    // With auto.offset.reset=none the consumer stays where it is. One that keeps resetting lags behind retention.
    const bool hasReset =
        containsText(match.last.text, "resetting offset") || containsText(match.last.text, "offset reset");
    const std::optional<PartitionDirName> name = parsePartitionDirName(place.dir);
    if (!hasReset || match.persists || !name) {
        return std::nullopt;
    }

    // The purge of one topic does not answer the lines about another.
    const auto isOfTopic = [&name](const LogPlace& each) {
        const std::optional<PartitionDirName> other = parsePartitionDirName(each.dir);
        return other && other->topic == name->topic;
    };
    if (match.morePlaces || !std::ranges::all_of(match.places, isOfTopic)) {
        return std::nullopt;
    }

    const std::optional<Offset> start = lowestLogStartOf(place.dir, subject);
    if (!start || *start <= *place.offset || !unsentAt(subject, place).empty()) {
        return std::nullopt;
    }
    const std::optional<RecentDeletion> purge = purgeBefore(lastMomentOf(match).time, name->topic, subject);
    if (!purge) {
        return std::nullopt;
    }

    const Text skipped = sentence(TR("The consumer asked for offset %1 of %2, which now starts at offset %3. It reset "
                                     "its position, and skipped the deleted records."),
                                  {*place.offset, arg::path(place.dir), *start});
    const Text cause = sentence(TR("%1: %2"), {purge->shownTime(), purge->text});
    return LineOutcome{.state = LineOutcome::State::OverWithLoss, .reasons = {skipped, cause}};
}

Text rescueOfEarlyDeletion(const LoggedLine& line, const Case& subject)
{
    const LogMessage* const message = line.match.message;
    const bool isEarlyDeletion = message == &logMessage("deleted-on-arrival") || message == &kDeletedWhenNew;
    if (!isEarlyDeletion || line.broker == nullptr) {
        return {};
    }

    std::set<std::string> dirs;
    for (const auto& logDir : subject.directoriesOf(line.broker->logDirs)) {
        for (const LogPlace& place : line.match.places) {
            if (!place.dir.empty() && hasDeletedLogFile(*logDir, place.dir)) {
                dirs.insert(place.dir);
            }
        }
    }
    if (dirs.empty()) {
        return {};
    }
    return sentence(TR("First copy the .log.deleted files of %1 elsewhere: the broker removes "
                       "their records after file.delete.delay.ms (60 seconds) or at startup. Then "
                       "correct the producer's timestamps, or set "
                       "message.timestamp.type=LogAppendTime."),
                    {partitionDirsPhrase(dirs)});
}

Text removedByRepairSentence(const LoggedLine& line, const Case& subject)
{
    const std::string& dir = line.match.last.values.place.dir;
    std::vector<OffsetSpan> removed;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        for (const KnownChange& change : logDir.changes) {
            for (const LostRange& gap : change.gaps) {
                if (change.state == KnownChange::State::Finished && gap.dir == dir && gap.from < gap.to) {
                    removed.push_back({gap.from, gap.to});
                }
            }
        }
    }
    if (removed.empty()) {
        return {};
    }
    return sentence(TR("The repair removed %1 of %2."), {offsetsPhrase(OffsetSet(std::move(removed))), arg::path(dir)});
}

} // namespace core
