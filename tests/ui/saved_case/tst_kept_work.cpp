// What the window remembers of a case by itself.

#include <QComboBox>
#include <QDirIterator>
#include <QMenu>
#include <QPlainTextEdit>
#include <QTreeView>

#include <csignal>
#include <cstdio>

#include "tests/ui/saved_case/case_user.h"
#include "ui/document/work_store.h"
#include "ui/widgets/time_zones.h"
#include "ui/widgets/words.h"

using namespace Qt::StringLiterals;

namespace {

constexpr const char* kFolderOfKilledWriter = "SEGLENS_TEST_WRITER";

QString folderOfCases()
{
    return QFileInfo(QSettings().fileName()).path() + u"/cases"_s;
}

QStringList filesBelow(const QString& folder)
{
    QStringList files;
    for (QDirIterator each(folder, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); each.hasNext();) {
        files.push_back(each.next());
    }
    files.sort();
    return files;
}

void useSettingsIn(const QString& folder)
{
    QCoreApplication::setApplicationName(u"seglens-test"_s);
    QCoreApplication::setOrganizationName(u"seglens-test"_s);
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, folder);
}

/// Counts in the ticket, beside a long note, and prints each number once it is stored.
[[noreturn]] void editUntilKilled(const QString& folder)
{
    useSettingsIn(folder);
    for (;;) {
        const auto number = std::make_shared<int>();
        const auto countOn = [number](ui::CaseWork& work) {
            *number = work.ticket.toInt() + 1;
            work.ticket = QString::number(*number);
            work.note = QString(1'000'000, u'n');
        };
        ui::editStoredWork(u"killed"_s, countOn, [number](const core::Status& written) {
            std::fprintf(stderr, "stored %d\n", written ? *number : -1);
        });
        ui::waitForStoredWork();
    }
}

/// QProcess won't do, because the way it clones aborts the thread sanitizer.
QByteArray outputOfKilledWriter(const QString& folder, int delayMs)
{
    const QString command = u"echo $$; %1='%2' exec '%3' kept_work 2>&1 >/dev/null"_s.arg(
        QLatin1StringView(kFolderOfKilledWriter), folder, QCoreApplication::applicationFilePath());
    std::FILE* const pipe = ::popen(qPrintable(command), "r");
    if (pipe == nullptr) {
        return {};
    }

    QByteArray said;
    bool isKilled = false;
    for (int byte = std::fgetc(pipe); byte != EOF; byte = std::fgetc(pipe)) {
        said += static_cast<char>(byte);
        if (!isKilled && said.endsWith("stored ")) { // Qt may warn of something first
            QThread::msleep(static_cast<unsigned long>(delayMs));
            const int process = said.first(said.indexOf('\n')).toInt();
            isKilled = process > 0 && ::kill(process, SIGKILL) == 0;
        }
    }
    ::pclose(pipe);
    return said;
}

/// What `config` says, as Edit > Topic Settings loads it.
core::Settings settingsOf(const char* config)
{
    core::Settings settings;
    return core::readConfigFile(settings, config) ? settings : core::Settings();
}

} // namespace

