#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QLineEdit>
#include <QPushButton>
#include <QScopeGuard>
#include <QScrollArea>
#include <QScrollBar>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include "core/diagnosis/catalogue/check_row.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/shown_window.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/opened_partition.h"
#include "tests/ui/window/painted_text.h"
#include "ui/chart/density_plot.h"
#include "ui/chart/gap_plot.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/document/selected_unit.h"
#include "ui/indexes/index_diagram.h"
#include "ui/indexes/index_health_panel.h"
#include "ui/indexes/index_lookup.h"
#include "ui/indexes/indexes_table.h"
#include "ui/indexes/indexes_view.h"
#include "ui/records/record_table.h"
#include "ui/timeline/crosshair_overlay.h"
#include "ui/widgets/answer_line.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/row_table.h"
#include "ui/window/screenshot.h"

using namespace Qt::StringLiterals;
using core::IndexFile;
using test::ByteVector;
using test::FileMap;
using test::patch32;
using test::patch64;

#define VERIFY_SAYS(text, part) QVERIFY2((text).contains(QStringLiteral(part)), qPrintable(text))

namespace {

constexpr std::int64_t kSecond = 1209; // base offsets
constexpr std::int64_t kThird = 2418;
constexpr std::int64_t kLast = 3627;
constexpr std::int64_t kFirstTime = 1'700'000'000'000;

/// Three segments of 400 batches with 3 records and then three aborted transactions, and a short active one. Every
/// third batch has an entry: entry N of a segment has the relative offset 9 N + 11.
test::PartitionBuilder orders()
{
    test::PartitionBuilder made;
    for (std::int64_t number = 0; number < 4; ++number) {
        test::SegmentBuilder& segment = made.segment().timestamps(kFirstTime + number * 2'000'000, 1000);
        for (int batch = 0; batch < (number < 3 ? 400 : 30); ++batch) {
            segment.records(3, 500);
        }
        for (std::int64_t producer = 10 * number; number < 3 && producer < 10 * number + 3; ++producer) {
            segment.producer(producer, 0, true).records(2).marker(0, producer, 0);
        }
    }
    return made;
}

std::string pathOf(std::int64_t base, const char* suffix)
{
    return "orders-0/" + test::segmentName(base, suffix);
}

std::int64_t positionOf(const ByteVector& index, std::size_t slot)
{
    return core::OffsetIndexView(core::Bytes(index), {}).at(slot).position;
}

struct Damage {
    const char* finding;
    std::int64_t base;
    const char* suffix;
    std::function<void(ByteVector&)> change; // empty: the file is deleted
    const char* indexBytes = "10485760";
};

std::vector<Damage> damages()
{
    const auto put32 = [](std::size_t at, std::int64_t value) {
        return [=](ByteVector& file) { patch32(file, at, value); };
    };
    const auto put64 = [](std::size_t at, std::int64_t value) {
        return [=](ByteVector& file) { patch64(file, at, value); };
    };
    const auto last32 = [](std::size_t back, std::int64_t value) {
        return [=](ByteVector& file) { patch32(file, file.size() - back, value); };
    };
    const auto lastTime = [](std::int64_t value) {
        return [=](ByteVector& file) { patch64(file, file.size() - 12, value); };
    };
    const auto add = [](std::size_t bytes) { return [=](ByteVector& file) { file.resize(file.size() + bytes); }; };
    const auto keep = [](std::size_t bytes) { return [=](ByteVector& file) { file.resize(bytes); }; };
    const std::int64_t time = kFirstTime + 2'000'000; // of the second segment
    return {
        {"idx-missing", kSecond, ".index", {}},
        {"idx-orphan", 700, ".index", keep(8)},
        {"idx-size-not-multiple", kSecond, ".index", add(3)},
        {"idx-last-offset-below-base", kSecond, ".index", last32(8, -5)},
        {"idx-last-offset-not-above-base", kSecond, ".index", last32(8, 0)},
        {"idx-zero-tail-active", kLast, ".index", add(80)},
        {"idx-zero-tail-inactive", kSecond, ".index", add(80)},
        {"idx-all-zero", kSecond, ".index", [](ByteVector& file) { test::zeroRange(file, 0, file.size()); }},
        {"idx-offsets-not-increasing", kSecond, ".index", put32(80, 5)},
        {"idx-positions-not-increasing", kSecond, ".index", put32(84, 100)},
        {"idx-position-beyond-log", kSecond, ".index", put32(84, 50'000'000)},
        {"idx-position-not-batch-start", kSecond, ".index",
         [](ByteVector& file) { patch32(file, 84, positionOf(file, 10) + 7); }},
        {"idx-entry-skips-data", kSecond, ".index", put32(80, 97)},
        {"idx-offset-mismatch", kSecond, ".index", put32(80, 100)},
        {"idx-offset-beyond-segment", kSecond, ".index", last32(8, 5000)},
        {"idx-too-sparse", kSecond, ".index", keep(80)},
        {"idx-too-dense", kSecond, ".index",
         [](ByteVector& file) { patch32(file, 0, 5), patch32(file, 4, positionOf(file, 0) / 3); }},
        {"idx-empty-large-log", kSecond, ".index", keep(0)},
        {"idx-unindexable", kSecond, ".index", add(0), "400"},
        {"idx-active-larger-than-config", kLast, ".index", add(0), "48"},
        {"idx-full-empty-segment", kLast + 90, ".log", keep(0)},
        {"tidx-missing", kSecond, ".timeindex", {}},
        {"tidx-empty-but-timestamps", kSecond, ".timeindex", keep(0)},
        {"tidx-size-not-multiple", kSecond, ".timeindex", add(5)},
        {"tidx-zero-tail-active", kLast, ".timeindex", add(120)},
        {"tidx-zero-tail-inactive", kSecond, ".timeindex", add(120)},
        {"tidx-last-ts-below-first", kSecond, ".timeindex", lastTime(5)},
        {"tidx-ts-not-increasing", kSecond, ".timeindex", put64(120, time)},
        {"tidx-offset-decreasing", kSecond, ".timeindex", put32(128, 2)},
        {"tidx-offset-below-base", kSecond, ".timeindex", put32(128, -3)},
        {"tidx-offset-not-in-log", kSecond, ".timeindex", last32(4, 5000)},
        {"tidx-timestamp-mismatch", kSecond, ".timeindex", put64(120, time + 96'000)},
        {"tidx-last-too-low", kSecond, ".timeindex", keep(120)},
        {"tidx-last-too-high", kSecond, ".timeindex", lastTime(time + 900'000'000)},
        {"xidx-size-not-multiple", kSecond, ".txnindex", add(5)},
        {"xidx-bad-version", kSecond, ".txnindex", [](ByteVector& file) { test::patch16(file, 34, 7); }},
        {"xidx-last-below-base", kSecond, ".txnindex", put64(18, 3)},
        {"xidx-last-not-increasing", kSecond, ".txnindex",
         [](ByteVector& file) { std::copy_n(file.begin(), 34, file.begin() + 68); }},
        {"xidx-range-inverted", kSecond, ".txnindex", put64(10, kThird + 50)},
        {"xidx-no-marker", kSecond, ".txnindex", put64(2, 999)},
        {"xidx-missing-entry", kSecond, ".txnindex", keep(68)},
        {"xidx-lso-wrong", kSecond, ".txnindex", put64(26, kThird + 50)},
        {"xidx-beyond-log", kSecond, ".txnindex", put64(68 + 18, kThird + 50)},
        {"xidx-empty-file", kLast, ".txnindex", keep(0)},
    };
}

/// Entry 10 of the second segment points 7 bytes into its batch, all entries of the third point 1 byte into
/// theirs, and the first segment's is cut off after 10 entries.
FileMap damagedOrders()
{
    FileMap files = orders().files();
    ByteVector& second = files.at(pathOf(kSecond, ".index"));
    patch32(second, 84, positionOf(second, 10) + 7);
    ByteVector& third = files.at(pathOf(kThird, ".index"));
    for (std::size_t slot = 0; slot < third.size() / 8; ++slot) {
        patch32(third, slot * 8 + 4, positionOf(third, slot) + 1);
    }
    files.at(pathOf(0, ".index")).resize(80);
    return files;
}

struct Folder {
    explicit Folder(const FileMap& files) { test::writeFiles(logDir, files); }

    QTemporaryDir temporary;
    std::string logDir = temporary.path().toStdString() + "/logs";
};

/// A window on the Indexes page.
class Page : public test::ShownWindow {
public:
    explicit Page(const std::string& partition, const std::string& backups = {})
        : ShownWindow(partition, backups)
    {
        settle();
        press(window.get(), Qt::Key_3, Qt::ControlModifier);
    }
    explicit Page(const Folder& folder)
        : Page(folder.logDir + "/orders-0", folder.logDir + "-backups")
    {
    }

    void settle() const
    {
        for (int round = 0; round < 2; ++round) { // painting asks for the rows of the table
            window->grab();
            QTRY_VERIFY_WITH_TIMEOUT(isReady(), 60'000);
        }
    }
    template <class T>
    T* child(const char* name = nullptr) const
    {
        return workspace().view(u"indexes"_s)->findChild<T*>(QString::fromLatin1(name));
    }
    void press(QWidget* widget, Qt::Key key, Qt::KeyboardModifiers modifiers = {}) const
    {
        QTest::keyClick(widget, key, modifiers);
        settle();
    }
    void click(QWidget* widget, const QPointF& point = {}) const
    {
        QTest::mouseClick(widget, Qt::LeftButton, {}, point.toPoint());
        settle();
    }
    void click(const char* button) const { click(child<QAbstractButton>(button)); }
    void lookUp(const QString& text) const
    {
        press(window.get(), Qt::Key_G, Qt::ControlModifier | Qt::ShiftModifier);
        QTest::keyClicks(QApplication::focusWidget(), text);
        press(QApplication::focusWidget(), Qt::Key_Return);
    }

    ui::DensityPlot* plot() const { return child<ui::DensityPlot>(); }
    ui::IndexDiagram* diagram() const { return child<ui::IndexDiagram>(); }
    ui::RowTable* entries() const { return child<ui::RowTable>("indexes.entries"); }
    ui::RowTable* health() const { return child<ui::RowTable>("indexes.health"); }
    QString effect() const { return child<ui::AnswerLine>()->sentence(); }
    const ui::Selection& selected() const { return workspace().selection().current(); }
    /// "segment file slot"
    QString shown() const
    {
        const ui::IndexDiagram::Content& content = diagram()->content();
        return u"%1 %2 %3"_s.arg(content.segment->base.value)
            .arg(QLatin1String(core::suffixOf(content.scene.file)),
                 content.scene.slot ? QString::number(*content.scene.slot) : u"-"_s);
    }
};

QString lastCell(const QAbstractItemModel& model, int row)
{
    const QModelIndex cell = model.index(row, model.columnCount() - 1);
    return cell.data().toString() + u'|' + cell.data(ui::RemarkDelegate::kRemarkRole).toString();
}

bool hasColour(const QImage& image, const QColor& colour)
{
    for (int y = 0; y < image.height(); ++y) {
        for (int x = 0; x < image.width(); ++x) {
            if (image.pixelColor(x, y) == colour) {
                return true;
            }
        }
    }
    return false;
}

} // namespace

class TestIndexesView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale::c()); }
    void cleanupTestCase() { QLocale::setDefault(QLocale::system()); }

