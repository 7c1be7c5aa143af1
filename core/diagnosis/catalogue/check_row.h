#pragma once
// One row of the catalogue of health checks: all that a finding says. A family of checks keeps its
// rows in one table; check_registry.cpp joins the tables.

#include <array>
#include <initializer_list>
#include <span>

#include "core/base/table_constant.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

enum class Depth : std::uint8_t { Glance, Walk, Decode };

struct CheckInfo {
    const char* id = "";
    Depth depth = Depth::Walk;
    const char* title = "";   // TR(): what it is about, a few words
    const char* meaning = ""; // TR(): why it matters, two or three sentences
    const char* section = ""; // "health checks 1"
};

/// All checks, in catalogue order.
std::span<const CheckInfo> allChecks();
const CheckInfo* findCheck(std::string_view id);
/// The title of the finding's variant or row; its message if the id is not registered.
Text findingTitle(const Finding& finding);

using FactKind = TextArg::Kind;

/// A value that the check supplies. The row's texts refer to it as {key}.
struct FactSpec {
    const char* key = "";
    FactKind kind = FactKind::Number;
    const char* label = nullptr; // TR(). With a label the fact is listed as evidence, in JSON under its key
};

struct FixSpec {
    RepairVerb verb = RepairVerb::None;
    bool automatic = false;    // deterministic and lossless
    const char* how = nullptr; // TR()
    const char* loses = "";    // TR()
    bool startsBroker = false; // `how` asks to start or restart a broker, so it is withheld while none may start
    /// `how` has the user take the finding's partition or segment out of the log directory
    /// (core/remedy/steps/rules/only_copy.h).
    bool removesRecords = false;
    /// TR(): replaces `how` if the case shows that there is no other replica or voter.
    const char* ifAlone = nullptr;
};
/// Returns the fix with FixSpec::removesRecords set.
constexpr FixSpec fixByRemoval(FixSpec fix)
{
    fix.removesRecords = true;
    return fix;
}
/// Returns the fix with FixSpec::ifAlone set.
constexpr FixSpec orIfAlone(FixSpec fix, const char* how)
{
    fix.ifAlone = how;
    return fix;
}
/// Returns the fix with FixSpec::startsBroker set.
constexpr FixSpec fixByStart(FixSpec fix)
{
    fix.startsBroker = true;
    return fix;
}

/// The partitions that a step moves out of the log directories. core/remedy/steps/rules/only_copy.h says what that
/// costs.
enum class MovedOut : std::uint8_t {
    Nothing,
    AllOfNode,
    BesideStrays, // those whose names the -stray directories get back
    ForAdoption   // the old ones, until a new cluster has adopted them
};

/// One step of an incident. A step is left out if the finding lacks a fact that it names.
///
/// Titles and steps can name the row's facts, {dir}, {topic}, {partitionNumber}, {file} and {segment}. A command can
/// also name the paths {logDir}, {dirPath} and {filePath}, and {inputs}, which are the paths of the case. Each value in
/// a command is quoted as one word for a shell, except {inputs} and a fact that is the whole command: "{command}".
struct StepSpec {
    enum Kind : std::uint8_t {
        Own,       // advice, perhaps with a command of Kafka's
        Stop,      // stop the broker, or keep it stopped
        Repair,    // `seglens repair`
        Check,     // `seglens check`
        Recheck,   // the same, after advice that the text gives
        Export,    // `seglens records`, from the fact `offset` on
        Groups,    // `seglens groups`
        OnCluster, // advice for when the cluster runs
        Fetch,     // bring a copy of another replica
        Hold,      // no broker may start yet; without a command, it becomes the first step of the case
        Start      // start a broker, and wait for the ISR
    };
    const char* text = nullptr; // TR()
    const char* command = "";
    const char* loses = ""; // TR()
    Kind kind = Own;
    /// The command moves, sets aside or formats the contents of a log directory. No rehearsal covers that, so all
    /// repairs wait for the check after it.
    bool replacesLogDir = false;
    /// The words ask to start or restart a broker, so the step is withheld while none may start. A step that only says
    /// how to start has the kind Start instead.
    bool startsBroker = false;
    MovedOut movesOut = MovedOut::Nothing;
};
/// Returns the step with StepSpec::startsBroker set.
constexpr StepSpec startingBroker(StepSpec step)
{
    step.startsBroker = true;
    return step;
}
/// Returns the step with StepSpec::replacesLogDir set.
constexpr StepSpec replacingLogDir(StepSpec step)
{
    step.replacesLogDir = true;
    return step;
}
/// Returns the step with StepSpec::movesOut and StepSpec::replacesLogDir set.
constexpr StepSpec movingOut(MovedOut partitions, StepSpec step)
{
    step.movesOut = partitions;
    return replacingLogDir(step);
}
/// "Stop the broker." or "Keep the broker stopped."
inline constexpr StepSpec kStopStep{.kind = StepSpec::Stop};
/// The commands of Seglens that carry out the row's fix.
inline constexpr StepSpec kRepairStep{.kind = StepSpec::Repair};
/// "Check again.", with the command.
inline constexpr StepSpec kCheckStep{.kind = StepSpec::Check};

