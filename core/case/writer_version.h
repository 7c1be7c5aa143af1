#pragma once
// Which Kafka version wrote a broker's files.

#include <memory>
#include <optional>
#include <vector>

#include "core/base/release.h"
#include "core/io/directory.h"

namespace core {

struct ClusterState;

/// The Kafka version that the files of a broker show.
struct WriterVersion {
    Release release = kNewestRelease;
    bool exact = false; // otherwise it is the newest version that fits the files
};

/// Returns nothing if the files neither show the version nor exclude the newest one. `logDirs` are those of one broker,
/// and `cluster` is its metadata or null.
std::optional<WriterVersion> writerVersionOf(const std::vector<std::shared_ptr<const Directory>>& logDirs,
                                             const ClusterState* cluster);

} // namespace core
