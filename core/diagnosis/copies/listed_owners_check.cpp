// The collector writes one line for each file and directory, with numeric owners and the path on the host:
//
//   1234 8 -rw-r--r-- 1 1000 1000 5120 2026-03-04 10:00:00.000000000 +0000 /data/orders-0/00000000000000000000.log
//
// The list is read once to find the broker's user, and again for the entries that this user is denied.

#include "core/diagnosis/copies/listed_owners_check.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <fmt/format.h>
#include <map>

#include "core/base/byte_cursor.h"
#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/case/case_evidence.h"
#include "core/case/unsent_files.h"
#include "core/diagnosis/dirs/root_check.h"
#include "core/io/path_status.h"

namespace core {

namespace {

/// A log dir itself, a root file, a partition dir, or a file in that.
struct OwnedEntry {
    std::string dir = {};  // the partition dir; empty in the root
    std::string file = {}; // empty for a directory
    std::uint32_t owner = 0;
    std::uint32_t mode = 0;
};

/// Turns "rw-r--r--" into 0644. A capital S or T marks a special bit without the right to execute.
std::uint32_t modeOfLetters(std::string_view letters)
{
    std::uint32_t mode = 0;
    for (const char letter : letters) {
        const bool isGranted = letter != '-' && letter != 'S' && letter != 'T';
        mode = (mode << 1U) | (isGranted ? 1U : 0U);
    }
    return mode;
}

/// Returns nothing unless the line is about something that a broker opens in the log dir at `logDirPath`.
std::optional<OwnedEntry> ownedEntryOf(std::string_view line, const std::string& logDirPath)
{
    const std::size_t beforePath = line.find(" /");
    if (beforePath == std::string_view::npos) {
        return std::nullopt;
    }
    const std::string path(line.substr(beforePath + 1));
    if (!isAtOrBelow(path, logDirPath)) {
        return std::nullopt;
    }

    // Inode, blocks, mode, links and owner.
    std::array<std::string_view, 5> columns;
    for (std::string_view& column : columns) {
        column = line.substr(0, line.find(' '));
        line.remove_prefix(std::min(column.size() + 1, line.size()));
    }
    const auto& [inode, blocks, letters, links, owner] = columns;
    constexpr std::size_t kModeLetters = 10;
    OwnedEntry entry;
    const bool hasNumericOwner =
        std::from_chars(owner.data(), owner.data() + owner.size(), entry.owner).ec == std::errc{};
    if (!hasNumericOwner || letters.size() != kModeLetters) {
        return std::nullopt;
    }
    entry.mode = modeOfLetters(letters.substr(1));

    const std::string below = path.substr(std::min(logDirPath.size() + 1, path.size()));
    const std::size_t slash = below.find('/');
    if (letters.starts_with('d')) {
        entry.dir = below;
    } else if (slash == std::string::npos) {
        entry.file = below;
    } else {
        entry.dir = below.substr(0, slash);
        entry.file = below.substr(slash + 1);
    }
    const bool isDeeper = entry.dir.find('/') != std::string::npos;
    const bool isOfBroker = entry.dir.empty() || (!isDeeper && parsePartitionDirName(entry.dir));
    return isOfBroker ? std::optional(std::move(entry)) : std::nullopt;
}

void forEachOwnedEntry(const CollectedLogDir& collected, const std::function<void(const OwnedEntry&)>& visit)
{
    constexpr std::size_t kLongestLine = 8192;
    for (std::string_view rest = textOf(collected.fileList.bytes()); !rest.empty();) {
        const std::string_view line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(line.size() + 1, rest.size()));
        if (const std::optional<OwnedEntry> entry = ownedEntryOf(line.substr(0, kLongestLine), collected.pathOnHost)) {
            visit(*entry);
        }
    }
}

/// A running broker has just written its high watermarks. Otherwise the owner of the log dir is taken, as on the host.
std::optional<std::uint32_t> listedBrokerUser(const CollectedLogDir& collected)
{
    const bool wasRunning = collected.manifest->broker == CollectorManifest::BrokerState::Running;
    const std::string_view telling = wasRunning ? std::string_view(kHighWatermarkFile) : std::string_view();
    std::optional<std::uint32_t> user;
    forEachOwnedEntry(collected, [&](const OwnedEntry& entry) {
        if (entry.dir.empty() && entry.file == telling) {
            user = entry.owner;
        }
    });
    return user;
}

/// The id of the finding about what `user` may not do with the entry; null if the broker is denied nothing.
const char* deniedAccessTo(const OwnedEntry& entry, std::uint32_t user)
{
    const auto may = [&](Access access) { return permits(entry.owner, entry.mode, user, access); };
    if (entry.file.empty()) {
        return entry.dir.empty() || may(Access::Write | Access::Search) ? nullptr : "fs-dir-not-writable";
    }
    if (may(Access::Read | Access::Write)) {
        return nullptr;
    }

    // The broker replaces its other root files by renaming, and ignores foreign ones.
    const FileName name = parseFileName(entry.file);
    if (entry.dir.empty()) {
        if (name.kind == FileKind::Lock) {
            return "lock-not-writable";
        }
        const bool isRead =
            isRootFile(name.kind) && name.kind != FileKind::CleanShutdown && name.state == FileState::Live;
        return isRead && !may(Access::Read) ? "fs-unreadable" : nullptr;
    }

    if (!may(Access::Read)) {
        return "fs-unreadable";
    }
    if (name.state != FileState::Live) {
        return nullptr;
    }
    if (name.kind == FileKind::Log || name.kind == FileKind::TxnIndex) {
        return "fs-log-not-writable";
    }
    return name.kind == FileKind::OffsetIndex || name.kind == FileKind::TimeIndex ? "fs-index-not-writable" : nullptr;
}

/// The entries of one directory that have the same finding.
struct DeniedEntries {
    const char* id = "";
    OwnedEntry first;
    std::uint64_t count = 0;
};

Finding findingOfDenied(const DeniedEntries& denied, std::uint32_t user, const std::string& logDirPath)
{
    // A repair of the copy would not help the broker.
    static constexpr FindingText kFixOnHost{
        .fix = {.how = TR("On the broker's host, restore ownership and permissions for the broker's user.")},
        .steps = {{TR("On the broker's host, as root, give the files back to the broker's user."),
                   "sudo chown -RH {user} {pathOnHost} && chmod -R u+rwX {pathOnHost}"}}};

    const OwnedEntry& first = denied.first;
    FindingDraft finding = draftOfLogDir(denied.id, Severity::Offline, first.dir, first.file);
    finding.count = denied.count;
    finding.fact("user", user).fact("owner", first.owner);
    if (parseFileName(first.file).kind != FileKind::Lock) {
        finding.fact("mode", fmt::format("{:03o}", first.mode));
    }
    finding.advise(kFixOnHost);

    addUndeclaredFact(finding, "pathOnHost", arg::name(escapeName(logDirPath)));
    return std::move(finding).finish();
}

std::vector<Finding> checkOwnersInList(const CollectedLogDir& collected, std::optional<std::uint32_t> givenUser)
{
    const std::optional<std::uint32_t> user = givenUser ? givenUser : listedBrokerUser(collected);
    if (!user) {
        return {};
    }

    // All have one fix, so more would add nothing.
    constexpr std::size_t kMostFindings = 1000;
    std::map<std::pair<std::string, std::string_view>, DeniedEntries> byDirAndId;
    forEachOwnedEntry(collected, [&](const OwnedEntry& entry) {
        const char* const id = deniedAccessTo(entry, *user);
        if (id != nullptr && byDirAndId.size() < kMostFindings) {
            ++byDirAndId.try_emplace({entry.dir, id}, DeniedEntries{.id = id, .first = entry}).first->second.count;
        }
    });

    std::vector<Finding> findings;
    findings.reserve(byDirAndId.size());
    for (const auto& [key, denied] : byDirAndId) {
        findings.push_back(findingOfDenied(denied, *user, collected.pathOnHost));
    }
    return findings;
}

} // namespace