/// Holds copies, so that a function can return a FindingText.
class StepList {
public:
    constexpr StepList() = default;
    constexpr StepList(std::initializer_list<StepSpec> steps)
    {
        for (const StepSpec& step : steps) {
            steps_.at(size_++) = step;
        }
    }
    constexpr const StepSpec* begin() const { return steps_.data(); }
    constexpr const StepSpec* end() const { return steps_.data() + size_; }
    constexpr bool empty() const { return size_ == 0; }

private:
    std::array<StepSpec, 6> steps_ = {};
    std::size_t size_ = 0;
};

/// What a finding says. A variant replaces the members that it sets.
///
/// Variants stack. A check can apply several with FindingDraft::variant(), each over the result so far. The last one
/// that sets a member wins, and traits add up. So the order of the check's calls counts, and not the order in the row.
struct FindingText {
    const char* variant = "";
    const char* title = nullptr; // TR(): replaces the row's. Requires a message
    Sentence message = {};
    const char* cause = nullptr; // TR()
    /// Expected until the startup prediction says otherwise. Normal marks a healthy state, which needs no fix.
    std::optional<BrokerEffect> effect = {};
    /// TR(): what happens while the broker runs. What happens at startup comes from the prediction.
    const char* inService = nullptr;
    FixSpec fix = {};
    Traits traits = {}; // added to the row's

    /// TR(): the title of the incident, as a sentence: who loses or cannot read what. The message is its proof.
    /// A variant with its own `title` does not inherit it. Without it, or without a fact that it names, the title
    /// follows from the effect and the row's title.
    Sentence consequence = {};
    /// Makes the finding inferred, and is its first step. In a variant, {""} makes it proven again.
    StepSpec confirm = {};
    /// In order. Without them the steps follow from the fix, so a variant with its own fix does not inherit them.
    StepList steps = {};
};

/// Other findings that follow from this one, if they are in the same place.
struct Explains {
    /// SameGap: in any replica, with the same first missing offset.
    enum Scope : std::uint8_t { SameFile, SameSegment, SamePartition, SameLogDir, AllReplicas, SameGap };
    Scope scope;
    FindingSet effects;
};

struct CheckRow {
    CheckInfo info;
    Traits traits = {}; // the registry adds those of the table
    std::initializer_list<Explains> explains = {};
    int lesson = 0;                     // that teaches it; 0: the table's
    const char* resetsLineOf = nullptr; // the checkpoint file in which its repair resets the partition's line
    std::initializer_list<FactSpec> facts = {};
    FindingText text = {};
    std::initializer_list<FindingText> variants = {};
};

std::span<const CheckRow> readingRows();
std::span<const CheckRow> offsetIndexRows();
std::span<const CheckRow> timeIndexRows();
std::span<const CheckRow> txnIndexRows();
std::span<const CheckRow> logRows();
std::span<const CheckRow> recordRows();
std::span<const CheckRow> partitionMetadataRows();
std::span<const CheckRow> rootRows();
std::span<const CheckRow> deploymentRows();
std::span<const CheckRow> replicaRows();
std::span<const CheckRow> startupRows();
std::span<const CheckRow> leftoverRows();
std::span<const CheckRow> offsetRows();
std::span<const CheckRow> batchShapeRows();
std::span<const CheckRow> timestampRows();
std::span<const CheckRow> segmentSetRows();
std::span<const CheckRow> leaderEpochRows();
std::span<const CheckRow> producerRows();
std::span<const CheckRow> snapshotRows();
std::span<const CheckRow> topicRows();
std::span<const CheckRow> symptomRows();
std::span<const CheckRow> clusterRows();
std::span<const CheckRow> predictionRows();
std::span<const CheckRow> evidenceRows();
std::span<const CheckRow> historyRows();
std::span<const CheckRow> membershipRows();

/// Replace the advice of any row in the metadata log.
extern const FindingText kCorruptMetadataLog;
extern const FindingText kGapInMetadataLog;
inline constexpr FixSpec kMetadataGapFix{
    RepairVerb::Propose, false,
    TR("If a change by Seglens caused the gap, undo that change. Otherwise replace these segments with "
       "those of an intact voter before the node starts.")};

/// The row of an id; the id must be registered.
const CheckRow& checkRow(std::string_view id);
/// Null for an id that this version does not know, as in a result from a newer one.
const CheckRow* findRow(std::string_view id);
/// Returns the row's text or variant that has the finding's fix, or null.
const FindingText* textWithFixOf(const Finding& finding);
/// Whether the finding still has the fix of that text, and none that a later stage has worded for the case.
bool hasFixOfCatalogue(const Finding& finding);

bool offersVariant(const Finding& finding, std::string_view name);

} // namespace core
