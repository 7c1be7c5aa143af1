// The window goes on while reads hang. A test that waited for one on the GUI thread would never end.

#include <QAbstractButton>
#include <QMessageBox>
#include <QPushButton>

#include "core/diagnosis/check_partition/check_cache.h"
#include "tests/ui/window/hanging_folder.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/records/log_view.h"
#include "ui/report/report_work.h"
#include "ui/window/status_line.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;
using test::HangingFolder;

class TestHangingReads : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anotherPathOpensAndTheProgramEnds()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        HangingFolder hanging(bench.orders());
        bench.document().reload();
        QTRY_VERIFY(hanging.reads() > 0);
        hanging.passLaterReads();

        bench.window().closePath();
        QVERIFY(bench.window().workspace() == nullptr);
        bench.window().open(bench.demo() + u"/prices-0"_s);
        bench.settle();
        QCOMPARE(bench.document().stage(), ui::Document::Stage::Ready);
        QVERIFY(!bench.program().shutDown());
    }

    void anotherPartitionOpensAlthoughEveryThreadHangs()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        HangingFolder hanging(bench.orders());
        const auto read = [partition = bench.document().sharedPartition()](const core::RunContext&) {
            return core::openFile(*partition, partition->segments.front().log.name);
        };
        const int jobs = QThread::idealThreadCount() + 4;
        int cancelled = 0;
        const auto count = [&cancelled](const core::Result<core::FileContent>& result) {
            cancelled += !result && result.error().code == core::Errc::Cancelled ? 1 : 0;
        };
        for (int i = 0; i < jobs; ++i) {
            ui::Jobs::of(bench.document()).run<core::FileContent>(this, QString::number(i), u"Reading"_s, read, count);
        }
        QTRY_VERIFY(hanging.reads() >= jobs);
        hanging.passLaterReads();

        bench.document().openPartition(u"prices-0"_s);
        QTRY_COMPARE(cancelled, jobs);
        QTRY_VERIFY(bench.window().isLoaded() && ui::Jobs::of(bench.document()).titled().empty());
        QCOMPARE(bench.document().title(), u"prices-0"_s);
    }

    void aStoppedScanSaysWhatWasNotRead()
    {
        test::WindowBench bench;
        const auto stop = [&bench](const std::function<void()>& scan) {
            QTRY_VERIFY(bench.document().findChildren<ui::JobHandle*>().isEmpty());
            const HangingFolder hanging(bench.demo());
            scan();
            auto* const button = bench.window().findChild<QAbstractButton*>(u"status.stop"_s);
            QTRY_VERIFY(button->isVisible());
            button->click();
        };
        const auto check = [&bench] {
            bench.document().checkCache()->clear();
            ui::Checks::of(bench.document()).start();
        };
        const auto advice = [&bench] { return bench.window().verdictBar()->words().adviceText; };

        bench.open(bench.orders());
        stop(check);
        QTRY_COMPARE(advice(), u"Stopped. Not read: offsets from 0 on (238 KiB of 238 KiB)."_s);
        QCOMPARE(bench.window().statusLine()->depthText(), u"Not fully checked"_s);
        bench.window().verdictBar()->primaryButton()->click();
        bench.workspace().showPage(u"log"_s);
        bench.settle();
        QVERIFY(ui::Checks::of(bench.document()).verdict().complete && !ui::Checks::of(bench.document()).scanReach());

        stop([&bench] { bench.workspace().pages().filterLog(u"refund"_s); });
        QTRY_COMPARE(bench.window().statusLine()->depthText(), u"Search stopped"_s);
        QCOMPARE(bench.window().findChild<ui::LogView*>()->readingText(),
                 u"Not searched: offsets from 0 on (238 KiB of 238 KiB)."_s);

        bench.open(bench.demo());
        stop(check);
        QTRY_VERIFY2(advice().startsWith(u"Stopped. Not read: ") && advice().endsWith(u" and 4 more."),
                     qPrintable(advice()));
    }

    void closingDuringAReportAsks()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        const auto answer = [&bench](const QString& text) {
            const auto questions = bench.window().findChildren<QMessageBox*>(u"exporting.question"_s);
            QVERIFY(!questions.isEmpty());
            const auto buttons = questions.last()->buttons();
            (*std::ranges::find(buttons, text, &QAbstractButton::text))->click();
        };
        const QString kept = bench.demo() + u"-kept.html"_s;
        {
            HangingFolder hanging(bench.orders());
            bench.window().writeReport({.language = u"en"_s, .file = kept});
            QVERIFY(!bench.window().close());
            answer(u"Keep running"_s);
        }
        QVERIFY(QFile::exists(kept));

        const QString dropped = bench.demo() + u"-dropped.html"_s;
        {
            HangingFolder hanging(bench.orders());
            bench.window().writeReport({.language = u"en"_s, .file = dropped});
            QTRY_VERIFY(hanging.reads() > 0);
            hanging.passLaterReads();
            bench.window().open(bench.demo() + u"/prices-0"_s);
            QCOMPARE(bench.document().title(), u"orders-0"_s);
            answer(u"Close anyway"_s);
            QTRY_COMPARE(bench.document().title(), u"prices-0"_s);
        }
        QVERIFY(!QFile::exists(dropped));
    }
};

QTEST_MAIN(TestHangingReads)

#include "tst_hanging_reads.moc"
