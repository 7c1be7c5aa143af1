// `records` with the filters of `find`, and figures that several commands show.

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include "app/cli/session/cli_options.h"
#include "app/cli/session/suggested_command.h"
#include "core/base/pieces.h"
#include "tests/cli/cli_run.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"
#include "tests/support/paths.h"

using namespace Qt::StringLiterals;

namespace {

std::string demoPath(const std::string& below = {})
{
    return test::sourceDir() + "/resources/demo" + below;
}

std::vector<test::Json> recordsWith(std::vector<std::string> options)
{
    options.insert(options.begin(), {"records", demoPath("/orders-0"), "--json", "--payload", "text"});
    return test::runCli(options).json()["rows"];
}

test::CliRun countInOrders(const char* filter)
{
    return test::runCli({"records", demoPath("/orders-0"), "--count", "--filter", filter});
}

} // namespace

class TestRecordFilters : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void timesSelectEachRecordByItsOwnTimestamp()
    {
        constexpr std::int64_t kNoon = 1'741'089'600'000; // 2025-03-04T12:00Z
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        const auto addBatch = [&](std::int64_t firstAge, std::int64_t secondAge) { // in hours
            segment.batch({.records = {{.value = "a", .timestamp = kNoon - firstAge * 3'600'000},
                                       {.value = "b", .timestamp = kNoon - secondAge * 3'600'000}}});
        };
        addBatch(5, 2);
        addBatch(4, 0);
        addBatch(1, 3);
        const QTemporaryDir folder;
        test::writeFiles(folder.path().toStdString(), builder.files());
        const auto offsets = [&](std::vector<std::string> args) {
            args.insert(args.begin(), {"records", folder.path().toStdString(), "--json", "--now", "2025-03-04T12:00Z"});
            const test::Json answer = test::runCli(args).json();
            std::string found = answer.contains("error") ? "error" : "";
            for (const test::Json& row : answer.at("rows")) {
                found += row.at("offset").dump();
            }
            return found;
        };

        QCOMPARE(offsets({"--since", "-2h"}), "134");
        QCOMPARE(offsets({"--until", "2025-03-04T09:00Z"}), "025");
        QCOMPARE(offsets({"--since", "3h30m", "--until", "1 hour ago"}), "145");
        QCOMPARE(offsets({"--until", "-4h", "--last", "1"}), "2");
        QCOMPARE(offsets({"--since", "-2h", "--bytes", "62"}), "13");
        QCOMPARE(offsets({"--since", "-2h", "--filter", "offset = 0 or offset = 4"}), "4");
        for (const char* const invalid : {"", "-2", "2x", "99999999999999999999h"}) {
            QCOMPARE(offsets({"--since", invalid}), "error");
        }
    }

    void countsAndCsvHaveTheListedRecords()
    {
        const auto run = [](std::vector<std::string> args) {
            args.insert(args.begin(), {"records", demoPath()});
            return test::runCli(args);
        };
        // The offsets of orders-0 are 0 to 3368, without a gap.
        QCOMPARE(run({"--topic", "orders", "--count"}).out, "3369\n");
        QVERIFY(run({"--partition", "orders-0", "--from", "3000", "--count", "--json"}).json().at("count") == 369);
        QCOMPARE(run({"--topic", "orders,prices", "--partition", "0", "--last", "2", "--count"}).out, "4\n");
        for (const test::CliRun& mistyped : {run({"--topic", "order", "--count"}), run({"--partition", "1"})}) {
            QVERIFY(mistyped.exitCode == 2 && mistyped.out.empty());
        }

        QCOMPARE(run({"--count", "--limit", "0"}).exitCode, 2);
        const test::CliRun givenTwice = run({demoPath("/prices-0"), "--topic", "prices", "--count"});
        QCOMPARE(givenTwice.out, run({"--topic", "prices", "--count"}).out);
        QVERIFY(givenTwice.err.find("only one is read") != std::string::npos);

        const std::string csv = run({"--topic", "orders,prices", "--last", "2", "--csv"}).out;
        QVERIFY2(csv.starts_with("dir,offset,") && std::ranges::count(csv, '\n') == 5, csv.c_str());

        const test::CliRun negative = run({"--from", "-5", "-n", "1"});
        QCOMPARE(negative.out, run({"-n", "1"}).out);
        QVERIFY(negative.err.ends_with("--last 5\n"));
    }

    void aHabitLeadsToACommandThatWorks()
    {
        const std::pair<const char*, const char*> habits[] = {
            {"tail -5 @/orders-0", "records @/orders-0 --last 5 --payload decoded"},
            {"count @ orders", "records @ --topic orders --count"},
            {"du -sh @", "info @"},
            {"grep -ic paid @/orders-0", "records @/orders-0 --count --filter paid"},
            {"kafka-consumer-groups.sh --bootstrap-server b:9092 --describe --all-groups", "groups LOG_DIR"},
            {"rebuild-index @/orders-0 -n", "rebuild @/orders-0 --dry-run"},
            {"records @ -C -t orders -p 0 -o -3 -e -J",
             "records @ --topic orders --partition 0 --last 3 --jsonl --payload decoded"},
            {"records @/orders-0 --offset 7 --max-messages 2 --property print.key=true",
             "records @/orders-0 --from 7 --limit 2 --payload decoded"},
            {"records @/orders-0 --from 2025-03-04 --count", "records @/orders-0 --since 2025-03-04 --count"},
            {"dump --files @/orders-0 --print-data-log --key k", "records @/orders-0 --key k --payload decoded"},
            {"--files @/orders-0/00000000000000000000.log", "dump --files @/orders-0/00000000000000000000.log"},
            {"-Q -t orders:0:1 @", "records @ --limit 1 --topic orders --partition 0 --timestamp 1 --payload decoded"},
            {"records @/prices-0 --sort size -n 5", "stats @/prices-0 --limit 5"},
            {"stats @ --topic orders --partition 0", "stats @/orders-0"},
            {"hexdump @/orders-0/00000000000000000000.log --offset 100",
             "find @/orders-0/00000000000000000000.log --offset 100"},
            {"epochs @/orders-0", "index @/orders-0/leader-epoch-checkpoint"},
            {"snapshot @/orders-0", "index @/orders-0/00000000000000003369.snapshot"},
            {"records @/orders-0 --largest", "stats @/orders-0"},
            {"retention @/orders-0 --retention-ms 1000", "retention @/orders-0 --config retention.ms=1000"},
            {"retention --retention-hours=1 @/orders-0", "retention @/orders-0 --config log.retention.hours=1"},
            {"index @/orders-0", "index @/orders-0/00000000000000000000.index"},
        };
        const test::ScratchCopy demo(demoPath()); // a dry run fails where the repair could not write
        const auto run = [&demo](const char* line) {
            std::vector<std::string> args;
            for (QString word :
                 QString::fromUtf8(line).replace(QLatin1String("LOG_DIR"), QLatin1String("@")).split(u' ')) {
                args.push_back(word.replace(u'@', QString::fromStdString(demo.path)).toStdString());
            }
            return test::runCli(args);
        };
        for (const auto& [typed, right] : habits) {
            const test::CliRun guess = run(typed);
            QVERIFY2(guess.exitCode >= 2 && guess.out.empty(), typed);
            QString said = QString::fromStdString(guess.err).remove(QChar(0x27)); // the path may be quoted
            said.replace(QString::fromStdString(demo.path), QStringLiteral("@"));
            QCOMPARE(said.section(QStringLiteral("Try: seglens "), 1).trimmed(), QString::fromUtf8(right));
            QVERIFY2(run(right).exitCode == 0, right);
        }

        QVERIFY(run("report @ --format pdf").err.ends_with(" --output report.html\n"));
        QCOMPARE(run("-V").out, run("--version").out);
        for (const char* const unanswerable :
             {"tail @ --frobnicate", "check @ --yes", "records @ -o 0.log", "rebuild @ --topic orders",
              "delete-records @", "consumer-groups @ --reset-offsets"}) {
            QVERIFY2(!QString::fromStdString(run(unanswerable).err).contains(u"Try:"), unanswerable);
        }
    }

    void everyHabitNamesWhatExists()
    {
        for (const app::CommandHabit& habit : app::commandHabits()) {
            QVERIFY(habit.command == app::kNeedsCluster || app::commandNamed(habit.command) != nullptr);
            for (const std::string_view word : core::piecesOf(habit.words, " ")) {
                QVERIFY2(app::commandNamed(word) == nullptr && app::commandHabitOf(word) == &habit, word.data());
            }
        }
        for (const app::OptionHabit& habit : app::optionHabits()) {
            const std::string name(habit.ours.substr(0, habit.ours.find(' ')));
            const auto takesIt = [&](const app::CommandSpec& each) { return app::optionNamed(each, name) != nullptr; };
            QVERIFY2(!name.starts_with("--") || std::ranges::any_of(app::commandSpecs(), takesIt), name.c_str());
        }
    }

    void takesWhatARowShows()
    {
        const std::vector<test::Json> refunds = recordsWith({"--filter", "value.state = refunded"});
        QCOMPARE(refunds.size(), 54U); // counted with Python's json module
        for (const char* filter : {"state: refunded", "state == refunded && !tombstone"}) {
            QVERIFY2(recordsWith({"--filter", filter}) == refunds, filter);
        }
    }

    void refusesANameThatNoRecordHas()
    {
        for (const char* filter : {"colour = red", "colour != red", "colour: red", "tombstoen", "codec = lz5"}) {
            for (const char* command : {"find", "records"}) {
                QVERIFY2(test::runCli({command, demoPath("/orders-0"), "--filter", filter}).exitCode == 2, filter);
            }
        }
        QCOMPARE(test::runCli({"records", demoPath("/orders-0"), "--filter", "state: absent"}).exitCode, 0);
    }

    /// Counted with Python over a JSON export. Of the 3,369 records, 60 are markers.
    void understandsWhatIsTypedByHabit()
    {
        const std::pair<const char*, int> cases[] = {
            {"key:A-14054 and state:placed", 1},
            {R"(key:"A-14054")", 1},
            {"key:(A-14054 OR A-11001)", 2},
            {R"(state : "refunded" AND method : "card")", 23},
            {R"x(select(.state == "refunded" and .method == "card"))x", 23},
            {"SELECT * FROM orders WHERE state = 'refunded' AND method = 'card'", 23},
            {"total:[50 TO 60]", 316},
            {"total:{50 TO 60}", 312},
            {"total:[50 TO 60}", 312},
            {"total:[100 TO *]", 118},
            {"50 < total < 60", 312},
            {"total >= '100'", 118},
            {"total > 99,50", 123},
            {"total = 9 or 60", 28},
            {R"(state = "city")", 0},
            {"state = lost", 0},
            {".method == null", 3030},
            {"method is None", 3030},
            {"NOT _exists_:method", 3030},
            {"method !== undefined", 279},
            {"method <> 'card'", 152},
            {"method:* -method:card", 152},
            {"NOT method:card", 3182},
            {"city NOT LIKE 'G%'", 2664},
            {"not state:placed", 279},
            {"not tombstone", 3309},
            {"state = paid,refunded", 279},
            {R"(state == "paid" or "refunded")", 279},
            {"state =~ /^ref/", 54},
            {R"x(.state | startswith("ref"))x", 54},
            {"state.keyword:refunded", 54},
            {R"(city == 'Xi\'an')", 384},
            {R"(headers["source"] == "shop-web")", 1291},
            {"header:source=shop-web and city:Graz", 160},
            {R"(re:A-140\d+ and state:placed)", 99},
            {"$.items[?(@.qty > 2)]", 1761},
            {R"(.transaction == "aborted")", 102},
            {"offset:[100 TO 200]", 101},
            {"time = 2025-03-04", 1117},
            {"time <= 2025-03-04", 2295},
            {"time > 2025-03-04 16:12", 1477},
            {"@timestamp:[2025-03-04 TO 2025-03-05}", 1117},
            {"timestamp < '2025-03-05'", 2295},
        };
        for (const auto& [filter, count] : cases) {
            const test::CliRun run = countInOrders(filter);
            QVERIFY2(run.out == std::to_string(count) + '\n' && run.err.find("--filter") == std::string::npos, filter);
        }
    }

    void refusesWhatMayBeMisread()
    {
        const std::pair<const char*, const char*> cases[] = {{"value.total > 1.000", "“value.total > 1000”"},
                                                             {"value.stat = paid", "the field “value.stat”"},
                                                             {"state = ref%", "“state like \"ref%\"”"},
                                                             {"value.total > abc", "only numbers"},
                                                             {"total = 60..50", "“total = 50..60”"},
                                                             {"total > 10 or 20", "not understood"},
                                                             {"total = 9,60", "“in (9, 60)”"},
                                                             {"order = state", "two fields"},
                                                             {"city != state", "two fields"},
                                                             {"city < state", "two fields"},
                                                             {".order == .key", "literal value"},
                                                             {"where state = 'paid' limit 5", "“state = 'paid'”"}};
        for (const auto& [filter, said] : cases) {
            const test::CliRun run = countInOrders(filter);
            QVERIFY2(run.exitCode == 2 && run.out.empty() && run.err.find(said) != std::string::npos, filter);
        }
    }

    void aBuiltInNameDoesNotHideAFieldOfTheRecords()
    {
        test::PartitionBuilder builder;
        builder.segment().batch(
            {.records = {{"a", R"({"size":36,"offset":7,"state":"good","key":"b","stock":{"position":1}})"},
                         {"b", R"({"size":44,"offset":8,"state":"worn","key":"b","stock":{"position":2}})"}}});
        const QTemporaryDir folder;
        test::writeFiles(folder.path().toStdString(), builder.files());
        const auto count = [&](const std::string& filter) {
            return test::runCli({"records", folder.path().toStdString(), "--count", "--filter", filter});
        };

        struct Case {
            std::string typed;
            std::string ofRecords;
            const char* countOfRecords;
            const char* countOfKafka;
        };
        const Case cases[] = {{"size > 40", "value.size > 40", "1\n", "2\n"},
                              {"offset = 7", "value.offset = 7", "1\n", "0\n"},
                              {"state = good", "value.state = good", "1\n", "2\n"},
                              {"key = b", "value.key = b", "2\n", "1\n"},
                              {"position = 2", "\"position\" = 2", "1\n", "2\n"}};
        for (const Case& each : cases) {
            const test::CliRun refusal = count(each.typed);
            QVERIFY2(refusal.exitCode == 2 && refusal.out.empty(), each.typed.c_str());
            QVERIFY(refusal.err.find(each.ofRecords) != std::string::npos);
            QVERIFY(refusal.err.find('@' + each.typed) != std::string::npos);
            QCOMPARE(count(each.ofRecords).out, each.countOfRecords);
            QCOMPARE(count('@' + each.typed).out, each.countOfKafka);
        }
        QCOMPARE(count("state = corrupt or epoch > 5").out, "0\n");
    }

    void namesAnotherReadingThatHasMatches()
    {
        const std::pair<const char*, const char*> cases[] = {
            {"total = \"9\"", "total = 9"},
            {"value contains 47:72:61:7a", "value contains x:4772617a"},
            {"value contains 0x4772617a", "value contains x:4772617a"},
            {"state = 'PAID' and offset > 5", "state ilike \"PAID\" and offset > 5"},
            {"city:graz", "city ilike \"graz\""},
            {"key like \"a-110%\"", "key ilike \"a-110%\""},
            {"value = paid", "value contains paid"}};
        for (const auto& [typed, meant] : cases) {
            const test::CliRun run = countInOrders(typed);
            QVERIFY2(run.exitCode == 2 && run.out.empty(), typed);
            QVERIFY2(run.err.ends_with("--filter '" + std::string(meant) + "'?\n"), run.err.c_str());
            QVERIFY2(!recordsWith({"--filter", meant, "-n", "1"}).empty(), meant);
        }

        const test::CliRun ofPart = countInOrders("header:shop");
        QVERIFY(ofPart.out == "0\n" && ofPart.err.ends_with("--filter 'header contains \"shop\"'?\n"));

        const std::string ofKey = test::runCli({"find", demoPath("/orders-0"), "--key", "x:412d3131303031"}).err;
        QVERIFY2(ofKey.ends_with("--filter 'key = x:412d3131303031'?\n"), ofKey.c_str());
        QCOMPARE(test::runCli({"records", demoPath("/orders-0"), "--key", "A-11001", "--from", "3000"}).err,
                 "seglens: No records found.\n");
    }

    void timeOptionsTakeOtherUnits()
    {
        const auto count = [](std::vector<std::string> args) {
            args.insert(args.begin(), {"records", demoPath("/orders-0"), "--count"});
            return test::runCli(args);
        };
        for (const char* since : {"1741046400", "20250304", "1741046400000000", "Mar 4, 2025"}) {
            QVERIFY2(count({"--since", since}).out == "2191\n", since);
        }
        QCOMPARE(count({"--since", "2025-03-04", "--until", "20250305"}).out, "1117\n");
        for (const test::CliRun& run :
             {count({"--since", "2025-03-04", "--until", "2025-03-04"}),
              count({"--since", "20250304", "--until", "20250304"}), count({"--since", "30"})}) {
            QVERIFY(run.exitCode == 2 && run.out.empty());
        }
    }

    void saysWhereATimeOptionMeansSomethingElse()
    {
        const auto said = [](std::vector<std::string> args) {
            args.insert(args.begin(), {"records", demoPath("/prices-0"), "--count"});
            return QString::fromStdString(test::runCli(args).err);
        };
        QVERIFY(said({"--since", "2025-03-01", "--until", "2025-03-01"}).contains(u"2025-03-01 23:59:59.999"));
        QVERIFY(said({"--latest-per-key", "--until", "08:35"}).contains(u"--until '2025-03-04 08:35'"));
        QVERIFY(said({"--latest-per-key", "--filter", "time <= 2025-03-04 08:35"}).contains(u"use --until"));
    }

    void listsMatchesBesideAnUnreadableInput()
    {
        for (const char* filter : {"value.state = refunded", "state: refunded"}) {
            const auto run =
                test::runCli({"records", demoPath("/absent-0"), demoPath("/orders-0"), "--json", "--filter", filter});
            const std::vector<test::Json> rows = run.json()["rows"];
            QCOMPARE(rows.size(), 54U);
            QCOMPARE(run.exitCode, 3);
        }
    }

    /// Each filter gives the rows of the whole listing that meet its condition.
    void filtersSelectRowsOfTheListing()
    {
        const std::vector<test::Json> all = recordsWith({});
        const auto expect = [&all](const std::vector<std::string>& options, const auto& condition) {
            std::vector<test::Json> wanted;
            std::ranges::copy_if(all, std::back_inserter(wanted), condition);
            QVERIFY2(!wanted.empty() && wanted.size() < all.size(), options.front().c_str());
            QVERIFY2(recordsWith(options) == wanted, options.front().c_str());
        };
        const test::Json& sample = all.at(1836); // its key occurs again at offset 1856
        const std::string key = sample["key"];
        const auto hasKey = [&key](const test::Json& row) { return row["key"] == key; };
        expect({"--key", key}, hasKey);
        expect({"--key", key, "--from", "1850", "--to", "2500"},
               [&](const test::Json& row) { return hasKey(row) && row["offset"] >= 1850 && row["offset"] <= 2500; });
        expect({"--key", key, "--read-committed"}, [&](const test::Json& row) {
            return hasKey(row) && (row["transaction"].is_null() || row["transaction"] == "committed");
        });
        expect({"--filter", "offset >= 3000"}, [](const test::Json& row) { return row["offset"] >= 3000; });
        expect({"--offset", "1990"}, [](const test::Json& row) { return row["offset"] == 1990; });
        const auto first =
            std::ranges::find_if(all, [&](const test::Json& row) { return row["timestamp"] >= sample["timestamp"]; });
        expect({"--timestamp", sample["timestamp"].dump()},
               [&](const test::Json& row) { return row["offset"] >= (*first)["offset"]; });

        const test::Json batches = test::runCli({"batches", demoPath("/orders-0"), "--json"}).json()["rows"];
        const test::Json& producer = batches.back()["producerId"];
        expect({"--producer", producer.dump()}, [&](const test::Json& row) {
            return std::any_of(batches.begin(), batches.end(), [&](const test::Json& batch) {
                return batch["producerId"] == producer && batch["segment"] == row["segment"] &&
                       batch["pos"] == row["pos"];
            });
        });
        QCOMPARE(recordsWith({"--key", key, "-n", "1"}).size(), std::size_t{1});
        QVERIFY(recordsWith({"--timestamp", "2200-01-01T00:00:00Z"}).empty());
    }

    void statsCountsWhatRecordsLists()
    {
        QCOMPARE(recordsWith({}).size(), std::size_t{3369});
        const std::string stats = test::runCli({"stats", demoPath("/orders-0")}).out;
        QVERIFY2(stats.starts_with("3,369 records") && stats.find("3,309 records") == std::string::npos, stats.c_str());
    }

    void monitorGivesATopicOneSize()
    {
        const QString text = QString::fromStdString(test::runCli({"monitor", demoPath()}).out);
        const QString size = QRegularExpression(u"\norders +([\\d.]+ KiB)"_s).match(text).captured(1);
        QVERIFY2(!size.isEmpty() && text.contains(u"orders, with "_s + size), qPrintable(text));
    }

    /// The wording is the point: both outcomes are a step of the kind "batches".
    void theMiddleOfABatchIsNotTheEnd()
    {
        const std::string text = test::runCli({"find", demoPath("/orders-0"), "--offset", "1990", "--explain"}).out;
        QVERIFY2(text.find("No complete batch starts at") != std::string::npos &&
                     text.find("end of the data") == std::string::npos,
                 text.c_str());
    }
};

QTEST_GUILESS_MAIN(TestRecordFilters)
#include "tst_record_filters.moc"
