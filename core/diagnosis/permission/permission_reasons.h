#pragma once
// Why a start is unsafe or unknown. A reason follows a sentence that names the brokers, and so names none itself. One
// for an unknown start says what was not seen, what can follow and what settles it, in about a hundred characters.

#include "core/diagnosis/catalogue/finding.h"
#include "core/diagnosis/permission/start_facts.h"

namespace core {

Text reasonOfFinding(const Finding& finding);
Text reasonOfDoubt(const Finding& finding);
Text reasonOfAbsence(const ReplicaAtStart& replica);
Text reasonOfDivergence(const ReplicaAtStart& replica);
Text reasonOfPutBackSegments(const ReplicaAtStart& replica);
Text reasonOfPutBackSigns(const ReplicaAtStart& replica);
Text reasonOfLostTombstones(const ReplicaAtStart& replica);
/// This one names its broker, since it stands beside the reasons of others. Empty if the broker has no such tail.
Text reasonOfOwnTails(const BrokerAtStart& broker);
Text reasonOfUnprovenReplica(const ReplicaAtStart& replica, StartState state);
Text reasonOfUnknownAssignments();
/// Follows "Brokers 1, 2 and 3 can be started." Empty if the files prove everything.
Text assumptionOfSafeStart(const BrokerAtStart& broker);
/// Follows that, and is the same for all brokers. Empty if the settings and server logs of all were given.
Text evidenceNotGiven(const StartFacts& facts);

} // namespace core
