#pragma once
// `records` with --order time, --latest-per-key or --count-by. They show what a topic holds rather than what its files
// do, so they leave out the directories that are no part of it, and print one table.

#include "app/cli/listings/listed_targets.h"
#include "app/cli/listings/raw_value.h"
#include "app/cli/listings/record_selection.h"
#include "app/cli/session/cli_start_options.h"
#include "core/records/counts/count_by.h"
#include "core/report/listings/record_rows.h"

namespace app {

struct TopicListing {
    core::RecordLook look = {};
    core::BatchFilter search = {}; // of --key, --bytes or --filter
    TimeBounds times = {};
    std::optional<core::TimestampMs> start = {}; // of --timestamp
    RawValue* raw = nullptr;                     // takes the records instead of the table
    std::optional<core::CountedBy> countedBy = {};
};

struct ListedRecords {
    std::int64_t records = 0;
    std::int64_t controlRecords = 0; // among them
    core::UncommittedRecords uncommitted = {};
    bool hasUnverified = false;
    std::vector<core::Text> notes = {};
};

bool listsAsTopic(const Arguments& arguments);

/// Prints the rows of one or more targets of `source`, unless they are only to be counted. Failures are told.
ListedRecords listAsTopic(Session& session, LazyCase& subject, ListedTargets& source, std::vector<Target> targets,
                          const TopicListing& listing);

} // namespace app
