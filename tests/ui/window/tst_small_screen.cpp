// Every page and dialog works on the smallest screen, which is a full HD laptop at 200 %.
#include <QDialog>
#include <QTest>
#include <QTreeView>

#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"

using namespace Qt::StringLiterals;

namespace {

constexpr QSize kSmallScreen(960, 540);

/// Fields, tables and rows of bytes show the user's data, which can have any length.
bool showsData(const QWidget& widget)
{
    const QWidget* const area = qobject_cast<const QAbstractScrollArea*>(widget.parentWidget());
    return widget.inherits("QLineEdit") || (area != nullptr && !area->inherits("ui::StartMatrix"));
}

/// Among data, a name is known by its cut: it is one word without its middle.
QStringList cutNames(QWidget& window)
{
    static const QRegularExpression hollowWord(uR"(^\p{L}+…\p{L}[\w-]*$)"_s);
    QStringList cut;
    for (QWidget* const widget : window.findChildren<QWidget*>()) {
        const auto* const label = qobject_cast<ui::ElidedLabel*>(widget);
        const QString whole = label != nullptr ? label->text() : widget->property("text").toString();
        const bool mayHaveDots = showsData(*widget) || whole.contains(u'…') || whole.contains(u'/');
        for (const test::PaintedText& painted : test::paintedTexts(*widget)) {
            if (mayHaveDots ? painted.text.contains(hollowWord) && !whole.contains(u'/')
                            : painted.text.contains(u'…')) {
                cut << painted.text;
            }
        }
    }
    return cut;
}

QStringList faultsOf(QWidget& window, const QString& name)
{
    QStringList faults = test::clippedTexts(window);
    if (window.width() > kSmallScreen.width() || window.height() > kSmallScreen.height()) {
        faults << u"it is %1x%2"_s.arg(window.width()).arg(window.height());
    }
    for (const auto* const button : window.findChildren<QAbstractButton*>()) {
        if (button->isVisible() && button->window() == &window && test::sticksOut(button)) {
            faults << u"out of reach: "_s + button->objectName() + button->text();
        }
    }
    faults << cutNames(window);
    for (QString& fault : faults) {
        fault.prepend(name + u": "_s);
    }
    return faults;
}

void settle(ui::MainWindow& window)
{
    int quiet = 0; // wrapped labels and docks each take a layout pass
    QVERIFY(QTest::qWaitFor([&] { return (quiet = window.isLoaded() ? quiet + 1 : 0) > 5; }, 90'000));
}

void openSmall(test::WindowBench& bench, const QString& path)
{
    bench.open(path);
    bench.window().resize(kSmallScreen);
    settle(bench.window());
}

void addLanguages()
{
    QTest::addColumn<QString>("language");
    QTest::newRow("en") << u"en"_s;
    QTest::newRow("zh") << u"zh_CN"_s;
}

} // namespace

class TestSmallScreen : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyPageFits_data() { addLanguages(); }

    void everyPageFits()
    {
        QFETCH(QString, language);
        test::WindowBench bench;
        bench.program().preferences().setLanguage(language);
        const QString cluster = QString::fromStdString(test::sourceDir() + "/resources/demo-cluster");

        QStringList faults;
        for (const QString& path : {bench.orders(), bench.demo(), cluster}) {
            openSmall(bench, path);
            for (const ui::ViewSpec& spec : ui::allViews()) {
                const QString id = QString::fromLatin1(spec.id);
                if (bench.workspace().canShow(id)) {
                    bench.window().showPage(id);
                    settle(bench.window());
                    faults << faultsOf(bench.window(), QFileInfo(path).fileName() + u'-' + id);
                    bench.workspace().closePage(id);
                }
            }
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }

    void theFieldsOfABatchHaveWholeNames()
    {
        test::WindowBench bench;
        openSmall(bench, bench.orders());
        for (const QString& page : {u"log"_s, u"bytes"_s}) {
            bench.window().showPage(page);
            settle(bench.window());
        }
        QWidget* const rows = bench.workspace().view(u"log"_s)->findChild<ui::ByteRowsView*>();
        QVERIFY(rows->isVisible());
        for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Right}) {
            QTest::keyClick(rows, key);
            settle(bench.window());
        }
        QCOMPARE(faultsOf(bench.window(), u"bytes"_s).join(u'|'), QString());

        openSmall(bench, bench.orders());
        bench.window().showPage(u"log"_s);
        bench.window().layoutOfDocks().setShown(u"fields"_s, true);
        settle(bench.window());
        bench.window().layoutOfDocks().panel(u"fields"_s)->findChild<QTreeView*>()->expandAll();
        settle(bench.window());
        QCOMPARE(faultsOf(bench.window(), u"fields"_s).join(u'|'), QString());
    }

