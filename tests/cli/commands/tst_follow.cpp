#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

#include "core/records/query/follow.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"
#include "tests/support/paths.h"

namespace {

/// Starts with offsets 0 to 3 in two batches, which the follower has passed.
struct LiveLog {
    LiveLog()
    {
        std::filesystem::create_directory(root + "/t-0");
        write(log.records(2).records(2));
        const auto directory = core::diskDirectory(root, false);
        follower.emplace(core::glancePartition(directory, "t-0", core::readRoot(*directory).value()).value(),
                         std::nullopt);
        QCOMPARE(poll(), u"");
    }
    std::string path(std::int64_t base) const { return root + "/t-0/" + test::segmentName(base, ".log"); }
    void write(const test::SegmentBuilder& segment, std::optional<std::size_t> size = {}) const
    {
        test::writeFile(path(segment.base()), segment.log());
        std::filesystem::resize_file(path(segment.base()), size.value_or(segment.log().size()));
    }
    QString poll()
    {
        QStringList events;
        const auto status = follower->poll({}, [&](const core::FollowEvent& event) {
            const core::Offset offset =
                event.message.empty() ? event.batch.baseOffset : event.offset.value_or(event.segment);
            events << QString::fromStdString(std::string(core::followEventName(event.kind)) + " " +
                                             std::to_string(offset.value));
        });
        return status ? events.join(u", ") : QStringLiteral("failed");
    }

    QTemporaryDir temporary;
    std::string root = temporary.path().toStdString();
    test::SegmentBuilder log;
    std::optional<core::LogFollower> follower;
};

} // namespace

class TestFollow : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void waitsForTheWholeBatch()
    {
        LiveLog live;
        live.log.records(1);
        for (std::size_t size = live.log.batches().back().pos; size < live.log.log().size(); ++size) {
            live.write(live.log, size);
            QCOMPARE(live.poll(), u"");
        }
        live.write(live.log, 9000); // preallocated
        QCOMPARE(live.poll(), u"batch 4");
        live.write(live.log.records(1), 9000);
        QCOMPARE(live.poll(), u"batch 5");
    }

    void rollAndRetentionAreNoTruncation()
    {
        LiveLog live;
        live.write(live.log.records(1));
        live.write(test::SegmentBuilder(5).records(2));
        QCOMPARE(live.poll(), u"batch 4, roll 5, batch 5");
        live.write(test::SegmentBuilder(7));
        std::filesystem::remove(live.path(0));
        std::filesystem::remove(live.path(5));
        QCOMPARE(live.poll(), u"deleted 0, deleted 5, roll 7");
        QCOMPARE(live.poll(), u"");
    }

    void compactionIsNoTruncation()
    {
        LiveLog live;
        live.write(test::SegmentBuilder().gap(3).records(1));
        live.write(test::SegmentBuilder(4).records(1));
        QCOMPARE(live.poll(), u"rewritten 4, batch 4");
    }

    void seesTruncationEvenAfterRegrowth()
    {
        LiveLog live;
        live.write(test::SegmentBuilder(4).records(1));
        QCOMPARE(live.poll(), u"roll 4, batch 4");
        std::filesystem::remove(live.path(4));
        live.write(test::SegmentBuilder().records(2).leaderEpoch(1).records(2).records(3));
        QCOMPARE(live.poll(), u"deleted 4, truncated 2, batch 2, batch 4");
        live.write(test::SegmentBuilder());
        QCOMPARE(live.poll(), u"truncated 0");
    }

    void skipsCorruptDataAndEndsWithTheDirectory()
    {
        LiveLog live;
        live.write(live.log.raw(test::ofText(std::string(70, 'x'))).records(1));
        QCOMPARE(live.poll(), u"corrupt 0, batch 4");
        std::filesystem::remove_all(live.root + "/t-0");
        live.poll();
        live.poll();
        QCOMPARE(live.poll(), u"failed");
    }

    void commandPrintsTheRowsOfBatches()
    {
        const std::string demo = test::sourceDir() + "/resources/demo";
        const auto run = [&](const char* command, const char* format) {
            return test::runCli({command, demo + "/orders-0", "--from", "553", "--limit", "2", format});
        };
        const auto lines = run("follow", "--jsonl").jsonLines();
        auto expected = run("batches", "--jsonl").jsonLines();
        QCOMPARE(expected.at(1).erase("transaction"), 1U); // of a transactional batch
        QCOMPARE(lines.size(), 4U);
        QVERIFY(lines[1] == expected[1] && lines[2]["event"] == "roll" && lines[3] == expected[2]);
        QCOMPARE(run("follow", "--json").json()["rows"].size(), 3U);
        // These are the words of the broker's own log line.
        QVERIFY(run("follow", "--color=never").out.find("\nRolled new log segment at offset 554.\n") !=
                std::string::npos);
        QCOMPARE(test::runCli({"follow", demo}).exitCode, 2);
    }

    void findTakesAFilter()
    {
        const std::string orders = test::sourceDir() + "/resources/demo/orders-0";
        QVERIFY(test::runCli({"find", orders, "--filter", "value contains graz", "--json"}).json()["offset"] == 2);
        QCOMPARE(test::runCli({"find", orders, "--filter", "key <"}).exitCode, 2);
        for (const char* filter : {"value contains 'graz'", "value contains “graz”", "value contains ‘graz’"}) {
            QVERIFY(test::runCli({"find", orders, "--filter", filter, "--json"}).json()["offset"] == 2);
        }
    }

    void findNotesCorruptData()
    {
        LiveLog live;
        const std::vector<std::string> args = {"find", live.root + "/t-0", "--filter", "key = absent", "--json"};
        QVERIFY(!test::runCli(args).json().contains("notes"));
        live.write(live.log, live.log.log().size() - 3);
        QCOMPARE(test::runCli(args).json()["notes"].size(), 1U);
    }
};

QTEST_GUILESS_MAIN(TestFollow)
#include "tst_follow.moc"
