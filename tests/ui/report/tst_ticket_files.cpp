// What the window hands over for a ticket: the picture of a page, a chart, bytes as a file, and pinned figures.

#include <QClipboard>
#include <QComboBox>
#include <QCryptographicHash>
#include <QFileDialog>
#include <QLabel>
#include <QMenu>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QScrollBar>
#include <QTest>

#include "tests/support/shown_window.h"
#include "tests/ui/explorer.h"
#include "tests/ui/run_program.h"
#include "ui/chart/density_plot.h"
#include "ui/document/demo.h"
#include "ui/document/jobs.h"
#include "ui/document/selected_unit.h"
#include "ui/document/stored_settings.h"
#include "ui/pins/pinning.h"
#include "ui/records/record_saving.h"
#include "ui/replicas/compare_view.h"
#include "ui/report/pin_card.h"
#include "ui/report/pin_list.h"
#include "ui/report/report_dialog.h"
#include "ui/report/report_preview.h"
#include "ui/timeline/range_rows.h"
#include "ui/timeline/timeline_canvas.h"

using namespace Qt::StringLiterals;

namespace {

/// A picture with the timeline is as wide as the workspace, in a higher resolution.
int heightOnScreen(const QImage& picture, const ui::Workspace& workspace)
{
    return picture.height() * workspace.width() / std::max(1, picture.width());
}

class Pinner : public test::Explorer {
public:
    std::vector<ui::Pin> pins() { return ui::Pins::of(document()).list(); }

    void pinRange(const ui::ValueRange& offsets, const QString& caption)
    {
        idle();
        child<ui::TimelineCanvas>()->select(offsets);
        child<ui::TimelineCanvas>()->setFocus();
        enter(Qt::Key_B, caption);
        child<ui::TimelineCanvas>()->select(std::nullopt);
    }

    void pinWithButton(const QString& page, const QString& button, const QString& caption)
    {
        workspace().showPage(page);
        idle();
        const QList<QWidget*> named = window().findChildren<QWidget*>(button);
        const auto shown = std::ranges::find_if(named, &QWidget::isVisible);
        QVERIFY(shown != named.end());
        click(*shown);
        QTest::keyClicks(QApplication::focusWidget(), caption);
        press(Qt::Key_Return);
    }

    void inDialog(const std::function<void(ui::ReportDialog&)>& use)
    {
        idle();
        QTimer opened;
        opened.callOnTimeout([&] {
            auto* const dialog = qobject_cast<ui::ReportDialog*>(QApplication::activeModalWidget());
            if (dialog != nullptr && dialog->isActiveWindow() && dialog->writeButton()->isEnabled()) {
                opened.stop();
                use(*dialog);
                dialog->hide();
            }
        });
        opened.start(5);
        QTest::keyClick(&window(), Qt::Key_5, Qt::ControlModifier | Qt::ShiftModifier);
        QApplication::setActiveWindow(&window());
        idle();
    }

