// From a problem to its records, and from the repair to the follow-up and the report. The figures of the demo are those
// of kafka-dump-log.
#include <QFileDialog>
#include <QJsonDocument>
#include <QLineEdit>
#include <QMessageBox>

#include "core/report/bytes/diff_rows.h"
#include "tests/support/bytes.h"
#include "tests/support/partition_builder.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/plan/plan_reading.h"
#include "tests/ui/window/clipped_text.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/health/place_picture.h"
#include "ui/plan/plan_view.h"
#include "ui/records/log_view.h"
#include "ui/records/record_table.h"
#include "ui/report/report_dialog.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/widgets/banner.h"

using namespace Qt::StringLiterals;

namespace {

class AffectedWindow : public test::WindowBench {
public:
    AffectedWindow() { program().preferences().setBackupFolder(demo() + u"-backups"_s); }

    void idle()
    {
        int quiet = 0; // painting asks for more rows
        QVERIFY(QTest::qWaitFor(
            [&] {
                return (quiet = window().isLoaded() && ui::Jobs::of(document()).titled().empty() ? quiet + 1 : 0) > 3;
            },
            60'000));
    }

    /// Null if none is visible.
    QWidget* shown(const QString& name)
    {
        const QList<QWidget*> all = window().findChildren<QWidget*>(name);
        const auto found = std::ranges::find_if(all, &QWidget::isVisible);
        return found != all.end() ? *found : nullptr;
    }

    void click(const QString& name)
    {
        idle();
        QVERIFY2(shown(name) != nullptr && shown(name)->isEnabled(), qPrintable(name));
        QTest::mouseClick(shown(name), Qt::LeftButton);
        idle();
    }

    QString textOf(const QString& name)
    {
        QWidget* const part = shown(name);
        QStringList texts;
        for (const QWidget* each : part != nullptr ? part->findChildren<QWidget*>() << part : QList<QWidget*>()) {
            const auto* const elided = qobject_cast<const ui::ElidedLabel*>(each);
            if (each->isVisible()) {
                const QString text = elided != nullptr ? elided->text() : each->property("text").toString();
                texts << QString(text).remove(u"<b>"_s).remove(u"</b>"_s);
            }
        }
        texts.removeAll(QString());
        return texts.join(u' ');
    }

    void expect(const QString& name, const QStringList& phrases)
    {
        for (const QString& phrase : phrases) {
            QVERIFY2(textOf(name).contains(phrase), qPrintable(phrase + u" is not in: "_s + textOf(name)));
        }
    }

    const ui::RecordListModel& rows() { return window().findChild<ui::LogView*>()->model(); }

    QList<qint64> listedOffsets(const std::optional<ui::Look>& tinted = {})
    {
        QList<qint64> offsets;
        for (int row = 0; row < rows().rowCount(); ++row) {
            const auto ground = rows().index(row, 0).data(Qt::BackgroundRole).value<QColor>();
            if (!tinted || ground == ui::Tints::current().background(*tinted)) {
                offsets << core::valueOf(rows().at(row).selection.offset).value_or(-1);
            }
        }
        return offsets;
    }

    /// One member of each record that the button exports. Without a button, it is the entry of the menu More.
    QVariantList exported(const QString& button, const QString& member)
    {
        QFile file(demo() + u'-' + button + u".jsonl"_s);
        idle();
        button.isEmpty() ? test::chooseInMore(window(), u"Export Records"_s) : click(button);
        const QList<QFileDialog*> dialogs = window().findChildren<QFileDialog*>();
        if (dialogs.isEmpty()) {
            return {};
        }
        auto* const name = dialogs.last()->findChild<QLineEdit*>(u"fileNameEdit"_s);
        name->setText(file.fileName());
        QTest::keyClick(name, Qt::Key_Return);
        idle();
        QApplication::setActiveWindow(&window());

        QVariantList values;
        for (file.open(QIODevice::ReadOnly); !file.atEnd();) {
            values << QJsonDocument::fromJson(file.readLine())[member].toVariant();
        }
        return values;
    }

    QString reportedBy(const QString& button)
    {
        QFile file(demo() + u"-report.md"_s);
        QTimer filling;
        filling.callOnTimeout([&] {
            if (auto* const dialog = qobject_cast<ui::ReportDialog*>(QApplication::activeModalWidget())) {
                ui::ReportRequest request = dialog->request();
                request.form = ui::ReportForm::Markdown;
                request.file = file.fileName();
                dialog->setRequest(request);
                filling.stop();
                dialog->accept();
            }
        });
        filling.start(10);
        click(button);
        QApplication::setActiveWindow(&window());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }
};

template <class List = QList<qint64>>
List offsetsFromTo(qint64 first, qint64 last)
{
    List offsets;
    for (qint64 offset = first; offset <= last; ++offset) {
        offsets << offset;
    }
    return offsets;
}

void overwriteInFile(const QString& path, qint64 pos, const QByteArray& bytes)
{
    QFile file(path);
    QVERIFY(file.open(QIODevice::ReadWrite) && file.seek(pos) && file.write(bytes) == bytes.size());
}

QStringList namesAndTimesBelow(const QString& dir)
{
    QStringList files;
    for (QDirIterator all(dir, QDir::Files | QDir::Hidden, QDirIterator::Subdirectories); all.hasNext();) {
        const QFileInfo file(all.next());
        files << file.filePath() + file.lastModified().toString(Qt::ISODateWithMs);
    }
    files.sort();
    return files;
}

} // namespace

class TestFollowUpView : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void largeTextPutsTheSummaryIntoOneColumn()
    {
        AffectedWindow w;
        w.open(w.orders());
        w.window().resize(1366, 768);
        w.program().preferences().setTextPercent(200);
        const auto restore = qScopeGuard([&w] { w.program().preferences().setTextPercent(100); });
        w.idle();
        QTRY_COMPARE(test::clippedTexts(*w.shown(u"health"_s)).join(u'|'), QString());

