// Each page gives the cause, the record and the figures that the verdict and the other pages give.

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTreeView>

#include <filesystem>

#include "tests/support/bytes.h"
#include "tests/ui/window_bench.h"
#include "ui/bytes/fields_panel.h"
#include "ui/files/files_panel.h"
#include "ui/health/place_picture.h"
#include "ui/records/log_view.h"
#include "ui/records/record_table.h"
#include "ui/report/report_work.h"
#include "ui/timeline/timeline_view.h"
#include "ui/widgets/error_words.h"
#include "ui/window/screenshot.h"

using namespace Qt::StringLiterals;

namespace {

QString shownTextIn(const QWidget& part)
{
    QStringList texts;
    for (const QLabel* const label : part.findChildren<QLabel*>()) {
        texts << (label->isVisible() ? label->text() : QString());
    }
    return texts.join(u'\n');
}

QString ticketCase(const std::string& name)
{
    return QString::fromStdString(test::fixture("ticket/" + name) + "/" + name);
}

} // namespace

class TestPagesAgree : public QObject {
    Q_OBJECT

    void open(const QString& path, const QString& page)
    {
        bench_->open(path);
        bench_->window().showPage(page);
        bench_->settle();
    }
    template <class Part = QWidget>
    Part& part(const QString& name = {})
    {
        return *bench_->window().findChild<Part*>(name);
    }
    std::string pricesLog() const { return bench_->demo().toStdString() + "/prices-0/00000000000000000110.log"; }
    std::string ordersLog() const { return bench_->orders().toStdString() + "/00000000000000000554.log"; }

    std::unique_ptr<test::WindowBench> bench_;

private Q_SLOTS:
    void init() { bench_ = std::make_unique<test::WindowBench>(); }
    void cleanup() { bench_.reset(); }

    void aRenamedSegmentIsNotCalledLost()
    {
        std::filesystem::rename(ordersLog(), ordersLog() + ".bak");
        open(bench_->orders(), u"health"_s);
        const QWidget& detail = part(u"health.detail"_s);
        QTRY_VERIFY2(shownTextIn(detail).contains(u"The file was renamed"_s), qPrintable(shownTextIn(detail)));
        QVERIFY(shownTextIn(detail).contains(u"Restore the file's original name."_s));
        QVERIFY(std::ranges::none_of(detail.findChildren<QPushButton*>(u"absence.add"_s), &QWidget::isVisible));

        bench_->window().showPage(u"log"_s);
        bench_->workspace().navigator().goToOffset(core::Offset{600});
        QTRY_VERIFY(shownTextIn(part(u"where"_s)).contains(u"Restore the file's original name."_s));
    }

    void aTopicWithOneReplicaNeedsABackup()
    {
        std::filesystem::remove(ordersLog());
        open(bench_->orders(), u"health"_s);
        const QWidget& detail = part(u"health.detail"_s);
        QTRY_VERIFY2(shownTextIn(detail).contains(u"only a backup"_s), qPrintable(shownTextIn(detail)));
        QCOMPARE(detail.findChild<QPushButton*>(u"absence.add"_s)->text(), u"Add a backup…"_s);
    }

    void textInALogIsShownAsText()
    {
        const std::string first = "rsync: connection unexpectedly closed";
        const std::string text = first + "\nrsync error: error in rsync protocol data stream (code 12)\n";
        std::vector<std::byte> log = test::readFile(pricesLog());
        std::ranges::copy(std::as_bytes(std::span(text)), std::back_inserter(log));
        test::writeFile(pricesLog(), log);

        open(bench_->demo() + u"/prices-0"_s, u"health"_s);
        const core::MarkedPlace& place = part<ui::PlacePicture>().place();
        QTRY_COMPARE(place.cells.size(), 2U);
        QCOMPARE(place.form, core::MarkedPlace::Form::Lines);
        QVERIFY(std::ranges::equal(place.cells.front().bytes, std::as_bytes(std::span(first))));
    }

