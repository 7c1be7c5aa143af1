// Every task can be done by keyboard, in the order of the screen.
#include <QAbstractButton>
#include <QButtonGroup>
#include <QScrollArea>
#include <QScrollBar>
#include <QSplitter>

#include "tests/ui/window_bench.h"
#include "ui/document/jobs.h"
#include "ui/timeline/timeline_canvas.h"

using namespace Qt::StringLiterals;

namespace {

QString describe(const QWidget* widget)
{
    return u"%1 '%2' '%3' in %4"_s.arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName(),
                                       widget->property("text").toString(),
                                       QString::fromLatin1(widget->parentWidget()->metaObject()->className()));
}

/// The stops from the one that has the focus until it comes again.
QWidgetList walkWith(Qt::Key key)
{
    QWidgetList stops;
    for (;;) {
        // In a page of the manual, Tab first passes the links.
        QWidget* const from = QApplication::focusWidget();
        for (int tries = from->inherits("QTextBrowser") ? 500 : 1; tries > 0 && from->hasFocus(); --tries) {
            QTest::keyClick(from, key);
        }
        if (stops.contains(QApplication::focusWidget())) {
            return stops;
        }
        stops << QApplication::focusWidget();
    }
}

/// Compares the parts of the smallest widget that holds both: `later` must not be above, or to the left in one row.
bool leadsBack(const QWidget* earlier, const QWidget* later)
{
    if (earlier->isAncestorOf(later) || later->isAncestorOf(earlier)) {
        return later->isAncestorOf(earlier);
    }
    while (!earlier->parentWidget()->isAncestorOf(later)) {
        earlier = earlier->parentWidget();
    }
    while (later->parentWidget() != earlier->parentWidget()) {
        later = later->parentWidget();
    }
    const QRect from = earlier->geometry();
    const QRect to = later->geometry();
    const bool isAbove = to.bottom() < from.top() && to.left() <= from.right();
    const bool isLeft = to.right() < from.left() && to.top() <= from.bottom();
    return isAbove || isLeft;
}

/// These repeat an entry of a menu.
bool isShortcutForMouse(const QAbstractButton* button)
{
    const QWidget* const parent = button->parentWidget();
    return parent->inherits("QToolBar") || parent->inherits("QTabBar") || parent->inherits("QLineEdit");
}

QStringList faultsOfTabOrder(QWidget& window)
{
    const QWidgetList stops = walkWith(Qt::Key_Tab);
    if (QApplication::focusWidget() != stops.front() || stops.size() == 1) {
        return {u"a trap at "_s + describe(QApplication::focusWidget())};
    }

    QStringList faults;
    QWidgetList backwards = walkWith(Qt::Key_Backtab);
    std::ranges::reverse(backwards);
    if (backwards != stops) {
        faults << u"Shift+Tab takes another way"_s;
    }
    for (QAbstractButton* const button : window.findChildren<QAbstractButton*>()) {
        // A group of choices is one stop, and the arrow keys move within it.
        const auto isStop = [&stops](QAbstractButton* each) { return stops.contains(each); };
        const bool isOtherChoice =
            button->group() != nullptr && std::ranges::any_of(button->group()->buttons(), isStop);
        if (button->isVisible() && button->isEnabled() && !button->size().isEmpty() && !stops.contains(button) &&
            !isOtherChoice && !isShortcutForMouse(button)) {
            faults << u"never reached: "_s + describe(button);
        }
    }

    QStringList returns;
    for (qsizetype i = 0; i < stops.size(); ++i) {
        if (const QWidget* const next = stops[(i + 1) % stops.size()]; leadsBack(stops[i], next)) {
            returns << u"back from %1 to %2"_s.arg(describe(stops[i]), describe(next));
        }
    }
    return returns.size() > 1 ? faults + returns : faults; // one leads from the end to the top
}

/// The stops at which the window looks the same with and without the focus.
QStringList stopsThatHideTheFocus(QWidget& window)
{
    QStringList faults;
    for (qsizetype left = walkWith(Qt::Key_Tab).size(); left > 0; --left) {
        QWidget* const from = QApplication::focusWidget();
        const QImage before = window.grab().toImage();
        QTest::keyClick(from, Qt::Key_Tab);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);

        const QWidget* const stop = QApplication::focusWidget();
        const QRect place(stop->mapTo(&window, QPoint()), stop->size());
        if (stop != from && window.grab().toImage().copy(place) == before.copy(place)) {
            faults << u"the focus does not show at "_s + describe(stop);
        }
    }
    return faults;
}

