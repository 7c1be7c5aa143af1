// No page clips its text, and panes keep their sizes.
#include <QDockWidget>
#include <QLineEdit>
#include <QMenu>
#include <QMenuBar>
#include <QTableWidget>
#include <QTest>
#include <QTreeView>

#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window/hanging_folder.h"
#include "tests/ui/window/place_recorder.h"
#include "tests/ui/window_bench.h"
#include "ui/analysis/sheet_table.h"
#include "ui/document/checks.h"
#include "ui/jobs/job.h"
#include "ui/jobs/job_list.h"
#include "ui/widgets/banner.h"
#include "ui/window/settings_dialog.h"

using namespace Qt::StringLiterals;

class TestWindowLayout : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void findsClippedText()
    {
        QWidget window;
        QLabel label(u"A sentence that needs room"_s, &window);
        window.resize(400, 100);
        window.show();
        QCOMPARE(test::clippedTexts(window), QStringList());
        label.move(390, 0);
        QCOMPARE(test::clippedTexts(window), QStringList{label.text()});
        label.setGeometry(0, 0, 30, 30);
        QCOMPARE(test::clippedTexts(window), QStringList{label.text()});
    }

    void findsClippedCellsAndHeaders()
    {
        QTableWidget table(1, 1);
        table.setHorizontalHeaderLabels({u"Largest timestamp"_s});
        table.setItem(0, 0, new QTableWidgetItem(u"1700000000000"_s));
        table.setColumnWidth(0, 200);
        table.show();
        QCOMPARE(test::clippedTexts(table), QStringList());
        table.setColumnWidth(0, 60);
        QCOMPARE(test::clippedTexts(table).size(), 2);
        table.item(0, 0)->setToolTip(table.item(0, 0)->text());
        QCOMPARE(test::clippedTexts(table), QStringList{u"Largest timestamp"_s});
    }

    void noPageClipsText_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("percent");
        QTest::addColumn<QString>("language");
        QTest::addColumn<QString>("family");
        // Of the usual interface fonts, DejaVu Sans has the widest letters and Noto Sans CJK the highest lines.
        const QString wide = u"DejaVu Sans"_s;
        const QString high = u"Noto Sans CJK SC"_s;
        QTest::newRow("smallest") << QSize(1000, 640) << 100 << u"en"_s << wide;
        QTest::newRow("smallest, high lines") << QSize(1000, 640) << 100 << u"en"_s << high;
        QTest::newRow("smallest, Chinese") << QSize(1000, 640) << 100 << u"zh_CN"_s << wide;
        QTest::newRow("usual") << QSize(1440, 900) << 100 << u"en"_s << wide;
        QTest::newRow("projector") << QSize(1920, 1080) << 150 << u"en"_s << wide;
    }

    void noPageClipsText()
    {
        QFETCH(QSize, size);
        QFETCH(int, percent);
        QFETCH(QString, language);
        QFETCH(QString, family);
        test::WindowBench bench;
        bench.program().preferences().setLanguage(language);
        bench.program().preferences().setTextPercent(percent);
        QFont font = QApplication::font();
        font.setFamilies({family, font.families().constLast()});
        QApplication::setFont(font);
        QCOMPARE(QFontInfo(font).family(), family);
        QStringList failures;
        for (const QString& path : {bench.demo(), bench.orders()}) {
            bench.open(path);
            bench.window().resize(size);
            for (const ui::ViewSpec& spec : ui::allViews()) {
                const QString id = QString::fromLatin1(spec.id);
                if (!bench.workspace().canShow(id)) {
                    continue;
                }
                bench.workspace().showPage(id);
                bench.settle();
                QCoreApplication::processEvents();
                if (!QTest::qWaitFor([&] { return test::clippedTexts(bench.window()).isEmpty(); }, 2000)) {
                    failures.push_back(id);
                    qInfo() << id << test::clippedTexts(bench.window());
                }
                bench.workspace().closePage(id);
            }
        }
        QVERIFY2(failures.isEmpty(), qPrintable(failures.join(u'\n')));
    }

    /// Another font moves the width at which a text no longer fits, so every width near it is tried.
    void aCellIsWholeOrHasAToolTip()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        bench.workspace().showPage(u"retention"_s);
        bench.settle();
        bench.window().findChild<QAbstractButton*>(u"size.tables"_s)->click();
        bench.settle();
        auto* const table = bench.workspace().view(u"size"_s)->findChild<ui::SheetTableView*>(u"segments"_s);
        QVERIFY(table != nullptr && table->model()->rowCount() > 0);
        QTRY_VERIFY(table->width() > 0); // until it is laid out, nothing is painted
        constexpr int kReasonColumn = 3;
        QCOMPARE(table->model()->headerData(kReasonColumn, Qt::Horizontal).toString(), u"Reason"_s);
        const QString reason = table->model()->index(0, kReasonColumn).data().toString();
        const int text = table->fontMetrics().horizontalAdvance(reason);
        for (int width = text - 2; width <= text + 24; ++width) {
            table->setColumnWidth(kReasonColumn, width);
            QCOMPARE(test::clippedTexts(*table).join(u'|'), QString());
        }
    }

    void panesKeepTheirSizes()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        ui::MainWindow& window = bench.window();
        window.layoutOfDocks().setShown(u"files"_s, true);
        window.layoutOfDocks().setShown(u"bytes"_s, true);
        const QWidget* bytes = window.layoutOfDocks().panel(u"bytes"_s);
        const QDockWidget* files = window.layoutOfDocks().dock(u"files"_s);
        QTRY_COMPARE(bytes->height(), 224);
        QTRY_COMPARE(files->width(), 372);
        const QPoint separator(files->geometry().right() + 2, files->geometry().center().y());
        QTest::mousePress(&window, Qt::LeftButton, {}, separator);
        QTest::mouseMove(&window, separator + QPoint(40, 0));
        QTRY_COMPARE(files->width(), 412);
        QTest::mouseRelease(&window, Qt::LeftButton, {}, separator + QPoint(40, 0));
        for (const QString& page : {u"indexes"_s, u"startup"_s, u"health"_s}) {
            window.showPage(page);
            bench.settle();
        }
        QTRY_COMPARE(bytes->height(), 224);
        window.resize(1000, 640);
        QTRY_VERIFY(files->width() < 50);
        window.resize(1440, 900);
        QTRY_COMPARE(files->width(), 412);
        QTRY_COMPARE(bytes->height(), 224);
    }

    void nothingMovesByItself_data()
    {
        QTest::addColumn<QSize>("size");
        QTest::addColumn<int>("percent");
        QTest::addColumn<QString>("language");
        QTest::newRow("laptop") << QSize(1366, 768) << 100 << u"en"_s;
        QTest::newRow("large text") << QSize(1366, 768) << 200 << u"en"_s;
        QTest::newRow("tall, Chinese") << QSize(1920, 1080) << 100 << u"zh_CN"_s;
    }

    void nothingMovesByItself()
    {
        QFETCH(QSize, size);
        QFETCH(int, percent);
        QFETCH(QString, language);
        test::WindowBench bench;
        bench.program().preferences().setLanguage(language);
        bench.program().preferences().setTextPercent(percent);
        bench.open(bench.orders());
        ui::MainWindow& window = bench.window();
        window.resize(size);

        const auto settle = [&] {
            int quiet = 0; // wrapped labels and docks each take a layout pass
            QVERIFY(QTest::qWaitFor([&] { return (quiet = window.isLoaded() ? quiet + 1 : 0) > 5; }, 60'000));
        };
        QString moves;
        const auto record = [&](const QString& page, const QString& name, const std::function<void()>& work) {
            window.showPage(page);
            settle();
            test::PlaceRecorder recorder(window);
            connect(&ui::Checks::of(bench.document()), &ui::Checks::verdictChanged, &recorder,
                    &test::PlaceRecorder::paintBeforeOtherEvents);
            work();
            settle();
            // A repair replaces all panes of Health, and the notes are at the foot of both the old and the new one.
            QStringList own = recorder.moves().split(u'\n', Qt::SkipEmptyParts);
            own.removeIf([&](const QString& move) { return name == u"repair" && move.contains(u"health.notesRow"); });
            if (!own.isEmpty()) {
                moves += u"\n%1 on %2:\n%3"_s.arg(name, page, own.join(u'\n'));
            }
        };

        record(u"log"_s, u"scan"_s, [&] {
            const test::HangingFolder slow(bench.orders());
            bench.document().reload();
            QTRY_VERIFY(window.findChild<QWidget*>(u"status.stop"_s)->isVisible());
        });
        record(u"log"_s, u"filter"_s, [&] { QTest::keyClicks(window.findChild<QLineEdit*>(u"filter"_s), u"paid"_s); });
        record(u"log"_s, u"other reading"_s, [&] {
            window.findChild<QLineEdit*>(u"filter"_s)->setText(u"pai[d]"_s);
            QTRY_VERIFY(window.findChild<QWidget*>(u"log.otherReading"_s)->isVisible());
        });
        record(u"log"_s, u"message"_s,
               [&] { emit bench.workspace().pages().notified(u"A long message. "_s.repeated(12)); });
        QCOMPARE(test::clippedTexts(*window.banner()), QStringList());
        record(u"indexes"_s, u"scan"_s, [&] { bench.document().reload(); });
        record(u"health"_s, u"scan"_s, [&] { bench.document().reload(); });
        record(u"health"_s, u"repair"_s, [&] {
            window.findChild<QAbstractButton*>(u"verdict.primary"_s)->click();
            QTRY_VERIFY_WITH_TIMEOUT(bench.document().hasWritten(), 60'000);
        });

        // The follow-up of that repair arrives after the next problem is listed.
        QVERIFY(QFile::remove(bench.orders() + u"/00000000000000000554.index"_s));
        bench.document().reload();
        record(u"health"_s, u"follow-up"_s, [&] { bench.document().reload(); });
        QVERIFY(window.findChild<QWidget*>(u"health.followUpsRow"_s)->isVisible());
        QVERIFY2(moves.isEmpty(), qPrintable(moves));
    }

    void aLongVerdictUnfoldsOnRequest()
    {
        ui::VerdictBar bar;
        bar.resize(900, 40);
        bar.show();
        auto* const more = bar.findChild<QAbstractButton*>(u"verdict.unfold"_s);
        bar.setContent({.words = {.headline = u"Short."_s}});
        const int height = bar.sizeHint().height();
        QVERIFY(!more->isVisible());

        bar.setContent({.words = {.headline = u"Many records are lost. "_s.repeated(24)}});
        QCOMPARE(bar.sizeHint().height(), height);
        QVERIFY(more->isVisible());
        more->click();
        bar.resize(900, bar.sizeHint().height());
        QTRY_COMPARE(test::clippedTexts(bar), QStringList());
    }

    void largeTextLeavesStartupItsWidth()
    {
        test::WindowBench bench;
        bench.program().preferences().setTextPercent(200);
        bench.open(bench.orders());
        bench.window().resize(1366, 768);
        bench.window().showPage(u"startup"_s);
        bench.settle();
        const auto* const table = bench.window().findChild<QTableView*>(u"startup.actions"_s);
        QTRY_VERIFY(table->width() > 1300);
    }

    void workWithoutADocumentIsListed()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        ui::MainWindow& window = bench.window();
        window.closePath();
        const ui::JobList& list = *ui::JobList::of(window);
        const auto wait = [](const core::RunContext& context) -> core::Result<int> {
            while (!context.stopRequested()) {
                QThread::msleep(1);
            }
            return core::Error{core::Errc::Cancelled, "stopped"};
        };
        ui::Job<int> kept(u"Kept"_s, wait);
        auto dropped = std::make_unique<ui::Job<int>>(u"Dropped"_s, wait);
        ui::JobList::watch(&kept, *window.centralWidget());
        ui::JobList::watch(dropped.get(), window);
        QTRY_COMPARE(list.runningCount(), 2);
        window.findChild<QAbstractButton*>(u"status.jobs"_s)->click();
        QTRY_VERIFY(window.layoutOfDocks().panel(u"jobs"_s)->isVisible());

        dropped.reset();
        window.findChild<QAbstractButton*>(u"status.stop"_s)->click();
        QTRY_COMPARE(
            std::ranges::count(std::span(list.rows()).last(2), ui::ListedJob::State::Stopped, &ui::ListedJob::state),
            2);
        window.layoutOfDocks().setShown(u"jobs"_s, false);
    }

    void theMenusOfAClusterShareTheirRow()
    {
        test::WindowBench bench;
        bench.open(QString::fromStdString(test::sourceDir() + "/resources/demo-cluster"));
        bench.window().resize(1366, 768);
        QTRY_COMPARE(bench.window().menuWidget()->width(), 1366);
        QTRY_VERIFY(bench.window().menuBar()->width() < 683);
    }

    void theSmallestWindowShowsTheRebuildButtonAndUnits()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        bench.window().layoutOfDocks().setShown(u"files"_s, true);
        const auto* const files = bench.window().findChild<QWidget*>(u"files"_s)->findChild<QTreeView*>();
        QVERIFY(files->columnWidth(1) >= files->fontMetrics().horizontalAdvance(u"88.8 MiB"_s) + 12);
        bench.window().resize(900, 520);
        bench.workspace().showPage(u"indexes"_s);
        bench.settle();
        const auto* const button = bench.window().findChild<QWidget*>(u"indexes.rebuild"_s);
        QTRY_COMPARE(button->visibleRegion().boundingRect(), button->rect());
    }

    void theGoFieldGivesWayToTheBreadcrumb()
    {
        test::WindowBench bench;
        QVERIFY(QDir().rename(bench.orders(), bench.demo() + u"/orders-by-region-0"_s));
        bench.open(bench.demo() + u"/orders-by-region-0"_s);
        bench.window().resize(1366, 768);
        const auto* const topic = bench.window().findChild<QWidget*>(u"crumb.topic"_s);
        const QWidget* const crumbs = topic->parentWidget();
        QTRY_VERIFY(bench.window().findChild<QMenuBar*>()->width() < 683); // it shares their row
        QTRY_VERIFY(crumbs->sizeHint().width() > 0 && crumbs->width() >= crumbs->sizeHint().width());
    }

    void largeTextLeavesThePartitionItsName()
    {
        test::WindowBench bench;
        QVERIFY(QDir().rename(bench.orders(), bench.demo() + u"/orders-by-region-and-country-0"_s));
        bench.open(bench.demo() + u"/orders-by-region-and-country-0"_s);
        bench.program().preferences().setTextPercent(200);
        const auto restore = qScopeGuard([&bench] { bench.program().preferences().setTextPercent(100); });
        const auto* const partition = bench.window().findChild<QWidget*>(u"crumb.partition"_s);
        bench.window().resize(4000, 768);
        QTRY_VERIFY(partition->parentWidget()->width() > 1366);
        const int whole = partition->width();

        bench.window().resize(1366, 768);
        QTRY_VERIFY(partition->parentWidget()->width() < 1366);
        QTRY_COMPARE(partition->width(), whole);
    }

    void aSearchOfTheSettingsOutlastsANewLanguage()
    {
        ui::Preferences preferences;
        ui::SettingsDialog dialog(preferences, nullptr);
        const QList<QLabel*> labels = dialog.findChildren<QLabel*>(Qt::FindDirectChildrenOnly);
        QVERIFY(!std::ranges::all_of(labels, &QLabel::isHidden));
        dialog.findChild<QLineEdit*>()->setText(u"no such setting"_s);
        QVERIFY(std::ranges::all_of(labels, &QLabel::isHidden));

        QEvent change(QEvent::LanguageChange);
        QCoreApplication::sendEvent(&dialog, &change);
        QVERIFY(std::ranges::all_of(labels, &QLabel::isHidden));
    }

    void noMenuRepeatsAMnemonic()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        QStringList repeated;
        const std::function<void(const QWidget&)> visit = [&](const QWidget& menu) {
            QHash<QKeySequence, QString> taken;
            for (const QAction* const action : menu.actions()) {
                const QKeySequence key = QKeySequence::mnemonic(action->text());
                if (!key.isEmpty() && taken.contains(key)) {
                    repeated << taken[key] + u" and "_s + action->text();
                }
                taken[key] = action->text();
                if (action->menu() != nullptr) {
                    visit(*action->menu());
                }
            }
        };
        const QMenuBar* const bar = bench.window().findChild<QMenuBar*>();
        for (const auto& [language, first] : {std::pair(u"zh_CN"_s, u"文件(&F)"_s), std::pair(u"en"_s, u"&File"_s)}) {
            bench.program().preferences().setLanguage(language);
            QTRY_COMPARE(bar->actions().front()->text(), first);
            visit(*bar);
        }
        QVERIFY2(repeated.isEmpty(), qPrintable(repeated.join(u'\n')));
    }

    void tabsStayInPlace()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        QTabBar* const tabs = bench.workspace().tabs();
        const auto placeOn = [&](int tab) {
            tabs->setCurrentIndex(tab);
            bench.settle();
            for (int round = 0; round < 5; ++round) { // wrapped labels and docks each take a layout pass
                QCoreApplication::processEvents();
            }
            return tabs->mapTo(&bench.window(), QPoint());
        };
        for (const QSize size : {QSize(1000, 640), QSize(1440, 900)}) {
            bench.window().resize(size);
            const QPoint onHealth = placeOn(0);
            for (int tab = 1; tab < tabs->count(); ++tab) {
                QCOMPARE(placeOn(tab), onHealth);
            }
        }
        placeOn(2);
    }
};

QTEST_MAIN(TestWindowLayout)
#include "tst_window_layout.moc"
#include "ui/window/verdict_bar.h"
