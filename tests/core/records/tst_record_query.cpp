#include <QTest>

#include "core/diagnosis/listing/search_check.h"
#include "core/records/query/find_query.h"
#include "core/records/query/inspect.h"
#include "core/report/listings/record_export.h"
#include "tests/support/bytes.h"
#include "tests/support/exported_record.h"
#include "tests/support/segment_builder.h"

namespace {

/// Offsets 0 to 3 and a commit marker.
test::ByteVector sampleLog(core::CodecId codec)
{
    const test::BuiltBatch batch{.codec = codec,
                                 .records = {{"a", "Refund Ärger", 1000, {}, {{"source", "web"}}},
                                             {"ab", std::nullopt, 2000},
                                             {std::nullopt, std::string("\xff\0order-17", 10), 3000},
                                             {"=1+1", "say \"hi\",\nok", 4000}}};
    return test::SegmentBuilder().batch(batch).marker(1, 7, 0).build();
}

core::SearchGaps search(const test::ByteVector& log, const std::string& filter,
                        const std::function<void(const core::SearchHit&)>& use)
{
    const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", log}});
    const auto partition = core::glancePartition(directory, "t-0", core::readRoot(*directory).value());
    const auto query = core::parseFindQuery(filter).value_or(core::FindQuery{core::FindQuery::Mode::Filter, filter});
    return core::searchRecords(partition.value(), core::compileQuery(query).filter, {},
                               [&](const core::SearchHit& hit) {
                                   use(hit);
                                   return true;
                               })
        .value();
}

QString offsets(const test::ByteVector& log, const std::string& filter)
{
    QString found;
    search(log, filter, [&](const core::SearchHit& hit) { found += QString::number(hit.place.offset.value); });
    return found;
}

test::ByteVector orderLog()
{
    const test::BuiltBatch batch{
        .records = {{"A-1",
                     R"({"state": "refund", "customer": {"tier": "gold", "address": {"city": "Oslo"}}})",
                     0,
                     {},
                     {{"traceId", "b7"}, {"app.name", "web"}}},
                    {"a&&b", R"({"state":"paid","items":[{"qty":2},{"qty":1.50}],"note":"out of stock"})"},
                    {R"({"state":"refund"})", "plain"},
                    {"A-10", "Order STATE: Refund, see http://x"},
                    {"A-2", R"({"state":"corrupt","first name":"Li","a.b":1,"url":"/a?b=c","size":5})"}}};
    return test::SegmentBuilder().batch(batch).build();
}

/// The offsets that match what is typed into the window's filter.
QString found(const test::ByteVector& log, const std::string& typed)
{
    const core::ParsedBatchFilter parsed = core::parseSearch(typed);
    const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", log}});
    const auto partition = core::glancePartition(directory, "t-0", core::readRoot(*directory).value());
    QString matches;
    const auto gaps = core::searchRecords(partition.value(), parsed.filter, {}, [&](const core::SearchHit& hit) {
        matches += QString::number(hit.place.offset.value);
        return true;
    });
    return parsed.fault || !gaps ? QStringLiteral("fault") : matches;
}

bool valueMatches(const std::string& value, const char* typed)
{
    return found(test::SegmentBuilder().batch({.records = {{"k", value}}}).build(), typed) == u"0";
}

} // namespace

