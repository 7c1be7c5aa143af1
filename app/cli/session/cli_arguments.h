#pragma once
// What stands on a command line. The commands and their options are declared once, in cli_options.cpp.

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace app {

struct Arguments {
    std::string command = {};
    std::vector<std::string> paths = {};

    // Output.
    bool json = false;
    bool jsonl = false;
    bool csv = false;
    bool count = false;
    std::string color = "auto";
    unsigned threads = 0;
    std::string payload = {};
    std::vector<std::string> schemas = {};
    std::optional<std::uint64_t> limit = {};

    // What to look at.
    std::optional<std::int64_t> from = {};
    std::optional<std::int64_t> to = {};
    std::optional<std::uint64_t> last = {};
    std::optional<std::uint64_t> at = {};
    std::optional<std::uint64_t> record = {};
    bool decompressed = false;
    std::optional<std::int64_t> offset = {};
    std::string timestamp = {};
    std::optional<std::string> since = {};
    std::optional<std::string> until = {};
    std::vector<std::string> topics = {};
    std::optional<std::string> key = {};
    std::string bytes = {};
    std::optional<std::string> filter = {};
    std::optional<std::int64_t> producer = {};
    bool explain = false;
    bool readCommitted = false;
    bool includeDeleted = false;
    std::string order = {};
    bool latestPerKey = false;
    std::optional<std::string> countBy = {};

    // kafka-dump-log.
    std::vector<std::string> files = {};
    bool printDataLog = false;
    bool deepIteration = false;
    bool skipRecordMetadata = false;
    bool indexSanityCheck = false;
    bool verifyIndexOnly = false;
    std::int32_t maxBytes = 2147483647;
    std::int32_t maxMessageSize = 5242880;
    std::string keyDecoder = {};
    std::string valueDecoder = {};
    bool offsetsDecoder = false;
    bool transactionLogDecoder = false;
    bool clusterMetadataDecoder = false;
    bool shareGroupStateDecoder = false;
    bool remoteLogMetadataDecoder = false;

    // Settings and judging.
    std::string release = {};
    std::vector<std::string> config = {};
    std::string depth = {};
    bool verbose = false;
    std::vector<std::string> configFiles = {};
    std::string whatIf = {};
    std::vector<std::string> only = {};
    std::string failOn = "degraded";
    std::string now = {};
    std::string start = "auto";
    std::string source;
    std::string topicIds = {};
    std::vector<std::string> logDirs = {};
    bool fromResults = false;
    std::string reportFile = {};
    std::string reportLength = {};
    std::string reportLanguage = {};
    bool localPaths = false;
    std::string ticket = {};
    std::string note = {};

    // monitor and move.
    bool watch = false;
    std::optional<std::uint64_t> intervalSeconds = {};
    std::string metricsFormat = {};
    std::vector<std::string> partitionNames = {};
    std::string drainDir = {};
    std::string targetDir = {};
    std::string assignmentFile = {};
    std::optional<std::string> bootstrapServer = {};
    std::optional<std::uint64_t> throttleBytes = {};
    std::string verifiedPlan = {};

    // Changing.
    std::vector<std::int64_t> segments = {};
    std::optional<std::int64_t> toOffset = {};
    std::vector<std::string> findings = {};
    std::vector<std::string> replicas = {};
    std::vector<std::string> adopt = {};
    std::string movedFrom = {};
    std::string rescueDir = {};
    bool putBack = false;
    bool lossless = false;
    bool asPeers = false;
    std::vector<std::string> alsoRead = {};
    bool acceptLoss = false;
    std::vector<std::string> onlyOffsets = {};
    bool restoreBits = false;
    bool downgrade = false;
    std::string topicId = {};
    bool brokenRecords = false;
    bool dryRun = false;
    bool yes = false;
    std::string backup = {};
    std::string outputDir = {};
    std::string copyOf = {};
    std::string handout = {};
    std::optional<std::uint64_t> exercise = {};
    bool noAnswers = false;
    bool speakerNotes = false;
    bool answer = false;
    std::string drop = {};
};

/// What came of reading a command line: arguments, or a text and an exit code.
struct ParsedArguments {
    std::optional<Arguments> arguments = {};
    int exitCode = 0;
    std::string out = {}; // help, version
    std::string err = {}; // one sentence on what is wrong
};

/// `usualLanguage` applies without --lang.
ParsedArguments parseArguments(const std::vector<std::string>& args, std::string_view usualLanguage = "en");

} // namespace app
