#pragma once
// What an incident says: its title, which is the consequence, and the facts that prove it.

#include <functional>

#include "core/diagnosis/catalogue/check_row.h"
#include "core/diagnosis/incidents/incident.h"

namespace core {

/// A text of the finding's row with its placeholders bound. Nothing if the finding lacks one of the facts.
std::optional<Text> boundText(Sentence pattern, const Finding& finding);
/// The value of a placeholder in such a text.
std::optional<TextArg> factOf(const Finding& finding, std::string_view key);

/// The finding that an incident refers to by this index.
using FindingAt = std::function<const Finding&(std::size_t)>;

/// The consequence from the catalogue, or else the one that follows from the predicted startup and the family of the
/// cause, or else the cause's title and place. It says how many more partitions are affected.
Text incidentTitle(const FindingAt& at, const Repeats& repeats);
/// The same for a problem that is an incident by itself.
Text titleOfSoleFinding(const Finding& finding);
/// The sentences that prove it, for about three lines. None repeats the title.
std::vector<Text> incidentReasons(const FindingAt& at, const Incident& incident, const Text& title);

/// Whether the number in the finding's title is only an upper bound, as for the offsets of a compacted log.
bool countsAtMost(const Finding& finding);

/// A finding about a group or topic that follows from another one. Its sentence and steps join that one's incident.
bool namesWhoIsAffected(const Finding& related);

} // namespace core
