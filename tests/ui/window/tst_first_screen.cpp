// The verdict bar against the findings and the buttons, for situations and damaged partitions.
#include <QDir>
#include <QDropEvent>
#include <QMimeData>
#include <QPushButton>
#include <QTest>

#include "core/remedy/repair/planner/offered_repairs.h"
#include "tests/support/sample.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/health/health_view.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/words.h"
#include "ui/window/verdict_bar.h"

using namespace Qt::StringLiterals;

class TestFirstScreen : public QObject {
    Q_OBJECT

    static QString situation(const QString& number)
    {
        for (const std::string& name : test::fixtureNames("situations")) {
            if (name.starts_with("situations/" + number.toStdString())) {
                return QString::fromStdString(test::fixture(name));
            }
        }
        return {};
    }

    static QString shownText(const ui::MainWindow& window)
    {
        QStringList texts{window.banner()->text(), window.originBanner()->text()};
        for (const QWidget* widget : window.findChildren<QWidget*>()) {
            const auto* elided = qobject_cast<const ui::ElidedLabel*>(widget);
            if (widget->isVisible()) {
                texts.push_back(elided != nullptr ? elided->text() : widget->property("text").toString());
            }
        }
        texts.removeAll(QString());
        return texts.join(u'\n');
    }

    /// As the manual orders problems, harm that is done now comes before a risk of loss, however severe that is.
    static std::optional<ui::Look> worstPresentLookOf(const core::Assessment& checked)
    {
        std::optional<ui::Look> worst;
        for (const core::CaseIncident& incident : checked.incidents) {
            if (incident.first.harm.kind >= core::ProblemHarm::RiskOfLoss) {
                continue;
            }
            for (const std::size_t finding : incident.findings) {
                worst = std::min(worst.value_or(ui::Look::Info), ui::lookOf(checked.findings[finding].severity));
            }
        }
        return worst;
    }

private Q_SLOTS:
    void situations_data()
    {
        QTest::addColumn<QString>("phrases");
        for (const auto& [number, phrases] : std::initializer_list<std::pair<const char*, const char*>>{
                 {"01",
                  "Not fully checked|7 partitions of broker 1 were not found|start of broker 1 is not proven safe"},
                 {"03", "different clusters|will not start"},
                 {"04", "will not start|metadata log"},
                 {"05", "sequence|17"},
                 {"06", "ends at 42|reset it"},
                 {"08", "local.retention"},
                 {"09", "180 records for 8 keys|segment.ms"},
                 {"13", "NFS|deleted while it was still open"},
                 {"17", "__consumer_offsets-5|orders-0 at 90"},
                 {"18", "payments-sink|2,886"},
                 {"19", "0 to 36|retention.ms=-1"},
                 {"20", "Redpanda|offline_log_viewer"},
                 {"22", "cost-service|commit its offsets"},
                 {"24", "19, 39 of jobs-0|Fix the consumer"},
                 {"25", "Kafka Connect|cleanup.policy=compact"},
                 {"26", "metadata log|__cluster_metadata"},
                 {"27", "No problems found|metadata log was not read"},
                 {"29/data-0", "Reading the log directory|kafka-log0|No problems found"},
                 {"30", "3 brokers of one cluster|lags behind|orders-0 (Broker 2)"},
                 {"31", "CRC|orders-0"}}) {
            QTest::newRow(number) << QString::fromLatin1(phrases);
        }
    }

    void situations()
    {
        QFETCH(QString, phrases);
        const QString name = QString::fromLatin1(QTest::currentDataTag());
        test::WindowBench bench;
        bench.open(situation(name.left(2)) + name.mid(2));
        for (const QString& phrase : phrases.split(u'|')) {
            QVERIFY2(shownText(bench.window()).contains(phrase), qPrintable(shownText(bench.window())));
        }
        for (const QSize size : {QSize(1440, 900), QSize(1000, 640)}) {
            bench.window().resize(size);
            QCoreApplication::processEvents();
            QTRY_VERIFY2(test::clippedTexts(bench.window()).isEmpty(),
                         qPrintable(test::clippedTexts(bench.window()).join(u'|')));
        }
    }

