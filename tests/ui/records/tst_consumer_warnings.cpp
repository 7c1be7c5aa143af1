// The window says what consumers get from a wrong index, and offers no rebuild that would be refused.

#include <QAbstractButton>
#include <QTest>

#include "tests/support/fixtures.h"
#include "tests/ui/explorer.h"
#include "ui/document/checks.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/widgets.h"

using namespace Qt::StringLiterals;

class TestConsumerWarnings : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void onlyTheCommittedListWarns()
    {
        test::Explorer e;
        e.open(QString::fromStdString(test::fixture("fetches/txnindex-leak") + "/txnindex-leak/orders-0"));
        e.press(Qt::Key_2, Qt::ControlModifier);
        const auto* const warning = e.child<ui::Banner>(u"log.consumerWarning"_s);
        auto* const readCommitted = e.child<QWidget>(u"log.readCommitted"_s);
        QVERIFY(!warning->isVisible());

        e.click(readCommitted);
        QVERIFY(warning->isVisible() && warning->text().contains(u"128 aborted records"));
        e.click(readCommitted);
        QVERIFY(!warning->isVisible());
    }

    void theIndexOfACorruptSegmentIsNotRebuiltAlone()
    {
        test::Explorer e;
        const QString dir = e.demo() + u"/orders-0"_s;
        const auto offersRebuild = [&e](const QString& path) {
            e.open(path);
            e.press(Qt::Key_1, Qt::ControlModifier);
            const auto allows = [&e](const core::Finding& each) { return e.child<ui::QuickRebuild>()->allows(each); };
            return std::ranges::any_of(ui::Checks::of(e.document()).findings(), allows);
        };
        QVERIFY(offersRebuild(dir));

        const QString copy = e.demo() + u"-alone/orders-0"_s;
        test::copyTree(dir.toStdString(), copy.toStdString());
        QFile log(copy + u"/00000000000000001700.log"_s);
        QVERIFY(log.open(QFile::ReadWrite) && log.seek(38'800) && log.write("corrupt") > 0 && log.flush());
        QVERIFY(!offersRebuild(copy));
    }
};

QTEST_MAIN(TestConsumerWarnings)
#include "tst_consumer_warnings.moc"