class TestRecordQuery : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void filtersSelectRecords()
    {
        const std::pair<const char*, const char*> cases[] = {
            {"key = a", "0"},
            {"key != a", "13"},
            {"key contains A", "01"},
            {"\"äRGER\"", "0"},
            {"tombstone", "1"},
            {"key-size = -1", "2"},
            {"re:order-\\d+$", "2"},
            {"key matches ^ab$", "1"},
            {"x:FF 00", "2"},
            {"x:00", "2"},
            {"header:source=web", "0"},
            {"header:web", "0"},
            {"header:sour", ""},
            {"value contains \"\"\"hi\"\"\"", "3"},
            {"not (offset = 1..2 or commit)", "03"},
            {"time = CreateTime:2000..CreateTime:3000", "12"},
            {"pid:7", "4"},
            {"position = 0 and not corrupt and not \"absent\"", "0123"}};
        for (const core::CodecId codec : {core::CodecId::None, core::CodecId::Zstd}) {
            for (const auto& [filter, expected] : cases) {
                QVERIFY2(offsets(sampleLog(codec), filter) == QLatin1String(expected), filter);
            }
        }
    }

    void takesWhatARowShows()
    {
        const std::pair<const char*, const char*> cases[] = {{"state: refund", "023"},
                                                             {"state:refund", "02"},
                                                             {"state = refund", "02"},
                                                             {"value.state: refund", "0"},
                                                             {"tier: gold", "0"},
                                                             {R"("qty": 2)", "1"},
                                                             {R"(address: {"city": "Oslo"})", "0"},
                                                             {"state: paid  note: out of stock", "1"},
                                                             {"first name: Li", "4"},
                                                             {"a.b: 1", "4"},
                                                             {"url: /a?b=c", "4"},
                                                             {"traceId: b7", "0"},
                                                             {"traceId = b7, app.name = web", "0"},
                                                             {"customer.address.city == Oslo", "0"},
                                                             {"qty = 1.5", "1"},
                                                             {"city=Oslo||qty>1", "01"},
                                                             {"state: refund && !(key:A-1 || key:A-10)", "2"},
                                                             {"data !tier: gold", "1234"},
                                                             {"state:paid !txn", "1"},
                                                             {"note: out of stock !txn", "1"},
                                                             {"state: refund && size >", "fault"},
                                                             // Prefixes and the names of the language come first.
                                                             {"key:A-1", "0"},
                                                             {"key = a&&b", "1"},
                                                             {"state = corrupt", ""},
                                                             {"state: corrupt", "4"},
                                                             {"size = 5", ""},
                                                             {"size: 5", "4"},
                                                             {"http://x", "3"}};
        for (const auto& [typed, expected] : cases) {
            QVERIFY2(found(orderLog(), typed) == QLatin1String(expected), typed);
        }
    }

    void readsUnusualJsonExactly()
    {
        const std::string large = "{\"pad\":\"" + std::string(10 << 20, 'x') + "\",\"state\":\"refund\"}";
        const auto nested = [](std::size_t depth) {
            return R"({"state":"refund","a":)" + std::string(depth, '[') + std::string(depth, ']') + "}";
        };
        for (const char* typed : {"value.state = refund", "state: refund"}) {
            QVERIFY(valueMatches(R"({"st\u0061te":"r\u0065fund"})", typed));
            QVERIFY(valueMatches(R"({"state":"paid","state":"refund"})", typed));
            QVERIFY(valueMatches(R"({"state":"refund","state":"paid"})", typed));
            QVERIFY(valueMatches(R"({"n":123456789012345678901234567890,"s":"\ud800","state":"refund"})", typed));
            QVERIFY(valueMatches(large, typed));
            QVERIFY(valueMatches(nested(150), typed));
            QVERIFY(!valueMatches(nested(10'000), typed));
            QVERIFY(!valueMatches(R"({"state":"refund","a":tru})", typed));
            QVERIFY(!valueMatches(R"({"state":"Refund"})", typed));
            QVERIFY(!valueMatches("{\"note\":\"\\\"state\\\":\\\"refund\\\"\"}", typed));
        }
        QVERIFY(valueMatches(R"({"n":0.10000000000000000001})", "n > 0.1"));
        QVERIFY(!valueMatches(R"({"n":0.10000000000000000001})", "n = 0.1"));
        QVERIFY(valueMatches(R"({"n":1e2})", "n: 100"));
        QVERIFY(valueMatches("20 \u212a in the long run", "20 k in")); // the Kelvin sign
    }

    void saysHowItUnderstoodAFilter()
    {
        const auto reading = [](const char* typed) { return core::english(core::parseSearch(typed).reading); };
        QCOMPARE(reading("city = Oslo && !state = corrupt").c_str(),
                 "Understood as the field “city = Oslo” in the value, key or headers and not the batch condition "
                 "“state = corrupt”.");
        QCOMPARE(reading("cust-1[0-9]").c_str(), "Understood as the text “cust-1[0-9]” (ignoring case).");
        QCOMPARE(reading(R"(re:a\d)").c_str(), R"(Understood as the regular expression “a\d”.)");
        QVERIFY(core::parseSearch("").reading.empty());
    }

    void suggestsTheNearestReadingWithAMatch()
    {
        const auto directory = core::memoryDirectory({{"t-0/00000000000000000000.log", orderLog()}});
        const auto partition = core::glancePartition(directory, "t-0", core::readRoot(*directory).value());
        const core::SearchedLogs logs{.selected = [&](const core::SearchedLogs::Visitor& visit) {
            visit(partition.value(), core::InternalDecoder("t"));
            return true;
        }};
        struct Case {
            const char* typed;
            const char* other;
            bool isLikelier;
        };
        const Case cases[] = {{"A-1[0-9]", "re:A-1[0-9]", true},
                              {"city: oslo", R"(city ilike "oslo")", true},
                              {"state = corrupt", R"(value.state = "corrupt")", true},
                              {"city: osl", R"(city contains "osl")", false},
                              {"key:A-", R"(key contains "A-")", false},
                              {R"("tier: gold")", "tier: gold", false},
                              {"absent", "", false}};
        for (const auto& [typed, expected, isLikelier] : cases) {
            const auto other = core::readingWithMatch(core::parseSearch(typed).filter, {.text = typed}, logs, {});
            QCOMPARE(other ? other->search.c_str() : "", expected);
            QVERIFY2((other && other->isLikelier) == isLikelier, typed);
        }
    }

    void findsOffsetsInsideLegacyWrappers()
    {
        QCOMPARE(
            offsets(test::SegmentBuilder().magic(1).codec(core::CodecId::Gzip).records(5).build(), "offset = 1..2"),
            u"12");
    }

    void rejectsBadPatterns()
    {
        for (const char* text :
             {"key = \"a", "key < a", "size contains 1", "key = x:f", "key matches \"(\"", "key matches \\pL{999}"}) {
            QVERIFY2(core::parseBatchFilter(text).fault, text);
        }
    }

    void regexMatchesAcrossBinaryBytes()
    {
        const auto log = test::SegmentBuilder()
                             .batch({.records = {{"avro", std::string("\0\0\0\0\7order\xf2\x8c\x0crefund", 19)},
                                                 {"length 5", std::string("\0order\nrefund", 13)},
                                                 {"text", "order\nrefund"},
                                                 {"mixed", "\xff订单\x80\xc3退款"}}})
                             .build();
        QCOMPARE(offsets(log, "re:order.*refund"), u"01");
        QCOMPARE(offsets(log, "re:order.{3}refund$"), u"0");
        QCOMPARE(offsets(log, R"(re:^\xff\p{Han}+..退款)"), u"3");
        const auto found = core::Pattern(core::Pattern::Kind::Regex, "退.").find(test::ofText("\xff订\x80退款"));
        QVERIFY((found == core::MatchedRange{.from = 5, .to = 11}));
    }

    void regexNeitherBacktracksNorRecurses()
    {
        const auto log = test::SegmentBuilder().batch({.records = {{"k", std::string(2'000'000, 'a') + "!"}}}).build();
        QCOMPARE(offsets(log, "re:^(a+)+$"), u"");
        QCOMPARE(offsets(log, "re:^(a|b)*!"), u"0");
    }

    void countsWhatItCouldNotSearch()
    {
        const auto log = test::SegmentBuilder()
                             .records(2)
                             .raw(test::ofText(std::string(99, 'x')))
                             .batch({.codec = core::CodecId::Gzip, .records = {{}}, .payload = test::ofText("junk")})
                             .records(1)
                             .build();
        QCOMPARE(search(log, "key = absent", [](const auto&) {}).undecodable, 2);
        QCOMPARE(search(log, "", [](const auto&) {}).undecodable, 2);
        QCOMPARE(offsets(log, "corrupt"), u"2");
    }

    void csvIsSafeAndReversible()
    {
        std::string csv;
        search(sampleLog(core::CodecId::None), "offset = 2..3", [&](const core::SearchHit& hit) {
            csv += test::exportedRecord(core::ExportFormat::Csv, hit, core::InternalDecoder("t"));
        });
        QCOMPARE(csv.c_str(),
                 "2,3000,1970-01-01 00:00:03.000 UTC,,null,0xff006f726465722d3137,hex,\"[]\",-1,,0,0,true,,,,\r\n"
                 "3,4000,1970-01-01 00:00:04.000 UTC,\"'=1+1\",escaped,\"say "
                 "\"\"hi\"\",\nok\",text,\"[]\",-1,,0,0,true,,,,\r\n");
    }

    void csvHasNoEscapeCodes()
    {
        std::string csv;
        search(test::encodeBatch({.records = {{"\x1b[2J", "\xc2\x9bJ"}}}), "offset = 0",
               [&](const core::SearchHit& hit) {
                   csv += test::exportedRecord(core::ExportFormat::Csv, hit, core::InternalDecoder("t"));
               });
        QVERIFY2(csv.find(",0x1b5b324a,hex,0xc29b4a,hex,") != std::string::npos, csv.c_str());
    }

    void indentsJsonWithoutChangingIt()
    {
        QCOMPARE(core::formatValue(test::ofText("{\"n\":1.10, \"a\":[ ],\"b\":[\"\\\",{\"]}")).body.c_str(),
                 "{\n  \"n\": 1.10,\n  \"a\": [],\n  \"b\": [\n    \"\\\",{\"\n  ]\n}");
        QVERIFY(core::formatValue(test::ofText(std::string(100'000, '[') + std::string(100'000, ']'))).truncated);
    }

    void readsProtobufAfterASchemaId()
    {
        const auto value = core::formatValue(test::fromHex("00 0000002a 00 089601 1202 6869 1a03 089601 25 0000803f"));
        QCOMPARE(value.schemaId, 42);
        QCOMPARE(value.body.c_str(), "1: 150\n2: \"hi\"\n3 {\n  1: 150\n}\n4: 0x3f800000 (1)\n");
        QVERIFY(!core::formatProtobuf(test::fromHex("12 ffffffffffffffffff01")));
        QVERIFY(!core::formatValue(test::fromHex("0000018bcfe56800")).schemaId);
    }
};

QTEST_GUILESS_MAIN(TestRecordQuery)
#include "tst_record_query.moc"
