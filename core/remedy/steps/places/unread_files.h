#pragma once
// Advice needs the files. This finds the part of a procedure for the hosts that rests on files which were not sent.

#include <set>

#include "core/remedy/steps/rules/step_facts.h"
#include "core/remedy/steps/slots/slot_rules.h"

namespace core {

/// Whether the steps are done on this broker's host, which they are not for a second or an earlier copy of it.
bool isAddressed(const CaseFacts& ofCase, std::size_t broker);

/// Returns the node of a finding about a replaced disk, if it has no other. It is then no broker of the case, so only
/// a merge of results has steps for its host.
std::optional<std::int32_t> nodeWithoutFiles(const Case& subject, const Finding& finding);

/// Returns the problems whose `actions` must wait for a check on the hosts.
std::set<std::size_t> problemsAwaitingFiles(const CaseFacts& ofCase, const Actions& actions);

/// Whether the startup of a stopped broker reads files that were not sent.
bool startsOnUnreadFiles(const CaseFacts& ofCase, std::span<const StepBroker> places);

/// Of the `waiting` problems, only the holds and the stops that keep damage from spreading stay. No other running
/// broker is stopped, except to make room, because it would stay down until the check has been answered.
SlottedActions withoutWaitingWork(const CaseFacts& ofCase, const SlottedActions& actions,
                                  const std::set<std::size_t>& waiting);

} // namespace core
