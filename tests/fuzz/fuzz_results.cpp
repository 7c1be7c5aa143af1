// Results of `check --jsonl` from other hosts, separated by zero bytes.

#include <algorithm>

#include "core/cluster/cluster_output.h"
#include "core/cluster/cluster_page.h"
#include "core/cluster/merge_results.h"
#include "tests/fuzz/fuzz.h"

int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size)
{
    core::Bytes rest = fuzz::bytesOf(data, size);
    const auto next = [&rest](const std::string&) {
        const core::Bytes part(rest.begin(), std::ranges::find(rest, std::byte{0}));
        rest = rest.subspan(std::min(rest.size(), part.size() + 1));
        return core::FileContent::ofMemory(fuzz::owned(part));
    };
    const core::ClusterReport report = core::mergeResults({"a", "b"}, next, {.threads = 1}).value();
    core::DocumentWriter document(core::OutputFormat::Text, false, "report", [](std::string_view text) {
        fuzz::require(text.find_first_of("\x1b\r\a") == std::string_view::npos, "no control characters");
        return true;
    });
    core::writeClusterReport(document, report);
    document.end();
    fuzz::require(
        core::htmlPage(core::clusterBlocks(report, {}, {}, core::reportLanguage("zh_CN")), {}).find("<script") ==
            std::string::npos,
        "no markup");
    return 0;
}
