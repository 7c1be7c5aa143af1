#pragma once
// Settings that have no effect, contradict each other or explain a complaint, without any error in the log.

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct LogStory;
struct SettingsFile;

/// What the broker printed wins over its file. Either may be null.
std::vector<Finding> checkBrokerSettings(const LogStory* story, const SettingsFile* file, bool hasData);
/// Of those findings, the ones about lines of the file that have no effect.
std::vector<Finding> checkIgnoredSettings(const LogStory* story, const SettingsFile& file);

/// Of the topics that a tool described, or that the metadata log or else the story knows.
std::vector<Finding> checkTopicSettings(const Broker& broker, const LogStory* story);
/// The values with which Kafka does not start.
std::vector<Finding> checkInvalidSettings(const SettingsFile& file);

} // namespace core
