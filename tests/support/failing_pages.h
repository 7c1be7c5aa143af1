#pragma once
// A disk with bad sectors, for code that runs in this process. Plain reads get EIO. In a mapping, those pages are
// mapped from beyond the end of the file, so that the kernel raises a real SIGBUS.

#include <atomic>
#include <cstdlib>
#include <set>
#include <string>
#include <sys/mman.h>
#include <sys/stat.h>

#include "core/io/unreadable_pages.h"

namespace test {

/// Make it before the file is opened. Several can exist, if they end in reverse order.
class FailingPages : public core::DiskObserver {
public:
    /// `pages` are numbered from 0, and have core::systemPageBytes().
    FailingPages(const std::string& path, std::set<std::uint64_t> pages)
        : pages_(std::move(pages))
        , outer_(core::diskObserver())
    {
        ::stat(path.c_str(), &file_);
        core::setDiskObserver(this);
    }
    FailingPages(const FailingPages&) = delete;
    FailingPages& operator=(const FailingPages&) = delete;
    ~FailingPages() override
    {
        core::setDiskObserver(outer_);
        core::forgetUnreadablePages();
    }

    /// The plain reads that have included a failing page.
    int failedReads() const { return failedReads_; }

    std::uint64_t beforeRead(int fd, core::ByteSpan wanted) override
    {
        const auto next = pages_.lower_bound(wanted.from / pageBytes_);
        if (next == pages_.end() || *next * pageBytes_ >= wanted.to || !isOurs(fd)) {
            return outer_ != nullptr ? outer_->beforeRead(fd, wanted) : wanted.size();
        }
        ++failedReads_;
        return std::max(*next * pageBytes_, wanted.from) - wanted.from;
    }

    void afterMapping(int fd, std::span<std::byte> mapping) override
    {
        constexpr std::uint64_t kBeyondAnyEnd = std::uint64_t{1} << 40;
        if (outer_ != nullptr) {
            outer_->afterMapping(fd, mapping);
        }
        if (!isOurs(fd)) {
            return;
        }
        for (const std::uint64_t page : pages_) {
            if (const std::uint64_t pos = page * pageBytes_; pos < mapping.size()) {
                const void* const failing = ::mmap(&mapping[pos], pageBytes_, PROT_READ, MAP_SHARED | MAP_FIXED, fd,
                                                   static_cast<off_t>(kBeyondAnyEnd + pos));
                if (failing == MAP_FAILED) {
                    std::abort();
                }
            }
        }
    }

private:
    bool isOurs(int fd) const
    {
        struct stat status = {};
        return ::fstat(fd, &status) == 0 && status.st_dev == file_.st_dev && status.st_ino == file_.st_ino;
    }

    const std::uint64_t pageBytes_ = core::systemPageBytes();
    std::set<std::uint64_t> pages_;
    core::DiskObserver* outer_;
    struct stat file_ = {};
    std::atomic<int> failedReads_ = 0;
};

} // namespace test