void waitUntilQuiet(ui::MainWindow& window)
{
    int quiet = 0; // painting asks for more rows
    const auto isIdle = [&] {
        return window.isLoaded() && ui::Jobs::of(window.workspace()->document()).titled().empty();
    };
    QVERIFY(QTest::qWaitFor([&] { return (quiet = isIdle() ? quiet + 1 : 0) > 3; }, 90'000));
}

void expectTabOrder(ui::MainWindow& window, const QString& place)
{
    waitUntilQuiet(window);
    window.workspace()->focusPage();
    QStringList faults = faultsOfTabOrder(window);
    faults += stopsThatHideTheFocus(window);
    for (const QString& fault : faults) {
        qWarning().noquote() << place << fault;
    }
    QCOMPARE(faults.size(), 0);
}

} // namespace

class TestKeyboard : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void tabWalksEveryPage_data()
    {
        QTest::addColumn<QString>("place");
        QTest::newRow("log directory") << QString();
        QTest::newRow("partition") << u"/orders-0"_s;
        QTest::newRow("internal topic") << u"/__consumer_offsets-0"_s;
    }

    void tabWalksEveryPage()
    {
        QFETCH(QString, place);
        test::WindowBench bench;
        bench.open(bench.demo() + place);
        for (const ui::ViewSpec& spec : ui::allViews()) {
            const QString id = QString::fromLatin1(spec.id);
            if (bench.workspace().canShow(id)) {
                bench.workspace().showPage(id); // for "bytes", that mode of Records
                expectTabOrder(bench.window(), id);
            }
        }
    }

    void tabWalksThePanelsAndABanner()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        bench.workspace().showPage(u"log"_s);
        for (const QString& panel : {u"files"_s, u"fields"_s, u"bytes"_s, u"details"_s, u"jobs"_s}) {
            bench.window().layoutOfDocks().setShown(panel, true);
        }
        bench.window().explain({});
        bench.window().banner()->show({.text = u"Written"_s, .button = u"Show"_s, .other = u"Open"_s});
        expectTabOrder(bench.window(), u"panels"_s);
    }

    void aPlanOffersItsAlternativesBeforeTheLoss()
    {
        test::WindowBench bench;
        QFile log(bench.orders() + u"/00000000000000000554.log"_s);
        QVERIFY(log.open(QIODevice::ReadWrite) && log.seek(20'480) && log.write(QByteArray(512, '\0')) == 512);
        log.close();
        bench.open(bench.orders());
        bench.workspace().pages().planRepairOf({});
        waitUntilQuiet(bench.window());

        QStringList names;
        for (const QWidget* const stop : walkWith(Qt::Key_Tab)) {
            names << stop->objectName();
        }
        const QString way = names.join(u' ');
        QVERIFY2(way.contains(QRegularExpression(u"plan.addReplica .*plan.export .*plan.execute"_s)), qPrintable(way));
        expectTabOrder(bench.window(), u"plan"_s);
    }

    void pageDownScrollsAPlanThatHasJustOpened()
    {
        test::WindowBench bench;
        QVERIFY(QFile::remove(bench.orders() + u"/00000000000000000554.log"_s));
        bench.open(bench.orders());
        bench.workspace().pages().planRepairOf({});
        waitUntilQuiet(bench.window());

        // Whether this plan is higher than the window depends on the fonts.
        auto* const body = bench.workspace().view(u"plan"_s)->findChild<QSplitter*>()->findChild<QScrollArea*>();
        body->widget()->setMinimumHeight(3 * bench.window().height());
        QTRY_VERIFY(body->verticalScrollBar()->maximum() > 0);
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_PageDown);
        QVERIFY(body->verticalScrollBar()->value() > 0);
    }

    void anOpenTransactionLeadsToItsPage()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        auto& canvas = *bench.window().findChild<ui::TimelineCanvas*>();
        const auto leadsThere = [&bench](const std::function<void()>& act) {
            bench.workspace().showPage(u"log"_s);
            waitUntilQuiet(bench.window());
            act();
            return bench.workspace().page() == u"transactions";
        };

        auto* const link = bench.window().findChild<QAbstractButton*>(u"timeline.openTransactions"_s);
        QVERIFY(link != nullptr && link->isVisible());
        QVERIFY(leadsThere([link] { QTest::keyClick(link, Qt::Key_Return); }));

        const ui::TimelineData& data = canvas.data();
        const auto open =
            std::ranges::find(data.transactions, core::TransactionSpan::State::Open, &core::TransactionSpan::state);
        QVERIFY(open != data.transactions.end());
        const ui::TimelineItem span{ui::TimelineLane::Transactions,
                                    static_cast<std::size_t>(open - data.transactions.begin())};
        bench.workspace().showPage(u"log"_s);
        QTest::keyClick(&bench.window(), Qt::Key_T, Qt::ControlModifier | Qt::ShiftModifier);
        QTRY_VERIFY(canvas.itemRect(span).has_value());
        QVERIFY(leadsThere(
            [&] { QTest::mouseClick(&canvas, Qt::LeftButton, {}, canvas.itemRect(span)->center().toPoint()); }));
        QVERIFY(leadsThere([&] { QTest::keyClick(&canvas, Qt::Key_Return); }));
        QVERIFY(!leadsThere([&] {
            QTest::keyClick(&canvas, Qt::Key_Home); // the first transaction has ended
            QTest::keyClick(&canvas, Qt::Key_Return);
        }));
    }
};

QTEST_MAIN(TestKeyboard)
#include "tst_keyboard.moc"
#include "ui/widgets/banner.h"
