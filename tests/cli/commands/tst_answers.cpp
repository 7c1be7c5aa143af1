// What the analysis commands print for people, where it is more than the sheet of one partition.

#include <QTest>

#include "core/report/analyses/sheet_text.h"
#include "tests/cli/cli_run.h"
#include "tests/support/fixtures.h"

namespace {

using core::arg::count;
using core::arg::words;

/// `preview` mentions partitions that load as usual only with --verbose.
std::string output(std::vector<std::string> args)
{
    if (args.front() == "preview") {
        args.emplace_back("--verbose");
    }
    return test::runCli(args).out;
}

bool holds(const std::string& text, std::string_view part)
{
    return text.find(part) != std::string::npos;
}

} // namespace

class TestAnswers : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aTableAlignsNumbersAndSaysWhatItOmits()
    {
        core::SheetTable table{"", "", {"Name", "Unused", "Records"}};
        table.add({{words("a"), {}, count(1500)}});
        table.add({{words("longer"), {}, {}}});
        table.add({{words("c"), words("x"), count(3)}});
        table.keepFirst(2);
        QCOMPARE(core::sheetText({.answer = {core::sentence("Yes.")}, .tables = {table, {}}}, false,
                                 core::sentence("ask for more")),
                 std::string("Yes.\n\nNAME    RECORDS\na         1,500\nlonger        -\nand 1 more; ask for more\n"));
    }

    void aLongReasonGoesBelowItsRowsOnce()
    {
        const std::string file(30, 'f');
        const std::string reason(100, 'r');
        core::SheetTable table{"", "", {"File", "Reason"}};
        for (const std::string& why : {reason, reason, std::string("other")}) {
            table.add({{words(file), words(why)}});
        }
        QCOMPARE(core::sheetText({.tables = {table}}, false),
                 "\nFILE\n" + file + "\n" + file + "\n    " + reason + "\n" + file + "\n    other\n");
    }

    void aTableFitsTheTerminal()
    {
        core::SheetTable table{"", "", {"Name", "First offset", "Age"}};
        table.add({{words("a"), count(15), words("old")}});
        const auto shown = [&table](std::size_t width) {
            return QString::fromStdString(core::sheetText({.tables = {table}}, false, {}, core::readable, width));
        };
        QCOMPARE(shown(23), u"\nNAME  FIRST OFFSET  AGE\na               15  old\n");
        QCOMPARE(shown(0), shown(23));
        QCOMPARE(shown(22), u"\n       FIRST\nNAME  OFFSET  AGE\na         15  old\n");
        QCOMPARE(shown(16), u"\n       FIRST\nNAME  OFFSET\na         15\n    Age: old\n");
    }

    void emptyPartitionsAreCounted()
    {
        // Two of the 50 partitions of __consumer_offsets have a record.
        const std::string dir = test::fixture("situations/31-one-damage-among-fifty-empty-partitions");
        for (const char* const command : {"retention", "preview", "stats", "producers"}) {
            const std::string whole = output({command, dir});
            const std::string out =
                whole.substr(0, whole.find("The start of broker 1")); // the permission follows the list
            const std::string lastLine = out.substr(out.rfind('\n', out.size() - 2) + 1);
            QVERIFY2(holds(lastLine, "48 empty partitions") && holds(lastLine, "--json"), out.c_str());
            QVERIFY2(!holds(out, "__consumer_offsets-1\n"), out.c_str());
            QVERIFY(!holds(output({command, dir + "/kafka-logs/__consumer_offsets-1"}), "empty partition"));
        }
    }

    void retentionBeginsWithTheTotal()
    {
        const std::string dir = test::fixture("partitions/transactions") + "/data";
        const std::string out = output({"retention", dir, "--now", "2100-01-01T00:00Z"});
        QVERIFY2(out.starts_with("Retention deletes ") && holds(out.substr(0, out.find('\n')), "from 3 partitions"),
                 out.c_str());
    }

    void aLogDirWithRoutinePartitionsFitsAScreen()
    {
        // 29 partitions with records, 24 of them of one topic.
        const std::string dir = test::fixture("incidents/probe-kills-the-recovery") + "/probe-kills-the-recovery/dir";
        for (const char* const command : {"retention", "preview"}) {
            const std::string out = output({command, dir});
            QVERIFY2(std::ranges::count(out, '\n') <= 15 && !holds(out, "events-1"), out.c_str());
            QVERIFY(holds(output({command, dir + "/events-1"}), "egment 0"));
        }
        QVERIFY(holds(output({"preview", dir}), "no records in 29 partition directories"));
    }

    void aShareGroupIsListedOnce()
    {
        const std::string out = output({"groups", test::fixture("internal/4.4.0-share")});
        QVERIFY2(out.starts_with("2 groups found.") && holds(out, "packers     share  Stable        2           4  "),
                 out.c_str());
    }
};

QTEST_GUILESS_MAIN(TestAnswers)
#include "tst_answers.moc"
