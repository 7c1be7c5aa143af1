// A problem on the Health page leads to its place, whatever kind of place that is.

#include <QTemporaryDir>
#include <QTest>

#include "tests/support/damage.h"
#include "tests/support/partition_builder.h"
#include "tests/support/shown_window.h"
#include "ui/health/health_view.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fold_row.h"
#include "ui/widgets/row_table.h"
#include "ui/window/window_layout.h"

using namespace Qt::StringLiterals;

namespace {

/// Segments at offsets 0, 12 and 312.
test::PartitionBuilder shortThenLongSegments()
{
    test::PartitionBuilder builder;
    std::int64_t time = 1'700'000'000'000;
    for (const int batches : {12, 300, 20}) {
        test::SegmentBuilder& segment = builder.segment().timestamps(time += 1'000'000, 1000);
        for (int batch = 0; batch < batches; ++batch) {
            segment.records(1, 1000);
        }
    }
    return builder;
}

class HealthPage {
public:
    explicit HealthPage(const test::FileMap& files)
    {
        test::writeFiles(folder_.path().toStdString(), files);
        shown_.emplace(folder_.path().toStdString() + "/orders-0");
        settle();
        shown_->workspace().showPage(u"health"_s);
        settle();
    }

    void settle() const { QTRY_VERIFY_WITH_TIMEOUT(shown_->isReady(), 60'000); }
    ui::HealthView& view() const { return *shown_->view<ui::HealthView>("health"); }
    ui::MainWindow& window() const { return *shown_->window; }

private:
    QTemporaryDir folder_;
    std::optional<test::ShownWindow> shown_;
};

} // namespace

class TestHealthPlaces : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void enterOpensThePlace_data()
    {
        QTest::addColumn<QString>("suffix");
        QTest::addColumn<bool>("removed");
        QTest::addColumn<QString>("place");
        QTest::newRow("surplus bytes in an index") << u".index"_s << false << u"bytes"_s;
        QTest::newRow("an absent index") << u".index"_s << true << u"indexes"_s;
        QTest::newRow("an absent segment") << u".log"_s << true << u"log"_s;
    }

    void enterOpensThePlace()
    {
        QFETCH(QString, suffix);
        QFETCH(bool, removed);
        QFETCH(QString, place);
        const test::PartitionBuilder builder = shortThenLongSegments();
        test::FileMap files = builder.files();
        const std::string path = builder.path(12, suffix.toStdString());
        if (removed) {
            files.erase(path);
        } else {
            files.at(path).push_back(std::byte{1});
        }

        const HealthPage page(files);
        page.view().setFocus();
        QTest::keyClick(QApplication::focusWidget(), Qt::Key_Return);
        page.settle();
        QVERIFY(place == u"bytes" ? page.window().layoutOfDocks().isShown(place)
                                  : page.window().workspace()->page() == place);
    }

    void theZoomedTimelineIsNamedAfterTheSegmentOfTheFault()
    {
        const test::PartitionBuilder builder = shortThenLongSegments();
        test::FileMap files = builder.files();
        test::patch32(files.at(builder.path(0, ".index")), 4, 4500);

        const HealthPage page(files);
        QTest::keyClick(&page.window(), Qt::Key_F8);
        page.settle();
        const auto labels = page.window().workspace()->timeline()->findChildren<ui::ElidedLabel*>();
        QCOMPARE(std::ranges::count(labels, u"Segment 0"_s, &ui::ElidedLabel::text), 1);
    }

    void aNoteIsShownUntilTheNotesAreFolded()
    {
        const HealthPage page(shortThenLongSegments().rootFiles(false).files());
        auto* const fold = page.view().findChild<ui::FoldRow*>(u"health.notesRow"_s);
        QVERIFY(fold->isVisible() && page.view().chosenFinding() == nullptr);
        fold->setChecked(true);
        QCoreApplication::processEvents();

        const ui::RowTable& notes = page.view().findChild<ui::ProblemList*>(u"health.notes"_s)->table();
        QTest::mouseClick(notes.viewport(), Qt::LeftButton, {}, {50, 5});
        QVERIFY(page.view().chosenFinding() != nullptr && !core::isProblem(*page.view().chosenFinding()));
        QTest::mouseClick(fold, Qt::LeftButton);
        QVERIFY(page.view().chosenFinding() == nullptr && !notes.isVisible());
    }
};

QTEST_MAIN(TestHealthPlaces)
#include "tst_health_places.moc"
