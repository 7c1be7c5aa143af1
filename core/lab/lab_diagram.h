#pragma once
// The files of the lab's focused partition as a diagram, with what a step changed, removed, searched or blocked. The
// window and the handout draw the same one.

#include <array>

#include "core/lab/file_changes.h"
#include "core/lab/lab.h"
#include "core/report/text/severity_colours.h"

namespace core {

/// The colours for batches that belong together: those of one key, producer or leader epoch.
inline constexpr std::array<ThemedColour, 6> kDiagramGroupColours = {{{0xA8327D, 0xF0A0D0},
                                                                      {0x0F6E8C, 0x7CCBE6},
                                                                      {0x666B00, 0xCFD46A},
                                                                      {0x4B47B8, 0xABA8F5},
                                                                      {0x8A4B1F, 0xE0AA80},
                                                                      {0x4A5667, 0xB8C2D0}}};

/// A batch, an index entry, or bytes that are neither.
struct DiagramCell {
    enum class Kind : std::uint8_t { Plain, Special, Corrupt }; // Special: a marker, a tombstone or omitted cells
    enum class Mark : std::uint8_t {
        None,
        Removed,
        Committed,
        Aborted,
        Open,
        Blocked,   // consumers cannot have it yet
        OutOfTime, // newer than the batch after it
        Expired,   // older than retention.ms
        Passed,    // on the way of a lookup
        Found,
        Missed // a lookup should have found it
    };
    std::uint64_t pos = 0;
    std::uint64_t length = 0;
    std::string label = {};
    Text detail = {};
    Kind kind = Kind::Plain;
    Mark mark = Mark::None;
    Text note = {};        // the mark in words, or the leader epoch
    std::string time = {}; // "12:04"; may be left out
    bool changed = false;
    std::optional<BatchHeader> batch = {};
    std::string key = {};                  // of a batch with one record
    std::optional<std::size_t> group = {}; // in LabDiagram::groups
};

struct DiagramFile {
    std::string path = {};
    std::string name = {};
    std::optional<std::uint64_t> size = {};       // nothing: the step removed it
    std::optional<std::uint64_t> sizeBefore = {}; // nothing: the step created it
    std::vector<DiagramCell> cells = {};
    bool changed = false;
};

/// An offset that matters, such as the high watermark.
struct DiagramFlag {
    std::uint64_t pos = 0;
    Text label = {};
};

struct DiagramSegment {
    DiagramFile log = {};
    std::vector<DiagramFile> companions = {}; // the indexes and the producer snapshot with the same base offset
    bool live = true;                         // neither .deleted nor removed
    Text state = {};
    std::vector<DiagramCell> removed = {}; // by this step, where they were
    std::vector<DiagramFlag> flags = {};

    /// Other batches are now where the removed ones were.
    bool removedOverlap() const { return live && !removed.empty() && removed.front().pos < log.size.value_or(0); }
};

struct DiagramReplica {
    int node = 1;
    std::string dir = {};
    Text role = {};                            // empty with a single broker
    std::vector<DiagramSegment> segments = {}; // the last ones
    std::size_t omittedSegments = 0;
    std::vector<DiagramFile> otherFiles = {};
    std::vector<DiagramFile> rootFiles = {}; // those that matter in this step
    FileChanges changes = {};
};

struct LabDiagram {
    std::vector<DiagramReplica> replicas = {}; // by node ID; empty without a topic
    std::uint64_t fullBytes = 1;               // of a .log that fills the diagram's width
    std::vector<Text> groups = {};             // what the first of kDiagramGroupColours stand for
};

enum class DiagramMarks : std::uint8_t {
    None, // only what the files hold, for an exercise
    Usual,
    WithLookup
};

/// Draws the focused topic of `after`, and marks how it differs from `before`. Throws Error.
LabDiagram labDiagram(const Lab& before, const Lab& after, DiagramMarks marks);

} // namespace core
