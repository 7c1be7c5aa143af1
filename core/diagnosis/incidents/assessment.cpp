#include "core/diagnosis/incidents/assessment.h"

#include <algorithm>

#include "core/diagnosis/answer_types/log_answer.h"
#include "core/diagnosis/replica_survey/surveyed_partition.h"

namespace core {

namespace {

/// Whether the version that the user has given agrees with the one that wrote the files, or with its upper bound.
bool givenReleaseFitsFiles(const Broker& broker)
{
    if (!broker.writer) {
        return true;
    }
    const Release& given = broker.settings.release;
    const Release& written = broker.writer->release;
    return broker.writer->exact ? written.major == given.major && written.minor == given.minor : given <= written;
}

} // namespace

Assessment::Assessment() = default;
Assessment::Assessment(const Assessment& other) = default;
Assessment::Assessment(Assessment&& other) noexcept = default;
Assessment& Assessment::operator=(const Assessment& other) = default;
Assessment& Assessment::operator=(Assessment&& other) noexcept = default;
Assessment::~Assessment() = default;

bool Assessment::reaches(std::optional<Severity> severity) const
{
    return severity &&
           std::ranges::any_of(findings, [&](const Finding& each) { return isAtLeast(each.severity, *severity); });
}

Text versionPhrase(const Broker& broker)
{
    const auto line = [](const Release& release) { // the files never show the patch of a current version
        const std::string text = releaseText(release);
        return arg::name(release == kNewestRelease ? text.substr(0, text.rfind('.')) : text);
    };
    const Release& release = broker.settings.release;
    if (broker.settings.isReleaseGiven()) {
        if (givenReleaseFitsFiles(broker)) {
            return sentence(TR("Kafka %1 (given)"), {arg::name(releaseText(release))});
        }
        Broker byFiles = broker;
        byFiles.settings = {.release = broker.writer->release, .releaseSource = SettingSource::ClusterMetadata};
        return sentence(TR("Kafka %1 (given; the files are from %2)"),
                        {arg::name(releaseText(release)), versionPhrase(byFiles)});
    }
    if (broker.settings.releaseSource == SettingSource::BrokerFile) { // its log has printed it
        return sentence(TR("Kafka %1"), {arg::name(releaseText(release))});
    }
    if (!broker.writer) {
        return sentence(TR("Kafka %1 (assumed)"), {line(release)});
    }
    return sentence(broker.writer->exact ? TR("Kafka %1") : TR("Kafka %1 or older"), {line(release)});
}

} // namespace core
