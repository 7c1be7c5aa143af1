#include "app/cli/commands/cli_commands.h"
#include "app/cli/session/cli_targets.h"
#include "core/report/analyses/compare_sheet.h"

namespace app {

namespace {

constexpr std::uint64_t kMostEntriesShown = 20; // unless --limit says otherwise

void printComparison(Session& session, core::Sheet sheet, const std::array<std::string, 2>& names,
                     const char* more = "")
{
    sheet.facts.insert(sheet.facts.begin(), {core::cell::fact("A", core::arg::name(names[0])),
                                             core::cell::fact("B", core::arg::name(names[1]))});
    session.print(std::move(sheet), more);
}

void compareLogs(Session& session)
{
    std::vector<Target> targets;
    forEachTarget(session, true, [&](const Target& target) {
        targets.push_back(target);
        return targets.size() < 3;
    });
    if (session.failed()) {
        return;
    }
    if (targets.size() != 2) {
        const bool firstIsWhole = targets.size() > 1 && targets[0].path == targets[1].path;
        session.fail(core::makeError(
            core::Errc::Unsupported,
            TR("%1 contains more than one partition; compare expects a partition directory or one of its files"),
            {core::arg::path(session.arguments().paths[firstIsWhole ? 0 : 1])}));
        return;
    }
    const core::Result<core::Comparison> result =
        core::compareLogs({core::CompareInput{&targets[0].partition, targets[0].segments},
                           core::CompareInput{&targets[1].partition, targets[1].segments}},
                          session.context(), [&session](const core::Error& error) { session.fail(error); });
    if (!result) {
        session.fail(result.error());
        return;
    }
    const core::Comparison& comparison = result.value();
    const std::array names = {targets[0].heading(), targets[1].heading()};
    core::DocumentWriter& document = session.document();
    printComparison(session, core::compareAnswer(comparison), names);
    document.members([&](core::JsonWriter& json) { core::writeComparison(json, comparison, names); });
    document.beginRows("rows");
    for (const core::ComparedRange& range : comparison.ranges) {
        document.object([&range](core::JsonWriter& json) { core::writeRange(json, range); });
    }
    document.endRows();
    session.setResult(comparison.outcome == core::Comparison::Outcome::Same ? kExitDone : kExitFindings);
}

core::Result<core::EntryList> openEntries(const OpenedPath& path)
{
    const core::Result<core::FileContent> content = path.opened.directory->open(filePathOf(path.opened));
    return content ? core::entriesOf(content.value(), core::parseFileName(path.opened.file), path.shown)
                   : content.error();
}

void compareFiles(Session& session, const OpenedPath& pathA, const OpenedPath& pathB)
{
    const core::Result<core::EntryList> a = openEntries(pathA);
    const core::Result<core::EntryList> b = a ? openEntries(pathB) : a.error();
    const core::Result<core::EntryComparison> result =
        b ? core::compareEntries(*a.value().table, *b.value().table,
                                 session.arguments().limit.value_or(kMostEntriesShown), session.context())
          : b.error();
    if (!result) {
        session.fail(result.error());
        return;
    }
    const core::EntryComparison& comparison = result.value();
    const core::Sheet sheet = core::compareAnswer(comparison);
    core::DocumentWriter& document = session.document();
    printComparison(session, sheet, {pathA.shown, pathB.shown}, TR("--limit lists more"));
    document.members([&](core::JsonWriter& json) {
        json.member("outcome", comparison.first ? "different" : "same");
        json.member("sentence", core::english(sheet.answer.front()));
        json.member("a", pathA.shown);
        json.member("b", pathB.shown);
        json.member("entriesA", comparison.entries[0]);
        json.member("entriesB", comparison.entries[1]);
        json.member("equal", comparison.equal);
        json.member("different", comparison.different());
        json.member("firstDifferent", comparison.first);
    });
    document.beginRows("rows");
    for (const core::EntryComparison::Difference& each : comparison.listed) {
        document.object([&each](core::JsonWriter& json) {
            json.member("entry", each.entry);
            json.key("a").raw(each.a.empty() ? "null" : each.a);
            json.key("b").raw(each.b.empty() ? "null" : each.b);
        });
    }
    document.endRows();
    session.setResult(comparison.first ? kExitFindings : kExitDone);
}

} // namespace

void runCompare(Session& session)
{
    const std::vector<std::string>& paths = session.arguments().paths;
    if (paths.size() != 2) {
        session.failUsage(
            TR("compare requires two paths: A and B. To compare more replicas, give them all to seglens check"));
        return;
    }
    std::vector<OpenedPath> small;
    for (const std::string& path : paths) {
        const std::optional<OpenedPath> opened = openTarget(session, path);
        if (!opened) {
            return;
        }
        if (opened->opened.what == core::Opened::What::File &&
            !core::parseFileName(opened->opened.file).holdsBatches()) {
            small.push_back(*opened);
        }
    }
    if (small.empty()) {
        compareLogs(session);
        return;
    }
    if (small.size() == 1 ||
        core::parseFileName(small[0].opened.file).kind != core::parseFileName(small[1].opened.file).kind) {
        session.fail(core::makeError(
            core::Errc::Unsupported,
            TR("compare expects two partition directories, two log files, or two other files of the same type")));
        return;
    }
    compareFiles(session, small[0], small[1]);
}

} // namespace app
