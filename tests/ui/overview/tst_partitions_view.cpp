// What the window keeps of a check, and what it says when there is nothing to read.

#include <QAbstractItemModelTester>
#include <QLabel>
#include <QPushButton>
#include <QTableView>

#include "core/diagnosis/check_partition/check_cache.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/health/finding_rows.h"
#include "ui/overview/partitions_view.h"
#include "ui/report/report_work.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;
using test::WindowBench;

class TestPartitionsView : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init() { bench_ = std::make_unique<WindowBench>(); }
    void cleanup() { bench_.reset(); }
    void repeatsInOneRootFileStayApart();
    void theOpenPartitionIsPredictedOnce();
    void nothingToReadIsNotHealthy();

private:
    QString verdict() const { return bench_->window().verdictBar()->accessibleName(); }

    std::unique_ptr<WindowBench> bench_;
};

void TestPartitionsView::repeatsInOneRootFileStayApart()
{
    const auto finding = [](const char* sentence, core::Severity severity) {
        core::Finding one;
        one.id = "marker-present-but-dirty";
        one.file = ".kafka_cleanshutdown";
        one.severity = severity;
        one.sentence = {{sentence, ""}, {}, {}};
        return one;
    };
    const core::Finding a = finding("Of a.", core::Severity::Wrong);
    const core::Finding b = finding("Of b.", core::Severity::Wrong);
    const core::Finding c = finding("Of c.", core::Severity::Wrong);
    const std::vector findings{c, a, b};
    QStringList titles;
    for (const auto& row :
         ui::wordProblemRows(ui::arrangeFindings(findings, {}, {}), findings, nullptr, ui::GroupBy::Incident)) {
        titles << row.title;
    }
    QCOMPARE(titles, (QStringList{u"Of c"_s, u"Of a"_s, u"Of b"_s}));
}

void TestPartitionsView::theOpenPartitionIsPredictedOnce()
{
    const ui::ReportRequest request{ui::ReportForm::Json, u"en"_s, false, bench_->demo() + u".json"_s};
    bench_->open(bench_->orders());
    const auto cache = bench_->document().checkCache();
    QCOMPARE(cache->predictions(), 1U); // for the startup page and both passes of the check
    QVERIFY(ui::writeReport(ui::reportSourceOf(bench_->document(), request), request, {}));
    QCOMPARE(cache->predictions(), 1U);
    bench_->document().starts().setLine(15);
    bench_->settle();
    QCOMPARE(cache->predictions(), 2U);
}

void TestPartitionsView::nothingToReadIsNotHealthy()
{
    bench_->open(bench_->orders());
    QVERIFY(QDir(bench_->demo()).removeRecursively());
    bench_->document().reload();
    QTRY_VERIFY(verdict().contains(u"Not fully checked"_s));
    QVERIFY(ui::Checks::of(bench_->document()).findings().empty());
    QVERIFY(QDir().mkdir(bench_->demo()));
    bench_->open(bench_->demo());
    const ui::BarWords words = bench_->window().verdictBar()->words();
    QCOMPARE(words.headline, u"No Kafka partitions here"_s);
    QCOMPARE(words.look, ui::Look::Info);
    QCOMPARE(words.start.look, ui::Look::Info);
}

QTEST_MAIN(TestPartitionsView)

#include "tst_partitions_view.moc"
