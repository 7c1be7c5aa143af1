// Health, Fields, Bytes and the timeline show the same bytes and the same severity for a finding.

#include <QLabel>
#include <QTest>
#include <QWheelEvent>

#include <fstream>

#include "core/diagnosis/catalogue/check_row.h"
#include "tests/support/damage.h"
#include "tests/ui/explorer.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/window/document_probe.h"
#include "ui/bytes/field_tree_model.h"
#include "ui/bytes/hex_view.h"
#include "ui/document/checks.h"
#include "ui/health/finding_detail.h"
#include "ui/health/health_view.h"
#include "ui/health/place_picture.h"
#include "ui/indexes/index_diagram.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/topic_list.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/timeline/consumer_lane.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace {

const QString kSegment = u"00000000000000004684"_s;

class MarkedWindow : public test::Explorer {
public:
    static QString pictured(const char* logDir)
    {
        return QString::fromStdString(test::fixture("account/pictured") + "/pictured/" + logDir);
    }
    void openPictured(const char* logDir = "data")
    {
        open(pictured(logDir) + u"/orders-0"_s);
        idle();
    }
    /// The intact replica, with these bits of one file flipped.
    void openFlipped(const QString& file, std::size_t position, unsigned bits)
    {
        const std::string copy = demo().toStdString() + "-flipped";
        test::copyTree(pictured("replica").toStdString(), copy);
        const std::string path = copy + "/orders-0/" + file.toStdString();
        test::ByteVector bytes = test::readFile(path);
        bytes.at(position) ^= static_cast<std::byte>(bits);
        test::writeFile(path, bytes);
        open(QString::fromStdString(copy + "/orders-0"));
        idle();
    }
    /// A copy of the intact log dir, for the caller to damage. The name ends with its partition and a slash.
    QString intactCopy() const
    {
        test::copyTree(pictured("replica").toStdString(), demo().toStdString() + "-copy");
        return demo() + u"-copy/orders-0/"_s;
    }
    void showDocks()
    {
        window().layoutOfDocks().setShown(u"bytes"_s, true);
        window().layoutOfDocks().setShown(u"fields"_s, true);
        idle();
    }
    ui::HealthView& health() { return *child<ui::HealthView>(); }
    const ui::PlacePicture& picture() { return health().detail().picture(); }
    const ui::ProblemList::Row& currentProblem()
    {
        return health().problems().rows().at(static_cast<std::size_t>(health().problems().currentRow()));
    }
    void chooseProblem(int row)
    {
        health().problems().table().selectRow(row);
        idle();
    }
    ui::FieldTreeModel& fields() { return *child<ui::FieldTreeModel>(); }
    ui::TimelineCanvas& canvas() { return *child<ui::TimelineCanvas>(); }
    const std::vector<ui::ByteSpan>& wrongBytes() { return child<ui::HexView>()->marks().wrong; }

    QString readings()
    {
        QStringList all;
        for (const ui::PlacePicture::Reading& each : picture().readings()) {
            const QByteArray bytes(reinterpret_cast<const char*>(each.bytes.data()), std::ssize(each.bytes));
            all << QStringList{each.label, QString::fromLatin1(bytes.toHex()), each.value}.join(u' ').trimmed();
        }
        return all.join(u'|');
    }
    /// The innermost fields that Fields blames.
    QStringList blamedFields(const QModelIndex& parent = {})
    {
        QStringList names;
        for (int row = 0; row < fields().rowCount(parent); ++row) {
            const QModelIndex index = fields().index(row, 0, parent);
            const core::Field* const field = fields().field(index);
            names += field != nullptr && field->children.empty() && (field->damaged || fields().lookOfField(*field))
                         ? QStringList{QString::fromLatin1(field->spec->name)}
                         : blamedFields(index);
        }
        return names;
    }
    static QString labels(const QWidget& widget)
    {
        QString text;
        for (const QWidget* const part : widget.findChildren<QWidget*>()) {
            const auto* const label = qobject_cast<const QLabel*>(part);
            const auto* const elided = qobject_cast<const ui::ElidedLabel*>(part);
            if (part->isVisible() && (label != nullptr || elided != nullptr)) {
                text += (label != nullptr ? label->text() : elided->text()) + u'\n';
            }
        }
        return text;
    }
};

