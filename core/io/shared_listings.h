#pragma once
// Several independent steps of opening a path each list the same directory, which can have 20,000 entries.

#include <map>

#include "core/io/directory.h"

namespace core {

/// While this object lives, Directory::names() reads a large directory on disk only once on this thread. So it must not
/// enclose work that changes files or has to notice a change. Directory::list() is not affected.
class SharedListings {
public:
    SharedListings();
    ~SharedListings();
    SharedListings(const SharedListings&) = delete;
    SharedListings& operator=(const SharedListings&) = delete;

    /// Null if that listing was not kept.
    static const std::vector<DirEntry>* find(const std::string& path);
    static void offer(const std::string& path, const std::vector<DirEntry>& entries);

private:
    SharedListings* outer_;
    std::map<std::string, std::vector<DirEntry>> byPath_;
    std::size_t entries_ = 0;
};

} // namespace core
