// Whatever a row shows can be searched, and what could not be searched is counted.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "core/records/query/find_query.h"
#include "core/records/query/match_count.h"
#include "core/records/query/serde_guess.h"
#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"
#include "tests/support/segment_builder.h"

namespace {

using Offsets = std::vector<std::int64_t>;

std::string ticketPath(const std::string& name, const std::string& below)
{
    return test::fixture("ticket/" + name) + '/' + name + '/' + below;
}

std::string metadataLog()
{
    return ticketPath("topics-deleted-by-operator", "data/__cluster_metadata-0");
}

/// What `records` lists. A mismatch with `find` gives the offset -1.
Offsets offsetsFound(const std::string& path, const std::string& option, const std::string& text)
{
    const auto listedBy = [&](const char* command) {
        const test::Json answer = test::runCli({command, path, option, text, "--limit", "999", "--json"}).json();
        Offsets offsets;
        for (const test::Json& row : answer["rows"]) {
            offsets.push_back(row["offset"]);
        }
        return offsets;
    };
    const Offsets offsets = listedBy("records");
    return offsets == listedBy("find") ? offsets : Offsets{-1};
}

/// The offsets of the lines of `records` that have this text.
Offsets offsetsShowing(const std::string& path, const QString& text)
{
    Offsets offsets;
    const QString table = QString::fromStdString(test::runCli({"records", path, "--payload", "decoded"}).out);
    for (const QString& line : table.split(u'\n')) {
        if (line.contains(text, Qt::CaseInsensitive)) {
            offsets.push_back(line.simplified().section(u' ', 1, 1).toLongLong());
        }
    }
    return offsets;
}

/// Offsets 0, 2 and 3 have `sensor = s0`, but 2 is nested too deeply and 3 is not valid JSON.
test::ByteVector logWithUnreadableValues()
{
    const std::string deep = R"({"sensor":"s0","a":)" + std::string(250, '[') + std::string(250, ']') + '}';
    const test::BuiltBatch batch{.records = {{"a", R"({"sensor":"s0","temp":Infinity})"},
                                             {"a", R"({"sensor":"s1","temp":-Infinity})"},
                                             {"a", deep},
                                             {"b", "{'sensor': 's0'}"},
                                             {"a", "plain text on sensor s0"}}};
    return test::SegmentBuilder().batch(batch).build();
}

/// Empty if the command fails.
QString shownIn100Columns(const std::vector<std::string>& arguments)
{
    std::string shown;
    app::CliStreams terminal;
    terminal.out = [&shown](std::string_view text) {
        shown += text;
        return 0;
    };
    terminal.err = [](std::string_view) {};
    terminal.outIsTerminal = terminal.noColour = true;
    terminal.columns = 100;
    return app::runCli(arguments, terminal) == 0 ? QString::fromStdString(shown) : QString();
}

bool fits100Columns(const QString& shown)
{
    return std::ranges::all_of(shown.split(u'\n'), [](const QString& line) { return line.size() <= 100; });
}

} // namespace