    void everyIndexFindingHasADamage()
    {
        const std::vector<Damage> all = damages();
        const core::FindingSet ofIndexes{core::Trait::OffsetIndex | core::Trait::TimeIndex | core::Trait::TxnIndex};
        for (const core::CheckInfo& check : core::allChecks()) {
            QVERIFY2(!core::isAmong(check.id, ofIndexes) ||
                         std::ranges::count(all, std::string_view(check.id), &Damage::finding) == 1,
                     check.id);
        }
    }

    void everyIndexFindingIsMarked_data()
    {
        QTest::addColumn<std::size_t>("number");
        std::size_t number = 0;
        for (const Damage& damage : damages()) {
            QTest::newRow(damage.finding) << number++;
        }
    }

    void everyIndexFindingIsMarked()
    {
        QFETCH(std::size_t, number);
        static const FileMap intact = orders().files();
        const Damage damage = damages().at(number);
        FileMap files = intact;
        if (!damage.change) {
            files.erase(pathOf(damage.base, damage.suffix));
        } else {
            damage.change(files[pathOf(damage.base, damage.suffix)]);
        }
        if (damage.suffix == std::string_view(".log")) {
            files[pathOf(damage.base, ".index")] = files[pathOf(damage.base, ".timeindex")] = {};
        }
        test::OpenedPartition opened(files, "orders-0");
        opened.document.setGivenSettings(test::optionsWith({{"segment.index.bytes", damage.indexBytes}}).settings);
        ui::IndexesView view(opened.context, nullptr);
        view.resize(1366, 620);
        view.show();
        QVERIFY(opened.wait());
        QTRY_VERIFY(view.isLoaded() && ui::Jobs::of(opened.document).titled().empty());
        const auto finding = std::ranges::find_if(ui::Checks::of(opened.document).findings(), [&damage](const core::Finding& each) {
            return each.id == damage.finding && each.segment == core::Offset{damage.base};
        });
        QVERIFY(finding != ui::Checks::of(opened.document).findings().end());
        const IndexFile file = core::indexFileOf(finding->file).value();
        const QColor ink = ui::Tints::current().foreground(ui::lookOf(finding->severity));

        auto* const table = view.findChild<ui::RowTable*>(u"indexes.health"_s);
        const QModelIndex segment =
            table->model()
                ->match(table->model()->index(0, 0), Qt::DisplayRole, QString::number(damage.base), 1, Qt::MatchExactly)
                .value(0);
        const QModelIndex cell = segment.siblingAtColumn(ui::IndexHealthModel::kFirstFile + static_cast<int>(file));
        QVERIFY(!segment.siblingAtColumn(ui::IndexHealthModel::kState).data().toString().isEmpty());
        if (finding->harmless) {
            QCOMPARE(cell.data(Qt::AccessibleDescriptionRole).toString(), u"Normal"_s);
            return;
        }
        QVERIFY(hasColour(table->viewport()->grab(table->visualRect(cell)).toImage(), ink));
        auto* const plot = view.findChild<ui::DensityPlot*>();
        const core::IndexPicture& picture = plot->picture();
        const auto row = static_cast<std::size_t>(segment.row());
        const auto pin =
            std::ranges::find_if(picture.pins, [&](const auto& each) { return each.row == row && each.file == file; });
        if (pin != picture.pins.end()) {
            QVERIFY(hasColour(plot->grab(plot->placeOf(*pin).toRect()).toImage(), ink));
        } else {
            QVERIFY(std::ranges::any_of(picture.boxes,
                                        [&](const auto& box) { return box.row == row && box.file == file; }));
            QVERIFY(hasColour(plot->grab(plot->laneOf(file).toRect()).toImage(), ink));
        }

        QTest::mouseClick(table->viewport(), Qt::LeftButton, {}, table->visualRect(cell).center());
        QTRY_VERIFY(view.isLoaded());
        auto* const effect = view.findChild<ui::AnswerLine*>();
        QVERIFY2(hasColour(effect->grab().toImage(), ink), qPrintable(effect->sentence()));
    }

