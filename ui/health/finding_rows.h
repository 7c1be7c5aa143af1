#pragma once
// Sorts the findings of a replica into problems and notes. A problem is a cause with what follows from it.

#include <span>

#include "core/diagnosis/incidents/incident.h"
#include "core/diagnosis/offsets/account.h"
#include "ui/document/health_words.h"
#include "ui/widgets/problem_list.h"

namespace ui {

/// By severity and by file, each finding is a problem of its own.
enum class GroupBy : std::uint8_t { Incident, Severity, File };

struct FindingFilter {
    QString text = {};                   // in the title, sentence, place, file or id
    std::optional<HarmGroup> group = {}; // this severity alone
    bool normal = true;                  // those that are normal, too
    GroupBy by = GroupBy::Incident;
};

/// One place of a finding. A finding without places has the place 0.
struct FindingSpot {
    std::size_t finding = 0;
    std::size_t place = 0;
    friend bool operator==(const FindingSpot&, const FindingSpot&) = default;
};

/// Refers to the findings by their index in the list that it was made from.
struct FindingRows {
    struct Problem {
        std::vector<std::size_t> findings = {};   // the cause first
        std::size_t repeats = 1;                  // the incidents that it stands for
        const core::Incident* incident = nullptr; // null for a single finding
    };

    std::vector<Problem> problems = {};
    std::vector<std::size_t> notes = {};
    bool hasNotice = false; // the first note may explain what the user saw

    /// -1 if the finding is in no such row.
    int problemRowOf(std::size_t finding) const;
    int noteRowOf(std::size_t finding) const;
    /// The findings that share a row with this one, itself included.
    std::vector<std::size_t> rowMatesOf(std::size_t finding) const;
    /// All that passed the filter, in the order of the rows.
    std::vector<std::size_t> listed() const;
};

/// `incidents` refer to `findings`, and must outlive the result.
FindingRows arrangeFindings(std::span<const core::Finding> findings, std::span<const core::Incident> incidents,
                            const FindingFilter& filter);

/// `account` may be null.
std::vector<ProblemList::Row> wordProblemRows(const FindingRows& rows, std::span<const core::Finding> findings,
                                              const core::Account* account, GroupBy by);
std::vector<ProblemList::Row> wordNoteRows(const FindingRows& rows, std::span<const core::Finding> findings);

} // namespace ui
