#include "core/io/syscalls.h"

#include <array>
#include <atomic>
#include <cstring>
#include <fmt/format.h>
#include <unistd.h>
#include <utility>

namespace core {

namespace {

std::atomic<StepObserver*> theObserver = nullptr;

constexpr std::array kFailedOperations = {
    TR("cannot create %1: %2"),
    TR("cannot create a temporary file in %1: %2"),
    TR("cannot extract into %1: %2"),
    TR("cannot list %1: %2"),
    TR("cannot lock %1: %2"),
    TR("cannot make %1: %2"),
    TR("cannot map %1: %2"),
    TR("cannot open %1: %2"),
    TR("cannot read %1: %2"),
    TR("cannot read the attributes of %1: %2"),
    TR("cannot remove %1: %2"),
    TR("cannot rename %1: %2"),
    TR("cannot resize %1: %2"),
    TR("cannot set the modification time of %1: %2"),
    TR("cannot set the owner of %1: %2"),
    TR("cannot set the permissions of %1: %2"),
    TR("cannot write %1: %2"),
};

// The C library's descriptions of errno, listed so that they are translated.
[[maybe_unused]] constexpr std::array kSystemReasons = {
    TR("Operation not permitted"),
    TR("No such file or directory"),
    TR("Input/output error"),
    TR("Cannot allocate memory"),
    TR("Permission denied"),
    TR("Device or resource busy"),
    TR("File exists"),
    TR("Invalid cross-device link"),
    TR("Not a directory"),
    TR("Is a directory"),
    TR("Invalid argument"),
    TR("Too many open files"),
    TR("File too large"),
    TR("No space left on device"),
    TR("Read-only file system"),
    TR("File name too long"),
    TR("Directory not empty"),
    TR("Too many levels of symbolic links"),
    TR("Operation not supported"),
    TR("Stale file handle"),
    TR("Disk quota exceeded"),
};

Error failedOperation(std::string_view doing, const std::string& path, const TextArg& reason)
{
    const std::string wanted = fmt::format("cannot {} %1: %2", doing);
    for (const char* const pattern : kFailedOperations) {
        if (wanted == pattern) {
            return makeError(Errc::Io, pattern, {arg::path(path), reason});
        }
    }
    return makeError(Errc::Io, "cannot %1 %2: %3", {arg::words(std::string(doing)), arg::path(path), reason});
}

} // namespace

StepObserver* setStepObserver(StepObserver* observer)
{
    return theObserver.exchange(observer);
}

StepObserver* stepObserver()
{
    return theObserver.load(std::memory_order_relaxed);
}

Error ioError(std::string_view doing, const std::string& path, int errorNumber)
{
#ifdef __GLIBC__
    const char* reason = ::strerrordesc_np(errorNumber); // never translated
#else
    const char* reason = std::strerror(errorNumber);
#endif
    return failedOperation(doing, path,
                           reason != nullptr ? arg::text(sentence(reason))
                                             : arg::words(fmt::format("error {}", errorNumber)));
}

Error notRegularFile(std::string_view doing, const std::string& path)
{
    return failedOperation(doing, path, arg::text(sentence(TR("not a regular file"))));
}

OpenFile::OpenFile(OpenFile&& other) noexcept
    : fd_(std::exchange(other.fd_, -1))
{
}

OpenFile& OpenFile::operator=(OpenFile&& other) noexcept
{
    std::swap(fd_, other.fd_);
    return *this;
}

OpenFile::~OpenFile()
{
    if (fd_ >= 0) {
        ::close(fd_);
    }
}

} // namespace core
