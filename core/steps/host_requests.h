#pragma once
// The calls of the collector in a procedure for the brokers' hosts. Their commands are final.

#include "core/steps/step_facts.h"

namespace core {

/// If the files at hand are too few for this procedure, returns the steps that ask for the rest. Otherwise empty.
std::vector<Step> requestsInsteadOf(const CaseFacts& ofCase, const std::vector<Step>& procedure);

enum class NextArchive : std::uint8_t {
    BeforeStart, // its check decides whether a broker may start
    AfterSteps   // its check closes the ticket
};

/// Returns the steps that collect each broker's files after the steps `done`, with the journals of their repairs.
std::vector<Step> collectAgain(const CaseFacts& ofCase, const std::vector<Step>& done, NextArchive purpose);

} // namespace core
