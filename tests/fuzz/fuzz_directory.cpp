// Runs a command, or the window's analyses, on a directory with arbitrary files and names.
// Input: one byte each for the command, the Kafka version, the file it is about and flags; then for each file
// "\n=FILE= PATH\n" and its content.

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <sstream>
#include <unistd.h>

#include "app/cli/cli.h"
#include "core/base/checksum.h"
#include "core/format/java_text.h"
#include "core/records/statistics/format_note.h"
#include "core/remedy/size/size_answer.h"
#include "core/report/analyses/lookup_replay.h"
#include "core/report/size/segments_sheet.h"
#include "core/report/size/size_lines.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/batch_finder.h"
#include "tests/fuzz/fuzz.h"

namespace {

namespace fs = std::filesystem;
using Files = std::map<fs::path, std::string>;

constexpr auto kCommands = std::to_array<std::string_view>({
    "analyses",
    "check ROOT RELEASE",
    "check DIR RELEASE",
    "check FILE",
    "info ROOT FILE",
    "batches DIR",
    "records DIR --payload text",
    "index FILE",
    "fields FILE",
    "find DIR --offset 5 --explain",
    "find DIR --timestamp 1741000000000 --explain",
    "stats ROOT",
    "producers ROOT",
    "groups ROOT",
    "txns ROOT",
    "retention ROOT --config retention.bytes=100",
    "compare DIR OTHER",
    "preview ROOT RELEASE",
    "preview ROOT RELEASE --start unclean",
    "report ROOT -o OUT",
    "monitor ROOT",
    "advise ROOT",
    "scrub ROOT --output OUT",
    "salvage DIR --output OUT --yes BACKUP",
    "rebuild DIR RELEASE --yes BACKUP",
    "recover ROOT RELEASE --yes BACKUP",
    "repair ROOT RELEASE --restore-bits --yes BACKUP",
    "truncate DIR --to-offset 5 --yes BACKUP",
    "clean ROOT --yes BACKUP",
});
constexpr auto kReleases = std::to_array({"4.4", "3.9", "3.3", "2.8", "2.1", "1.1", "0.11.0", "0.9.0"});

/// Without this, hardly any mutation would get past a checksum.
void correctChecksums(const fs::path& path, std::span<std::byte> file)
{
    if (path.extension() == ".snapshot" && file.size() >= 6) {
        core::storeBe(&file[2], core::crc32c(file.subspan(6)));
        return;
    }
    for (auto header = core::wholeEntryAt(file, 0); header; header = core::wholeEntryAt(file, header->end())) {
        const auto batch = file.subspan(header->end() - header->size, header->size);
        core::storeBe(&batch[header->isLegacy() ? 12 : 17], core::computeBatchCrc(batch, header->magic));
    }
}

void writeFiles(const fs::path& root, std::string_view input, bool validChecksums)
{
    constexpr std::string_view kMark = "\n=FILE= ";
    for (std::size_t at = input.find(kMark); at != std::string_view::npos;) {
        input.remove_prefix(at + kMark.size());
        at = input.find(kMark);
        const std::string_view part = input.substr(0, at);
        const std::string name(part.substr(0, std::min(part.find('\n'), part.find('\0'))));
        if (name.starts_with('/') || name.find("..") != std::string::npos || name.size() > 200) {
            continue;
        }
        std::string content(part.substr(std::min(name.size() + 1, part.size())));
        if (validChecksums) {
            correctChecksums(name, std::as_writable_bytes(std::span(content)));
        }
        std::error_code nameTaken;
        fs::create_directories((root / name).parent_path(), nameTaken);
        std::ofstream(root / name, std::ios::binary) << content;
    }
}

Files readFiles(const fs::path& root)
{
    Files files;
    for (const auto& entry : fs::recursive_directory_iterator(root)) {
        if (entry.is_regular_file()) {
            files[entry.path()] = (std::ostringstream() << std::ifstream(entry.path()).rdbuf()).str();
        }
    }
    return files;
}

void analyse(const fs::path& dir, bool atOffset)
{
    const auto opened = core::openPath(dir);
    if (!opened || opened.value().partitionDir.empty()) {
        return;
    }
    const auto& directory = opened.value().directory;
    core::SheetQuery query;
    query.partition = std::make_shared<core::PartitionDir>(
        core::glancePartition(directory, opened.value().partitionDir, core::readRoot(*directory).value()).value());
    if (atOffset) {
        query.offset = core::Offset{5};
        static_cast<void>(core::replayLookup(query, true, {.threads = 1}));
    }
    for (const auto sheet : {core::retentionSheet, core::transactionsSheet}) {
        static_cast<void>(sheet(query, {.threads = 1}));
    }
    if (core::replayedTopicOf(*query.partition)) {
        static_cast<void>(core::stateSheet(query, {.threads = 1}));
    }

    std::vector<core::SegmentGlance> glances;
    for (const core::Segment& segment : query.partition->segments) {
        glances.push_back(core::glanceSegment(*query.partition, segment));
    }
    const core::SizeQuery size{query, std::make_shared<std::vector<core::SegmentGlance>>(std::move(glances)),
                               core::glanceLogEnd(*query.partition)};
    if (const core::Result<core::SizeOutlook> outlook = core::readSizeOutlook(size, {.threads = 1})) {
        const core::MomentWords moment = [](core::TimestampMs time) { return core::arg::time(time.value); };
        const core::SizeTrial trial{.settings = {{"retention.ms", "1"}}};
        static_cast<void>(core::sizeHeadline(outlook.value(), moment));
        static_cast<void>(core::retentionLines(outlook.value(), moment));
        static_cast<void>(core::trialLines(core::trySettings(outlook.value(), trial, {.threads = 1}), moment));
        static_cast<void>(core::segmentsSheet(outlook.value(), {}, /*isTrial=*/false, {.threads = 1}));
    }
    static_cast<void>(core::readFormatNote(*query.partition, {.threads = 1}));
}

void run(std::string_view command, const std::map<std::string, std::string>& placeholders, bool json)
{
    std::vector<std::string> args;
    std::istringstream words{std::string(command) + (json ? " --json" : "")};
    for (std::string word; words >> word;) {
        args.push_back(placeholders.contains(word) ? placeholders.at(word) : word);
        if (word == "RELEASE") {
            args.emplace_back("--config=segment.index.bytes=600"); // preallocating 10 MiB would take most of the time
        }
    }
    std::string out;
    std::string err;
    app::CliStreams streams;
    streams.out = [&out](std::string_view text) {
        out += text;
        return 0;
    };
    streams.err = [&err](std::string_view text) { err += text; };
    streams.readLine = [] { return std::nullopt; };
    streams.changing = [](bool) {};
    app::runCli(args, streams);
    fuzz::require(!json || nlohmann::json::accept(out), "the output is one JSON document");
    fuzz::require((out + err).find('\x1b') == std::string::npos, "no escape reaches the terminal");
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    fuzz::Input input(data, size);
    const std::string_view command = kCommands.at(input.byte() % kCommands.size());
    const std::string release = kReleases.at(input.byte() % kReleases.size());
    const std::uint8_t fileNumber = input.byte();
    const std::uint8_t flags = input.byte();
    const fs::path work = fs::temp_directory_path() / ("seglens-fuzz-" + std::to_string(::getpid()));
    const fs::path root = work / "data";
    fs::remove_all(work);
    fs::create_directories(root);
    writeFiles(root, core::textOf(input.rest()), (flags & 1U) != 0);
    if (const Files before = readFiles(root); !before.empty()) {
        const fs::path file = std::next(before.begin(), fileNumber % std::ssize(before))->first;
        const std::map<std::string, std::string> placeholders = {{"ROOT", root},
                                                                 {"FILE", file},
                                                                 {"DIR", file.parent_path()},
                                                                 {"OTHER", before.rbegin()->first.parent_path()},
                                                                 {"OUT", work / "out.html"},
                                                                 {"BACKUP", "--backup=" + (work / "backup").string()},
                                                                 {"RELEASE", "--release=" + release}};
        if (command == kCommands.front()) {
            analyse(file.parent_path(), (flags & 2U) != 0);
        } else {
            run(command, placeholders, (flags & 2U) != 0);
        }
        // Rebuilding a log dir makes one change per partition.
        for (std::size_t i = 0; command.ends_with("BACKUP") && i < before.size() && readFiles(root) != before; ++i) {
            const bool ofRoot = command.find("ROOT") != std::string_view::npos;
            run(ofRoot ? "undo ROOT --yes BACKUP" : "undo DIR --yes BACKUP", placeholders, false);
        }
        fuzz::require(readFiles(root) == before, "reading changes no file, and undo restores every file");
    }
    fs::remove_all(work);
    return 0;
}
