// Names and payloads stay text in the output of every command.

#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

#include <filesystem>
#include <sstream>

#include "core/base/checksum.h"
#include "core/base/shell_word.h"
#include "tests/cli/cli_run.h"
#include "tests/support/archives.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace {

const std::string kOverride = {'\xe2', '\x80', '\xae'}; // U+202E, right-to-left
const std::string kHostile = "=\x1b<q>\nNL" + kOverride + "\xff\"'`$(x) |[l](u)";

bool isPlain(const std::string& text)
{
    return text.find("\x1b<") == std::string::npos && text.find("\nNL") == std::string::npos &&
           text.find(kOverride) == std::string::npos && text.find('\xff') == std::string::npos;
}

/// Overwrites the start of each word in the records, which reaches group, client and transactional ids and settings.
void spoilRecords(const std::string& file)
{
    test::ByteVector log = test::readFile(file);
    for (std::size_t pos = 0, end = 0; pos < log.size(); pos = end) {
        end = pos + 12 + core::loadBe<std::uint32_t>(&log[pos + 8]);
        for (std::size_t i = pos + 61, letters = 0; i < end; ++i) {
            letters = log[i] >= std::byte{'a'} && log[i] <= std::byte{'z'} ? letters + 1 : 0;
            if (letters == 5) {
                std::ranges::copy(test::ofText("\x1b<q>"), &log[i - 3]);
            }
        }
        core::storeBe(&log[pos + 17], core::crc32c(core::Bytes(log).subspan(pos + 21, end - pos - 21)));
    }
    test::writeFile(file, log);
}

} // namespace

class TestHostileText : public QObject {
    Q_OBJECT

    std::string at(const std::string& name) const { return dir_.path().toStdString() + '/' + kHostile + name; }

    /// In `command`, @ stands for a path with the hostile name, and % for that name.
    test::CliRun run(const std::string& command) const
    {
        std::vector<std::string> arguments;
        std::istringstream words(command);
        for (std::string word; words >> word;) {
            if (const std::size_t name = word.find('%'); name != std::string::npos) {
                word.replace(name, 1, kHostile);
            }
            arguments.push_back(word.starts_with('@') ? at(word.substr(1)) : word);
        }
        return test::runCli(arguments, {}, true, true);
    }

    std::string runOn(const std::string& command, const std::string& file, const std::string& content) const
    {
        test::writeFile(at(file), test::ofText(content));
        return run(command + " @" + file).out;
    }

    QTemporaryDir dir_;

private Q_SLOTS:
    void initTestCase()
    {
        std::filesystem::copy(test::fixture("internal/4.4.0-groups"), at(""), std::filesystem::copy_options::recursive);
        for (const char* const dir :
             {"/__consumer_offsets-0", "/__transaction_state-0", "/__cluster_metadata-0", "/orders-0"}) {
            spoilRecords(at(dir) + "/00000000000000000000.log");
        }
        std::filesystem::copy(at("/orders-0"), at('/' + kHostile + "-0"));
        const test::ByteVector text = test::ofText(kHostile);
        const test::FileMap files = {{kHostile, text},
                                     {kHostile + "-0/" + kHostile, text},
                                     {kHostile + "-0/00000000000000000000.index", text},
                                     {"cleaner-offset-checkpoint", text}};
        test::writeFiles(at(""), files);
        test::writeFile(at(".tar"), test::packed(test::membersOf(files), "gnutar"));
        test::writeFile(at(".jsonl"), test::ofText(run("check @ --jsonl").out));
    }

    void cleanupTestCase() { std::filesystem::remove_all(dir_.path().toStdString()); } // Qt can't name these files

    void everyCommand()
    {
        for (const std::string command : {"info @",
                                          "batches @",
                                          "records @ --payload text",
                                          "index @/cleaner-offset-checkpoint",
                                          "fields @/%-0/00000000000000000000.log --payload text",
                                          "find @ --offset 1",
                                          "follow @/%-0 --from 0 --limit 1",
                                          "stats @",
                                          "producers @",
                                          "groups @",
                                          "txns @",
                                          "retention @",
                                          "compare @/%-0 @/orders-1",
                                          "dump @/%-0/00000000000000000000.log --print-data-log",
                                          "check @ --verbose",
                                          "check @.tar",
                                          "check @/%",
                                          "check @ --config retention.ms=%",
                                          "check --%",
                                          "preview @ --config segment.index.bytes=1024",
                                          "report --from @.jsonl",
                                          "rebuild @/%-0 --dry-run",
                                          "recover @ --dry-run --config segment.index.bytes=1024",
                                          "repair @/%-0 --dry-run --config segment.index.bytes=1024",
                                          "salvage @/%-0 --output @s --dry-run --config segment.index.bytes=1024",
                                          "truncate @/%-0 --to-offset 0 --dry-run --config segment.index.bytes=1024",
                                          "clean @ --dry-run",
                                          "undo @",
                                          "resume @",
                                          "history @",
                                          "place @s @/%-0",
                                          "monitor @",
                                          "monitor @ --format prometheus",
                                          "move @",
                                          "advise @",
                                          "scrub @/%-0 -o @scrubbed",
                                          "explain %",
                                          "lab @/%"}) {
            const test::CliRun text = run(command);
            const test::CliRun json = run(command + " --json");
            QVERIFY2(isPlain(text.out + text.err + json.out + json.err), command.c_str());
            QVERIFY2(json.out.empty() || test::Json::accept(json.out), command.c_str());
        }
        QVERIFY(run("groups @").out.find("\\x1b<q>") != std::string::npos);
        QVERIFY(!isPlain(test::runCli({"dump", at("/orders-0/00000000000000000000.log")}).out)); // piped
    }

