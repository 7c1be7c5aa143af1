#pragma once
// A finding: something about the data that a person should know, with its evidence (spec: health checks).

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "core/base/id.h"
#include "core/base/text.h"
#include "core/case/log_messages/traits.h"
#include "core/diagnosis/catalogue/assumptions.h"
#include "core/diagnosis/catalogue/harm.h"
#include "core/storage/damage/header_patch.h"

namespace core {

/// Worst outcome, worst first (health checks 0): F O L W D I.
enum class Severity : std::uint8_t { Fatal, Offline, Loss, Wrong, Degraded, Info };
std::string_view severityName(Severity severity); // "fatal" ... "info"
std::optional<Severity> parseSeverity(std::string_view name);

constexpr bool isWorseThan(Severity severity, Severity other)
{
    return severity < other;
}

constexpr bool isAtLeast(Severity severity, Severity mildest)
{
    return severity <= mildest;
}

constexpr Severity worseOf(Severity one, Severity other)
{
    return isWorseThan(one, other) ? one : other;
}

constexpr Severity milderOf(Severity one, Severity other)
{
    return isWorseThan(one, other) ? other : one;
}

/// What the broker makes of it, in a word (the chip in the window).
enum class BrokerEffect : std::uint8_t {
    WillNotStart,
    DirOffline,
    MakesWorse,
    DoesNotNotice,
    LeavesIt,
    Repairs,
    Normal
};

/// Whether the broker does not start, or takes the log dir offline.
constexpr bool stopsStartup(BrokerEffect effect)
{
    return effect == BrokerEffect::WillNotStart || effect == BrokerEffect::DirOffline;
}

/// Repair verbs of health checks 0.
enum class RepairVerb : std::uint8_t {
    None,
    RebuildIndexes,
    RebuildTxnIndex,
    RebuildSnapshots,
    Truncate,
    Salvage,
    Split,
    LeaderEpochs, // from the batches
    Checkpoint,
    PartitionMetadata,
    Clean,    // remove leftovers
    HandOver, // leave the next start to check this log: no marker, a lower recovery point (start-up 12, rule 4)
    Propose,
    PatchHeader,  // header fields that no checksum covers
    Permissions,  // give files back to the user who runs the broker
    ModifiedTime, // of logs, from their newest timestamps
    Names,        // full names for segment files; what is not Kafka's is moved out
    FinishSwap,   // as a start does that finds .swap files
    Restore,      // batches from the other replicas
    DropRepeats   // exact copies of earlier batches
};
std::string_view repairVerbName(RepairVerb verb); // "none", "rebuild", ... as in cli.md

struct Repair {
    RepairVerb verb = RepairVerb::None;
    bool automatic = false; // deterministic and lossless
    Text how;               // one sentence
    Text loses;             // what it costs; empty: nothing
    std::vector<HeaderPatch> patches = {};
};

struct FindingPlace {
    std::uint64_t filePos = 0;
    std::uint64_t length = 0;
    std::optional<Offset> offset;
    friend bool operator==(const FindingPlace&, const FindingPlace&) = default;
};

/// Neighbouring entries of an index file.
struct EntryRun {
    std::uint64_t first = 0; // slot
    std::uint64_t count = 0;
};

struct Evidence {
    Text label; // "Stored CRC"
    TextArg value;
    const char* key = ""; // name in JSON: "storedCrc"
};

/// What the next startup costs because of a finding.
struct StartupCost {
    bool truncates = false;    // it removes bytes from the log
    bool avoidable = false;    // it discards intact records, or can fail, and a repair prevents that
    bool acknowledged = false; // it removes acknowledged records, and not all of them are intact
    std::uint64_t records = 0; // that it discards
    bool isUpperBound = false; // of `records`
};

struct ConsumerEffects;
struct FindingText;

/// Repeats of one id in one file are one finding with a count and the first 100 places.
struct Finding {
    std::string id; // "idx-missing"
    Severity severity = Severity::Info;
    std::optional<Offset> segment;
    std::string dir;                  // partition dir
    std::string file;                 // its name in the dir (or in the root, when dir is empty)
    std::string lineOf = {};          // of a root file: the partition dir that its line is about
    std::vector<FindingPlace> places; // may be empty: the file as a whole
    std::uint64_t count = 1;
    std::vector<EntryRun> moreEntries = {}; // of an index: those after `places`, up to kMostEntryRuns runs
    Text sentence;
    TextArgs evidence; // by key; labelledEvidence() adds the labels
    Text cause;        // likely cause
    Text broker;       // what the broker does about it
    BrokerEffect effect = BrokerEffect::LeavesIt;
    Repair repair;
    bool harmless = false; // a healthy state that looks odd: "Normal"
    bool inferred = false; // the files do not prove it, so it ranks below a proven problem that is as severe
    Assumptions assumes = {};
    bool isOfRunningBroker = false;
    bool isLossDeferred = false; // it takes a crash or time, and not just the next start
    /// Set for a finding of a stored result, which lacks the facts that decide it (harm_of_finding.h).
    std::optional<WeighedHarm> storedHarm = {};
    bool isStoredEffect = false; // that result lists it under another finding
    StartupCost cost = {};
    /// What consumers get because of it (consumer_effects.h). Null if that was not simulated.
    std::shared_ptr<const ConsumerEffects> consumers = {};
    // The variants of its row that gave the sentence and the fix, counted from 1; 0: the row itself.
    std::uint8_t sentenceVariant = 0;
    std::uint8_t fixVariant = 0;
    Traits variantTraits = {};
    // The texts of its row that give an incident's title, steps and confirmation; null: none does. They are bound only
    // for the few findings that lead an incident, with `facts` where the evidence lacks a value.
    const FindingText* titleFrom = nullptr;
    const FindingText* stepsFrom = nullptr;
    const FindingText* confirmFrom = nullptr;
    TextArgs facts = {};
    // Its place in the case (core/case/case.h).
    std::uint32_t logDir = 0;
    std::uint32_t input = 0;

    /// One of these traits, by its row or a variant.
    bool has(Traits traits) const;
    /// The partition dir that it is about; empty for the log dir as a whole.
    const std::string& partition() const { return dir.empty() ? lineOf : dir; }
};

/// Whether copying a running broker can cause it, and it is not known whether these files were copied or the broker
/// crashed.
inline bool assumesCrash(const Finding& finding)
{
    return finding.assumes.crash;
}

/// Whether the set names this finding id, or a trait of its row in the catalogue.
bool isAmong(std::string_view id, const FindingSet& set);

std::vector<Evidence> labelledEvidence(const Finding& finding);
/// For a fact that only a question or a step outside the catalogue names, so that no row declares it.
void addUndeclaredFact(Finding& finding, std::string_view key, TextArg value);

inline constexpr std::size_t kMostPlaces = 100;
inline constexpr std::size_t kMostEntryRuns = 4096;

} // namespace core