        w.click(u"verdict.primary"_s);
        QVERIFY(w.shown(u"health.summary"_s) == nullptr);
        w.expect(u"health.followUps"_s, {u"One byte changed"_s, u"up to 314 records"_s, u"Batches 276 "_s});
        QTRY_COMPARE(test::clippedTexts(*w.shown(u"health"_s)).join(u'|'), QString());
    }

    void theDemoLeadsThroughRebuildAndRestartToTheReport()
    {
        AffectedWindow w;
        w.open(w.orders());
        QCOMPARE(w.exported({}, u"offset"_s), offsetsFromTo<QVariantList>(1981, 2294));
        w.click(u"health.records"_s);
        QCOMPARE(w.listedOffsets(), offsetsFromTo(1981, 2294));
        w.workspace().pages().filterLog(u"offset = 1970..2300"_s);
        w.idle();
        QCOMPARE(w.listedOffsets(ui::Look::Wrong), offsetsFromTo(1981, 2294));

        w.workspace().showPage(u"health"_s);
        w.click(u"verdict.primary"_s);
        for (const bool isRestarted : {false, true}) {
            if (isRestarted) {
                w.open(w.orders());
                w.idle();
            }
            w.expect(u"verdict"_s, {u"has no problem now. 314 records need a follow-up."_s});
            QVERIFY(!w.textOf(u"verdict"_s).contains(u"Nothing to do"));
            QCOMPARE(w.window().verdictBar()->words().look, ui::Look::Info);
            w.expect(u"followUp"_s, {u"up to 314 records"_s, u"1,981 to 2,294"_s, u"16:14:24"_s, u"16:37:35"_s,
                                     u"invoices and warehouse"_s, u"292 ordinary or committed, 15 aborted and 7 "_s});
            w.expect(u"followUp"_s, {u"committed offset 3,301"_s});
            w.expect(u"health.repair"_s, {u"Rebuilt 00000000000000001700.index"_s, u"-backups/"_s,
                                          u"One byte changed, in the entry for offset 1,981."_s});
            const core::Mark& changed =
                qobject_cast<ui::PlacePicture*>(w.shown(u"health.changedEntry"_s))->place().mark;
            QVERIFY(changed.pos == 20 && changed.stored == 31'228 && changed.right == 14'844);
            const auto& painted = w.window().findChild<ui::TimelineCanvas*>()->data().missable;
            QVERIFY(painted.size() == 1 && painted.front().offsets == core::OffsetSpan({{1981}, {2295}}));
        }
        w.expect(u"health.verified"_s, {u"Batches 276 "_s, u"3,369 from 0 to 3,368"_s, u"46 entries match"_s,
                                        u"51 entries match"_s, u"18 entries"_s, u"6 epochs"_s});
        w.expect(u"health.unchecked"_s, {u"other 4 partitions"_s, u"The server log"_s});

        const QString report = w.reportedBy(u"verdict.report"_s).remove(u',');
        for (const QString& fact :
             {u"1981 to 2294"_s, u"2025-03-04 between 16:14 and 16:38"_s, u"invoices"_s, u"warehouse"_s}) {
            QVERIFY2(report.contains(fact), qPrintable(fact + u" is not in: "_s + report));
        }
        QCOMPARE(w.exported(u"followUp.export"_s, u"offset"_s), offsetsFromTo<QVariantList>(1981, 2294));
        w.window().resize(900, 520);
        w.idle();
        QCOMPARE(test::clippedTexts(*w.shown(u"health"_s)), QStringList());
        w.click(u"followUp.records"_s);
        QCOMPARE(w.listedOffsets(ui::Look::Wrong), offsetsFromTo(1981, 2294));
    }

