// A page that the disk fails to read is shown as unreadable on every page of the window, and nothing offers to write.

#include <QClipboard>
#include <QPushButton>

#include "tests/support/failing_pages.h"
#include "tests/ui/explorer.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/hex_copy.h"
#include "ui/bytes/hex_view.h"
#include "ui/timeline/timeline_canvas.h"

using namespace Qt::StringLiterals;

class TestUnreadableBytes : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyViewNamesThem_data()
    {
        QTest::addColumn<std::uint64_t>("pages");
        QTest::newRow("read") << std::uint64_t{4};
        QTest::newRow("mapped") << std::uint64_t{40};
    }

    void everyViewNamesThem()
    {
        QFETCH(std::uint64_t, pages);
        const std::uint64_t page = core::systemPageBytes();
        test::Explorer e;
        test::SegmentBuilder segment(10);
        const std::uint64_t batchBytes = segment.batch(test::Explorer::batch(1)).log().size();
        while (segment.log().size() < pages * page) {
            segment.batch(test::Explorer::batch(1));
        }
        e.write(segment);
        const auto first = static_cast<std::int64_t>(10 + page / batchBytes);
        const auto last = static_cast<std::int64_t>(10 + (2 * page - 1) / batchBytes);
        const test::FailingPages failing(e.logPath(10).toStdString(), {1});
        const auto closeFirst = qScopeGuard([&e] { e.program().shutDown(); });
        e.press(Qt::Key_F5);

        const std::vector<core::HarmedRange> harms = e.child<ui::TimelineCanvas>()->data().harms;
        const auto mark = std::ranges::find(harms, core::Harm::Unreadable, &core::HarmedRange::harm);
        QVERIFY(mark != harms.end() && mark->from == first && mark->to == last + 1);
        QCOMPARE(std::ranges::count(harms, core::Harm::Corrupt, &core::HarmedRange::harm), 0);

        const QString file = QFileInfo(e.logPath(10)).fileName();
        e.workspace().selection().select({.dir = u"t-0"_s, .file = file, .pos = page, .length = 8});
        e.workspace().pages().show(u"bytes"_s);
        e.idle();
        const QString offsets = test::cells(e.records(), ui::RecordListModel::LogOffset);
        QVERIFY2(offsets.contains(u"%1 %2 – %3 %4"_s.arg(first - 1).arg(first).arg(last).arg(last + 1)),
                 qPrintable(offsets));
        QVERIFY(!test::cells(e.records(), ui::RecordListModel::Value).contains(u"corrupt", Qt::CaseInsensitive));

        const ui::HexView& hex = *e.child<ui::BytesPanel>()->hex();
        const auto range = std::ranges::find(hex.layout().ranges(), ui::HexRangeKind::Unreadable, &ui::HexRange::kind);
        QVERIFY(range != hex.layout().ranges().end() && range->from == page && range->length == page);

        QApplication::clipboard()->setText(u"before"_s);
        const ui::ByteSource source{ui::SelectedUnit::of(e.document(), e.workspace().selection()).unit().file, nullptr};
        ui::copyBytes(e.workspace().context(), this, source, {page - 4, 8}, ui::CopyForm::Hex);
        e.idle();
        QCOMPARE(QApplication::clipboard()->text(), u"before"_s);

        e.workspace().showPage(u"health"_s);
        e.idle();
        QVERIFY(std::ranges::any_of(e.window().findChildren<QWidget*>(u"health.steps"_s), &QWidget::isVisible));
    }

    void noPartitionOfThatDiskOffersARepair()
    {
        test::WindowBench bench;
        const test::FailingPages failing(bench.demo().toStdString() + "/prices-0/00000000000000000055.log", {0});
        const auto closeFirst = qScopeGuard([&bench] { bench.program().shutDown(); });
        bench.open(bench.demo());

        // The demo's orders-0 has a corrupt index, which one click would otherwise rebuild.
        for (const QString& partition : {u"prices-0"_s, u"orders-0"_s}) {
            bench.document().openPartition(partition);
            bench.settle();
            for (const QString& page : {u"health"_s, u"indexes"_s}) {
                bench.workspace().showPage(page);
                bench.settle();
                static const QRegularExpression writes(u"[Rr]ebuild|[Rr]epair|[Pp]lan"_s);
                for (const QPushButton* const button : bench.window().findChildren<QPushButton*>()) {
                    QVERIFY2(!button->isVisible() || !button->text().contains(writes), qPrintable(button->text()));
                }
            }
            QVERIFY(!bench.window().actions().action(u"repair.rebuild"_s)->isEnabled());
            QVERIFY(!bench.window().actions().action(u"repair.undo"_s)->isEnabled());
            QVERIFY(bench.window().actions().action(u"repair.other.salvage"_s)->isEnabled());
        }
    }
};

QTEST_MAIN(TestUnreadableBytes)

#include "tst_unreadable_bytes.moc"
