// The model of a fetch equals what real brokers and consumers did, on the files that the predicted startup leaves.

#include <QTest>

#include <set>

#include "core/broker/fetch/consumer.h"
#include "core/broker/startup/start.h"
#include "core/storage/open/open.h"
#include "core/storage/segment/lookup.h"
#include "tests/support/recorded_fetches.h"

namespace {

core::ServedLog servedAfterStartup(const QString& folder, const QJsonObject& recording)
{
    const core::Release release = *core::parseRelease(recording[u"kafka"].toString().toStdString());
    const auto directory = core::openPath(folder.toStdString() + "/data").value().directory;
    const core::StartPrediction start = core::predictStart(directory, {.settings = {.release = release}}, {}).value();
    const core::PartitionStart& loaded = start.partitions.at(0);

    core::LogBounds bounds{loaded.result.value().logStart, loaded.result.value().logEnd};
    for (const core::ProducerEntry& open : loaded.result.value().openTransactions) {
        bounds.lastStable = std::min(bounds.lastStable.value_or(bounds.end), open.currentTxnFirstOffset);
    }

    // A broker remembers how many entries an index had before it preallocated the file. The overlay does not.
    const auto isRebuild = [](const core::StartAction& each) { return each.op == core::StartOp::RebuildIndexes; };
    const std::shared_ptr<const core::Directory> files =
        std::ranges::any_of(loaded.actions, isRebuild) ? start.after : directory;
    return {core::glancePartition(files, loaded.dir, core::readRoot(*files).value()).value(),
            bounds,
            core::fetchRulesOf(release),
            {}};
}

/// The recorded answer, with each value replaced by that of the model.
QJsonObject withModelledFetch(QJsonObject answer, const core::FetchResponse& response)
{
    answer[u"error"] = static_cast<int>(response.error);
    answer[u"bytes"] = static_cast<qint64>(response.size());
    if (answer.contains(u"aborted")) {
        QJsonArray aborted;
        for (const core::TxnEntry& each : response.aborted) {
            aborted.append(QJsonArray{qint64{each.producerId}, qint64{each.firstOffset.value}});
        }
        answer[u"aborted"] = aborted;
    }
    if (QJsonArray batch = answer[u"batch"].toArray(); !batch.empty()) {
        batch[0] =
            qint64{core::ByteCursor(response.log.bytes(response.position, 8)).readBe<std::int64_t>().value_or(-1)};
        answer[u"batch"] = batch;
    }
    return answer;
}

QString outcomeWord(core::ConsumerEnd::Reason reason)
{
    using Reason = core::ConsumerEnd::Reason;
    const std::map<Reason, const char*> words{{Reason::LogEnd, "end"},
                                              {Reason::Exception, "exception"},
                                              {Reason::Stall, "stall"},
                                              {Reason::Loop, "loop"},
                                              {Reason::Stopped, "stopped"}};
    return QString::fromLatin1(words.at(reason));
}

} // namespace

class TestRecordedFetches : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void fetches_data() { test::addRecordedFetchRows(); }
    void fetches()
    {
        QFETCH(const QString, folder);
        const QJsonObject recording = test::fetchRecordingIn(folder);
        core::ServedLog log = servedAfterStartup(folder, recording);
        QCOMPARE(log.bounds().end.value, recording[u"end_offset"].toInteger());

        for (const bool committed : {false, true}) {
            for (const QJsonValue seen : recording[committed ? u"fetch_committed" : u"fetch"].toArray()) {
                for (qint64 offset = seen[u"offsets"][0].toInteger(); offset <= seen[u"offsets"][1].toInteger();
                     ++offset) {
                    QCOMPARE(withModelledFetch(seen.toObject(), log.fetch({{offset}, committed})), seen.toObject());
                }
            }
        }
    }

    void lookupsByTime_data() { test::addRecordedFetchRows(); }
    void lookupsByTime()
    {
        QFETCH(const QString, folder);
        const QJsonObject recording = test::fetchRecordingIn(folder);
        const core::ServedLog log = servedAfterStartup(folder, recording);

        for (const QJsonValue seen : recording[u"list_offsets"].toArray()) {
            const core::LookupResult found = core::findTimestamp(log.partition(), {seen[u"time"].toInteger()}, {},
                                                                 {.withTruth = false, .rules = log.rules()})
                                                 .value();
            // The broker withholds an answer at or above the high watermark.
            const bool answers = found.broker && !found.fails && found.broker->offset < log.bounds().end;
            QJsonObject real = seen.toObject();
            real[u"error"] = seen[u"error"].toInt() != 0;
            QJsonObject modelled = real;
            modelled[u"error"] = found.fails;
            modelled[u"offset"] = qint64{answers ? found.broker->offset.value : -1};
            modelled[u"timestamp"] = qint64{answers ? found.broker->timestamp.value : -1};
            QCOMPARE(modelled, real);
        }
    }

    void javaConsumers_data() { test::addRecordedFetchRows(); }
    void javaConsumers()
    {
        QFETCH(const QString, folder);
        const QJsonObject recording = test::fetchRecordingIn(folder);
        core::ServedLog log = servedAfterStartup(folder, recording);

        for (const QJsonValue seen : recording[u"java"].toArray()) {
            std::vector<std::int64_t> delivered;
            const core::FetchRequest first{.readCommitted = seen[u"isolation"].toString() == u"read_committed",
                                           .maxBytes = static_cast<std::uint64_t>(seen[u"fetch_bytes"].toInteger())};
            const core::ConsumerEnd end = core::consume(
                log, first, {.record = [&](const core::Record& record) { delivered.push_back(record.offset.value); }});
            delivered.resize(delivered.size() - static_cast<std::size_t>(end.withheldRecords));

            const std::vector<std::int64_t> real = test::offsetsOfRanges(seen[u"delivered"].toArray());
            QCOMPARE(outcomeWord(end.reason), seen[u"outcome"].toString());
            if (end.reason == core::ConsumerEnd::Reason::Loop) {
                QCOMPARE(std::set(delivered.begin(), delivered.end()), std::set(real.begin(), real.end()));
            } else if (seen[u"errors"][0].toString().startsWith(u"OutOfMemoryError")) {
                // Whether a corrupt length inside a wrapper also costs the records before it depends on the heap size.
                QVERIFY(std::ranges::includes(delivered, real));
            } else {
                QCOMPARE(end.position.value, seen[u"position"].toInteger());
                QCOMPARE(delivered, real);
            }
        }
    }
};

QTEST_APPLESS_MAIN(TestRecordedFetches)
#include "tst_recorded_fetches.moc"
