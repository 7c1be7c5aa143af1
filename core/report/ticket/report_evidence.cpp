#include "core/report/ticket/report_evidence.h"

#include <algorithm>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/io/path.h"
#include "core/report/evidence/illustrate.h"
#include "core/report/ticket/cause_chain.h"
#include "core/report/ticket/figure_svg.h"
#include "core/report/ticket/report_words.h"

namespace core {

namespace {

/// The cause of each incident, and then the other findings about corrupt bytes of a log. The remaining ones follow
/// from a cause or repeat it, so a picture would add little.
std::vector<const Finding*> findingsToIllustrate(const Report& report)
{
    const bool isFull = report.length == ReportLength::Full;
    const std::size_t mostInAll = isFull ? 200 : 20;
    const std::size_t mostBesideCause = isFull ? mostInAll : 2;

    std::vector<const Finding*> causes;
    std::vector<const Finding*> others;
    for (const ReportIncident& incident : report.incidents) {
        if (!incident.isProblem()) {
            continue;
        }
        causes.push_back(&incident.cause.finding);

        const std::size_t most = others.size() + mostBesideCause;
        for (const std::size_t number : incident.told.findings) {
            const Finding& finding = report.assessment->findings[number];
            const bool isCorruption = finding.has(Trait::CorruptLog | Trait::WrongCrc | Trait::CorruptHeader);
            if (isCorruption && &finding != causes.back() && others.size() < most) {
                others.push_back(&finding);
            }
        }
    }

    causes.insert(causes.end(), others.begin(), others.end());
    causes.resize(std::min(causes.size(), mostInAll));
    return causes;
}

/// The incident about an index that makes startup read the corrupt bytes of the worst incident. May be null.
const ReportIncident* triggerOfWorst(const Report& report)
{
    if (report.incidents.empty()) {
        return nullptr;
    }
    const CauseChain chain = causeChainOf(report, report.incidents.front().told, /*hasLogLine=*/false);
    return chain.includes ? &report.incidents.at(*chain.includes) : nullptr;
}

/// Page 1 says that startup rereads the later segments, and this says why.
void explainTrigger(ReportEvidence& evidence, const Finding& trigger, const Finding& worst)
{
    const auto found = evidence.illustrations.find(&trigger);
    if (found == evidence.illustrations.end() || !trigger.segment || trigger.segment >= worst.segment) {
        return;
    }
    Illustration& picture = found->second;
    picture.saysAll = true;
    picture.remark = sentence(TR("Recovering segment %1 deletes the later producer snapshots. To rebuild them, the "
                                 "broker reads segment %2, which a normal startup skips."),
                              {arg::number(trigger.segment->value), arg::number(worst.segment->value)});
}

/// `findings` are all in one directory, which is listed only once for them.
void illustrateDirectory(ReportEvidence& evidence, const Report& report, std::span<const Finding* const> findings,
                         Illustrator& illustrator, const RunContext& context)
{
    const auto partition = std::ranges::find(report.partitions, findings.front()->dir, &ReportPartition::dir);
    Result<PartitionDir> listed = partition != report.partitions.end() ? glancePartition(report, *partition) : Error{};

    EvidenceFiles files{*report.input};
    if (listed) {
        listed.value().dir = partition->dir;
        listed.value().directory = report.input;
        files.partition = &listed.value();
        files.isFullyRead = partition->complete && report.depth != Depth::Glance;
        for (const ReportFinding& each : partition->findings) {
            if (isProblem(each.finding)) {
                files.problems.push_back(&each.finding);
            }
        }
    }

    for (const Finding* const finding : findings) {
        std::optional<Illustration> found =
            context.stopRequested() ? std::nullopt : illustrator.illustrate(*finding, files);
        if (found) {
            evidence.illustrations.emplace(finding, std::move(*found));
        }
    }
}

/// The catalogue has a general sentence for each effect, such as "Startup leaves this unchanged."
bool hasOwnBrokerSentence(const Finding& finding)
{
    const auto isGeneral = [&](BrokerEffect effect) { return finding.broker == sentence(expectedAtStartup(effect)); };
    return std::ranges::none_of(std::array{finding.effect, BrokerEffect::DoesNotNotice, BrokerEffect::LeavesIt},
                                isGeneral);
}

/// The most important first. `picture` may be null.
std::vector<Text> sentencesAbout(const Finding& finding, const Illustration* picture, ReportLength length)
{
    std::vector<Text> sentences;
    const auto add = [&sentences](const Text& text) {
        if (!text.empty() && std::ranges::count(sentences, text) == 0) {
            sentences.push_back(text);
        }
    };
    const bool isBrief = picture != nullptr && length != ReportLength::Full;

    if (!isBrief || picture->heading.empty()) {
        add(finding.sentence);
    }
    if (picture != nullptr) {
        add(picture->remark);
    }
    if (isBrief && picture->saysAll) {
        return sentences;
    }

    if (finding.has(Trait::Logged)) {
        add(finding.cause); // what the quoted message means
    } else if (!finding.cause.empty()) {
        add(sentence(TR("Likely cause: %1"), {finding.cause}));
    }
    // The reason for which startup fails mostly repeats the finding in the broker's words.
    const bool fails = finding.effect == BrokerEffect::WillNotStart || finding.effect == BrokerEffect::DirOffline;
    if (hasOwnBrokerSentence(finding) && (length == ReportLength::Full || !fails)) {
        add(finding.broker);
    }

    if (isBrief && sentences.size() > 2) {
        sentences.resize(2);
    }
    if (picture != nullptr && picture->showsFirstPlaceOnly && finding.count > 1) {
        add(sentence(TR("This is the first of %1 places."), {cell::count(finding.count)}));
    }
    return sentences;
}

ReportBlock figureBlock(const Figure& figure, const std::string& title, const ReportLanguage& language)
{
    ReportBlock block{.kind = ReportBlock::Kind::Picture, .text = figureSvg(figure, title, language)};
    for (const std::vector<Text>& row : figure.table) {
        std::ranges::transform(row, std::back_inserter(block.rows.emplace_back()),
                               [&](const Text& text) { return text.empty() ? std::string() : language.text(text); });
    }
    return block;
}

} // namespace

void addEvidence(Report& report, const ReportInput& input)
{
    std::vector<const Finding*> wanted = findingsToIllustrate(report);
    Illustrator illustrator(report.payload, input.limitBytes(), input.context);
    ReportEvidence evidence;

    // The directory of the worst finding comes first, because the limit of bytes may not suffice for all.
    for (auto first = wanted.begin(); first != wanted.end() && !input.context.stopRequested();) {
        const std::string& dir = (*first)->dir;
        const auto end =
            std::stable_partition(first, wanted.end(), [&dir](const Finding* each) { return each->dir == dir; });
        illustrateDirectory(evidence, report, {first, end}, illustrator, input.context);
        first = end;
    }

    if (const ReportIncident* const trigger = triggerOfWorst(report)) {
        explainTrigger(evidence, trigger->cause.finding, report.incidents.front().cause.finding);
    }
    report.evidence = std::make_shared<const ReportEvidence>(std::move(evidence));
}

std::vector<const ReportIncident*> problemsInEvidenceOrder(const Report& report)
{
    const ReportIncident* const trigger = triggerOfWorst(report);
    std::vector<const ReportIncident*> problems;
    for (const ReportIncident& incident : report.incidents) {
        if (incident.isProblem()) {
            problems.insert(&incident == trigger && !problems.empty() ? problems.begin() + 1 : problems.end(),
                            &incident);
        }
    }
    return problems;
}

bool isIllustrated(const Report& report, const Finding& finding)
{
    return report.evidence != nullptr && report.evidence->illustrations.contains(&finding);
}

std::vector<ReportBlock> evidenceBlocks(const Report& report, const ReportIncident& incident, const Finding& finding,
                                        const ReportLanguage& language)
{
    const Illustration* const picture =
        isIllustrated(report, finding) ? &report.evidence->illustrations.at(&finding) : nullptr;
    const bool isCause = &finding == &incident.cause.finding;
    const Severity severity = isCause ? incident.severity : finding.severity;
    const bool hasOwnHeading = picture != nullptr && !picture->heading.empty();
    const std::string path = finding.file.empty() ? finding.partition() : joinPath(finding.dir, finding.file);

    ReportBlock heading{.kind = ReportBlock::Kind::Heading,
                        .text = language.text(hasOwnHeading ? picture->heading : findingTitle(finding)),
                        .style = std::string(severityName(severity)),
                        .level = 2,
                        .badge = language.text(isCause ? labelOf(incident.told.first).badge : severityTitle(severity))};
    heading.mark = severitySignSvg(severity, heading.badge);
    heading.aside = language.text(cell::asText(arg::path(path)));
    std::vector<ReportBlock> blocks = {heading};

    if (picture != nullptr) {
        blocks.push_back(figureBlock(picture->figure, heading.text, language));
    }

    // Below a picture, the sentence that page 1 has in its chain of causes is not said again.
    std::vector<Text> texts = sentencesAbout(finding, picture, report.length);
    const bool mayRepeatChain = picture != nullptr && incident.told.index == 0 && report.length != ReportLength::Full;
    if (mayRepeatChain && texts.size() > 1 &&
        std::ranges::count(causeChainOf(report, incident.told, /*hasLogLine=*/false).links, finding.sentence) > 0) {
        std::erase(texts, finding.sentence);
    }

    ReportBlock sentences;
    for (const Text& text : texts) {
        sentences.rows.push_back({language.text(text)});
    }
    blocks.push_back({.kind = ReportBlock::Kind::Paragraph,
                      .text = sentencesOf(sentences),
                      .aside = language.text(cell::asText(arg::name(finding.id)))});
    return blocks;
}

} // namespace core
