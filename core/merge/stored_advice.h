#pragma once
// A result has the steps of its host as finished text, and may be forged. So none of that text is printed as a step. It
// only selects among the sentences that this version has for the finding, and the step is made anew from the finding's
// facts. Where that fails, as for another version's words or a command on the host's files, the step is a new check on
// that host, which prints the advice itself.

#include "core/health/model/step.h"
#include "core/merge/untrusted_json.h"

namespace core {

/// Returns the evidence of a stored finding as the facts that its row declares. A name that could pass for a sentence
/// is left out.
TextArgs storedFactsOf(const std::string& id, const JsonNode& evidence);

/// These take a finding with those facts, and return this version's own text that reads like `words`.
std::optional<Action> ownAdviceLike(const std::string& words, const Finding& finding);
std::optional<Text> ownLossLike(const std::string& words, const Finding& finding);

/// Returns the steps that stand for a stored one, or none if it cannot be made anew. `findings` are those of its
/// incident.
Actions rebuiltSteps(const JsonNode& step, std::span<const Finding> findings);

/// The step in the place of advice that cannot be made anew. adviceOnHost() gives it its command.
Action checkForAdviceOn(const Finding& cause);

} // namespace core
