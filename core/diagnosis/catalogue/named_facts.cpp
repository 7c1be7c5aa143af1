// A finding is one result of a check, and its kind has a row in the catalogue (the *_rows.cpp files of this folder).
// Facts are the named values that the check has attached: `evidence` has those that the user sees with a label, and
// `facts` the others that later texts need. A check adds some facts only in one situation, so most functions here just
// test whether a key is present. Search for the key to find its row and the check that sets it.

#include "core/diagnosis/catalogue/named_facts.h"

#include "core/case/commands/command_fact.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_sets.h"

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

bool holdsMissingSegment(const Finding& finding)
{
    const Repair& repair = finding.repair;
    // RepairVerb::Names is the repair that renames files.
    return repair.verb == RepairVerb::Names && (repair.automatic || firstMissingOffsetOf(finding).has_value());
}

bool isAboutOverlappingSegments(const Finding& finding)
{
    return finding.evidence.find("firstOverlap").has_value();
}

std::optional<Offset> firstMissingOffsetOf(const Finding& finding)
{
    const std::optional<TextArg> fact = finding.evidence.find("firstMissing");
    return fact ? std::optional(Offset{fact->number}) : std::nullopt;
}

std::optional<Offset> endBeforeRepeatedOffsets(const Finding& finding)
{
    // The findings about an offset index have this fact too, but another repair.
    const std::optional<TextArg> last = finding.evidence.find("offsetBefore");
    if (!last || finding.repair.verb != RepairVerb::Salvage) {
        return std::nullopt;
    }
    return Offset{last->number} + 1;
}

std::optional<Offset> firstOffsetToExport(const Finding& finding)
{
    const std::optional<TextArg> offset = finding.evidence.find("offset");
    if (!offset || finding.stepsFrom == nullptr) {
        return std::nullopt;
    }
    for (const StepSpec& step : finding.stepsFrom->steps) {
        if (step.kind == StepSpec::Export) {
            return Offset{offset->number};
        }
    }
    return std::nullopt;
}

std::optional<Offset> firstOffsetMissedByGroup(const Finding& finding)
{
    if (!finding.has(Trait::Topic)) {
        return std::nullopt;
    }
    const std::optional<TextArg> committed = finding.evidence.find("committedOffset");
    const std::optional<TextArg> logStart = finding.evidence.find("logStart");
    const bool isBelowStart = committed && logStart && committed->number < logStart->number;
    return isBelowStart ? std::optional(Offset{committed->number}) : std::nullopt;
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

Command kafkaCommandOf(const Finding& finding)
{
    return commandOfFact(finding.evidence.find("command").value_or(TextArg()));
}

std::optional<Command> checkOfNewLogDir(const Finding& finding)
{
    // This fact has no label, so it is not among the evidence. The finding keeps it because a step names it.
    const std::optional<TextArg> command = finding.facts.find("check");
    if (!finding.has(Trait::ForeignDirectory) || !command) {
        return std::nullopt;
    }
    return commandOfFact(*command);
}

std::optional<Offset> corruptOffsetAheadOf(const Finding& finding)
{
    const std::optional<TextArg> offset = finding.evidence.find("corruptAhead");
    return offset ? std::optional(Offset{offset->number}) : std::nullopt;
}

bool quotesMessage(const Finding& finding, std::string_view messageId)
{
    return finding.has(Trait::Logged) && finding.evidence.find("message").value_or(TextArg()).text == messageId;
}

bool saysDiskIsFull(const Finding& finding)
{
    const std::optional<TextArg> message = finding.evidence.find("message");
    return finding.id == std::string_view("fs-disk-full") || (message && message->text == "disk-full");
}

bool isFullDiskProblem(const Finding& finding)
{
    // A milder line of the server log is about a broker that runs again.
    const Severity mildest = finding.has(Trait::Logged) ? Severity::Offline : Severity::Degraded;
    return isAtLeast(finding.severity, mildest) && !finding.harmless && saysDiskIsFull(finding);
}

bool lacksRoomToStart(const Finding& finding)
{
    return finding.id == std::string_view("fs-disk-full") && isFullDiskProblem(finding) &&
           !lacksRoomToRestore(finding) && !lacksRoomOnlyToFetch(finding);
}

bool lacksRoomToRestore(const Finding& finding)
{
    return finding.evidence.find("restoreBytes").has_value();
}

bool lacksRoomOnlyToFetch(const Finding& finding)
{
    return finding.evidence.find("fetchBytes").has_value();
}

std::uint64_t missingBytesOf(const Finding& finding)
{
    const std::int64_t needed = finding.evidence.find("neededBytes").value_or(TextArg()).number;
    const std::int64_t available = finding.evidence.find("freeBytes").value_or(TextArg()).number;
    return needed > available ? static_cast<std::uint64_t>(needed - available) : 0;
}

std::optional<std::int32_t> configuredNodeOf(const Finding& finding)
{
    const std::optional<TextArg> node =
        isAmong(finding.id, kDisksOfOtherBrokers) ? finding.facts.find("configured") : std::nullopt;
    return node ? std::optional(static_cast<std::int32_t>(node->number)) : std::nullopt;
}

} // namespace core
