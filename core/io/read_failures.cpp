// A registry for the whole process knows all living ReadFailures objects, which are the collectors. record() copies a
// failure into each of them, so a collector sees only what failed during its lifetime. The failures of an archive were
// found once, when it was opened. The registry keeps a weak pointer to them, and every collector reports them.

#include "core/io/read_failures.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <mutex>

#include "core/base/kafka_names.h"
#include "core/io/bus_guard.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

struct FailureRegistry {
    std::mutex mutex;
    std::vector<ReadFailures*> collectors;
    std::map<std::string, std::weak_ptr<const std::vector<ReadFailure>>> archives;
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

void ReadFailures::adopt(const std::vector<ReadFailure>& earlier)
{
    const std::lock_guard guard(failureRegistry().mutex);
    for (const ReadFailure& failure : earlier) {
        errors_.emplace(failure.path, failure);
    }
}

std::vector<ReadFailure> ReadFailures::ofReads() const
{
    // A page of a mapping that the disk failed to read is only recorded now. That takes the mutex, so it comes first.
    BusGuard::recordUnreadable();
    std::vector<ReadFailure> failures;
    const std::lock_guard guard(failureRegistry().mutex);
    failures.reserve(errors_.size());
    for (const auto& [path, failure] : errors_) {
        failures.push_back(failure);
    }
    return failures;
}

std::vector<ReadFailure> ReadFailures::all() const
{
    std::vector<ReadFailure> failures = ofReads();
    const std::lock_guard guard(failureRegistry().mutex);
    for (const auto& [path, archive] : failureRegistry().archives) {
        if (const auto ofArchive = archive.lock()) {
            failures.insert(failures.end(), ofArchive->begin(), ofArchive->end());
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

void ReadFailures::throwIfAffected(const std::string& path, const std::set<std::string>& expected) const
{
    for (const ReadFailure& failure : affecting(path)) {
        if (!expected.contains(failure.path)) {
            throw Error(failure.error);
        }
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
        add({.path = path, .error = error, .isOfDisk = errorNumber == EIO});
    }
    return error;
}

Error ReadFailures::record(const std::string& path, Error error)
{
    add({.path = path, .error = error});
    return error;
}

void ReadFailures::add(const ReadFailure& failure)
{
    const std::lock_guard guard(failureRegistry().mutex);
    for (ReadFailures* const collector : failureRegistry().collectors) {
        if (collector->errors_.size() < kMaxKept) {
            collector->errors_.emplace(failure.path, failure);
        }
    }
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

void ReadFailures::recordArchive(const std::string& path,
                                 const std::shared_ptr<const std::vector<ReadFailure>>& failures)
{
    const std::lock_guard guard(failureRegistry().mutex);
    failureRegistry().archives[path] = failures;
    std::erase_if(failureRegistry().archives, [](const auto& archive) { return archive.second.expired(); });
}

Result<FileContent> unlessOversizedText(Result<FileContent> content, std::string_view name, const std::string& path)
{
    constexpr std::size_t kMaxLines = 250'000;
    constexpr std::array kCheckpoints = {kRecoveryPointFile, kLogStartFile, kHighWatermarkFile, kCleanerPointFile,
                                         kLeaderEpochFile};
    constexpr std::array kOthers = {kMetaPropertiesFile, kPartitionMetadataFile, kCleanShutdownFile, kQuorumStateFile};
    name.remove_prefix(name.rfind('/') + 1);
    const bool isCheckpoint = std::ranges::count(kCheckpoints, name) > 0;
    if (!content || (!isCheckpoint && std::ranges::count(kOthers, name) == 0)) {
        return content;
    }

    const std::int64_t maxMib = isCheckpoint ? 64 : 1;
    const Bytes bytes = content.value().bytes();
    if (std::ssize(bytes) <= maxMib << 20 && !hasMoreLinesThan(kMaxLines, textOf(bytes))) {
        return content;
    }
    return ReadFailures::record(
        path, makeError(Errc::Io,
                        TR("cannot read %1: it exceeds the limit of %2 MiB or %3 lines and is probably "
                           "corrupt. Check a copy of the directory without this file"),
                        {arg::path(path), arg::count(maxMib), arg::count(std::int64_t{kMaxLines})}));
}

bool hasMoreLinesThan(std::size_t limit, std::string_view text)
{
    if (text.size() <= limit) {
        return false;
    }

    std::size_t ends = 0;
    for (std::size_t i = 0; i < text.size() && ends <= limit; ++i) {
        const bool isLoneLineFeed = text[i] == '\n' && (i == 0 || text[i - 1] != '\r');
        ends += text[i] == '\r' || isLoneLineFeed ? 1U : 0U;
    }
    return ends > limit;
}

bool isAtOrBelow(const std::string& path, const std::string& dir)
{
    return !dir.empty() && path.starts_with(dir) &&
           (path.size() == dir.size() || dir.back() == '/' || path[dir.size()] == '/');
}

} // namespace core
