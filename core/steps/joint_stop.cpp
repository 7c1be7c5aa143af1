// A plain Stop mark has no words. A joint one has the reason for stopping together, and a damaged broker comes first in
// its list.

#include "core/steps/joint_stop.h"

namespace core {

Step jointStopMark(const std::set<std::size_t>& damaged, const std::set<std::size_t>& others)
{
    Step mark{.text = sentence(
                  CORE_TEXT("core", "Their partitions go offline, but a broker left running can delete its copy of the "
                                    "missing records at its next retention check (every 5 minutes by default).")),
              .kind = StepSpec::Stop,
              .brokers = {damaged.begin(), damaged.end()}};
    for (const std::size_t broker : others) {
        if (!damaged.contains(broker)) {
            mark.brokers.push_back(broker);
        }
    }
    return mark;
}

void JointStop::add(const Step& mark)
{
    if (mark.text.empty()) {
        return;
    }
    reason_ = mark.text;
    together_.insert(mark.brokers.begin(), mark.brokers.end());
    damaged_.insert(mark.brokers.front());
}

void JointStop::addRepairs(const std::vector<Step>& repairs)
{
    for (const Step& repair : repairs) {
        damaged_.insert(repair.brokers.begin(), repair.brokers.end());
    }
}

Text JointStop::text(const Brokers& turn, const std::function<bool(std::size_t)>& runs,
                     const std::function<Text(const Brokers&)>& namesOf) const
{
    Brokers first;
    Brokers later;
    Brokers down;
    for (const std::size_t broker : turn) {
        if (!runs(broker)) {
            down.push_back(broker);
        } else if (damaged_.contains(broker)) {
            first.push_back(broker);
        } else {
            later.push_back(broker);
        }
    }

    Text stop;
    if (first.empty() || later.empty()) {
        stop = sentence(CORE_TEXT("core", "Stop %1 now. %2"),
                        {arg::text(namesOf(first.empty() ? later : first)), arg::text(reason_)});
    } else {
        stop = sentence(CORE_TEXT("core", "Stop %1 now, and %2 right afterwards. %3"),
                        {arg::text(namesOf(first)), arg::text(namesOf(later)), arg::text(reason_)});
    }
    if (down.empty()) {
        return stop;
    }
    const Text keepStopped = sentence(CORE_TEXT("core", "Keep %1 stopped."), {arg::text(namesOf(down))});
    return sentence(CORE_TEXT("core", "%1 %2"), {arg::text(keepStopped), arg::text(stop)});
}

} // namespace core
