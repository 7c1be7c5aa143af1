#include <QAbstractButton>
#include <QAction>
#include <QLabel>
#include <QLineEdit>
#include <QMenu>
#include <QScrollArea>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

#include "core/records/query/batch_filter.h"
#include "core/storage/segment/record_range.h"
#include "tests/support/large_records.h"
#include "tests/support/shown_window.h"
#include "tests/ui/window/hanging_folder.h"
#include "ui/analysis/sheet_view.h"
#include "ui/size/size_table.h"
#include "ui/size/size_view.h"
#include "ui/timeline/deletion_marks.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace {

void showAndWait(const test::ShownWindow& shown, const QString& page)
{
    QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), 60'000);
    shown.workspace().showPage(page);
    QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), 60'000);
    QCoreApplication::processEvents();
}

/// How many records pass the filter of the Records page; -1 if another page is in front.
int filteredRecords(const test::ShownWindow& shown)
{
    if (!QTest::qWaitFor([&shown] { return shown.isReady(); }, 60'000) || shown.workspace().page() != u"log") {
        return -1;
    }
    const core::BatchFilter filter = core::parseRecordFilter(shown.workspace().pages().appliedFilter()).filter;
    int count = 0;
    core::readRecordRange(*shown.document().partition(), {}, {},
                          [&](const core::BatchHeader& batch, const core::Record& record) {
                              count += filter.matches(core::BatchRow{.header = batch}, record) ? 1 : 0;
                              return true;
                          });
    return count;
}

constexpr std::int64_t kDayMs = 86'400'000;
constexpr std::int64_t kFirstDay = 1'740'787'200'000; // 1 March 2025, 00:00 UTC

/// A segment for each day from 1 to 8 March, with a record every six minutes. It is noon of the last day, and the topic
/// keeps 7 days.
class WeekOfRecords {
public:
    WeekOfRecords()
    {
        test::PartitionBuilder builder;
        for (int day = 0; day < 8; ++day) {
            test::SegmentBuilder& segment = builder.segment().timestamps(kFirstDay + day * kDayMs, kDayMs / 240);
            for (int hour = 0; hour < (day < 7 ? 24 : 12); ++hour) {
                segment.records(10, 100);
            }
        }
        bytesOfDay = builder.files().at(builder.path(0, ".log")).size();
        test::writeFiles(folder.path().toStdString(), builder.files());

        shown.emplace(folder.path().toStdString() + "/orders-0");
        showAndWait(*shown, u"health"_s);
        core::Settings settings;
        static_cast<void>(core::setSetting(settings, "retention.ms", std::to_string(7 * kDayMs)));
        shown->document().setGivenSettings(settings);
        shown->document().setNow(core::TimestampMs{kFirstDay + 15 * kDayMs / 2});
        showAndWait(*shown, u"health"_s);
    }

    template <class T = QWidget>
    T& part(const char* name) const
    {
        return *shown->window->findChild<T*>(QLatin1String(name));
    }
    QString said(const char* name) const { return part(name).accessibleDescription().remove(u','); }
    QString sizeOfDays(std::uint64_t days) const { return ui::formatBytes(days * bytesOfDay); }
    void type(const char* name, const QString& text) const
    {
        part<QLineEdit>(name).selectAll();
        QTest::keyClicks(&part(name), text);
        QTest::keyClick(&part(name), Qt::Key_Return);
    }
    void tryAndWait(const char* name, const QString& text) const
    {
        type(name, text);
        showAndWait(*shown, u"size"_s);
    }

    QTemporaryDir folder;
    std::optional<test::ShownWindow> shown;
    std::uint64_t bytesOfDay = 0;
};

class HangingLogs : public test::HangingFolder {
public:
    using HangingFolder::HangingFolder;

    std::uint64_t beforeRead(int fd, core::ByteSpan wanted) override
    {
        const bool isLog = QFile::symLinkTarget(u"/proc/self/fd/%1"_s.arg(fd)).endsWith(u".log");
        return isLog ? HangingFolder::beforeRead(fd, wanted) : wanted.size();
    }
};

} // namespace

#define VERIFY_CONTAINS(text, part) QVERIFY2((text).contains(part), qPrintable(text))

