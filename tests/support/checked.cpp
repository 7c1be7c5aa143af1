#include "tests/support/checked.h"

#include <algorithm>
#include <filesystem>
#include <stdexcept>

#include "core/diagnosis/check_partition/check_cache.h"
#include "core/remedy/steps/advise.h"
#include "tests/support/bytes.h"
#include "tests/support/walked.h"

namespace test {

namespace {

std::string joined(std::vector<std::string> words)
{
    std::ranges::sort(words);
    std::string out;
    for (const std::string& word : words) {
        out += (out.empty() ? "" : " ") + word;
    }
    return out;
}

} // namespace

std::string Checked::ids() const
{
    std::vector<std::string> words;
    for (const core::Finding& finding : findings) {
        if (!finding.harmless && !finding.dir.empty()) {
            words.push_back(finding.id);
        }
    }
    return joined(std::move(words));
}

std::string Checked::rootIds() const
{
    std::vector<std::string> words;
    for (const core::Finding& finding : findings) {
        if (!finding.harmless && finding.dir.empty()) {
            words.push_back(finding.id);
        }
    }
    return joined(std::move(words));
}

std::string Checked::serious() const
{
    std::vector<std::string> words;
    for (const core::Finding& finding : findings) {
        if (finding.severity != core::Severity::Info && !finding.dir.empty()) {
            words.push_back(finding.id + ":" + std::string(core::severityName(finding.severity)));
        }
    }
    return joined(std::move(words));
}

std::string Checked::rootSerious() const
{
    std::vector<std::string> words;
    for (const core::Finding& finding : findings) {
        if (finding.severity != core::Severity::Info && finding.dir.empty()) {
            words.push_back(finding.id + ":" + std::string(core::severityName(finding.severity)));
        }
    }
    return joined(std::move(words));
}

const core::Finding& Checked::only(const std::string& id) const
{
    if (std::ranges::count(findings, id, &core::Finding::id) != 1) {
        throw std::runtime_error("not exactly one " + id + " in: " + ids());
    }
    return *std::ranges::find(findings, id, &core::Finding::id);
}

bool Checked::has(const std::string& id) const
{
    return std::ranges::find(findings, id, &core::Finding::id) != findings.end();
}

Checked checked(const core::PartitionDir& partition, const core::CheckOptions& options, const core::Clock& clock)
{
    Checked out;
    core::RunContext context;
    context.clock = clock;
    context.threads = 1;
    const core::Result<core::CheckScanned> scanned = core::checkPartition(
        partition, options, context, [&](core::Finding finding) { out.findings.push_back(std::move(finding)); });
    if (!scanned) {
        throw std::runtime_error(scanned.error().detail);
    }
    out.scanned = scanned.value();
    return out;
}

Checked checked(const FileMap& files, const std::string& dir, const core::CheckOptions& options)
{
    return checked(glanced(files, dir), options);
}

core::Assessment assessed(const std::vector<std::shared_ptr<const core::Directory>>& logDirs,
                          const core::CheckOptions& options, const core::AssessEvents& events)
{
    std::vector<core::CaseInput> inputs;
    for (const auto& logDir : logDirs) {
        inputs.push_back({{.directory = logDir}});
    }
    core::StartOptions given{
        .settings = options.settings, .cluster = options.cluster, .brokerUid = options.brokerUid, .now = options.now};
    given.settings.releaseSource = core::SettingSource::Given;
    if (options.cleanStart) {
        given.kind = *options.cleanStart ? core::StartOptions::Kind::Clean : core::StartOptions::Kind::Unclean;
    }
    const core::RunContext context{.threads = 1, .summaries = options.cache ? options.cache->summaries() : nullptr};
    return core::assessAndAdvise({inputs, given, context},
                        {.depth = options.depth, .only = options.only, .cache = options.cache, .sorted = false},
                        context, events);
}

CheckedBroker checkedLogDirs(const std::vector<std::shared_ptr<const core::Directory>>& logDirs,
                             const core::CheckOptions& options)
{
    CheckedBroker out;
    out.byLogDir.resize(logDirs.size());
    const core::Assessment checked = assessed(logDirs, options);
    for (const core::Finding& finding : checked.findings) {
        out.findings.push_back(finding);
        out.byLogDir[finding.input].findings.push_back(finding);
    }
    if (checked.error) {
        throw std::runtime_error(checked.error->detail);
    }
    out.scanned = checked.scanned;
    out.outlook = checked.outlook;
    out.whole = checked.verdict;
    return out;
}

CheckedBroker checkedBroker(const FileMap& files, const core::CheckOptions& options)
{
    return checkedLogDirs({core::memoryDirectory(files)}, options);
}

core::CheckOptions optionsWith(const std::vector<std::pair<std::string, std::string>>& settings)
{
    core::CheckOptions options;
    for (const auto& [name, value] : settings) {
        if (!core::setSetting(options.settings, name, value)) {
            throw std::runtime_error("setting " + name);
        }
    }
    return options;
}

core::CheckOptions optionsOf(const std::string& release)
{
    core::CheckOptions options;
    options.settings.release = core::parseRelease(release).value();
    return options;
}

std::string evidence(const core::Finding& finding, const std::string& key)
{
    if (const std::optional<core::TextArg> value = finding.evidence.find(key)) {
        return core::english(*value);
    }
    throw std::runtime_error(finding.id + " has no evidence " + key);
}

FileMap loadLogDir(const std::string& logDir, const std::string& dir)
{
    FileMap out;
    for (const std::string& below : {std::string(), dir + "/"}) {
        for (const auto& entry : std::filesystem::directory_iterator(logDir + "/" + below)) {
            if (entry.is_regular_file()) {
                out[below + entry.path().filename().string()] = readFile(entry.path().string());
            }
        }
    }
    return out;
}

} // namespace test