    void healthyIndexesHaveNoMark()
    {
        const Page page(test::fixture("partitions/transactions") + "/data/txn-0");
        QVERIFY(page.plot()->picture().pins.empty() && page.plot()->picture().boxes.empty());
        QVERIFY(!page.plot()->picture().isEstimated && page.plot()->picture().of(IndexFile::OffsetIndex).wrong.empty());
        VERIFY_SAYS(page.plot()->summary(), "Offset index: As expected.");
        VERIFY_SAYS(page.plot()->summary(), "Time index: As expected.");
        VERIFY_SAYS(page.health()->parentWidget()->findChild<ui::ElidedLabel*>(u"section.remark"_s)->text(), "are valid");
        QVERIFY(!page.child<QPushButton>("indexes.rebuild")->isVisible());
        const QAbstractItemModelTester health(page.health()->model());
        const QAbstractItemModelTester entries(page.entries()->model());
        page.click(page.health()->viewport(), page.health()->visualRect(page.health()->model()->index(0, 3)).center());
        QCOMPARE(page.shown(), u"0 .txnindex 0"_s);
        QCOMPARE(lastCell(*page.entries()->model(), 0), u"ABORT marker of producer 0|"_s); // by kafka-dump-log
        VERIFY_SAYS(page.effect(), "producer 0 at offsets 0 to 40");
    }