class TestKeptWork : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase()
    {
        if (qEnvironmentVariableIsSet(kFolderOfKilledWriter)) {
            editUntilKilled(qEnvironmentVariable(kFolderOfKilledWriter));
        }
    }

    void theWorkOutlastsAnAddedLogAndARestart()
    {
        test::CaseUser user;
        const QStringList caseFiles = filesBelow(user.demo());
        user.open(user.demo());
        user.pinPage(u"overview"_s, u"all of it"_s);
        user.pinTwoViews();
        user.document().setGivenSettings(settingsOf("log.retention.hours=5\nssl.key.password=secret\n"));
        user.document().starts().setKind(ui::Starts::Kind::Clean);
        user.inReportDialog([](ui::ReportDialog& dialog) {
            QTest::keyClicks(dialog.findChild<QLineEdit*>(u"report.ticket"_s), u"SUP-17"_s);
            QTest::keyClicks(dialog.findChild<QPlainTextEdit*>(u"report.note"_s), u"Call back"_s);
            dialog.findChild<QComboBox*>(u"report.payloads"_s)->setCurrentText(u"Only in my figures"_s);
            QLineEdit* const zone = dialog.findChild<ui::ZoneBox*>()->lineEdit();
            zone->setText(u"kolkata"_s);
            emit zone->editingFinished();
        });
        user.window().addPaths({user.serverLog()});
        user.idle();

        for (const bool isRestarted : {false, true}) {
            if (isRestarted) {
                user.window().closePath();
                QCOMPARE(ui::zoneName(), u"UTC"_s);
                user.open(user.demo());
                QVERIFY2(user.window().banner()->text().contains(u"server.log"),
                         qPrintable(user.window().banner()->text()));
            }
            QCOMPARE(user.document().paths(), (QStringList{user.demo(), user.serverLog()}));
            QCOMPARE(user.pins().size(), 3U);
            QVERIFY(std::ranges::all_of(user.pins(), &ui::Pin::isDrawn));
            QVERIFY(user.pins().back().showsContents() && user.pins().back().caption == u"the order");
            QCOMPARE(user.document().givenSettings().retentionMs, 5 * 3'600'000);
            QCOMPARE(user.document().starts().kind(), ui::Starts::Kind::Clean);
            QCOMPARE(ui::formatTime(0), u"1970-01-01 05:30:00.000"_s);
            user.inReportDialog([](ui::ReportDialog& dialog) {
                const ui::ReportRequest request = dialog.request();
                QVERIFY(request.ticket == u"SUP-17" && request.note == u"Call back" && request.contentsInFigures);
                QCOMPARE(request.zone.name, "Asia/Kolkata");
            });
        }

        QCOMPARE(filesBelow(user.demo()), caseFiles);
        ui::waitForStoredWork();
        const QStringList stored = filesBelow(folderOfCases()).filter(u".json"_s);
        QCOMPARE(stored.size(), 1);
        QVERIFY(!test::textOfFile(stored.front()).contains("secret"));
        for (const QString& path : {folderOfCases(), stored.front()}) {
            QCOMPARE(QFileInfo(path).permissions().toInt() & 0x77, 0); // for the group and for others
        }

        // What changes the answer can be taken back, and the rest stays.
        user.window().banner()->button()->click();
        user.idle();
        user.open(user.demo());
        QCOMPARE(user.document().paths(), QStringList{user.demo()});
        QVERIFY(user.work().choices.isEmpty() && user.pins().size() == 3 && user.work().ticket == u"SUP-17");
    }

    void aPartitionSharesTheWorkOnItsLogDir()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.pinTwoViews();
        user.open(user.orders());
        QCOMPARE(ui::Pins::of(user.document()).list().size(), 2U);
        QVERIFY(user.window().banner()->text().contains(u"earlier pins"));
    }

    void aReportFromAPartitionHasThePinsOfTheWholeCase()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.pinPage(u"overview"_s, u"all of it"_s);
        user.pinTwoViews();
        QCOMPARE(ui::reportSourceOf(user.document(), {}).options.pins.size(), 3U);
        QCOMPARE(ui::reportSourceOf(user.document(), {.ofOpenPartition = true}).options.pins.size(), 2U);
    }

    void anotherClusterAtTheSamePathGetsNothing()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.pinTwoViews();
        user.window().addPaths({user.serverLog()});
        user.idle();

        const QString meta = user.demo() + u"/meta.properties"_s;
        test::writeText(meta, test::textOfFile(meta).replace("Cluster00001A", "Cluster00002A"));
        user.open(user.demo());
        QVERIFY(user.pins().empty());
        QCOMPARE(user.document().paths(), QStringList{user.demo()});
    }

    void anotherServerLogAtTheSamePathGetsNothing()
    {
        test::CaseUser user;
        user.open(user.serverLog());
        ui::KeptWork::of(user.document()).edit([](ui::CaseWork& work) { work.ticket = u"SUP-17"_s; });
        user.open(user.serverLog());
        QCOMPARE(user.work().ticket, u"SUP-17"_s);

        test::writeText(user.serverLog(), test::textOfFile(user.serverLog()).replace("nodeId=1", "nodeId=22"));
        user.open(user.serverLog());
        QVERIFY(user.work().ticket.isEmpty());
    }

    void theWordOnACrashHoldsOnlyForTheSameFiles()
    {
        using Source = core::StartOptions::Source;
        test::CaseUser user;
        user.open(user.demo());
        user.document().setStatedSource(Source::LiveCopy);
        user.open(user.demo());
        QCOMPARE(user.document().statedSource(), Source::LiveCopy);

        test::writeText(user.demo() + u"/cleaner-offset-checkpoint"_s, "0\n1\nprices 0 1234567\n");
        user.open(user.demo());
        QCOMPARE(user.document().statedSource(), Source::Auto);
    }

    void anAddedFileThatIsGoneIsNamed()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.window().addPaths({user.serverLog()});
        user.idle();
        QVERIFY(QFile::remove(user.serverLog()));
        user.open(user.demo());
        QCOMPARE(user.document().paths(), QStringList{user.demo()});
        QCOMPARE(user.window().banner()->text(), u"Added to this case earlier, but no longer there: server.log"_s);
    }

    void openRecentForgetsIt()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.pinTwoViews();
        user.program().recent().clear(); // which would leave no way to forget it

        const QList<QMenu*> menus = user.window().findChildren<QMenu*>();
        QMenu* const recent = *std::ranges::find(menus, u"Open Rece&nt"_s, &QMenu::title);
        emit recent->aboutToShow();
        recent->findChild<QMenu*>(u"menu.forget"_s)->actions().front()->trigger();
        user.answer(u"Forget"_s);

        QTRY_VERIFY(user.program().recent().entries().isEmpty());
        QVERIFY(user.window().workspace() == nullptr && filesBelow(folderOfCases()).isEmpty());
    }

    void twoWindowsDoNotOverwriteEachOther()
    {
        test::CaseUser user;
        user.open(user.demo());
        const ui::Document other(user.demo());
        QTRY_VERIFY(other.hasGlance());
        ui::KeptWork::of(other).edit([](ui::CaseWork& work) { work.note = u"Call back"_s; });
        user.pinTwoViews();
        user.inReportDialog([](ui::ReportDialog& /*only looked at*/) {});

        user.open(user.demo());
        QVERIFY(user.pins().size() == 2 && user.work().note == u"Call back");
    }

    void storedWorkThatCannotBeReadIsNotOverwritten()
    {
        test::CaseUser user;
        user.open(user.demo());
        user.document().setNow(core::TimestampMs{1000});
        ui::waitForStoredWork();
        const QString file = filesBelow(folderOfCases()).filter(u".json"_s).value(0);
        const QByteArray newer = test::textOfFile(file).replace("\"version\": 1", "\"version\": 2");
        test::writeText(file, newer);

        user.open(user.demo());
        QVERIFY(user.window().banner()->text().contains(u"format version 2"));
        user.document().setNow(core::TimestampMs{2000});
        QTRY_VERIFY(user.window().banner()->text().contains(u"kept only until you close it"));
        QCOMPARE(test::textOfFile(file), newer);
    }

    void aKillLosesAtMostTheLastEdit()
    {
        const QTemporaryDir folder;
        useSettingsIn(folder.path());
        for (int round = 0; round < 12; ++round) {
            // The delays differ, so that the kills meet different parts of a write.
            const QByteArray said = outputOfKilledWriter(folder.path(), round);
            const int confirmed = said.trimmed().split(' ').last().toInt();
            const auto stored = ui::readStoredWork(u"killed"_s);
            QVERIFY2(confirmed > round && stored && stored.value(), said.constData());
            QVERIFY(stored.value()->ticket.toInt() >= confirmed && stored.value()->note.size() == 1'000'000);
        }
    }

    void theFieldsOfARecordFollowTheZone()
    {
        test::CaseUser user;
        user.open(user.orders());
        user.workspace().showPage(u"log"_s);
        user.workspace().selection().select({.dir = u"orders-0"_s, .offset = core::Offset{5}});
        user.trigger(u"view.record"_s);
        const auto shows = [&user](const QString& hour) {
            const QAbstractItemModel* const fields =
                user.window().layoutOfDocks().panel(u"fields"_s)->findChild<QTreeView*>()->model();
            const auto flags = Qt::MatchContains | Qt::MatchRecursive;
            return !fields->match(fields->index(0, 1), Qt::DisplayRole, hour, 1, flags).isEmpty();
        };
        QTRY_VERIFY(shows(u"2025-03-03 08:"_s));
        ui::KeptWork::of(user.document()).edit([](ui::CaseWork& work) { work.zone = u"Asia/Shanghai"_s; });
        QTRY_VERIFY(shows(u"2025-03-03 16:"_s));
    }

    void aReportIsInTheZoneOfTheCaseAndInTheFormOfItsName()
    {
        test::CaseUser user;
        const QString logDir = user.folder() + u"/broker"_s;
        test::copyTree(test::fixture("account/pictured") + "/pictured/data", logDir.toStdString());
        user.open(logDir);
        const auto written = [&user](const QString& name) {
            const QString file = user.folder() + u'/' + name;
            user.inReportDialog([&file](ui::ReportDialog& dialog) {
                dialog.findChild<QLineEdit*>(u"report.file"_s)->setText(file);
                dialog.writeButton()->click();
            });
            user.idle();
            return QString::fromUtf8(test::textOfFile(file));
        };
        const QString inUtc = written(u"utc.md"_s);
        ui::KeptWork::of(user.document()).edit([](ui::CaseWork& work) { work.zone = u"Asia/Kolkata"_s; });
        const QString inIndia = written(u"india.MD"_s);

        // India is five and a half hours ahead.
        QVERIFY(inUtc.contains(u"on 2026-12-28 between 12:13 and 13:35 UTC"));
        QVERIFY(inIndia.contains(u"on 2026-12-28 between 17:43 and 19:05 Asia/Kolkata") && inIndia.startsWith(u'#'));
        QVERIFY(inIndia.contains(u"and between 20:55 and 21:01 Asia/Kolkata"));

        // There, midnight lies within the first span.
        ui::KeptWork::of(user.document()).edit([](ui::CaseWork& work) { work.zone = u"Australia/Sydney"_s; });
        QVERIFY(written(u"sydney.md"_s).contains(u"on 2026-12-28 between 23:13 and 2026-12-29 00:35 Australia/Sydney"));
        QVERIFY(written(u"x.pdf"_s).startsWith(u"%PDF"));
    }
};

QTEST_MAIN(TestKeptWork)
#include "tst_kept_work.moc"
