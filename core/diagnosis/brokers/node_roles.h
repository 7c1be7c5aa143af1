#pragma once
// A case calls every node a Broker. These functions tell which of them are brokers in Kafka's sense.

#include "core/case/case.h"

namespace core {

/// Only the log manager writes the checkpoints and the clean shutdown file. So a controller, or a broker that has never
/// started, lacks that file although it has stopped.
bool hasLoadedLogs(const Case& subject, const Broker& broker);

/// Whether the settings or the cluster metadata show that the node is only a KRaft controller.
bool isDedicatedController(const Case& subject, const Broker& node);

/// Whether the files, settings or server logs show that any node uses KRaft, or is being migrated to it.
bool showsKraftOrMigration(const Case& subject);

} // namespace core
