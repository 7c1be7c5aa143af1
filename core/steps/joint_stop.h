#pragma once
// The steps normally stop running brokers one at a time. That does not work once a wrong log start offset has spread: a
// broker that keeps running deletes its copy of the records, and passes the offset on to each repaired replica again.
// All brokers of such a partition therefore stop together.

#include <functional>
#include <set>

#include "core/health/model/step.h"

namespace core {

/// Returns the Stop mark for an incident whose brokers stop together. `damaged` are those that lack the records, and
/// must not be empty.
Step jointStopMark(const std::set<std::size_t>& damaged, const std::set<std::size_t>& others);

/// Collects the Stop marks of a procedure.
class JointStop {
public:
    using Brokers = std::vector<std::size_t>;

    void add(const Step& mark);
    /// A mark names only one of its damaged brokers as such. The repair commands have them all.
    void addRepairs(const std::vector<Step>& repairs);
    bool includes(std::size_t broker) const { return together_.contains(broker); }
    /// Words the stop of a turn in which at least one broker runs.
    Text text(const Brokers& turn, const std::function<bool(std::size_t)>& runs,
              const std::function<Text(const Brokers&)>& namesOf) const;

private:
    std::set<std::size_t> together_;
    std::set<std::size_t> damaged_; // these stop first, or they would be elected and pass on what they lack
    Text reason_;
};

} // namespace core
