// The Evidence pages of a report: what their pictures show of each kind of damage, and what they must never show.

#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/damage.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"

namespace {

QString evidencePage(const std::string& logDir, const std::string& name, std::vector<std::string> options = {})
{
    const QTemporaryDir folder;
    const std::string file = folder.path().toStdString() + "/" + name;
    options.insert(options.begin(), {"report", logDir, "-o", file});
    test::runCli(options);
    return QString::fromStdString(test::asText(test::readFile(file)));
}

QString evidencePage(const test::FileMap& files, const std::string& name = "r.md",
                     std::vector<std::string> options = {})
{
    const QTemporaryDir folder;
    const std::string logDir = folder.path().toStdString() + "/logs";
    test::writeFiles(logDir, files);
    return evidencePage(logDir, name, std::move(options));
}

void verifyPartsInOrder(const QString& page, const std::vector<std::string>& parts)
{
    qsizetype at = 0;
    for (const std::string& part : parts) {
        const qsizetype found = page.indexOf(QString::fromStdString(part), at);
        QVERIFY2(found >= 0, (part + " is not in: " + page.mid(at).toStdString()).c_str());
        at = found;
    }
}

/// Three batches whose keys, values and headers consist of the letter Q, which is 51 in hex.
struct PrivateLog {
    PrivateLog(std::int8_t magic, core::CodecId codec)
    {
        test::BuiltRecord record{.key = "QQQQQ", .value = std::string(300, 'Q'), .timestamp = 1'700'000'000'000};
        if (magic == 2) {
            record.headers = {{"QQQQ", "QQQQ"}};
        }
        test::SegmentBuilder& segment = builder.segment();
        for (int i = 0; i < 3; ++i) {
            segment.batch({.magic = magic, .codec = codec, .records = std::vector(8, record)});
        }
        second = segment.batches().at(1);
    }

    test::FileMap damagedBy(const std::function<void(test::ByteVector&)>& damage) const
    {
        test::FileMap files = builder.files();
        damage(files.at(builder.path(0, ".log")));
        return files;
    }

    test::PartitionBuilder builder;
    test::PlacedBatch second;
};

bool showsPrivateBytes(QString page)
{
    // Each field is an element of its own, so a leak can span several.
    page.replace(QRegularExpression(QStringLiteral("(<[^>]*>|[«» ])+")), QStringLiteral(" "));
    return page.contains(QRegularExpression(QStringLiteral("QQQ|\\b51 51\\b|UVFR")));
}

} // namespace

class TestReportEvidence : public QObject {
    Q_OBJECT

private Q_SLOTS:
    /// A real broker's files, with page 100 of a segment zeroed, an index deleted, and bit 18 of a position cleared.
    void threeFaultsGetThreePictures()
    {
        const std::string logDir = test::fixture("ticket/zero-page") + "/zero-page/dmg";
        const QString text = evidencePage(logDir, "r.md");
        verifyPartsInOrder(
            text, {"Segment 11940 has one page of zeros", "payments-0/00000000000000011940.log",
                   "| 407135 | 00 00 00 00 00 00 37 9B 00 00 09 B4 00 00 00 00 02 «A2 26 37 7D» | Batch 14235",
                   "| 407196 | D4 02 00 00 00 0E (key) 9A 02 (value) | Record 14235 | unverified |",
                   "| 407368 | 2,134 bytes | Records 14236–14248 | unverified |",
                   "| 409502 | FE 01 00 C0 3E 1C 0E (key) C2 01 (value) | Record 14249 | incomplete |",
                   "| 4,096 bytes of zeros | 23 gone |", "| 413696 | 26 bytes | Record 14271 | incomplete |",
                   "| 413920 | 1,257 bytes | Records 14273–14279 |", "| Batch 14280 | CRC valid |",
                   "22 of 45 records are readable", "log-zero-hole", "idx-missing", "idx-positions-not-increasing"});
        verifyPartsInOrder(text, {"One bit of an index entry is flipped",
                                  "| 400 | 00 00 06 08 00 00 20 17 | offset 25364 is at position 8215 | is |",
                                  "| 400 | 00 00 06 08 00 04 20 17 | offset 25364 is at position 270359 | should be |",
                                  "25364 to 25393 jumps to offset 29730", "log is intact."});
        verifyPartsInOrder(text, {"| .log | present | present | zeros | present | present | present |",
                                  "| .index | present | missing | present | present | 1 wrong entry | present |",
                                  "the broker reads segment 11940", "idx-missing"});
        verifyPartsInOrder(evidencePage(logDir, "r.html", {"--lang", "zh_CN"}),
                           {">A2 26 37 7D<", ">键<", ">消息 14236–14248<", ">23865–23879<", ">8215<", ">270359<"});
    }

