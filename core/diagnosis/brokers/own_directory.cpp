#include "core/diagnosis/brokers/own_directory.h"

#include <algorithm>
#include <fmt/format.h>
#include <fnmatch.h>

#include "core/base/escape.h"
#include "core/base/kafka_names.h"
#include "core/base/shell_word.h"
#include "core/broker/startup/start_node.h"
#include "core/case/commands/command_fact.h"
#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/catalogue/finding_draft.h"

namespace core {

namespace {

constexpr const char* kKafkaPatterns[] = {"*-[0-9]*", "*-checkpoint"};

/// The words that name Kafka's entries and no others. A pattern keeps the line short with thousands of partitions.
std::string wordsOfKafkaEntries(const std::vector<DirEntry>& entries, const LogDirListing& listing)
{
    const std::set<std::string> partitions(listing.partitionDirs.begin(), listing.partitionDirs.end());
    std::vector<std::string> own;
    std::vector<std::string> foreign;
    for (const DirEntry& entry : entries) {
        const bool isKafkaFile = isRootFile(parseFileName(entry.name).kind) || entry.name == kBootstrapFile;
        const bool kafka = entry.kind == EntryKind::Directory
                               ? partitions.contains(entry.name) || entry.name == kRemoteIndexCache
                               : isKafkaFile;
        (kafka ? own : foreign).push_back(entry.name);
    }

    // A pattern is used only if it matches no foreign entry. What no pattern covers is named one by one.
    std::string words;
    for (const char* const pattern : kKafkaPatterns) {
        const auto matches = [pattern](const std::string& name) {
            return ::fnmatch(pattern, name.c_str(), FNM_PERIOD) == 0;
        };
        if (std::ranges::none_of(foreign, matches) && std::erase_if(own, matches) > 0) {
            words.append(" ./").append(pattern);
        }
    }
    for (const std::string& name : own) {
        words.append(" ").append(shellPath(name));
    }
    return words;
}

} // namespace

void offerOwnDirectory(Finding& finding, const Case& subject, const std::string& workingDir)
{
    if (!finding.has(Trait::ForeignDirectory) || finding.stepsFrom == nullptr) {
        return;
    }
    const Directory& logDir = *subject.logDirs()[finding.logDir].directory;
    const Result<std::vector<DirEntry>> entries = logDir.list("");
    const Result<LogDirListing> listing = entries ? listLogDir(logDir) : entries.error();
    if (!listing) {
        return;
    }

    std::string name = "kafka-logs";
    while (entryNamed(entries.value(), name) != nullptr) {
        name += "-new";
    }

    // Whoever runs the command need not be the broker's user.
    const DirEntry* const meta = entryNamed(entries.value(), kMetaPropertiesFile);
    const std::string owner = meta != nullptr && meta->uid != 0 && logDir.diskPath()
                                  ? fmt::format(" && chown {}:{} {}", meta->uid, meta->gid, name)
                                  : std::string();

    const std::string path = pathInCommand(logDir, workingDir);
    FindingDraft draft(std::move(finding));
    draft.phrase("move", commandFact(Command("(cd %1 && mkdir %2%3 && mv%4 %2)",
                                             {word::path(path), word::value(name), word::quoted(owner),
                                              word::quoted(wordsOfKafkaEntries(entries.value(), listing.value()))})));
    // The broker does not run in the user's working directory, so log.dirs takes the whole path.
    draft.fact("subdirectory", name).fact("newLogDir", escapeName(pathInCommand(logDir, /*workingDir=*/{}, name)));
    finding =
        std::move(draft.phrase("check", commandFact(Command("seglens check %1", {word::path(joinPath(path, name))}))))
            .finish();
}

} // namespace core
