// SHA-256 of the files that a report is about, so that a reader can tell whether a copy is the same.
//
// The files are hashed in the order of filesToHash(). Unless the report is a full one, their number and their total
// size are limited. `report.omitted` is the report's list of what it leaves out.
// A file has two paths: `localPath` counts from its log dir and opens it. `checksum.path` counts from the input, which
// can have several log dirs, and is the one that findings and the report name.

#include <algorithm>
#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <nettle/sha2.h>
#include <nettle/version.h>
#include <set>

#include "core/base/kafka_names.h"
#include "core/report/analyses/sheet.h"
#include "core/report/ticket/report_parts.h"
#include "core/report/ticket/report_tables.h"

namespace core {

namespace {

constexpr std::size_t kChecksummedFiles = 100;

std::string sha256Of(const FileContent& content, const RunContext& context)
{
    constexpr std::uint64_t kBlockBytes = 4U << 20U;
    sha256_ctx state = {};
    sha256_init(&state);
    for (std::uint64_t pos = 0; pos < content.size() && !context.stopRequested(); pos += kBlockBytes) {
        const Bytes block = content.bytes(pos, kBlockBytes);
        sha256_update(&state, block.size(), reinterpret_cast<const std::uint8_t*>(block.data()));
        // The pages that were read are released, so that a large file does not stay in memory.
        content.giveBack(pos, pos + block.size());
        context.report(pos + block.size(), content.size());
    }

    std::array<std::uint8_t, SHA256_DIGEST_SIZE> digest = {};
#if NETTLE_VERSION_MAJOR < 4
    sha256_digest(&state, digest.size(), digest.data());
#else
    sha256_digest(&state, digest.data());
#endif

    return fmt::format("{:02x}", fmt::join(digest, ""));
}

struct FileToHash {
    const Directory* directory;
    std::string localPath;
    ReportChecksum checksum;
};

/// Kafka's files at the top of each log directory and in the partitions that have a section of their own. Files with
/// findings come first, so that the limits spare them.
std::vector<FileToHash> filesToHash(const Report& report)
{
    std::vector<FileToHash> files;
    std::set<std::string> withFindings;
    const auto add = [&](const ReportLogDir& logDir, const std::string& dir, const std::vector<NamedFile>& named,
                         const std::vector<ReportFinding>& findings) {
        for (const NamedFile& file : named) {
            const std::string path = joinPath(dir, file.entry.name);
            if (file.name.kind != FileKind::Foreign && path != kLockFile) {
                files.push_back({logDir.directory.get(), path, {joinPath(logDir.prefix, path), file.entry.size}});
            }
        }
        // troubles() leaves out the findings that describe something normal.
        for (const ReportFinding* each : troubles(findings)) {
            withFindings.insert(joinPath(each->finding.dir, each->finding.file));
        }
    };

    for (const ReportLogDir& logDir : report.logDirs) {
        add(logDir, {}, logDir.root->files, report.rootFindings);
    }
    for (const ReportPartition& partition : report.partitions) {
        if (partition.detailed) {
            add(report.logDirs[partition.logDir], partition.localDir, partition.files->partition.files,
                partition.findings);
        }
    }

    std::ranges::stable_sort(files, {},
                             [&](const FileToHash& each) { return !withFindings.contains(each.checksum.path); });
    return files;
}

} // namespace

void addFileChecksums(Report& report, const ReportInput& input)
{
    std::uint64_t leftBytes = input.limitBytes();
    std::size_t skipped = 0;
    for (const FileToHash& file : filesToHash(report)) {
        const bool enough = report.length != ReportLength::Full && report.checksums.size() == kChecksummedFiles;
        if (enough || file.checksum.size > leftBytes || input.context.stopRequested()) {
            ++skipped;
            continue;
        }

        leftBytes -= file.checksum.size;
        const Result<FileContent> content = file.directory->open(file.localPath);
        const std::string sha256 = content ? sha256Of(content.value(), input.context) : "";
        // The hash of a file that changed meanwhile would match no copy, so such a file counts as unread.
        if (content && !content.value().changedWhileReading()) {
            report.checksums.push_back({file.checksum.path, content.value().size(), sha256});
        } else {
            report.omitted.push_back(
                sentence(TR("The checksum of %1, which could not be read."), {arg::path(file.checksum.path)}));
        }
    }

    std::ranges::sort(report.checksums, {}, &ReportChecksum::path);
    if (skipped > 0) {
        report.omitted.push_back(
            sentence(TR("Checksums of further files (%1). The full report has them."), {cell::count(skipped)}));
    }
}

} // namespace core