    void nothingIsValidBeforeItWasChecked()
    {
        ui::IndexHealthModel model;
        core::IndexHealth health{{core::SegmentIndexHealth{}}};
        health.segments[0].files[0].exists = true;
        model.setHealth(std::make_shared<const core::IndexHealth>(health), false);
        QCOMPARE(model.index(0, 1).data().toString(), u"0 ?"_s);
        QVERIFY(!model.index(0, 1).data(ui::RemarkDelegate::kGlyphRole).isValid());
    }

    void entriesAreShownAgainstTheLog()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        const std::uint64_t position = 33 * test::SegmentBuilder().records(3, 500).log().size();
        QCOMPARE(page.shown(), u"1209 .index 10"_s);
        page.click("indexes.foldEntries");
        QCOMPARE(lastCell(*page.entries()->model(), 9), u"start of batch 1299 to 1301|"_s);
        QCOMPARE(lastCell(*page.entries()->model(), 10),
                 u"byte 7 of batch 1308 to 1310|should be position %1"_s.arg(position));
        VERIFY_SAYS(page.effect(), "A fetch of offsets 1310 to 1318 fails.");
        QCOMPARE(lastCell(*page.health()->model(), 0).section(u'|', 0, 0), u"Cut off"_s);
        QCOMPARE(lastCell(*page.health()->model(), 2), u"All 133 entries wrong|points inside a batch"_s);

        test::chooseInMore(*page.window, u"Show the Entry's Bytes"_s);
        page.settle();
        QCOMPARE(std::tuple(page.selected().file, page.selected().pos, page.selected().length),
                 std::tuple(u"00000000000000001209.index"_s, 80U, 8U));
        page.press(page.entries(), Qt::Key_Down);
        QCOMPARE(page.selected().pos, 88U);
        page.press(page.diagram(), Qt::Key_Left);
        QCOMPARE(page.entries()->currentIndex().row(), 10);
        test::chooseInMore(*page.window, u"Show the Entry's Batch"_s);
        page.settle();
        QCOMPARE(page.workspace().page(), u"log"_s);
        QCOMPARE(std::pair(page.selected().file, page.selected().pos),
                 std::pair(u"00000000000000001209.log"_s, position));

