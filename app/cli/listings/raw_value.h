#pragma once
// `records --payload raw`: the value of one record as it is stored, for a pipe or a file. Nothing else goes to standard
// output, and the exit code is 0 only if that is the intact value of the only selected record.

#include <string>

#include "app/cli/session/cli_session.h"
#include "app/cli/session/cli_targets.h"
#include "core/records/query/search.h"

namespace app {

class RawValue {
public:
    explicit RawValue(Session& session)
        : session_(session)
    {
    }

    /// What take() needs of a hit that has a record. It is text, because a listing in time order renders its rows
    /// ahead.
    static std::string rowOf(const core::SearchHit& hit);
    /// Control records are passed over.
    void take(std::string_view row);
    /// Further records cannot change the answer.
    bool hasSeveral() const { return hasSeveral_; }
    /// After each target has been searched. With --last or --latest-per-key, the wanted record may be in corrupt data:
    /// behind the selected record if the target has that, and otherwise anywhere.
    void lookForHiddenRecords(const Target& target, bool hasRecord);
    /// After the search. Writes the value, or says why it does not.
    void write();

private:
    Session& session_;
    std::string row_; // empty until a record is selected
    bool hasSeveral_ = false;
    bool hasControlRecord_ = false;
    core::Text hiddenRecordsNote_;
};

} // namespace app
