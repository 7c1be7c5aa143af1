// What outlives the program: the recent list and the preferences.

#include <QtTest>

#include "ui/document/preferences.h"
#include "ui/document/recent.h"

using namespace ui;
using namespace Qt::StringLiterals;

class TestShellRecent : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init() { QSettings().clear(); }
    void cleanup() { QThreadPool::globalInstance()->waitForDone(); }
    void newestFirstAndOnce();
    void keepsTwentyAndThePinned();
    void remembersTheVerdict();
    void removing();
    void preferencesAreKept();
    void badPreferencesAreRefused();
    void resetRestores();
    void nothingWaitsForTheFile();

private:
    QTemporaryDir settings_;
};

void TestShellRecent::initTestCase()
{
    QVERIFY(settings_.isValid());
    QCoreApplication::setApplicationName(u"seglens-test"_s);
    QCoreApplication::setOrganizationName(u"seglens-test"_s);
    QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, settings_.path());
}

void TestShellRecent::newestFirstAndOnce()
{
    Recent recent;
    QSignalSpy changed(&recent, &Recent::changed);
    recent.opened(u"/a"_s);
    recent.opened(u"/b"_s);
    recent.opened(u"/a"_s);
    const QList<RecentEntry> entries = Recent().entries(); // as another window reads them
    QCOMPARE(entries.size(), 2);
    QCOMPARE(entries[0].path, u"/a"_s);
    QCOMPARE(changed.count(), 3);
    QCOMPARE(recent.last(), u"/a"_s);
    recent.setPinned(u"/b"_s, true);
    QCOMPARE(recent.last(), u"/a"_s); // pinned ones come first in the list, not in time
}

void TestShellRecent::keepsTwentyAndThePinned()
{
    Recent recent;
    recent.opened(u"/pinned"_s);
    recent.setPinned(u"/pinned"_s, true);
    for (int i = 0; i < 30; ++i) {
        recent.opened(u"/%1"_s.arg(i));
    }
    const QList<RecentEntry> entries = recent.entries();
    QCOMPARE(entries.size(), 21);
    QCOMPARE(entries[0].path, u"/pinned"_s);
    QVERIFY(recent.isPinned(u"/pinned"_s));
    recent.clear();
    QCOMPARE(recent.entries().size(), 1);
}

void TestShellRecent::remembersTheVerdict()
{
    Recent recent;
    recent.opened(u"/a"_s);
    QVERIFY(!recent.entries()[0].problem);
    core::Finding loss;
    loss.id = "batch-crc-mismatch";
    loss.segment = core::Offset{49};
    loss.severity = core::Severity::Loss;
    core::Finding normal;
    normal.harmless = true;
    const core::Problem problem = core::verdictOf(std::vector{loss, loss, normal}).problem;
    recent.judged(u"/a"_s, problem);
    const core::Problem stored = recent.entries()[0].problem.value();
    QCOMPARE(stored.rating, core::Rating::Loss);
    QCOMPARE(core::headlineOf(stored), core::headlineOf(problem));
    core::RecordCount total(103, core::CountBound::AtLeast);
    total += core::RecordCount(3360, core::CountBound::UpTo);
    recent.judged(u"/a"_s, problem, total);
    QVERIFY(recent.entries()[0].lost == total);
    recent.judged(u"/a"_s, core::verdictOf({}, {}, {.progress = core::Coverage::Progress::Stopped}).problem);
    QVERIFY(!recent.entries()[0].problem && recent.entries()[0].lost.count() == 0);
    recent.judged(u"/never opened"_s, {});
    QCOMPARE(recent.entries().size(), 1);
}

void TestShellRecent::removing()
{
    Recent recent;
    recent.opened(u"/a"_s);
    recent.opened(u"/b"_s);
    recent.remove(u"/a"_s);
    QCOMPARE(recent.entries().size(), 1);
    QCOMPARE(recent.entries()[0].path, u"/b"_s);
}

void TestShellRecent::preferencesAreKept()
{
    Preferences preferences;
    QSignalSpy changed(&preferences, &Preferences::changed);
    preferences.setLanguage(u"zh_CN"_s);
    preferences.setTheme(Theme::Dark);
    preferences.setZone(ZoneChoice::Local);
    preferences.setTextPercent(150);
    preferences.setBytesPerRow(32);
    preferences.setFieldTints(false);
    preferences.setBackupFolder(u"/backups"_s);
    QCOMPARE(changed.count(), 7);
    preferences.setTheme(Theme::Dark);
    QCOMPARE(changed.count(), 7); // nothing changed
    QThreadPool::globalInstance()->waitForDone();
    const Preferences again;
    QCOMPARE(again.language(), u"zh_CN"_s);
    QCOMPARE(again.theme(), Theme::Dark);
    QCOMPARE(again.zone(), ZoneChoice::Local);
    QCOMPARE(again.textPercent(), 150);
    QCOMPARE(again.bytesPerRow(), 32);
    QCOMPARE(again.fieldTints(), false);
    QCOMPARE(again.backupFolder(), u"/backups"_s);
}

void TestShellRecent::badPreferencesAreRefused()
{
    QSettings settings;
    settings.setValue(u"theme"_s, 77);
    settings.setValue(u"textPercent"_s, u"large"_s);
    settings.setValue(u"bytesPerRow"_s, -5);
    settings.setValue(u"historySteps"_s, 2'000'000'000);
    Preferences preferences;
    QCOMPARE(preferences.theme(), Theme::Dark); // the nearest that there is
    QCOMPARE(preferences.textPercent(), 100);
    QCOMPARE(preferences.bytesPerRow(), 8);
    QCOMPARE(preferences.historySteps(), Preferences::kMostHistorySteps);
    preferences.setBytesPerRow(17);
    QCOMPARE(preferences.bytesPerRow(), 32);
}

void TestShellRecent::resetRestores()
{
    Preferences preferences;
    preferences.setTheme(Theme::Dark);
    preferences.setTextPercent(200);
    Recent().opened(u"/a"_s);
    preferences.reset();
    QCOMPARE(preferences.theme(), Theme::System);
    QCOMPARE(preferences.textPercent(), 100);
    QCOMPARE(Recent().entries().size(), 1); // the list is not a preference
}

void TestShellRecent::nothingWaitsForTheFile()
{
    Recent().opened(u"/a"_s);
    QThreadPool::globalInstance()->waitForDone();
    QLockFile busy(QSettings().fileName() + u".lock"_s); // as another process holds it while it writes
    QVERIFY(busy.tryLock());
    Recent().opened(u"/b"_s);
    Recent().remove(u"/a"_s);
    Preferences().setTextPercent(150);
    QCOMPARE(Recent().entries().size(), 1);
    QCOMPARE(Recent().last(), u"/b"_s);
    QCOMPARE(Preferences().textPercent(), 150);
    busy.unlock();

    QThreadPool::globalInstance()->waitForDone();
    QSettings written;
    QCOMPARE(written.value(u"textPercent"_s).toInt(), 150);
    QVERIFY(!written.contains(u"recent/2/path"_s));
    QCOMPARE(written.beginReadArray(u"recent"_s), 1);
    written.setArrayIndex(0);
    QCOMPARE(written.value(u"path"_s).toString(), u"/b"_s);
}

QTEST_GUILESS_MAIN(TestShellRecent)
#include "tst_shell_recent.moc"
