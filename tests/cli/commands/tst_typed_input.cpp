// Values and settings as people paste them.

#include <QTest>

#include "core/base/typed_value.h"
#include "tests/cli/scratch_copy.h"

using namespace test;

namespace {

CliRun onLittleLog(const std::string& command, std::vector<std::string> args)
{
    args.insert(args.begin(), {command, littleLog("35/log-0"), "--json"});
    return runCli(args);
}

Json settingsIn(const CliRun& run)
{
    return run.json().at("rows").at(0).at("settings");
}

} // namespace

class TestTypedInput : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void numbers();
    void times();
    void assumptionsAreReported();
    void versions();
    void settings();
    void configFiles();
    void configFilePrecedence();
    void lastConfigFileWins();
    void invalidConfigFiles();
};

void TestTypedInput::numbers()
{
    for (const char* text : {"1990", "1,990", " 1 990 ", "1.990", "1\u202f990", "0x7C6", "+1990", "0001990"}) {
        QVERIFY2(core::parseTypedNumber(text) == 1990, text);
    }
    for (const char* text : {"", "-", "1,99", "1,9900", "1990,000", "0.500", "1,990.000", "0x", "0x-1"}) {
        QVERIFY2(!core::parseTypedNumber(text), text);
    }
    QVERIFY(mentions(onLittleLog("find", {"--offset", "1,990", "--explain"}).out, "offset 1990"));
}

void TestTypedInput::times()
{
    constexpr core::TimestampMs kTen{1741082400000}; // date -u -d 2025-03-04T10:00 +%s
    for (const char* text :
         {"2025-03-04T18:00:00+08:00", "2025-03-04 04:30 -0530", "2025/03/04 10:00", "2025-3-4 18:00 GMT+8",
          "2025-03-04 10:00:00.000 UTC", "2025-03-04T10:00:00.000000Z", "CreateTime: 1741082400000",
          "2025-03-04 10:00 am", "2025-03-04 6:00 PM +8", "2025-03-05 12:00 AM +14", "1,741,082,400,000"}) {
        QVERIFY2(core::parseTypedTime(text).time == kTen, text);
    }
    for (const char* text : {"2025-03-04 10:00:00,123", "[2025-03-04 10:00:00,123] INFO [Log partition=a-0]"}) {
        QVERIFY2(core::parseTypedTime(text).time == kTen + 123, text);
    }
    for (const char* text : {"14.03.2025 10:00", "03/14/2025 10:00"}) {
        QVERIFY2(core::parseTypedTime(text).time == kTen + 864000000, text);
    }
    for (const char* text : {"[", "2025-03-04 10:00 CST", "2025-03-04 13:00 PM", "2025-03-04-16",
                             "2025-03-04 09:00-10:00", "2025-03-0410", "13/13/2025"}) {
        QVERIFY2(!core::parseTypedTime(text).time, text);
    }
}

void TestTypedInput::assumptionsAreReported()
{
    const auto find = [](const char* time) { return onLittleLog("find", {"--timestamp", time}); };
    QCOMPARE(find("2026-12-25T03:17:46+08:00").err, "");
    QCOMPARE(find("2026-12-25T03:17:46+08:00").json().at("offset"), 28);
    QVERIFY(mentions(find("2025/03/04 10:00").err, "assuming 2025-03-04 10:00:00.000 UTC"));
    // The same time, by `date -u -d 2026-12-24T19:17:46 +%s`.
    for (const char* text :
         {"1798139866", "1798139866000000", "1798139866000000000", "20261224191746", "Thu Dec 24 19:17:46 UTC 2026"}) {
        QVERIFY2(find(text).json().at("offset") == 28, text);
    }
    QVERIFY(mentions(find("20250304").err, "assuming 2025-03-04 00:00:00.000 UTC"));
    QVERIFY(find("2025").exitCode == 2 && mentions(find("2025").err, "CreateTime:2025"));
    QCOMPARE(find("CreateTime:1798139866").json().at("offset"), 0);
    QVERIFY(mentions(find("03/04/2025").err, "ambiguous"));
    QCOMPARE(find("03/04/2025").exitCode, 2);
    QVERIFY(mentions(onLittleLog("retention", {"--release", "7.6"}).err, "Kafka 3.6"));
}

void TestTypedInput::versions()
{
    const std::map<std::string, std::string> expected = {{"v3.9", "3.9"},
                                                         {"kafka_2.13-3.9.0.tgz", "3.9.0"},
                                                         {"2.13-3.9.0", "3.9.0"},
                                                         {"3.7.x", "3.7"},
                                                         {"2.8.2.tiered", "2.8.2"},
                                                         {"7.6.1-ccs", "3.6"},
                                                         {"6.2", "2.8"},
                                                         {"5.5.3", "2.5"},
                                                         {"8.0", "4.0"},
                                                         {"cp-kafka:4.1.0", "1.1"},
                                                         {"0.45.0-kafka-3.9.0", "3.9.0"},
                                                         {"0.11.0.3", "0.11.0.3"},
                                                         {"2.13", ""},
                                                         {"5.6", ""},
                                                         {"4.5", ""},
                                                         {"3.x", ""},
                                                         {"", ""}};
    for (const auto& [text, version] : expected) {
        const auto typed = core::parseTypedRelease(text);
        QCOMPARE(typed ? core::releaseText(typed->release) : "", version);
    }
}