    QString report(ui::ReportForm form, bool payloads)
    {
        const ui::ReportRequest request{form, u"en"_s, payloads, demo() + ui::reportSuffix(form)};
        return ui::writeReport(ui::reportSourceOf(document(), request), request, {})
                   ? QString::fromStdString(test::asText(test::readFile(request.file.toStdString())))
                   : QString();
    }
};

QString settingOfPins(const QString& partition)
{
    return u"bookmarks/"_s +
           QString::fromLatin1(QCryptographicHash::hash(partition.toUtf8(), QCryptographicHash::Sha1).toHex());
}

/// Keys, values and headers consist of this letter, which is 51 in hex.
test::BuiltBatch markedBatch(core::CodecId codec, std::int64_t minute = 0)
{
    const std::string mark(12, 'Q');
    return {.codec = codec, .records = {{mark, mark + mark, 1'700'000'000'000 + minute * 60'000, {}, {{mark, mark}}}}};
}

bool showsMark(QString text)
{
    static const QRegularExpression tags(u"(<[^>]*>)+"_s);
    return text.contains(u"QQQQQQ") || text.replace(tags, u" "_s).contains(u"51 51");
}

/// The pictures in a figure, a report or a stored pin.
std::vector<QImage> picturesIn(const QString& text)
{
    std::vector<QImage> pictures;
    for (const QString& rest : text.split(u"data:image/png;base64,"_s).mid(1)) {
        pictures.push_back(QImage::fromData(QByteArray::fromBase64(rest.section(u'"', 0, 0).toLatin1())));
    }
    return pictures;
}

} // namespace

class TestTicketFiles : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyPageHasAPictureWithTheTimeline()
    {
        const test::PartitionCopy copy;
        test::ShownWindow shown(copy.dir, copy.backups());
        QTRY_VERIFY(shown.isReady());
        for (const QString& page : {u"health"_s, u"log"_s, u"indexes"_s, u"startup"_s}) {
            shown.workspace().showPage(page);
            QTRY_VERIFY(shown.isReady());
            QApplication::clipboard()->clear();
            shown.window->actions().action(u"edit.copyPicture"_s)->trigger();
            QCOMPARE(heightOnScreen(QApplication::clipboard()->image(), shown.workspace()),
                     shown.workspace().timeline()->height() + shown.workspace().view(page)->height());
        }
    }

    void aChartIsCopiedWithItsAxis()
    {
        const test::PartitionCopy copy;
        test::ShownWindow shown(copy.dir, copy.backups());
        shown.workspace().showPage(u"indexes"_s);
        QTRY_VERIFY(shown.isReady());
        auto* const plot = shown.window->findChild<ui::DensityPlot*>();
        plot->copy();
        QCOMPARE(heightOnScreen(QApplication::clipboard()->image(), shown.workspace()),
                 shown.workspace().timeline()->height() + plot->height());
        QVERIFY(QApplication::clipboard()->image().width() >= 3000); // enough for a slide
        // Zoomed in, the timeline names a segment, so both pictures get a line with the partition.
        auto* const canvas = shown.window->findChild<ui::TimelineCanvas*>();
        canvas->showOffsets({canvas->data().from, canvas->data().from + 20});
        QTRY_VERIFY(canvas->isZoomed() && shown.isReady());
        const int timeline = shown.workspace().timeline()->height();
        plot->copy();
        QVERIFY(heightOnScreen(QApplication::clipboard()->image(), shown.workspace()) > timeline + plot->height());
        shown.window->actions().action(u"edit.copyPicture"_s)->trigger();
        QVERIFY(heightOnScreen(QApplication::clipboard()->image(), shown.workspace()) >
                timeline + shown.workspace().view(u"indexes"_s)->height());
    }

    void aPdfGetsThreeFiguresOfOnesOwn()
    {
        Pinner user;
        user.open(user.orders());
        user.pinRange({1600, 2401}, u"Consumers skip <b>orders</b>"_s);
        user.pinWithButton(u"indexes"_s, u"density.pin"_s, u"One entry"_s);
        user.enter(Qt::Key_G, u"2197"_s);
        user.enter(Qt::Key_B, u"It points into this record"_s);

        const QString file = user.demo() + u".pdf"_s;
        user.inDialog([&](ui::ReportDialog& dialog) {
            auto* const preview = dialog.findChild<ui::ReportPreview*>();
            QCOMPARE(dialog.findChild<QLabel*>(u"pins.count"_s)->text(), u"2 figures, 1 left out"_s);
            QTRY_VERIFY_WITH_TIMEOUT(preview->isLoaded(), 90'000);
            QCOMPARE(preview->pageCount(), 3);
            QCOMPARE(preview->currentPage(), 2); // with the first figure

            ui::PinCard* const chart = dialog.pins().cards().at(1);
            auto* const caption = chart->findChild<QPlainTextEdit*>();
            QTest::keyClick(caption, Qt::Key_End);
            QTest::keyClicks(caption, u" is wrong"_s);
            chart->setFocus();
            QTest::keyClick(chart, Qt::Key_Up, Qt::ControlModifier);
            dialog.pins().cards().back()->findChild<QAbstractButton*>(u"pin.allow"_s)->click();
            dialog.findChild<QComboBox*>(u"report.form"_s)->setCurrentText(u"PDF"_s);
            dialog.findChild<QLineEdit*>(u"report.file"_s)->setText(file);
            QTest::mouseClick(dialog.writeButton(), Qt::LeftButton);
        });
        QVERIFY(QFile::exists(file));

        const test::ProgramRun reader = test::runProgram(u"pdftotext"_s, {u"-layout"_s, file, u"-"_s});
        if (reader.exitCode == test::ProgramRun::kNotFound) {
            QSKIP("pdftotext is not installed.");
        }
        const QString text = reader.output.simplified().remove(u' ');
        for (QString expected : {u"Figure 1. One entry is wrong"_s, u"Figure 2. Consumers skip <b>orders</b>"_s,
                                 u"Figure 3. It points into this record"_s, u"orders-0, offsets 1,600"_s}) {
            QVERIFY2(text.contains(expected.remove(u' ')), qPrintable(expected));
        }
    }

    void aFigureOutlivesARepairAndARestart()
    {
        Pinner user;
        user.open(user.orders());
        user.pinRange({1600, 2401}, u"before"_s);
        const std::string before = user.pins().at(0).drawing.in({}).svg;
        QVERIFY(QFile::remove(user.orders() + u"/00000000000000001700.index"_s));
        user.open(user.orders());
        QCOMPARE(user.child<ui::TimelineCanvas>()->pins(), std::vector<std::int64_t>{1600});
        user.pinRange({1600, 2401}, u"after"_s);
        const QString text = user.report(ui::ReportForm::Markdown, false);
        QVERIFY(text.contains(u"**Figure 1.** before") && text.contains(u"**Figure 2.** after"));
        QVERIFY(user.pins().at(0).drawing.in({}).svg == before && user.pins().at(1).drawing.in({}).svg != before);

        user.inDialog([&](ui::ReportDialog& dialog) {
            auto* const menu = dialog.findChild<QAbstractButton*>(u"pin.menu"_s);
            QApplication::clipboard()->clear();
            menu->click();
            test::chooseInOpenMenu(u"Copy Picture"_s);
            menu->click();
            test::chooseInOpenMenu(u"Save Picture"_s);
            for (const QString& suffix : {u".png"_s, u".svg"_s}) {
                emit dialog.findChild<QFileDialog*>()->fileSelected(user.demo() + suffix);
                QTRY_VERIFY(QFile::exists(user.demo() + suffix));
            }
        });
        QVERIFY(QApplication::clipboard()->image().width() >= 3000); // enough for a slide
        QCOMPARE(QImage(user.demo() + u".png"_s).size(), QApplication::clipboard()->image().size());
    }

    void everyPageIsPinnedAsItIsOnTheScreen()
    {
        Pinner user;
        user.open(user.orders());
        for (const QString& page : {u"health"_s, u"log"_s, u"bytes"_s, u"indexes"_s, u"size"_s, u"startup"_s}) {
            user.workspace().showPage(page);
            user.idle();
            QWidget& panes = user.workspace().paneArea();
            const QImage onScreen = panes.grab().toImage();
            ui::pinPagePicture(user.workspace());
            user.press(Qt::Key_Return);

            // The figure has twice the resolution, ends with the panes, and lacks their buttons.
            const QImage pinned = picturesIn(user.report(ui::ReportForm::Html, true)).back();
            QCOMPARE(pinned.width(), 2 * onScreen.width());
            const int top = pinned.height() - 2 * onScreen.height();
            int equal = 0;
            for (int y = 0; y < onScreen.height(); ++y) {
                for (int x = 0; x < onScreen.width(); ++x) {
                    equal += pinned.pixel(2 * x, top + 2 * y) == onScreen.pixel(x, y) ? 1 : 0;
                }
            }
            QVERIFY2(equal > onScreen.width() * onScreen.height() * 3 / 4, qPrintable(page));
        }
        QVERIFY(picturesIn(user.report(ui::ReportForm::Html, false)).empty());
    }

    void theDialogPinsTheViewAndAllowsOnlyItsContents()
    {
        Pinner p;
        ui::ReportRequest request;
        p.inDialog([&](ui::ReportDialog& dialog) {
            dialog.findChild<QAbstractButton*>(u"pins.add"_s)->click();
            QTRY_VERIFY_WITH_TIMEOUT(dialog.pins().cards().size() == 1 && dialog.writeButton()->isEnabled(), 60'000);
            QVERIFY(!dialog.pins().cards().front()->number());
            auto* const include = dialog.findChild<QAbstractButton*>(u"report.includePins"_s);
            QVERIFY(include->isVisible());
            include->click();
            QVERIFY(include->isHidden());
            request = dialog.request();
        });
        QVERIFY(request.contentsInFigures && !request.payloads);

        request.file = p.demo() + u".html"_s;
        QVERIFY(ui::writeReport(ui::reportSourceOf(p.document(), request), request, {}));
        const QString page = QString::fromStdString(test::asText(test::readFile(request.file.toStdString())));
        QVERIFY(page.contains(u"data:image/png") && page.contains(u"can contain record keys and values"));
    }

    void aTimelineThatShowsValuesCountsAsContents()
    {
        Pinner user;
        user.child<ui::TimelineCanvas>()->zoomTo(ui::TimelineLevel::Batch, 0);
        user.idle();
        QTRY_VERIFY(user.child<ui::TimelineCanvas>()->level() == ui::TimelineLevel::Batch);
        ui::pinChart(user.workspace().context(), user.workspace().timeline(), u"zoomed"_s);
        user.press(Qt::Key_Return);
        QVERIFY(user.pins().at(0).showsContents() && picturesIn(user.report(ui::ReportForm::Html, false)).empty());
    }

    void noPinGivesAwayRecordContents()
    {
        Pinner user;
        for (const int minute : {1, 3}) { // enough for a chart of the write rate
            user.active.batch(markedBatch(core::CodecId::None, minute));
            user.write(user.active.batch(markedBatch(core::CodecId::Zstd, minute + 1)));
        }
        user.open(user.dir());
        for (const QString& offset : {u"12"_s, u"13"_s}) {
            user.enter(Qt::Key_G, offset);
            user.enter(Qt::Key_B, u"private caption"_s);
        }
        user.pinRange({10, 14}, u"range"_s);
        user.pinWithButton(u"indexes"_s, u"density.pin"_s, u"density"_s);
        user.pinWithButton(u"indexes"_s, u"density.pin"_s, u"public caption"_s);
        const std::string other = user.demo().toStdString() + "-other";
        test::copyTree(QFileInfo(user.dir()).path().toStdString(), other);
        test::ByteVector log = user.active.log();
        log.at(test::asText(log).find(std::string(24, 'Q')) + 3) ^= std::byte{1};
        test::writeFile(other + "/t-0/" + test::segmentName(10, ".log"), log);
        user.workspace().showPage(u"compare"_s);
        user.child<ui::CompareView>()->compareWith(QString::fromStdString(other + "/t-0"));
        user.child<ui::CompareView>()->diff().setFocus();
        user.enter(Qt::Key_B, u"private caption"_s);
        QVERIFY(user.pins().size() == 6 && user.pins().back().kind == ui::Pin::Kind::Difference);

        for (const bool isRestarted : {false, true}) {
            if (isRestarted) {
                user.open(user.dir());
                user.idle();
            }
            for (const ui::ReportForm form : {ui::ReportForm::Html, ui::ReportForm::Markdown, ui::ReportForm::Json}) {
                const QString text = user.report(form, false);
                QVERIFY(text.contains(u"public caption") && !showsMark(text) && !text.contains(u"private caption"));
                QCOMPARE(picturesIn(text).size(), form == ui::ReportForm::Html ? 3U : 0U);
            }
            QCOMPARE(picturesIn(user.report(ui::ReportForm::Html, true)).size(), 6U);
        }

        user.inDialog(
            [](ui::ReportDialog& dialog) { QTest::mouseDClick(dialog.pins().cards().back(), Qt::LeftButton); });
        const auto* const compared = user.child<ui::CompareView>();
        QVERIFY(compared != nullptr && compared->isVisible() && compared->diff().currentItem() != nullptr);
    }

    void theReportOnACaseHasThePinsOfItsReplicas()
    {
        Pinner user;
        user.open(ui::prepareDemo(ui::demoSource(ui::Demo::Cluster), {}).value());
        user.idle();
        user.click(user.child<QWidget>(u"incident.place"_s));
        const QString replica = user.document().place();
        user.pinWithButton(u"compare"_s, u"diff.pin"_s, u"missing here"_s);
        auto* const rows = user.child<ui::RangeRows>(u"replicas.rows"_s);
        rows->select(ui::ValueRange{0, rows->rows().back().log.to});
        rows->setFocus();
        user.enter(Qt::Key_B, u"all replicas"_s);

        user.document().goUp();
        user.idle();
        const QString text = user.report(ui::ReportForm::Markdown, true);
        QVERIFY(text.contains(u"**Figure 1.** missing here") && text.contains(u"**Figure 2.** all replicas"));
        user.inDialog([](ui::ReportDialog& dialog) { QTest::keyClick(dialog.focusWidget(), Qt::Key_Return); });
        QCOMPARE(user.document().place(), replica);
        QVERIFY(user.child<ui::CompareView>()->isVisible());
    }

    void aPinFindsItsRecordAfterCompaction()
    {
        Pinner user;
        user.enter(Qt::Key_G, u"8"_s);
        user.enter(Qt::Key_B, u"first bad order"_s);
        user.write(test::SegmentBuilder().gap(7).batch(Pinner::batch(3)));
        user.open(user.dir());
        user.inDialog([](ui::ReportDialog& dialog) { QTest::keyClick(dialog.focusWidget(), Qt::Key_Return); });
        QCOMPARE(ui::SelectedUnit::of(user.document(), user.workspace().selection()).unit().place.record, 1);
        const auto listed = ui::reportSourceOf(user.document(), {}).options.pins;
        QVERIFY(listed.size() == 1 && listed[0].caption == "first bad order" && listed[0].offset == core::Offset{8});
        QCOMPARE(QDir(user.dir()).entryList(QDir::Files | QDir::Hidden).size(), 2);
        user.inDialog([](ui::ReportDialog& dialog) { QTest::keyClick(dialog.focusWidget(), Qt::Key_Delete); });
        QVERIFY(user.pins().empty());
    }

    /// The next Delete must not remove a pin that is out of sight.
    void theFocusStaysInViewAfterAPinIsRemoved()
    {
        Pinner user;
        user.window().resize(960, 540);
        for (const QString& caption : {u"one"_s, u"two"_s, u"three"_s, u"four"_s}) {
            user.enter(Qt::Key_B, caption);
        }
        user.inDialog([](ui::ReportDialog& dialog) {
            QTest::keyClick(dialog.focusWidget(), Qt::Key_Delete);
            QCoreApplication::processEvents();
            const QWidget* const first = dialog.pins().cards().front();
            QVERIFY(first->hasFocus());
            QVERIFY(first->visibleRegion().boundingRect().contains(first->rect().center()));
        });
        QCOMPARE(user.pins().size(), 3);
    }

    /// All releases with bookmarks have stored them as the first did.
    void bookmarksOpenAsPins()
    {
        Pinner user;
        const QSettings first(QString::fromStdString(test::dataDir() + "/stored/seglens.conf"), QSettings::IniFormat);
        QVariantMap stored = first.value(settingOfPins(u"/tmp/seglens-0.1/demo/orders-0"_s)).toMap();
        // The bookmark of a range, which the corrupt index has sent into the next segment.
        stored[u"0 0 0 00000000000000002295.log"_s] = QVariantMap{{u"dir"_s, u"orders-0"_s},
                                                                  {u"file"_s, u"00000000000000002295.log"_s},
                                                                  {u"pos"_s, 0ULL},
                                                                  {u"length"_s, 0ULL},
                                                                  {u"decompressed"_s, false},
                                                                  {u"offset"_s, 2000LL},
                                                                  {u"note"_s, u"Offsets 2,000 – 2,400"_s}};
        ui::storeSettings({{settingOfPins(user.orders()), stored}});
        user.open(user.orders());
        user.inDialog([](ui::ReportDialog& dialog) { QTest::keyClick(dialog.focusWidget(), Qt::Key_Return); });
        QCOMPARE(user.offset(), 1990);

        const std::vector<ui::Pin> pins = user.pins();
        QCOMPARE(pins.at(0).caption, u"first skipped order"_s);
        QVERIFY(pins.at(0).showsContents() && !pins.at(1).showsContents() && pins.at(1).place.file.isEmpty());
        QVERIFY(pins.at(1).place.offset == core::Offset{2000} && pins.at(1).end == core::Offset{2401});

        // They have moved into the case, and so can be removed for good.
        ui::Pins::of(user.document()).remove(pins.at(1));
        user.open(user.orders());
        QCOMPARE(user.pins().size(), 1U);

        // Pinning the place again gives the pin a picture.
        user.press(Qt::Key_2, Qt::ControlModifier);
        user.enter(Qt::Key_G, u"1990"_s);
        user.enter(Qt::Key_B, {});
        QVERIFY(user.pins().size() == 1 && user.pins().front().isDrawn());
        QCOMPARE(user.pins().front().caption, u"first skipped order"_s);
    }

    void aPinReplacesNoOtherOneOfTheSameFile()
    {
        Pinner user;
        user.open(user.demo() + u"/orders-0"_s);
        user.idle();
        const auto pinAt = [&user](std::uint64_t pos) {
            const ui::Pin pin{.place = {.dir = u"orders-0"_s, .file = u"leader-epoch-checkpoint"_s, .pos = pos}};
            ui::Pins::of(user.document()).add(pin, [](const core::RunContext&) { return core::PinDrawing(); });
            QTRY_VERIFY(!ui::Pins::of(user.document()).isDrawing());
        };
        pinAt(0);
        pinAt(4);
        pinAt(4);
        QCOMPARE(user.pins().size(), 2U);
    }

    void aDrawnFigureOfAnEarlierReleaseStaysInTheReport()
    {
        Pinner user;
        const QByteArray drawing = R"({"en":{"kind":"Timeline","subject":"offsets 0 to 9","svg":"<svg id='old'/>"}})";
        const QVariantMap pin{{u"kind"_s, u"range"_s},    {u"offset"_s, 0LL},    {u"end"_s, 10LL},
                              {u"pinned"_s, 1'000'000LL}, {u"note"_s, u"old"_s}, {u"drawing"_s, qCompress(drawing)}};
        ui::storeSettings({{settingOfPins(user.dir()), QVariantMap{{u"1"_s, pin}}}});
        user.open(user.dir());
        user.idle();
        QVERIFY(user.report(ui::ReportForm::Html, false).contains(u"<svg id='old'/>"));
    }

    void aBatchAndAValueAreSavedByteForByte()
    {
        const QTemporaryDir folder;
        const std::string dir = folder.path().toStdString() + "/codec-none-0";
        test::copyTree(test::fixture("partitions/codecs") + "/data/codec-none-0", dir);
        const test::ByteVector log = test::readFile(dir + "/00000000000000000000.log");
        test::ShownWindow shown(dir, folder.path().toStdString() + "/backups");
        QTRY_VERIFY(shown.isReady());
        const core::BatchHeader batch = core::batchAt(log, 0).value();
        QMenu menu;
        const ui::RecordAddress first{.batch = batch, .place = {.segment = core::Offset{0}, .index = 0}};
        ui::addSaveEntries(menu, shown.workspace().context(), &shown.workspace(), first, true);
        const auto save = [&](QAction* entry, const QString& file) {
            entry->trigger();
            const std::unique_ptr<QFileDialog> dialog(shown.workspace().findChild<QFileDialog*>());
            emit dialog->fileSelected(file);
            QTRY_VERIFY(ui::Jobs::of(shown.document()).titled().empty());
        };
        save(menu.actions().back(), folder.filePath(u"batch"_s));
        const test::ByteVector saved = test::readFile(folder.filePath(u"batch"_s).toStdString());
        QVERIFY(std::ranges::equal(saved, std::span(log).first(batch.size)));
        save(menu.actions().front(), folder.filePath(u"value"_s));
        const std::string value = test::asText(test::readFile(folder.filePath(u"value"_s).toStdString()));
        QVERIFY(!value.empty() && value.size() < saved.size() && test::asText(saved).find(value) != std::string::npos);
        save(menu.actions().front(), QString::fromStdString(dir + "/value"));
        QVERIFY(!QFile::exists(QString::fromStdString(dir + "/value")));
    }
};

QTEST_MAIN(TestTicketFiles)
#include "tst_ticket_files.moc"
#include "ui/window/page_picture.h"
#include "ui/window/pane_area.h"
