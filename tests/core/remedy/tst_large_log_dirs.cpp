// What is done differently for log dirs with thousands of partitions or segments must not change any result.

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <numeric>

#include "core/change/plan_order.h"
#include "core/remedy/repair/plan_changes.h"
#include "core/remedy/repair/repair_verbs.h"
#include "core/report/text/document.h"
#include "core/report/ticket/report.h"
#include "tests/support/bytes.h"
#include "tests/support/checked.h"
#include "tests/support/partition_builder.h"
#include "tests/support/sample.h"

namespace {

/// Partition N has N + 1 records in one batch. The shutdown was unclean.
test::FileMap numberedPartitions(int count)
{
    test::FileMap files;
    for (int i = 0; i < count; ++i) {
        test::PartitionBuilder builder("orders", i);
        builder.segment().records(i + 1);
        files.merge(builder.cleanMarker(false).files());
    }
    return files;
}

core::Report reportOfLogDir(const QTemporaryDir& dir, const test::FileMap& files)
{
    const std::string path = dir.filePath(QStringLiteral("logs")).toStdString();
    test::writeFiles(path, files);
    return core::makeReport(core::Case({{core::openPath(path).value(), {path}}}, {}, {}), {}, {}).value();
}

nlohmann::json savedPartitions(const QTemporaryDir& dir, const core::Report& report)
{
    const std::string file = dir.filePath(QStringLiteral("report.json")).toStdString();
    core::saveJsonReport(report, file, {}).value();
    const nlohmann::json saved = nlohmann::json::parse(std::ifstream(file));
    nlohmann::json byDir;
    for (const nlohmann::json& partition : saved.at("report").at("partitions")) {
        byDir[partition.at("dir").get<std::string>()] = partition;
    }
    return byDir;
}

} // namespace

