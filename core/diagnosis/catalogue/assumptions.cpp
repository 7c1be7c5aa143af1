#include "core/diagnosis/catalogue/assumptions.h"

#include <algorithm>

namespace core {

namespace {

constexpr AssumptionRow kAssumptionRows[] = {
    {&Assumptions::crash, "crash"},
    {&Assumptions::oneBroker, "one-broker", TR("Are {logDirs} in the same broker's log.dirs?"),
     TR("To find out, add the broker's server.properties or server log. If they are not, check each "
        "directory alone.")},
    {&Assumptions::completeCopy, "complete-copy", TR("Is this copy complete?"),
     TR("Other files are cut off or absent too, as in a copy that broke off. To find out, compare the "
        "names and sizes with the broker's.")},
    {&Assumptions::neverCompacted, "never-compacted", TR("Has {topic} always had cleanup.policy=delete?"),
     TR("To find out, add the output of kafka-configs.sh --describe for the topic.")},
    {&Assumptions::version, "version", TR("Is the broker's Kafka version newer than {lastSpared}?"),
     TR("To find out, add the broker's server log. You can also state the version.")},
    {&Assumptions::acksOne, "acks-one", TR("Do producers use acks=1?"),
     TR("To find out, look at the producers' settings. With acks=all, these records were never acknowledged.")},
};

} // namespace

std::span<const AssumptionRow> assumptionRows()
{
    return kAssumptionRows;
}

const AssumptionRow* questionAbout(const Assumptions& assumptions)
{
    const auto* const first =
        std::ranges::find_if(kAssumptionRows, [&](const AssumptionRow& row) { return assumptions.*row.holds; });
    return first != std::end(kAssumptionRows) && first->question != nullptr ? first : nullptr;
}

} // namespace core
