#pragma once
// A repair as the command line and the window ask for it, and the command line that is equivalent to it.

#include <set>
#include <string>

#include "core/broker/startup/start.h"
#include "core/change/plan.h"
#include "core/diagnosis/catalogue/check_row.h"

namespace core {

/// One value of --only-offsets.
struct LossBound {
    static constexpr std::string_view kRepeats = "repeats=";

    std::string partition = {}; // "orders-0"; empty: the only partition that loses records
    Offset first = {};
    Offset last = {}; // inclusive
    /// If this is not 0, the bound names no offsets, but so many records in batches that repeat earlier offsets.
    std::uint64_t repeats = 0;
};

struct RepairRequest {
    enum class Verb : std::uint8_t {
        Rebuild,  // index files: `rebuild`
        Findings, // each finding's own repair: `ids`, `lossless`, `topicId`, `depth`
        Recover,  // what a broker does at its next startup
        Truncate, // everything from `to` on
        Salvage,  // the valid batches, into the directory `output`: `records`
        Clean,    // leftover files
        Place,    // the copy `output` replaces the original
        Refetch   // advice without a plan or a command: another replica has the data
    };
    Verb verb = Verb::Rebuild;
    RebuildRequest rebuild = {};           // its settings are taken from `start`
    std::set<std::string> ids = {};        // empty: all findings
    bool lossless = false;                 // only what is automatic and loses nothing
    bool acceptLoss = false;               // no other replica has what those at hand lack
    bool asksFirst = false;                // a person confirms the plan, so it may lose what no known replica has
    std::set<std::string> partitions = {}; // "orders-0", on every broker; empty: all
    bool restoreBits = false;              // restore single flipped bits that explain a CRC mismatch
    bool downgrade = false;                // remove directory.id from meta.properties
    std::string topicId = {};              // for partition.metadata; empty: unknown
    std::optional<Depth> depth = {};       // nothing: as the request needs it (assess_for_repair.h)
    Offset to = {};
    bool records = false;    // also keep the decodable records of batches with a wrong CRC
    std::string output = {}; // the directory of the copy; empty: in place
    /// The broker. As for a Case, the files fill in what is not given.
    StartOptions start = {};
    std::string topicIdsFile = {}; // where `start.topicIds` was read from
    /// Paths of other replicas to restore batches from.
    std::vector<std::string> replicas = {};
    /// The only offsets that the repair may lose; empty: no bound.
    std::vector<LossBound> onlyOffsets = {};

    bool isCopy() const { return verb == Verb::Salvage; }
};

/// Returns the value of --only-offsets for these bounds, not yet quoted.
std::string lossBoundsText(const std::vector<LossBound>& bounds);

/// The options --depth and --start, each after a space.
std::string checkingWords(std::optional<Depth> depth, StartOptions::Kind kind);

/// The command of `seglens`: "repair", "truncate" ...
std::string commandName(RepairRequest::Verb verb);

/// The command line that makes this request of the log dir or partition dir `path`, quoted for a shell.
std::string commandLineOf(const RepairRequest& request, const std::string& path);
/// Of Verb::Findings, for the paths of a case.
std::string commandLineOf(const RepairRequest& request, const std::vector<std::string>& paths);

} // namespace core