class TestLargeLogDirs : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void textArgumentsSurvivePacking()
    {
        const core::Text inner{{"%n of %1", "one of %1"}, {core::arg::name(std::string("a\0b", 3))}, 1};
        core::TextArg keyed = core::arg::offset(INT64_MIN);
        keyed.key = "start";
        const std::vector given = {core::arg::clause(inner), keyed, core::arg::words(std::string(70'000, 'x'))};
        core::TextArgs args = given;
        const core::TextArgs copy = args;
        args.append({core::arg::count(7)});
        QVERIFY(copy.list() == given);
        QVERIFY(*copy.list().at(0).nested == inner && copy.list().at(0).clause);
        QCOMPARE(args.list().at(3).number, 7);
        QCOMPARE(args.find("start").value().number, INT64_MIN);
        QVERIFY(!args.find("end"));
    }

    void aClauseLosesItsPeriod()
    {
        const core::Text inner = core::sentence("It is %1.", {core::arg::number(3)});
        QCOMPARE(core::english(core::sentence("%1; %2", {core::arg::clause(inner), core::arg::text(inner)})),
                 "It is 3; It is 3.");
    }

    void aCheckpointFindsTheLastLineOfEachPartition()
    {
        std::mt19937_64 random(test::sampleSeed());
        const auto anyKey = [&] {
            return std::pair("t" + std::to_string(random() % 5), static_cast<int>(random() % 9));
        };
        std::map<std::pair<std::string, int>, std::optional<core::Offset>> expected;
        std::string text = "0\n60\n";
        for (int i = 0; i < 60; ++i) { // more lines than partitions
            const auto key = anyKey();
            text += key.first + ' ' + std::to_string(key.second) + ' ' + std::to_string(i) + '\n';
            expected[key] = core::Offset{i};
        }
        core::OffsetCheckpoint checkpoint = core::readOffsetCheckpoint(test::ofText(text));
        for (int i = 100; i < 300; ++i) {
            for (const auto& [key, offset] : expected) {
                QVERIFY(checkpoint.find(key.first, key.second) == offset);
            }
            const auto key = anyKey();
            expected[key] = random() % 2 == 0 ? std::optional(core::Offset{i}) : std::nullopt;
            checkpoint.set(key.first, key.second, expected[key]);
        }
    }

    void aPlanHoldsNoZerosOfPreallocatedIndexes()
    {
        const QTemporaryDir dir;
        test::PartitionBuilder builder;
        builder.segment().records(1, 5000).records(1, 5000).records(1, 5000);
        test::FileMap files = builder.cleanMarker(false).recoveryPoint(0).files();
        test::ByteVector index = std::exchange(files.at(builder.path(0, ".index")), test::ByteVector(8, std::byte{1}));
        test::writeFiles(dir.path().toStdString(), files);
        const auto logDir = core::diskDirectory(dir.path().toStdString(), true);
        const core::RepairPlan plan =
            core::planChanges(core::recoverLogDir(logDir, {}, {}).value(), "", "", {}).value();
        const auto step = std::ranges::find(plan.steps, test::segmentName(0, ".index"), &core::PlanStep::file);
        QVERIFY(step != plan.steps.end());
        QCOMPARE(step->content.size(), 16U); // an entry for each batch but the first
        index.resize(10'485'760);
        QVERIFY(test::sameBytes(step->wholeContent().bytes(), index));
    }

    void renamesNeverOverwriteAFile()
    {
        std::mt19937_64 random(test::sampleSeed());
        for (int round = 0; round < 50; ++round) {
            std::vector<int> targets(16);
            std::iota(targets.begin(), targets.end(), 0);
            std::shuffle(targets.begin(), targets.end(), random);
            std::map<std::string, std::size_t> files; // and where each came from
            std::map<std::string, std::size_t> wanted;
            std::vector<core::PlanStep> steps;
            for (std::size_t i = 0; i < 13; ++i) { // the three unused names make chains besides rings
                const std::string to = "d/" + std::to_string(targets[i]);
                const core::PlanStep step{core::StepKind::Rename, "d", std::to_string(i), to};
                files[step.path()] = wanted[to] = i;
                if (step.path() != to) {
                    steps.push_back(step);
                }
            }
            core::orderSteps(steps);
            for (const core::PlanStep& step : steps) {
                QVERIFY(files.emplace(step.to, files.at(step.path())).second);
                files.erase(step.path());
            }
            QVERIFY(files == wanted);
        }
    }

    void oneLargeJsonValueIsWrittenInPieces()
    {
        std::string all;
        std::size_t largest = 0;
        core::DocumentWriter document(core::OutputFormat::Json, false, "test", [&](std::string_view piece) {
            all += piece;
            largest = std::max(largest, piece.size());
            return true;
        });
        document.begin();
        document.member("rows", [](core::JsonWriter& json) {
            json.beginArray();
            for (int i = 0; i < 30'000; ++i) {
                json.beginObject();
                json.member("row", i);
                json.endObject();
            }
            json.endArray();
        });
        document.end();
        QCOMPARE(nlohmann::json::parse(all).at("rows").size(), 30'000U);
        QVERIFY(largest < all.size() / 4);
    }

    void aReportKeepsOnlyTheFilesOfDetailedPartitions()
    {
        const QTemporaryDir dir;
        const core::Report report = reportOfLogDir(dir, numberedPartitions(30));
        QCOMPARE(std::ranges::count_if(report.partitions, [](const auto& each) { return each.files != nullptr; }), 20);
        const nlohmann::json saved = savedPartitions(dir, report);
        for (int i = 0; i < 30; ++i) {
            const nlohmann::json& info = saved.at("orders-" + std::to_string(i)).at("info");
            QCOMPARE(info.at("logEndOffset").get<int>(), i + 1);
            QCOMPARE(info.at("segments").size(), 1U);
        }
    }

    void aPartitionCanGoBeforeTheReportIsSaved()
    {
        const QTemporaryDir dir;
        const core::Report report = reportOfLogDir(dir, numberedPartitions(30));
        const auto plain = std::ranges::find(report.partitions, false, &core::ReportPartition::detailed);
        std::filesystem::remove_all(report.input->displayPath(plain->dir));
        const nlohmann::json saved = savedPartitions(dir, report);
        QCOMPARE(saved.size(), 30U);
        QVERIFY(saved.at(plain->dir).at("info").is_null());
        QVERIFY(saved.at(plain->dir).at("error").get<std::string>().find(plain->dir) != std::string::npos);
    }

    void aCancelledReportLeavesTheOldFile()
    {
        const QTemporaryDir dir;
        const core::Report report = reportOfLogDir(dir, numberedPartitions(2));
        const std::string file = dir.filePath(QStringLiteral("report.json")).toStdString();
        std::ofstream(file) << "old";
        const std::stop_source stop;
        stop.request_stop();
        QCOMPARE(core::saveJsonReport(report, file, {.stop = stop.get_token()}).error().code, core::Errc::Cancelled);
        QCOMPARE(std::filesystem::file_size(file), 3U);
        QCOMPARE(std::distance(std::filesystem::directory_iterator(dir.path().toStdString()), {}), 2);
    }

    void eachPartitionHasItsOwnSecondStartup()
    {
        const QTemporaryDir dir;
        test::FileMap files = numberedPartitions(12);
        files["orders-5/partition.metadata"] = test::ofText("version: 0\n");
        const nlohmann::json saved = savedPartitions(dir, reportOfLogDir(dir, files));
        for (const int i : {0, 1, 4, 9, 10, 11}) {
            const nlohmann::json& next = saved.at("orders-" + std::to_string(i)).at("start").at("next");
            QCOMPARE(next.at("result").at("logEndOffset").get<int>(), i + 1);
            // The first startup has written the snapshot, so the second one must have seen its files.
            QVERIFY2(next.at("actions").dump().find("snapshot-write") == std::string::npos, next.dump().c_str());
        }
    }

    void partitionsKeepTheirStartupWhenTheMetadataLogFails()
    {
        const QTemporaryDir dir;
        test::FileMap files = numberedPartitions(2);
        files["__cluster_metadata-0/x.log"] = {};
        const nlohmann::json saved = savedPartitions(dir, reportOfLogDir(dir, files));
        QVERIFY(saved.at("__cluster_metadata-0").at("start").at("failure").is_string());
        QCOMPARE(saved.at("orders-1").at("start").at("result").at("logEndOffset").get<int>(), 2);
    }

    void preloadedIndexesBelongToTheirSegments()
    {
        test::PartitionBuilder builder;
        for (int i = 0; i < 200; ++i) {
            builder.segment().records(2);
        }
        test::FileMap files = builder.files();
        files.at(builder.path(100, ".index")).resize(3);
        files.at(builder.path(398, ".index")).resize(5);
        std::set<std::string> blamed;
        for (const core::Finding& finding : test::checkedBroker(files).findings) {
            if (core::isProblem(finding)) {
                blamed.insert(finding.file);
            }
        }
        QCOMPARE(blamed, (std::set{test::segmentName(100, ".index"), test::segmentName(398, ".index")}));
    }
};

QTEST_APPLESS_MAIN(TestLargeLogDirs)
#include "tst_large_log_dirs.moc"
