#include "core/report/command_output/finding_rows.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/base/stray_text.h"
#include "core/broker/fetch/fetch_effect.h"
#include "core/diagnosis/answer/lead.h"
#include "core/diagnosis/log_answers/recent_deletions.h"
#include "core/diagnosis/offsets/affected_json.h"
#include "core/diagnosis/offsets/loss_figures.h"
#include "core/report/command_output/loss_lines.h"

namespace core {

namespace {

std::string_view effectName(BrokerEffect effect)
{
    switch (effect) {
    case BrokerEffect::WillNotStart:
        return "will-not-start";
    case BrokerEffect::DirOffline:
        return "dir-offline";
    case BrokerEffect::MakesWorse:
        return "makes-worse";
    case BrokerEffect::DoesNotNotice:
        return "does-not-notice";
    case BrokerEffect::LeavesIt:
        return "leaves-it";
    case BrokerEffect::Repairs:
        return "repairs";
    case BrokerEffect::Normal:
        break;
    }
    return "normal";
}

std::string_view outcomeName(NextStartup::Outcome start)
{
    switch (start) {
    case NextStartup::Outcome::Clean:
        return "clean";
    case NextStartup::Outcome::Unclean:
        return "unclean";
    case NextStartup::Outcome::DirOffline:
        return "dir-offline";
    case NextStartup::Outcome::WillNotStart:
        return "will-not-start";
    case NextStartup::Outcome::Unknown:
        break;
    }
    return "unknown";
}

std::optional<std::string> englishOrNothing(const Text& text)
{
    return text.empty() ? std::nullopt : std::optional(english(text));
}

void writeArgument(JsonWriter& json, const TextArg& argument)
{
    if (argument.kind == TextArg::Kind::Name || argument.kind == TextArg::Kind::Words) {
        json.value(std::string_view(argument.text));
    } else {
        json.value(argument.number);
    }
}

void writeRepair(JsonWriter& json, const Repair& fix)
{
    json.beginObject();
    json.member("verb", repairVerbName(fix.verb));
    json.member("auto", fix.automatic);
    json.member("how", englishOrNothing(fix.how));
    json.member("loses", englishOrNothing(fix.loses));
    json.endObject();
}

void writePlaces(JsonWriter& json, const std::vector<FindingPlace>& places)
{
    json.beginArray();
    for (const FindingPlace& place : places) {
        json.beginObject();
        json.member("filePos", place.filePos);
        json.member("length", place.length);
        json.member("offset", place.offset ? std::optional(place.offset->value) : std::nullopt);
        json.endObject();
    }
    json.endArray();
}

void writeConsumerEffects(JsonWriter& json, const ConsumerEffects& effects)
{
    json.beginObject();
    json.key("effects").beginArray();
    for (const FetchEffect& each : effects.ranges) {
        json.beginObject();
        json.member("kind", fetchEffectName(each.kind));
        json.member("firstOffset", each.from.value);
        json.member("lastOffset", (each.to + -1).value);
        json.member("exact", each.isExact);
        json.memberIf(each.kind == FetchEffect::Kind::Skips && !spellsText(each.resumesAt.value), "resumesAt", each.resumesAt.value);
        json.memberIf(each.records > 0, "records", each.records - each.emptyOffsets);
        if (each.emptyOffsets > 0) {
            json.member("emptyOffsets", each.emptyOffsets);
        }
        json.memberIf(each.scanBytes > 0, "scanBytes", each.scanBytes);
        json.endObject();
    }
    json.endArray();

    if (effects.emptyOffsets > 0) {
        json.member("emptyOffsets", effects.emptyOffsets);
    }
    json.member("stopsAtCrc", effects.stopsAtCrc);
    if (effects.failsWholePoll) {
        json.member("failsWholePoll", true);
    }
    json.member("partial", effects.isPartial);
    if (effects.dependsOnFetchStart) {
        json.member("dependsOnFetchStart", true);
    }
    json.member("delayedFrom", valueOf(effects.delayedFrom));
    json.key("groups").beginArray();
    for (const std::string& group : effects.groups) {
        json.value(group);
    }
    json.endArray();
    json.endObject();
}

} // namespace

void writeFinding(JsonWriter& json, const FindingOrigin& origin, const Finding& finding, const CaseFixes& fixes)
{
    const FindingPlace* const place = finding.places.empty() ? nullptr : &finding.places.front();
    json.member("id", finding.id);
    json.member("severity", severityName(finding.severity));
    if (!origin.path.empty()) {
        json.member("path", origin.path);
    }
    if (!origin.dir.empty() && !finding.dir.empty()) {
        json.member("dir", origin.dir);
    }
    if (!finding.lineOf.empty()) {
        json.member("lineOf", escapeName(finding.lineOf));
    }
    json.member("segment", finding.segment ? std::optional(finding.segment->value) : std::nullopt);
    json.member("file", finding.file.empty() ? std::nullopt : std::optional(escapeName(finding.file)));
    json.member("filePos", place != nullptr ? std::optional(place->filePos) : std::nullopt);
    json.member("offset", place != nullptr && place->offset ? std::optional(place->offset->value) : std::nullopt);
    json.member("count", finding.count);
    json.member("title", english(findingTitle(finding)));
    json.member("sentence", english(finding.sentence));
    json.key("evidence").beginObject();
    for (const Evidence& evidence : labelledEvidence(finding)) {
        json.key(evidence.key);
        writeArgument(json, evidence.value);
    }
    json.endObject();
    json.member("cause", englishOrNothing(finding.cause));
    json.member("broker", englishOrNothing(finding.broker));
    json.member("effect", effectName(finding.effect));
    json.key("repair");
    writeRepair(json, fixes.fixOf(finding));
    json.member("harmless", finding.harmless);
    if (finding.assumes.crash) {
        json.member("copyExplains", true);
    }
    if (finding.consumers != nullptr) {
        json.key("consumers");
        writeConsumerEffects(json, *finding.consumers);
    }
    json.key("places");
    writePlaces(json, finding.places);
}

static void writeLostRecords(JsonWriter& json, const AffectedEntry& lost)
{
    constexpr std::size_t kMostRanges = 100;
    const std::span<const OffsetSpan> spans = lost.offsets.spans();
    json.beginObject();
    json.member("count", lost.count);
    json.member("upTo", lost.count > 0 && lost.bound == CountBound::UpTo);
    json.key("ranges").beginArray();
    for (const OffsetSpan& span : spans.first(std::min(spans.size(), kMostRanges))) {
        json.beginObject();
        json.member("from", span.from.value);
        json.member("to", span.to.value);
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

void writeLoss(JsonWriter& json, const AffectedRecords& affected)
{
    constexpr std::array kFigures{
        std::pair("missing", LossFigure::Missing), std::pair("suspected", LossFigure::Suspected),
        std::pair("givenUp", LossFigure::GivenUp), std::pair("discarded", LossFigure::Discarded)};
    FigureSum all;
    for (const auto& [name, figure] : kFigures) {
        const FigureSum sum = sumOfFigure(affected, figure);
        json.member(name, sum.count());
        all.join(sum);
    }

    json.key("partitions").beginArray();
    for (const AffectedPartition* const partition : all.partitions) {
        json.beginObject();
        json.member("partition", escapeName(partition->name));
        for (const auto& [name, figure] : kFigures) {
            writeLostRecords(json.key(name), recordsInFigure(*partition, figure));
        }
        json.endObject();
    }
    json.endArray();
}

void writeVerdict(JsonWriter& json, const Assessment& assessment)
{
    const Lead lead = leadOf(assessment);
    const Verdict& verdict = assessment.verdict;
    const Problem& problem = verdict.problem;
    const NextStartup& startup = verdict.startup;
    json.beginObject();
    json.member("severity", problem.severity ? std::optional(severityName(*problem.severity)) : std::nullopt);
    json.member("harm", problem.severity && !verdict.incidents.empty()
                            ? std::optional(harmName(verdict.incidents.front().harm.kind))
                            : std::nullopt);
    json.member("sentence", english(lead.headline.text.whole()));
    json.member("worstFinding", problem.severity ? std::optional(problem.worstId) : std::nullopt);
    json.key("start").beginObject();
    json.member("outcome", outcomeName(startup.outcome));
    json.member("sentence", english(startup.sentence));
    json.member("reason", englishOrNothing(startup.reason));
    json.member("remainingProblems", startup.remaining);
    writeSentences(json, "notes", startup.notes);
    json.endObject();
    json.key("loss").beginObject();
    json.member("offsets", startup.lostOffsets);
    json.member("records", startup.lostRecords);
    json.member("intactRecords", startup.intactRecords);
    json.member("sentence", english(startup.lossSentence));
    writeLoss(json, verdict.affected());
    json.endObject();
    if (!verdict.affected().partitions.empty()) {
        json.key("affected").raw(affectedToJson(verdict.affected()));
        writeLossTable(json.key("table"), lead.table);
    }
    json.key("readers").beginObject();
    json.member("findings", startup.misleading);
    json.member("sentence", english(startup.consumersSentence));
    json.endObject();
    json.key("action").beginObject();
    json.member("kind", std::string_view(verdict.action.name));
    json.member("sentence", english(sentenceOf(verdict.action)));
    json.endObject();
    json.member("complete", verdict.complete);
    writeSentences(json, "notChecked", verdict.notChecked);
    writeSentences(json, "scope", verdict.scope);
    json.endObject();
}

static void writeStep(JsonWriter& json, const Step& step)
{
    constexpr std::array kKinds{"advice", "stop",   "repair", "check", "check", "export",
                                "advice", "advice", "fetch",  "hold",  "start"};
    json.beginObject();
    json.member("text", english(step.text));
    json.member("note", englishOrNothing(step.note));
    writeSentences(json, "setUp", step.setUp);
    json.member("command", step.command.empty() ? std::nullopt : std::optional(step.command));
    if (!step.replays.empty()) {
        json.key("replayCommands").beginArray();
        for (const std::string& replay : step.replays) {
            json.value(replay);
        }
        json.endArray();
    }
    json.member("loses", englishOrNothing(step.loses));
    json.member("kind", std::string_view(kKinds.at(step.kind)));
    json.member("needsCluster", step.needsCluster);
    json.member("startsBroker", step.startsBroker);
    json.member("rehearsed", step.rehearsed);
    json.member("host", step.host.empty() ? std::nullopt : std::optional(escapeName(step.host)));
    json.member("endsOutage", step.endsOutage);
    json.key("incidents").beginArray();
    for (const std::uint64_t incident : step.incidents) {
        json.value(incident);
    }
    json.endArray();
    json.endObject();
}

void writeIncidentSteps(JsonWriter& json, const CaseIncident& incident)
{
    json.member("title", english(incident.title));
    if (incident.asksForSource()) {
        json.member("ifCrashed", english(incident.ifCrashed));
    }
    if (const Incident& first = incident.first; first.kind == Incident::Kind::Problem) {
        json.member("harm", harmName(first.harm.kind));
        json.member("harmedRecords", first.harm.records > 0 ? std::optional(first.harm.records) : std::nullopt);
        json.member("question", first.isQuestion);
    }
    json.member("certainty", std::string_view(incident.inferred ? "inferred" : "proven"));
    writeSentences(json, "why", incident.why);
    json.key("steps").beginArray();
    for (const Step& step : incident.steps) {
        // Whoever runs the steps of one incident after another must not run a repair twice.
        const bool done = step.kind == StepSpec::Repair && incident.index > step.incidents.front();
        writeStep(json,
                  done ? Step(Action{.advice = sentence(TR("The repair of an earlier incident resolves this too."))})
                       : step);
    }
    json.endArray();
}

void writeRecentDeletions(JsonWriter& json, const RecentDeletions& deletions)
{
    json.beginArray();
    for (const RecentDeletion& line : deletions.lines) {
        json.beginObject();
        json.member("kind", deletionKindName(line.kind));
        json.member("time", line.time.value);
        json.member("source", std::string_view(line.isServerLogTime ? "serverLog" : "metadataLog"));
        json.key("topics").beginArray();
        for (const std::string& topic : line.topics) {
            json.value(escapeName(topic));
        }
        json.endArray();
        json.member("message", english(line.text));
        json.endObject();
    }
    json.endArray();
}

void writeSteps(JsonWriter& json, std::span<const Step> steps)
{
    json.beginArray();
    for (const Step& step : steps) {
        writeStep(json, step);
    }
    json.endArray();
}

void writeIncidents(JsonWriter& json, const Assessment& assessment, std::uint64_t listed)
{
    json.beginArray();
    for (const CaseIncident& incident : assessment.incidents) {
        json.beginObject();
        json.member("severity", severityName(incident.first.severity));
        writeIncidentSteps(json, incident);
        json.key("assumes").beginArray();
        for (const AssumptionRow& row : assumptionRows()) {
            if (assessment.findings[incident.first.cause].assumes.*row.holds) {
                json.value(row.name);
            }
        }
        json.endArray();
        json.key("findings").beginArray();
        for (const std::uint64_t i : incident.findings) {
            if (i < listed) {
                json.value(i);
            }
        }
        json.endArray();
        json.endObject();
    }
    json.endArray();
}

void writeBrokers(JsonWriter& json, const Case& subject, std::span<const BrokerSource> sources)
{
    json.beginArray();
    for (std::size_t i = 0; i < subject.brokers().size(); ++i) {
        const Broker& broker = subject.brokers()[i];
        if (!broker.inView) {
            continue;
        }
        const std::string_view source = broker.settings.isReleaseGiven() ? "given"
                                        : !broker.writer                 ? "default"
                                        : broker.writer->exact           ? "files"
                                                                         : "files-at-most";
        json.beginObject();
        json.member("nodeId", broker.nodeId ? std::optional<std::int64_t>(*broker.nodeId) : std::nullopt);
        json.member("running", broker.running);
        json.member("source", sourceName(i < sources.size() ? sources[i] : broker.source));
        json.member("release", releaseText(broker.settings.release));
        json.member("releaseSource", source);
        json.endObject();
    }
    json.endArray();
}

void writeScanned(JsonWriter& json, const CheckScanned& scanned, double seconds)
{
    json.beginObject();
    json.member("bytes", scanned.bytes);
    json.member("batches", scanned.batches);
    json.member("records", scanned.records);
    json.key("seconds").raw(fmt::format("{:.3f}", seconds));
    json.endObject();
}

Tone toneOf(Severity severity)
{
    switch (severity) {
    case Severity::Fatal:
    case Severity::Offline:
    case Severity::Loss:
        return Tone::Bad;
    case Severity::Wrong:
    case Severity::Degraded:
        return Tone::Warning;
    case Severity::Info:
        break;
    }
    return Tone::Dim;
}

} // namespace core
