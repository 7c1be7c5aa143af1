#pragma once
// What `index` and `fields` tell about an index file beyond its content. For that, its segment is checked. Output for
// programs has only the content, so `index` then reports on standard error.

#include "app/cli/session/cli_start_options.h"
#include "app/cli/session/cli_targets.h"
#include "core/report/indexes/index_health.h"

namespace app {

class CheckedIndex {
public:
    /// It has nothing to tell unless the path is an index file beside its log.
    CheckedIndex(Session& session, const OpenedPath& path, LazyCase& subject);

    /// "wrong: should be position 14844"; empty for any other entry, and in output for programs.
    core::Text noteOn(std::size_t slot);
    core::Text noteAtPosition(std::uint64_t position) { return noteOn(position / core::entryBytesOf(file_)); }
    /// The density against that of a rebuilt index, or the file's problem.
    void printClosingLine();

private:
    void check(const core::Segment& segment);
    core::Text verdictOn(std::size_t slot);
    core::Text densityText();
    void reportOnStandardError();

    Session& session_;
    bool isForPeople_;
    core::IndexFile file_ = core::IndexFile::OffsetIndex;
    core::PartitionDir partition_;
    core::Settings settings_;
    std::optional<core::SegmentIndexHealth> health_;
    core::TimestampMs earlierTime_ = {-1}; // the largest timestamp of the segments before
    bool isLogRead_ = false;
    std::size_t correctionsLeft_ = 100; // each one searches the log
};

} // namespace app
