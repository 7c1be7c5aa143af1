// Pasted log lines and server.log, and the story that they tell.

#include "core/case/case_evidence.h"
#include "core/case/evidence_search.h"
#include "core/diagnosis/check_case/assess.h"
#include "core/report/manual/diagnosis.h"
#include "core/report/manual/manual.h"
#include "tests/fuzz/fuzz.h"

namespace {

core::LogDigest digestOf(std::string_view text, std::size_t firstBlock)
{
    core::MessageScanner scanner("server.log");
    scanner.feed(text.substr(0, firstBlock));
    scanner.feed(text.substr(firstBlock));
    return scanner.finish();
}

std::string explained(const core::LogDigest& log)
{
    const std::vector<core::LogMatch> matches = core::matchesOf({log});
    return core::matchesMarkdown(matches, core::diagnosesOf(matches), core::inEnglish,
                                 [](std::size_t) { return std::string(); });
}

} // namespace

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    const std::string_view text(reinterpret_cast<const char*>(data), size);
    core::CaseEvidence evidence;
    evidence.logs = {digestOf(text, size / 3)};
    const std::string markdown = explained(evidence.logs.front());
    fuzz::require(markdown == explained(digestOf(text, 0)), "the result does not depend on the block size");
    fuzz::require(core::terminalText(markdown).find('\x1b') == std::string::npos, "no escape reaches the terminal");

    core::FileListReader list;
    list.feed(text);
    std::move(list).finish();

    core::addEvidenceIn(
        evidence,
        *core::memoryDirectory(
            {{"found", {std::as_bytes(std::span(text)).begin(), std::as_bytes(std::span(text)).end()}}}),
        {});
    for (const core::Finding& finding : core::assess(core::Case({}, {}, {}, &evidence), {}, {}).findings) {
        fuzz::require(core::english(finding.sentence).find_first_of("\x1b\n") == std::string::npos,
                      "a quote is one line of text");
    }
    return 0;
}