class TestShownRows : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findsWhatRowsOfInternalTopicsShow()
    {
        for (const char* text : {"RemoveTopicRecord", "topic payments", "LEADER_CHANGE", "partitionId 0"}) {
            const Offsets shown = offsetsShowing(metadataLog(), QLatin1String(text));
            QVERIFY2(!shown.empty() && offsetsFound(metadataLog(), "--filter", text) == shown, text);
        }
        QCOMPARE(offsetsFound(metadataLog(), "--filter", "re:^RemoveTopic"),
                 offsetsShowing(metadataLog(), QStringLiteral("RemoveTopicRecord")));

        const std::string commits = ticketPath("topics-deleted-by-operator", "data/__consumer_offsets-0");
        const Offsets shown = offsetsShowing(commits, QStringLiteral("OffsetCommit"));
        QVERIFY(!shown.empty());
        QCOMPARE(offsetsFound(commits, "--key", "OffsetCommit"), shown);
    }

    void aDeletedTopicIsFoundByItsName()
    {
        const Offsets removal = offsetsShowing(metadataLog(), QStringLiteral("topic payments, topicId"));
        QCOMPARE(removal.size(), 1U);
        QCOMPARE(offsetsFound(metadataLog(), "--filter", "key = payments and key = RemoveTopicRecord"), removal);
        QCOMPARE(offsetsFound(metadataLog(), "--key", "payments"),
                 offsetsShowing(metadataLog(), QStringLiteral(" payments")));
    }

    /// An enum of Avro is stored as its index, so its symbol is nowhere in the bytes.
    void findsWhatASchemaDecodes()
    {
        const std::string orders = test::fixture("schemas/registry") + "/logs/orders-0";
        const Offsets paid = offsetsFound(orders, "--filter", "value.state = paid");
        QVERIFY(!paid.empty());
        QCOMPARE(offsetsFound(orders, "--filter", R"(re:"state":"paid")"), paid);
    }

    void binaryNumbersAreShownAndFound()
    {
        // The keys count up from 1000, and the values in steps of 7 from 0.
        const std::string counts = ticketPath("unreadable-rows", "counts-0");
        QCOMPARE(offsetsFound(counts, "--key", "1002"), Offsets{2});
        QCOMPARE(offsetsFound(counts, "--filter", "value = 14"), Offsets{2});
        QCOMPARE(offsetsFound(counts, "--filter", "key matches ^100[12]$"), (Offsets{1, 2}));

        const std::vector<std::string> third = {"records", counts, "--offset", "2", "--payload", "decoded"};
        QVERIFY(QString::fromStdString(test::runCli(third).out).simplified().endsWith(u" 1002 14"));
        const test::Json row =
            test::runCli({"records", counts, "-n", "1", "--payload", "text", "--json"}).json()["rows"][0];
        QVERIFY(row["key"]["base64"] == "AAAAAAAAA+g=");
    }

    void guessesAreMarkedAndSpareText()
    {
        const auto guess = [](const char* hex, core::RecordPart part) {
            const std::string stored = core::parseHexBytes(hex).value();
            return QString::fromStdString(core::markedGuess(std::as_bytes(std::span(stored)), part).value_or("none"));
        };
        const auto key = [&](const char* hex) { return guess(hex, core::RecordPart::Key); };
        const auto value = [&](const char* hex) { return guess(hex, core::RecordPart::Value); };

        // 0x18bcfe56800 is 1,700,000,000,000.
        QCOMPARE(key("61 0000018bcfe56800"), u"a @ 2023-11-14 22:13:20.000 UTC (window?)");
        QCOMPARE(key("00000007 0000018bcfe56800 00000003"), u"7 @ 2023-11-14 22:13:20.000 UTC (window?)");
        QCOMPARE(key("61 0000018bcfe56ddc 0000018bcfe56800"), u"a @ 2023-11-14 22:13:20.000 UTC +1.5s (session?)");
        QCOMPARE(key("0102ff 0000018bcfe56800"), u"none");
        QCOMPARE(value("fffffffffffffffe"), u"-2 (long?)");
        QCOMPARE(value("c034800000000000"), u"-20.5 (double?)");
        QCOMPARE(value("4034333333333333"), u"@4333333 (double 20.2?)");

        // ASCII, Latin-1, GBK, UTF-16 in both byte orders, and Protobuf.
        for (const char* const text : {"4143434550544544", "41757367e46e6765", "c0b4d7d4b1b1bea9", "4100420043004400",
                                       "0041004200430044", "0a06616263646566"}) {
            QVERIFY2(key(text) == u"none" && value(text) == u"none", text);
        }
    }

    void aTerminalShowsWhatStreamsWrote()
    {
        const std::string dir = ticketPath("streams-values", "");
        for (const char* const form : {"text", "decoded"}) {
            const QString shown = shownIn100Columns({"records", dir, "--payload", form});
            QVERIFY2(shown.contains(u"20.5 (double?)") && shown.contains(u"(window?)  40 (long?)"), qPrintable(shown));
            QVERIFY(fits100Columns(shown));
            QVERIFY(!test::mentions(test::runCli({"records", dir, "--payload", form}).out, "?)"));
        }
        QCOMPARE(offsetsFound(dir + "meter-averages-0", "--filter", "value = 21.5"), Offsets{3});
        QCOMPARE(offsetsFound(dir + "meters-sums-changelog-0", "--key", "meter-1"), (Offsets{1, 3, 5}));
    }

    void aTerminalHidesPayloadsAndSaysHowToSeeThem()
    {
        const QString shown = shownIn100Columns({"records", ticketPath("streams-values", "meter-averages-0")});
        QVERIFY2(shown.contains(u"--payload text") && !shown.contains(u"meter-0"), qPrintable(shown));
        QVERIFY(fits100Columns(shown));
    }

    void transactionsFitATerminal()
    {
        const QString shown = shownIn100Columns({"txns", test::sourceDir() + "/resources/demo", "--now", "2025-03-06"});
        QVERIFY2(shown.contains(u"refunds-1") && fits100Columns(shown), qPrintable(shown));
    }

    void previewsLeaveOtherBytesAlone()
    {
        const auto preview = [](std::string_view stored, core::RecordPart part) {
            return core::plainPreview(std::as_bytes(std::span(stored)), part).value_or("as stored");
        };
        using core::RecordPart;
        QCOMPARE(preview("\xff\xff\xff\xfe", RecordPart::Key).c_str(), "-2");
        QCOMPARE(preview("order-17", RecordPart::Key).c_str(), "as stored");
        QCOMPARE(preview("Köln-17", RecordPart::Key).c_str(), "as stored");
        QCOMPARE(preview("\x40\x09\x21\xfb\x54\x44\x2d\x18", RecordPart::Value).c_str(), "as stored"); // a double
    }

    void connectsCellIsItsPayload()
    {
        const std::string customers = ticketPath("unreadable-rows", "customers-0");
        QVERIFY(test::mentions(test::runCli({"records", customers, "-n", "1", "--payload", "decoded"}).out,
                               R"(  {"before":null)"));
    }

    void nanIsANumber()
    {
        const std::string sensors = ticketPath("nan-json", "sensors-0");
        QCOMPARE(offsetsFound(sensors, "--filter", "sensor = s0"), (Offsets{0, 2, 4, 6, 8, 10, 12, 14, 16, 18}));
        QCOMPARE(offsetsFound(sensors, "--filter", "temp = NaN"), (Offsets{0, 5, 10, 15}));
        QCOMPARE(offsetsFound(sensors, "--filter", "temp > 0 or temp <= 0").size(), 16U);
    }

    void countsTheValuesThatWereNotSearched()
    {
        const QTemporaryDir folder;
        const std::string partition = folder.filePath(QStringLiteral("t-0")).toStdString();
        std::filesystem::create_directory(partition);
        test::writeFile(partition + "/00000000000000000000.log", logWithUnreadableValues());
        QCOMPARE(offsetsFound(partition, "--filter", "temp > 1e400"), Offsets{0});
        QCOMPARE(offsetsFound(partition, "--filter", "temp < 0"), Offsets{1});
        QCOMPARE(offsetsFound(partition, "--filter", "not sensor = s0"), (Offsets{1, 2, 3, 4}));

        for (const char* threads : {"1", "2"}) {
            const auto notes = [&](const char* filter) {
                return test::runCli({"records", partition, "--filter", filter, "--threads", threads, "--json"})
                    .json()
                    .value("notes", test::Json::array());
            };
            QVERIFY(test::mentions(notes("sensor = s0").dump(), ": 2 values "));
            QVERIFY(test::mentions(notes("sensor = s0 and key = a").dump(), ": 1 value "));
            QVERIFY(notes("sensor = s1").empty());
        }
    }

    void theWindowsCountHasThemToo()
    {
        const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", logWithUnreadableValues()}});
        const auto partition = core::glancePartition(directory, "t-0", core::readRoot(*directory).value());
        const core::RecordList list({"t-0"}, [&](std::size_t, const core::RunContext&) {
            return std::make_shared<const core::ListedPartition>("t-0", partition.value(), core::InternalDecoder("t"));
        });
        const core::MatchCount count =
            core::countMatches(list, {.filter = core::parseSearch("sensor = s0").filter}, {}, {}).value();
        QCOMPARE(count.rows, 1);
        QCOMPARE(count.unsearched, 2);
    }
};

QTEST_GUILESS_MAIN(TestShownRows)
#include "tst_shown_rows.moc"
