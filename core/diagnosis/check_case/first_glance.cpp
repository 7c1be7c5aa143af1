#include "core/diagnosis/check_case/first_glance.h"

#include <algorithm>

#include "core/base/kafka_names.h"
#include "core/diagnosis/check_case/assess.h"

namespace core {

namespace {

std::set<std::string> namesOfLargest(std::vector<PartitionSize> partitions, std::size_t count)
{
    std::ranges::stable_sort(partitions, std::greater<>(), &PartitionSize::logBytes);
    std::set<std::string> names;
    for (const PartitionSize& partition : std::span(partitions).first(count)) {
        names.insert(partition.dir);
    }
    return names;
}

} // namespace

bool isProblemSoFar(const Finding& finding)
{
    // Whether a logged error is over, and whether the broker ran during a copy, is only known after the full check.
    return isProblem(finding) && !finding.assumes.crash && !finding.has(Trait::Logged);
}

bool isCorruptInItself(const Finding& finding)
{
    return isProblem(finding) && finding.has(Trait::OwnBytes) && !finding.has(Trait::CorruptTail);
}

void glanceFirst(const Case& subject, const CaseSize& size, const RunContext& context,
                 const std::function<void(Finding)>& found)
{
    if (size.isQuickToRead()) {
        return;
    }

    std::set<std::tuple<std::size_t, std::string, std::string>> filesWithProblem;
    AssessEvents events;
    events.finding = [&](Finding finding) {
        if (isProblemSoFar(finding) && !context.stopRequested()) {
            const auto [known, isNew] = filesWithProblem.emplace(finding.logDir, finding.dir, finding.file);
            if (isNew) {
                found(std::move(finding));
            }
        }
    };
    const auto glanceAtLargest = [&](std::size_t count) {
        AssessOptions options = AssessOptions::atDepth(Depth::Glance);
        options.partitions = namesOfLargest(size.partitions, count);
        options.partitions.erase(kClusterMetadataDir); // naming it would select all
        assess(subject, options, context.withoutProgress(), events);
    };

    // A glance at thousands of small partitions takes seconds too, and a few large ones have most of the records.
    constexpr std::size_t kLargeCount = 16;
    if (size.partitions.size() > 4 * kLargeCount) {
        glanceAtLargest(kLargeCount);
    }
    glanceAtLargest(size.partitions.size());
}

} // namespace core
