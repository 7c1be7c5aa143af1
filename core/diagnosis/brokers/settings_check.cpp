// BrokerSettingsCheck has one function for each subject, and checkOwnSettings() does the same for a topic's overrides.
// Most findings are notes, since the value may be intended. The "story" is what the broker's server log tells,
// including the settings that it printed at startup.

#include "core/diagnosis/brokers/settings_check.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/base/release_rules.h"
#include "core/case/case_evidence.h"
#include "core/case/settings/broker_settings.h"
#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/storage/settings/setting_value.h"

namespace core {

namespace {

using SettingValues = std::map<std::string, std::string>;

constexpr std::int64_t kOneHourMs = 3'600'000;

bool isLoopbackListener(std::string_view listener)
{
    return listener.find("://localhost:") != std::string_view::npos ||
           listener.find("://127.") != std::string_view::npos;
}

/// A batch must fit into one segment. Small segments alone are common, so this is reported only if the limit for
/// batches was raised above its default. `name` sets that limit, and `other` the segment size.
void checkBatchLimit(std::vector<Finding>& found, const std::string& name, std::int64_t limit, const std::string& other,
                     std::int64_t segmentBytes)
{
    if (limit > Settings().maxMessageBytes && segmentBytes > 0 && segmentBytes < limit) {
        FindingDraft finding("setting-segment-too-small", Severity::Info);
        finding.fact("name", name).fact("bytes", limit).fact("other", other).fact("segmentBytes", segmentBytes);
        found.push_back(std::move(finding).finish());
    }
}

bool hasLogged(const LogStory* story, std::initializer_list<std::string_view> messages)
{
    return story != nullptr && std::ranges::any_of(story->matches, [&](const LogMatch& match) {
               return std::ranges::count(messages, match.message->id) > 0;
           });
}

/// Settings that roll many small segments. Tests use such values too, so they are reported only once the broker has run
/// out of file descriptors or memory mappings.
void checkSegmentCount(std::vector<Finding>& found, const LogStory* story, const std::string& name, std::int64_t value)
{
    constexpr std::int64_t kFewestMs = 600'000;
    constexpr std::int64_t kFewestBytes = std::int64_t{10} << 20;
    if (value > 0 && value < (name.ends_with(".ms") ? kFewestMs : kFewestBytes) &&
        hasLogged(story, {"too-many-open-files", "map-failed"})) {
        FindingDraft finding("setting-many-segments", Severity::Info);
        finding.fact("name", name).fact("value", std::to_string(value));
        found.push_back(std::move(finding).finish());
    }
}

class BrokerSettingsCheck {
public:
    BrokerSettingsCheck(const LogStory* story, const SettingsFile* file)
        : story_(story)
        , file_(file)
        , values_(story != nullptr ? story->printed : SettingValues())
    {
        if (file != nullptr) {
            values_.insert(file->properties.begin(), file->properties.end());
        }
    }

    std::vector<Finding> run(bool hasData) &&
    {
        if (file_ != nullptr) {
            checkFile();
        }
        if (!values_.empty()) {
            checkLogDirs();
            checkCleaner(hasData);
            checkRetention();
            checkOtherRemovals(hasData);
            checkMinIsr();
            checkVoterAddresses();
            checkIdentity();
            for (const char* const name : {"log.roll.ms", "log.segment.bytes"}) {
                checkSegmentCount(found_, story_, name, number(name));
            }
            checkBatchLimit(found_, "message.max.bytes", number("message.max.bytes"), "log.segment.bytes",
                            number("log.segment.bytes"));
        }
        return std::move(found_);
    }

    std::vector<Finding> runOnFile() &&
    {
        checkFile();
        return std::move(found_);
    }

private:
    /// The value that the broker printed, else that of its file, else Kafka's default.
    std::string value(const std::string& name) const
    {
        const auto given = values_.find(name);
        return std::string(
            bareValue(given != values_.end() ? std::string_view(given->second) : defaultOfSetting(name)));
    }

    bool isChanged(const std::string& name) const { return value(name) != bareValue(defaultOfSetting(name)); }
    bool isOff(const std::string& name) const { return !settingFlag(value(name)).value_or(true); }
    std::int64_t number(const std::string& name) const { return settingNumber(value(name)).value_or(-1); }

    /// Starts a note about one setting. `variant` may be null.
    FindingDraft about(const char* id, const char* variant, const std::string& name) const
    {
        FindingDraft finding(id, Severity::Info);
        if (variant != nullptr) {
            finding.variant(variant);
        }
        finding.fact("name", name).fact("value", escapeName(value(name)));
        return finding;
    }

