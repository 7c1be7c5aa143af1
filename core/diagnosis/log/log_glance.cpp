#include "core/diagnosis/log/log_glance.h"

#include <algorithm>
#include <limits>

#include "core/format/batch.h"

namespace core {

namespace {

void reportLimit(CheckContext& context, const Segment& segment)
{
    FindingDraft finding = context.draft("log-size-limit", Severity::Fatal, segment);
    finding.places = {{kMostLogBytes, segment.log.size - kMostLogBytes, {}}};
    finding.fact("logSize", segment.log.size);
    context.report(std::move(finding));
}

void reportAboveConfig(CheckContext& context, const Segment& segment)
{
    FindingDraft finding = context.draft("log-size-above-config", Severity::Info, segment);
    if (!context.isGiven({"segment.bytes", "log.segment.bytes"})) {
        finding.variant("default");
    }
    finding.fact("logSize", segment.log.size).fact("segmentBytes", context.settings().segmentBytes);
    context.report(std::move(finding));
}

} // namespace

void glanceLogs(CheckContext& context)
{
    const Settings& settings = context.settings();
    const std::uint64_t most = static_cast<std::uint64_t>(std::max(0, settings.segmentBytes)) +
                               static_cast<std::uint64_t>(std::max(0, settings.maxMessageBytes));
    for (const Segment& segment : context.partition().segments) {
        if (segment.log.size > kMostLogBytes) {
            reportLimit(context, segment);
        } else if (segment.log.size > most) {
            reportAboveConfig(context, segment);
        }
    }
}

} // namespace core
