// How often the window reads each segment.

#include <QLabel>
#include <QPushButton>
#include <QTest>

#include "tests/support/faulty_broker.h"
#include "tests/support/shown_window.h"
#include "ui/document/checks.h"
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

        const auto& steps = ui::Checks::of(shown.document()).assessment()->steps;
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

    void thePreviewBeforeAStartReadsNothingAgain()
    {
        test::FaultyBroker broker(BrokerFault::CorruptIndex);
        broker.enlarge();
        const test::ShownWindow shown(broker.logDir(), broker.path("backups"));
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);

        auto* const preview = shown.window->findChild<QPushButton*>(u"step.check"_s);
        QVERIFY(preview != nullptr);
        const quint64 before = shown.document().generation();
        broker.passes();
        preview->click();
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().generation() > before && shown.isReady(), kPatienceMs);
        QVERIFY(broker.passes().third < test::Passes::kGlances); // the first segments are sampled for the Overview
    }

    void aPreliminaryProblemLeadsToItsRepairAndTheStart()
    {
        const test::FaultyBroker broker(BrokerFault::WrongIndexPosition);
        const test::ShownWindow shown(broker.logDir(), broker.path("backups"));
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);

        // However quick the check is, its findings arrive before its result.
        bool wasOffered = false;
        const auto watching =
            connect(&ui::Checks::of(shown.document()), &ui::Checks::verdictChanged, shown.window.get(), [&] {
                wasOffered = wasOffered || shown.window->findChild<QAbstractButton*>(u"preliminary.open"_s) != nullptr;
            });
        shown.document().reload();
        QTRY_VERIFY_WITH_TIMEOUT(wasOffered && shown.isReady(), kPatienceMs);
        disconnect(watching);

        shown.document().openPartition(u"orders-0"_s);
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().partition() != nullptr && shown.isReady(), kPatienceMs);
        shown.workspace().showPage(u"health"_s);
        auto* const rebuild = shown.window->findChild<QPushButton*>(u"verdict.primary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(rebuild->isVisible() && shown.isReady(), kPatienceMs);
        rebuild->click();
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().hasWritten() && shown.isReady(), kPatienceMs);

        shown.document().openPartition({});
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().isLogDir() && shown.isReady(), kPatienceMs);
        QVERIFY(!ui::Checks::of(shown.document()).verdict().problem.severity);
        QTRY_VERIFY(shown.window->verdictBar()->accessibleName().contains(QRegularExpression(u"start(ed| of)"_s)));
    }

    /// Views read the first segment, and those from the damaged one on. So only the third tells of checks.
    void onlyReloadReadsUndamagedSegmentsAgain()
    {
        // An entry with an impossible offset might prove a loss, and is not rebuilt with one click.
        test::FaultyBroker broker(BrokerFault::WrongIndexPosition, /*transactional=*/false, /*segments=*/8);
        const test::ShownWindow shown(broker.logDir(), broker.path("backups"));
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);

        shown.document().openPartition(u"orders-0"_s);
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().partition() != nullptr && shown.isReady(), kPatienceMs);
        shown.workspace().showPage(u"health"_s);
        auto* const rebuild = shown.window->findChild<QPushButton*>(u"verdict.primary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(rebuild->isVisible() && shown.isReady(), kPatienceMs);
        QCOMPARE(qRound(broker.passes().third), 1);

        QTest::mouseClick(rebuild, Qt::LeftButton);
        QTRY_VERIFY_WITH_TIMEOUT(!ui::Checks::of(shown.document()).verdict().problem.severity && shown.isReady(),
                                 kPatienceMs);
        const test::Passes ofRebuild = broker.passes();
        QCOMPARE(qRound(ofRebuild.third + ofRebuild.otherClosed + ofRebuild.otherActive), 0);

        shown.document().reload();
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), kPatienceMs);
        const test::Passes ofReload = broker.passes();
        QVERIFY(ofReload.third >= 1);

        shown.document().openPartition({});
        QTRY_VERIFY_WITH_TIMEOUT(shown.document().isLogDir() && shown.isReady(), kPatienceMs);
        QVERIFY(ofReload.otherClosed + broker.passes().otherClosed >= 1);
    }
};

QTEST_MAIN(TestWindowReads)

#include "tst_window_reads.moc"
#include "ui/window/verdict_bar.h"
