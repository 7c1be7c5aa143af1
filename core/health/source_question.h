#pragma once
// What an answer says about the sources of the brokers' files (core/case/broker_source.h): the words of its first line,
// and the one question if the files cannot tell a crash from a live copy.

#include "core/health/assessment.h"

namespace core {

/// "3 stopped brokers", "1 broker copied while running" or "3 brokers (1 running, 1 crashed)". `sources` is
/// Assessment::sources.
Text brokersPhrase(const Case& subject, std::span<const BrokerSource> sources);

/// The question says so if the copy is the likelier reading.
enum class LikelierSource : std::uint8_t { Copy, Crash };
/// Most files without a clean shutdown are copies of a running broker, so it takes a sign that the broker is down.
LikelierSource likelierSourceOf(const Case& subject);

/// Joins the problems that a live copy would explain into one, whose title has both readings. It keeps their findings,
/// severity and steps. This comes after the steps are made, since those are made for each kind of problem.
void askForSource(Assessment& assessment, LikelierSource likelier);

/// "If the broker crashed, the last 3 records of orders-0 are missing."
Text assumingCrash(const Text& statement);

/// The sentence that follows the question on the command line and in reports.
Text howToSettleSource();

} // namespace core
