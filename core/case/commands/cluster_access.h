#pragma once
// Commands of Kafka's tools are written for the newest version and a listener without security. This fits them to the
// cluster that they will connect to.

#include <string>

#include "core/base/release.h"

namespace core {

struct Command;

inline constexpr const char* kClientPropertiesPlaceholder = "CLIENT_PROPERTIES";
inline constexpr const char* kZooKeeperPlaceholder = "ZOOKEEPER_CONNECT";

struct ClusterAccess {
    Release release = kNewestRelease; // of the brokers, and so of the tools that are installed with them
    bool isSecured = false;           // the listener uses SASL or TLS
    std::string zooKeeper = {};       // zookeeper.connect; empty if unknown
    std::string servers = {};         // for a command that names no broker yet; empty if unknown
};

/// Leaves alone what connects to no broker, or has been fitted before.
Command withAccess(Command command, const ClusterAccess& access);

} // namespace core
