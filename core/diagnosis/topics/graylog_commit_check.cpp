// Graylog reads its journal as a consumer group reads a partition, but commits to a file beside the partition dir. The
// file has the offset of the last processed message, whereas a group commits the next offset to read. Graylog flushes
// that file more often than the log, so it can be ahead after a crash of the host.

#include "core/base/byte_cursor.h"
#include "core/base/typed_value.h"
#include "core/diagnosis/topics/graylog_commit.h"
#include "core/diagnosis/topics/topic_context.h"
#include "core/format/java_text.h"

namespace core {

namespace {

/// The next offset that Graylog reads. Nothing if it has not committed any.
std::optional<Offset> nextOffsetOfGraylog(const Directory& journal)
{
    constexpr std::size_t kLongestNumber = 64;
    const Result<FileContent> file = journal.open(std::string(kGraylogCommitFile));
    if (!file || file.value().size() > kLongestNumber) {
        return std::nullopt;
    }
    const auto processed = parseJavaInteger<std::int64_t>(trimTyped(textOf(file.value().bytes())));
    if (!processed || *processed < 0 || *processed == INT64_MAX) {
        return std::nullopt;
    }
    return Offset{*processed + 1};
}

} // namespace

void checkGraylogCommit(const TopicContext& topic)
{
    const std::optional<Offset> next =
        isGraylogJournal(topic.partition) ? nextOffsetOfGraylog(*topic.partition.directory) : std::nullopt;
    if (!next) {
        return;
    }
    const auto draft = [&](std::string_view id) {
        FindingDraft finding = topic.draft(id, Severity::Degraded);
        finding.variant("graylog").fact("group", std::string("graylog")).fact("committedOffset", *next);
        return finding;
    };

    // Corrupt bytes hide the end of the log, and have a finding of their own.
    const Segment& active = topic.partition.segments.back();
    const std::optional<Offset> logEnd = active.log.size == 0 ? topic.end : glanceSegmentEnd(topic.partition, active);
    if (logEnd && *next > *logEnd && !hasGrownTo(topic, *next)) {
        FindingDraft finding = draft("group-offset-beyond-end");
        finding.fact("logEnd", *logEnd).fact("lastProcessed", *next + -1).fact("lastOffset", *logEnd + -1);
        topic.check.report(std::move(finding));
    } else if (*next < topic.start) {
        FindingDraft finding = draft("group-offset-below-start");
        finding.fact("logStart", topic.start).fact("lastMissed", topic.start + -1);
        topic.check.report(std::move(finding));
    }
}

} // namespace core