    void everyPartOfARecord()
    {
        const std::string csi = "\xc2\x9b";
        const std::string hebrew = "\xd7\xa9\xe2\x80\x8f"; // with a right-to-left mark, as ordinary prose has
        test::SegmentBuilder segment;
        segment.batch({.records = {{.key = "k" + kOverride, .value = csi, .headers = {{"h" + csi, "v" + kOverride}}},
                                   {.value = hebrew}}});
        test::writeFiles(at("parts"), {{"t-0/00000000000000000000.log", segment.log()}});

        const std::string piped = test::runCli({"records", at("parts/t-0"), "--csv"}).out;
        std::string shown = piped;
        for (const char* const command :
             {"records @parts/t-0 --payload text", "records @parts/t-0 --payload decoded --jsonl",
              "records @parts/t-0 --csv", "find @parts/t-0 --offset 0 --payload text --json",
              "fields @parts/t-0/00000000000000000000.log --payload text --json",
              "dump @parts/t-0/00000000000000000000.log --print-data-log"}) {
            const test::CliRun onTerminal = run(command);
            QCOMPARE(onTerminal.exitCode, 0);
            shown += onTerminal.out;
        }
        QVERIFY(shown.find(csi) == std::string::npos && shown.find(kOverride) == std::string::npos);
        QVERIFY(piped.find(R"(0x6be280ae,hex,0xc29b,hex,"[[""h\u009b"",""v\u202e""]]")") != std::string::npos);
        QVERIFY(piped.find('"' + hebrew + "\",text") != std::string::npos);

        const test::Json rows = run("records @parts/t-0 --payload text --json").json().at("rows");
        QCOMPARE(rows.at(0).at("key").get<std::string>(), "k" + kOverride);
    }

    void reports()
    {
        for (const std::string& command :
             {"report @ --note <q>" + kOverride + " -o @", std::string("report --from @.jsonl -o @")}) {
            for (const std::string form : {".html", ".md"}) {
                QVERIFY(run(command + form).exitCode < 2);
                const std::string report = test::asText(test::readFile(at(form)));
                QVERIFY(isPlain(report));
                QString prose = QString::fromStdString(report);
                if (form == ".md") {
                    prose.remove(QRegularExpression(QStringLiteral(R"((?s)(?<!\\)(`+).*?\1|\n    [^\n]*)")));
                    QVERIFY(!prose.contains(QStringLiteral("[l](u)")));
                }
                QVERIFY(!prose.contains(QStringLiteral("<q>")) && prose.contains(QStringLiteral("&lt;q")));
            }
        }
    }

    void theSuggestedUndoSurvivesAShell()
    {
        const std::string out = run("rebuild @/%-0 --yes --backup @backup").out;
        const std::string script = "seglens() { test $# = 2 -a -e \"$2\"; }; " + out.substr(out.rfind("seglens undo"));
        QCOMPARE(QProcess::execute(QStringLiteral("bash"), {QStringLiteral("-c"), QString::fromStdString(script)}), 0);
        QCOMPARE(core::shellPath("-rf"), std::string("./-rf"));
    }

    void textSavedByOtherPrograms()
    {
        const std::string line = "ERROR Shutdown broker because all log dirs in /d have failed\r\n";
        std::string utf16 = "\xff\xfe";
        std::string pasted;
        for (const char c : line) {
            utf16 += {c, '\0'};
            pasted += c == ' ' ? "\u00a0" : std::string(1, c);
        }
        QCOMPARE(runOn("explain", ".txt", utf16), runOn("explain", ".txt", line));
        QCOMPARE(runOn("explain", ".txt", pasted), runOn("explain", ".txt", line));
        QVERIFY(runOn("lab", ".md", "#\u00a0Title\n```lab\nstop\n```\n").starts_with("Title"));
        const std::string result = test::asText(test::readFile(at(".jsonl")));
        QCOMPARE(runOn("report --from", ".txt", " \r\n" + result), runOn("report --from", ".txt", result));
    }
};

QTEST_GUILESS_MAIN(TestHostileText)
#include "tests/support/partition_builder.h"
#include "tst_hostile_text.moc"
