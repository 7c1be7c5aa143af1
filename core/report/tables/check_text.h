#pragma once
// The text output of `check`.

#include "core/report/tables/finding_rows.h"

namespace core {

/// One finding in full.
std::vector<TonedLine> findingLines(const FindingOrigin& origin, const Finding& finding);

/// The first incidents, followed by a count of the findings that they leave out. `origins` has one entry per finding.
/// `limit` is the number of incidents to list; without it they fit on one screen together with verdictLines().
std::vector<TonedLine> incidentLines(const Verdict& verdict, std::span<const Finding> findings,
                                     std::span<const FindingOrigin> origins, std::optional<std::uint64_t> limit);

/// If the verdict names a finding, that is the last line.
std::vector<TonedLine> verdictLines(const Verdict& verdict, const CheckScanned& scanned);

} // namespace core