class TestSizeView : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyLinkOpensTheRecordsThatItCounts()
    {
        const QTemporaryDir folder;
        test::writeFiles(folder.path().toStdString(), test::partitionWithLargeRecords().files());
        const test::ShownWindow shown(folder.path().toStdString() + "/orders-0");
        showAndWait(shown, u"size"_s);
        auto* const page = shown.view<ui::SizeView>("size");

        enum List { Keys, Records, Sizes };
        const auto clickRow = [&](List list, int row) {
            showAndWait(shown, u"size"_s);
            page->findChild<QWidget*>(u"size.lists"_s)->findChildren<QAbstractButton*>().at(list)->click();
            QCoreApplication::processEvents();
            auto* const table = page->findChild<ui::SizeTable*>();
            QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                              table->visualRect(table->model()->index(row, 0)).center());
            return filteredRecords(shown);
        };
        QCOMPARE(clickRow(Sizes, 0), 990);
        QCOMPARE(clickRow(Sizes, 1), -1); // no record has such a size
        QCOMPARE(clickRow(Sizes, 2), 10);
        QCOMPARE(clickRow(Records, 0), 1);
        QCOMPARE(clickRow(Keys, 0), 5); // the key has a quote in it

        showAndWait(shown, u"size"_s);
        QMenu more;
        page->addRareActions(more);
        const QList<QAction*> actions = more.actions();
        (*std::ranges::find(actions, u"Show the Large Records"_s, &QAction::text))->trigger();
        QCOMPARE(filteredRecords(shown), 10);
    }

    void thePageSaysWhyAndWhen()
    {
        const WeekOfRecords week;
        showAndWait(*week.shown, u"size"_s);

        // The newest record of the first segment is of 23:54, and half of its records are from before noon.
        VERIFY_CONTAINS(
            week.part<QLabel>("size.headline").text(),
            u"keeps 7 days of uncompressed records, and it shrinks by %1 on 8 Mar at 23:54."_s.arg(week.sizeOfDays(1)));
        VERIFY_CONTAINS(week.said("size.retention"), u"Segment 0 expires next in 12 h.");
        VERIFY_CONTAINS(week.said("size.retention"), u"120 of its 240 records are already older than 7 d.");

        const core::RetentionForecast& marked = *week.part<ui::TimelineCanvas>("timeline.canvas").scene().retention;
        QCOMPARE(ui::deletionLabels(marked.segments[1], marked).front(), u"9 Mar 23:54"_s);
        QCOMPARE(ui::deletionLabels(marked.segments[7], marked).front(), u"15 Mar or later"_s);
        const auto tintOf = [&marked](std::size_t row) { return ui::deletionTint(marked.segments[row], marked); };
        QVERIFY(tintOf(0) != tintOf(1) && tintOf(1) == tintOf(2) && tintOf(2) != tintOf(3));
    }

    void threeDaysOfRetentionHoweverTyped()
    {
        const WeekOfRecords week;
        showAndWait(*week.shown, u"size"_s);
        for (const QString& typed : {u"3d"_s, u"3 d"_s, u"3 Days"_s, u"259200000"_s, u"259,200,000"_s, u"2 d 24 h"_s}) {
            week.tryAndWait("trial.retention.ms", u"soon"_s);
            VERIFY_CONTAINS(week.said("trial.result"), u"not a valid value for retention.ms");

            week.tryAndWait("trial.retention.ms", typed);
            VERIFY_CONTAINS(week.said("trial.result"), u"free "_s + week.sizeOfDays(4));
            VERIFY_CONTAINS(week.said("trial.result"), u"lose 840 unexpired records");
            VERIFY_CONTAINS(week.said("timeline.trial"),
                            u"With retention.ms = 3 d the next retention check would delete these 4");
            VERIFY_CONTAINS(week.said("timeline.trial"), u"start at offset 960");
        }

        // A decimal comma must not be read as 15 days.
        week.tryAndWait("trial.retention.ms", u"1,5 d"_s);
        VERIFY_CONTAINS(week.said("trial.result"), u"not a valid value");
    }

    void aTrialOffersAnotherDateAndItsBarSaysSo()
    {
        const WeekOfRecords week;
        showAndWait(*week.shown, u"size"_s);
        week.tryAndWait("trial.retention.ms", u"3 d"_s);
        QVERIFY(week.part("trial.date").isVisible());
        week.tryAndWait("trial.date", u"2025-03-10 00:00"_s);
        VERIFY_CONTAINS(week.said("timeline.trial"), u"At the date of the trial and with retention.ms = 3 d");
    }

    void aTrialStaysOnThePage()
    {
        const WeekOfRecords week;
        showAndWait(*week.shown, u"size"_s);
        const QString real = week.said("size.retention");
        const QPoint place = week.part("size").mapToGlobal(QPoint());
        const QSignalSpy changes(&week.shown->document(), &ui::Document::settingsReady);

        week.part<QAbstractButton>("trial.more").click();
        week.tryAndWait("trial.date", u"2025-03-10 00:00"_s);
        VERIFY_CONTAINS(week.said("trial.result"), u"free "_s + week.sizeOfDays(2));
        week.tryAndWait("trial.cleanup.policy", u"compact"_s);
        VERIFY_CONTAINS(week.said("trial.result"), u"The next pass removes");
        QCOMPARE(changes.count(), 0);
        QCOMPARE(week.said("size.retention"), real);
        QCOMPARE(week.part("size").mapToGlobal(QPoint()), place);

        showAndWait(*week.shown, u"indexes"_s);
        QVERIFY(week.part<ui::TimelineCanvas>("timeline.canvas").scene().retention == nullptr);
        showAndWait(*week.shown, u"size"_s);
        QVERIFY(week.part<QLineEdit>("trial.date").text().isEmpty());
        QVERIFY(!week.part("trial.end").isVisible() && !week.part("timeline.trial").isVisible());
    }

    void noRowOfATableIsCutInHalf()
    {
        ui::SizeTable table(nullptr);
        table.setContent({.columns = {{.title = u"Key"_s}}, .rows = std::vector<ui::SizeTable::Row>(20)});
        table.show();
        for (int height = 140; height < 170; ++height) {
            table.resize(300, height);
            const int room = table.viewport()->height();
            QVERIFY(room % table.rowHeight(0) < room / table.rowHeight(0)); // less than a pixel for each row
        }
    }

    void noDefaultPassesForASetting()
    {
        const WeekOfRecords week;
        core::Settings settings = week.shown->document().givenSettings();
        QVERIFY(core::setSetting(settings, "cleanup.policy", "compact,delete"));
        week.shown->document().setGivenSettings(settings);
        showAndWait(*week.shown, u"size"_s);
        QVERIFY(!week.said("size.retention").contains(u"no size limit"));
        VERIFY_CONTAINS(week.said("size.retention"), u"1.0 GiB (assumed)");
        VERIFY_CONTAINS(week.said("size.compaction"), u"50 % (assumed)");
    }

    void bothRetentionLimitsAreNamed()
    {
        const WeekOfRecords week;
        core::Settings settings = week.shown->document().givenSettings();
        QVERIFY(core::setSetting(settings, "retention.bytes", "5242880"));
        week.shown->document().setGivenSettings(settings);
        showAndWait(*week.shown, u"size"_s);
        VERIFY_CONTAINS(week.said("size.retention"), u"7 d 5.0 MiB");
        VERIFY_CONTAINS(week.part<QLabel>("size.headline").text(), u"23:54 at the latest.");
    }

    /// A burst is narrower than a bar on the time axis, which joins it with the quiet time after it.
    void thePeakRateIsTheSameAsOnOtherPages()
    {
        test::PartitionBuilder builder;
        std::int64_t time = kFirstDay;
        for (int segment = 0; segment < 2; ++segment) {
            test::SegmentBuilder& log = builder.segment();
            for (int batch = 0; batch < 200; ++batch) {
                const std::int64_t stepMs = batch / 10 == 10 ? 10 : 1000;
                log.timestamps(time, stepMs).records(10, 500);
                time += 10 * stepMs;
            }
        }
        const QTemporaryDir folder;
        test::writeFiles(folder.path().toStdString(), builder.files());
        const test::ShownWindow shown(folder.path().toStdString() + "/orders-0");

        for (const QString& page : {u"indexes"_s, u"size"_s}) {
            showAndWait(shown, page);
            const auto* const canvas = shown.window->findChild<ui::TimelineCanvas*>();
            QCOMPARE(canvas->axis().kind() == ui::TimelineAxisKind::Time, page == u"size");
            QCOMPARE(canvas->scene().peak.value().perSecond, 100.0);
        }
    }

    void theFormerPagesAreScrolledToInANarrowWindow()
    {
        const WeekOfRecords week;
        week.shown->window->resize(900, 600);
        for (const QString& former : {u"retention"_s, u"compaction"_s}) {
            showAndWait(*week.shown, u"health"_s);
            showAndWait(*week.shown, former);
            QTRY_VERIFY(week.part("size.parts").visibleRegion().isEmpty());
            QVERIFY(!week.part("size.retention").visibleRegion().isEmpty());
            week.part("size").findChild<QScrollArea*>()->ensureVisible(0, 0);
        }
    }

    void anAssumedLimitIsCalledSo()
    {
        const WeekOfRecords week;
        week.shown->document().setGivenSettings({});
        showAndWait(*week.shown, u"size"_s);
        VERIFY_CONTAINS(week.part<QLabel>("size.headline").text(), u"in about 12 h (assumed).");
        week.tryAndWait("trial.retention.ms", u"3d"_s);
        VERIFY_CONTAINS(week.said("trial.result"), u"older than 7 d (assumed)");
    }

    void retentionAndTheTrialNeedNoLog()
    {
        const WeekOfRecords week;
        {
            const HangingLogs hanging(week.folder.path());
            week.shown->workspace().showPage(u"size"_s);
            QTRY_VERIFY(hanging.reads() > 0);
            VERIFY_CONTAINS(week.part<QLabel>("size.headline").text(), u"keeps 7 days of records, and it shrinks by");
            VERIFY_CONTAINS(week.said("size.retention"), u"Some of its records are already older than 7 d.");
            QVERIFY(week.part<ui::TimelineCanvas>("timeline.canvas").scene().retention != nullptr);

            week.type("trial.retention.ms", u"3 d"_s);
            QTRY_VERIFY(week.said("trial.result").contains(u"free "_s + week.sizeOfDays(4)));
            VERIFY_CONTAINS(week.said("trial.result"), u"lose up to 960 unexpired records");
            QVERIFY(!week.part("size.parts").isVisible());
        }
        showAndWait(*week.shown, u"size"_s);
        VERIFY_CONTAINS(week.said("trial.result"), u"lose 840 unexpired records");
        QVERIFY(week.part("size.parts").isVisible());
    }

    void theTimelineShowsTimesOnlyMeanwhile()
    {
        const QTemporaryDir folder;
        test::writeFiles(folder.path().toStdString(), test::partitionWithLargeRecords().files());
        const test::ShownWindow shown(folder.path().toStdString() + "/orders-0");
        showAndWait(shown, u"size"_s);
        const QAction* const timeAxis = shown.workspace().context().actions.action(u"view.axisTime"_s);
        QTRY_VERIFY(timeAxis->isChecked());

        showAndWait(shown, u"indexes"_s);
        QVERIFY(!timeAxis->isChecked());
    }

    void adviceStandsOnThePageOfItsSubject()
    {
        const QTemporaryDir folder;
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        for (int batch = 0; batch < 1200; ++batch) {
            segment.records(1, 1000);
        }
        test::writeFiles(folder.path().toStdString(), builder.files());
        const test::ShownWindow shown(folder.path().toStdString() + "/orders-0");

        showAndWait(shown, u"retention"_s);
        shown.window->findChild<QAbstractButton*>(u"size.tables"_s)->click();
        showAndWait(shown, u"size"_s);
        const std::vector<core::Text>& sentences =
            shown.view<ui::SizeView>("size")->findChild<ui::SheetView*>()->sheet().explanation;
        QVERIFY(std::ranges::any_of(sentences, [](const core::Text& each) {
            return core::english(each).find("segment.ms=86400000") != std::string::npos;
        }));

        showAndWait(shown, u"indexes"_s);
        const auto* const advice = shown.window->findChild<ui::ElidedLabel*>(u"indexes.advice"_s);
        QVERIFY(!advice->isVisible());
        shown.document().setGivenSettings(
            {.indexIntervalBytes = 1 << 20, .given = {{"index.interval.bytes", "1048576"}}});
        QTRY_VERIFY(advice->isVisible() && advice->text().contains(u"index.interval.bytes=4096"));
    }

    void healthNamesAForeignRecord()
    {
        const test::ShownWindow shown(test::fixture("situations/18-json-record-in-an-avro-topic") +
                                      "/kafka-logs/payments-0");
        showAndWait(shown, u"health"_s);
        const QWidget* const line = shown.window->findChild<QWidget*>(u"health.formats"_s);
        QVERIFY(line->isVisible() && line->findChild<ui::ElidedLabel*>()->text().contains(u"schema id"));
        QVERIFY(line->findChild<QAbstractButton*>()->isVisible());
        line->findChild<QAbstractButton*>()->click();
        QCOMPARE(shown.workspace().page(), u"log"_s);
    }
};

QTEST_MAIN(TestSizeView)
#include "tst_size_view.moc"
