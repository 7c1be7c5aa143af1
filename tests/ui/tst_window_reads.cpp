// How often the window reads each segment.

#include <QPushButton>
#include <QTest>

#include "tests/support/faulty_broker.h"
#include "tests/support/shown_window.h"
#include "ui/plan/plan_view.h"
#include "ui/report/report_work.h"

using namespace Qt::StringLiterals;
using test::BrokerFault;

namespace {

constexpr int kPatienceMs = 60'000;

} // namespace

class TestWindowReads : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPlanAndAReportReadOnlyTheDamage_data()
    {
        QTest::addColumn<BrokerFault>("fault");
        QTest::newRow("index") << BrokerFault::CorruptIndex;
        QTest::newRow("page") << BrokerFault::ZeroedPage;
        QTest::newRow("bit") << BrokerFault::FlippedBit;
        QTest::newRow("tail") << BrokerFault::TornTail;
    }

    void aPlanAndAReportReadOnlyTheDamage()
    {
        QFETCH(BrokerFault, fault);
        test::FaultyBroker broker(fault);
        const test::ShownWindow shown(broker.logDir(), broker.path("backups"));
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);
        QCOMPARE(excessOf(broker.passes(), {.damaged = 3, .undamaged = 1, .otherClosed = 1, .otherActive = 1}),
                 QString());

        const auto& steps = shown.document().assessment()->steps;
        const auto repair = std::ranges::find_if(steps, [](const core::Step& step) { return step.repair != nullptr; });
        const core::RepairRequest giveUp{.verb = core::RepairRequest::Verb::Findings, .acceptLoss = true};
        shown.workspace().pages().planRepair(repair != steps.end() ? *repair->repair : giveUp);
        const auto isPlanned = [&shown] {
            return std::ranges::any_of(shown.window->findChildren<ui::PlanView*>(), &ui::PlanView::plan);
        };
        QTRY_VERIFY_WITH_TIMEOUT(isPlanned() && shown.isReady(), kPatienceMs);
        QCOMPARE(excessOf(broker.passes(), {.damaged = 3}), QString());

        // The preview is the same job as the file.
        const QString report = QString::fromStdString(broker.path("report.html"));
        shown.window->writeReport({.language = u"en"_s, .file = report});
        QTRY_VERIFY_WITH_TIMEOUT(QFile::exists(report) && shown.isReady(), kPatienceMs);
        QCOMPARE(excessOf(broker.passes(), {.damaged = 3}), QString());
    }

    void rebuildNowReadsOneSegmentAndReloadAll()
    {
        // An entry with an impossible offset might prove a loss, and is not rebuilt with one click.
        test::FaultyBroker broker(BrokerFault::WrongIndexPosition);
        const test::ShownWindow shown(broker.logDir(), broker.path("backups"));
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);

        shown.document().openPartition(u"orders-0"_s);
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().partition() != nullptr && shown.isReady(), kPatienceMs);
        shown.workspace().showPage(u"health"_s);
        auto* const rebuild = shown.window->findChild<QPushButton*>(u"health.rebuild"_s);
        QTRY_VERIFY_WITH_TIMEOUT(rebuild->isVisible() && shown.isReady(), kPatienceMs);
        broker.passes();

        QTest::mouseClick(rebuild, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!shown.document().verdict().problem.severity && shown.isReady(), kPatienceMs);
        // The note on the records' format samples the last 8 MiB, which is nearly all of this log.
        QCOMPARE(excessOf(broker.passes(), {.damaged = 3, .undamaged = 1}), QString());

        shown.document().reload();
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);
        const test::Passes ofReload = broker.passes();
        QVERIFY(ofReload.damaged >= 2 && ofReload.undamaged >= 2);
    }
};

QTEST_MAIN(TestWindowReads)

#include "tst_window_reads.moc"
