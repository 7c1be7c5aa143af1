// The traffic graph and the counts, on topics that a real broker has written, used as a user would.

#include <QComboBox>
#include <QJsonDocument>
#include <QJsonObject>
#include <QPushButton>
#include <QTreeView>
#include <QtTest>

#include "tests/support/sent_records.h"
#include "tests/ui/explorer.h"
#include "ui/bytes/fields_panel.h"
#include "ui/document/pins.h"
#include "ui/records/counts_panel.h"
#include "ui/timeline/timeline_canvas.h"
#include "ui/timeline/traffic_graph.h"
#include "ui/timeline/traffic_words.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/filter_field.h"

namespace {

using namespace Qt::StringLiterals;
using test::SentRecord;
using EventKind = core::TrafficEvent::Kind;

class TrafficPage : public test::Explorer {
public:
    explicit TrafficPage(const std::string& topic, const std::function<void(const QString&)>& damage = {})
    {
        const QString root = demo() + u"-traffic"_s;
        test::copyTree(test::fixture("known/traffic"), root.toStdString());
        QFile::remove(root + u"/sent.tsv"_s);
        if (damage) {
            damage(root + u"/data"_s);
        }
        open(root);
        window().resize(1366, 768);
        document().setScope({.topic = topic});
        workspace().showPage(u"log"_s);
        idle();
    }

    ui::TrafficGraph& graph() { return *child<ui::TrafficGraph>(); }
    const ui::TrafficScene& scene() { return graph().scene(); }
    QWidget* chip() { return child<ui::LogView>()->filterField()->findChild<QWidget*>(u"filter.chip"_s); }
    QPoint pointAt(std::int64_t time) { return {qRound(scene().scale.pixelOf(time)), scene().layout.barsBottom - 10}; }
    void drag(std::int64_t from, std::int64_t to)
    {
        QWidget* const viewport = graph().viewport();
        const QPoint end = pointAt(to);
        QTest::mousePress(viewport, Qt::LeftButton, {}, pointAt(from));
        QMouseEvent move(QEvent::MouseMove, end, viewport->mapToGlobal(end), Qt::NoButton, Qt::LeftButton, {});
        QApplication::sendEvent(viewport, &move);
        QTest::mouseRelease(viewport, Qt::LeftButton, {}, end);
        idle();
    }
    void chooseInMenu(const QString& entry)
    {
        rightClick(graph().viewport(), pointAt(scene().grid.origin) + QPoint(20, 0), entry);
    }
    const core::TrafficEvent& event(EventKind kind)
    {
        const auto& events = scene().content->events;
        return *std::ranges::find(events.rbegin(), events.rend(), kind, &core::TrafficEvent::kind);
    }
    QString notice()
    {
        QStringList texts;
        for (const auto* const banner : window().findChildren<ui::Banner*>()) {
            texts << banner->text();
        }
        return texts.join(QString());
    }
};

std::int64_t timeInAbout(const char* name)
{
    QFile about(QString::fromStdString(test::fixture("known/traffic") + "/about.json"));
    return about.open(QIODevice::ReadOnly) ? QJsonDocument::fromJson(about.readAll())[QLatin1String(name)].toInteger()
                                           : 0;
}

std::vector<double> barsOfSent(const std::vector<SentRecord>& records, const core::BarGrid& grid)
{
    std::vector<double> bars(grid.count);
    for (const SentRecord& record : records) {
        if (record.time >= grid.origin && record.time <= grid.times().last) {
            ++bars.at(static_cast<std::size_t>((record.time - grid.origin) / grid.widthMs));
        }
    }
    return bars;
}

std::vector<SentRecord> thoseWhere(std::vector<SentRecord> records, const std::function<bool(const SentRecord&)>& holds)
{
    std::erase_if(records, std::not_fn(holds));
    return records;
}

} // namespace

