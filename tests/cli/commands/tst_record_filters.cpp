// `records` with the filters of `find`, and figures that several commands show.

#include <QRegularExpression>
#include <QTest>

#include "tests/cli/cli_run.h"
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

} // namespace

class TestRecordFilters : public QObject {
    Q_OBJECT

private Q_SLOTS:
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
