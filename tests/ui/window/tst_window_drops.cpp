// Files that are dropped on a window, wherever they land.

#include <QDropEvent>
#include <QLineEdit>
#include <QMessageBox>
#include <QMimeData>
#include <QPushButton>

#include "tests/ui/window_bench.h"
#include "ui/window/go_field.h"

using namespace Qt::StringLiterals;

class TestWindowDrops : public QObject {
    Q_OBJECT

    /// As the window system does it, so that Qt chooses the widget. Returns whether the drop was taken.
    static bool dropAt(QWidget& window, const QPoint& point, const QMimeData& data)
    {
        const Qt::DropActions offered = Qt::CopyAction | Qt::LinkAction;
        QDragEnterEvent enter(point, offered, &data, Qt::LeftButton, {});
        QDragMoveEvent move(point, offered, &data, Qt::LeftButton, {});
        QDropEvent drop(point, offered, &data, Qt::LeftButton, {});
        QCoreApplication::sendEvent(window.windowHandle(), &enter);
        move.setAccepted(enter.isAccepted());
        QCoreApplication::sendEvent(window.windowHandle(), &move);
        return move.isAccepted() && QCoreApplication::sendEvent(window.windowHandle(), &drop) && drop.isAccepted();
    }

    static bool dropFiles(QWidget& window, const QStringList& paths, const QPoint& point = {9, 9})
    {
        QList<QUrl> urls;
        std::ranges::transform(paths, std::back_inserter(urls), &QUrl::fromLocalFile);
        QMimeData data;
        data.setUrls(urls);
        return dropAt(window, point, data);
    }

    static QMessageBox* questionOf(const QWidget& window)
    {
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
        return window.findChild<QMessageBox*>(u"drop.question"_s);
    }

    /// The middle of the window, and of each part that would claim a drag.
    static QList<QPoint> placesToDrop(const QWidget& window)
    {
        QList<QPoint> places{window.rect().center()};
        for (const QWidget* const part : window.findChildren<QWidget*>()) {
            if (part->acceptDrops() && part->window() == &window && !part->visibleRegion().isEmpty()) {
                places.push_back(part->mapTo(&window, part->visibleRegion().boundingRect().center()));
            }
        }
        return places;
    }

private Q_SLOTS:
    void everyPartOfEveryPagePassesFilesToTheWindow()
    {
        test::WindowBench bench;
        for (const QString& path : {bench.orders(), bench.demo()}) {
            bench.open(path);
            for (const ui::ViewSpec& spec : ui::allViews()) {
                const QString id = QString::fromLatin1(spec.id);
                if (!bench.workspace().canShow(id) || id == u"plan") { // it takes them as copies of replicas
                    continue;
                }
                bench.workspace().showPage(id);
                bench.settle();
                for (const QPoint& place : placesToDrop(bench.window())) {
                    QVERIFY2(dropFiles(bench.window(), {u"/tickets/server.log"_s}, place), spec.id);
                    QVERIFY2(questionOf(bench.window()) != nullptr, spec.id);
                    questionOf(bench.window())->reject();
                }
            }
            QCOMPARE(bench.document().paths(), QStringList{path});
        }
    }

    void aFieldStillTakesText()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        const QLineEdit& field = *bench.window().goField();
        QMimeData data;
        data.setText(u"1700"_s);
        QVERIFY(dropAt(bench.window(), field.mapTo(&bench.window(), field.rect().center()), data));
        QCOMPARE(field.text(), u"1700"_s);
    }

    void theQuestionNamesTheFiles()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        const QString prices = bench.demo() + u"/prices-0"_s;
        const auto answer = [&bench](const QString& text) {
            const QList<QAbstractButton*> buttons = questionOf(bench.window())->buttons();
            (*std::ranges::find(buttons, text, &QAbstractButton::text))->click();
            bench.settle();
        };

        QVERIFY(dropFiles(bench.window(), {u"/a/<b>one.log"_s, u"/a/two.log"_s}));
        QVERIFY(questionOf(bench.window())->text().endsWith(u"?\n\n<b>one.log\ntwo.log"));
        QCOMPARE(questionOf(bench.window())->textFormat(), Qt::PlainText);
        questionOf(bench.window())->reject();

        QVERIFY(dropFiles(bench.window(), {prices + u'/'}));
        QCOMPARE(questionOf(bench.window())->text(), u"Add prices-0 to this case, or open it instead?"_s);
        answer(u"&Add to This Case"_s);
        QCOMPARE(bench.document().paths(), (QStringList{bench.orders(), prices}));

        QVERIFY(dropFiles(bench.window(), {prices}));
        answer(u"&Open Instead"_s);
        QCOMPARE(bench.document().path(), prices);
    }

    void aSavedCaseIsOpenedWithoutTheQuestion()
    {
        test::WindowBench bench;
        bench.open(bench.orders());
        for (const QString& page : {u"health"_s, u"plan"_s}) {
            bench.workspace().showPage(page);
            bench.settle();
            const QString name = page + u".seglens"_s;
            QVERIFY(dropFiles(bench.window(), {bench.demo() + u'/' + name}, bench.window().rect().center()));
            QVERIFY(questionOf(bench.window()) == nullptr);
            QTRY_VERIFY(bench.window().banner()->text().contains(name)); // it does not exist
        }
    }
};

QTEST_MAIN(TestWindowDrops)
#include "tst_window_drops.moc"
