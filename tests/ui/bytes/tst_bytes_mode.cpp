#include <QClipboard>
#include <QMenu>
#include <QScrollBar>

#include "tests/ui/explorer.h"
#include "tests/ui/more_menu.h"
#include "ui/bytes/byte_rows_view.h"
#include "ui/bytes/fault_banner.h"
#include "ui/bytes/fields_panel.h"
#include "ui/bytes/hex_view.h"
#include "ui/bytes/match_stepper.h"
#include "ui/bytes/sector_lane.h"
#include "ui/document/checks.h"
#include "ui/records/record_actions.h"
#include "ui/timeline/match_lane.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace {

class BytesMode : public test::Explorer {
public:
    /// As the user does, with the third button.
    void enterMode()
    {
        click(child<ui::ChoiceButtons>(u"log.mode"_s)->findChildren<QAbstractButton*>().last());
        rows().setFocus();
    }
    void openZeroPage(const QString& partition)
    {
        open(QString::fromStdString(test::fixture("ticket/zero-page")) + u"/zero-page/dmg/"_s + partition);
        idle();
    }

    void openTicket(const std::string& name, const std::string& partition)
    {
        open(QString::fromStdString(test::fixture("ticket/" + name) + '/' + name + '/' + partition));
        window().resize(1366, 768);
        idle();
    }
    bool isInView(const QString& title)
    {
        const QRect row = rows().rectOfLine(lineOf(title));
        return !row.isNull() && rows().viewport()->rect().contains(row);
    }

    ui::ByteRowsView& rows() { return *workspace().view(workspace().page())->findChild<ui::ByteRowsView*>(); }
    ui::FaultBanner& banner() { return *workspace().view(workspace().page())->findChild<ui::FaultBanner*>(); }
    QString matchText() { return child<ui::MatchStepper>()->text(); }
    /// Clicks the button in the banner of the fault, and returns the file.
    QByteArray exportReadable()
    {
        click(banner().findChild<QAbstractButton*>());
        if (auto* const scopes = window().findChild<QMenu*>(u"export.readable"_s)) {
            QTest::keyClick(scopes, Qt::Key_Return);
        }
        const QString path = demo() + u"-readable.jsonl"_s;
        auto* const name = window().findChildren<QFileDialog*>().last()->findChild<QLineEdit*>(u"fileNameEdit"_s);
        name->setText(path);
        QTest::keyClick(name, Qt::Key_Return);
        idle();
        return QByteArray::fromStdString(test::asText(test::readFile(path.toStdString())));
    }
    const ui::Selection& selection() { return workspace().selection().current(); }
    QString title()
    {
        return rows().currentBlock() != nullptr ? ui::localized(rows().currentBlock()->title) : u"none"_s;
    }
    QString field() { return rows().currentField() != nullptr ? ui::chipName(*rows().currentField()) : u"none"_s; }

    /// The first line of the first block that `accepts`.
    int lineWhere(const std::function<bool(const core::ByteBlock&)>& accepts)
    {
        const auto& lines = rows().lines();
        const auto found = std::ranges::find_if(lines, [&](const ui::ByteLine& line) { return accepts(*line.block); });
        return found == lines.end() ? -1 : static_cast<int>(found - lines.begin());
    }
    int lineOf(const QString& title)
    {
        return lineWhere([&title](const core::ByteBlock& block) { return ui::localized(block.title) == title; });
    }
    const ui::ByteLine& line(int number) { return rows().lines().at(static_cast<std::size_t>(number)); }
    QPoint partOf(int number, ui::LineHit::Part part)
    {
        QPoint point(0, rows().rectOfLine(number).center().y());
        while (point.x() < rows().width() && rows().painter().hitAt(line(number), point.x()).part != part) {
            point.rx() += 2;
        }
        return point;
    }
    void hover(const QPoint& point, Qt::MouseButtons held = {})
    {
        QMouseEvent move(QEvent::MouseMove, point, rows().viewport()->mapToGlobal(point), {}, held, {});
        QApplication::sendEvent(rows().viewport(), &move);
    }
};

} // namespace

