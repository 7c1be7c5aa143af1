// A library for LD_PRELOAD that plays a failing disk. SEGLENS_FAULT says what fails for the paths that end in
// SEGLENS_FAULT_PATH. Each fault is announced on standard error, so a test knows whether the program met it.

#include <cerrno>
#include <cstdarg>
#include <cstdlib>
#include <dirent.h>
#include <dlfcn.h>
#include <fcntl.h>
#include <filesystem>
#include <pthread.h>
#include <string>
#include <sys/mman.h>
#include <unistd.h>

namespace {

std::string_view variable(const char* name)
{
    const char* const value = std::getenv(name);
    return value == nullptr ? "" : value;
}

bool strikes(std::string_view fault, std::string_view path)
{
    constexpr std::string_view kNotice = "[fault]\n";
    if (variable("SEGLENS_FAULT") != fault || !path.ends_with(variable("SEGLENS_FAULT_PATH")) ||
        ::write(STDERR_FILENO, kNotice.data(), kNotice.size()) < 0) {
        return false;
    }
    errno = fault == "map" ? ENOMEM : fault == "read-only" ? EROFS : fault == "descriptors" ? EMFILE : EIO;
    return true;
}

std::string pathOf(int fd)
{
    std::error_code ignored;
    return std::filesystem::read_symlink("/proc/self/fd/" + std::to_string(fd), ignored);
}

size_t middlePageOf(size_t size)
{
    const auto page = static_cast<size_t>(::sysconf(_SC_PAGESIZE));
    return size / 2 / page * page;
}

template <class Function>
Function* original(Function*, const char* name)
{
    return reinterpret_cast<Function*>(::dlsym(RTLD_NEXT, name));
}

} // namespace

extern "C" {

int open(const char* path, int flags, ...)
{
    va_list rest;
    va_start(rest, flags);
    const mode_t mode = (flags & O_CREAT) != 0 || (flags & O_TMPFILE) == O_TMPFILE ? va_arg(rest, mode_t) : 0;
    va_end(rest);
    return strikes((flags & O_ACCMODE) == O_RDONLY ? "open" : "read-only", path) || strikes("descriptors", path)
               ? -1
               : ::openat(AT_FDCWD, path, flags, mode);
}

/// "lease": as NFSv4 answers for a file without a delegation.
int fcntl(int fd, int command, ...)
{
    va_list rest;
    va_start(rest, command);
    void* const argument = va_arg(rest, void*);
    va_end(rest);
    if (command == F_SETLEASE && strikes("lease", pathOf(fd))) {
        errno = EAGAIN;
        return -1;
    }
    return original(fcntl, "fcntl")(fd, command, argument);
}

DIR* opendir(const char* path)
{
    return strikes("descriptors", path) ? nullptr : original(opendir, "opendir")(path);
}

dirent* readdir(DIR* dir)
{
    return strikes("list", pathOf(::dirfd(dir))) ? nullptr : original(readdir, "readdir")(dir);
}

ssize_t pread(int fd, void* bytes, size_t size, off_t pos)
{
    const std::string path = pathOf(fd);
    std::error_code ignored;
    if (pos > 0 && static_cast<size_t>(pos) == middlePageOf(std::filesystem::file_size(path, ignored)) &&
        strikes("middle-page", path)) {
        return -1;
    }
    return strikes("read", path) || strikes("page", path) ? -1 : original(pread, "pread")(fd, bytes, size, pos);
}

void* mmap(void* address, size_t size, int protection, int flags, int fd, off_t pos) noexcept
{
    const auto map = original(mmap, "mmap");
    const std::string path = fd < 0 ? std::string() : pathOf(fd);
    if (strikes("map", path)) {
        return MAP_FAILED;
    }
    if ((flags & MAP_SHARED) != 0 && strikes("shared-map", path)) {
        errno = ENODEV;
        return MAP_FAILED;
    }
    void* const mapped = map(address, size, protection, flags, fd, pos);
    if (strikes("page", path)) { // like a bad sector, a page far beyond the end of the file raises SIGBUS
        return map(mapped, size, protection, flags | MAP_FIXED, fd, off_t{1} << 40);
    }
    if (strikes("middle-page", path)) {
        map(static_cast<char*>(mapped) + middlePageOf(size), 1, protection, flags | MAP_FIXED, fd, off_t{1} << 40);
    }
    if (strikes("shrink", path)) {
        std::error_code ignored;
        std::filesystem::resize_file(path, 0, ignored);
    }
    return mapped;
}

int pthread_create(pthread_t* thread, const pthread_attr_t* attributes, void* (*run)(void*), void* argument) noexcept
{
    return strikes("thread", "") ? EAGAIN
                                 : original(pthread_create, "pthread_create")(thread, attributes, run, argument);
}
}
