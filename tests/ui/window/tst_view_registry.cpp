// What the window derives from the registration of a page.

#include <QMenu>
#include <QTest>

#include "tests/support/shown_window.h"
#include "ui/document/view.h"

class TestViewRegistry : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void idsAndShortcutsAreUnique()
    {
        QSet<QString> taken;
        for (const ui::ActionSpec& spec : ui::allActions()) {
            QStringList keys = QString::fromLatin1(spec.shortcut).split(QStringLiteral("; "), Qt::SkipEmptyParts);
            keys.push_back(QString::fromLatin1(spec.id));
            for (const QString& key : keys) {
                QVERIFY2(!taken.contains(key), qPrintable(key));
                taken.insert(key);
            }
        }
    }

    void everyPageHasItsKeyAndIsInTheViewMenu()
    {
        const test::PartitionCopy copy;
        const test::ShownWindow shown(copy.dir);
        QTRY_VERIFY(shown.isReady());
        const auto* menu = shown.window->findChild<QMenu*>(QStringLiteral("menu.view"));
        for (const ui::ViewSpec& spec : ui::allViews()) {
            for (const ui::ActionSpec& own : spec.actions) {
                QVERIFY2(own.submenu || shown.window->actions().action(QString::fromLatin1(own.id)) != nullptr, own.id);
            }
            if (*spec.menuText == '\0' || spec.forLogDir) {
                continue;
            }
            const QString id = QString::fromLatin1(spec.id);
            QAction* action = shown.window->actions().action(QStringLiteral("view.") + id);
            QVERIFY2(menu->actions().contains(action) || spec.appliesTo, spec.id); // an internal topic's is a tab
            QCOMPARE(action->shortcut().toString(), QString::fromLatin1(spec.shortcut));
            QTRY_VERIFY(action->isEnabled());
            if (action->shortcut().isEmpty()) {
                action->trigger();
            } else {
                QTest::keySequence(shown.window.get(), action->shortcut());
            }
            QCOMPARE(shown.workspace().page(), QLatin1String(ui::findPage(id, shown.document())->id));
        }
    }

    void formerPagesLeadToTheirNewPlaces()
    {
        const test::PartitionCopy copy;
        const test::ShownWindow shown(copy.dir);
        QTRY_VERIFY(shown.isReady());
        for (const auto& [former, page] : {std::pair("find", "log"),
                                           {"lookup", "indexes"},
                                           {"compare", "replicas"},
                                           {"content", "size"},
                                           {"disk", "size"},
                                           {"retention", "size"},
                                           {"compaction", "size"}}) {
            shown.workspace().showPage(QLatin1String(former));
            QCOMPARE(shown.workspace().page(), QLatin1String(page));
        }
        QVERIFY(shown.window->findChild<QWidget*>(QStringLiteral("size.compaction"))->isVisible());
    }
};

QTEST_MAIN(TestViewRegistry)
#include "tst_view_registry.moc"
#include "ui/widgets/panel_header.h"
