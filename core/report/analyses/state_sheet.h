#pragma once
// What the replays of the internal topics share.

#include "core/report/analyses/sheets.h"
#include "core/storage/segment/record_range.h"

namespace core {

/// One replay of an internal topic up to an offset, which fills `sheet`.
struct StateReplay {
    const SheetQuery& query;
    const RunContext& context;
    Sheet& sheet;
    Offset until; // inclusive
    SheetTable events;

    /// A row that leads to the record that set it.
    SheetRow row(std::vector<SheetCell> cells, std::optional<Offset> writtenAt, std::string group = {}) const;
    void addEvent(Offset offset, TimestampMs time, const Text& what, const std::string& group = {});
    void reportProgress(Offset offset) const;
    /// Passes the data records up to `until`. Returns false if some could not be read.
    bool read(const std::function<void(const Record&)>& sink) const;
};

/// Adds the groups of __consumer_offsets or of the share group state topic (group_state.cpp).
void addGroupState(StateReplay& replay);
/// Adds the tables of the cluster metadata (cluster_tables.cpp).
Status addClusterState(StateReplay& replay);

} // namespace core
