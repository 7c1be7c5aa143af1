#pragma once
// The steps as people read them. JSON has one entry for each host and command, but a reader wants fewer:
//   - that a stopped broker stays stopped is a part of the heading,
//   - the same step on several hosts or partitions is one, with a command for each,
//   - the fetches of one host are one step, and so are the results of the hosts and their merge,
//   - a restore from a copy and the repair that gives up those records are alternatives, such as 2a and 2b.
// Every answer lists all steps, however little room it has.

#include <span>

#include "core/diagnosis/answer_types/step.h"

namespace core {

struct ListedStep {
    std::string number = {};
    Text heading = {};              // set where the host changes
    std::vector<Step> places = {};  // at least one; the first has the words for all
    std::vector<Step> sequels = {}; // the further parts of the same job, each with its own words and command
    Text setUp = {};                // those notes of Step::setUp that no earlier step has

    const Step& step() const { return places.front(); }
    /// The places, and then the sequels.
    std::vector<Step> parts() const;
    /// "kafka-2:", above the command of that place. Empty if the heading or the title tells.
    Text labelOf(const Step& place) const;
    /// Step::replays of all places.
    std::vector<std::string> replays() const;
};

struct StepListing {
    Text host = {};      // if all steps are done there
    Text condition = {}; // "broker 1 is stopped"; may be empty
    std::vector<ListedStep> steps = {};

    /// "What to do on kafka-1, while broker 1 is stopped"
    Text title() const;
    /// The same for another beginning than "What to do".
    Text titled(const Text& beginning) const;
};

StepListing listingOf(std::span<const Step> steps);

} // namespace core
