#pragma once
// The search by key, bytes, producer or filter that `find` and `records` share.

#include "app/cli/session/cli_start_options.h"
#include "core/records/query/search.h"

namespace app {

/// What --key, --bytes, --filter or else --producer asks for; one of them must be given. Also reads the files of
/// --schema. Nothing after a failure, which has been told.
std::optional<core::BatchFilter> searchFilterOf(Session& session, LazyCase& subject);

/// After --key or --filter has matched nothing: names a similar filter that has matches near the ends of the logs. If
/// that was probably meant, this is a failure.
void suggestOtherReading(Session& session, LazyCase& subject, const core::BatchFilter& filter);

/// What decodes the rows of the target for people. For an internal topic it reads the metadata log, to name topics.
core::InternalDecoder rowDecoderOf(Session& session, LazyCase& subject, const Target& target, bool namesTopics = true);

/// Why the fields that the filter asks for cannot be searched in this partition. Empty if they can.
core::Text unsearchableFieldsNote(Session& session, const core::PartitionDir& partition,
                                  const core::BatchFilter& filter, const core::InternalDecoder& decoder);
core::Text unsearchedCorruptionNote(const core::PartitionDir& partition);

/// The partition of the target, to be read from `start` on.
std::shared_ptr<const core::ListedPartition> listedPartitionOf(const Target& target, core::InternalDecoder decoder,
                                                               std::optional<core::Offset> start = {});

/// Searches the segments of the target, which `listed` is made of. Failures are told; the result has notes on what
/// could not be searched.
std::vector<core::Text> searchIn(Session& session, const Target& target, const core::ListedPartition& listed,
                                 const core::BatchFilter& filter, core::SearchScope scope, const core::HitSink& sink);

/// The offset of the first unverified record that `isWanted`, if corrupt data has kept a lookup from finding it.
std::optional<core::Offset> unverifiedRecordMissedBy(Session& session, const core::PartitionDir& partition,
                                                     const core::LookupResult& lookup,
                                                     const std::function<bool(const core::Record&)>& isWanted);

} // namespace app
