#pragma once
// What a `seglens repair` command does, and how sure it is that nothing else is lost. repair_effect.h chooses these.

#include <map>
#include <set>

#include "core/diagnosis/offsets/offset_set.h"
#include "core/remedy/steps/procedure/wording.h"

namespace core {

/// What a command does about one problem.
struct RepairPart {
    enum class Kind : std::uint8_t {
        AsInCatalogue,
        ServeFromTieredStorage, // also has the catalogue's sentence
        RestoreFromCopy,
        RestoreWhatCopyHas,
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

/// "ADDED_COPY", or "ADDED_COPY_2" for the second of several. COPY is one that the user has yet to find.
std::string placeholderOfCopy(std::size_t index, std::size_t count);
/// "the added copy orders-0". It does not tell where the user keeps it.
Text addedCopyPhrase(const std::string& path);

namespace act {

/// Action::advice has the `how` of the first part, since its paths depend on the place.
struct RunRepair {
    std::vector<RepairPart> parts;       // at least one
    std::vector<std::string> partitions; // an empty name stands for the root files
    bool namesPartitions = false;        // even if all parts are alike
};
Text wordsOf(const RunRepair& repair, const Wording& wording);

/// On a host, for partitions that the repair of the whole case has changed in passing.
inline constexpr Saying kRepairInPassing{TR("Make the lossless repairs in %1. This can be undone.")};

} // namespace act

namespace caveat {

inline constexpr Saying kChangesNoLog{TR("No .log file is changed, and this can be undone.")};
inline constexpr Saying kCanBeUndone{TR("This can be undone.")};
inline constexpr Saying kLeavesDestroyedEnd{
    TR("Any records that the fault has destroyed stay lost. This can be undone.")};
inline constexpr Saying kReliesOnTieredStorage{
    TR("Nothing is lost if the remote segments are intact, which Seglens cannot check. This can be undone.")};
inline constexpr Saying kNothingIsLostByStep{TR("Nothing is lost by this step, and it can be undone.")};
inline constexpr Saying kNothingIsLost{TR("Nothing is lost, and it can be undone.")};
inline constexpr Saying kNotSimulatedButLossless{
    TR("The repair was not simulated because %1. With --lossless, it refuses to lose records.")};
inline constexpr Saying kNotSimulated{
    TR("The repair was not simulated because %1, so read its plan before you confirm it.")};

/// Even a lossless restore removes a log that ends before those of the other replicas start (outdated_log.h).
struct RemovesOutdatedLogs {
    std::map<std::string, OffsetSet> byPartition = {};
};
/// Returns Step::loses, with these offsets before what the action loses otherwise.
Text wordsOf(const RemovesOutdatedLogs& caveat, const Wording& wording);

inline constexpr Saying kBringCopies{TR("First bring the copy to this host, outside the log directories: %1.")};

/// The words of a repair are about the whole case, of which a command on a host may be only a part.
inline constexpr Saying kCoversOnly{TR("This command covers %1.")};

} // namespace caveat

} // namespace core
