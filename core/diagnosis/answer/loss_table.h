#pragma once
// The table of an answer: for each partition, what happened, and how many records are lost or at risk. It only adds up
// the list of affected records. loss_cells.h has its words.

#include <map>

#include "core/diagnosis/incidents/assessment.h"
#include "core/diagnosis/incidents/problem_order.h"
#include "core/diagnosis/offsets/affected_records.h"

namespace core {

/// Tells by its index whether a finding is in view: of a broker or a topic, for example. Empty for the whole case.
using AnswerScope = std::function<bool(std::size_t finding)>;

/// What the steps make of a row's records.
enum class RowOutcome : std::uint8_t {
    Unknown, // the steps are not known yet, or decide nothing
    Lost,
    ProbablyLost,     // the files only suggest the loss, and the steps first look for the records
    LostButRestSaved, // the steps keep those that are at risk
    LostAndRestAtRisk,
    Unreadable,
    Rescued, // if the broker still has their files open
    Discarded,
    StillAtRisk,
    Saved,
    Restored,
    Rebuilt
};

struct LossRow {
    std::string partition = {}; // not escaped; empty if the problem has none
    Text place = {};            // "orders-1", with the brokers if only some replicas are concerned
    std::size_t incident = 0;   // of the assessment
    ProblemLabel label = {};
    Text happened = {}; // a few words

    RecordCount lost = {};     // consumers do not get them, and no given copy has them
    RecordCount atRisk = {};   // intact ones that a start or a wrong index can cost, and those that a copy can restore
    RecordCount inCopies = {}; // of `atRisk`: no replica has them, but a copy does
    std::int64_t exportable = 0;  // of `lost`
    bool hasDestroyedEnd = false; // some of `lost` lay above the high watermark at a crash
    RowOutcome outcome = RowOutcome::Unknown;

    // Of the lost records, or without any, of those that a copy restores.
    std::optional<TimestampMs> firstWritten = {};
    std::optional<TimestampMs> lastWritten = {};
    std::vector<std::string> unreadBy = {}; // groups; escaped

    bool hasRecords() const { return lost.count() > 0 || atRisk.count() > 0; }
    /// Adds the counts of another row.
    void add(const LossRow& other);
    /// A side stays open unless each range has it, since the reader may send the records of these times again.
    void setWriteTimes(std::span<const DatedSpan> spans);
};

struct LossTable {
    /// By harm, and then by count. A problem that no partition's row stands for has one without records.
    std::vector<LossRow> rows = {};
    LossRow total = {};
    std::size_t partitions = 0; // the rows with records

    std::map<std::size_t, std::int64_t> lostByIncident = {};
    /// What a start discards, if several problems share that. Otherwise the title of the one says it.
    Text discardOfSeveral = {};

    /// One partition is told better by its own sentences.
    bool isShown() const { return partitions > 1; }
    std::int64_t lostBy(std::size_t incident) const;
    RecordCount rescuable() const;
};

/// `problems` are those in `scope`, worst first. There must be some.
LossTable lossTableOf(const Assessment& assessment, std::span<const CaseIncident* const> problems,
                      const AnswerScope& scope);

/// Names each row by its partition, puts those first that lose most, and adds them up. Each must have records.
LossTable lossTableOfRows(std::vector<LossRow> rows);

/// `planned` says what a plan makes of the records, and `problems` are those that it was made for.
LossTable lossTableOfPlan(const AffectedRecords& planned, std::span<const Finding> problems);

/// The counts of a row, without its problem.
LossRow recordsOfRow(const AffectedPartition& partition);

} // namespace core