    void report(FindingDraft finding) { found_.push_back(std::move(finding).finish()); }

    void checkFile()
    {
        const std::string source = escapeName(file_->source);

        // A mistaken name does no harm if the file also changes the setting that was meant.
        for (const std::string& name : file_->mistaken) {
            if (const std::string meant(settingMeantBy(name));
                !file_->properties.contains(meant) || !isChanged(meant)) {
                FindingDraft finding("setting-ignored", Severity::Info);
                report(finding.fact("source", source).fact("name", escapeName(name)).fact("other", meant));
            }
        }

        for (const std::string& name : file_->repeated) {
            report(about("setting-ignored", "repeated", name).fact("source", source));
        }

        // Numbers that the file changes, while the broker has printed another value.
        for (const auto& [name, written] : file_->properties) {
            const bool comparable =
                defaultOfSetting(name) != nullptr && !name.ends_with(".id") && settingNumber(written);
            if (comparable && written != defaultOfSetting(name) &&
                settingNumber(written) != settingNumber(value(name))) {
                FindingDraft finding("setting-ignored", Severity::Info);
                finding.variant("not-in-use").fact("source", source).fact("name", name).fact("value", written);
                report(finding.fact("otherValue", escapeName(values_.at(name))));
            }
        }
    }

    /// Reports log dirs that do not outlive a reboot or a container.
    void checkLogDirs()
    {
        // log.dir counts only if log.dirs is not set. Without such an ignored setting, only the paths of Kafka's sample
        // configurations are reported.
        const std::string used = value("log.dirs");
        const std::string other = isChanged("log.dir") ? value("log.dir") : "";
        const bool ignored = !used.empty() && !other.empty() && used.find(other) == std::string::npos;
        const bool temporary =
            ignored ? used.starts_with("/tmp/") : used == "/tmp/kafka-logs" || used.starts_with("/tmp/kraft-");

        constexpr std::string_view kPerContainer = "/kafka/kafka-logs-"; // followed by the container's ID
        constexpr std::size_t kContainerIdDigits = 12;
        const bool perContainer = used.starts_with(kPerContainer) &&
                                  used.size() == kPerContainer.size() + kContainerIdDigits &&
                                  used.find_first_not_of("0123456789abcdef", kPerContainer.size()) == std::string::npos;

        const bool failed = story_ != nullptr && !story_->matches.empty() && explainsFailure(story_->matches[0].role);
        if (failed || !(temporary || perContainer)) {
            return;
        }

        FindingDraft finding("setting-log-dir", ignored && temporary ? Severity::Degraded : Severity::Info);
        finding.fact("used", escapeName(used));
        if (perContainer) {
            finding.variant("per-container");
        } else if (ignored) {
            finding.variant("ignored").fact("ignored", escapeName(other));
        }
        report(std::move(finding));
    }

    /// A disabled log cleaner is only a note if there are data files, because their check shows whether it matters.
    void checkCleaner(bool hasData)
    {
        const bool switchedOff = isOff("log.cleaner.enable");
        if (switchedOff || number("log.cleaner.threads") == 0) {
            FindingDraft finding =
                about("setting-cleaner-off", nullptr, switchedOff ? "log.cleaner.enable" : "log.cleaner.threads");
            finding.severity = hasData ? Severity::Info : Severity::Degraded;
            report(std::move(finding));
        }
    }