bool listGrantsAllAccess(const CollectedLogDir& collected, std::optional<std::uint32_t> givenUser)
{
    constexpr std::uint32_t kRoot = 0;
    const std::uint32_t owner = listedBrokerUser(collected).value_or(kRoot);
    return owner != kRoot && givenUser.value_or(owner) == owner && checkOwnersInList(collected, owner).empty();
}

std::vector<Finding> checkListedOwners(const Case& subject, std::span<const Finding> earlier)
{
    std::vector<Finding> findings;
    for (std::size_t logDir = 0; logDir < subject.logDirs().size(); ++logDir) {
        // Whoever repairs an unpacked archive means to start a broker on that, and the host's owners no longer count.
        const CaseLogDir& inCase = subject.logDirs()[logDir];
        const CollectedLogDir* const collected = collectedLogDirOf(subject, logDir);
        if (collected == nullptr || !inCase.isInView() || inCase.wasChangedHere()) {
            continue;
        }

        for (Finding& finding : checkOwnersInList(*collected, subject.given().brokerUid)) {
            finding.logDir = static_cast<std::uint32_t>(logDir);
            const auto saysTheSame = [&finding](const Finding& each) {
                return each.logDir == finding.logDir && each.id == finding.id && lastName(each.dir) == finding.dir;
            };
            if (std::ranges::none_of(earlier, saysTheSame)) {
                findings.push_back(std::move(finding));
            }
        }
    }
    return findings;
}

} // namespace core
