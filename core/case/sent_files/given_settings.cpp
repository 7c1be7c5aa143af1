#include "core/case/sent_files/given_settings.h"

#include "core/base/plain_text.h"
#include "core/case/sent_files/evidence_kind.h"
#include "core/case/settings/deployment_file.h"

namespace core {

Result<GivenSettingsFile> readGivenSettings(Settings& settings, const std::string& path, std::string_view content)
{
    // Plain lines such as retention.ms=1000 hold for all topics, which is what this way of giving a file is for.
    const std::string_view sample = content.substr(0, kEvidenceSampleBytes);
    const EvidenceKind kind = kindOfEvidence(sample, EvidenceOrigin::Named);
    const bool mayBeDeployment =
        kind == EvidenceKind::Deployment || (kind == EvidenceKind::None && startsAsText(sample));
    if (!mayBeDeployment || !hasDeploymentSyntax(plainText(asSingleBytes(content)))) {
        const Result<std::size_t> used = readConfigFile(settings, content);
        return used ? Result<GivenSettingsFile>({.used = used.value()}) : used.error();
    }

    SettingsEvidence found;
    GivenSettingsFile given;
    given.unread = addDeploymentFile(found, {.source = path, .text = plainText(asSingleBytes(content)), .named = true});
    for (const SettingsFile& file : found.settings) {
        if (!file.invalid.empty()) {
            const auto& [name, invalid] = *file.invalid.begin();
            return makeError(Errc::Malformed, TR("%1 must be %2, not %3"),
                             {arg::name(name), invalid.expected, arg::name(invalid.value)});
        }
        ASSIGN_OR_RETURN(const std::size_t used, readConfigFile(settings, file.text));
        given.used += used;
        for (const auto& [name, byNode] : file.valuesByNode) {
            given.unread.push_back(makeError(Errc::Unsupported, "%1", {differingSettingNote(file, name)}));
        }
    }
    return given;
}

} // namespace core