void TestTypedInput::settings()
{
    const auto with = [](const char* setting, const char* version = "3.9") {
        return onLittleLog("retention", {"--config", setting, "--release", version});
    };
    QCOMPARE(settingsIn(with("retention.ms = 100")).at("retention.ms"), 100);
    QCOMPARE(settingsIn(with("cleanup.policy=[compact,delete]")).at("cleanup.policy"), "compact,delete");
    QCOMPARE(settingsIn(with("segment.ms=0")).at("segment.ms"), 0);
    for (const char* setting : {"remote.log.copy.disable=true", "remote.copy.disable=true", "remote.copy.lag.ms=1",
                                "remote.copy.lag.bytes=1", "errors.deadletterqueue.group.enable=true",
                                "max.decompressed.message.bytes=9", "retention.bytes=-2", "segment.bytes=1024"}) {
        QCOMPARE(with(setting).err, "");
    }
    QVERIFY(mentions(with("segment.bytes=1024", "4.4").err, "rejects segment.bytes=1024"));
    QCOMPARE(with("segment.bytes=1024", "4.4").exitCode, 0);
}

void TestTypedInput::configFiles()
{
    const ScratchCopy copy(littleLog("full-0"));
    for (const std::string text :
         {"log.retention.hours = 1 \r\n#log.retention.ms=5\r\nlog.dirs=C:\\users\r\nlog.cleanup.policy: compact,\\\r\n "
          "delete",
          "All configs for topic log are:\n  retention.ms=3600000 sensitive=false synonyms={X:retention.ms=7}\n  "
          "cleanup.policy=compact,delete sensitive=false\nDynamic configs for topic b are:\n  retention.ms=5",
          "All configs for broker 1 are:\n  log.retention.ms=null sensitive=false\n  log.retention.hours=1 "
          "sensitive=false\n  log.cleanup.policy=compact,delete sensitive=false",
          "Configs for topic 'log' are retention.ms=3600000,cleanup.policy=compact,delete",
          "Topic: log\tPartitionCount: 1\tConfigs: cleanup.policy=compact,delete,retention.ms=3600000\n\tTopic: "
          "log\tPartition: 0\tIsr: 1,2\nTopic:b\tConfigs:retention.ms=5"}) {
        std::string utf16 = "\xff\xfe";
        for (const char c : text) {
            utf16 += {c, '\0'};
        }
        for (const std::string& content : {text, "\xef\xbb\xbf" + text, utf16}) {
            const Json used = settingsIn(onLittleLog("retention", {"--config-file", copy.write("config", content)}));
            QVERIFY2(used.at("retention.ms") == 3600000 && used.at("cleanup.policy") == "compact,delete", text.c_str());
        }
    }
}

void TestTypedInput::configFilePrecedence()
{
    const ScratchCopy copy(littleLog("full-0"));
    const std::string topic = fixture("internal/3.9.2-remote") + "/__remote_log_metadata-0"; // retention.ms=-1
    const auto retention = [&](const char* text, const char* setting = "flush.ms=1") {
        const std::string file = copy.write("config", text);
        return settingsIn(runCli({"retention", topic, "--json", "--config-file", file, "--config", setting}))
            .at("retention.ms");
    };
    QCOMPARE(retention("log.retention.ms=5"), -1);
    QCOMPARE(retention("retention.ms=5"), 5);
    QCOMPARE(retention("retention.ms=5", "retention.ms=6"), 6);
    QCOMPARE(retention("Topic: __remote_log_metadata Configs: retention.ms=5"), 5);
    QCOMPARE(retention("Topic: __remote_log_metadata Configs: retention.ms=5", "retention.ms=6"), 6);
}

void TestTypedInput::lastConfigFileWins()
{
    const ScratchCopy copy(littleLog("full-0"));
    for (const std::string name : {"retention.ms", "log.retention.ms", "Topic: log Configs: retention.ms"}) {
        const CliRun run = onLittleLog("retention", {"--config-file", copy.write("a", name + "=1"), "--config-file",
                                                     copy.write("b", name + "=2")});
        QCOMPARE(settingsIn(run).at("retention.ms"), 2);
    }
}

void TestTypedInput::invalidConfigFiles()
{
    const ScratchCopy copy(littleLog("full-0"));
    const auto read = [](const std::string& file) { return onLittleLog("retention", {"--config-file", file}); };
    QVERIFY(mentions(read(copy.write("config", "\nlog.retention.hours=week")).err, "line 2: log.retention.hours"));
    QVERIFY(mentions(read(copy.write("config", "num.io.threads=1")).err, "no log settings"));
    QCOMPARE(read(copy.path + "/00000000000000000000.log").exitCode, 2);
}

QTEST_APPLESS_MAIN(TestTypedInput)
#include "tst_typed_input.moc"
