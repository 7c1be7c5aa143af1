// Formats that need no schema: what is not taken for one, and what damaged or hostile values come to.

#include <QTest>

#include <random>

#include "core/format/codec/codec.h"
#include "core/format/values/known_headers.h"
#include "core/format/values/schema_decoder.h"
#include "core/format/values/value_tree.h"
#include "tests/support/batch_builder.h"
#include "tests/support/bytes.h"

using namespace std::string_literals;

namespace {

using ValueState = core::Decoding::State;

core::Decoding decodingOf(std::string_view value, std::string& json)
{
    return core::SchemaDecoder().appendJson(json, {.value = core::textAsBytes(value)}, core::RecordPart::Value);
}

/// Also true if it only gets a note.
bool isTakenForFormat(std::string_view value)
{
    std::string json;
    return decodingOf(value, json).state != ValueState::Plain;
}

/// The JSON, or the note in brackets. Empty for plain bytes.
std::string shownAs(std::string_view value)
{
    std::string json;
    const core::Decoding decoding = decodingOf(value, json);
    return decoding.why.empty() ? json : json + '[' + core::english(decoding.why) + ']';
}

bool staysBytesWithNote(std::string_view value, std::string_view fact)
{
    const std::string shown = shownAs(value);
    const bool hasTree =
        core::SchemaDecoder().treeOf({.value = core::textAsBytes(value)}, core::RecordPart::Value).root.has_value();
    return shown.starts_with('[') && shown.find(fact) != std::string::npos && (!hasTree || value.starts_with('{'));
}

std::string gzipOf(std::string_view content)
{
    return test::asText(core::compress(core::CodecId::Gzip, 2, core::textAsBytes(content)));
}

std::string timesOver(std::string_view piece, std::size_t times)
{
    std::string all;
    for (std::size_t i = 0; i < times; ++i) {
        all += piece;
    }
    return all;
}

// {"id":7,"city":"Graz"} from Python's msgpack, cbor2 and bson.
constexpr std::string_view kGrazInMessagePack = "82 a2 6964 07 a4 63697479 a4 4772617a";
constexpr std::string_view kGrazInCbor = "a2 62 6964 07 64 63697479 64 4772617a";
constexpr std::string_view kGrazInBson = "1c000000 10 696400 07000000 02 6369747900 05000000 4772617a00 00";

std::string bytesOfHex(std::string_view hex)
{
    return test::asText(test::fromHex(hex));
}

} // namespace

class TestSelfDescribed : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void randomBytesAreNoFormat();
    void otherValuesAreNoFormat();
    void aDamagedValueStaysBytes();
    void rareTypesAreShownRight();
    void aValidValueIsNotCalledCorrupt();
    void forgedLengthsReserveNothing();
    void nestingEndsAtTheLimit();
    void gzipEndsAtTheLimit();
    void onlyTheSchemaConverts();
    void fieldsKnowTheirBytes();
    void headersOfOtherClientsStayText();
};

