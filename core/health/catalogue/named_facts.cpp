#include "core/health/catalogue/named_facts.h"

namespace core {

bool areRecordsInCompressedFiles(const Finding& finding)
{
    return finding.evidence.find("files").has_value();
}

bool isTransactionOutcomeProven(const Finding& finding)
{
    return finding.evidence.find("outcome").has_value();
}

bool isFirstCrcMismatchOneBit(const Finding& finding)
{
    return finding.evidence.find("flippedBit").has_value();
}

bool hasProposedTopicId(const Finding& finding)
{
    return finding.evidence.find("proposedTopicId").has_value();
}

bool isAboutKraftNode(const Finding& emptyLogDir)
{
    return emptyLogDir.evidence.find("clusterId").has_value();
}

std::optional<Offset> firstMissingOffsetOf(const Finding& finding)
{
    const std::optional<TextArg> fact = finding.evidence.find("firstMissing");
    return fact ? std::optional(Offset{fact->number}) : std::nullopt;
}

std::optional<Offset> formerEndOfAbsentReplica(const Finding& finding)
{
    if (const std::optional<TextArg> logged = finding.evidence.find("lostOffsets")) {
        return Offset{logged->number};
    }
    if (const std::optional<TextArg> checkpointed = finding.evidence.find("highWatermark")) {
        return Offset{checkpointed->number};
    }
    return std::nullopt;
}

std::string kafkaCommandOf(const Finding& finding)
{
    return finding.evidence.find("command").value_or(TextArg()).text;
}

std::optional<std::string> checkOfNewLogDir(const Finding& finding)
{
    // This fact has no label, so it is not among the evidence. The finding keeps it because a step names it.
    const std::optional<TextArg> command = finding.facts.find("check");
    if (!finding.has(Trait::ForeignDirectory) || !command) {
        return std::nullopt;
    }
    return command->text;
}

} // namespace core
