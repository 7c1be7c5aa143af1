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
    CORE_TEXT("core", "cannot create %1: %2"),
    CORE_TEXT("core", "cannot create a temporary file in %1: %2"),
    CORE_TEXT("core", "cannot extract into %1: %2"),
    CORE_TEXT("core", "cannot list %1: %2"),
    CORE_TEXT("core", "cannot lock %1: %2"),
    CORE_TEXT("core", "cannot make %1: %2"),
    CORE_TEXT("core", "cannot map %1: %2"),
    CORE_TEXT("core", "cannot open %1: %2"),
    CORE_TEXT("core", "cannot read %1: %2"),
    CORE_TEXT("core", "cannot read the attributes of %1: %2"),
    CORE_TEXT("core", "cannot remove %1: %2"),
    CORE_TEXT("core", "cannot rename %1: %2"),
    CORE_TEXT("core", "cannot resize %1: %2"),
    CORE_TEXT("core", "cannot set the modification time of %1: %2"),
    CORE_TEXT("core", "cannot set the owner of %1: %2"),
    CORE_TEXT("core", "cannot set the permissions of %1: %2"),
    CORE_TEXT("core", "cannot write %1: %2"),
};

// The C library's descriptions of errno, listed so that they are translated.
[[maybe_unused]] constexpr std::array kSystemReasons = {
    CORE_TEXT("core", "Operation not permitted"),
    CORE_TEXT("core", "No such file or directory"),
    CORE_TEXT("core", "Input/output error"),
    CORE_TEXT("core", "Cannot allocate memory"),
    CORE_TEXT("core", "Permission denied"),
    CORE_TEXT("core", "Device or resource busy"),
    CORE_TEXT("core", "File exists"),
    CORE_TEXT("core", "Invalid cross-device link"),
    CORE_TEXT("core", "Not a directory"),
    CORE_TEXT("core", "Is a directory"),
    CORE_TEXT("core", "Invalid argument"),
    CORE_TEXT("core", "Too many open files"),
    CORE_TEXT("core", "File too large"),
    CORE_TEXT("core", "No space left on device"),
    CORE_TEXT("core", "Read-only file system"),
    CORE_TEXT("core", "File name too long"),
    CORE_TEXT("core", "Directory not empty"),
    CORE_TEXT("core", "Too many levels of symbolic links"),
    CORE_TEXT("core", "Operation not supported"),
    CORE_TEXT("core", "Stale file handle"),
    CORE_TEXT("core", "Disk quota exceeded"),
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
    return failedOperation(doing, path, arg::text(sentence(CORE_TEXT("core", "not a regular file"))));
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