    void aRecordThatStopsAGroupIsDrawnAndSelected()
    {
        open(ticketCase("real-names") + u"/data/prod.payments.settled.avro-0"_s, u"health"_s);
        const core::MarkedPlace& place = part<ui::PlacePicture>().place();
        QTRY_VERIFY(place.isDecompressed);
        const auto marked = std::ranges::find_if(place.cells, [](const auto& cell) { return cell.field.damaged; });
        QVERIFY(marked != place.cells.end() && marked->field.spec->kind == core::FieldKind::Value);
        QVERIFY(marked->bytes.front() != std::byte{0}); // the magic byte of a schema ID

        bench_->settle();
        part<QAbstractButton>(u"health.records"_s).click();
        const auto& records = part<ui::LogView>();
        QTRY_VERIFY(records.table()->currentIndex().isValid() &&
                    records.model().at(records.table()->currentIndex().row()).selection.offset == core::Offset{5150});
        QVERIFY(records.table()->viewport()->rect().intersects(
            records.table()->visualRect(records.table()->currentIndex())));

        const ui::FieldTreeModel& fields = part<ui::FieldsPanel>().model();
        QTRY_COMPARE(fields.index(3, 0, {}).data().toString(), u"value"_s);
        QVERIFY(fields.faultOf(*fields.rowAt(fields.index(3, 0, {}))));
        QVERIFY(!fields.faultOf(*fields.rowAt(fields.index(0, 0, {})))); // or the batch would open above the value
    }

    void sizeKeepsTheOffsetAxisWithoutATimeIndex()
    {
        open(ticketCase("size-axis") + u"/noindex-0"_s, u"size"_s);
        QCOMPARE(part<ui::TimelineView>().canvas()->axis().kind(), ui::TimelineAxisKind::Offset);
    }

    void noLimitIsNotShownAsANumber()
    {
        open(bench_->demo() + u"/prices-0"_s, u"compaction"_s);
        bench_->workspace().context().actions.action(u"analyse.topicSettings"_s)->trigger();
        const auto& field = part<QLineEdit>(u"max.compaction.lag.ms"_s);
        QVERIFY(field.text().isEmpty() && !field.placeholderText().isEmpty());
    }

    void theFilesPanelShowsWholeNames()
    {
        open(bench_->orders(), u"log"_s);
        bench_->window().layoutOfDocks().setShown(u"files"_s, true);
        auto* const tree = part<ui::FilesPanel>().findChild<QTreeView*>();
        tree->scrollToBottom();
        QTRY_VERIFY(static_cast<QAbstractItemView*>(tree)->sizeHintForColumn(0) <= tree->columnWidth(0));
    }

    void aReasonEndsWithOnePeriod()
    {
        const core::Error refusal = core::makeError(core::Errc::Refused, "%1 is not writable.", {core::arg::name("a")});
        QCOMPARE(ui::reasonText(refusal), u"a is not writable"_s);
    }

    void theReportOfChosenPartitionsHasACommand()
    {
        bench_->open(bench_->demo());
        ui::ReportRequest request;
        request.form = ui::ReportForm::Markdown;
        request.file = u"two.md"_s;
        request.dirs = {"orders-0", "prices-0"};
        const QString command = ui::reportCommand(bench_->document(), request);
        QVERIFY2(command.startsWith(u"seglens report %1/orders-0 %1/prices-0 -o two.md"_s.arg(bench_->demo())),
                 qPrintable(command));
    }

    void theOptionSelectNeedsNoScreenshot()
    {
        bench_->open(bench_->demo());
        bench_->window().open(bench_->orders());
        ui::ScreenshotRequest request;
        request.select = ui::GoTarget{ui::GoTarget::Kind::Offset, 100};
        ui::selectWhenLoaded(request, bench_->window());
        QTRY_VERIFY(bench_->workspace().selection().current().offset == core::Offset{100});
        bench_->settle();
        QVERIFY(bench_->workspace().selection().current().offset == core::Offset{100});
    }
};

QTEST_MAIN(TestPagesAgree)
#include "tst_pages_agree.moc"
