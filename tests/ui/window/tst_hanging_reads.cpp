// The window goes on while reads hang. A test that waited for one on the GUI thread would never end.

#include <QAbstractButton>
#include <QMessageBox>

#include <atomic>

#include "core/io/unreadable_pages.h"
#include "tests/ui/window_bench.h"
#include "ui/report/report_work.h"

using namespace Qt::StringLiterals;

namespace {

/// No read of a small file below the folder returns while this exists.
class HangingFolder : public core::DiskObserver {
public:
    explicit HangingFolder(const QString& folder)
        : folder_(QFileInfo(folder).canonicalFilePath())
    {
        core::setDiskObserver(this);
    }
    ~HangingFolder() override
    {
        released_ = true;
        released_.notify_all();
        ui::waitForJobs();
        core::setDiskObserver(nullptr);
    }

    int reads() const { return reads_; }
    /// Opening a partition samples its neighbours, so it would hang too.
    void passLaterReads() { passes_ = true; }

    std::uint64_t beforeRead(int fd, core::ByteSpan wanted) override
    {
        if (!passes_ && QFile::symLinkTarget(u"/proc/self/fd/%1"_s.arg(fd)).startsWith(folder_)) {
            ++reads_;
            released_.wait(false);
        }
        return wanted.size();
    }
    void afterMapping(int /*fd*/, std::span<std::byte> /*mapping*/) override {}

private:
    QString folder_;
    std::atomic<int> reads_ = 0;
    std::atomic<bool> passes_ = false;
    std::atomic<bool> released_ = false;
};

} // namespace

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
            bench.document().run<core::FileContent>(this, QString::number(i), u"Reading"_s, read, count);
        }
        QTRY_VERIFY(hanging.reads() >= jobs);
        hanging.passLaterReads();

        bench.document().openPartition(u"prices-0"_s);
        QTRY_COMPARE(cancelled, jobs);
        QTRY_VERIFY(bench.window().isLoaded() && bench.document().jobs().empty());
        QCOMPARE(bench.document().title(), u"prices-0"_s);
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
