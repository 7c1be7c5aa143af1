#pragma once
// What the collector's tools complained about, from the "warning:" lines of its manifest.

#include <string>
#include <vector>

#include "core/case/sent_files/collector_manifest.h"

namespace core {

/// The base offsets of the segments in the partition dir `dir` of which the collector found a file gone that it had
/// just listed.
std::vector<Offset> vanishedSegments(const CollectorManifest& manifest, const std::string& dir);

/// A file or directory that is on the broker's host, and that the archive lacks or has with wrong contents.
struct UncollectedPath {
    std::string pathOnHost;
    std::string reason; // as the system words it: "Permission denied"
};

/// Each path once, in the order of the manifest, and at most `limit` of them.
std::vector<UncollectedPath> uncollectedPaths(const CollectorManifest& manifest, std::size_t limit);

} // namespace core
