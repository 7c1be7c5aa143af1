#pragma once
// Some checks know the command that fixes their finding, long before anyone chooses where it will run. A finding holds
// only facts, so the command travels as one.

#include "core/base/text.h"
#include "core/case/commands/command.h"

namespace core {

/// Returns the value for FindingDraft::phrase(). It reads as the command for this machine.
Text commandFact(const Command& command);

/// Returns the command that commandFact() was given, without its place. Any other fact is taken for a finished script
/// that names no file of a broker.
Command commandOfFact(const TextArg& fact);

} // namespace core