void TestSelfDescribed::randomBytesAreNoFormat()
{
    constexpr std::size_t kValues = 300'000;
    std::mt19937 random(1);
    for (const std::size_t length : {1U, 2U, 3U, 4U, 5U, 6U, 8U, 12U, 16U, 32U, 100U, 5000U}) {
        std::string pool(kValues + length, '\0');
        std::ranges::generate(pool, [&random] { return static_cast<char>(random()); });
        std::size_t taken = 0;
        for (std::size_t start = 0; start < kValues; ++start) {
            taken += isTakenForFormat(std::string_view(pool).substr(start, length)) ? 1U : 0U;
        }
        qInfo("%zu of %zu values of %zu bytes", taken, kValues, length);
        QVERIFY(taken < kValues / 10'000);
    }
}

void TestSelfDescribed::otherValuesAreNoFormat()
{
    for (std::int64_t number = -140'000; number < 140'000; number += 7) {
        test::ByteVector asInt;
        test::putBe32(asInt, number);
        test::ByteVector asLong;
        test::putBe64(asLong, number);
        test::ByteVector asDouble;
        test::putBe64(asDouble, std::bit_cast<std::int64_t>(static_cast<double>(number) / 100));
        test::ByteVector avro; // a long and a string
        test::putVarint(avro, number);
        test::putText(avro, "\x08Graz");
        const std::string protobuf = '\x08' + test::asText(avro).replace(avro.size() - 5, 1, "\x12\x04");
        const std::string littleEndian = test::asText(test::ByteVector(asLong.rbegin(), asLong.rend()));

        for (const std::string& value : {test::asText(asInt), test::asText(asLong), test::asText(asDouble),
                                         test::asText(avro), protobuf, littleEndian}) {
            QVERIFY2(!isTakenForFormat(value), test::toHex(core::textAsBytes(value)).c_str());
        }
    }

    for (const std::string& text :
         {"\xa1hola amigos!"s, "\xa1"s + "felicidades a todos!", "\xbf"s + "donde estas?", "\xab"s + "bonjour\xbb",
          "\xa3"s + "20.50", "\x82\xb1\x82\xf1\x82\xc9\x82\xbf\x82\xcd"s /* Shift JIS */,
          "\xa7\x41\xa6\x6e\xa4\x6a\xae\x61"s /* Big5 */, "\x80"s, "\x92\x01\x02"s /* an array is no object */,
          "\x80\x89\x0f\0\nalice\0\x9a\x01"s /* Avro */, "\x68\x10\0\0\x05hello\0\0\0\0"s /* .NET's BinaryWriter */,
          R"({"schema":{"name":"OrderPlaced","version":3},"payload":1})"s, R"({"schema":"public","payload":1})"s,
          R"({"schema":{},"payload":1,"more":2})"s}) {
        QVERIFY2(!isTakenForFormat(text), test::toHex(core::textAsBytes(text)).c_str());
    }
}

void TestSelfDescribed::aDamagedValueStaysBytes()
{
    const std::string json = R"({"id":7,"city":"Graz"})";
    std::string wide = "\xff\xfe";
    for (const char c : json) {
        wide += {c, '\0'};
    }
    for (const std::string& whole :
         {bytesOfHex(kGrazInMessagePack), bytesOfHex(kGrazInCbor), bytesOfHex(kGrazInBson), gzipOf(json), wide}) {
        QCOMPARE(shownAs(whole), json);
        QVERIFY(staysBytesWithNote(whole.substr(0, whole.size() - 1), "incomplete"));
    }
    QCOMPARE(shownAs(wide + "\0\0"s), json);
    QVERIFY(staysBytesWithNote(bytesOfHex(kGrazInCbor) + 'x', "position 15"));

    QVERIFY(staysBytesWithNote(bytesOfHex("14000000 02 6369747900 05000000 4772"), "BSON"));
    std::string wrongSize = bytesOfHex(kGrazInBson);
    ++wrongSize[0];
    QVERIFY(staysBytesWithNote(wrongSize, "BSON"));
    std::string wrongCrc = gzipOf(json);
    wrongCrc[wrongCrc.size() - 5] ^= 1;
    QVERIFY(staysBytesWithNote(wrongCrc, "corrupt"));
}

// From Python's msgpack 1.2.4, cbor2 6.4.1 and pymongo 4.20.3. The bigfloat is an example of RFC 8949.
void TestSelfDescribed::rareTypesAreShownRight()
{
    QCOMPARE(shownAs(bytesOfHex("81a573746f636b840105fe07c000cb3ff800000000000002")),
             R"({"stock":{"1":5,"-2":7,"null":0,"1.5":2}})");
    QCOMPARE(shownAs(bytesOfHex("81a36c6f7794d0dfd1ff7fd2ffff7fffd3ffffffff7fffffff")),
             R"({"low":[-33,-129,-32769,-2147483649]})");
    QCOMPARE(shownAs(bytesOfHex("a16573746f636ba201052107")), R"({"stock":{"1":5,"-2":7}})");
    QCOMPARE(shownAs(bytesOfHex("a1646e616d65c5822003")), R"({"name":1.5})");
    QCOMPARE(shownAs(bytesOfHex("a16468616c6683f93e00f98000f90001")), R"({"half":[1.5,-0,5.960464477539063e-08]})");
    QCOMPARE(shownAs(bytesOfHex("a163646179d864195021")), R"({"day":"2026-03-01"})");
    QCOMPARE(shownAs(bytesOfHex("a16470617274d81e820103")), R"({"part":{"@tag":30,"@value":[1,3]}})");
    QCOMPARE(
        shownAs(bytesOfHex("d90100a363626967c249010000000000000000646e616d656473616d6562696482d81903a1d81902c2d81901")),
        R"({"big":"18446744073709551616","name":"same","id":["same",{"name":"18446744073709551616"}]})");
    QCOMPARE(shownAs(bytesOfHex("d81ca1646c697374d81c820102")), R"({"list":[1,2]})");
    QCOMPARE(shownAs(bytesOfHex("1b0000000b6e616d65005e610069000d6600040000006628290000")),
             R"-({"name":"/^a/i","f":"f()"})-");
    QCOMPARE(shownAs(bytesOfHex("1f000000056f6c64000600000002020000006162ff66726f6d007f746f0000")),
             R"({"old":"YWI=","from":"MinKey","to":"MaxKey"})");
}

// From the same serializers: bytes as a string, an array as a key, a shared value, and code with a scope.
void TestSelfDescribed::aValidValueIsNotCalledCorrupt()
{
    QVERIFY(staysBytesWithNote(bytesOfHex("81a46e616d65a2fffe"), "position 6 is not UTF-8"));
    QVERIFY(staysBytesWithNote(bytesOfHex("81a46e616d658192010203"), "cannot show the item at position 7"));
    QVERIFY(staysBytesWithNote(bytesOfHex("d81ca2646e616d65d81c81016473616d65d81d01"),
                               "cannot show the item at position 17"));
    QVERIFY(staysBytesWithNote(bytesOfHex("1a0000000f6e616d65000f000000020000006600050000000000"),
                               "cannot show the item at position 4"));
}

void TestSelfDescribed::forgedLengthsReserveNothing()
{
    for (const char* const hex : {"81 a4 63697479 db ffffffff 41", "81 a4 63697479 c6 ffffffff 41",
                                  "81 a4 63697479 dd ffffffff 01", "df ffffffff a4 63697479 01",
                                  "a1 64 63697479 7b 7fffffffffffffff 00", "a1 64 63697479 9b 7fffffffffffffff 01",
                                  "a1 64 63697479 c2 5b ffffffffffffffff 01", "10000000 02 6369747900 ffffff7f 41 00",
                                  "10000000 05 6369747900 ffffff7f 00 00", "10000000 03 6369747900 ffffffff 00 00"}) {
        QVERIFY2(staysBytesWithNote(bytesOfHex(hex), "corrupt"), hex);
    }
}

void TestSelfDescribed::nestingEndsAtTheLimit()
{
    constexpr std::size_t kLevels = 300'000;
    const std::string cborStart = bytesOfHex("a1 64 63697479");
    const std::string deepJson = std::string(kLevels, '[') + std::string(kLevels, ']');
    for (const std::string& value : {"\x81\xa1x" + std::string(kLevels, '\x91'), timesOver("\xa1\x61x", kLevels),
                                     timesOver(bytesOfHex("ffff0000 03 7800"), kLevels), gzipOf(deepJson),
                                     R"({"schema":null,"payload":)" + deepJson + '}'}) {
        QVERIFY(staysBytesWithNote(value, "too deeply"));
    }

    // CBOR's tags and the chunks of its strings can nest too.
    QCOMPARE(shownAs(cborStart + timesOver(bytesOfHex("d90100"), kLevels) + '\x07'), R"({"city":7})");
    QVERIFY(staysBytesWithNote(cborStart + std::string(kLevels, '\xc6') + '\x07', "too deeply"));
    QVERIFY(staysBytesWithNote(cborStart + std::string(kLevels, '\xa1') + '\x07', "cannot show"));
    QVERIFY(staysBytesWithNote(cborStart + timesOver("\x7f\x60", kLevels), "corrupt"));
    QVERIFY(staysBytesWithNote(cborStart + '\x01' + std::string(kLevels, '\x5f'), "corrupt"));
    QVERIFY(staysBytesWithNote(bytesOfHex("a2 64 63697479 01") + std::string(kLevels, '\x7f'), "corrupt"));
    QCOMPARE(shownAs(cborStart + bytesOfHex("7f 62 4772 62 617a ff")), R"({"city":"Graz"})");
}

void TestSelfDescribed::gzipEndsAtTheLimit()
{
    QVERIFY(staysBytesWithNote(gzipOf(std::string((16U << 20U) + 1, ' ')), "limit"));
    QVERIFY(staysBytesWithNote(gzipOf(gzipOf("{}")), "unknown format"));
}

void TestSelfDescribed::onlyTheSchemaConverts()
{
    const auto shown = [](const std::string& schema, const std::string& payload) {
        return shownAs(R"({"schema":{"type":"bytes",)" + schema + R"(},"payload":)" + payload + '}');
    };
    const std::string decimal = R"("name":"org.apache.kafka.connect.data.Decimal")";
    const std::string withScale = decimal + R"(,"parameters":{"scale":"2"})";
    QCOMPARE(shown(withScale, R"("Kqk=")"), R"("109.21")");
    QCOMPARE(shown(decimal, R"("Kqk=")"), R"("Kqk=")");
    QCOMPARE(shown(R"("name":"date")", "20820"), "20820");
    QVERIFY(shown(withScale, R"("K*k=")").starts_with(R"("K*k="[The decimal)"));
}

void TestSelfDescribed::fieldsKnowTheirBytes()
{
    const auto bytesOfLast = [](std::string_view hex) {
        const test::ByteVector value = test::fromHex(hex);
        const core::ValueTree tree = core::SchemaDecoder().treeOf({.value = value}, core::RecordPart::Value);
        const core::ValueField& field = tree.root.value().children.back();
        return test::toHex(core::Bytes(value).subspan(field.pos, field.length));
    };
    QCOMPARE(bytesOfLast(kGrazInMessagePack), "a463697479a44772617a");
    QCOMPARE(bytesOfLast(kGrazInCbor), "6463697479644772617a");
    QCOMPARE(bytesOfLast(kGrazInBson), "026369747900050000004772617a00");
}

void TestSelfDescribed::headersOfOtherClientsStayText()
{
    const auto shown = [](std::string_view name, std::string_view value) {
        const auto known = core::readKnownHeader({core::textAsBytes(name), core::textAsBytes(value)});
        return known ? known->text() : "as stored";
    };
    QCOMPARE(shown("kafka_dlt-original-partition", bytesOfHex("00000400")), "1024");
    QCOMPARE(shown("kafka_dlt-original-partition", "1024"), "as stored");
    QCOMPARE(shown("kafka_dlt-original-offset", bytesOfHex("00000400")), "as stored");
    QCOMPARE(shown("kafka_dlt-original-timestamp", bytesOfHex("ffffffffffffffff")), "-1");
    QCOMPARE(shown("retry_topic-backoff-timestamp", bytesOfHex("0195602b3800")), "2025-03-04T08:00:00.000Z");
    QCOMPARE(shown("partition", bytesOfHex("00000400")), "as stored");
}

QTEST_GUILESS_MAIN(TestSelfDescribed)
#include "tst_self_described.moc"
