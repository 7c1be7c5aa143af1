#pragma once
// What `check --json` answers, by ids and values. Tests that use it do not break when a message is reworded.

#include <algorithm>
#include <string>
#include <vector>

#include "tests/cli/cli_run.h"

namespace test {

/// The kinds of these steps in their order, as in "stop repair check start".
inline std::string stepKinds(const Json& steps)
{
    std::string kinds;
    for (const Json& step : steps) {
        kinds.append(kinds.empty() ? "" : " ").append(step.at("kind").get<std::string>());
    }
    return kinds;
}

/// The finding that causes one of the incidents of `answer`.
inline const Json& causeOf(const Json& incident, const Json& answer)
{
    return answer.at("findings").at(incident.at("findings").at(0).get<std::size_t>());
}

class CheckAnswer {
public:
    /// `run` is a run of `check --json`.
    explicit CheckAnswer(const CliRun& run)
        : json_(run.json())
    {
    }

    const Json& json() const { return json_; }
    const Json& steps() const { return json_.at("steps"); }
    const Json& loss() const { return json_.at("verdict").at("loss"); }

    /// "will-not-start", "dir-offline", "clean", "unclean" or "unknown".
    std::string startOutcome() const { return json_.at("verdict").at("start").at("outcome"); }

    std::vector<Json> findings(const std::string& id) const
    {
        std::vector<Json> found = json_.at("findings");
        std::erase_if(found, [&](const Json& finding) { return finding.at("id") != id; });
        return found;
    }

    bool has(const std::string& id) const { return !findings(id).empty(); }

    /// The first finding with this id. Without one it throws, which fails the test.
    Json finding(const std::string& id) const { return findings(id).at(0); }
    Json evidence(const std::string& id) const { return finding(id).at("evidence"); }

    /// Everything was read, nothing is worse than a note, and no question is open.
    bool isAllClear() const
    {
        const auto isNote = [](const Json& incident) { return incident.at("severity") == "info"; };
        const Json& incidents = json_.at("incidents");
        const bool isSettled = json_.at("verdict").at("complete") == true && !json_.value("unsettled", false);
        return isSettled && std::all_of(incidents.begin(), incidents.end(), isNote);
    }

private:
    Json json_;
};

} // namespace test
