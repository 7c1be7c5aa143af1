#include <QAction>
#include <QCheckBox>
#include <QFile>
#include <QLineEdit>
#include <QMenu>
#include <QObject>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QString>
#include <QTemporaryDir>
#include <QTest>
#include <QTimer>

#include <vector>

#include "tests/support/shown_window.h"
#include "ui/moves/move_view.h"
#include "ui/report/scrub_dialog.h"

using namespace Qt::StringLiterals;

class TestOperatePages : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aSavedPlanShowsItsCommand()
    {
        const test::ShownWindow shown(test::fixture("partitions/odd-dirs"));
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), 60'000);
        QTRY_VERIFY(shown.window->actions().action(u"view.move"_s)->isEnabled());
        shown.window->actions().action(u"view.move"_s)->trigger();
        QTRY_VERIFY(shown.isReady());
        auto* const view = shown.view<ui::MoveView>("move");
        QVERIFY(!view->findChild<QPushButton*>(u"save"_s)->isEnabled());
        const QTemporaryDir dir;
        test::writeFile(dir.filePath(u"topics"_s).toStdString(),
                        test::ofText("Topic: stays Partition: 0 Replicas: 7,1 Isr: 1"));
        view->loadAssignment(dir.filePath(u"topics"_s));
        QTRY_VERIFY(view->findChild<QPushButton*>(u"save"_s)->isEnabled());
        view->save(dir.filePath(u"plan.json"_s));
        QTRY_VERIFY(view->sheet().notes.back().command.ends_with("plan.json --execute"));
        QCOMPARE(core::loadReassignment(dir.filePath(u"plan.json"_s).toStdString()).value().begin()->second.replicas,
                 (std::vector{7, 1}));
    }

    void scrubReportsRefusalAndResult()
    {
        const test::PartitionCopy copy;
        const test::ShownWindow shown(copy.dir);
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady(), 60'000);
        QTRY_VERIFY(shown.window->actions().action(u"file.scrub"_s)->isEnabled());
        shown.window->actions().action(u"file.scrub"_s)->trigger();
        auto* const dialog = shown.window->findChild<ui::ScrubDialog*>();
        for (const auto& [folder, answer] :
             {std::pair(u"logs/inside"_s, u"No copy was written"_s), {u"out"_s, u"same findings"_s}}) {
            dialog->findChild<QLineEdit*>()->setText(copy.temporary.filePath(folder));
            QTest::keyClick(dialog->findChild<QLineEdit*>(), Qt::Key_Return);
            QTRY_VERIFY_WITH_TIMEOUT(dialog->findChild<QPlainTextEdit*>()->toPlainText().contains(answer), 60'000);
        }
        QVERIFY(QFile::exists(copy.temporary.filePath(u"out/codec-lz4-0"_s)));
    }
};

QTEST_MAIN(TestOperatePages)
#include "tst_operate_pages.moc"
