#pragma once
// One thing to do about a case. Commands, buttons and report text are made from it, and nothing parses them back.
// core/steps makes the steps.

#include <memory>

#include "core/health/catalogue/check_row.h"

namespace core {

struct RepairRequest;

struct Step {
    Text text = {};
    std::string command = {}; // runs as printed; empty: there is none
    Text loses = {};
    StepSpec::Kind kind = StepSpec::Own;
    bool needsCluster = false; // it comes after the brokers have started
    bool rehearsed = false;    // a repair whose text and loss are the result of planning it on an overlay
    bool takesCopy = false;    // it restores from a COPY that the user names
    std::shared_ptr<const RepairRequest> repair = {};
    std::string partition = {};              // the one that it is about, as Finding::partition(); may be empty
    std::vector<std::size_t> brokers = {};   // that must be stopped for it
    std::vector<std::size_t> incidents = {}; // that it serves, in ascending order

    /// It belongs to the procedure as a whole, rather than to the advice of one incident.
    bool isShared() const
    {
        return kind == StepSpec::Stop || kind == StepSpec::Repair || kind == StepSpec::Start || kind == StepSpec::Check;
    }
    /// Whether a list that has room for only so many incidents shows it.
    bool isListed(std::size_t listed) const { return isShared() || incidents.empty() || incidents.front() < listed; }
};

/// Its text, followed by what its command loses.
inline Text sentenceOf(const Step& step)
{
    return step.command.empty() || step.loses.empty()
               ? step.text
               : sentence(CORE_TEXT("core", "%1 What is lost: %2"), {arg::text(step.text), arg::text(step.loses)});
}

} // namespace core
