#include "core/io/read_failures.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <mutex>

#include "core/io/bus_guard.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

struct FailureRegistry {
    std::mutex mutex;
    std::vector<ReadFailures*> collectors;
    std::map<std::string, std::weak_ptr<const ReadFailure>> archives;
};

// Never destroyed, as a mapping may outlive any static object.
FailureRegistry& failureRegistry()
{
    static auto* const registry = new FailureRegistry;
    return *registry;
}

} // namespace

ReadFailures::ReadFailures()
{
    const std::lock_guard guard(failureRegistry().mutex);
    failureRegistry().collectors.push_back(this);
}

ReadFailures::~ReadFailures()
{
    const std::lock_guard guard(failureRegistry().mutex);
    std::erase(failureRegistry().collectors, this);
}

std::vector<ReadFailure> ReadFailures::all() const
{
    BusGuard::recordUnreadable();
    std::vector<ReadFailure> failures;
    const std::lock_guard guard(failureRegistry().mutex);
    failures.reserve(errors_.size());
    for (const auto& [path, error] : errors_) {
        failures.push_back({path, error});
    }
    for (const auto& [path, archive] : failureRegistry().archives) {
        if (const auto failure = archive.lock()) {
            failures.push_back(*failure);
        }
    }
    return failures;
}

std::vector<ReadFailure> ReadFailures::affecting(const std::string& path) const
{
    std::vector<ReadFailure> failures = all();
    if (failures.size() < kMaxKept) { // otherwise one that was not kept may affect it
        std::erase_if(failures, [&](const ReadFailure& failure) {
            return !isAtOrBelow(failure.path, path) && !isAtOrBelow(path, failure.path);
        });
    }
    return failures;
}

void ReadFailures::throwIfAffected(const std::string& path) const
{
    if (const std::vector<ReadFailure> failures = affecting(path); !failures.empty()) {
        throw Error(failures.front().error);
    }
}

std::vector<std::string> ReadFailures::shrunkFiles() const
{
    const std::lock_guard guard(failureRegistry().mutex);
    return shrunk_;
}

Error ReadFailures::record(std::string_view doing, const std::string& path, int errorNumber)
{
    constexpr std::array kAbsentOrForbidden = {ENOENT, ENOTDIR, ELOOP, ENAMETOOLONG, EACCES, EPERM};
    Error error = ioError(doing, path, errorNumber);
    if (std::ranges::count(kAbsentOrForbidden, errorNumber) == 0) {
        const std::lock_guard guard(failureRegistry().mutex);
        for (ReadFailures* const collector : failureRegistry().collectors) {
            if (collector->errors_.size() < kMaxKept) {
                collector->errors_.emplace(path, error);
            }
        }
    }
    return error;
}

void ReadFailures::recordShrunk(const std::string& path)
{
    const std::lock_guard guard(failureRegistry().mutex);
    for (ReadFailures* const collector : failureRegistry().collectors) {
        if (collector->shrunk_.size() < kMaxKept) {
            collector->shrunk_.push_back(path);
        }
    }
}

void ReadFailures::recordArchive(const std::string& path, const std::shared_ptr<const ReadFailure>& failure)
{
    const std::lock_guard guard(failureRegistry().mutex);
    failureRegistry().archives[path] = failure;
    std::erase_if(failureRegistry().archives, [](const auto& archive) { return archive.second.expired(); });
}

bool isAtOrBelow(const std::string& path, const std::string& dir)
{
    return !dir.empty() && path.starts_with(dir) &&
           (path.size() == dir.size() || dir.back() == '/' || path[dir.size()] == '/');
}

} // namespace core
