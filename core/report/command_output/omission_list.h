#pragma once
// The omissions of all plans of one command, as the sentences that follow their files in the terminal. An omission says
// what a plan leaves out and why, or gives a warning. The replicas of a partition tend to have the same ones, so each
// reason is given once, with all the places that it is about.

#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/change/plan.h"

namespace core {

class Case;

class OmissionList {
public:
    /// If the case has several log dirs, the places that are added from now on include the name of theirs.
    void nameLogDirsOf(const Case& subject);
    /// `omissions` are those of the plan that are to be listed.
    /// `isOneOfSeveralPartitions`: the command makes a plan for each partition, so a warning must name this one.
    void add(const RepairPlan& plan, const std::vector<PlanOmission>& omissions, bool isOneOfSeveralPartitions);

    /// In the order in which the reasons first appeared. Unless `verbose`, a long list of places is shortened.
    std::vector<Text> sentences(bool verbose) const;

private:
    enum class Kind : std::uint8_t {
        Skipped, // the plan leaves the place unchanged
        Caution, // about a place that it changes, or about the plan as a whole
    };
    struct Entry {
        Kind kind = Kind::Caution;
        Text reason = {};
        std::set<std::string> places = {};
    };

    Entry& entryFor(Kind kind, const Text& reason);
    std::string placeOf(const RepairPlan& plan, const std::string& pathInLogDir) const;

    std::optional<std::string> parentOfLogDirs_; // with a final slash, or empty if they share only the root
    std::vector<Entry> entries_;
    std::map<std::pair<Kind, std::string>, std::size_t> indexByEnglishReason_;
};

} // namespace core
