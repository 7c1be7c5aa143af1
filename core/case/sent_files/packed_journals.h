#pragma once
// The journals of repairs that `seglens-collect -j` packs, so that a check of the archive knows of an accepted loss.
//
// Such a journal is the word of another host about files that were copied after it. So it explains the gaps that it
// lists, and excuses nothing else. Nor can it be undone or resumed: the collector puts a line before it, with which
// loadJournal() rejects it.

#include "core/case/sent_files/collector_manifest.h"
#include "core/change/known_change.h"
#include "core/io/directory.h"

namespace core {

struct PackedJournals {
    std::vector<KnownChange> changes = {}; // those that are not undone, oldest first
    std::vector<Error> unread = {};
};

/// Reads the journals that the manifest lists. `folder` is the path within `top` at which the manifest lies.
PackedJournals readPackedJournals(const CollectorManifest& manifest, const Directory& top, const std::string& folder);

/// Returns the changes to the log dir that has this path on the broker's host.
std::vector<KnownChange> packedChangesOf(const PackedJournals& journals, const CollectorManifest& manifest,
                                         const std::string& pathOnHost);

} // namespace core
