// partition.metadata (health checks 9), and what state a directory is in by its name and by what is not in it (10).

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/health/dirs/dir_glance.h"
#include "core/health/dirs/root_check.h"

namespace core {

namespace {

Severity severityOfMissing(const CheckContext& context)
{
    if (context.usesKraft() != Tri::Yes || context.rules().missingTopicId == ReleaseRules::MissingTopicId::IsNothing) {
        return Severity::Info;
    }
    if (context.rules().missingTopicId == ReleaseRules::MissingTopicId::IsStray) {
        return Severity::Loss;
    }
    return context.rules().missingTopicId == ReleaseRules::MissingTopicId::StopsStart ? Severity::Fatal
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
    }
    context.report(std::move(finding));
}

std::int64_t bytesOf(const PartitionDir& partition)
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
    finding.fact("allocated", bytesOf(partition));
    if (const std::optional<Offset> end = glanceLogEnd(partition)) {
        finding.fact("logEnd", *end);
    }
    context.report(std::move(finding));
}

void reportEmpty(CheckContext& context)
{
    FindingDraft finding = context.draft("dir-empty", Severity::Info, nullptr, {});
    finding.fact("logStart", context.partition().logStartCheckpoint.value_or(Offset{0}));
    context.report(std::move(finding));
}

} // namespace

void glancePartitionMetadata(CheckContext& context)
{
    const PartitionDir& partition = context.partition();
    if (!partition.name || !context.rules().topicIds) {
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
    if (!partition.name) {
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
    const bool counted = partition.name->state == PartitionDirState::Live && !context.isMetadataLog();
    const bool anyLog = std::ranges::any_of(partition.files, [](const NamedFile& file) {
        return file.name.kind == FileKind::Log && file.name.state != FileState::Deleted;
    });
    if (counted && !anyLog) {
        reportEmpty(context);
    }
}

} // namespace core