    void undoAndMarkAsDoneEndTheFollowUp()
    {
        AffectedWindow w;
        w.open(w.orders());
        w.click(u"verdict.primary"_s);
        w.open(w.demo());
        w.expect(u"overview.followUps"_s, {u"314 records"_s});
        w.click(u"overview.followUp"_s);

        w.click(u"health.undo"_s);
        QTRY_VERIFY(w.window().findChild<QMessageBox*>() != nullptr); // the journal is read first
        const auto* const question = w.window().findChild<QMessageBox*>();
        const QList<QAbstractButton*> answers = question->buttons();
        (*std::ranges::find(answers, u"Undo"_s, &QAbstractButton::text))->click();
        w.idle();
        QVERIFY(ui::Checks::of(w.document()).verdict().problem.severity && w.shown(u"followUp"_s) == nullptr);

        w.click(u"verdict.primary"_s);
        const QStringList files = namesAndTimesBelow(w.demo());
        w.click(u"followUp.done"_s);
        QTRY_VERIFY_WITH_TIMEOUT(w.shown(u"followUp"_s) == nullptr && w.shown(u"health.verified"_s) != nullptr, 60'000);
        QCOMPARE(namesAndTimesBelow(w.demo()), files);
        QTRY_COMPARE(w.window().verdictBar()->words().look, ui::Look::Ok);
        w.open(w.orders());
        QVERIFY(w.shown(u"verdict.followUp"_s) == nullptr);
    }

    void anUndoLeavesNoTraceOfTheChange()
    {
        AffectedWindow w;
        w.open(w.orders());
        const auto saysChanged = [&w] {
            return std::ranges::count(w.window().findChildren<QLabel*>(), u"Files changed"_s, &QLabel::text) > 0;
        };
        QVERIFY(!w.textOf(u"verdict"_s).contains(u"will load"));
        w.click(u"verdict.primary"_s);
        QVERIFY(saysChanged());

        w.click(u"health.undo"_s);
        ui::Banner& banner = *w.window().banner();
        QTRY_VERIFY(banner.text().contains(u"was undone"));
        w.idle();
        QVERIFY(!saysChanged());

        // Where the page has its buttons depends on the fonts, so this one is put right under the message.
        QPushButton late(u"Rebuild"_s, &w.window());
        late.move(banner.geometry().center());
        late.show();
        banner.raise();
        QTRY_VERIFY(!banner.geometry().intersects(late.geometry()));
    }

    void besideAProblemTheFollowUpIsFolded()
    {
        AffectedWindow w;
        w.open(w.orders());
        w.click(u"verdict.primary"_s);
        overwriteInFile(w.orders() + u"/00000000000000000554.log"_s, 9, "\x04");
        w.open(w.orders());
        w.idle();
        QVERIFY(w.shown(u"health.problem"_s) != nullptr && w.shown(u"followUp"_s) == nullptr);

        w.click(u"health.followUpsRow"_s);
        w.expect(u"followUp"_s, {u"1,981 to 2,294"_s});
        QVERIFY(w.shown(u"health.verified"_s) == nullptr);
        w.click(u"health.followUpsRow"_s);
        QVERIFY(w.shown(u"health.problem"_s) != nullptr);
    }

    void aFollowUpStaysWithItsBroker()
    {
        AffectedWindow w;
        const QString cluster = w.demo() + u"-two"_s;
        QDir().mkpath(cluster);
        for (const QString& broker : {u"/a"_s, u"/b"_s}) {
            test::copyTree(w.demo().toStdString(), (cluster + broker).toStdString());
        }
        const auto visit = [&w](const QString& replica) {
            w.workspace().selection().visit(replica, {}, u"health"_s);
            w.idle();
        };

        w.open(cluster);
        visit(u"b/orders-0"_s);
        QVERIFY(test::entryOfMore(w.window(), u"Export Records"_s) != nullptr);
        w.click(u"verdict.primary"_s);
        w.expect(u"followUp"_s, {u"1,981 to 2,294"_s});
        visit(u"a/orders-0"_s);
        QVERIFY(w.shown(u"followUp"_s) == nullptr);
    }

    void aFreshCopyOfTheDemoInheritsNoFollowUp()
    {
        AffectedWindow w;
        w.open(w.orders());
        w.click(u"verdict.primary"_s);
        QVERIFY(QDir(w.demo()).removeRecursively());
        test::copyTree(test::sourceDir() + "/resources/demo", w.demo().toStdString());

        w.open(w.orders());
        QVERIFY(w.shown(u"followUp"_s) == nullptr);
        w.click(u"verdict.primary"_s);
        w.expect(u"verdict"_s, {u" 314 records"_s});
    }

    void aCorrectableBatchShowsTheRecordsThatItWillHave_data()
    {
        QTest::addColumn<int>("byte");
        QTest::newRow("base offset") << 5;
        QTest::newRow("length") << 9;
        QTest::newRow("compressed records") << 62;
    }

    void aCorrectableBatchShowsTheRecordsThatItWillHave()
    {
        QFETCH(int, byte);
        const auto batchOf = [](const std::string& key) {
            test::BuiltBatch batch{.codec = core::CodecId::Lz4};
            batch.records.push_back({key + "0", "value", 1'700'000'000'000});
            batch.records.push_back({key + "1", "value", 1'700'000'000'000});
            return batch;
        };
        test::SegmentBuilder segment;
        const std::size_t second = segment.batch(batchOf("a")).log().size();
        test::ByteVector log = segment.batch(batchOf("b")).batch(batchOf("c")).batch(batchOf("d")).log();
        log.at(second + static_cast<std::size_t>(byte)) ^= std::byte{4};

        AffectedWindow w;
        const QString dir = w.demo() + u"-alone/t-0"_s;
        QDir().mkpath(dir);
        test::writeFile(dir.toStdString() + "/00000000000000000000.log", log);
        test::writeFile(dir.toStdString() + "/00000000000000000000.index", test::ByteVector());
        w.open(dir);
        QCOMPARE(w.exported({}, u"key"_s).mid(0, 2), (QVariantList{u"b0"_s, u"b1"_s}));

        w.click(u"health.records"_s);
        QCOMPARE(w.listedOffsets().mid(0, 2), offsetsFromTo(2, 3));
        QCOMPARE(w.rows().index(1, ui::RecordListModel::Key).data().toString(), u"b1"_s);
        auto* const banner = qobject_cast<ui::Banner*>(w.shown(u"log.correction"_s));
        QVERIFY(banner != nullptr && !w.rows().at(0).isCorrupt());
        ui::RecordTable* const table = w.window().findChild<ui::LogView*>()->table();
        QTest::mouseClick(table->viewport(), Qt::LeftButton, {},
                          table->visualRect(w.rows().index(1, ui::RecordListModel::Key)).center());
        w.idle();
        QCOMPARE(table->currentIndex().row(), 1);

        banner->button()->click();
        w.idle();
        QVERIFY(w.listedOffsets().value(0) != 2 || w.rows().at(0).isCorrupt());
    }

    /// An index is not rebuilt while its segment has corrupt bytes.
    void thePlanShowsTheWrongIndexThatItLeaves()
    {
        AffectedWindow w;
        overwriteInFile(w.orders() + u"/00000000000000001700.log"_s, 100, "overwritten");
        overwriteInFile(w.orders() + u"/00000000000000000554.log"_s, 9, "\x04");
        w.open(w.orders());
        w.workspace().pages().planRepair({.verb = core::RepairRequest::Verb::Findings, .lossless = true});
        w.idle();

        const QString left = test::said(*w.window().findChild<ui::PlanView*>(), test::Band::Remains);
        QVERIFY2(left.contains(u"A wrong index still puts") && left.contains(u"314 records"), qPrintable(left));
    }

    void aLostEndStaysOnTheTimeline()
    {
        test::PartitionBuilder log;
        log.segment().records(100);
        log.segment().records(100);
        AffectedWindow w;
        const QString logDir = w.demo() + u"-end"_s;
        test::writeFiles(logDir.toStdString(), log.files());
        w.open(logDir + u"/orders-0"_s);
        w.workspace().pages().planRepair({.verb = core::RepairRequest::Verb::Truncate, .to = core::Offset{100}});
        w.idle();
        QVERIFY(!core::executeAll({w.window().findChild<ui::PlanView*>()->plan(), 1},
                                  w.demo().toStdString() + "-backups", {})
                     .failure);

        w.open(logDir + u"/orders-0"_s);
        w.idle();
        const ui::TimelineData& data = w.window().findChild<ui::TimelineCanvas*>()->data();
        QVERIFY(data.holes == (std::vector<ui::AbsentRange>{{100, 200, {core::OffsetState::GivenUp}}}));
        QVERIFY(data.harms.empty());
    }

    void thePreviewOfARenameHasBothNames()
    {
        AffectedWindow w;
        const QString log = w.orders() + u"/00000000000000000554.log"_s;
        QVERIFY(QFile::rename(log, log + u".bak"_s));
        w.open(w.orders());
        w.workspace().pages().planFix();
        w.idle();
        const ui::PlannedRepair planned{
            .plan = std::make_shared<const core::RepairPlan>(*w.window().findChild<ui::PlanView*>()->plan())};
        const auto& steps = planned.plan->steps;
        const auto rename = std::ranges::find(steps, core::StepKind::Rename, &core::PlanStep::kind);
        QVERIFY(rename != steps.end());

        const auto bytes = ui::loadStep(planned, static_cast<std::size_t>(rename - steps.begin()), {}, {}).value();
        QVERIFY(bytes->input().sides.front().files.at(0).name == "00000000000000000554.log.bak");
        QVERIFY(bytes->input().sides.back().files.at(0).name == "00000000000000000554.log");
    }

    /// The backup of a write in place has only the replaced bytes.
    void thePreviewOfAnExecutedPatchHasBothFiles()
    {
        AffectedWindow w;
        overwriteInFile(w.orders() + u"/00000000000000000554.log"_s, 9, "\x04");
        w.open(w.orders());
        w.workspace().pages().planFix();
        w.idle();
        const ui::PlannedRepair planned{
            .plan = std::make_shared<const core::RepairPlan>(*w.window().findChild<ui::PlanView*>()->plan())};
        const auto& steps = planned.plan->steps;
        const auto patch =
            std::ranges::find_if(steps, [](const core::PlanStep& each) { return each.only.has_value(); });
        QVERIFY(patch != steps.end());

        const ui::ExecutedRepair done = ui::carryOut(planned, w.demo().toStdString() + "-backups", {});
        const auto bytes =
            ui::loadStep(planned, static_cast<std::size_t>(patch - steps.begin()), done.journals, {}).value();
        QCOMPARE(bytes->totals().bytes, 1U);
        const auto rows = core::readDiffRows(*bytes, core::InternalDecoder(""), {.itemsAfter = 2}, {}).value();
        QCOMPARE(rows.items.at(1).blocks[core::kLeftSide].value().wrong.at(0).from, 9U);
    }

    void whatWasNotReadIsNotCalledVerified()
    {
        AffectedWindow w;
        const QString alone = w.demo() + u"-alone/prices-0"_s;
        QDir().mkpath(w.demo() + u"-alone"_s);
        QVERIFY(QDir().rename(w.demo() + u"/prices-0"_s, alone));
        w.open(alone);
        w.workspace().showPage(u"health"_s);
        w.idle();
        w.expect(u"health.unchecked"_s, {u"checkpoints"_s});
        w.expect(u"health.verified"_s, {u"have a valid CRC"_s});
        QVERIFY(!w.textOf(u"health.verified"_s).contains(u"Transaction indexes"));

        const QString index = w.demo() + u"-index/00000000000000000554.index"_s;
        QDir().mkpath(w.demo() + u"-index"_s);
        QVERIFY(QFile::copy(w.orders() + u"/00000000000000000554.index"_s, index));
        w.open(index);
        w.workspace().showPage(u"health"_s);
        w.idle();
        QVERIFY(w.shown(u"health.verified"_s) == nullptr);
    }
};

QTEST_MAIN(TestFollowUpView)
#include "tst_follow_up_view.moc"
#include "ui/window/verdict_bar.h"
