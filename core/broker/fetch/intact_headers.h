#pragma once
// Goes through a part of a log whose CRCs a check has verified already, so that only its headers have to be read.

#include "core/io/pages_behind.h"
#include "core/storage/segment/walk.h"

namespace core {

/// Stops when `visit` returns false.
template <class Visit>
void forEachIntactHeader(const FileContent& log, const WalkOptions& part, Visit visit)
{
    PagesBehind pages(log, part.from);
    std::optional<BatchHeader> header = readBatchHeader(log.bytes(), part.from);
    while (header && visit(*header) && header->end() < part.to.value_or(log.size())) {
        pages.reached(header->end());
        header = readBatchHeader(log.bytes(), header->end());
    }
}

} // namespace core
