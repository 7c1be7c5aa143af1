#pragma once
// What is particular to `records --count-by`. It selects its records as `--order time` does (cli_records_of_topic.h).

#include "app/cli/session/cli_session.h"
#include "core/records/counts/count_by.h"
#include "core/report/text/payload_text.h"

namespace app {

/// Nothing after a failure, which has been told.
std::optional<core::CountedBy> countedByOf(Session& session);

/// Prints the table, and returns what must be said about it. Failures are told.
std::vector<core::Text> printCounts(Session& session, const core::RecordCounts& counts, const core::CountedBy& by,
                                    core::PayloadForm payload);

} // namespace app