    void checkRetention()
    {
        // Kafka uses the first of these three that is set, and ignores the others.
        std::string name;
        std::int64_t timeMs = 0;
        for (const auto& [each, unitMs] : {std::pair<const char*, std::int64_t>("log.retention.ms", 1),
                                           {"log.retention.minutes", 60'000},
                                           {"log.retention.hours", kOneHourMs}}) {
            if (name.empty() && settingNumber(value(each))) {
                name = each;
                timeMs = std::clamp<std::int64_t>(number(each), -1, INT64_MAX / unitMs) * unitMs;
            } else if (!name.empty() && isChanged(each) && number(each) != timeMs / unitMs &&
                       (number(each) >= 0 || timeMs >= 0)) {
                report(
                    about("setting-ignored", "overridden", each).fact("other", name).fact("otherValue", value(name)));
            }
        }
        if (name.empty()) {
            return;
        }

        const std::int64_t interval = number("log.retention.check.interval.ms");
        if (timeMs >= 0 && (timeMs <= kOneHourMs || timeMs < interval)) {
            report(about("setting-deletes-early", timeMs < interval ? "checked-rarely" : nullptr, name)
                       .fact("time", timeMs)
                       .fact("interval", interval));
        }

        if (const std::int64_t bytes = number("log.retention.bytes"); bytes >= 0) {
            report(about("setting-keeps-data", nullptr, name)
                       .fact("bytes", bytes)
                       .fact("segmentBytes", number("log.segment.bytes")));
        } else if (timeMs < 0 || hasLogged(story_, {"disk-full"})) {
            report(about("setting-keeps-data", timeMs < 0 ? "forever" : "time-only", name).fact("time", timeMs));
        }
    }

    /// With data, the files and the log show whether the default of an old version matters.
    void checkOtherRemovals(bool hasData)
    {
        constexpr std::int64_t kOldDefaultMinutes = 1'440;
        constexpr std::int64_t kWeekMinutes = 10'080;
        if (value("log.cleanup.policy").find("compact") != std::string::npos) {
            report(about("setting-deletes-early", "compacts", "log.cleanup.policy"));
        }
        if (const std::int64_t minutes = number("offsets.retention.minutes");
            minutes > 0 && minutes < kWeekMinutes && !(hasData && minutes == kOldDefaultMinutes)) {
            report(
                about("setting-deletes-early", "offsets", "offsets.retention.minutes").fact("time", minutes * 60'000));
        }
        const bool oldDefault = story_ != nullptr && story_->release && *story_->release < Release{1, 0, 0, 0};
        if (isOff("delete.topic.enable") && !(hasData && oldDefault)) {
            report(about("setting-keeps-data", "topics", "delete.topic.enable"));
        }
    }

    /// Reports the first minimum of in-sync replicas that exceeds its replication factor.
    void checkMinIsr()
    {
        if (story_ != nullptr && story_->release && rulesOf(*story_->release).minIsrCappedByReplicas) {
            return;
        }
        for (const auto& [name, factor] :
             {std::pair("min.insync.replicas", "offsets.topic.replication.factor"),
              {"min.insync.replicas", "default.replication.factor"},
              {"transaction.state.log.min.isr", "transaction.state.log.replication.factor"}}) {
            // Topics usually get their own factor, and a deployment file may hide this one in a variable.
            const bool inUse = values_.contains(factor) || hasLogged(story_, {"not-enough-replicas"});
            if (inUse && number(factor) > 0 && number(name) > number(factor)) {
                return report(
                    about("setting-min-isr", nullptr, name).fact("other", factor).fact("otherValue", value(factor)));
            }
        }
    }

    /// The setting is a list of ID@HOST:PORT.
    void checkVoterAddresses()
    {
        const std::string voters = value("controller.quorum.voters");
        std::map<std::string_view, std::string_view> nodes; // by address
        for (std::string_view voter : piecesOf(voters, ",")) {
            voter = withoutBlanks(voter);
            const std::size_t at = std::min(voter.find('@'), voter.size());
            const std::string_view node = voter.substr(0, at);
            if (const std::string_view first = nodes.try_emplace(voter.substr(at), node).first->second;
                first != node && at < voter.size() && settingNumber(first) && settingNumber(node)) {
                FindingDraft finding("setting-voters-share-address", Severity::Degraded);
                return report(finding.fact("value", std::string(first)).fact("otherValue", std::string(node)));
            }
        }
    }

    void checkIdentity()
    {
        constexpr std::int32_t kFirstGeneratedId = 1001;
        // An empty broker that gets any but the first generated ID may be the replacement of another one.
        if (story_ != nullptr && story_->startedEmpty && story_->nodeId > kFirstGeneratedId &&
            values_.contains("broker.id") && !isChanged("broker.id") && !isChanged("node.id")) {
            FindingDraft finding("setting-unreachable", Severity::Info);
            report(finding.variant("generated-id").fact("value", std::to_string(*story_->nodeId)));
        }

        // A broker that listens only on loopback is meant to be local.
        const std::string advertised = value("advertised.listeners");
        const std::string bound = value("listeners");
        if (!advertised.empty() && std::ranges::all_of(piecesOf(advertised, ","), isLoopbackListener) &&
            !isLoopbackListener(bound)) {
            report(FindingDraft("setting-unreachable", Severity::Info));
        }
    }

    const LogStory* story_;
    const SettingsFile* file_;
    SettingValues values_;
    std::vector<Finding> found_;
};

void checkShortRetention(std::vector<Finding>& found, const LogStory* story, const std::string& topic,
                         std::int64_t timeMs)
{
    constexpr const char* kInterval = "log.retention.check.interval.ms";
    const bool printed = story != nullptr && story->printed.contains(kInterval);
    const std::int64_t interval = printed ? settingNumber(story->printed.at(kInterval)).value_or(0) : 0;
    FindingDraft finding("setting-deletes-early", Severity::Info);
    finding.variant(timeMs < interval ? "checked-rarely" : "topic")
        .fact("topic", topic)
        .fact("name", topic + ": retention.ms");
    finding.fact("value", std::to_string(timeMs)).fact("time", timeMs).fact("interval", interval);
    found.push_back(std::move(finding).finish());
}

void checkOwnSettings(std::vector<Finding>& found, const LogStory* story, const std::string& topic, SettingValues own)
{
    const auto number = [&](const char* name) { return settingNumber(own[name]).value_or(0); };
    const auto report = [&](const char* id, const char* variant, const char* name) {
        FindingDraft finding(id, Severity::Info);
        finding.variant(variant).fact("topic", topic).fact("name", name).fact("value", own[name]);
        found.push_back(std::move(finding).finish());
    };

    // Retention does not apply to a topic that is only compacted.
    const std::int64_t timeMs = number("retention.ms");
    if (own["cleanup.policy"] == "compact") {
        for (const char* const limit : {"retention.ms", "retention.bytes"}) {
            // Kafka's own topics and those of its platform, such as _schemas, must keep every key.
            if (number(limit) > 0 && number(limit) < INT64_MAX && number(limit) != Settings().retentionMs &&
                !topic.starts_with('_') && topic.find("connect") == std::string::npos) {
                report("setting-ignored", "compacted", limit);
            }
        }
    } else if (timeMs > 0 && timeMs <= kOneHourMs) {
        checkShortRetention(found, story, topic, timeMs);
    } else if ((timeMs < 0 || timeMs > Settings().retentionMs) && number("retention.bytes") <= 0 &&
               hasLogged(story, {"disk-full"})) {
        report("setting-keeps-data", "topic", "retention.ms");
    }

    checkBatchLimit(found, "max.message.bytes", number("max.message.bytes"), topic + ": segment.bytes",
                    number("segment.bytes"));
    for (const char* const name : {"segment.ms", "segment.bytes"}) {
        checkSegmentCount(found, story, topic + ": " + name, number(name));
    }
}

Finding findingOfEncoding(const SettingsFile& file)
{
    FindingDraft finding = file.encoding == SettingsFile::Encoding::MarkHidesSetting
                               ? FindingDraft("setting-ignored", Severity::Info)
                               : FindingDraft("setting-invalid", Severity::Fatal);
    finding.fact("source", escapeName(file.source));
    if (file.encoding == SettingsFile::Encoding::Utf16) {
        finding.variant("utf-16");
    } else {
        finding.variant("byte-order-mark").fact("name", escapeName(file.hiddenByMark));
    }
    return std::move(finding).finish();
}

} // namespace

std::vector<Finding> checkBrokerSettings(const LogStory* story, const SettingsFile* file, bool hasData)
{
    return BrokerSettingsCheck(story, file).run(hasData);
}

std::vector<Finding> checkIgnoredSettings(const LogStory* story, const SettingsFile& file)
{
    return BrokerSettingsCheck(story, &file).runOnFile();
}

std::vector<Finding> checkInvalidSettings(const SettingsFile& file)
{
    std::vector<Finding> found;
    if (file.encoding != SettingsFile::Encoding::Readable) {
        found.push_back(findingOfEncoding(file));
    }
    for (const auto& [name, invalid] : file.invalid) {
        FindingDraft finding("setting-invalid", Severity::Fatal);
        finding.fact("source", escapeName(file.source)).fact("name", name).fact("value", invalid.value);
        if (invalid.value.find('#') != std::string::npos) {
            finding.variant("comment");
        }
        finding.phrase("expected", invalid.expected);
        found.push_back(std::move(finding).finish());
    }
    return found;
}

std::vector<Finding> checkTopicSettings(const Broker& broker, const LogStory* story)
{
    constexpr std::size_t kMostFindings = 10;
    TopicSettings topics = broker.settings.topics ? *broker.settings.topics : TopicSettings();
    if (broker.cluster != nullptr) {
        topics.insert(broker.cluster->topicConfigs.begin(), broker.cluster->topicConfigs.end());
    } else if (story != nullptr) {
        topics.insert(story->topics.begin(), story->topics.end());
    }
    std::vector<Finding> found;
    for (auto each = topics.begin(); each != topics.end() && found.size() < kMostFindings; ++each) {
        checkOwnSettings(found, story, escapeName(each->first), canonicalSettings(each->second));
    }
    return found;
}

} // namespace core
