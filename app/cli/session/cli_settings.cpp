#include "app/cli/session/cli_settings.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/pieces.h"
#include "core/base/typed_value.h"
#include "core/case/sent_files/given_settings.h"
#include "core/case/settings/broker_settings.h"
#include "core/format/java_text.h"
#include "core/io/saved_text.h"
#include "core/records/query/filter_habits.h"
#include "core/report/text/report_language.h"

namespace app {

namespace {

bool readRelease(Session& session, core::Settings& settings)
{
    const std::string& text = session.arguments().release;
    const std::optional<core::TypedRelease> typed = core::parseTypedRelease(text);
    if (!typed) {
        session.failUsage(TR("--release takes a Kafka version from 0.8 to %1, such as 3.9 or 3.9.1, not %2"),
                          {core::arg::name(core::releaseLines().front()), core::arg::path(text)});
        return false;
    }
    if (typed->confluent) {
        session.note(TR("--release: reading %1 as a Confluent Platform version, which contains Kafka %2"),
                     {core::arg::path(text), core::arg::name(core::releaseText(typed->release))});
    }
    settings.release = typed->release;
    settings.releaseSource = core::SettingSource::Given;
    return true;
}

/// Kafka ignores a setting that it does not know, and so does the analysis.
void noteMistakenNames(Session& session, const std::string& path, std::string_view text)
{
    std::set<std::string_view> told;
    core::LineReader lines(text);
    while (const std::optional<core::TextLine> line = lines.next()) {
        const std::string_view name = core::withoutBlanks(line->text.substr(0, line->text.find('=')));
        const std::string_view meant = core::isSettingName(name) ? "" : core::settingMeantBy(name);
        if (core::isSettingName(meant) && told.insert(meant).second) {
            session.note(
                TR("--config-file %1: Kafka has no setting %2 and ignores it; did you mean %3?"),
                {core::arg::path(path), core::arg::path(std::string(name)), core::arg::name(std::string(meant))});
        }
    }
}

bool addConfigFile(Session& session, const std::string& path, core::Settings& settings)
{
    const core::Result<core::FileContent> content = core::openSavedText(path);
    if (!content) {
        session.fail(content.error());
        return false;
    }
    const auto read = core::readGivenSettings(settings, path, core::textOf(content.value().bytes()));
    if (!read) {
        session.failUsage("--config-file %1: %2", {core::arg::path(path), core::arg::error(read.error())});
        return false;
    }
    noteMistakenNames(session, path, core::textOf(content.value().bytes()));
    for (const core::Error& unread : read.value().unread) {
        session.note("--config-file: %1", {core::arg::error(unread)});
    }
    if (read.value().used == 0) {
        session.note(TR("--config-file %1: no log settings found; expected server.properties, or the "
                        "output of kafka-configs.sh or kafka-topics.sh with --describe"),
                     {core::arg::path(path)});
    }
    return true;
}

} // namespace

std::optional<core::Settings> settingsOf(Session& session)
{
    core::Settings settings;
    const Arguments& arguments = session.arguments();
    if (!arguments.release.empty() && !readRelease(session, settings)) {
        return std::nullopt;
    }
    for (const std::string& each : arguments.config) {
        if (const core::Status set = core::setTypedSetting(settings, each); !set) {
            session.failUsage("--config: %1", {core::arg::error(set.error())});
            return std::nullopt;
        }
    }
    settings.files = arguments.configFiles;
    // A file does not replace known values, so the last one is read first.
    for (const std::string& path : std::vector(settings.files.rbegin(), settings.files.rend())) {
        if (!addConfigFile(session, path, settings)) {
            return std::nullopt;
        }
    }
    for (std::string& path : settings.files) { // the commands that are printed cannot read a pipe again
        path = path.starts_with("/dev/fd/") || path.find("/self/fd/") != std::string::npos || path == "/dev/stdin"
                   ? "SETTINGS_FILE"
                   : path;
    }
    if (settings.topics && settings.topics->size() == 1) {
        session.note(TR("--config-file: the topic settings apply only to partitions of %1"),
                     {core::arg::path(settings.topics->begin()->first)});
    }
    if (!arguments.release.empty()) {
        for (const std::string& warning : core::settingWarnings(settings)) {
            session.note(core::storedSentence(warning));
        }
    }
    return settings;
}

std::optional<core::TimestampMs> readTimeOption(Session& session, const std::string& option, const std::string& text)
{
    using Form = core::TypedTime::Form;
    const std::optional<std::string> plain = core::plainTime(text);
    const auto [form, time] = core::parseTypedTime(plain.value_or(""));
    if (!plain) {
        session.failUsage(TR("%1: %2 is no time of these years; use the form 2025-03-04T14:30Z, or "
                             "CreateTime:%2 for so many milliseconds since 1970"),
                          {core::arg::name(option), core::arg::path(text)});
    } else if (form == Form::Ambiguous) {
        session.failUsage(TR("%1: day and month are ambiguous in %2; use YYYY-MM-DD"),
                          {core::arg::name(option), core::arg::path(text)});
    } else if (!time) {
        session.failUsage(TR("%1 takes ms since 1970 or ISO 8601, such as 2023-11-14T22:13:20+08:00"),
                          {core::arg::name(option)});
    } else if (form == Form::NoZone) {
        session.note(TR("%1: no time zone given, assuming %2; for local time, append an offset such as +08:00"),
                     {core::arg::name(option), *time});
    }
    return time;
}

bool readNow(Session& session, std::optional<core::TimestampMs>& now)
{
    const std::string& given = session.arguments().now;
    if (given.empty()) {
        return true;
    }
    now = readTimeOption(session, "--now", given);
    return now.has_value();
}

std::optional<core::Depth> depthOf(const std::string& name)
{
    if (name.empty()) {
        return std::nullopt;
    }
    if (name == "glance") {
        return core::Depth::Glance;
    }
    return name == "decode" ? core::Depth::Decode : core::Depth::Walk;
}

core::StartOptions::Kind startKindOf(const std::string& name)
{
    if (name == "clean") {
        return core::StartOptions::Kind::Clean;
    }
    return name == "unclean" ? core::StartOptions::Kind::Unclean : core::StartOptions::Kind::Auto;
}

} // namespace app
