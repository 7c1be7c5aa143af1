#include <algorithm>

#include "app/cli/listings/cli_listings.h"
#include "app/cli/session/cli_targets.h"
#include "core/base/escape.h"
#include "core/report/dump/dump.h"

namespace app {

namespace {

constexpr std::int32_t kNoByteLimit = 2147483647; // kafka-dump-log's default

/// Decoder classes go by their Java names, those of older releases included.
std::optional<core::DumpDecoder> decoderOf(const std::string& javaClass)
{
    const std::string name = javaClass.substr(javaClass.rfind('.') + 1);
    if (javaClass.empty() || name == "StringDecoder") {
        return core::DumpDecoder::String;
    }
    if (name == "IntegerDecoder") {
        return core::DumpDecoder::Integer;
    }
    return name == "LongDecoder" ? std::optional(core::DumpDecoder::Long) : std::nullopt;
}

/// The topic whose records are decoded: the first in the order in which kafka-dump-log looks at its options.
std::optional<core::InternalTopic> topicDecoderOf(const Arguments& arguments)
{
    using core::InternalTopic;
    const std::pair<bool, InternalTopic> asked[] = {
        {arguments.offsetsDecoder, InternalTopic::Groups},
        {arguments.transactionLogDecoder, InternalTopic::Transactions},
        {arguments.clusterMetadataDecoder, InternalTopic::ClusterMetadata},
        {arguments.remoteLogMetadataDecoder, InternalTopic::RemoteLogMetadata},
        {arguments.shareGroupStateDecoder, InternalTopic::ShareStates},
    };
    const auto* const first = std::ranges::find_if(asked, [](const auto& each) { return each.first; });
    return first == std::end(asked) ? std::nullopt : std::optional(first->second);
}

/// Nothing after a usage failure.
std::optional<core::DumpOptions> dumpOptions(Session& session)
{
    const Arguments& arguments = session.arguments();
    const auto keyDecoder = decoderOf(arguments.keyDecoder);
    const auto valueDecoder = decoderOf(arguments.valueDecoder);
    if (!keyDecoder || !valueDecoder) {
        session.failUsage(TR("the supported decoder classes are StringDecoder, IntegerDecoder and LongDecoder"));
        return std::nullopt;
    }
    if (arguments.maxBytes < 0) {
        session.failUsage(TR("--max-bytes expects a number of bytes"));
        return std::nullopt;
    }
    core::DumpOptions options;
    options.topicDecoder = topicDecoderOf(arguments);
    options.printDataLog = arguments.printDataLog || !arguments.keyDecoder.empty() || !arguments.valueDecoder.empty() ||
                           options.topicDecoder;
    options.deepIteration = arguments.deepIteration;
    options.skipRecordMetadata = arguments.skipRecordMetadata;
    options.indexSanityCheck = arguments.indexSanityCheck;
    options.verifyIndexOnly = arguments.verifyIndexOnly;
    options.maxMessageSize = arguments.maxMessageSize;
    options.keyDecoder = *keyDecoder;
    options.valueDecoder = *valueDecoder;
    if (arguments.maxBytes != kNoByteLimit) {
        options.maxBytes = static_cast<std::uint64_t>(arguments.maxBytes);
    }
    return options;
}

/// A path as Java shows it: without repeated and trailing slashes.
std::string javaPath(const std::string& path)
{
    std::string shown;
    for (const char c : path) {
        if (c != '/' || shown.empty() || shown.back() != '/') {
            shown += c;
        }
    }
    if (shown.size() > 1 && shown.back() == '/') {
        shown.pop_back();
    }
    return shown;
}

/// Keeps payloads from controlling the terminal. Backslashes, tabs and line breaks stay as kafka-dump-log prints them.
std::string withoutControls(std::string_view text)
{
    std::string shown;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find_first_of("\\\t\n"), text.size());
        shown.append(core::escapeName(text.substr(0, end))).append(text.substr(end, 1));
        text.remove_prefix(std::min(end + 1, text.size()));
    }
    return shown;
}

/// What kafka-dump-log says after the last file.
struct DumpEnding {
    core::DumpMismatches mismatches;
    bool toolFails = false;
};

void dumpOne(Session& session, const std::string& path, const core::DumpOptions& options, DumpEnding& ending)
{
    const std::string shown = session.streams().outIsTerminal ? core::escapeName(javaPath(path)) : javaPath(path);
    const std::optional<OpenedPath> target = openTarget(session, path);
    if (!target || refuseManyFiles(session, *target)) {
        return;
    }
    const std::string absolute = path.starts_with('/') ? path : core::joinPath(core::workingDir().value_or(""), path);
    const std::string listed = core::escapeName(javaPath(absolute));
    const core::DumpSink sink{[&](std::string_view text) {
                                  return session.streams().outIsTerminal ? session.write(withoutControls(text))
                                                                         : session.write(text);
                              },
                              [&](const std::string& note) { session.note(note); },
                              [&] { ending.toolFails = true; },
                              [&](const core::DumpMismatch& mismatch) { ending.mismatches.add(listed, mismatch); }};
    const core::Status done =
        core::dumpFile(*target->opened.directory, filePathOf(target->opened), shown, options, session.context(), sink);
    if (!done) {
        session.fail(done.error());
    }
}

} // namespace

void runDump(Session& session)
{
    std::vector<std::string> files = session.arguments().files;
    std::erase(files, std::string()); // between two commas
    files.insert(files.end(), session.arguments().paths.begin(), session.arguments().paths.end());
    if (files.empty() || std::ranges::count(files, std::string()) > 0) {
        session.failUsage(TR("dump requires a file"));
        return;
    }
    const std::optional<core::DumpOptions> options = dumpOptions(session);
    if (!options) {
        return;
    }
    DumpEnding ending;
    for (const std::string& file : files) {
        if (session.mustEnd()) {
            return;
        }
        dumpOne(session, file, *options, ending);
    }
    session.progress().clear();
    if (ending.toolFails) {
        session.setResult(kExitFindings);
        ending.mismatches.dropNonConsecutive();
    }
    std::move(ending.mismatches).print(session.streams().err);
}

} // namespace app
