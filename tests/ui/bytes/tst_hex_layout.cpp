#include <QTest>

#include <limits>

#include "ui/bytes/hex_layout.h"

using ui::HexGeometry;
using ui::HexLayout;
using ui::HexRange;
using ui::HexRangeKind;
using ui::HexRow;

namespace {

HexRow bytesRow(std::uint64_t from, std::uint64_t length)
{
    return {HexRow::Kind::Bytes, from, length, std::nullopt};
}

HexRow titleRow(std::uint64_t from, std::uint64_t length, std::size_t range)
{
    return {HexRow::Kind::Title, from, length, range};
}

/// Every byte stands in exactly one row of bytes or behind one folded title, in order, and rowOf() finds it there.
void checkWhole(const HexLayout& layout)
{
    std::uint64_t next = 0;
    for (std::uint64_t row = 0; row < layout.rows(); ++row) {
        const HexRow found = layout.rowAt(row);
        if (found.length == 0) {
            QCOMPARE(found.kind, HexRow::Kind::Title);
            continue;
        }
        QCOMPARE(found.from, next);
        for (const std::uint64_t byte : {found.from, found.from + found.length / 2, found.from + found.length - 1}) {
            QCOMPARE(layout.rowOf(byte), row);
        }
        next += found.length;
    }
    QCOMPARE(next, layout.bytes());
}

} // namespace

class TestHexLayout : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void emptyFileHasNoRows();
    void rowsOfPlainFile_data();
    void rowsOfPlainFile();
    void foldedRangeIsOneRow();
    void bytesBesideAFoldStay();
    void unfoldedRangeKeepsItsTitle();
    void shortRangeHasATitleAndNoFold();
    void foldReachesTheEndOfTheFile();
    void neighbouringRanges();
    void badRangesAreLeftOut();
    void everyByteHasOnePlace();
    void fileOfManyTerabytes();
    void geometryMapsBack();
    void addressesFit();
};

void TestHexLayout::emptyFileHasNoRows()
{
    const HexLayout layout(0, 16);
    QCOMPARE(layout.rows(), 0u);
}

void TestHexLayout::rowsOfPlainFile_data()
{
    QTest::addColumn<quint64>("bytes");
    QTest::addColumn<int>("perRow");
    QTest::addColumn<quint64>("rows");
    QTest::newRow("one byte") << quint64{1} << 16 << quint64{1};
    QTest::newRow("full row") << quint64{16} << 16 << quint64{1};
    QTest::newRow("one over") << quint64{17} << 16 << quint64{2};
    QTest::newRow("8 columns") << quint64{17} << 8 << quint64{3};
    QTest::newRow("32 columns") << quint64{64} << 32 << quint64{2};
    QTest::newRow("4 GiB") << (quint64{1} << 32) << 16 << (quint64{1} << 28);
    QTest::newRow("all of 64 bits") << std::numeric_limits<quint64>::max() << 16 << (quint64{1} << 60);
}

void TestHexLayout::rowsOfPlainFile()
{
    QFETCH(quint64, bytes);
    QFETCH(int, perRow);
    QTEST(quint64{HexLayout(bytes, perRow).rows()}, "rows");
}

void TestHexLayout::foldedRangeIsOneRow()
{
    // 10 rows; rows 2 to 7 are a hole.
    const HexLayout layout(160, 16, {{32, 96, HexRangeKind::Damaged, true}});
    QCOMPARE(layout.rows(), 5u);
    QCOMPARE(layout.rowAt(1), bytesRow(16, 16));
    QCOMPARE(layout.rowAt(2), titleRow(32, 96, 0));
    QCOMPARE(layout.rowAt(3), bytesRow(128, 16));
    QCOMPARE(layout.rowOf(32), 2u);
    QCOMPARE(layout.rowOf(127), 2u);
    QCOMPARE(layout.rowOf(128), 3u);
    checkWhole(layout);
}

void TestHexLayout::bytesBesideAFoldStay()
{
    // From the middle of row 1 to the middle of row 5: rows 2 to 4 fold.
    const HexLayout layout(160, 16, {{20, 65, HexRangeKind::Equal, true}});
    QCOMPARE(layout.rows(), 8u);
    QCOMPARE(layout.rowAt(1), bytesRow(16, 16));
    QCOMPARE(layout.rowAt(2), titleRow(32, 48, 0));
    QCOMPARE(layout.rowAt(3), bytesRow(80, 16));
    QCOMPARE(layout.rowOf(20), 1u);
    QCOMPARE(layout.rowOf(84), 3u);
    checkWhole(layout);
}

void TestHexLayout::unfoldedRangeKeepsItsTitle()
{
    const HexLayout layout(160, 16, {{32, 96, HexRangeKind::Damaged, false}});
    QCOMPARE(layout.rows(), 11u);
    QCOMPARE(layout.rowAt(2), titleRow(32, 0, 0));
    QCOMPARE(layout.rowAt(3), bytesRow(32, 16));
    QCOMPARE(layout.rowAt(8), bytesRow(112, 16));
    QCOMPARE(layout.rowAt(9), bytesRow(128, 16));
    checkWhole(layout);
}

