// Recognises evidence by its content, since people rename what they send. The first of these that fits decides:
//   1. What is not text is no evidence, and any text that the user calls a log is one.
//   2. The output of --describe, and file lists, have unmistakable lines.
//   3. A server.properties sets one of a few usual settings, and has no lines of a log.
//   4. A log has lines with a level, or known messages. A folder holds the logs of many programs, so one that was only
//      found there must be a broker's, or show a failed launch. A garbage collection log counts if the user named it.
//   5. A file that the user named may be a deployment file with the settings of a broker.

#include "core/case/sent_files/evidence_kind.h"

#include <algorithm>

#include "core/base/pieces.h"
#include "core/base/plain_text.h"
#include "core/case/sent_files/file_list.h"
#include "core/case/server_log/log_reader.h"
#include "core/case/settings/deployment_file.h"
#include "core/case/settings/describe_output.h"
#include "core/format/java_text.h"
#include "core/io/archive_signature.h"
#include "core/storage/input/text_conversion.h"

namespace core {

namespace {

/// A terminal's colour codes begin with ESC, and zeros come with UTF-16 and log rotation.
bool isUnusualInText(char c)
{
    const bool isControl = static_cast<unsigned char>(c) < ' ';
    const bool isWhiteSpace = c == '\t' || c == '\n' || c == '\r';
    return isControl && !isWhiteSpace && c != '\x1b' && c != '\0';
}

/// A segment starts with the zeros of its base offset, and the rest of a batch header follows. A log that was rotated
/// by truncation has only zeros there.
bool startsLikeSegment(std::string_view start)
{
    constexpr std::size_t kWithinBatchHeader = 32;
    return start.starts_with(std::string_view("\0\0", 2)) &&
           start.substr(0, kWithinBatchHeader).find_first_not_of('\0') != std::string_view::npos;
}

/// Nearly every server.properties has one of these settings.
bool setsUsualBrokerSetting(std::string_view line)
{
    constexpr std::string_view kUsual[] = {"log.dirs", "log.dir", "process.roles", "log.retention.hours",
                                           "zookeeper.connect"};
    const std::string_view name = withoutBlanks(line.substr(0, line.find('=')));
    const bool isIndented = !line.starts_with(name); // as the settings are that a broker prints in its log
    return !isIndented && std::ranges::count(kUsual, name) > 0;
}

/// A start script, or the formatting before it, fails before there is a logger. Its output has no levels or times.
bool showsFailedLaunch(const LogDigest& log, std::string_view text)
{
    const bool hasUncaughtException = containsAnyOf(text, {"Exception in thread \"main\""});
    return std::ranges::any_of(log.matches, [hasUncaughtException](const LogMatch& match) {
        return match.message->runEffect == RunEffect::EndsStart ||
               (hasUncaughtException && match.message->impact == Impact::Problem);
    });
}

/// These are the marks of the JVM's unified logging, and of the format before Java 9.
bool isGarbageCollectionLog(std::string_view text)
{
    return containsAnyOf(text, {"][gc", "\nCommandLine flags: "});
}

/// Step 4. `log` is what the scanner has made of `text`.
/// `log.ofBroker` says that its lines are those of a broker or a controller, and not of a client or another program.
/// That makes up for missing times, which a log4j pattern can leave out.
bool isLogEvidence(const LogDigest& log, std::string_view text, EvidenceOrigin origin)
{
    const bool hasTimes = log.end.time != 0;
    const bool hasEntries = log.hasLevels && (hasTimes || log.ofBroker);
    // Levels and times alone fit the log of any program. A failed launch has neither, but a known message of Kafka's.
    if (origin == EvidenceOrigin::Found) {
        return (hasEntries && log.ofBroker) || showsFailedLaunch(log, text);
    }

    const bool hasMessages = !log.matches.empty() || !log.errors.empty();
    return hasEntries || hasMessages || isGarbageCollectionLog(text);
}

/// Two things contain "node.id=" as a deployment file does, and are data: a renamed meta.properties, and a tar file of
/// a log dir whose header is corrupt. Tar pads its entries with zeros, which only `sample` still has.
bool mayBeKafkaData(std::string_view sample, const std::string& text)
{
    const bool isMetaProperties = text.starts_with("version=") || containsAnyOf(text, {"\nversion="});
    const bool hasPadding = containsAnyOf(sample, {std::string_view("\0\0\0\0", 4)});
    return isMetaProperties || hasPadding;
}

} // namespace

EvidenceKind kindOfEvidence(std::string_view sample, EvidenceOrigin origin)
{
    if (!startsAsText(sample)) {
        return EvidenceKind::None;
    }
    if (origin == EvidenceOrigin::GivenAsLog) {
        return EvidenceKind::Log;
    }

    // `sample` has the raw bytes, and `text` is without zeros and a byte order mark. `plain`, below, also lacks colour
    // codes and unusual spaces, which would spoil the name of a setting.
    const std::string text = asSingleBytes(sample);
    if (isDescribeOutput(text)) {
        return EvidenceKind::DescribeOutput;
    }
    if (FileListReader::recognises(text)) {
        return EvidenceKind::FileList;
    }

    MessageScanner scanner;
    scanner.feed(text);
    const LogDigest log = scanner.finish();
    const std::string plain = plainText(text);

    // A log that merely contains a line like "log.dirs=/data" is still a log.
    const bool hasLinesOfLog = log.end.time != 0 || log.ofBroker;
    if (!hasLinesOfLog && std::ranges::any_of(piecesOf(plain, "\r\n"), setsUsualBrokerSetting)) {
        return EvidenceKind::Properties;
    }
    if (isLogEvidence(log, text, origin)) {
        return EvidenceKind::Log;
    }
    if (origin == EvidenceOrigin::Named && !mayBeKafkaData(sample, text) && hasDeployedSettings(plain)) {
        return EvidenceKind::Deployment;
    }
    return EvidenceKind::None;
}

bool startsAsOwnResult(std::string_view sample)
{
    return sample.starts_with(R"({"seglens":)");
}

bool startsAsText(std::string_view sample)
{
    constexpr std::size_t kLookedAt = 512;
    constexpr std::ptrdiff_t kMostUnusualBytes = 3;
    const std::string_view start = sample.substr(0, kLookedAt);
    // The header of a tar file is only text and zeros, and so is a line from kubectl or ssh before it.
    const bool isArchive = archiveKind(bytesOf(start)) != ArchiveKind::None || bannerBytes(bytesOf(sample)) > 0;
    return std::ranges::count_if(start, isUnusualInText) <= kMostUnusualBytes && !startsLikeSegment(start) &&
           !isArchive;
}

bool isNamedLikeEvidence(std::string_view path)
{
    const std::string_view name = path.substr(path.rfind('/') + 1);
    return containsAnyOf(name, {"server.log", "controller.log", "state-change.log", "log-cleaner.log",
                                "kafkaServer.out", "kafka.log", "kafka.out", "broker.log", "server.properties",
                                "broker.properties", "controller.properties", "kafka.properties"});
}

std::string asSingleBytes(std::string_view text)
{
    constexpr const char* kBytesOfMarks = "\xef\xbb\xbf\xfe\xff"; // UTF-8 has the first three, and UTF-16 the last two
    constexpr std::size_t kLongestMark = 3;

    std::string narrow;
    std::ranges::copy_if(text, std::back_inserter(narrow), [](char c) { return c != '\0'; });
    return narrow.erase(0, std::min(narrow.find_first_not_of(kBytesOfMarks), kLongestMark));
}

bool containsAnyOf(std::string_view text, std::initializer_list<std::string_view> parts)
{
    return std::ranges::any_of(parts, [text](std::string_view part) { return text.find(part) != std::string::npos; });
}

} // namespace core