    void foreignTextIsQuotedOnlyAsPayload()
    {
        const std::string logDir = test::fixture("ticket/syslog-sector") + "/syslog-sector";
        const QRegularExpression quotation(QStringLiteral("03:12:44|EXT4|4A 61 6E")); // "Jan  4 03:12:44 … EXT4-fs"

        const QString hidden = evidencePage(logDir, "r.md");
        verifyPartsInOrder(hidden, {"| 352768 | (not shown) | 512 bytes of foreign text | 2 gone |"});
        QVERIFY(!hidden.contains(quotation));
        QVERIFY(evidencePage(logDir, "r.md", {"--payload", "text"}).contains(quotation));
    }

    void severalLinesOfForeignTextStayText()
    {
        const std::string log = "short-json-0/00000000000000000000.log";
        test::FileMap files = {{log, test::readFile(test::fixture("known/record-shapes") + "/data/" + log)}};
        std::string text;
        while (text.size() < 512) {
            text += "kernel: sdc: I/O error, bad sector\n";
        }
        std::copy_n(test::ofText(text).begin(), 512, files.at(log).begin() + 40'960);

        const QString page = evidencePage(files, "r.md", {"--payload", "text"});
        verifyPartsInOrder(page, {"512 bytes of foreign text", "bad sector·kernel:"});
        QVERIFY2(!page.contains(u"Further corrupt data"), qPrintable(page));
    }

    void aCopyFromAnotherPartitionIsNamed()
    {
        const std::string shapes = test::fixture("known/record-shapes") + "/data/";
        const std::string own = "short-lines-0/00000000000000000000.log";
        const std::string other = "short-json-0/00000000000000000000.log";
        test::FileMap files = {{own, test::readFile(shapes + own)}, {other, test::readFile(shapes + other)}};
        std::copy_n(files.at(other).begin() + 8192, 512, files.at(own).begin() + 40'960);

        verifyPartsInOrder(evidencePage(files), {"512 bytes of misplaced data", "a copy of position 8192 of " + other});
    }

    /// Each message has 134 bytes, so the first whole one of the copied page is 42 bytes into it.
    void aMisplacedMessageOfAnOldFormatHasItsLine()
    {
        test::PartitionBuilder builder;
        test::SegmentBuilder& segment = builder.segment();
        const std::string values = test::asText(test::garbage(200'000));
        for (std::size_t from = 0; from < values.size(); from += 100) {
            segment.batch({.magic = 1, .records = {{.value = values.substr(from, 100), .timestamp = 1'700'000'000}}});
        }
        test::FileMap files = builder.files();
        test::ByteVector& log = files.at(builder.path(0, ".log"));
        std::copy_n(log.begin() + 163'840, 4096, log.begin() + 40'960);

        verifyPartsInOrder(evidencePage(files), {"Misplaced batches", "| 41002 |", "| Record 1223 | affected |"});
    }

    void noDamageRevealsAPayload_data()
    {
        QTest::addColumn<int>("magic");
        QTest::addColumn<int>("codec");
        for (const int magic : {1, 2}) {
            for (const core::CodecId codec : {core::CodecId::None, core::CodecId::Lz4}) {
                QTest::addRow("magic %d, codec %d", magic, static_cast<int>(codec)) << magic << static_cast<int>(codec);
            }
        }
    }

    void noDamageRevealsAPayload()
    {
        QFETCH(int, magic);
        QFETCH(int, codec);
        const PrivateLog log(static_cast<std::int8_t>(magic), static_cast<core::CodecId>(codec));
        const test::ByteVector stray = test::ofText(std::string(39, 'Q') + '!'); // it changes a value too

        // The places are in the header, in each length of the first record, and in its key and value.
        for (const std::size_t place : {0U, 8U, 16U, 26U, 61U, 64U, 66U, 69U, 72U, 90U}) {
            const std::size_t at = log.second.pos + place;
            const std::map<std::string, std::function<void(test::ByteVector&)>> damages = {
                {"flipped", [&](auto& file) { test::flipBit(file, at, 2); }},
                {"cut", [&](auto& file) { test::cutTo(file, at + 3); }},
                {"zeroed", [&](auto& file) { test::zeroRange(file, at, log.second.end() - at - 10); }},
                {"inserted", [&](auto& file) { test::insertBytes(file, at, stray); }},
                {"overwritten", [&](auto& file) { std::ranges::copy(stray, &file.at(at)); }}};
            for (const auto& [name, damage] : damages) {
                const std::string what = name + " at " + std::to_string(place);
                const test::FileMap files = log.damagedBy(damage);
                const QString text = evidencePage(files);
                QVERIFY2(text.contains(u"| Position | Bytes |"), (what + text.toStdString()).c_str());
                QVERIFY2(!showsPrivateBytes(text), (what + text.right(900).toStdString()).c_str());
                QVERIFY2(!showsPrivateBytes(evidencePage(files, "r.html", {"--length", "full"})), what.c_str());
            }
        }
    }

    void payloadsAreShownOnRequest()
    {
        const PrivateLog log(2, core::CodecId::Lz4);
        const test::FileMap files = log.damagedBy([&](auto& file) { test::flipBit(file, log.second.pos + 18); });
        verifyPartsInOrder(evidencePage(files), {"| Compressed |", "+0 | ", "(key)", "| Record 8 |", "Records 9–15"});
        verifyPartsInOrder(evidencePage(files, "r.md", {"--payload", "text"}), {"+0 | ", " QQQQQ "});
        QVERIFY(showsPrivateBytes(evidencePage(files, "r.html", {"--payload", "hex"})));
    }

    void foreignLinesOfACheckpointAreMasked()
    {
        test::FileMap files = PrivateLog(2, core::CodecId::None).builder.files();
        files.at("recovery-point-offset-checkpoint") = test::ofText("0\n3\norders 0 24\nbroken\nQQQQ QQQQ QQQQ\n");
        const QString text = evidencePage(files);
        verifyPartsInOrder(text, {"| 4 | (not shown) |", "| Line 4 |", "| 23 | (not shown) |"});
        QVERIFY(!showsPrivateBytes(text));
        verifyPartsInOrder(evidencePage(files, "r.md", {"--payload", "text"}), {"| 4 | orders 0 24 |", "| Line 4 |"});
    }

    void textInAnIndexIsNotShown()
    {
        const PrivateLog log(2, core::CodecId::None);
        test::FileMap files = log.builder.files();
        files.at(log.builder.path(0, ".index")) = test::ofText(std::string(24, 'Q'));
        QVERIFY(!showsPrivateBytes(evidencePage(files)));
        QVERIFY(showsPrivateBytes(evidencePage(files, "r.md", {"--payload", "hex"})));
    }

    void strayBytesNeedNotBeAscii()
    {
        const PrivateLog log(2, core::CodecId::None);
        const test::ByteVector name = test::fromHex("E5 BC A0 E4 B8 89 E5 BC"); // Chinese, in UTF-8
        test::FileMap inIndex = log.builder.files();
        inIndex.at(log.builder.path(0, ".index")) = name;
        const test::FileMap inHeader =
            log.damagedBy([&](auto& file) { std::ranges::copy(name, &file.at(log.second.pos)); });
        for (const test::FileMap& files : {inIndex, inHeader}) {
            QVERIFY(!evidencePage(files).contains(u"E5 BC"));
            QVERIFY(evidencePage(files, "r.md", {"--payload", "hex"}).contains(u"E5 BC"));
        }
    }

    void aHeaderFieldHasItsRightValue()
    {
        const PrivateLog log(2, core::CodecId::None);
        verifyPartsInOrder(evidencePage(log.damagedBy([&](auto& file) { test::flipBit(file, log.second.pos + 5); })),
                           {"00 00 00 00 00 01 00 08 | baseOffset = 65544 | is",
                            "00 00 00 00 00 00 00 08 | baseOffset = 8 | should be"});
    }

    void thePagesDoNotGrowWithTheLog()
    {
        test::PartitionBuilder builder;
        for (int segment = 0; segment < 1000; ++segment) {
            builder.segment().records(5).records(5);
        }
        test::FileMap files = builder.files();
        files.erase(builder.path(7000, ".index"));
        for (int base = 0; base < 1000; base += 10) {
            test::flipBit(files.at(builder.path(base, ".log")), 80);
        }

        const QString text = evidencePage(files);
        verifyPartsInOrder(text, {"+697 | 6970 | 6980 | 6990 | 7000 | 7010 | 7020 | ", "+297 |"});
        QCOMPARE(text.count(QStringLiteral("| Position | Bytes |")), 3);
        QVERIFY(text.size() < 20'000);
    }

    void aRangeWithManyHolesIsCutShort()
    {
        test::PartitionBuilder builder;
        builder.segment().records(2000, 200).records(1);
        test::FileMap files = builder.files();
        for (std::size_t page = 1; page < 90; page += 2) {
            test::zeroRange(files.at(builder.path(0, ".log")), page * 4096, 4096);
        }

        const QString text = evidencePage(files)
                                 .section(QStringLiteral("| Position | Bytes |"), 1)
                                 .section(QStringLiteral("\n\n"), 0, 0);
        verifyPartsInOrder(text, {"| 4096 | 00 00", "| Further corrupt data |", "| Batch 2000 | CRC valid |"});
        QVERIFY(text.count(QStringLiteral("\n| ")) < 20);
    }

    void aFindingWithoutAPictureHasItsSentence()
    {
        test::FileMap files = PrivateLog(2, core::CodecId::None).builder.files();
        files["stray/notes.txt"] = {};
        verifyPartsInOrder(evidencePage(files),
                           {"# Evidence", "Not a partition directory", "stray", "dir-foreign-name"});
    }
};

QTEST_GUILESS_MAIN(TestReportEvidence)
#include "tst_report_evidence.moc"
