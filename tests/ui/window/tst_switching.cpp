// After a switch of the language or the theme, each page looks as in a window that was opened that way.

#include <QRegularExpression>

#include "tests/ui/window/painted_text.h"
#include "tests/ui/window_bench.h"
#include "ui/timeline/sign_legend.h"
#include "ui/widgets/language.h"

using namespace Qt::StringLiterals;

class TestSwitching : public QObject {
    Q_OBJECT

    using Visit = std::function<void(const QString& page)>;

    static void letSettle(test::WindowBench& bench)
    {
        constexpr int kRounds = 4; // a reaction to an event can post another, and start a job
        for (int round = 0; round < kRounds; ++round) {
            QCoreApplication::processEvents();
            QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
            QVERIFY(QTest::qWaitFor([&bench] { return bench.window().isLoaded(); }, 90'000));
        }
    }

    static void visitPages(test::WindowBench& bench, const Visit& visit)
    {
        QFETCH(QStringList, pages);
        if (pages.isEmpty()) {
            std::ranges::transform(ui::allViews(), std::back_inserter(pages),
                                   [](const ui::ViewSpec& spec) { return QString::fromLatin1(spec.id); });
            pages.removeIf([&bench](const QString& id) { return !bench.workspace().canShow(id); });
        }
        for (const QString& page : pages) {
            if (page == u"counts") {
                bench.workspace().pages().countBy({});
            } else if (page == u"filter") {
                bench.workspace().pages().filterLog(u"offset > 100"_s);
            } else if (page == u"files" || page == u"jobs") {
                bench.window().layoutOfDocks().setShown(page, true);
            } else if (page == u"lesson") {
                bench.window().banner()->clear(); // it keeps its place over the status line, which a lesson hides
                bench.window().showPage(page);
            } else {
                bench.window().showPage(page);
            }
            letSettle(bench);
            visit(page);
        }
    }

    static void openWithBanners(test::WindowBench& bench)
    {
        QFETCH(QString, input);
        QFETCH(QString, place);
        const bool isArchive = input.endsWith(u".zst");
        const QString folder =
            isArchive ? QString::fromStdString(test::sourceDir() + "/resources/cases") : bench.demo();
        bench.open(input.isEmpty() ? input : QDir::cleanPath(folder + u'/' + input));
        if (!place.isEmpty()) {
            const auto& replicas = bench.document().caseMap().replicas;
            const auto replica = std::ranges::find(replicas, place.toStdString(), &ui::CaseReplica::name);
            bench.document().openPartition(replica != replicas.end()
                                               ? QString::fromStdString(replica->dir)
                                               : ui::placeOfScope({.topic = place.toStdString()}));
            letSettle(bench);
        }

        const QString noCase = QDir::cleanPath(bench.demo() + u"/../folder.seglens"_s);
        QVERIFY(QDir().mkpath(noCase));
        bench.window().open(noCase);
        letSettle(bench);
        if (input == u"orders-0") {
            bench.workspace().pages().tellWritten(u"report.html"_s, core::Done{});
        }
        QVERIFY(bench.window().banner()->isVisible());
    }

    static QString nameOf(const QWidget* widget)
    {
        const QString own =
            u"%1(%2)"_s.arg(QString::fromLatin1(widget->metaObject()->className()), widget->objectName());
        const bool isTelling = own.startsWith(u"ui::") || widget->isWindow();
        return isTelling ? own : QString(nameOf(widget->parentWidget()) + u'/' + own);
    }

    static QSet<QString> wordsOf(QWidget& window)
    {
        static const QRegularExpression timeTaken(u"[\\d.,]+ 毫?秒"_s);
        static const QRegularExpression word(u"[a-z]{2}|\\p{Han}"_s); // which figures are in sight depends on scrolling
        QSet<QString> words{window.windowTitle()};
        for (QWidget* const widget : window.findChildren<QWidget*>()) {
            if (!widget->isVisible()) {
                continue;
            }
            QStringList texts;
            for (const char* property : {"text", "toolTip", "placeholderText", "accessibleName", "windowTitle"}) {
                texts.push_back(widget->property(property).toString());
            }
            for (const QAction* const action : widget->actions()) {
                texts << action->text() << action->toolTip();
            }
            for (const test::PaintedText& painted : test::paintedTexts(*widget)) {
                texts.push_back(painted.text);
            }
            const QString name = nameOf(widget);
            for (QString& text : texts) {
                if (text.contains(word)) {
                    words.insert(name + u": "_s + text.remove(timeTaken));
                }
            }
        }
        return words;
    }

    static QStringList differences(const QSet<QString>& shown, const QSet<QString>& expected)
    {
        QStringList lines;
        for (const QString& text : shown - expected) {
            lines.push_back(u"stale "_s + text);
        }
        for (const QString& text : expected - shown) {
            lines.push_back(u"missing "_s + text);
        }
        lines.sort();
        return lines;
    }

    static QStringList differences(const QWidget& window, const QImage& shown, const QImage& expected)
    {
        QSet<const QWidget*> stale;
        for (int y = 0; y < shown.height(); ++y) {
            const std::span line(reinterpret_cast<const QRgb*>(shown.constScanLine(y)),
                                 static_cast<std::size_t>(shown.width()));
            const auto* const wanted = reinterpret_cast<const QRgb*>(expected.constScanLine(y));
            const auto at = std::mismatch(line.begin(), line.end(), wanted).first;
            if (at != line.end()) {
                const QWidget* const child = window.childAt(static_cast<int>(at - line.begin()), y);
                const bool fadesIn = child != nullptr && child->inherits("QLineEditIconButton");
                const bool showsFreeSpace = child != nullptr && child->parent()->objectName() == u"balance";
                if (!fadesIn && !showsFreeSpace) { // other tests write to the same disk
                    stale.insert(child != nullptr ? child : &window);
                }
            }
        }
        QStringList names;
        std::ranges::transform(stale, std::back_inserter(names), nameOf);
        return names;
    }

    /// Each page is made before the switch, and is in front during it. `compare` gets what `look` saw in a window that
    /// was opened after the switch.
    template <class Look>
    static void compareAfterSwitch(test::WindowBench& bench, const std::function<void(bool)>& switchTo,
                                   const std::function<Look()>& look,
                                   const std::function<QStringList(const Look&)>& compare)
    {
        QApplication::setCursorFlashTime(0);
        const auto restore = qScopeGuard([&switchTo] { switchTo(false); });

        QHash<QString, Look> expected;
        switchTo(true);
        openWithBanners(bench);
        visitPages(bench, [&](const QString& page) { expected[page] = look(); });

        bool follows = true;
        switchTo(false);
        openWithBanners(bench);
        visitPages(bench, [&](const QString& page) {
            switchTo(true);
            letSettle(bench);
            for (const QString& line : compare(expected[page])) {
                qWarning().noquote() << page << line;
                follows = false;
            }
            switchTo(false);
            letSettle(bench);
        });
        QVERIFY(follows);
    }

    static void addInputs()
    {
        QTest::addColumn<QString>("input");
        QTest::addColumn<QString>("place");     // a partition or a topic of it
        QTest::addColumn<QStringList>("pages"); // empty: all
        const auto add = [](const char* name, const QString& input, const QString& place, const QString& pages) {
            QTest::newRow(name) << input << place << pages.split(u' ', Qt::SkipEmptyParts);
        };
        add("nothing", {}, {}, u"start lesson"_s);
        add("partition", u"orders-0"_s, {}, {});
        add("panels", u"orders-0"_s, {}, u"bytes latest filter counts files jobs help"_s);
        add("case", u"."_s, {}, {});
        add("topic", u"."_s, u"orders"_s, u"filter"_s);
        add("internal topic", u"__consumer_offsets-0"_s, {}, u"content"_s);
        add("archive", u"three-replicas.tar.zst"_s, u"orders-0"_s, u"health replicas plan"_s);
    }

private Q_SLOTS:
    void allTextsFollowTheLanguage_data() { addInputs(); }
    void allTextsFollowTheLanguage()
    {
        test::WindowBench bench;
        const auto switchTo = [&bench](bool chinese) {
            const QString code = chinese ? u"zh_CN"_s : u"en"_s;
            bench.program().preferences().setLanguage(code);
            QCOMPARE(ui::currentLanguage(), code);
        };
        const auto look = [&bench] { return wordsOf(bench.window()); };
        compareAfterSwitch<QSet<QString>>(
            bench, switchTo, look, [&look](const QSet<QString>& expected) { return differences(look(), expected); });
    }

    void allPixelsFollowTheTheme_data() { addInputs(); }
    void allPixelsFollowTheTheme()
    {
        test::WindowBench bench;
        const auto switchTo = [&bench](bool dark) {
            bench.program().preferences().setTheme(dark ? ui::Theme::Dark : ui::Theme::Light);
        };
        const auto look = [&bench] { return bench.window().grab().toImage().convertToFormat(QImage::Format_RGB32); };
        compareAfterSwitch<QImage>(bench, switchTo, look, [&](const QImage& expected) {
            return differences(bench.window(), look(), expected);
        });
    }

    void theLegendOfDamageFollowsTheLanguage()
    {
        test::WindowBench bench;
        std::vector<core::HarmedRange> ranges(1);
        ranges.front().harm = core::Harm::Missing;
        ui::SignLegend earlier(nullptr);
        earlier.setHarms(ranges);

        bench.program().preferences().setLanguage(u"zh_CN"_s);
        ui::SignLegend later(nullptr);
        later.setHarms(ranges);
        QTRY_COMPARE(earlier.accessibleName(), later.accessibleName());
    }

    void aNoticeGoesWithItsLanguage()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        emit bench.workspace().pages().notified(u"Select a record first."_s);
        bench.program().preferences().setTheme(ui::Theme::Dark);
        letSettle(bench);
        QCOMPARE(bench.window().banner()->text(), u"Select a record first."_s);

        bench.program().preferences().setLanguage(u"zh_CN"_s);
        letSettle(bench);
        QVERIFY(!bench.window().banner()->isVisible());
    }
};

QTEST_MAIN(TestSwitching)
#include "tst_switching.moc"
