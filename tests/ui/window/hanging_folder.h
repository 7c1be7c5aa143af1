#pragma once

#include <QFileInfo>

#include <atomic>

#include "core/io/unreadable_pages.h"
#include "ui/jobs/job.h"

namespace test {

/// No read of a small file below the folder returns while this exists.
class HangingFolder : public core::DiskObserver {
public:
    explicit HangingFolder(const QString& folder)
        : folder_(QFileInfo(folder).canonicalFilePath())
    {
        core::setDiskObserver(this);
    }
    ~HangingFolder() override
    {
        released_ = true;
        released_.notify_all();
        ui::waitForJobs();
        core::setDiskObserver(nullptr);
    }

    int reads() const { return reads_; }
    /// Opening a partition samples its neighbours, so it would hang too.
    void passLaterReads() { passes_ = true; }

    std::uint64_t beforeRead(int fd, core::ByteSpan wanted) override
    {
        if (!passes_ && QFile::symLinkTarget(QStringLiteral("/proc/self/fd/%1").arg(fd)).startsWith(folder_)) {
            ++reads_;
            released_.wait(false);
        }
        return wanted.size();
    }
    void afterMapping(int /*fd*/, std::span<std::byte> /*mapping*/) override {}

private:
    QString folder_;
    std::atomic<int> reads_ = 0;
    std::atomic<bool> passes_ = false;
    std::atomic<bool> released_ = false;
};

} // namespace test