class TestBytesMode : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void keysUnfoldARecordAndExplainItsVarint()
    {
        BytesMode b;
        b.enter(Qt::Key_G, u"0"_s);
        b.enterMode();
        QVERIFY(!b.records()->isVisible() && !b.child<ui::HexView>()->isVisible());
        QCOMPARE(b.title(), u"Record 0"_s);
        b.press(Qt::Key_Down);
        QCOMPARE(b.offset(), 1);

        b.press(Qt::Key_Right);
        b.press(Qt::Key_Right, Qt::ControlModifier);
        QVERIFY(b.field() == u"length" && b.selection().length == 2);
        b.press(Qt::Key_Return);
        QVERIFY(b.rows().explanationText().contains(u"length is a varint"));
        b.press(Qt::Key_Right, Qt::ControlModifier);
        QVERIFY(b.rows().explanationText().startsWith(u"attributes"));
        b.press(Qt::Key_Escape);
        QVERIFY(b.rows().explanationText().isEmpty());
        b.press(Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(b.field(), u"length"_s);

        b.press(Qt::Key_Left);
        QVERIFY(!b.rows().currentBlock()->isOpen);
        b.press(Qt::Key_Left);
        QCOMPARE(b.title(), u"Batch 0"_s);
        b.press(Qt::Key_Asterisk);
        QVERIFY(b.line(b.lineOf(u"Record 0"_s)).block->isOpen && !b.line(b.lineOf(u"Record 2"_s)).block->isOpen);

        // The list goes on with the record that was chosen here.
        b.press(Qt::Key_End);
        b.click(b.child<ui::ChoiceButtons>(u"log.mode"_s)->findChildren<QAbstractButton*>().first());
        QVERIFY(b.records()->isVisible() && b.child<ui::HexView>()->isVisible());
        QCOMPARE(b.records()->currentIndex().row(), 11);
    }

    void bothSidesOfAFieldAnswerToTheMouse()
    {
        BytesMode b;
        b.enterMode();
        const int number = b.lineOf(u"Record 3"_s);
        QVERIFY(b.line(number).block->isDecompressed());
        const std::size_t key = b.line(number).bytes().fields.at(1);
        const int y = b.rows().rectOfLine(number).center().y();
        const ui::ByteRowsPainter& painter = b.rows().painter();
        int onChip = painter.titleLeft();
        while (painter.hitAt(b.line(number), onChip).field != key) {
            QVERIFY(++onChip < b.rows().width());
        }
        for (const int x : {painter.bytesX(b.line(number), key), onChip}) {
            b.hover({1, y});
            QVERIFY(b.rows().hoveredField() == nullptr);
            b.hover({x, y});
            QCOMPARE(b.rows().hoveredField(), &b.line(number).block->fields[key]);
        }

        // The value has 500 letters, of which an open record shows only some rows.
        b.click(b.rows().viewport(), b.partOf(number, ui::LineHit::Part::HiddenCount));
        QVERIFY(b.offset() == 3 && b.selection().decompressed);
        const auto hidden = [&b] {
            const std::vector<core::ByteRow>& rows = b.rows().currentBlock()->rows;
            return std::ranges::find_if(rows, [](const core::ByteRow& row) { return row.hidden > 0; }) - rows.begin();
        };
        const int cut = b.lineOf(u"Record 3"_s) + static_cast<int>(hidden());
        b.rows().scrollByRows(cut - b.rows().topLine());
        b.click(b.rows().viewport(), b.partOf(cut, ui::LineHit::Part::HiddenCount));
        QCOMPARE(hidden(), std::ssize(b.rows().currentBlock()->rows));
    }

    void aFilterHidesBatchesAndGoingElsewhereKeepsTheMode()
    {
        BytesMode b;
        b.enterMode();
        b.enter(Qt::Key_F, u"key = k4"_s);
        QVERIFY(b.lineOf(u"Batch 0"_s) < 0 && b.lineOf(u"Batch 2"_s) == 0 && b.rows().hasFocus());
        QCOMPARE(b.title(), u"Record 6"_s);
        b.enter(Qt::Key_G, u"11"_s);
        QVERIFY(b.rows().isVisible());
        QCOMPARE(b.title(), u"Record 11"_s);
    }

    void whatIsUnfoldedStaysInView()
    {
        BytesMode b;
        b.write(b.active.batch(BytesMode::batch(40)));
        b.press(Qt::Key_F5);
        b.enterMode();
        b.press(Qt::Key_End);
        const auto showsLastLine = [&b] {
            return !b.rows().rectOfLine(static_cast<int>(b.rows().lines().size()) - 1).isNull();
        };

        // The second star folds the batch again.
        for (const Qt::Key key : {Qt::Key_Asterisk, Qt::Key_Asterisk, Qt::Key_Right}) {
            b.press(key);
            QCOMPARE(b.title(), u"Record 51"_s);
            QVERIFY(showsLastLine());
        }
    }

    void numbersAndConnectsPayloadReadAsInTheList()
    {
        BytesMode b;
        const std::string thousand("\0\0\0\0\0\0\x03\xe8", 8);
        b.write(b.active.batch({.records = {{thousand, R"({"schema":{},"payload":[7]})"}}}));
        b.press(Qt::Key_F5);
        b.enterMode();
        b.press(Qt::Key_End);
        const auto shows = [&b](const QString& text) {
            const core::ByteBlock& block = *b.rows().currentBlock();
            return std::ranges::any_of(block.fields, [&](const core::ByteField& field) {
                return ui::chipValue(block, field).startsWith(text);
            });
        };
        QVERIFY(shows(u"1000"_s) && shows(u"[7]"_s));
        b.press(Qt::Key_Right);
        QVERIFY(shows(u"1000"_s));
    }

    void appendedTextIsNoIncompleteBatch()
    {
        BytesMode b;
        QFile log(b.logPath(0));
        QVERIFY(log.open(QIODevice::Append));
        log.write("rsync: connection unexpectedly closed\n");
        log.close();
        b.press(Qt::Key_F5);
        b.press(Qt::Key_2, Qt::ControlModifier);
        const QString values = test::cells(b.records(), ui::RecordListModel::Value);
        QVERIFY2(values.contains(u"text instead of batches"), qPrintable(values));

        const auto closeUp = ui::readBricks(*b.document().partition(), {}, {0, 12}, {});
        QCOMPARE(std::ranges::count_if(closeUp.value().bricks,
                                       [](const auto& brick) { return brick.damage && brick.damage->isText; }),
                 1);
    }

    void theModesKeepTheirPlaceOnALaptop()
    {
        BytesMode b;
        b.window().resize(1366, 768);
        b.idle();
        const QWidget* const modes = b.child<ui::ChoiceButtons>(u"log.mode"_s);
        const QPoint besideFields = modes->pos();
        b.enterMode();
        QCOMPARE(modes->pos(), besideFields);
    }

    void largeTextOnALaptopLeavesRoomForRows()
    {
        BytesMode b;
        b.enterMode();
        b.program().preferences().setTextPercent(200);
        b.window().resize(1366, 768);
        b.idle();
        const int rows = b.rows().height() / b.rows().painter().rowHeight();
        b.program().preferences().setTextPercent(100);
        QVERIFY(rows >= 5);
        QTRY_VERIFY(b.workspace().timeline()->isVisible());
    }

    void aNarrowWindowHasShorterRows()
    {
        BytesMode b;
        b.enterMode();
        std::vector<std::size_t> widths;
        for (int width = 1900; width >= 700; width -= 100) {
            b.window().resize(width, 768);
            b.idle();
            widths.push_back(b.rows().painter().shape().bytes);
            QCOMPARE(b.line(b.lineOf(u"Record 0"_s)).bytes().bytes.size(), widths.back() - 2);
        }
        widths.erase(std::unique(widths.begin(), widths.end()), widths.end());
        QCOMPARE(widths, (std::vector<std::size_t>{32, 24, 16}));
    }

    void aDoubleClickOnAFaultLeadsToItsReadableRecords()
    {
        BytesMode b;
        b.openZeroPage(u"payments-0"_s);
        b.press(Qt::Key_2, Qt::ControlModifier);
        b.enter(Qt::Key_F, u"corrupt"_s);
        const QPoint fault = BytesMode::cell(b.records(), 0, ui::RecordListModel::LogOffset);
        b.click(b.records()->viewport(), fault);
        QTest::mouseDClick(b.records()->viewport(), Qt::LeftButton, {}, fault);
        b.idle();
        QVERIFY(b.rows().isVisible() && b.rows().hasFocus());
        QCOMPARE(b.title(), u"Batch 14,235"_s);

        QCOMPARE(b.exportReadable().count("\"p-16"), 22);
    }

    void healthShowsBothEdgesOfAFaultAndExportsIt()
    {
        BytesMode b;
        b.openZeroPage(u"payments-0"_s);
        b.window().showPage(u"health"_s);
        for (const QSize size : {QSize(1366, 768), QSize(1440, 900)}) {
            b.window().resize(size);
            b.idle();
            for (const QString& title : {u"Batch 14,235"_s, u"Zeros"_s, u"Batch 14,280"_s}) {
                QTRY_VERIFY2(b.rows().viewport()->rect().contains(b.rows().rectOfLine(b.lineOf(title))),
                             qPrintable(title));
            }
        }
        QTRY_VERIFY(b.lineOf(u"Record 14,249"_s) >= 0);
        QCOMPARE(ui::localized(b.line(b.lineOf(u"Batch 14,235"_s)).block->loss), u"Consumers stop here."_s);
        QCOMPARE(b.exportReadable().count("\"p-16"), 22);

        test::chooseInMore(b.window(), u"Show in Bytes"_s);
        b.idle();
        QCOMPARE(b.workspace().page(), u"log"_s);
        QCOMPARE(b.title(), u"Batch 14,235"_s);
    }

    // The sector at 352,768 has lines of a kernel's log, six of which have "EXT4-fs".
    void aSearchLeadsToASectorOfForeignText()
    {
        BytesMode b;
        b.openTicket("syslog-sector", "orders-0");
        b.window().showPage(u"bytes"_s);
        b.enter(Qt::Key_G, u"21540"_s);
        b.press(Qt::Key_F, Qt::ControlModifier);
        QTest::keyClicks(QApplication::focusWidget(), u"ext4-fs"_s);
        b.idle();
        QCOMPARE(b.matchText(), u"1 of 6 in the bytes of 1 segment"_s);
        QVERIFY(b.selection().pos == 352'799 && b.selection().length == 7);
        QCOMPARE(b.child<ui::MatchLane>()->offsets(), std::vector<std::int64_t>{22'751});

        QCOMPARE(
            b.banner().text(),
            u"One sector of batch 22,740 holds foreign text. 10 of 12 records are readable, but no checksum covers them."_s);
        QVERIFY(b.isInView(u"Batch 22,740"_s) && b.isInView(u"Foreign text"_s));
        const core::SectorStrip& sectors = b.child<ui::SectorLane>()->strip();
        const auto text = std::ranges::find(sectors.cells, core::SectorState::Text) - sectors.cells.begin();
        QCOMPARE(sectors.bytesOf(static_cast<std::size_t>(text)), (core::ByteSpan{352'768, 353'280}));
        QCOMPARE(std::ranges::count(sectors.cells, core::SectorState::Unverified), 7);

        // The last match lies in the folded rest of the text.
        b.press(Qt::Key_F3, Qt::ShiftModifier);
        QVERIFY(b.matchText().startsWith(u"6 of 6"));
        const auto showsMatch = [&b](const ui::ByteLine& line) { return line.bytes().shows(b.selection().pos); };
        const auto row = std::ranges::find_if(b.rows().lines(), showsMatch) - b.rows().lines().begin();
        QVERIFY(!b.rows().rectOfLine(static_cast<int>(row)).isNull());

        const QByteArray exported = b.exportReadable();
        QVERIFY(exported.count("\"key\":\"ORD-") == 10 && !exported.contains("EXT4"));
    }

    void findOnHealthSearchesTheBytesInView()
    {
        BytesMode b;
        b.openTicket("syslog-sector", "orders-0");
        b.window().showPage(u"health"_s);
        b.idle();

        b.enter(Qt::Key_F, u"EXT4-fs"_s);
        QVERIFY2(b.matchText().endsWith(u"of 6 in the bytes of 1 segment"), qPrintable(b.matchText()));
    }

    void aSearchFindsHeadersAndIndexes()
    {
        BytesMode b;
        b.openTicket("syslog-sector", "orders-0");
        b.window().showPage(u"bytes"_s);

        // 350,129 is the position of batch 22,740, and so stands in the offset index. Its CRC follows 17 bytes later.
        b.enter(Qt::Key_F, u"x:0BBE9906"_s);
        QVERIFY(b.selection().pos == 350'129 + 17 && b.title() == u"Batch 22,740");
        b.enter(Qt::Key_F, u"x:000557B1"_s);
        QVERIFY(b.selection().file.endsWith(u".index") && !b.rows().isVisible());
        b.enter(Qt::Key_G, u"22000"_s);
        QVERIFY(b.rows().isVisible() && b.title() == u"Record 22,000");
    }

    // The page at 589,824 is a copy of the one at 827,392.
    void aCopyLinksToItsOriginal()
    {
        BytesMode b;
        b.openTicket("misplaced-page-in-last-segment", "app-logs-0");
        b.window().showPage(u"health"_s);
        b.idle();
        QVERIFY2(b.banner().text().startsWith(
                     u"One page at position 589,824 holds a copy of position 827,392 of the same file."),
                 qPrintable(b.banner().text()));

        // The misplaced batch has the offsets 46,157 to 46,256. The records around those are intact.
        for (const core::Finding& finding : ui::Checks::of(b.workspace().document()).findings()) {
            const auto isAmongIntact = [](const core::FindingPlace& place) {
                return place.offset > core::Offset{33'136};
            };
            QVERIFY2(!core::isProblem(finding) || std::ranges::none_of(finding.places, isAmongIntact),
                     finding.id.c_str());
        }

        const int copy = b.lineWhere([](const core::ByteBlock& block) { return block.pos == 589'824; });
        b.rows().scrollByRows(copy - b.rows().topLine());
        b.idle();
        b.click(b.rows().viewport(), b.partOf(b.lineOf(u"Misplaced data"_s), ui::LineHit::Part::Link));
        QVERIFY(b.workspace().page() == u"log" && b.selection().pos == 827'392);
        const auto showsOriginal = [](const ui::ByteLine& line) { return line.bytes().shows(827'392); };
        QVERIFY(std::ranges::any_of(b.rows().lines(), showsOriginal));
    }

    void theRecordsOfAMisplacedBatchDoNotPassForOwn()
    {
        BytesMode b;
        b.openTicket("misplaced-page-in-last-segment", "app-logs-0");
        b.window().showPage(u"health"_s);
        b.idle();
        const auto isCopiedRecord = [](const core::ByteBlock& block) {
            return block.id.kind == core::BlockKind::Record && block.offset >= core::Offset{46'157};
        };
        const int copied = b.lineWhere(isCopiedRecord);
        QVERIFY(copied >= 0);
        QCOMPARE(b.line(copied).block->state, core::BlockState::Misplaced);

        ui::RecordActions exports(b.workspace().context(), &b.window());
        QMenu menu;
        exports.addExport(menu, u"All"_s, {})->trigger();
        emit b.window().findChildren<QFileDialog*>().last()->fileSelected(b.demo() + u"-all.jsonl"_s);
        QTRY_VERIFY(b.window().banner()->text().contains(u"may be wrong: the batch at position"));
    }

    // Six of them lie behind the zeros, which have replaced their batch header.
    void allRecordsThatAreShownAreExported()
    {
        BytesMode b;
        b.openTicket("readable-7-export-1", "orders-2");
        b.window().showPage(u"health"_s);
        b.idle();
        QVERIFY2(b.banner().text().contains(u"7 of 36 records are readable"), qPrintable(b.banner().text()));
        const QByteArray exported = b.exportReadable();
        QVERIFY(exported.count('\n') == 7 && exported.contains("\"offset\":20843,"));
    }

    void healthExportsAllCorruptRanges()
    {
        // A changed CRC makes the 15 records of the first batch unverified, in another segment than the zeros.
        constexpr std::size_t kCrcPosition = 17;
        BytesMode b;
        const std::string copy = b.demo().toStdString() + "-twice";
        test::copyTree(test::fixture("ticket/zero-page") + "/zero-page/dmg", copy);
        const std::string log = copy + "/payments-0/00000000000000000000.log";
        std::vector<std::byte> bytes = test::readFile(log);
        bytes.at(kCrcPosition) ^= std::byte{0xFF};
        test::writeFile(log, bytes);

        b.open(QString::fromStdString(copy + "/payments-0"));
        b.window().showPage(u"health"_s);
        b.idle();
        QCOMPARE(b.exportReadable().count('\n'), 22 + 15);
    }

    void aRowStaysUnderThePointerThatFoldsIt()
    {
        BytesMode b;
        b.openZeroPage(u"payments-0"_s);
        b.window().showPage(u"bytes"_s);
        b.idle();
        b.rows().scrollByRows(-1);
        b.idle();
        for (const QString& title :
             {u"Record 14,249"_s, u"Batch 14,235"_s, u"Zeros"_s, u"11 more records"_s, u"Record 14,234"_s}) {
            const QPoint mark = b.partOf(b.lineOf(title), ui::LineHit::Part::FoldMark);
            for (int click = 0; click < 2; ++click) {
                b.click(b.rows().viewport(), mark);
                QVERIFY2(b.rows().rectOfLine(b.lineOf(title)).contains(mark), qPrintable(title));
            }
        }
    }

    void draggingSelectsBytesAcrossRows()
    {
        BytesMode b;
        b.enterMode();
        const auto firstByteOf = [&b](const QString& title) {
            return b.partOf(b.lineOf(title), ui::LineHit::Part::Field);
        };
        QTest::mousePress(b.rows().viewport(), Qt::LeftButton, {}, firstByteOf(u"Record 0"_s));
        b.hover(firstByteOf(u"Batch 0"_s), Qt::LeftButton);
        b.hover(firstByteOf(u"Record 3"_s), Qt::LeftButton); // decompressed, so its positions are not the file's
        QTest::mouseRelease(b.rows().viewport(), Qt::LeftButton);
        b.idle();

        // A batch header has 61 bytes.
        QVERIFY(b.selection().pos == 0 && b.selection().length == 62);
        b.press(Qt::Key_C, Qt::ControlModifier);
        QCOMPARE(QByteArray::fromHex(QApplication::clipboard()->text().toLatin1()).size(), 62);
        b.press(Qt::Key_Down);
        QVERIFY(!b.rows().selectedBytes());
    }

    void aRecordInAFoldIsReachedAndTheScrollBarSpansTheLog()
    {
        BytesMode b;
        b.openZeroPage(u"payments-0"_s);
        b.window().showPage(u"bytes"_s);
        b.enter(Qt::Key_G, u"14225"_s);
        QCOMPARE(b.title(), u"Record 14,225"_s);
        QVERIFY(!b.rows().rectOfLine(b.lineOf(u"Record 14,225"_s)).isNull());

        b.rows().verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMaximum);
        b.idle();
        QVERIFY(!b.rows().rectOfLine(b.lineOf(u"Record 34,999"_s)).isNull());
        for (int screen = 0; screen < 40; ++screen) {
            b.rows().scrollByRows(-20);
            b.idle();
        }
        // 15 records and their header are 16 rows.
        const std::int64_t top = b.line(b.rows().topLine()).block->offset->value;
        QVERIFY2(top < 35'000 - 750 && top > 35'000 - 800 && b.rows().lines().size() < 400,
                 qPrintable(QString::number(top)));

        b.rows().setFocus();
        b.press(Qt::Key_F8);
        QVERIFY(b.rows().isVisible());
        b.press(Qt::Key_M, Qt::ControlModifier);
        QVERIFY(!b.workspace().timeline()->isVisible());
    }

    void aTopicOpensThePartitionOfTheSelectedRecord()
    {
        BytesMode b;
        b.open(b.demo());
        b.press(Qt::Key_2, Qt::ControlModifier);
        b.records()->setFocus();
        b.press(Qt::Key_Down);
        const ui::Selection chosen = b.selection();
        b.enterMode();
        QVERIFY(b.document().partition() != nullptr && b.rows().isVisible());
        QVERIFY(b.selection().dir == chosen.dir && b.rows().currentBlock()->offset == chosen.offset);

        b.press(Qt::Key_Left, Qt::AltModifier);
        QVERIFY(b.document().isLogDir() && b.records()->isVisible());
    }

    void theFieldsOfAMetadataRecordMarkTheirBytes()
    {
        BytesMode b;
        b.openZeroPage(u"__cluster_metadata-0"_s);
        b.press(Qt::Key_2, Qt::ControlModifier);
        b.enter(Qt::Key_F, u"value contains payments"_s);
        const ui::FieldTreeModel& fields = b.child<ui::FieldsPanel>()->model();
        const QModelIndexList names =
            fields.match(fields.index(0, 0), Qt::DisplayRole, u"name"_s, 1, Qt::MatchExactly | Qt::MatchRecursive);
        auto* const tree = b.child<ui::FieldsPanel>()->findChild<QAbstractItemView*>();
        tree->scrollTo(names.at(0));
        b.click(tree->viewport(), tree->visualRect(names.at(0)).center());
        QCOMPARE(b.child<ui::HexView>()->marks().selected.length,
                 std::uint64_t{1} + std::string_view("payments").size());
    }
};

QTEST_MAIN(TestBytesMode)
#include "tst_bytes_mode.moc"
#include "ui/timeline/timeline_data.h"
