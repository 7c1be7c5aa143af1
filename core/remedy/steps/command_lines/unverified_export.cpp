#include "core/remedy/steps/command_lines/unverified_export.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/case/case.h"
#include "core/io/path.h"

namespace core {

Text unverifiedExportText(std::int64_t records)
{
    return {{TR_N("Export the %n records that are readable, but unverified, so that seglens-replay can "
                  "produce them again. A warning about corrupt data is expected."),
             "Export the %n record that is readable, but unverified, so that seglens-replay can produce it again. A "
             "warning about corrupt data is expected."},
            {},
            records};
}

Command unverifiedExportCommand(const std::string& logDir, const std::string& partition, OffsetSpan offsets)
{
    Command command("seglens records %1 --filter corrupt --from %2 --to %3 --payload base64 --jsonl --include-deleted",
                    {word::path(joinPath(logDir, partition)), word::number(offsets.from.value),
                     word::number(offsets.to.value - 1)});
    command.outputFile = fmt::format("{}-{}.jsonl", partition, offsets.from.value);
    return command;
}

Command unverifiedExportCommand(const std::string& logDir, const std::set<std::string>& partitions, std::int64_t number)
{
    const std::string& first = *partitions.begin();
    Command command("seglens records %1 --filter corrupt --payload base64 --jsonl --include-deleted",
                    {word::path(partitions.size() == 1 ? joinPath(logDir, first) : logDir)});
    const std::string others = partitions.size() > 1 ? fmt::format("-and-{}-more", partitions.size() - 1) : "";
    command.outputFile = fmt::format("unverified-{}-{}{}.jsonl", number, lastName(first), others);
    return command;
}

std::int64_t exportNumberOf(const Case& subject, std::size_t logDir)
{
    const std::string path = subject.logDirs()[logDir].directory->displayPath("");
    return std::ranges::count_if(subject.logDirs(),
                                 [&path](const CaseLogDir& each) { return each.directory->displayPath("") <= path; });
}

} // namespace core