/// A finding of this kind at the second batch or entry of a file that it can be about.
core::Finding findingOf(const core::CheckInfo& check, core::Severity severity)
{
    core::Finding finding;
    finding.id = check.id;
    finding.severity = severity;
    finding.segment = core::Offset{4684};
    finding.dir = "orders-0";
    finding.sentence = core::sentence(check.title);
    const auto at = [&finding](const char* suffix, std::uint64_t pos, std::uint64_t length) {
        finding.file = kSegment.toStdString() + suffix;
        finding.places = {{pos, length, core::Offset{5366}}};
    };
    finding.has(core::Trait::OffsetIndex) ? at(".index", 8, 8)
    : finding.has(core::Trait::TimeIndex) ? at(".timeindex", 12, 12)
    : finding.has(core::Trait::TxnIndex)  ? at(".txnindex", 0, 34)
    : finding.has(core::Trait::Snapshot)  ? at(".snapshot", 10, 46)
                                          : at(".log", 42'572, 1085);
    return finding;
}

} // namespace

class TestMarks : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyKindOfFindingHasOneMark()
    {
        MarkedWindow w;
        const std::string copy = w.demo().toStdString() + "-marked";
        test::copyTree(MarkedWindow::pictured("replica").toStdString(), copy);
        test::ByteVector aborted(34);
        test::patch64(aborted, 18, 5366);
        test::writeFile(copy + "/orders-0/" + kSegment.toStdString() + ".txnindex", aborted);
        w.open(QString::fromStdString(copy + "/orders-0"));
        w.workspace().showPage(u"health"_s);
        w.showDocks();
        std::size_t number = 0;
        std::size_t withField = 0;
        for (const core::CheckInfo& check : core::allChecks()) {
            const auto severity = static_cast<core::Severity>(number++ % 5);
            const core::Finding finding = findingOf(check, severity);
            const core::Mark mark = core::markOf(finding, 0);
            ui::DocumentProbe::setFindings(w.document(), {finding});
            w.workspace().navigator().goToFinding(finding);
            QVERIFY(QTest::qWaitFor([&w] { return w.window().isLoaded(); }));

            const ui::Look look = ui::lookOf(severity);
            const core::MarkedPlace& place = w.picture().place();
            QVERIFY2(w.currentProblem().look == look, check.id);
            if (finding.has(core::Trait::ReadError)) { // a picture would show zeros
                QVERIFY(place.cells.empty());
            } else {
                QVERIFY2(place.mark.pos == mark.pos && place.mark.length == mark.length, check.id);
                QVERIFY2(!place.cells.empty(), check.id);
            }
            const core::Field* const field = w.fields().field(w.fields().indexOf(mark.pos, mark.length));
            QVERIFY2(field != nullptr && w.fields().lookOfField(*field) == look, check.id);
            QVERIFY2(field->pos == mark.pos && field->length == mark.length, check.id);
            const std::vector<ui::ByteSpan> exact{{mark.pos, mark.length}};
            QVERIFY2(mark.isExact() ? w.wrongBytes() == exact : w.wrongBytes().empty(), check.id);
            if (mark.field != nullptr) {
                QVERIFY2(field->spec == mark.field && place.markedCell()->field.spec == mark.field, check.id);
                QVERIFY2(w.blamedFields() == QStringList{QString::fromLatin1(mark.field->name)}, check.id);
                ++withField;
            }
        }
        QVERIFY(withField > 30);
    }

    // The batch at 42,572 has the offsets 5,366 to 5,382 and 1,085 bytes. Its third record is at 42,753.
    void aFlippedBitIsFoundInItsField_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::addColumn<int>("position");
        QTest::addColumn<int>("bits");
        QTest::addColumn<QString>("blamed");
        QTest::addColumn<QString>("readings");
        QTest::newRow("longer") << ".log" << 42'582 << 0x10 << "batchLength"
                                << "is 14 5,169|should be 04 1,073";
        QTest::newRow("shorter") << ".log" << 42'583 << 0x20 << "batchLength"
                                 << "is 11 1,041|should be 31 1,073";
        QTest::newRow("base offset") << ".log" << 42'578 << 0x04 << "baseOffset"
                                     << "is 10 4,342|should be 14 5,366";
        QTest::newRow("magic") << ".log" << 42'588 << 0x04 << "magic"
                               << "is 06 6|should be 02 2";
        QTest::newRow("value") << ".log" << 42'800 << 0x02 << "value"
                               << "is 7b “{”|should be 79 “y”";
        QTest::newRow("index") << ".index" << 23 << 0x04 << "position"
                               << "is 38 16,440|should be 3c 16,444";
    }

    void aFlippedBitIsFoundInItsField()
    {
        QFETCH(QString, suffix);
        QFETCH(int, position);
        QFETCH(int, bits);
        MarkedWindow w;
        w.openFlipped(kSegment + suffix, static_cast<std::size_t>(position), static_cast<unsigned>(bits));
        QTEST(w.readings(), "readings");
        w.showDocks();
        QStringList blamed = w.blamedFields();
        if (std::string_view(QTest::currentDataTag()) == "value") {
            blamed.removeAll(u"crc"_s); // which does not match
        }
        QTEST(blamed.join(u' '), "blamed");
        QCOMPARE(w.wrongBytes().size(), 1U);
        QVERIFY(static_cast<std::uint64_t>(position) - w.wrongBytes().front().from < w.wrongBytes().front().length);
    }

    void theRecordWithAFlippedBitIsNamedByItsOffset()
    {
        MarkedWindow w;
        w.openFlipped(kSegment + u".log"_s, 42'800, 0x02);
        // By kafka-dump-log, records 5366 to 5368 take 58, 62 and 58 bytes, from position 42,633 on.
        QCOMPARE(ui::localized(w.picture().place().title), u"Record 5,368"_s);
    }

    void theLaneLabelsOnlyTheSelectedProblem()
    {
        MarkedWindow w;
        w.open(QString::fromStdString(test::fixture("ticket/zero-page")) + u"/zero-page/dmg/payments-0"_s);
        w.idle();
        auto* const lane = w.child<ui::ConsumerLane>();
        const auto labels = [lane] {
            QStringList words;
            for (const ui::FetchSign& sign : lane->signs()) {
                std::ranges::transform(sign.labels, std::back_inserter(words), &ui::FetchSign::Label::words);
            }
            return words.join(u' ');
        };
        QCOMPARE(labels(), u"Consumers stop at 14,235"_s);

        const std::vector<ui::FetchSign> signs = lane->signs();
        const auto skip = std::ranges::find_if(signs, &ui::FetchSign::isSkip);
        QVERIFY(skip != signs.end());
        w.click(lane, skip->box.center().toPoint());
        QVERIFY2(labels().startsWith(u"A fetch that starts at 25,364") && labels().endsWith(u"jumps to 29,730"),
                 qPrintable(labels()));
        QCOMPARE(w.currentProblem().offsets, u"25,364 – 29,729"_s);
    }

    void theListMarksTheRecordsOfAWrongHeader()
    {
        MarkedWindow w;
        w.openFlipped(kSegment + u".log"_s, 42'578, 0x04);
        w.press(Qt::Key_2, Qt::ControlModifier);
        const QModelIndex batch = w.records()->currentIndex().siblingAtColumn(ui::RecordListModel::Batch);
        QVERIFY(batch.data() == u"wrong header"_s && batch.data(Qt::DecorationRole).isValid());
    }

    void aMalformedLineIsShownAmongItsNeighbours()
    {
        MarkedWindow w;
        w.openFlipped(u"leader-epoch-checkpoint"_s, 4, 0x40); // "0 3116" becomes "p 3116"
        const core::MarkedPlace& place = w.picture().place();
        QCOMPARE(ui::localized(place.title), u"Line 3"_s);
        QVERIFY(place.mark.pos == 4 && place.mark.length == 6);
        QCOMPARE(std::ranges::count(place.cells, true, &core::PlaceCell::startsRow), 3);
    }

    // This is the test of how the rows of the Health page are worded.
    void healthHasOneRowForEachCause()
    {
        MarkedWindow w;
        w.openPictured();
        QStringList rows;
        for (const ui::ProblemList::Row& row : w.health().problems().rows()) {
            rows << QStringList{row.label, row.title, row.offsets}.join(u'|');
        }
        QCOMPARE(rows, (QStringList{u"DATA LOSS|Segment 7812 is missing|7,812 – 9,377"_s,
                                    u"DATA LOSS|4.0 KiB of zeros in segment 10942|11,710 – 11,810"_s,
                                    u"BLOCKED|One bit is flipped in a batch length|5,366 – 5,382"_s}));
        QCOMPARE(w.child<QAbstractButton>(u"health.notesRow"_s)->text(), u"2 notes, nothing to do"_s);

        w.chooseProblem(1);
        QVERIFY(MarkedWindow::labels(w.health()).contains(u"must be restored from another replica"));
        w.chooseProblem(2);
        QVERIFY(MarkedWindow::labels(w.health()).contains(u"all 17 records are intact"));
        QVERIFY(!MarkedWindow::labels(w.health()).contains(u"batch-length-huge"));
        test::chooseInMore(w.window(), u"All Facts"_s);
        w.idle();
        QVERIFY(MarkedWindow::labels(w.health()).contains(u"batch-length-huge"));
        test::chooseInMore(w.window(), u"All Facts"_s);

        w.chooseProblem(0);
        for (const char* const witness : {"7812.snapshot", "sequence 7,811 to 9,378", "12:13:46.908"}) {
            QVERIFY2(MarkedWindow::labels(w.health()).contains(QLatin1String(witness)), witness);
        }
    }

    void anAbsentOffsetIsExplainedInPlaceOfItsBytes()
    {
        MarkedWindow w;
        w.openPictured();
        const auto* const where = w.child<QWidget>(u"where"_s);
        w.enter(Qt::Key_G, u"8500"_s);
        const QRect list = w.records()->geometry();
        QVERIFY(where->isVisible() && where->geometry() == w.child<QWidget>(u"pane"_s)->rect());
        QVERIFY(MarkedWindow::labels(*where).contains(u"offset 8,500"));
        w.press(Qt::Key_Down);
        QVERIFY(!where->isVisible() && w.child<ui::HexView>()->isEnabled());
        QCOMPARE(w.records()->geometry(), list);
        w.enter(Qt::Key_G, u"12"_s);
        const QString answer =
            MarkedWindow::labels(*where).section(u'\n', 1, 1, QString::SectionSkipEmpty); // below the question
        QVERIFY2(answer.contains(u"retention"), qPrintable(answer));
    }

    void aDoubleClickFliesToTheFlippedByte()
    {
        MarkedWindow w;
        w.openFlipped(kSegment + u".log"_s, 42'800, 0x02);
        for (const bool isFromHealth : {true, false}) {
            w.canvas().fit();
            if (isFromHealth) {
                test::chooseInMore(w.window(), u"Show on the Timeline"_s);
            } else {
                const QPointF damage(w.canvas().scene().pixelOf(5370), w.canvas().height() / 3.0);
                QTest::mouseDClick(&w.canvas(), Qt::LeftButton, {}, damage.toPoint());
            }
            w.idle();
            const ui::TimelineScene scene = w.canvas().scene();
            const double middle = (scene.scale.left() + scene.scale.right()) / 2;
            QVERIFY(scene.level == ui::TimelineLevel::Batch && scene.brickAt(middle) != nullptr);
            const ui::BrickPlace bytes = scene.placeOf(*scene.brickAt(middle));
            QCOMPARE(bytes.posAt(middle), 42'800U);
            QVERIFY(bytes.perByte() >= ui::TimelinePainter::kHexCell);
        }
    }

    void f8FliesFromProblemToProblem()
    {
        MarkedWindow w;
        w.openPictured();
        for (const auto& [from, to] : {std::pair(11'710, 11'811), {5366, 5383}, {7812, 9378}}) {
            w.press(Qt::Key_F8);
            const ui::ValueRange shown = w.canvas().offsets();
            QVERIFY(shown.from <= from && to <= shown.to && shown.to - shown.from <= std::int64_t{5} * (to - from));
        }
    }

    void aWrongIndexEntryIsShownAmongItsBatches()
    {
        MarkedWindow w;
        w.openFlipped(kSegment + u".index"_s, 23, 0x04);
        w.press(Qt::Key_F8);
        QVERIFY(w.canvas().level() == ui::TimelineLevel::Batches && w.canvas().offsets().contains(4983));
    }

    // The third entry of the offset index is for offset 4,983, in bytes 16 to 19.
    void anEntryWithAWrongOffsetIsShownAtItsBatch()
    {
        MarkedWindow w;
        w.openFlipped(kSegment + u".index"_s, 17, 0x02);
        QCOMPARE(w.currentProblem().offsets, u"4,983"_s);
        w.press(Qt::Key_F8);
        QVERIFY(w.canvas().level() == ui::TimelineLevel::Batches && w.canvas().offsets().contains(4983));
        QVERIFY(w.child<QAbstractButton>(u"verdict.primary"_s)->text().startsWith(u"Rebuild"));
    }

    void f8LeadsFromTheOverviewToTheFault()
    {
        MarkedWindow w;
        w.open(MarkedWindow::pictured("data"));
        w.press(Qt::Key_F8);
        QTRY_VERIFY(w.workspace().page() == u"health" && w.canvas().isZoomed());
        w.idle();
        QVERIFY(w.canvas().offsets().contains(7812) && w.canvas().offsets().span() < std::int64_t{5} * 1566);
    }

    void aRenamedSegmentIsOneFaultWithOneMark()
    {
        MarkedWindow w;
        const QString dir = w.intactCopy();
        for (const QString& suffix : {u".log"_s, u".index"_s, u".timeindex"_s}) {
            QVERIFY(QFile::rename(dir + u"00000000000000010942"_s + suffix, dir + u"00000000000000011084"_s + suffix));
        }
        w.open(dir);
        w.idle();
        QCOMPARE(std::ranges::count(ui::Checks::of(w.document()).findings(), "pid-sequence-gap", &core::Finding::id),
                 0);
        QCOMPARE(std::ranges::count_if(w.canvas().data().marks,
                                       [](const ui::TimelineMark& mark) { return mark.look < ui::Look::Ok; }),
                 1);
    }

    // The last batch is at 40,167, and has the offsets 14,691 to 14,716.
    void aCutBatchIsCorruptEverywhereAndLeadsToThePlan()
    {
        MarkedWindow w;
        const QString dir = w.intactCopy();
        QVERIFY(QFile::resize(dir + u"00000000000000014044.log"_s, 40'810));
        std::ofstream(dir.toStdString() + "../replication-offset-checkpoint") << "0\n1\norders 0 14717\n";
        for (const char* const name : {"meta.properties", ".kafka_cleanshutdown"}) {
            QFile::copy(MarkedWindow::pictured("data") + u'/' + QLatin1String(name),
                        dir + u"../"_s + QLatin1String(name));
        }
        w.open(dir);
        w.idle();
        const QString title = ui::localized(ui::Checks::of(w.document()).assessment()->incidents.at(0).title);
        QVERIFY2(title.startsWith(u"26 acknowledged records") && title.contains(u"orders-0") &&
                     title.contains(u"corrupt"),
                 qPrintable(title));
        QVERIFY(MarkedWindow::labels(w.health()).contains(u"must be restored from another replica"));
        w.click(w.child<QWidget>(u"verdict.primary"_s));
        QVERIFY(w.workspace().page() == u"plan" && w.child<QWidget>(u"plan.addReplica"_s)->isVisible());
    }

    void aGapBetweenSegmentsIsSelectedInsteadOfItsNeighbour()
    {
        MarkedWindow w;
        w.open(
            QString::fromStdString(test::fixture("account/deleted-segment") + "/deleted-segment/data/codec-snappy-0"));
        w.idle();
        QCOMPARE(w.offset(), 550);
        QVERIFY(w.canvas().choice().offset == 550 && !w.canvas().choice().segment);
    }

    void theWheelKeepsHoldOfDamage()
    {
        ui::TimelineCanvas canvas(nullptr);
        canvas.resize(1366, 70);
        ui::TimelineData log;
        log.segments = {{.base = 0, .end = 10'000'000}};
        log.to = 10'000'000;
        log.harms = {{core::Harm::Corrupt, 6'543'210, 6'543'220}};
        canvas.setData(log);
        const QPointF pointer(std::round(canvas.scene().pixelOf(6'543'210)) + 3, 40);
        for (int step = 0; step < 32; ++step) {
            QWheelEvent wheel(pointer, pointer, {}, {0, 120}, {}, {}, Qt::NoScrollPhase, false);
            QCoreApplication::sendEvent(&canvas, &wheel);
        }
        QVERIFY(canvas.offsets().contains(6'543'215) && canvas.offsets().span() < 1000);
    }

    void theListTakesTheKeysOfTheTimelineAndSelectsItsRows()
    {
        MarkedWindow w;
        w.openPictured("replica");
        w.enter(Qt::Key_G, u"5000"_s);
        QVERIFY(w.records()->hasFocus());
        w.press(Qt::Key_4);
        QVERIFY(w.canvas().level() == ui::TimelineLevel::Batch && w.canvas().offsets().contains(5000));
        w.press(Qt::Key_1);
        QVERIFY(!w.canvas().isZoomed());
        w.press(Qt::Key_A, Qt::ControlModifier);
        QVERIFY(w.records()->selectionModel()->selectedRows().size() > 50);
        QVERIFY(w.workspace().selection().current().length < 100);
    }

    void aPinIsMarkedEverywhere()
    {
        MarkedWindow w;
        w.openPictured("replica");
        w.enter(Qt::Key_G, u"5000"_s);
        const QModelIndex key = w.records()->currentIndex().siblingAtColumn(ui::RecordListModel::Key);
        QVERIFY(!key.data(Qt::DecorationRole).isValid());
        w.press(Qt::Key_B, Qt::ControlModifier);
        QVERIFY(key.data(Qt::DecorationRole).isValid());
        QCOMPARE(w.canvas().pins(), std::vector<std::int64_t>{5000});
        const ui::HexMarks& marks = w.child<ui::HexView>()->marks();
        QVERIFY(marks.pinned == std::vector{marks.selected});
    }

    void recentReturnsToWhereTheUserWas()
    {
        MarkedWindow w;
        const QString logDir = MarkedWindow::pictured("replica");
        w.open(logDir);
        w.document().openPartition(u"orders-0"_s);
        w.idle();
        w.enter(Qt::Key_F, u"offset >= 4000"_s); // selects the first match
        w.enter(Qt::Key_G, u"5000"_s);
        w.canvas().showOffsets({4900, 5100});
        w.window().open(w.orders());
        w.idle();
        w.window().reopen(logDir);
        QTRY_COMPARE(w.workspace().page(), u"log"_s);
        w.idle();
        QCOMPARE(w.document().place(), u"orders-0"_s);
        QCOMPARE(w.child<QLineEdit>(u"filter"_s)->text(), u"offset >= 4000"_s);
        QCOMPARE(w.canvas().offsets(), (ui::ValueRange{4900, 5100}));
        QCOMPARE(w.offset(), 5000);
    }

    void theIndexDiagramKnowsACorruptBatchAndTakesTheTabKey()
    {
        MarkedWindow w;
        w.openFlipped(kSegment + u".log"_s, 42'800, 0x02);
        w.press(Qt::Key_3, Qt::ControlModifier);
        const auto* const diagram = w.child<ui::IndexDiagram>();
        QVERIFY(ui::markAt(diagram->content().marks, 42'572, 1085) != nullptr);
        w.canvas().setFocus();
        QStringList stops;
        while (stops.size() < 20 && !stops.contains(u"ui::RowTable"_s)) {
            QTest::keyClick(QApplication::focusWidget(), Qt::Key_Tab);
            stops << QString::fromLatin1(QApplication::focusWidget()->metaObject()->className());
        }
        QVERIFY2(stops.contains(u"ui::IndexDiagram"_s) && stops.join(u' ').contains(u"Plot"),
                 qPrintable(stops.join(u' ')));
    }

    void theOverviewShowsWhatIsAbsent()
    {
        MarkedWindow w;
        const auto tiles = [&w](const std::string& name) {
            w.open(QString::fromStdString(test::fixture("account/" + name) + "/" + name));
            const ui::TopicModel& model = w.child<ui::PartitionsView>()->topics().model();
            QStringList absent;
            for (const ui::ListedTopic* const topic : model.matches()) {
                for (const ui::ListedPartition& partition : topic->partitions) {
                    for (const ui::ReplicaCell& cell : model.cellsOf(partition)) {
                        if (cell.replica == nullptr) {
                            absent << QString::fromStdString(partition.name()) + u' ' +
                                          model.states()->brokers().at(cell.broker).name;
                        }
                    }
                }
            }
            return absent;
        };
        // These had no other replica.
        QCOMPARE(tiles("jbod-first-disk-replaced").filter(u"solo"_s),
                 (QStringList{u"solo-0 Broker 1"_s, u"solo-1 Broker 1"_s}));
        QCOMPARE(tiles("disk-replaced-named-dirs").filter(u"Broker 2"_s).size(), 11);
    }

    void anIndexOnItsOwnShowsItsEntries()
    {
        MarkedWindow w;
        const QString alone = w.demo() + u"-index/"_s + kSegment + u".index"_s;
        QVERIFY(QDir().mkpath(QFileInfo(alone).path()));
        QVERIFY(QFile::copy(MarkedWindow::pictured("replica") + u"/orders-0/"_s + kSegment + u".index"_s, alone));
        w.open(alone);
        w.idle();
        const QAbstractItemModel* const entries = w.child<ui::RowTable>(u"indexes.entries"_s)->model();
        QCOMPARE(entries->rowCount(), QFileInfo(alone).size() / 8);
        QCOMPARE(entries->index(2, 3).data().toString(), u"16,444"_s);
    }

    void noQuickRebuildErasesTheProofOfALoss()
    {
        MarkedWindow w;
        const std::string copy = w.demo().toStdString() + "-cut";
        test::copyTree(MarkedWindow::pictured("replica").toStdString(), copy);
        const QString dir = QString::fromStdString(copy) + u"/orders-0/"_s;
        QVERIFY(QFile::resize(dir + kSegment + u".log"_s, 42'572)); // at the start of a batch
        w.open(dir);
        w.idle();
        int indexes = 0;
        for (const core::Finding& finding : ui::Checks::of(w.document()).findings()) {
            if (finding.file.ends_with("index") && core::isProblem(finding)) {
                QVERIFY2(!w.child<ui::QuickRebuild>()->allows(finding), finding.id.c_str());
                ++indexes;
            }
        }
        QVERIFY(indexes >= 2);
    }

    void aRebuildIsOfferedBesideDamageInAnotherSegment()
    {
        MarkedWindow w;
        const std::string copy = w.demo().toStdString() + "-three";
        test::copyTree(test::fixture("account/three-faults") + "/three-faults/data", copy);
        w.open(QString::fromStdString(copy + "/codec-snappy-0"));
        w.idle();
        w.chooseProblem(2);
        w.workspace().showPage(u"indexes"_s);
        w.idle();
        w.click(w.child<QWidget>(u"indexes.rebuild"_s));
        QTRY_VERIFY(w.document().hasWritten());
        w.idle();
        QCOMPARE(w.health().problems().rows().size(), 2U);
    }
};

QTEST_MAIN(TestMarks)
#include "tst_marks.moc"