class TestTrafficGraph : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void barsEqualWhatWasSentAtEveryZoom()
    {
        TrafficPage page("orders");
        for (const char* const topic : {"orders", "shuffled", "ahead", "appended", "compacted", "txn"}) {
            page.document().setScope({.topic = topic});
            page.idle();
            page.enter(Qt::Key_F, u"status: FAILED"_s);
            const std::vector<SentRecord> sent = test::recordsSentTo(topic);
            const std::vector<SentRecord> failed =
                thoseWhere(sent, [](const auto& each) { return each.status == "FAILED"; });
            const std::vector<SentRecord> ofFirst =
                thoseWhere(sent, [](const auto& each) { return each.partition == 0; });

            page.graph().fit();
            for (int zoom = 0; zoom < 24; ++zoom, page.graph().zoomIn()) {
                const ui::TrafficScene& scene = page.scene();
                QVERIFY2(scene.all.isExact && scene.matches.isExact, topic);
                QCOMPARE(scene.all.bars.ofAll, barsOfSent(sent, scene.grid));
                QCOMPARE(scene.matches.bars.ofAll, barsOfSent(failed, scene.grid));
                QCOMPARE(scene.all.bars.ofPartition.at(0), barsOfSent(ofFirst, scene.grid));
            }
        }
    }

    void aRecordThatIsDatedAheadDoesNotSqueezeTheRest()
    {
        TrafficPage page("ahead");
        QVERIFY(page.scene().scale.range().span() < 7'200'000U); // its records take 50 minutes
        QVERIFY(page.scene().pauses.empty());
        QVERIFY(page.child<QPushButton>(u"timeline.traffic.zoom"_s)->text().endsWith(u" of 365 d"));
    }

    void namesTheOutageAndWhatHappenedAroundIt()
    {
        TrafficPage page("orders");
        QCOMPARE(page.scene().pauses.size(), 1U);
        const core::TimeSpan pause = page.scene().pauses.front();
        QVERIFY(std::abs(pause.first - timeInAbout("killedAt")) < 1000);
        QVERIFY(std::abs(pause.last - timeInAbout("readyAgainAt")) < 1000);

        // The server log is eight hours ahead of UTC.
        QCOMPARE(page.event(EventKind::Crash).time, pause.first);
        QVERIFY(std::abs(page.event(EventKind::Start).time - timeInAbout("readyAgainAt")) < 1000);
        QVERIFY(!page.event(EventKind::Start).isZoneAssumed);
        QVERIFY(std::abs(page.event(EventKind::GroupJump).time - timeInAbout("groupWentBackAt")) < 1000);
        QStringList marks;
        for (const ui::EventMark& mark : page.scene().eventMarks) {
            marks << ui::TrafficWords::mark(mark);
        }
        QVERIFY2(marks.join(u'|').startsWith(
                     u"Broker 1 started|Broker 1 crashed|Broker 1 started · Epoch 2|Group billing went back by 120"),
                 qPrintable(marks.join(u'|')));
        QCOMPARE(marks.back(), u"Broker 1 stopped"_s);

        page.click(page.graph().viewport(), {page.pointAt(pause.first).x(), page.graph().height() - 12});
        QVERIFY2(page.notice().contains(u"Its last line is server.log, line "), qPrintable(page.notice()));
        QVERIFY(page.notice().contains(u"8 h ahead of UTC"));

        // The group then catches up at once, which is no event.
        const core::TrafficEvent jump = page.event(EventKind::GroupJump);
        page.click(page.graph().viewport(), {page.pointAt(jump.time).x(), page.graph().height() - 12});
        QVERIFY(page.notice().contains(u"it committed offset"));
        QCOMPARE(page.offset(), jump.record.value().offset.value);
    }

    void aFirstStartFollowsNoCrash()
    {
        // Kafka 0.11 prints its settings before the line of its start.
        TrafficPage page("orders", [](const QString& data) {
            QFile log(data + u"/../server.log"_s);
            QVERIFY(log.open(QIODevice::WriteOnly));
            log.write(
                "[2027-01-09 21:54:30,100] INFO KafkaConfig values: \n\tbroker.id = 1\n (kafka.server.KafkaConfig)\n"
                "[2027-01-09 21:54:30,200] INFO starting (kafka.server.KafkaServer)\n"
                "[2027-01-09 21:54:32,000] INFO [Kafka Server 1], started (kafka.server.KafkaServer)\n");
        });
        const auto& events = page.scene().content->events;
        QCOMPARE(std::ranges::count(events, EventKind::Crash, &core::TrafficEvent::kind), 0);
        QCOMPARE(std::ranges::count(events, EventKind::Start, &core::TrafficEvent::kind), 1);
        QVERIFY(page.event(EventKind::Start).isZoneAssumed);
    }

    void aLogThatBreaksOffBetweenItsFilesProvesNoCrash()
    {
        TrafficPage page("orders", [](const QString& data) {
            for (const auto& [name, minute] :
                 {std::pair(u"server.log.2027-01-09-21"_s, "21:54"), std::pair(u"server.log"_s, "21:56")}) {
                QFile log(data + u"/../"_s + name);
                QVERIFY(log.open(QIODevice::WriteOnly));
                log.write("[2027-01-09 MINUTE:30,200] INFO starting (kafka.server.KafkaServer)\n"
                          "[2027-01-09 MINUTE:32,000] INFO [KafkaServer id=1] started (kafka.server.KafkaServer)\n"_qba
                              .replace("MINUTE", minute));
            }
        });
        QCOMPARE(core::english(page.event(EventKind::Crash).title), std::string("Broker 1 stopped logging"));
    }

    void aLoggedTruncationIsMarkedForItsOwnTopic()
    {
        TrafficPage page("orders", [](const QString& data) {
            QFile log(data + u"/../server.log"_s);
            QVERIFY(log.open(QIODevice::Append));
            for (const char* const partition : {"orders-2", "txn-0"}) {
                log.write("[2027-01-10 05:57:00,000] INFO [UnifiedLog partition="_qba + partition +
                          ", dir=/srv/kafka/data] Truncating to offset 100 "
                          "(org.apache.kafka.storage.internals.log.UnifiedLog)\n");
            }
        });
        QCOMPARE(std::ranges::count(page.scene().content->events, EventKind::Truncation, &core::TrafficEvent::kind), 1);
        const QString words = ui::TrafficWords::eventInFull(page.event(EventKind::Truncation));
        QVERIFY2(words.startsWith(u"2027-01-09 21:57:00 · orders-2 was truncated") && words.contains(u"to offset 100"),
                 qPrintable(words));
    }

    void aDragLimitsTheListTheCountsAndTheExport()
    {
        TrafficPage page("orders");
        const std::int64_t ready = timeInAbout("readyAgainAt");
        page.drag(ready, ready + 4000);
        const core::TimeSpan selected = page.scene().selected.value();
        page.enter(Qt::Key_F, u"status: FAILED"_s);

        const std::vector<SentRecord> sent = test::recordsSentTo("orders");
        const auto isOfRetries = [](const SentRecord& each) { return each.source == "retry-job"; };
        const std::vector<SentRecord> listed = thoseWhere(sent, [&](const SentRecord& each) {
            return each.time >= selected.first && each.time <= selected.last && each.status == "FAILED";
        });
        QVERIFY(listed.size() > 100);
        QVERIFY(page.child<ui::LogView>()->filterField()->textMargins().left() > page.chip()->width());
        QVERIFY(page.countText().startsWith(QString::number(listed.size()) + u' '));
        page.records()->setFocus();
        QCOMPARE(page.exported(u"Export All"_s, page.demo() + u".jsonl"_s).count('\n'), std::ssize(listed));

        page.click(page.child<QWidget>(u"fields.switch"_s)->findChildren<QAbstractButton*>().at(1));
        QTableView* const counts = page.child<ui::CountsPanel>()->table();
        const auto inFirstRow = [counts](int column) { return counts->model()->index(0, column).data().toString(); };
        QCOMPARE(page.child<QComboBox>(u"counts.field"_s)->currentText(), u"header source"_s);
        QCOMPARE(inFirstRow(ui::CountsModel::Value), u"retry-job"_s);
        QCOMPARE(inFirstRow(ui::CountsModel::Records), QString::number(std::ranges::count_if(listed, isOfRetries)));
        QCOMPARE(inFirstRow(ui::CountsModel::InAll), u"15 %"_s); // 168 of 1,108

        page.click(counts->viewport(), test::Explorer::cell(counts, 0, ui::CountsModel::Value));
        QCOMPARE(counts->model()->rowCount(), 1);
        page.click(page.chip());
        QVERIFY(!page.scene().selected);
        QCOMPARE(inFirstRow(ui::CountsModel::Records), u"168"_s);
    }

    void keysSelectATime()
    {
        TrafficPage page("orders");
        page.graph().setFocus();
        page.press(Qt::Key_Right, Qt::ShiftModifier);
        page.press(Qt::Key_Right, Qt::ShiftModifier);
        const core::TimeSpan selected = page.scene().selected.value();
        QCOMPARE(selected.last + 1 - selected.first, 2 * page.scene().grid.widthMs);
        const auto isSelected = [&](const SentRecord& each) {
            return each.time >= selected.first && each.time <= selected.last;
        };
        QCOMPARE(page.records()->model()->rowCount(), std::ranges::count_if(test::recordsSentTo("orders"), isSelected));
        page.press(Qt::Key_Delete);
        QVERIFY(!page.scene().selected && !page.chip()->isVisible());
    }

    void corruptDataIsNoPause()
    {
        TrafficPage page("orders", [](const QString& data) {
            QFile log(data + u"/orders-1/00000000000000000000.log"_s);
            QVERIFY(log.open(QIODevice::ReadWrite) && log.seek(log.size() / 3));
            log.write(QByteArray(log.size() / 3, '\0')); // from before the outage until after it
        });
        QVERIFY(page.scene().pauses.empty());
        const auto& holes = page.scene().content->holes;
        QCOMPARE(holes.size(), 1U);
        QVERIFY(holes.front().kind == ui::ShownHole::Kind::Corrupt && holes.front().partition == 1);
    }

    void aPartitionHasTheGraphOnlyByTime()
    {
        TrafficPage page("orders");
        page.document().openPartition(u"orders-1"_s);
        page.idle();
        QVERIFY(!page.graph().isVisible() && !page.child<QWidget>(u"fields.switch"_s)->isVisible());

        page.press(Qt::Key_2, Qt::AltModifier);
        QVERIFY(page.graph().isVisible() && !page.child<ui::TimelineCanvas>()->isVisible());
        QVERIFY(page.child<QWidget>(u"fields.switch"_s)->isVisible());
        const auto own =
            thoseWhere(test::recordsSentTo("orders"), [](const auto& each) { return each.partition == 1; });
        QCOMPARE(page.scene().all.bars.ofAll, barsOfSent(own, page.scene().grid));
        QCOMPARE(page.scene().pauses.size(), 1U);
        QCOMPARE(core::english(page.event(EventKind::GroupJump).title), std::string("Group billing went back by 40"));

        QTreeView* const fields = page.child<ui::FieldsPanel>()->tree();
        const QModelIndex status =
            fields->model()
                ->match(fields->model()->index(0, 0), Qt::DisplayRole, u"status"_s, 1, Qt::MatchRecursive)
                .at(0);
        page.rightClick(fields->viewport(), fields->visualRect(status).center(), u"Count Its Values"_s);
        const auto paid = std::ranges::count(own, "PAID", &SentRecord::status);
        QVERIFY(test::cells(page.child<ui::CountsPanel>()->table(), ui::CountsModel::Records)
                    .split(u' ')
                    .contains(QString::number(paid)));

        page.press(Qt::Key_1, Qt::AltModifier);
        QVERIFY(!page.graph().isVisible() && page.child<ui::TimelineCanvas>()->isVisible());
    }

    void aPinOfTheGraphHasNoRecordContents()
    {
        TrafficPage page("orders");
        page.enter(Qt::Key_F, u"status: FAILED"_s);
        page.chooseInMenu(u"Pin the Graph"_s);
        const ui::Pins& pins = ui::Pins::of(page.document());
        QTRY_VERIFY(!pins.isDrawing() && pins.list().size() == 1);
        const ui::Pin pin = pins.list().front();
        QVERIFY(pin.isDrawn() && !pin.showsContents());
        const std::string words = pin.drawing.figures.at("en").table.back().back();
        QVERIFY2(words.find("No records for 31 s") != std::string::npos && words.find("FAILED") == std::string::npos,
                 words.c_str());
    }
};

QTEST_MAIN(TestTrafficGraph)
#include "tst_traffic_graph.moc"
