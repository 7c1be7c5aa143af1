#pragma once
// A plan has an omission for each problem that it leaves. The terminal drops those that would only repeat what is
// printed above the list of files.

#include <optional>
#include <set>
#include <span>
#include <string>
#include <vector>

#include "core/base/text.h"
#include "core/change/plan.h"

namespace core {
struct Finding;
struct PlanSummary;
} // namespace core

namespace app {

struct Arguments;

class RepeatedOmissions {
public:
    explicit RepeatedOmissions(const Arguments& arguments);

    /// The summary was printed, with the damage that it explains.
    void addSummary(const core::PlanSummary& summary);
    /// The advice on the records that stay unreadable was printed. `problems` are those before the plan.
    void addAdvice(const core::PlanSummary& summary, std::span<const core::Finding> problems);
    /// This problem was named, along with the hint to run `check`.
    void addProblem(const core::Finding& finding);

    bool contains(const core::PlanOmission& omission) const;

private:
    bool verbose_;
    bool restoresBits_;
    /// An omission about one of these files is a repetition, whatever its reason.
    std::set<std::string> files_;
    /// An omission with one of these reasons is a repetition, whatever its file. The reasons are kept in English.
    std::set<std::string> reasons_;

    /// For the omissions that name a partition instead of its corrupt segment.
    struct PartitionProblem {
        std::string partition;
        std::optional<core::Offset> segment;
        core::Text reason;
    };
    std::vector<PartitionProblem> advisedProblems_;
};

} // namespace app
