#pragma once
// Counts the bytes that this process reads of each file on disk, for tests and benchmarks. The count is what a disk
// without a page cache would have to deliver, so it does not depend on the machine's memory or on the size of the data:
// a mapped page counts when it is first touched, and again once it was given back or the file was opened anew.
//
// No reader has to report anything, so none can be forgotten. While a counter exists, a new mapping is inaccessible,
// and the handler of the resulting fault counts each piece and makes it readable.

#include <cstdint>
#include <map>
#include <memory>
#include <string>

#include "core/base/byte_cursor.h"

namespace core {

/// Counts the reads of all threads while it exists. There can be only one at a time.
class ReadCounter {
public:
    ReadCounter();
    ReadCounter(const ReadCounter&) = delete;
    ReadCounter& operator=(const ReadCounter&) = delete;
    ~ReadCounter();

    /// Returns the bytes read since the last call, by the path under which each file was opened.
    std::map<std::string, std::uint64_t> take();

    // For core/io. Without a counter, these do nothing.
    static bool isCounting();
    static void noteOpened(int fd, const std::string& path);
    static void noteRead(int fd, std::int64_t bytes);
    /// A system call fails on inaccessible pages instead of faulting, so they must be touched first.
    static void aboutToPassToSystem(Bytes bytes);
};

/// Counts the touched pages of one mapping. It must be destroyed before they are unmapped.
class CountedMapping {
public:
    /// Returns null if nothing is being counted. Otherwise the mapping becomes read-only.
    static std::unique_ptr<CountedMapping> of(void* address, std::uint64_t size, const std::string& path);
    virtual ~CountedMapping() = default;
    virtual void giveBack(std::uint64_t from, std::uint64_t to) = 0;
};

} // namespace core