    void aLongKeyLeavesTheValueInSight()
    {
        test::WindowBench bench;
        const QString dir = bench.demo() + u"/a-topic-with-a-very-long-name-0"_s;
        QVERIFY(QDir().mkpath(dir));
        test::SegmentBuilder segment;
        segment.batch({.records = {{std::string(80, 'k'), "value", 1'700'000'000'000}}});
        QFile log(dir + u"/00000000000000000000.log"_s);
        QVERIFY(log.open(QIODevice::WriteOnly));
        log.write(QByteArray::fromStdString(test::asText(segment.log())));
        log.close();

        openSmall(bench, bench.demo());
        bench.window().showPage(u"log"_s);
        settle(bench.window());
        const auto* const table = bench.window().findChild<ui::RecordTable*>();
        const int valueLeft = table->columnViewportPosition(ui::RecordListModel::Value);
        QVERIFY(table->columnWidth(ui::RecordListModel::Key) > 100);
        QVERIFY(table->columnWidth(ui::RecordListModel::Value) >= table->columnWidth(ui::RecordListModel::Key) * 0.9);
        QVERIFY(valueLeft < table->viewport()->width() * 3 / 4);
    }

    void aWarningGoesOnAfterAWrappedHeadline()
    {
        ui::VerdictBar bar;
        bar.resize(kSmallScreen.width(), 60);
        bar.show();
        const auto* const second = bar.findChild<QWidget*>(u"verdict.secondLine"_s);
        bar.setContent({.words = {.headline = u"Lost."_s}, .warning = u"Wait."_s});
        const QPoint usual = second->pos();

        ui::BarContent content = bar.content();
        while (second->pos() == usual && content.words.headline.size() < 500) {
            content.words.headline += u" Lost."_s;
            bar.setContent(content);
        }
        QVERIFY(second->x() > usual.x() && second->y() <= usual.y());
    }

    void tabGoesDownTheReportDialog()
    {
        test::WindowBench bench;
        openSmall(bench, bench.orders());
        ui::ReportDialog dialog(bench.document(), u"en"_s, {}, &bench.window());
        dialog.show();
        QVERIFY(QTest::qWaitForWindowExposed(&dialog));
        dialog.findChild<QWidget*>(u"report.form"_s)->setFocus();
        QStringList stops;
        while (stops.size() < 12) {
            stops << dialog.focusWidget()->objectName().section(u'.', 1);
            QTest::keyClick(dialog.focusWidget(), Qt::Key_Tab);
        }
        QCOMPARE(stops.join(u' '), u"form language zone payloads length paths ticket note add file  command"_s);
    }

    void everyDialogFits_data() { addLanguages(); }

    void everyDialogFits()
    {
        QFETCH(QString, language);
        test::WindowBench bench;
        bench.program().preferences().setLanguage(language);
        openSmall(bench, bench.orders());

        QStringList faults;
        for (const QString& id : {u"file.report"_s, u"file.scrub"_s, u"file.saveCase"_s, u"edit.settings"_s,
                                  u"analyse.topicSettings"_s, u"view.timeZone.other"_s, u"repair.other.truncate"_s,
                                  u"repair.history"_s, u"help.shortcuts"_s, u"help.about"_s}) {
            // Some actions return only when their dialog has closed.
            bool wasSeen = false;
            QTimer look;
            look.callOnTimeout([&] {
                for (QDialog* const dialog : bench.window().findChildren<QDialog*>()) {
                    const auto* const preview = dialog->findChild<ui::ReportPreview*>();
                    const bool isReady = dialog->isVisible() && (preview == nullptr || preview->pageCount() > 0);
                    if (isReady && !std::exchange(wasSeen, true)) {
                        faults << faultsOf(*dialog, id);
                        dialog->reject();
                    }
                }
            });
            look.start(100);
            QAction* const action = bench.window().findChild<QAction*>(id);
            QVERIFY2(action != nullptr, qPrintable(id));
            action->trigger();
            QTRY_VERIFY2_WITH_TIMEOUT(wasSeen, qPrintable(id), 60'000);
        }
        QVERIFY2(faults.isEmpty(), qPrintable(faults.join(u'\n')));
    }
};

QTEST_MAIN(TestSmallScreen)
#include "tst_small_screen.moc"
#include "ui/bytes/byte_rows_view.h"
#include "ui/records/record_table.h"
#include "ui/report/report_dialog.h"
#include "ui/report/report_preview.h"
#include "ui/window/verdict_bar.h"
