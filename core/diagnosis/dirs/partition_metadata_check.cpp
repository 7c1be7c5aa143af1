// partition.metadata (health checks 9), and what state a directory is in by its name and by what is not in it (10).

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/dirs/dir_glance.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/format/java_text.h"
#include "core/io/codec_ending.h"

namespace core {

namespace {

Severity severityOfMissing(const CheckContext& context)
{
    if (context.usesKraft() != Tri::Yes ||
        context.rule(&ReleaseRules::missingTopicId) == ReleaseRules::MissingTopicId::IsNothing) {
        return Severity::Info;
    }
    if (context.rule(&ReleaseRules::missingTopicId) == ReleaseRules::MissingTopicId::IsStray) {
        return Severity::Loss;
    }
    return context.rule(&ReleaseRules::missingTopicId) == ReleaseRules::MissingTopicId::StopsStart ? Severity::Fatal
                                                                                                   : Severity::Degraded;
}

void reportMissing(CheckContext& context)
{
    FindingDraft finding = context.draft("pmeta-missing", severityOfMissing(context), nullptr, kPartitionMetadataFile);
    if (finding.severity == Severity::Loss) {
        finding.variant("stray");
    } else if (finding.severity == Severity::Fatal) {
        finding.variant("fatal");
    } else if (finding.severity == Severity::Degraded) {
        finding.variant("keeps-strays");
    }
    context.report(std::move(finding));
}

void reportFault(CheckContext& context, const NamedFile& file, const TextFileFault& fault)
{
    const bool empty = fault.missingLine || file.entry.size == 0;
    const bool stops = empty || fault.badId;
    FindingDraft finding = context.draft(empty ? "pmeta-empty" : "pmeta-malformed",
                                         stops ? Severity::Fatal : Severity::Offline, nullptr, kPartitionMetadataFile);
    finding.fact("fileSize", file.entry.size).fact("line", fault.line);
    if (!empty) {
        finding.places = {{fault.pos, file.entry.size - std::min(fault.pos, file.entry.size), {}}};
        if (stops) {
            finding.variant("fatal");
        }
        const std::optional<FileContent> content = context.open(kPartitionMetadataFile);
        if (std::optional<Text> encoding = content ? encodingProblem(textOf(content->bytes())) : std::nullopt) {
            finding.variant("encoding").phrase("encoding", std::move(*encoding));
        }
    }
    context.report(std::move(finding));
}

std::int64_t bytesOfLogs(const PartitionDir& partition)
{
    std::uint64_t bytes = 0;
    for (const NamedFile& file : partition.files) {
        bytes += file.entry.allocated;
    }
    return static_cast<std::int64_t>(bytes);
}

void reportState(CheckContext& context, const char* id)
{
    const PartitionDir& partition = context.partition();
    FindingDraft finding = context.draft(id, Severity::Info, nullptr, {});
    finding.fact("topicPartition", shownTopicPartition(partition.name->topic, partition.name->partition));
    if (partition.metadata && !partition.metadata->fault) {
        finding.fact("topicId", partition.metadata->topicId);
    }
    finding.fact("allocated", bytesOfLogs(partition));
    if (const std::optional<Offset> end = glanceLogEnd(partition)) {
        finding.fact("logEnd", *end);
    }
    context.report(std::move(finding));
}

/// The offset after the last entry of an index file, or the offset in the name of any other file.
Offset endShownBy(CheckContext& context, const NamedFile& file)
{
    const Offset base = *file.name.base;
    const bool offsets = file.name.kind == FileKind::OffsetIndex;
    const auto content =
        offsets || file.name.kind == FileKind::TimeIndex ? context.open(file.entry.name) : std::nullopt;
    if (!content) {
        return base;
    }
    const auto endOf = [&](const auto& view) {
        return view.entries() == 0 ? base : view.at(view.entries() - 1).offset + 1;
    };
    return offsets ? endOf(OffsetIndexView(*content, base)) : endOf(TimeIndexView(*content, base));
}

void reportIfEmpty(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    const bool anyLog = std::ranges::any_of(partition.files, [](const NamedFile& file) {
        return file.name.kind == FileKind::Log && file.name.state != FileState::Deleted;
    });
    const std::vector<std::string> compressed = compressedLogsOf(partition);
    if (anyLog || context.isMetadataLog()) {
        if (!compressed.empty()) {
            FindingDraft finding = context.draft("seg-compressed", Severity::Loss, nullptr, compressed.front());
            finding.fact("files", std::ssize(compressed));
            context.report(std::move(finding));
        }
        return;
    }
    const Offset logStart = partition.logStartCheckpoint.value_or(Offset{0});
    Offset end = std::max(partition.highWatermark, partition.recoveryPoint).value_or(Offset{0});
    std::optional<Offset> firstBase;
    for (const NamedFile& file : partition.files) {
        if (!file.name.base || file.name.state != FileState::Live || file.name.kind == FileKind::KraftSnapshot) {
            continue;
        }
        end = std::max(end, endShownBy(context, file));
        if (file.name.kind != FileKind::ProducerSnapshot) {
            firstBase = std::min(firstBase.value_or(*file.name.base), *file.name.base);
        }
    }
    if (!firstBase && partition.leaderEpochs && !partition.leaderEpochs->entries.empty()) {
        firstBase = partition.leaderEpochs->entries.front().startOffset;
    }
    const Offset first = std::max(logStart, firstBase.value_or(logStart));
    const bool lost = end > first || !compressed.empty();
    FindingDraft finding = context.draft("dir-empty", lost ? Severity::Loss : Severity::Info, nullptr, {});
    finding.fact("logStart", logStart);
    if (end > first) {
        finding.variant("lost").fact("firstMissing", first).fact("lastMissing", end + -1);
    }
    const auto isUpperCaseLog = [](const NamedFile& file) {
        return file.name.base && file.entry.name == segmentFileName(*file.name.base, ".LOG");
    };
    if (const auto log = std::ranges::find_if(partition.files, isUpperCaseLog); lost && log != partition.files.end()) {
        finding.variant("upper-case").fact("example", log->entry.name);
    }
    if (!compressed.empty()) {
        finding.variant("compressed").fact("example", compressed.front()).fact("files", std::ssize(compressed));
    }
    context.report(std::move(finding));
}

} // namespace

std::vector<std::string> compressedLogsOf(const PartitionDir& partition)
{
    std::vector<std::string> names;
    for (const NamedFile& file : partition.files) {
        const std::string& name = file.entry.name;
        const bool isPacked = withoutCodecEnding(name) != name || name.ends_with(".zip") || name.ends_with(".ZIP");
        if (file.name.kind == FileKind::Foreign && isPacked) {
            const FileName log = parseFileName(name.substr(0, name.find(".log") + 4));
            if (log.kind == FileKind::Log && log.base && log.canonical && partition.segment(*log.base) == nullptr) {
                names.push_back(name);
            }
        }
    }
    return names;
}

void glancePartitionMetadata(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    if (!partition.name || !context.rule(&ReleaseRules::topicIds)) {
        return;
    }
    const auto find = [&](FileState state) {
        return std::ranges::find_if(partition.files, [&](const NamedFile& file) {
            return file.name.kind == FileKind::PartitionMetadata && file.name.state == state;
        });
    };
    const auto left = find(FileState::Temporary);
    if (left != partition.files.end()) {
        context.report(context.draft("pmeta-tmp-left", Severity::Info, nullptr, left->entry.name));
    }
    const auto file = find(FileState::Live);
    if (file != partition.files.end()) {
        if (partition.metadata && partition.metadata->fault) {
            reportFault(context, *file, *partition.metadata->fault);
        }
        return;
    }
    const PartitionDirState state = partition.name->state;
    if (context.usesKraft() != Tri::No && (state == PartitionDirState::Live || state == PartitionDirState::Future) &&
        !context.isMetadataLog()) {
        reportMissing(context);
    }
}

void glanceDirState(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    if (!partition.name || partition.name->state == PartitionDirState::Live) {
        reportIfEmpty(context);
        return;
    }
    switch (partition.name->state) {
    case PartitionDirState::Future:
        reportState(context, "dir-future");
        break;
    case PartitionDirState::Delete:
        reportState(context, "dir-delete");
        break;
    case PartitionDirState::Stray:
        reportState(context, "dir-stray");
        break;
    case PartitionDirState::Live:
        break;
    }
}

} // namespace core
