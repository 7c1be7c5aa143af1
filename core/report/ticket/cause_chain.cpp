#include "core/report/ticket/cause_chain.h"

#include <algorithm>

#include "core/case/server_log/quote_text.h"

namespace core {

namespace {

bool isSaidAmong(const std::vector<Text>& sentences, const Text& phrase)
{
    const std::string words = english(phrase);
    return std::ranges::any_of(sentences,
                               [&](const Text& each) { return english(each).find(words) != std::string::npos; });
}

/// The recovery that makes a startup after a clean shutdown read this segment, or null. Recovering an earlier segment
/// deletes the later producer snapshots, which the broker then rebuilds from the log. It reads the active segment
/// anyway.
const StartAction* recoveryThatReads(const ReportPartition& replica, Offset segment)
{
    const std::vector<StartAction>& actions = replica.start->actions;
    const bool rereadsLog = replica.start->failure &&
                            std::ranges::count(actions, StartOp::SnapshotUnlink, &StartAction::op) > 0 &&
                            !replica.bases.empty() && segment < replica.bases.back();
    const StartAction* nearest = nullptr;
    for (const StartAction& action : actions) {
        const bool isForIndex = action.cause == StartCause::MissingIndex || action.cause == StartCause::RejectedIndex;
        if (isForIndex && action.segment && (action.segment == segment || (rereadsLog && action.segment < segment))) {
            nearest = &action;
        }
    }
    return nearest;
}

Text failureLink(const Finding& cause, Offset segment)
{
    if (const std::optional<TextArg> zeros = cause.evidence.find("zeroBytes"); zeros && cause.count == 1) {
        return sentence(TR("It fails at %1 bytes of zeros in segment %2."), {arg::count(zeros->number), segment});
    }
    return sentence(TR("It fails at the corrupt bytes in segment %1."), {segment});
}

std::optional<std::size_t> incidentOfIndex(const Assessment& assessment, const std::string& dir, Offset segment)
{
    for (const CaseIncident& incident : assessment.incidents) {
        const Finding& cause = assessment.findings[incident.first.cause];
        if (cause.dir == dir && cause.segment == segment && cause.has(Trait::OffsetIndex) && incident.repeats.empty()) {
            return incident.index;
        }
    }
    return std::nullopt;
}

} // namespace

CauseChain causeChainOf(const Assessment& assessment, const CaseIncident& incident, bool hasLogLine)
{
    const Finding& cause = assessment.findings[incident.first.cause];
    CauseChain chain;
    for (const Text& reason : incident.why) {
        // A logged cause stays, because its sentence can quote more than the one line.
        if (hasLogLine && !chain.links.empty() && !quotesIn(reason).empty()) {
            continue;
        }
        const bool isLink = chain.links.empty() || reason == cause.broker;
        (isLink ? chain.links : chain.remarks).push_back(reason);
    }

    // `why` is limited to a few lines of a terminal, and drops the likely cause if the proof is long.
    if (!cause.cause.empty() && !isSaidAmong(incident.why, cause.cause)) {
        chain.remarks.push_back(sentence(TR("Likely cause: %1"), {cause.cause}));
    }
    if (incident.inferred && !incident.first.isQuestion) {
        chain.remarks.push_back(sentence(TR("This is inferred; the files do not prove it.")));
    }
    return chain;
}

CauseChain causeChainOf(const Report& report, const CaseIncident& incident, bool hasLogLine)
{
    CauseChain chain = causeChainOf(*report.assessment, incident, hasLogLine);
    const Finding& cause = report.assessment->findings[incident.first.cause];
    const auto replica = std::ranges::find(report.partitions, cause.dir, &ReportPartition::dir);
    const bool fails = cause.effect == BrokerEffect::WillNotStart || cause.effect == BrokerEffect::DirOffline;
    const bool isReadAtStartup = cause.has(Trait::CorruptLog | Trait::WrongCrc) && (fails || cause.cost.truncates);
    if (!isReadAtStartup || !cause.segment || incident.asksForSource() || replica == report.partitions.end() ||
        replica->start == nullptr) {
        return chain;
    }

    // After an unclean shutdown, log recovery may read the segment whatever its indexes are like.
    const StartAction* const recovery =
        replica->prediction->clean ? recoveryThatReads(*replica, *cause.segment) : nullptr;
    if (recovery == nullptr) {
        return chain;
    }

    const Offset recovered = recovery->segment.value_or(Offset{});
    const Text first = sentence(recovery->cause == StartCause::MissingIndex ? TR("Segment %1 has no offset index.")
                                                                            : TR("Segment %1 has a corrupt index."),
                                {recovered});
    const Text second =
        sentence(recovered == cause.segment ? TR("So startup recovers that segment.")
                                            : TR("So startup recovers the log, and rereads the later segments."));
    return {.links = {first, second, fails ? failureLink(cause, *cause.segment) : sentencesAsOneText(chain.links)},
            .includes = incidentOfIndex(*report.assessment, cause.dir, recovered)};
}

} // namespace core