void TestHexLayout::shortRangeHasATitleAndNoFold()
{
    const HexLayout layout(64, 16, {{20, 7, HexRangeKind::Damaged, true}});
    QVERIFY(!layout.canFold(0));
    QCOMPARE(layout.rows(), 5u);
    QCOMPARE(layout.rowAt(1), titleRow(20, 0, 0)); // stands before the row that holds the range
    QCOMPARE(layout.rowAt(2), bytesRow(16, 16));
    checkWhole(layout);
}

void TestHexLayout::foldReachesTheEndOfTheFile()
{
    // The last row is short; it is whole all the same when the range ends with the file.
    const HexLayout layout(70, 16, {{16, 54, HexRangeKind::Damaged, true}});
    QCOMPARE(layout.rows(), 2u);
    QCOMPARE(layout.rowAt(1), titleRow(16, 54, 0));
    QCOMPARE(layout.rowOf(69), 1u);
    checkWhole(layout);
    const HexLayout all(70, 16, {{0, 70, HexRangeKind::Damaged, true}});
    QCOMPARE(all.rows(), 1u);
    checkWhole(all);
}

void TestHexLayout::neighbouringRanges()
{
    const HexLayout layout(320, 16,
                           {{16, 64, HexRangeKind::Damaged, true},
                            {80, 32, HexRangeKind::Unparsed, true},
                            {113, 2, HexRangeKind::Damaged, true},
                            {116, 3, HexRangeKind::Damaged, true},
                            {119, 100, HexRangeKind::Equal, true}});
    QCOMPARE(layout.rowAt(0), bytesRow(0, 16));
    QCOMPARE(layout.rowAt(1), titleRow(16, 64, 0));
    QCOMPARE(layout.rowAt(2), titleRow(80, 32, 1));
    QCOMPARE(layout.rowAt(3), titleRow(113, 0, 2));
    QCOMPARE(layout.rowAt(4), titleRow(116, 0, 3));
    QCOMPARE(layout.rowAt(5), bytesRow(112, 16));
    QCOMPARE(layout.rowAt(6), titleRow(128, 80, 4));
    QCOMPARE(layout.rowAt(7), bytesRow(208, 16));
    checkWhole(layout);
}

void TestHexLayout::badRangesAreLeftOut()
{
    const HexLayout layout(100, 16,
                           {{32, 0, HexRangeKind::Equal, true},
                            {16, 48, HexRangeKind::Equal, true},
                            {20, 60, HexRangeKind::Equal, true},
                            {96, 50, HexRangeKind::Equal, true},
                            {200, 9, HexRangeKind::Equal, true}});
    QCOMPARE(layout.ranges().size(), 2u);
    QCOMPARE(layout.ranges()[0].from, 16u);
    QCOMPARE(layout.ranges()[1], (HexRange{96, 4, HexRangeKind::Equal, true})); // cut at the end of the file
    checkWhole(layout);
}

void TestHexLayout::everyByteHasOnePlace()
{
    for (std::uint64_t from = 0; from < 50; ++from) {
        for (std::uint64_t length = 1; from + length <= 75; ++length) {
            for (const bool folded : {true, false}) {
                checkWhole(HexLayout(
                    75, 8,
                    {{from, length, HexRangeKind::Equal, folded}, {from + length, 9, HexRangeKind::Damaged, true}}));
            }
        }
    }
}

void TestHexLayout::fileOfManyTerabytes()
{
    const std::uint64_t bytes = std::uint64_t{1} << 62;
    const HexLayout layout(bytes, 16, {{160, bytes - 320, HexRangeKind::Equal, true}});
    QCOMPARE(layout.rows(), 21u);
    QCOMPARE(layout.rowAt(10), titleRow(160, bytes - 320, 0));
    QCOMPARE(layout.rowOf(bytes - 1), 20u);
    QCOMPARE(layout.rowAt(20), bytesRow(bytes - 16, 16));
}

void TestHexLayout::geometryMapsBack()
{
    for (const int perRow : {8, 16, 32}) {
        const HexGeometry geometry{7.25, perRow, 9};
        QCOMPARE(geometry.columnAt(geometry.addressX()), 0);
        for (int column = 0; column < perRow; ++column) {
            const double digits = 2 * geometry.charWidth;
            QCOMPARE(geometry.columnAt(geometry.byteX(column)), column);
            QCOMPARE(geometry.columnAt(geometry.byteX(column) + digits - 0.01), column);
            QCOMPARE(geometry.columnAt(geometry.textX(column)), column);
            QCOMPARE(geometry.columnAt(geometry.textX(column) + geometry.charWidth - 0.01), column);
            if (column > 0) { // cells neither touch nor overlap
                QVERIFY(geometry.byteX(column) >= geometry.byteX(column - 1) + digits + geometry.charWidth / 2);
            }
        }
        QVERIFY(geometry.textX(0) > geometry.byteX(perRow - 1) + 2 * geometry.charWidth);
        QVERIFY(geometry.width() > geometry.textX(perRow - 1) + geometry.charWidth);
        QCOMPARE(geometry.columnAt(geometry.width() + 500), perRow - 1);
    }
}

void TestHexLayout::addressesFit()
{
    QCOMPARE(ui::addressDigits(0), 6);
    QCOMPARE(ui::addressDigits(1'000'000), 7); // the last position is 999,999
    QCOMPARE(ui::addressDigits(1'000'001), 9);
    QCOMPARE(ui::addressDigits(std::numeric_limits<std::uint64_t>::max()), 26);
}

QTEST_APPLESS_MAIN(TestHexLayout)
#include "tst_hex_layout.moc"
