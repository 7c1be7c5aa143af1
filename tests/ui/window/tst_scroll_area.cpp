// Text that fits only without a scroll bar must come to rest.

#include <QApplication>
#include <QTest>

#include "ui/widgets/section.h"

namespace {

/// Beyond its limit it hides the resizes from the area, so that a failure does not overflow the stack.
struct ResizeCounter : QObject {
    static constexpr int kLimit = 50;
    int count = 0;

    bool eventFilter(QObject* /*watched*/, QEvent* event) override
    {
        return event->type() == QEvent::Resize && ++count > kLimit;
    }
};

void runLayouts()
{
    for (int pass = 0; pass < 30; ++pass) {
        QApplication::sendPostedEvents();
    }
}

} // namespace

class TestScrollArea : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void aPathThatJustFitsComesToRest()
    {
        ui::Section section{.title = QStringLiteral("Repair")};
        section.add(QStringLiteral("Some text"));
        section.add(QStringLiteral("/var/lib/kafka/data/orders-0/00000000000000001700.index"),
                    ui::SectionLine::Style::Path);

        ResizeCounter resizes;
        ui::SectionArea area(nullptr);
        area.widget()->installEventFilter(&resizes);
        area.show();

        // Some of these sizes have the path on one line without a scroll bar, and on two with it.
        for (int height = 60; height < 140; height += 8) {
            for (int width = 500; width > 260; width -= 6) {
                resizes.count = 0;
                area.resize(width, 20);
                runLayouts();
                area.column().setSections({section});
                QApplication::sendPostedEvents();
                area.resize(width, height);
                runLayouts();
                QCOMPARE_LT(resizes.count, ResizeCounter::kLimit / 2);
            }
        }
    }
};

QTEST_MAIN(TestScrollArea)
#include "tst_scroll_area.moc"
