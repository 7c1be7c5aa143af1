#pragma once
// Lives a script up to its `halt`: brokers in memory write, replicate, clean and fail over, and the producers keep a
// ledger of what they were told.

#include "tests/simulator/files.h"
#include "tests/simulator/metadata.h"
#include "tests/simulator/script.h"

namespace sim {

/// A record or a marker that a leader has appended.
struct Entry {
    std::string topicId;
    std::int64_t offset = 0;
    std::int32_t epoch = 0;
    std::string key = {};
    bool tombstone = false;
    bool transactional = false;
    bool marker = false;
    bool aborts = false;         // of a marker
    std::int64_t decidedBy = -1; // the marker of its transaction
    bool acknowledged = false;
    bool wasAborted = false; // and its producer was told so, even if an unclean election has lost that marker since
    bool current = true;     // false once a leader without it was elected
};

/// By timestamp, which no two entries share.
using Ledger = std::map<std::int64_t, Entry>;

struct Backup {
    Files files;
    Metadata metadata;
};

/// The cluster after its `halt`.
struct Halted {
    Files files = {};
    Metadata metadata = {};
    Ledger ledger = {};
    Brokers brokers = {};
    Brokers running = {};
    std::vector<Backup> backups = {};
    std::map<std::string, std::int64_t> deletedBelow = {}; // by topic ID: the highest log start of any replica
    std::map<std::string, std::int64_t> flushed = {};      // by the path of a replica
    std::int64_t now = 0;
    bool diskReplaced = false;
    std::set<std::string> shortenedByHand = {}; // the topic IDs of which an operator has removed a first segment
    int uncleanOn = 0; // the active controller, if only its server.properties enables unclean elections
};

Halted live(const Script& script);

/// What `kafka-topics.sh --describe` prints.
std::string describe(const Metadata& state);

/// What `kafka-storage.sh format` writes, or a ZooKeeper broker at its first start.
void formatLogDir(Files& files, const std::string& logDir, int broker, Mode mode, const std::string& directoryId,
                  std::int64_t now);

} // namespace sim