    void severalPathsAreOneOverview()
    {
        test::WindowBench bench;
        bench.open({});
        const QString cluster = situation(u"30"_s) + u"/case-4711/"_s;
        QMimeData dropped;
        dropped.setUrls({QUrl::fromLocalFile(cluster + u"broker-1"_s), QUrl::fromLocalFile(cluster + u"broker-2"_s)});
        QDragEnterEvent enter({9, 9}, Qt::LinkAction, &dropped, {}, {});
        QDropEvent drop({9, 9}, Qt::LinkAction, &dropped, {}, {});
        QCoreApplication::sendEvent(&bench.window(), &enter);
        QCoreApplication::sendEvent(&bench.window(), &drop);
        bench.settle();
        QCOMPARE(bench.document().glance().partitionDirs,
                 (std::vector<std::string>{"broker-1/orders-0", "broker-2/orders-0"}));
        QVERIFY(shownText(bench.window()).contains(u"2 brokers of one cluster"_s));
        QCOMPARE(bench.window().findChild<QLabel*>(u"status.release"_s)->toolTip(), u"Clean shutdown"_s);
        bench.document().starts().setLine(1);
        bench.document().openPartition(u"broker-2/orders-0"_s);
        bench.settle();
        QCOMPARE(bench.document().starts().line(), 1U);

        QVERIFY(QFile::remove(bench.demo() + u"/.kafka_cleanshutdown"_s));
        bench.window().openAll({cluster + u"broker-1"_s, bench.orders(), bench.demo() + u"/prices-0"_s});
        bench.settle();
        QCOMPARE(bench.document().glance().partitionDirs.size(), 3U);
        QCOMPARE(bench.window().findChild<QLabel*>(u"status.release"_s)->toolTip(), u"Mixed shutdowns"_s);

        bench.window().openAll({cluster + u"broker-1"_s, cluster + u"absent"_s});
        bench.settle();
        QVERIFY(bench.window().verdictBar()->words().look != ui::Look::Ok);
        QVERIFY(shownText(bench.window()).contains(u"absent"_s));
    }

    void aSecondDiskUsesTheMetadataLogOfItsBroker()
    {
        test::WindowBench bench;
        const QString disk = bench.demo() + u'2';
        QVERIFY(QDir().mkdir(disk) && QDir().rename(bench.orders(), disk + u"/orders-0"_s));
        QVERIFY(QFile::copy(bench.demo() + u"/meta.properties"_s, disk + u"/meta.properties"_s));
        bench.open({});
        bench.window().openAll({bench.demo(), disk});
        bench.settle();
        bench.document().openPartition(u"demo2/orders-0"_s);
        bench.settle();
        QVERIFY(bench.document().cluster() != nullptr);
    }

    void theBarAgreesWithTheFindings_data()
    {
        QTest::addColumn<QString>("path");
        test::Sample sample(80);
        for (const std::string& fixture : test::fixtureNames("recovery")) {
            const QString version = QString::fromStdString(fixture).section(u"cases-"_s, 1);
            const QDir cases(QString::fromStdString(test::fixture(fixture)) + u'/' + version);
            for (const QString& name : cases.entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
                const QString path = cases.filePath(u"%1/before/%1-0"_s.arg(name));
                if (QFileInfo::exists(path) && !sample.skips()) {
                    QTest::newRow(qPrintable(version + u'/' + name)) << path;
                }
            }
        }
    }

    void theBarAgreesWithTheFindings()
    {
        QFETCH(QString, path);
        test::WindowBench bench;
        bench.open(path);

        // The verdict and the repair of a crash are shown once the user has said that the broker crashed.
        if (ui::Checks::of(bench.document()).assessment()->question != nullptr) {
            auto* const crashed = bench.window().findChild<QPushButton*>(u"verdict.crashed"_s);
            QVERIFY(crashed->isVisible() && !bench.window().verdictBar()->primaryButton()->isVisible());
            QTest::mouseClick(crashed, Qt::LeftButton);
            QCoreApplication::processEvents();
            bench.settle();
        }

        const ui::BarWords& bar = bench.window().verdictBar()->words();
        ui::Look worst = ui::Look::Ok;
        for (const core::Finding& finding : ui::Checks::of(bench.document()).findings()) {
            if (!core::isProblem(finding)) {
                continue;
            }
            worst = std::min(worst, ui::lookOf(finding.severity));
            const bool blocks =
                finding.effect == core::BrokerEffect::WillNotStart || finding.effect == core::BrokerEffect::DirOffline;
            QVERIFY2(!blocks || bar.start.look == ui::Look::Block, finding.id.c_str());
            QVERIFY2(finding.effect == core::BrokerEffect::Repairs || bar.start.look != ui::Look::Ok,
                     finding.id.c_str());
            QVERIFY(bar.adviceText != u"Nothing to do");
        }
        if (worst == ui::Look::Ok) {
            QVERIFY(bar.look >= ui::Look::Ok || bar.look == bar.start.look);
            return;
        }
        const core::Assessment& checked = *ui::Checks::of(bench.document()).assessment();
        QCOMPARE(bar.look, worstPresentLookOf(checked).value_or(worst));
        const core::Finding* const shown = bench.window().findChild<ui::HealthView*>()->chosenFinding();
        QVERIFY(shown != nullptr);
        QCOMPARE(ui::localized(shown->sentence), bar.details.front());

        const auto isOfLog = [](const core::Finding& each) {
            return core::isProblem(each) && each.file.ends_with(".log");
        };
        if (!core::repairSteps(checked, isOfLog).empty()) {
            QCOMPARE(bench.window().verdictBar()->primaryButton()->text(), u"Plan repair…"_s);
        }
    }
};

QTEST_MAIN(TestFirstScreen)
#include "tst_first_screen.moc"
