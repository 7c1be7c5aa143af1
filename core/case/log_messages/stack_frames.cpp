// Two small tables that read a stack trace. The first tells apart the causes of one exception, such as the things that
// can exhaust the heap. The second assigns an unknown exception to a part of Kafka. Both name messages by their ids.

#include "core/case/log_messages/stack_frames.h"

#include <algorithm>
#include <array>

#include "core/base/pieces.h"
#include "core/case/log_messages/log_words.h"

namespace core {

namespace {

/// The message `general` becomes `exact` if the frames contain `frame`, and `caller` if one is given.
struct FrameRule {
    std::string_view general = {};
    std::string_view frame = {};
    std::string_view caller = {};
    std::string_view exact = {};
};

constexpr auto kFrameRules = std::to_array<FrameRule>({
    {.general = "out-of-memory", .frame = "SkimpyOffsetMap.<init>", .exact = "cleaner-buffer-exceeds-heap"},
    {.general = "out-of-memory",
     .frame = "NetworkReceive.readFrom",
     .caller = "NetworkClient.poll",
     .exact = "response-exhausts-memory"},
    {.general = "out-of-memory",
     .frame = "NetworkReceive.readFrom",
     .caller = "kafka.network.Processor",
     .exact = "request-exhausts-memory"},
    // Kafka wraps the EOFException of a segment that is too short in a CorruptRecordException.
    {.general = "corrupt-record", .frame = "Utils.readFullyOrFail", .exact = "short-segment"},
    {.general = "invalid-setting", .frame = "getLogConfigs", .exact = "topic-setting-invalid"},
    {.general = "zookeeper-data-corrupt",
     .frame = "FileHeader.deserialize",
     .caller = "FileTxnLog",
     .exact = "zookeeper-empty-txn-log"},
    // A flush misses its directory if the partition was deleted or moved meanwhile. segment-closed is the message for
    // every such race, whether the file was closed or moved.
    {.general = "file-missing", .frame = "Utils.flushDir", .exact = "segment-closed"},
    {.general = "file-missing", .frame = "Utils.loadProps", .exact = "properties-unreadable"},
    // Permissions are checked when a file is opened. These calls work on an open file, so the file system refuses them.
    {.general = "permission-denied", .frame = "RandomAccessFile.setLength", .exact = "unsupported-file-system"},
    {.general = "permission-denied", .frame = "FileChannelImpl.truncate", .exact = "unsupported-file-system"},
    {.general = "permission-denied", .frame = "FileChannelImpl.map", .exact = "unsupported-file-system"},
});

/// A class or package, and the message for an unknown exception that comes from it.
struct PartOfKafka {
    std::string_view frame;
    std::string_view message;
};

constexpr auto kPartsOfKafka = std::to_array<PartOfKafka>({
    {.frame = "kafka.server.KafkaConfig", .message = "invalid-setting"},
    {.frame = "kafka.common.config.", .message = "invalid-setting"},
    {.frame = "ConnectStringParser", .message = "invalid-setting"},
    {.frame = "kafka.security.auth.ResourceType", .message = "authorizer-failed"},
    {.frame = "Authorizer.loadCache", .message = "authorizer-failed"},
    {.frame = "kafka.common.security.", .message = "security-setting"},
    // "at " restricts this to the top-level package kafka.log.
    {.frame = "at kafka.log.", .message = "log-loading-failed"},
    {.frame = "kafka.storage.internals.", .message = "log-loading-failed"},
    {.frame = "kafka.raft.", .message = "raft-failed"},
});

/// Whether a word of the frames is a method, as in "a.b.C.run(C.java:1)", of neither the JVM, Scala nor Kafka.
bool isMethodOfPlugIn(std::string_view word)
{
    constexpr std::array kOwnPackages = {"java.", "jdk.", "sun.", "scala.", "kafka.", "org.apache."};
    const std::size_t bracket = word.find('(');
    if (bracket == std::string_view::npos) {
        return false;
    }
    // The package may be anywhere in the name, since a frame can begin with a module, as in "java.base/" or "app//". So
    // a plug-in such as com.acme.kafka.Reporter passes for Kafka's own code, and gets the more general advice.
    return std::ranges::none_of(kOwnPackages, [&](std::string_view package) { return word.find(package) < bracket; });
}

} // namespace

const LogMessage* refinedByFrames(const LogMessage* message, std::string_view frames)
{
    for (const FrameRule& rule : kFrameRules) {
        // `message` is never null. Every text contains an empty `caller`.
        if (rule.general == message->id && containsText(frames, rule.frame) && containsText(frames, rule.caller)) {
            return &logMessage(rule.exact);
        }
    }
    return message;
}

const LogMessage* messageOfFrames(std::string_view frames)
{
    // A stack trace begins where the exception was thrown, so the part that appears first is closest to it.
    const auto positionOf = [frames](const PartOfKafka& part) { return frames.find(part.frame); };
    const PartOfKafka& innermost = *std::ranges::min_element(kPartsOfKafka, {}, positionOf);
    const std::size_t at = positionOf(innermost);
    if (at == std::string_view::npos) {
        return nullptr;
    }

    // Kafka loads plug-ins while it reads its settings. An exception of a plug-in is not a wrong setting.
    if (std::ranges::any_of(piecesOf(frames.substr(0, at), " \t\n"), isMethodOfPlugIn)) {
        return nullptr;
    }
    return &logMessage(innermost.message);
}

} // namespace core
