// The Bytes mode inside a value of thousands of rows.

#include "tests/ui/explorer.h"
#include "ui/bytes/byte_rows_view.h"
#include "ui/document/pins.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace {

constexpr int kInvoiceLines = 6000;
constexpr int kWrongLine = 3229;

/// Only the wrong line has the amount 132.02.
std::string invoice()
{
    std::string json = R"({"invoice":"INV-1","lines":[)";
    for (int line = 0; line < kInvoiceLines; ++line) {
        json += "{\"sku\":\"A,]\\\"[\\\"\",\"amount\":" + std::string(line == kWrongLine ? "132.02" : "7.5") + "},";
    }
    json.back() = ']';
    return json + '}';
}

class LongValues : public test::Explorer {
public:
    /// The batch has the offsets 12 to 14, and another one follows it.
    void openWith(const test::BuiltRecord& middle, core::CodecId codec = core::CodecId::None)
    {
        write(active.batch({.codec = codec, .records = {{"a", "1"}, middle, {"c", "3"}}}).batch(batch(1)));
        open(dir());
        idle();
    }
    std::uint64_t positionOf(const std::string& text) const { return test::asText(active.log()).find(text); }
    void flip(std::uint64_t pos, std::byte bits)
    {
        test::ByteVector log = test::readFile(logPath(10).toStdString());
        log.at(pos) ^= bits;
        test::writeFile(logPath(10).toStdString(), log);
        open(dir());
        idle();
    }
    void openRecord()
    {
        enter(Qt::Key_G, u"13"_s);
        window().showPage(u"bytes"_s);
        rows().setFocus();
        press(Qt::Key_Right);
    }

    ui::ByteRowsView& rows() { return *workspace().view(u"log"_s)->findChild<ui::ByteRowsView*>(); }
    const ui::ByteLine& line(int number) { return rows().lines().at(static_cast<std::size_t>(number)); }
    std::vector<int> folds()
    {
        std::vector<int> found;
        for (int number = 0; number < std::ssize(rows().lines()); ++number) {
            if (line(number).bytes().kind == core::RowKind::Fold) {
                found.push_back(number);
            }
        }
        return found;
    }
    void clickByte(int number, std::uint64_t pos)
    {
        click(rows().viewport(), {rows().painter().byteX(line(number), pos), rows().rectOfLine(number).center().y()});
    }
};

} // namespace

