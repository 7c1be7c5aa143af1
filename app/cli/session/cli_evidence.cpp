#include "app/cli/session/cli_evidence.h"

#include <algorithm>
#include <functional>

#include "app/cli/session/cli_targets.h"
#include "core/case/open_case.h"
#include "core/io/path_status.h"

namespace app {

namespace {

/// Only a folder or an archive must be opened to tell whether it is evidence. Anything else is left to the command,
/// which may open it in another way.
core::Result<core::Opened> openIfSearchable(Session& session, const std::string& path)
{
    if (path != "-" && (core::isOfKind(path, core::PathKind::Directory) || core::isArchive(path))) {
        return openOnce(session, path);
    }
    return core::Opened{.directory = core::memoryDirectory({})}; // stands for any data
}

} // namespace

std::vector<std::string> setEvidenceAside(Session& session)
{
    const std::vector<std::string>& paths = session.arguments().paths;
    if (paths.size() < 2) {
        return paths;
    }

    const core::OpenChoices choices{
        .open = [&session](const std::string& path) { return openIfSearchable(session, path); },
        .standardInput = session.streams().inIsTerminal ? -1 : session.streams().in};
    core::CaseEvidence evidence = core::sortPaths(paths, choices, session.context()).evidence;

    const auto isEvidence = [](const core::GivenPath& given) { return given.role == core::GivenPath::Role::Evidence; };
    std::vector<std::string> data;
    for (const core::GivenPath& given : evidence.given) {
        // Standard input that was not recognised has been consumed, so the command cannot try it again.
        if (given.path == "-" && given.why) {
            session.fail(*given.why);
        } else if (!isEvidence(given)) {
            data.push_back(given.path);
        }
    }
    if (data.empty()) {
        return paths;
    }

    for (const core::Error& error : evidence.unread) {
        session.note(sentenceOf(error));
    }
    std::erase_if(evidence.given, std::not_fn(isEvidence));
    session.namedEvidence() = std::make_shared<const core::CaseEvidence>(std::move(evidence));
    return data;
}

} // namespace app
