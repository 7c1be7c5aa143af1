#include "core/report/command_output/check_text.h"

#include <filesystem>
#include <fmt/format.h>

#include "core/base/escape.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "core/report/text/readable.h"

namespace core {

namespace {

/// The pattern that introduces the sentence about what the broker does.
const char* brokerLabel(BrokerEffect effect)
{
    switch (effect) {
    case BrokerEffect::WillNotStart:
        return TR("broker does not start: %1");
    case BrokerEffect::DirOffline:
        return TR("broker takes the log directory offline: %1");
    case BrokerEffect::MakesWorse:
        return TR("broker makes it worse: %1");
    case BrokerEffect::DoesNotNotice:
        return TR("broker does not notice: %1");
    case BrokerEffect::LeavesIt:
        return TR("remains after startup: %1");
    case BrokerEffect::Repairs:
        return TR("broker repairs it: %1");
    case BrokerEffect::Normal:
        break;
    }
    return TR("broker: %1");
}

TonedLine findingHeading(const FindingOrigin& origin, const Finding& finding, const Translate& say)
{
    std::string text =
        fmt::format("{:8}  {}  {}", severityName(finding.severity), finding.id, findingPath(origin, finding));
    text.erase(text.find_last_not_of(' ') + 1);
    if (!finding.places.empty()) {
        const FindingPlace& place = finding.places.front();
        text += ' ' + say(sentence(TR("position %1"), {arg::byte(static_cast<std::int64_t>(place.filePos))}));
        if (place.offset) {
            text += ' ' + say(sentence(TR("offset %1"), {*place.offset}));
        }
    }
    if (finding.count > 1) {
        text += ' ' + say(sentence(TR("(%1 times)"), {arg::count(static_cast<std::int64_t>(finding.count))}));
    }
    return {text, toneOf(finding.severity)};
}

} // namespace

std::string findingPath(const FindingOrigin& origin, const Finding& finding)
{
    std::string path;
    // A finding without a `dir` is about the top level of the log dir.
    for (const std::string& part : {origin.path, finding.dir.empty() ? "" : origin.dir, escapeName(finding.file)}) {
        path += path.empty() || part.empty() ? "" : "/";
        path += part;
    }
    // The path of a finding about a folder beside a log dir contains "../", which is resolved here.
    return finding.file.find("../") == std::string::npos ? path
                                                         : std::filesystem::path(path).lexically_normal().string();
}

std::vector<TonedLine> findingLines(const FindingOrigin& origin, const Finding& finding, const CaseFixes& fixes,
                                    const Translate& say)
{
    std::vector<TonedLine> lines{findingHeading(origin, finding, say)};
    const auto add = [&](const char* label, const Text& text, Tone tone) {
        if (!readable(text).empty()) {
            lines.push_back({"          " + say(sentence(label, {text})), tone});
        }
    };
    add("%1", finding.sentence, Tone::Plain);
    add("%1", consumersText(finding), Tone::Plain);
    add(TR("likely cause: %1"), finding.harmless ? Text{} : finding.cause, Tone::Dim);
    add(brokerLabel(finding.effect), finding.broker == finding.sentence ? Text{} : finding.broker, Tone::Dim);
    add(TR("fix: %1"), finding.harmless ? Text{} : fixes.fixOf(finding).how, Tone::Plain);
    if (const std::optional<TextArg> command = finding.evidence.find("command")) {
        add("%1", sentence("%1", {arg::name(command->text)}), Tone::Plain);
    }
    return lines;
}

} // namespace core