class TestLongValues : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aDoubleClickOnTheRecordLeadsToItsFlippedBit()
    {
        LongValues user;
        user.openWith({"INV-1", invoice()});
        const std::uint64_t flipped = user.positionOf("132.02");
        user.flip(flipped, std::byte{4});
        user.press(Qt::Key_2, Qt::ControlModifier);
        user.enter(Qt::Key_F, u"key = INV-1"_s);
        const QPoint record = LongValues::cell(user.records(), 0, ui::RecordListModel::LogOffset);
        user.click(user.records()->viewport(), record);
        QTest::mouseDClick(user.records()->viewport(), Qt::LeftButton, {}, record);
        user.idle();

        QVERIFY(user.rows().isVisible());
        const QString heading = user.rows().heading().text();
        QVERIFY2(heading.startsWith(u"Batch 12 CRC mismatch › Record 13 key INV-1 › value JSON"), qPrintable(heading));
        QVERIFY2(heading.endsWith(
                     u"lines[3229].amount, byte %1 of the value"_s.arg(ui::formatCount(invoice().find("132.02")))),
                 qPrintable(heading));
        const QString box = user.rows().explanationText();
        QVERIFY2(box.contains(u"is 35 → 532.02") && box.contains(u"should be 31 → 132.02"), qPrintable(box));

        // Both folds are on the screen, with the five rows around the bit between them.
        const std::vector<int> folds = user.folds();
        QVERIFY(folds.size() == 2 && folds[1] - folds[0] == 6);
        QVERIFY(user.line(folds[0] + 3).bytes().shows(flipped) && user.line(folds[0]).block->batch.isOtherwiseIntact);
        QVERIFY(!user.rows().rectOfLine(folds[0]).isNull() && !user.rows().rectOfLine(folds[1]).isNull());
    }

    void healthLeadsToTheFlippedBitAndIntoTheReport()
    {
        LongValues user;
        user.openWith({"INV-1", invoice()});
        user.flip(user.positionOf("132.02"), std::byte{4});
        user.click(user.child<QWidget>(u"health.records"_s));
        const QPoint record =
            LongValues::cell(user.records(), user.records()->currentIndex().row(), ui::RecordListModel::LogOffset);
        user.click(user.records()->viewport(), record);
        QTest::mouseDClick(user.records()->viewport(), Qt::LeftButton, {}, record);
        user.idle();
        QVERIFY(user.rows().isVisible() && user.rows().explanationText().contains(u"should be 31"));

        user.enter(Qt::Key_B, u"The flipped bit"_s);
        const std::vector<ui::Pin> pins = ui::Pins::of(user.document()).list();
        QVERIFY(pins.size() == 1 && pins[0].isDrawn() && pins[0].showsContents());
        QCOMPARE(pins[0].place.pos, user.positionOf("132.02"));
    }

    void aFlippedQuoteDoesNotMisleadThePath()
    {
        LongValues user;
        user.openWith({"k", invoice()});
        user.flip(user.positionOf("\":132.02"), std::byte{1});
        user.openRecord();
        const int after = user.folds().at(1) - 1;
        QVERIFY(user.rows().heading().text().contains(u"lines[3229].amount"));
        QVERIFY(user.line(after).bytes().members.back().path.starts_with("lines[323"));
    }

    void twoFlippedBitsProveNothing()
    {
        LongValues user;
        user.openWith({"k", invoice()});
        user.flip(user.positionOf("132.02"), std::byte{6});
        user.openRecord();
        QVERIFY(std::ranges::none_of(user.rows().lines(), &ui::ByteLine::showsFlip));
        QVERIFY(!user.line(user.folds().at(0)).block->batch.isOtherwiseIntact);
    }

    void anOpenFoldScrollsThroughEveryRowButHoldsFew()
    {
        for (const core::CodecId codec : {core::CodecId::None, core::CodecId::Zstd}) {
            LongValues user;
            user.openWith({"k", invoice()}, codec);
            user.openRecord();
            const int fold = user.folds().at(0);
            const std::uint64_t start = user.line(fold).bytes().pos;
            const std::size_t perRow = user.rows().painter().shape().bytes;
            user.clickByte(fold, start);
            QVERIFY(user.folds().empty());

            user.rows().scrollByRows(fold - user.rows().topLine());
            for (const int direction : {1, -1}) {
                for (int step = 0; step < 70; ++step) {
                    user.rows().scrollByRows(10 * direction);
                    user.idle();
                }
                const int top = user.rows().topLine();
                QCOMPARE(user.line(top).bytes().pos, start + (direction > 0 ? 700 * perRow : 0));
                QVERIFY(user.rows().lines().size() < 600 && user.rows().heading().text().contains(u"Record 13"));
            }
        }
    }

    void aByteOfALongKeyOrHeaderIsSelectedByMouseAndKeys()
    {
        LongValues user;
        user.openWith({std::string(3200, 'K'), "v", 0, {}, {{"trace", std::string(6400, '\1')}}});
        user.openRecord();
        const std::vector<int> folds = user.folds();
        QCOMPARE(folds.size(), 2U);

        // The second row of the key.
        const std::uint64_t pos = user.positionOf("KKK") + 40;
        user.clickByte(folds[0] - 1, pos);
        user.press(Qt::Key_Right);
        QVERIFY(user.rows().heading().text().endsWith(u"key 3,200 bytes in 100 rows  Selected: byte 41 of the key"));
        QVERIFY(user.workspace().selection().current().pos == pos + 1);
        QCOMPARE(user.workspace().selection().current().length, 1U);

        user.press(Qt::Key_Down);
        user.press(Qt::Key_Return);
        QCOMPARE(user.folds().size(), 1U);
    }

    void noFoldHidesASearchedText()
    {
        LongValues user;
        user.openWith({"k", invoice()});
        user.openRecord();
        const auto showsMatch = [pos = user.positionOf("132.02")](const ui::ByteLine& line) {
            return line.bytes().shows(pos);
        };
        QVERIFY(std::ranges::none_of(user.rows().lines(), showsMatch));

        user.enter(Qt::Key_F, u"\"132.02\""_s);
        QVERIFY(std::ranges::any_of(user.rows().lines(), showsMatch));
        QCOMPARE(user.folds().size(), 2U);
    }

    void goingToAPositionInAFoldShowsItsRow()
    {
        LongValues user;
        user.openWith({"k", invoice()});
        user.openRecord();
        user.workspace().selection().select({.dir = u"t-0"_s,
                                             .file = QString::fromStdString(test::segmentName(10, ".log")),
                                             .segment = core::Offset{10},
                                             .pos = user.positionOf("132.02")});
        user.idle();
        QVERIFY2(user.rows().heading().text().contains(u"Selected: lines[3229].amount"),
                 qPrintable(user.rows().heading().text()));
        QCOMPARE(user.folds().size(), 2U);
    }
};

QTEST_MAIN(TestLongValues)
#include "tst_long_values.moc"
