// Matches server logs and settings files to a broker, and derives its settings from them.
//
// A log or file belongs to a broker if it is the only one with that node ID. Many name no ID, so in a case with one
// broker, the only log or file is taken to be that broker's. If it is unclear, the broker gets none.

#include "core/case/case_evidence.h"

#include <algorithm>

#include "core/case/settings/broker_settings.h"

namespace core {

namespace {

/// Returns the only item with this node ID. Failing that, and with `singleFitsAny`, it returns the only item there is.
template <class Item>
const Item* itemOfNode(const std::vector<const Item*>& items, std::optional<std::int32_t> nodeId, bool singleFitsAny)
{
    if (nodeId && std::ranges::count(items, nodeId, &Item::nodeId) == 1) {
        return *std::ranges::find(items, nodeId, &Item::nodeId);
    }
    return singleFitsAny && items.size() == 1 ? items.front() : nullptr;
}

/// An unknown ID may be that of any node.
bool areDifferentNodes(std::optional<std::int32_t> a, std::optional<std::int32_t> b)
{
    return a && b && *a != *b;
}

/// What a file for several brokers sets for this one only, as lines of a server.properties.
std::string ownLinesOfNode(const SettingsFile& file, std::optional<std::int32_t> nodeId)
{
    std::string lines;
    for (const auto& [name, byNode] : file.valuesByNode) {
        if (nodeId && byNode.contains(*nodeId)) {
            lines.append("\n").append(name).append("=").append(byNode.at(*nodeId));
        }
    }
    return lines;
}

/// Adds the settings that the broker printed at startup, where no option or file has set them.
void addPrintedSettings(Settings& stated, const LogStory& story)
{
    for (const auto& [name, value] : story.printed) {
        // A printed default says nothing about a topic, whose own settings may be unknown.
        const bool isDefault = value == defaultOfSetting(name);
        // The printed node.id or broker.id has already served to match the log to its broker.
        const bool isNodeId = name.ends_with(".id");
        if (isDefault || isNodeId || !isSettingName(name)) {
            continue;
        }
        if (stated.sourceOf(name) == SettingSource::Default) {
            // An invalid value is ignored, and the default stays. BrokerFile is the source for both a server.properties
            // and a server log.
            static_cast<void>(setSetting(stated, name, std::string(bareValue(value)), SettingSource::BrokerFile));
        }
    }
}

/// Adds the settings that the broker logged for its topics, except for topics that a tool's output has described.
void addLoggedTopics(Settings& stated, const LogStory& story)
{
    TopicSettings topics = stated.topics ? *stated.topics : TopicSettings();
    topics.insert(story.topics.begin(), story.topics.end());
    stated.topics = std::make_shared<const TopicSettings>(std::move(topics));
}

} // namespace

const LogStory* CaseEvidence::storyOf(std::optional<std::int32_t> nodeId, bool alone) const
{
    // The user may have added the log of a client. It is no candidate beside a broker's log, which would otherwise no
    // longer be the only one and so match no broker.
    const bool hasBrokerLogs = std::ranges::any_of(stories, &LogStory::ofBroker);
    std::vector<const LogStory*> candidates;
    for (const LogStory& story : stories) {
        if (story.ofBroker || !hasBrokerLogs) {
            candidates.push_back(&story);
        }
    }

    const LogStory* const story = itemOfNode(candidates, nodeId, alone);
    if (story != nullptr && areDifferentNodes(story->nodeId, nodeId)) {
        return nullptr;
    }
    return story;
}

const SettingsFile* CaseEvidence::propertiesOf(std::optional<std::int32_t> nodeId, bool alone) const
{
    std::vector<const SettingsFile*> candidates;
    for (const SettingsFile& file : settings) {
        if (!file.describesCluster) {
            candidates.push_back(&file);
        }
    }

    // A single file without a node ID is meant for all brokers, if the user has named it. One that was only found in a
    // folder is not.
    const bool isForAllBrokers = candidates.size() == 1 && candidates.front()->named && !candidates.front()->nodeId;
    const SettingsFile* const file = itemOfNode(candidates, nodeId, alone || isForAllBrokers);

    // Container images come with a sample file that the broker does not use. The log then shows another node ID.
    // The file's ID is not compared with `nodeId`: without a log, the only broker gets the only file, whatever its ID.
    const LogStory* const story = storyOf(nodeId, alone);
    if (file != nullptr && story != nullptr && areDifferentNodes(file->nodeId, story->nodeId)) {
        return nullptr;
    }
    return file;
}

void CaseEvidence::addSettings(Settings& stated, std::optional<std::int32_t> nodeId, bool alone) const
{
    // The files come before the log, because neither replaces a value that is already known.
    const SettingsFile* const properties = propertiesOf(nodeId, alone);
    for (const SettingsFile& file : settings) {
        if (file.describesCluster || &file == properties) { // its invalid lines were reported when it was added
            static_cast<void>(readConfigFile(stated, file.text + ownLinesOfNode(file, nodeId)));
        }
    }

    const LogStory* const story = storyOf(nodeId, alone);
    if (story == nullptr) {
        return;
    }
    addPrintedSettings(stated, *story);
    if (story->usesZooKeeper && !story->topics.empty()) { // with KRaft, the metadata log knows better
        addLoggedTopics(stated, *story);
    }
    if (story->release && !stated.isReleaseGiven()) {
        stated.release = *story->release;
        stated.releaseSource = SettingSource::BrokerFile;
    }
}

} // namespace core
