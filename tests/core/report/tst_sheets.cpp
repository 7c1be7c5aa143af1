// Every sheet on real partitions, intact and corrupt: tables are well-formed, and rows refer to bytes that exist.

#include <QTemporaryDir>
#include <QTest>

#include "core/report/analyses/answers.h"
#include "core/report/analyses/sheets.h"
#include "core/report/bytes/diff_rows.h"
#include "core/report/size/segments_sheet.h"
#include "tests/support/batch_builder.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"

namespace {

core::SheetQuery queryOf(const std::string& path)
{
    const core::Opened opened = core::openPath(path).value();
    core::SheetQuery query{.now = core::TimestampMs{1'800'000'000'000}};
    query.partition = std::make_shared<core::PartitionDir>(
        core::glancePartition(opened.directory, opened.partitionDir, core::readRoot(*opened.directory).value())
            .value());
    return query;
}

void verifySheet(const core::SheetQuery& query, const core::Result<core::Sheet>& result)
{
    QVERIFY2(result, result ? "" : result.error().detail.c_str());
    const core::Sheet& sheet = result.value();
    QVERIFY(!sheet.answer.empty());
    std::vector<core::SheetTable> tables = sheet.tables;
    tables.insert(tables.end(), sheet.detailTables.begin(), sheet.detailTables.end());
    for (const core::SheetTable& table : tables) {
        for (const core::SheetRow& row : table.rows) {
            QCOMPARE(row.cells.size(), table.columns.size());
            if (row.place && row.place->length > 0) {
                QVERIFY(row.place->pos + row.place->length <=
                        core::openFile(*query.partition, row.place->file).value().size());
            }
        }
    }
}

void verifySheets(core::SheetQuery query, const std::string& other)
{
    std::vector<core::SegmentGlance> glances;
    for (const core::Segment& segment : query.partition->segments) {
        glances.push_back(core::glanceSegment(*query.partition, segment));
    }
    const core::SizeQuery size{query, std::make_shared<std::vector<core::SegmentGlance>>(std::move(glances)),
                               core::glanceLogEnd(*query.partition)};
    verifySheet(query, core::segmentsSheet(core::readSizeOutlook(size, {}).value(), {}, /*isTrial=*/false, {}));

    const core::DiffInput sides = core::diffOfReplicas(*query.partition, *queryOf(other).partition).value();
    const auto difference = core::Difference::find(sides, {}).value();
    QVERIFY(core::readDiffRows(*difference, core::InternalDecoder(std::nullopt), {.itemsAfter = 100}, {}));
    for (const std::int64_t offset : {std::int64_t{0}, std::int64_t{20}, INT64_MAX}) {
        query.offset = core::Offset{offset};
        verifySheet(query, core::lookupAnswer(query, core::findOffset(*query.partition, *query.offset, {}).value()));
        verifySheet(query, core::retentionSheet(query, {}));
        verifySheet(query, core::transactionsSheet(query, {}));
        if (core::replayedTopicOf(*query.partition)) {
            verifySheet(query, core::stateSheet(query, {}));
        }
    }
}

} // namespace

class TestSheets : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void intactCorruptAndEmpty_data()
    {
        QTest::addColumn<QString>("set");
        QTest::addColumn<QString>("dir");
        for (const auto& [set, dir] : std::initializer_list<std::pair<const char*, const char*>>{
                 {"partitions/compacted", "data/txn-latest-0"},
                 {"partitions/deleted-records", "data/gone-0"},
                 {"partitions/timestamps", "data/ts-none-0"},
                 {"internal/0.9.0.1-groups", "__consumer_offsets-0"},
                 {"internal/4.4.0-streams", "__consumer_offsets-0"},
                 {"internal/4.4.0-groups-compacted", "__consumer_offsets-0"},
                 {"internal/4.4.0-share", "__share_group_state-0"},
                 {"internal/4.4.0-groups", "__transaction_state-0"},
                 {"internal/3.9.2-metadata-trimmed", "__cluster_metadata-0"}}) {
            QTest::newRow(set) << QString::fromLatin1(set) << QString::fromLatin1(dir);
        }
    }

    void intactCorruptAndEmpty()
    {
        QFETCH(QString, set);
        QFETCH(QString, dir);
        const std::string original = test::fixture(set.toStdString()) + "/" + dir.toStdString();
        const core::SheetQuery intact = queryOf(original);
        verifySheets(intact, original);
        const QTemporaryDir temporary;
        const std::string copy = temporary.path().toStdString() + "/" + intact.partition->dir;
        test::copyTree(original, copy);
        const std::string log = copy + "/" + intact.partition->segments.front().log.name;
        test::ByteVector bytes = test::readFile(log);
        bytes.at(30) ^= std::byte{0xff};
        test::writeFile(log, bytes);
        verifySheets(queryOf(copy), original);
        QVERIFY(core::transactionsSheet(queryOf(copy), {}).value().tone >= core::SheetTone::Degraded);
        test::writeFile(log, {});
        verifySheets(queryOf(copy), original);
    }
};

QTEST_GUILESS_MAIN(TestSheets)
#include "tst_sheets.moc"