        page.press(page.window.get(), Qt::Key_3, Qt::ControlModifier);
        const ui::IndexDiagram::Layout layout = page.diagram()->arranged();
        const std::size_t first = page.diagram()->content().scene.rows.at(layout.entries.front().number).slot;
        page.click(page.diagram(), layout.entries.front().box.center());
        QCOMPARE(page.selected().pos, first * 8);
        const ui::IndexDiagram::Cell cell = page.diagram()->arranged().cells.at(1);
        page.click(page.diagram(), cell.box.center());
        QCOMPARE(page.selected().offset, cell.batch->baseOffset);
    }

    void entriesPastTheListedPlacesAreMarkedToo()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        page.press(page.entries(), Qt::Key_E);
        QCOMPARE(page.shown(), u"2418 .index 0"_s);
        page.press(page.entries(), Qt::Key_End, Qt::ControlModifier);
        QCOMPARE(page.shown(), u"2418 .index 132"_s);
        QCOMPARE(page.entries()->model()->index(132, 0).data(ui::RemarkDelegate::kGlyphRole),
                 static_cast<int>(ui::Look::Wrong));
        QVERIFY(test::entryOfMore(*page.window, u"Next Index Problem"_s) == nullptr);
        test::chooseInMore(*page.window, u"Previous Index Problem"_s);
        page.settle();
        test::chooseInMore(*page.window, u"Previous Index Problem"_s);
        page.settle();
        QCOMPARE(page.shown(), u"0 .index 9"_s);
        VERIFY_SAYS(page.effect(), "A fetch of offsets 92 to 1208 scans up to");
    }

    void chartZoomsWithTheTimeline()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        const ui::SelectionModel& selection = page.workspace().selection();
        const auto pinOf = [&page](std::size_t row) {
            return *std::ranges::find(page.plot()->picture().pins, row, &core::IndexPicture::Pin::row);
        };
        const double left = page.plot()->mapTo(page.window.get(), QPoint()).x();
        for (int step = 0; step < 6; ++step) {
            QVERIFY(std::abs(pinOf(1).x + left - selection.sight().pixelOf(1310)) < 1);
            page.press(page.plot(), Qt::Key_Plus);
        }
        QVERIFY(selection.sight().to - selection.sight().from < 200);
        const core::IndexPicture::Bar wrong = page.plot()->picture().of(IndexFile::OffsetIndex).wrong.at(0);
        QCOMPARE(wrong.offset, 1310);
        page.click(page.plot()->viewport(),
                   {wrong.right + 20, page.plot()->laneOf(IndexFile::OffsetIndex).bottom() - 2});
        QCOMPARE(page.shown(), u"1209 .index 11"_s);
        page.press(page.plot(), Qt::Key_0);
        page.click(page.plot()->viewport(), page.plot()->placeOf(pinOf(2)).center());
        QCOMPARE(page.shown(), u"2418 .index 0"_s);

        page.press(page.plot(), Qt::Key_C, Qt::ControlModifier);
        VERIFY_SAYS(QApplication::clipboard()->text(), "Cut off; 1 wrong entry");
        QVERIFY(!QApplication::clipboard()->image().isNull());
    }

    void aClickOnTheChartSelectsTheSameOffsetEverywhere()
    {
        const Folder folder(orders().files());
        const Page page(folder);
        ui::SelectionModel& selection = page.workspace().selection();
        const ui::SelectedUnit& fields = ui::SelectedUnit::of(page.workspace().document(), selection);
        for (const auto& [file, offset] :
             {std::pair(IndexFile::OffsetIndex, kSecond + 911), {IndexFile::TimeIndex, kThird + 461}}) {
            const double x =
                selection.sight().pixelOf(offset + 4) - page.plot()->mapTo(page.window.get(), QPoint()).x();
            page.click(page.plot()->viewport(), {x, page.plot()->laneOf(file).center().y()});
            QCOMPARE(core::indexFileOf(page.selected().file.toStdString()), file);
            QCOMPARE(page.selected().offset, core::Offset{offset});

            page.press(page.window.get(), Qt::Key_2, Qt::ControlModifier);
            const auto* const records = page.window->findChild<ui::RecordTable*>();
            QTRY_COMPARE(records->currentIndex().siblingAtColumn(ui::RecordListModel::LogOffset).data().toString(),
                         QString::number(offset));
            QVERIFY(fields.unit().file->isLog());
            QCOMPARE(fields.unit().place.offset, core::Offset{offset});

            page.press(page.window.get(), Qt::Key_3, Qt::ControlModifier);
            QCOMPARE(page.diagram()->content().scene.focused()->offset, core::Offset{offset});
        }
    }

    void theCrosshairSnapsToTheEntryThatAClickSelects()
    {
        const Folder folder(orders().files());
        const Page page(folder);
        emit page.workspace().selection().sightRequested(kSecond + 700, kSecond + 1100);
        page.settle();
        const auto xOf = [&page](std::int64_t offset) {
            return page.workspace().selection().sight().pixelOf(offset) -
                   page.plot()->mapTo(page.window.get(), QPoint()).x();
        };
        const QPoint before(qRound(xOf(kSecond + 909)), qRound(page.plot()->laneOf({}).center().y()));
        QMouseEvent move(QEvent::MouseMove, before, before, Qt::NoButton, Qt::NoButton, {});
        QCoreApplication::sendEvent(page.plot()->viewport(), &move);
        QTRY_COMPARE(page.plot()->crosshair(), std::optional(xOf(kSecond + 911)));

        const auto* const onTimeline = page.window->findChild<ui::CrosshairOverlay*>();
        QVERIFY(onTimeline->isVisible());
        VERIFY_SAYS(onTimeline->figures(), "14 Nov 23:01:51 · 1.0 records/s · 4.7 KiB to the next entry");
        page.click(page.plot()->viewport(), before);
        QCOMPARE(page.shown(), u"1209 .index 100"_s);
    }

    void onALaptopThePlotsHaveTheRoomOfTheEntries()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        page.window->resize(1366, 768);
        page.settle();
        QVERIFY(!page.entries()->isVisible());
        const core::IndexPicture& picture = page.plot()->picture();
        for (const core::IndexFile file : core::kSparseIndexes) {
            QVERIFY(page.plot()->laneOf(file).height() >= 90);
            QVERIFY(picture.heightOf(picture.of(file).expected.at(0)) > 0.7);
        }

        const QScrollBar* const bar = page.child<QScrollArea>("indexes.file")->verticalScrollBar();
        QCOMPARE(bar->maximum(), 0);
        page.lookUp(u"1314"_s);
        QCOMPARE(bar->maximum(), 0);
    }

    void longOffsetsFitASmallScreenAndShowInFull()
    {
        test::PartitionBuilder made;
        test::SegmentBuilder& segment = made.segment(4'819'869'000);
        for (int batch = 0; batch < 60; ++batch) {
            segment.records(3, 500);
        }
        const Folder folder(made.files());
        const Page page(folder);
        page.window->resize(1366, 768);
        page.settle();
        page.click("indexes.foldEntries");
        QVERIFY(page.entries()->viewport()->visibleRegion().boundingRect().height() >= 4 * page.entries()->rowHeight(0));
        QCOMPARE(page.health()->model()->index(0, ui::IndexHealthModel::kFirstFile).data(), u"19"_s);

        page.entries()->selectRow(0);
        page.settle();
        const ui::IndexDiagram::Chip chip = page.diagram()->arranged().entries.at(0);
        QCOMPARE(chip.text, u"…869011"_s);
        VERIFY_SAYS(test::toolTipAt(*page.diagram(), chip.box.center().toPoint()), "4819869011");
        VERIFY_SAYS(lastCell(*page.entries()->model(), 0), "to 4819869011");
    }

    void distantCorruptionIsNotDrawnBesideABatch()
    {
        FileMap files = orders().files();
        test::zeroRange(files.at(pathOf(0, ".log")), 500'000, 8192);
        const Folder folder(files);
        const Page page(folder);
        const QColor ink = ui::Tints::current().foreground(ui::lookOf(core::Harm::Corrupt));
        const auto showsCorruptionAt = [&](std::int64_t offset) {
            page.workspace().selection().select({.offset = core::Offset{offset}});
            page.settle();
            return hasColour(page.diagram()->grab().toImage(), ink);
        };
        QVERIFY(!showsCorruptionAt(50));
        QVERIFY(showsCorruptionAt(504'000 / std::ssize(test::SegmentBuilder().records(3, 500).log()) * 3));
    }

    void aCutOffIndexIsComparedWithARebuiltOne()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        const auto gap = 3 * std::ssize(test::SegmentBuilder().records(3, 500).log());
        QCOMPARE(lastCell(*page.health()->model(), 0), u"Cut off|10 of 133 entries"_s);
        const core::IndexPicture::Box box = page.plot()->picture().boxes.at(0);
        const QString tip = page.plot()->tipAt({box.left + 20, page.plot()->laneOf(box.file).center().y()});
        QVERIFY2(tip.contains(u"Expected: %1 entries per MiB"_s.arg(((1 << 20) + gap / 2) / gap)), qPrintable(tip));

        auto* const gaps = page.child<ui::GapPlot>();
        page.window->resize(1366, 680);
        page.settle();
        QVERIFY(!gaps->isVisible());
        page.window->resize(1440, 1300);
        page.settle();
        QVERIFY(gaps->isVisible());
        test::chooseInMore(*page.window, u"Previous Index Problem"_s);
        page.settle();
        QCOMPARE(gaps->histogram().median, gap);
        QCOMPARE(gaps->histogram().problem, core::Severity::Degraded);
        page.click(page.child<ui::ChoiceButtons>("indexes.gapUnits")->findChildren<QAbstractButton*>().back());
        QCOMPARE(gaps->histogram().median, 9);
        page.click("indexes.foldGaps");
        QVERIFY(!gaps->isVisible());
    }

    void lookupIsReplayedStepByStep()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        page.lookUp(u"1314"_s);
        QCOMPARE(page.shown(), u"1209 .index 10"_s);
        VERIFY_SAYS(page.diagram()->notes().join(u'|'), "lands inside|1314 is not reached");
        QCOMPARE(page.selected().pos, 80U);

        // Kafka's search of 133 entries compares 0, 66, 33, 16, 8, 12, 10 and 11.
        const std::vector<ui::IndexDiagram::Chip> comparisons = page.diagram()->arranged().comparisons;
        QCOMPARE(comparisons.size(), 8U);
        page.click(page.diagram(), comparisons[1].box.center());
        QCOMPARE(page.shown(), u"1209 .index 66"_s);
        VERIFY_SAYS(page.effect(), "step 2: entry 66 has 1814, which is at or above the target");
        QVERIFY(page.diagram()->notes().isEmpty());
        page.press(page.child<QLineEdit>(), Qt::Key_Down);
        QCOMPARE(page.shown(), u"1209 .index 33"_s);
        QTest::mouseClick(page.child<QToolButton>("indexes.play"), Qt::LeftButton);
        QCOMPARE(page.child<ui::IndexLookup>()->frame(), 0U);
        QTRY_VERIFY(page.child<ui::IndexLookup>()->frame() > 0);

        page.lookUp(u"1325"_s);
        VERIFY_SAYS(page.diagram()->notes().value(0), "skips 2 batch");
        QCOMPARE(page.diagram()->notes().value(1), u"1325 is here"_s);
        VERIFY_SAYS(page.effect(), "Reading the log without its indexes gives the same result");
        QCOMPARE(page.selected().offset, core::Offset{1325});
        page.lookUp(u"2409"_s);
        VERIFY_SAYS(page.effect(), "The record's transaction was aborted");
        page.lookUp(u"soon"_s);
        VERIFY_SAYS(page.effect(), "Enter an offset");
    }

    void aLookupFitsTheSmallestWindow()
    {
        const Folder folder(damagedOrders());
        const Page page(folder);
        page.window->resize(900, 520);
        page.lookUp(u"1310"_s);
        const auto* const area = page.child<QScrollArea>("indexes.file");
        QCOMPARE(area->widget()->width(), area->viewport()->width());
    }

    void largeTextKeepsEveryPartReachable()
    {
        const Folder folder(damagedOrders());
        Page page(folder);
        page.preferences.setTextPercent(200);
        QCOMPARE(ui::scaled(100), 200);
        page.window->resize(1366, 768);
        page.settle();
        page.click("indexes.foldEntries");
        const auto* const area = page.child<QScrollArea>("indexes.page");
        for (ui::RowTable* const table : {page.entries(), page.health()}) {
            area->verticalScrollBar()->setValue(table->mapTo(area->widget(), QPoint()).y());
            QVERIFY(table->viewport()->visibleRegion().boundingRect().height() >= 2 * table->rowHeight(0));
        }
        page.lookUp(u"1310"_s);
        QCOMPARE(page.child<QLineEdit>()->visibleRegion().boundingRect(), page.child<QLineEdit>()->rect());
    }

    void aStallLeadsToItsRecord()
    {
        const Folder folder(test::loadLogDir(test::fixture("indexes/kafka-3.9.0"), "leader-0"));
        const Page page(folder.logDir + "/leader-0");
        const core::IndexPicture::Stall stall = page.plot()->picture().stalls.at(0);
        page.click(page.plot()->viewport(), {(stall.left + stall.right) / 2, page.plot()->height() - 20.0});
        VERIFY_SAYS(page.effect(), "Record 13003 has the timestamp 2027-01-01 18:25:21.388");
        QCOMPARE(page.selected().offset, core::Offset{13003});

        page.lookUp(u"18:10:00"_s);
        VERIFY_SAYS(page.effect(), "finds offset 13003");
        VERIFY_SAYS(page.effect(), "18:25:21.388, ahead of later records");
        page.lookUp(u"17:50"_s);
        VERIFY_SAYS(page.effect(), "is dated 2027-01-01 17:50:00.388.");
    }

    void noIndexedBatchIsDrawnWithoutItsEntry()
    {
        test::PartitionBuilder made;
        test::SegmentBuilder& segment = made.segment();
        for (int batch = 0; batch < 400; ++batch) {
            segment.records(3, 1500); // above the interval, so all but the first have an entry
        }
        const Folder folder(made.files());
        const Page page(folder);
        for (const QString& offset : {u"5"_s, u"1100"_s}) {
            page.lookUp(offset);
            const ui::IndexDiagram::Layout layout = page.diagram()->arranged();
            const auto batches =
                std::ranges::count_if(layout.cells, [](const auto& cell) { return cell.batch.has_value(); });
            QCOMPARE(batches, std::ssize(layout.entries));
        }
    }

    void aHugeGapLeavesRoomForTheSegments()
    {
        test::PartitionBuilder made;
        made.segment(0).records(3, 500).records(3, 500);
        made.segment(2'000'000'000).records(3, 500).records(3, 500);

        // Compaction may explain a gap inside a segment of a lone partition. A loss would keep the offset axis.
        FileMap files = made.files();
        ByteVector& log = files.at(pathOf(0, ".log"));
        patch64(log, core::batchAt(core::Bytes(log), 0)->end(), 1'999'999'997);
        patch32(files.at(pathOf(0, ".timeindex")), 8, 1'999'999'999);
        std::erase_if(files, [](const auto& file) { return !file.first.starts_with("orders-0/"); });
        const Folder folder(files);
        const Page page(folder);
        const ui::TimelineSight sight = page.workspace().selection().sight();
        QVERIFY(sight.right - sight.pixelOf(2'000'000'000) > (sight.right - sight.left) / 3);
    }

    void aJumpInTheOffsetsLeavesRoomForTheSegments()
    {
        constexpr std::int64_t kAfterJump = (std::int64_t{1} << 31) + 6;
        test::PartitionBuilder made;
        made.segment(0).records(3, 500).records(3, 500);
        made.segment(kAfterJump).records(3, 500).records(3, 500);

        FileMap files = made.files();
        std::erase_if(files, [](const auto& file) { return !file.first.starts_with("orders-0/"); });
        const Folder folder(files);
        const Page page(folder);
        const ui::TimelineSight sight = page.workspace().selection().sight();
        QVERIFY(sight.right - sight.pixelOf(kAfterJump) > (sight.right - sight.left) / 3);
    }

    void lookupOfATimeGoesThroughBothIndexes()
    {
        const test::PartitionCopy copy;
        ByteVector log = copy.read("00000000000000000000.log");
        test::flipBit(log, 17); // the stored CRC
        copy.write("00000000000000000000.log", log);
        const Page page(copy.dir);
        page.lookUp(u"2023-11-14 22:16:15"_s); // a record every 250 ms from 22:13:20
        VERIFY_SAYS(page.effect(), "finds offset 700 in segment 377");
        QCOMPARE(page.diagram()->content().scene.focused()->position, 117'951);
        while (page.diagram()->content().scene.file != IndexFile::TimeIndex && page.diagram()->content().frame > 0) {
            page.press(page.child<QLineEdit>(), Qt::Key_Up);
        }
        VERIFY_SAYS(page.effect(), "timestamp 2023-11-14 22:16:09.250, offset 677");
        page.lookUp(u"0"_s);
        QVERIFY(hasColour(page.child<ui::AnswerLine>()->grab().toImage(),
                          ui::Tints::current().foreground(ui::Look::Wrong)) ||
                page.effect().contains(u"corrupt"));
    }

    void oldViewIdLooksUpTheSelectedOffset()
    {
        const Folder folder(damagedOrders());
        const test::ShownWindow shown(folder.logDir + "/orders-0");
        ui::ScreenshotRequest request;
        request.file = folder.temporary.filePath(u"lookup.png"_s);
        request.view = u"lookup"_s;
        request.select = ui::GoTarget{ui::GoTarget::Kind::Offset, 1000};
        const ui::Screenshot screenshot(request, *shown.window);
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(request.file), 60'000);
        VERIFY_SAYS(shown.workspace().view(u"indexes"_s)->findChild<ui::AnswerLine*>()->sentence(),
                    "finds offset 1000 in segment 0");
    }

    void oneButtonRebuildsAndUndoes()
    {
        FileMap files = damagedOrders();
        files.erase(pathOf(kLast, ".timeindex"));
        files.at(pathOf(kThird, ".txnindex")).resize(68);
        const Folder folder(files);
        const Page page(folder);
        const auto isOnDisk = [&folder](const FileMap& expected) {
            return std::ranges::all_of(expected, [&folder](const auto& file) {
                return !file.first.ends_with("index") ||
                       test::readFile(folder.logDir + "/" + file.first) == file.second;
            });
        };
        const auto marks = [&page] {
            std::set<ui::DensityPlot::Chosen> marked; // a narrow box also has a pin
            const auto add = [&marked](const auto& mark) { marked.emplace(mark.row, mark.file); };
            std::ranges::for_each(page.plot()->picture().pins, add);
            std::ranges::for_each(page.plot()->picture().boxes, add);
            return marked.size();
        };
        const QList<QPushButton*> buttons = page.window->findChildren<QPushButton*>();
        QCOMPARE(
            std::ranges::count_if(
                buttons, [](const QPushButton* each) { return each->isVisible() && each->text().contains(u"ebuild"); }),
            1);
        auto* const button = page.child<QPushButton>("indexes.rebuild");
        VERIFY_SAYS(button->text(), "Rebuild 5 index");
        QCOMPARE(marks(), 5U);
        page.lookUp(u"1314"_s);

        const QRect pressed(button->mapToGlobal(QPoint()), button->size());
        page.click(button);
        QVERIFY(isOnDisk(orders().files()));
        QCOMPARE(marks(), 0U);
        QCOMPARE(page.diagram()->notes().value(1), u"1314 is here"_s);

        // The second click of a double click does nothing, wherever in the button it falls.
        auto* const undo = page.child<QAbstractButton>("indexes.undo");
        QVERIFY(undo->isVisible() && !undo->hasFocus());
        QVERIFY(!pressed.intersects(QRect(undo->mapToGlobal(QPoint()), undo->size())));
        page.click(button);
        QVERIFY(isOnDisk(orders().files()));

        page.press(page.entries(), Qt::Key_Down); // ends the lookup
        page.press(undo, Qt::Key_Space);
        QCOMPARE(page.shown(), u"1209 .index 11"_s);
        QVERIFY(isOnDisk(files));
        QCOMPARE(marks(), 5U);
        test::chooseInMore(*page.window, u"Plan Repair"_s);
        page.settle();
        QCOMPARE(page.workspace().page(), u"plan"_s);
    }

    void anIndexThatProvesALossIsNotRebuiltUnseen()
    {
        FileMap files = orders().files();
        files.at(pathOf(kSecond, ".log")).resize(100'000);
        const Folder folder(files);
        const Page page(folder);
        QVERIFY(!page.child<QPushButton>("indexes.rebuild")->isVisible());
        QCOMPARE(page.window->verdictBar()->primaryButton()->text(), u"Plan repair…"_s);
    }

    void aNoteOnHealthAsksForNoRepair()
    {
        FileMap files = orders().files();
        files[pathOf(700, ".index")].resize(8);
        const Folder folder(files);
        const Page page(folder);
        page.press(page.window.get(), Qt::Key_1, Qt::ControlModifier);
        for (const QPushButton* const button : page.window->findChildren<QPushButton*>()) {
            QVERIFY2(!button->isVisible() || !button->property("primary").toBool(), qPrintable(button->text()));
        }
    }

    void manySegmentsOpenOnTheFaultyIndex()
    {
        test::PartitionBuilder made;
        for (int segment = 0; segment < 500; ++segment) {
            made.segment().records(5, 1000).records(5, 1000);
        }
        FileMap files = made.files();
        files.erase(pathOf(1200, ".index"));
        test::flipBit(files.at(pathOf(3000, ".log")), 200);
        const Folder folder(files);
        const Page page(folder);
        QCOMPARE(page.shown(), u"1200 .index -"_s);
        QCOMPARE(page.health()->model()->index(0, 0).data(), u"1200"_s);
        QCOMPARE(lastCell(*page.health()->model(), 1), u"Corrupt log|see Health"_s);
        QCOMPARE(page.plot()->picture().pins.size(), 1U);
    }

    void hostileEntriesAreDrawn()
    {
        FileMap files = orders().files();
        for (const char* const suffix : {".index", ".timeindex", ".txnindex"}) {
            files.at(pathOf(kSecond, suffix)) = test::garbage(5000);
        }
        const Folder folder(files);
        const Page page(folder);
        for (int column = 1; column <= 3; ++column) {
            page.click(page.health()->viewport(),
                       page.health()->visualRect(page.health()->model()->index(1, column)).center());
            page.press(page.entries(), Qt::Key_PageDown);
            QVERIFY(!page.effect().isEmpty());
        }
        page.lookUp(u"1500"_s);
        QCOMPARE(page.plot()->picture().pins.size(), 3U);
    }
};

QTEST_MAIN(TestIndexesView)
#include "tst_indexes_view.moc"
