#pragma once
// What a `seglens repair` command does, and how sure it is that nothing else is lost. repair_effect.h chooses these.

#include <map>
#include <set>

#include "core/offsets/offset_set.h"
#include "core/steps/procedure/wording.h"

namespace core {

/// What a command does about one problem.
struct RepairPart {
    enum class Kind : std::uint8_t {
        AsInCatalogue,
        ServeFromTieredStorage, // also has the catalogue's sentence
        RestoreBit,
        CorrectFromOwnFiles,
        RewriteMarker,
        RemoveRepeats,
        RemoveCorruption,
        AcceptMissing,
        AcceptUnrestored
    };
    Kind kind = Kind::AsInCatalogue;
    RepairVerb verb = RepairVerb::None; // of the catalogue's fix
    Text how = {};                      // likewise
};

namespace act {

/// Action::advice has the `how` of the first part, since its paths depend on the place.
struct RunRepair {
    std::vector<RepairPart> parts;       // at least one
    std::vector<std::string> partitions; // an empty name stands for the root files
    bool namesPartitions = false;        // even if all parts are alike
};
Text wordsOf(const RunRepair& repair, const Wording& wording);

/// On a host, for partitions that the repair of the whole case has changed in passing.
struct RepairInPassing {
    std::set<std::string> partitions;
};
Text wordsOf(const RepairInPassing& repair, const Wording& wording);

} // namespace act

namespace caveat {

enum class RepairRisk : std::uint8_t {
    ChangesNoLog,
    NamesItsLoss,
    LeavesDestroyedEnd,
    ReliesOnTieredStorage,
    NoneInThisStep,
    None
};
Text wordsOf(RepairRisk risk, const Wording& wording);

struct NotSimulated {
    Text reason;
    bool isLossless = false;
};
Text wordsOf(const NotSimulated& caveat, const Wording& wording);

/// Even a lossless restore removes a log that ends before those of the other replicas start (outdated_log.h).
struct RemovesOutdatedLogs {
    std::map<std::string, OffsetSet> byPartition = {};
};
/// Returns Step::loses, with these offsets before what the action loses otherwise.
Text wordsOf(const RemovesOutdatedLogs& caveat, const Wording& wording);

/// The words of a repair are about the whole case, of which a command on a host may be only a part.
struct CoversOnly {
    std::set<std::string> partitions;
};
Text wordsOf(const CoversOnly& caveat, const Wording& wording);

} // namespace caveat

} // namespace core
