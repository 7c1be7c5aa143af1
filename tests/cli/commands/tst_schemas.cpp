// Keys and values by schema. The fixture and its expected values come from the formats' official implementations.

#include <QtTest>

#include <filesystem>

#include "core/case/case_schemas.h"
#include "core/format/values/schema_set.h"
#include "core/format/values/value_tree.h"
#include "core/report/listings/record_export.h"
#include "core/storage/fields/field_tree.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/exported_record.h"
#include "tests/support/field_trees.h"
#include "tests/support/log_dirs.h"

using namespace test;

namespace {

std::string registryPath(const std::string& name)
{
    return fixture("schemas/registry") + '/' + name;
}

Json decodedRows(const std::string& path, std::vector<std::string> args = {})
{
    args.insert(args.begin(), {"records", path, "--json", "--payload", "decoded"});
    const Json document = runCli(args).json();
    Json rows = Json::array();
    for (const Json& row : document.at("rows")) {
        rows.push_back(row.at("decoded"));
    }
    return rows;
}

/// Empty if the rows have the keys and values that the official implementations read.
std::string differenceFromOfficial(const Json& rows, const std::string& topic, std::size_t count)
{
    const Json expected = Json::parse(asText(readFile(registryPath("expected/" + topic + ".json"))));
    for (std::size_t i = 0; i < count; ++i) {
        const Json& row = rows.at(i);
        if (row.at("value") != expected.at(i).at("value") || row.at("valueSchema").at("state") != "decoded") {
            return row.dump() + " instead of " + expected.at(i).dump();
        }
    }
    return {};
}

/// A directory with the partition t-0, which has these values, and without a registry.
struct ValuesDir {
    explicit ValuesDir(const std::vector<std::string>& values, const std::vector<BuiltHeader>& headers = {})
    {
        add("t", values, "k", headers);
    }

    void add(const std::string& topic, const std::vector<std::string>& values, const std::string& key,
             const std::vector<BuiltHeader>& headers = {}) const
    {
        std::vector<BuiltRecord> records;
        records.reserve(values.size());
        for (const std::string& value : values) {
            records.push_back({key, value, 1'700'000'000'000, {}, headers});
        }
        PartitionBuilder builder(topic, 0);
        builder.segment().batch({.records = records});
        for (const auto& [name, bytes] : builder.files()) {
            std::filesystem::create_directories(std::filesystem::path(path + '/' + name).parent_path());
            if (!name.ends_with('/')) {
                writeFile(path + '/' + name, bytes);
            }
        }
    }

    void addRegistry(const std::vector<Json>& entries) const
    {
        std::vector<std::string> values;
        std::ranges::transform(entries, std::back_inserter(values), [](const Json& entry) { return entry.dump(); });
        add("_schemas", values, R"({"keytype":"SCHEMA"})");
    }

    std::string file(const std::string& text, const std::string& name = "schema") const
    {
        writeFile(path + '/' + name, ofText(text));
        return path + '/' + name;
    }

    QTemporaryDir temporary;
    std::string path = temporary.path().toStdString();
};

std::string hexValue(std::string_view hex)
{
    return asText(fromHex(hex));
}

/// "STATE VALUE at POSITION: REASON", as far as the row has these.
std::string outcomeOfRow(const Json& row)
{
    const Json& about = row.at("valueSchema");
    std::string outcome = about.at("state").get<std::string>() + ' ' + row.at("value").dump();
    if (about.contains("position")) {
        outcome += " at " + about.at("position").dump();
    }
    if (about.contains("reason")) {
        outcome += ": " + about.at("reason").get<std::string>();
    }
    return outcome;
}

/// Whether an outcome begins with `result`, and its reason names all `facts`. No id tells one reason from another.
bool isOutcome(const std::string& outcome, const std::string& result, std::initializer_list<std::string_view> facts)
{
    const bool matches = outcome.starts_with(result) && std::ranges::all_of(facts, [&](std::string_view fact) {
                             return mentions(outcome.substr(result.size()), fact);
                         });
    if (!matches) {
        qWarning("The outcome is: %s", outcome.c_str());
    }
    return matches;
}

std::string outcomeBySchema(const std::string& schema, const std::string& value,
                            const std::vector<BuiltHeader>& headers = {})
{
    const ValuesDir dir({value}, headers);
    return outcomeOfRow(decodedRows(dir.path + "/t-0", {"--schema", dir.file(schema)}).at(0));
}

std::string outcomeByRegistry(const std::vector<Json>& entries, std::string_view hex,
                              const std::vector<BuiltHeader>& headers = {})
{
    const ValuesDir dir({hexValue(hex)}, headers);
    dir.addRegistry(entries);
    return outcomeOfRow(decodedRows(dir.path + "/t-0").at(0));
}

/// `more` has further members, such as "references".
Json registryEntry(const std::string& subject, int id, const std::string& schema, const std::string& more = "")
{
    Json entry = Json::parse('{' + more + '}');
    entry.update({{"subject", subject}, {"version", 1}, {"id", id}, {"schema", schema}});
    return entry;
}

std::string recordOfInt(const std::string& name, const std::string& field)
{
    return R"({"type":"record","name":")" + name + R"(","fields":[{"name":")" + field + R"(","type":"int"}]})";
}

constexpr const char* kPaySchema =
    R"({"type": "record", "name": "Pay", "fields": [{"name": "order", "type": "string"}, )"
    R"({"name": "cents", "type": "int"}]})";
constexpr const char* kPaid = R"(decoded {"cents":500,"order":"A1"})";
constexpr const char* kShopProto = "syntax = 'proto3'; package shop; message Order { map<string, string> labels = 1; "
                                   "message Paid { int32 cents = 1; } "
                                   "message Refunded { int32 back = 1; string why = 2; } } "
                                   "message Cart { int32 items = 1; }";
constexpr const char* kProtobufType = R"("schemaType":"PROTOBUF")";

std::string offsetsMatching(const std::string& path, const std::string& filter)
{
    const Json found = runCli({"find", path, "--filter", filter, "--limit", "99", "--json"}).json();
    std::string offsets;
    for (const Json& row : found.at("rows")) {
        offsets += row.at("offset").dump();
    }
    return offsets;
}

Json poisonFinding(const std::string& path)
{
    const Json result = runCli({"check", path, "--json"}).json();
    for (const Json& finding : result.at("findings")) {
        if (finding.at("id") == "record-poison") {
            return finding;
        }
    }
    return {};
}

core::SchemaDecoder fixtureDecoder(const std::string& dir)
{
    const auto logs = core::diskDirectory(registryPath("logs"), false);
    return core::CaseSchemas(core::caseOf(logs))
        .decoderFor(core::glancePartition(logs, dir, std::make_shared<core::RootState>()).value());
}

/// A row of Debezium, as Confluent's AvroConverter describes and writes it. `total` is 22.44, and `wait` 90.5 seconds.
constexpr const char* kDebeziumRowSchema =
    R"({"type":"record","name":"Value","namespace":"shop","fields":[{"name":"id","type":"int"},)"
    R"({"name":"fixed_total","type":["null",{"type":"bytes","scale":2,"precision":10,"logicalType":"decimal",)"
    R"("connect.parameters":{"scale":"2"},"connect.name":"org.apache.kafka.connect.data.Decimal"}]},)"
    R"({"name":"total","type":["null",{"type":"record","name":"VariableScaleDecimal","namespace":"io.debezium.data",)"
    R"("fields":[{"name":"scale","type":"int"},{"name":"value","type":"bytes"}],)"
    R"("connect.name":"io.debezium.data.VariableScaleDecimal"}]},)"
    R"({"name":"wait","type":["null",{"type":"long","connect.name":"io.debezium.time.MicroDuration"}]},)"
    R"({"name":"at","type":["null",{"type":"long","connect.name":"io.debezium.time.MicroTimestamp"}]},)"
    R"({"name":"day","type":["null",{"type":"int","connect.name":"io.debezium.time.Date"}]},)"
    R"({"name":"cday","type":["null",{"type":"int","connect.name":"org.apache.kafka.connect.data.Date",)"
    R"("logicalType":"date"}]},{"name":"cts","type":{"type":"long",)"
    R"("connect.name":"org.apache.kafka.connect.data.Timestamp","logicalType":"timestamp-millis"}}]})";
constexpr std::string_view kDebeziumRow =
    "0000000001 0e 020408c4 02040408c4 02c0aea756 0280d1e1eac8fca506 02c2c002 02c2c002 f69ea6889567";
constexpr const char* kDebeziumRowOutcome =
    R"(decoded {"at":"2026-03-01T08:30:00.123456","cday":"2026-03-01","cts":"2026-03-01T08:30:00.123Z",)"
    R"("day":"2026-03-01","fixed_total":"22.44","id":7,"total":"22.44","wait":"PT90.500000S"})";

} // namespace

class TestSchemas : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void readsWhatTheOfficialImplementationsRead();
    void takesEveryKindOfSchemaFile();
    void findsTheRegistryInAnotherPath();
    void logicalTypes();
    void logicalTypesOfConnect();
    void saysWhereAValueFails();
    void stopsAtItsLimits();
    void choosesAmongTheRegistrysEntries();
    void referencesMeanTheVersionOfTheirTime();
    void findsEveryKindOfGuid();
    void doubtsASchemaThatMayBeAnother();
    void topLevelBytesHaveNoLength();
    void namesTheBranchOfAUnion();
    void messageIndexesCanCountMapEntries();
    void knowsTheTypesThatNeedNoReference();
    void followsPublicImports();
    void readsOtherFramings();
    void readsTheJsonEncodingOfAvro();
    void readsContainerFiles();
    void takesSchemaFilesAsPeopleSaveThem();
    void loadingTheRegistryCanBeCancelled();
    void filtersReachDecodedFields();
    void everyByteBelongsToOneField();
    void treesLeadToTheBytes();
    void exportsHaveDecodedValues();
    void decodedContentStaysPrivate();
    void aPoisonRecordIsProven();
};

void TestSchemas::readsWhatTheOfficialImplementationsRead()
{
    const Json orders = decodedRows(registryPath("logs/orders-0"));
    QCOMPARE(differenceFromOfficial(orders, "orders", 6), "");
    QCOMPARE(orders.at(0).at("key"), "order-0");
    QCOMPARE(orders.at(5).at("key"), "order-5"); // by the GUID in a header
    QCOMPARE(orders.at(0).at("valueSchema").at("name"), "shop.Order");
    QCOMPARE(differenceFromOfficial(decodedRows(registryPath("logs/events-0")), "events", 6), "");
    QCOMPARE(differenceFromOfficial(decodedRows(registryPath("logs/users-0")), "users", 2), "");
}

void TestSchemas::takesEveryKindOfSchemaFile()
{
    const ScratchCopy copy(registryPath("logs"));
    const std::string dump =
        copy.write("dump", runCli({"records", copy.path + "/_schemas-0", "--jsonl", "--payload", "text"}).out);
    std::filesystem::remove_all(copy.path + "/_schemas-0");
    const auto with = [&](const std::string& topic, std::initializer_list<const char*> files) {
        std::vector<std::string> args;
        for (const char* const file : files) {
            args.insert(args.end(), {"--schema", registryPath("files/") + file});
        }
        return decodedRows(copy.path + '/' + topic + "-0", args);
    };
    QCOMPARE(differenceFromOfficial(with("orders", {"address.avsc", "order.avsc"}), "orders", 6), "");
    QCOMPARE(differenceFromOfficial(with("bare", {"order.avsc", "address.avsc"}), "orders", 5), "");
    QCOMPARE(differenceFromOfficial(with("orders", {"export.json"}), "orders", 6), "");
    QCOMPARE(differenceFromOfficial(with("events", {"export.json"}), "events", 6), "");
    QCOMPARE(differenceFromOfficial(with("events", {"shop/event.proto"}), "events", 6), "");
    QCOMPARE(differenceFromOfficial(with("events", {"event.desc"}), "events", 6), "");
    QCOMPARE(differenceFromOfficial(with("users", {"user.json"}), "users", 2), "");
    QCOMPARE(with("events", {"event.desc#Box.Inner"}).at(0).at("valueSchema").at("name"), "shop.Box.Inner");
    QVERIFY(isOutcome(outcomeOfRow(with("orders", {"order.avsc"}).at(0)), "unknown null", {"shop.Address", "missing"}));
    QVERIFY(isOutcome(outcomeOfRow(with("orders", {}).at(0)), "unknown null", {"_schemas"}));

    const std::string orders = copy.path + "/orders-0";
    QCOMPARE(decodedRows(orders, {"--schema", "key=" + copy.write("key.avsc", "\"string\"")}).at(1).at("key"),
             "order-1");
    const CliRun refused = runCli({"records", orders, "--payload", "decoded", "--schema", dump});
    QCOMPARE(refused.exitCode, 2);
    QVERIFY(mentions(refused.err, "dump") && mentions(refused.err, "no schema"));
}

void TestSchemas::findsTheRegistryInAnotherPath()
{
    const ScratchCopy copy(registryPath("logs/orders-0"));
    QCOMPARE(differenceFromOfficial(decodedRows(copy.path, {registryPath("logs/_schemas-0")}), "orders", 6), "");
}

void TestSchemas::logicalTypes()
{
    const auto decoded = [](const std::string& type, std::string_view hex) {
        return outcomeBySchema(R"({"name":"n","type":)" + type + '}', hexValue(hex));
    };
    QCOMPARE(decoded(R"("long","logicalType":"timestamp-nanos")", "01"), R"(decoded "1969-12-31T23:59:59.999999999Z")");
    QCOMPARE(decoded(R"("long","logicalType":"local-timestamp-millis")", "d00f"),
             R"(decoded "1970-01-01T00:00:01.000")");
    QCOMPARE(decoded(R"("int","connect.name":"io.debezium.time.Date")", "3e"), R"(decoded "1970-02-01")");
    QCOMPARE(decoded(R"("long","logicalType":"timestamp-millis")", "feffffffffffffffff01"),
             "decoded 9223372036854775807");
    QCOMPARE(decoded(R"("string","logicalType":"date")", "0261"), R"(decoded "a")");
    QCOMPARE(decoded(R"("bytes","logicalType":"big-decimal")", "08 0404d2 06"), R"(decoded "1.234")");
    QCOMPARE(decoded(R"("fixed","size":16,"logicalType":"uuid")", "ff0102030405060708090a0b0c0d0e0f"),
             R"(decoded "ff010203-0405-0607-0809-0a0b0c0d0e0f")");
    QCOMPARE(decoded(R"("fixed","size":12,"logicalType":"duration")", "01000000 02000000 eb030000"),
             R"(decoded "P1M2DT1.003S")");
    QCOMPARE(decoded(R"("array","items":"int")", "03 04 0204 02 06 00"), "decoded [1,2,3]"); // a block with its size
}

void TestSchemas::logicalTypesOfConnect()
{
    QCOMPARE(outcomeBySchema(kDebeziumRowSchema, hexValue(kDebeziumRow)), kDebeziumRowOutcome);

    const ValuesDir dir({hexValue(kDebeziumRow)});
    const auto matches = [&dir](const char* filter) {
        return decodedRows(dir.path + "/t-0", {"--schema", dir.file(kDebeziumRowSchema), "--filter", filter}).size();
    };
    QCOMPARE(matches("total > 20"), 1U);
    QCOMPARE(matches("total > 23"), 0U);
    QCOMPARE(matches("wait > 90000000"), 1U); // as it is stored
    QCOMPARE(matches("wait > 91000000"), 0U);

    // Avro's own decimal cannot have a negative scale, which a NUMBER(10,-2) of Oracle has.
    QCOMPARE(outcomeBySchema(R"({"type":"bytes","connect.name":"org.apache.kafka.connect.data.Decimal",)"
                             R"("connect.parameters":{"scale":"-2"},"logicalType":"decimal","scale":-2})",
                             hexValue("020c")),
             R"(decoded "12E+2")");
    QCOMPARE(outcomeBySchema(R"({"type":"int","connect.name":"date"})", hexValue("3e")), "decoded 31");

    const auto scaled = [](const std::string& typeOfValue, std::string_view hex) {
        return outcomeBySchema(R"({"type":"record","name":"io.debezium.data.VariableScaleDecimal","fields":[)"
                               R"({"name":"scale","type":"int"},{"name":"value","type":")" +
                                   typeOfValue + R"("}]})",
                               hexValue(hex));
    };
    QCOMPARE(scaled("bytes", "02 02ff"), R"(decoded "-0.1")");
    QCOMPARE(scaled("string", "02 0261"), R"(decoded {"scale":1,"value":"a"})");
    QVERIFY(isOutcome(scaled("bytes", "02 04ff"), "mismatch null", {"field value"}));
}

void TestSchemas::saysWhereAValueFails()
{
    const std::string avro = R"({"type":"record","name":"R","fields":[{"name":"n","type":"int"},)"
                             R"({"name":"tags","type":{"type":"array","items":["null","string"]}}]})";
    const auto byAvro = [&](std::string_view hex) { return outcomeBySchema(avro, hexValue(hex)); };
    QVERIFY(isOutcome(byAvro("02 04 00 02 0a61"),
                      "mismatch null at 4:", {"position 4", "(field tags[1])", " 5", "1 byte"}));
    QVERIFY(isOutcome(byAvro("02 02 04"), "mismatch null at 2:", {"(field tags[0])", "union", "index 2"}));
    QVERIFY(isOutcome(byAvro("ffffffffff01"), "mismatch null at 0:", {"(field n)", "varint"}));
    QVERIFY(isOutcome(byAvro("02"), "mismatch null at 1:", {"(field tags)", "too early"}));
    QVERIFY(byAvro("02 00 0000").starts_with(R"(tolerated {"n":1,"tags":[]})"));

    const std::string proto = "syntax = 'proto3'; message M { string s = 1; M m = 2; }";
    QVERIFY(
        isOutcome(outcomeBySchema(proto, hexValue("1203 0a01ff")), "mismatch null at 4:", {"(field m.s)", "UTF-8"}));
    const std::string badTag = outcomeBySchema(proto, hexValue("0a00 0f"));
    QVERIFY(isOutcome(badTag, "mismatch null at 2:", {"field tag"}) && !mentions(badTag, "(field"));
    QCOMPARE(outcomeBySchema(proto, hexValue("3805")), R"(decoded {"#7":["5"],"s":""})");
    QVERIFY(isOutcome(outcomeBySchema("message M { required int32 id = 1; }", ""),
                      "mismatch null at 0:", {"required", "field id"}));

    const std::string user = asText(readFile(registryPath("files/user.json")));
    QVERIFY(isOutcome(outcomeBySchema(user, R"({"name":tru})"), "mismatch null at 8:", {"(field name)", "JSON"}));
    QVERIFY(isOutcome(outcomeBySchema(user, R"({"name":"a","age":-1})"), R"(tolerated {"age":-1,"name":"a"} at 12:)",
                      {"(field age)", "minimum"}));
    QVERIFY(isOutcome(outcomeBySchema(user, R"({"age":1})"), R"(tolerated {"age":1})", {"required", "field name"}));

    const Json broken = decodedRows(registryPath("logs/broken-0"));
    QCOMPARE(broken.at(20).at("valueSchema").at("position"), 6);
    QCOMPARE(broken.at(21).at("value").at("id"), 24);
}

void TestSchemas::stopsAtItsLimits()
{
    const auto stops = [](const std::string& outcome) { return isOutcome(outcome, "unknown null", {"nested"}); };
    QVERIFY(stops(outcomeBySchema(R"({"type":"array","items":"null"})", hexValue("feffffffffffffff7f"))));
    QVERIFY(stops(outcomeBySchema(R"({"type":"record","name":"R","fields":[{"name":"r","type":"R"}]})", "")));
    QVERIFY(stops(outcomeBySchema("message M {}", std::string(100'000, '\x0b'))));
    QVERIFY(stops(outcomeBySchema(R"({"type":"object"})", std::string(100'000, '['))));
    QCOMPARE(outcomeBySchema(R"({"allOf":[{"$ref":"#"},{"$ref":"#"}]})", "1"), "decoded 1");
    // More items than there may be nodes, and a byte too many.
    const std::string items = hexValue("c893f401") + std::string(2'000'100, '\x02') + hexValue("0000");
    QVERIFY(mentions(outcomeBySchema(R"({"type":"array","items":"int"})", items), "extra data"));

    const ValuesDir dir({"v"});
    std::string nested;
    for (int i = 0; i < 50'000; ++i) {
        nested += "message M {";
    }
    for (const std::string& schema : {nested, std::string(100'000, '[')}) {
        const CliRun run = runCli({"records", dir.path, "--payload", "decoded", "--schema", dir.file(schema)});
        QVERIFY(mentions(run.err, "nested"));
    }
}

void TestSchemas::choosesAmongTheRegistrysEntries()
{
    const ValuesDir dir({hexValue("0000000001 02"), hexValue("0000000002 02"), hexValue("0000000003 02"),
                         hexValue("0000000009 02"), hexValue("0000000009 7b7d"), hexValue("0000000009000000"),
                         hexValue("01 ef524ea1b91e73173d938ade36c1db32 02")});
    dir.addRegistry({{{"subject", ":.eu:t-value"}, {"id", 1}, {"schema", "\"int\""}},
                     {{"subject", "other-value"}, {"id", 1}, {"schema", "\"boolean\""}},
                     {{"id", 2}, {"schema", "{"}},
                     {{"id", 3}, {"schema", "\"long\""}, {"ruleSet", {{"encodingRules", {{{"type", "ENCRYPT"}}}}}}}});
    const Json rows = decodedRows(dir.path + "/t-0");
    QCOMPARE(rows.at(0).at("value"), 1);
    QVERIFY(isOutcome(outcomeOfRow(rows.at(1)), "unknown null", {"Schema 2", "JSON", "line 1"}));
    QVERIFY(mentions(outcomeOfRow(rows.at(2)), "encrypt"));
    QVERIFY(isOutcome(outcomeOfRow(rows.at(3)), "unknown null", {"Schema 9", "known schemas"}));
    QCOMPARE(rows.at(4).at("value").dump(), "{}");
    QVERIFY(rows.at(5).is_null());       // a Long
    QCOMPARE(rows.at(6).at("value"), 1); // the GUID is the MD5 of the schema
}

void TestSchemas::referencesMeanTheVersionOfTheirTime()
{
    const std::string refers = R"("references":[{"name":"A","subject":"a","version":1}])";
    const std::string list = R"({"type":"array","items":"A"})";
    const Json first = registryEntry("a", 1, recordOfInt("A", "first"));
    const Json second = registryEntry("a", 3, recordOfInt("A", "second"));
    const Json user = registryEntry("t-value", 2, list, refers);
    const Json deleted = registryEntry("t-value", 2, list, refers + R"(,"deleted":true)");
    const auto outcome = [&](const std::vector<Json>& entries) {
        return outcomeByRegistry(entries, "0000000002 04 0e 0e 00");
    };
    QCOMPARE(outcome({first, user, deleted, second}), R"(decoded [{"first":7},{"first":7}])");
    QCOMPARE(outcome({first, user, deleted, second, first, user, deleted, second}),
             R"(decoded [{"first":7},{"first":7}])");
    QCOMPARE(outcome({first, second, user}), R"(decoded [{"second":7},{"second":7}])");
    // After compaction.
    QCOMPARE(outcome({user, first}), R"(decoded [{"first":7},{"first":7}])");
    QVERIFY(isOutcome(outcome({deleted, second}), "unknown null", {"type A", "missing"}));
    // The same ID, text and reference in two contexts.
    QCOMPARE(
        outcome({first, registryEntry("u-value", 2, list, refers), registryEntry(":.eu:a", 1, recordOfInt("A", "eu")),
                 registryEntry(":.eu:t-value", 2, list, refers)}),
        R"(decoded [{"eu":7},{"eu":7}])");
    QCOMPARE(outcome({first, registryEntry(":.eu:t-value", 2, list,
                                           R"("references":[{"name":"A","subject":":.:a","version":1}])")}),
             R"(decoded [{"first":7},{"first":7}])");
}

void TestSchemas::findsEveryKindOfGuid()
{
    const auto outcome = [](const std::string& more, const QByteArray& guid) {
        return outcomeByRegistry({registryEntry("other-value", 1, "\"int\"", more)}, "02",
                                 {{"__value_schema_id", '\x01' + guid.toStdString()}});
    };
    const auto md5 = [](const char* text) { return QCryptographicHash::hash(text, QCryptographicHash::Md5); };
    QCOMPARE(outcome(R"("md5":"MDEyMzQ1Njc4OWFiY2RlZg==")", "0123456789abcdef"), "decoded 1");
    // In the order of the registry's Schema.updateHash().
    QCOMPARE(outcome(R"("metadata":{"sensitive":["s"],"properties":{"y":"2","x\"":"1"},"tags":{"f":["B","A"]}})",
                     md5("\"int\"\001fABx\"1y2s")),
             "decoded 1");
    QCOMPARE(outcome(R"("metadata":null,"ruleSet":{"domainRules":[{"expr":"e","name":"n","kind":"CONDITION",)"
                     R"("mode":"WRITE","type":"CEL","disabled":true},{"name":"m","disabled":false}]})",
                     md5("\"int\"\001nCONDITIONWRITECELe\001m")),
             "decoded 1");
    QVERIFY(isOutcome(outcome(R"("metadata":{})", md5("\"int\"")), "unknown null", {"known schemas"}));
}

void TestSchemas::doubtsASchemaThatMayBeAnother()
{
    const std::string schema = recordOfInt("w.Wind", "knots");
    const auto under = [&](const std::vector<std::string>& subjects) {
        std::vector<Json> entries;
        entries.reserve(subjects.size());
        for (const std::string& subject : subjects) {
            entries.push_back(registryEntry(subject, 1, schema));
        }
        return outcomeByRegistry(entries, "0000000001 0e");
    };
    const std::string sure = R"(decoded {"knots":7})";
    const std::string doubted = R"(tolerated {"knots":7})";
    for (const char* const foreign : {"t-2-value", "t-2-w.Wind"}) {
        const std::string outcome = under({foreign});
        QVERIFY(isOutcome(outcome, doubted, {"Schema 1", "t-2"}) && !mentions(outcome, foreign)); // only the topic
    }
    QCOMPARE(under({"t-2-value", "t-value"}), sure);
    QCOMPARE(under({"t-w.Wind"}), sure);
    QCOMPARE(under({"t-2-value", "w.Wind"}), sure); // by the name of the record, for any topic
    const std::vector<Json> sameId = {registryEntry("t-value", 1, "\"long\""), registryEntry("t-value", 1, schema)};
    QVERIFY(isOutcome(outcomeByRegistry(sameId, "0000000001 0e"), doubted, {"ID 1"}));

    const ValuesDir dir({hexValue("0000000001 0e")});
    dir.addRegistry({registryEntry("t-2-value", 1, schema)});
    QCOMPARE(outcomeOfRow(decodedRows(dir.path + "/t-0", {"--schema", dir.file("\"int\"")}).at(0)), "decoded 7");
}

void TestSchemas::topLevelBytesHaveNoLength()
{
    const std::string decimal = R"({"type":"bytes","logicalType":"decimal","precision":9,"scale":2})";
    QCOMPARE(outcomeByRegistry({registryEntry("t-value", 1, decimal)}, "0000000001 0207"), R"(decoded "5.19")");
    QCOMPARE(outcomeBySchema(decimal, hexValue("0000000001 0207")), R"(decoded "5.19")");
    // Only Confluent's serializers leave it out.
    QCOMPARE(outcomeBySchema(decimal, hexValue("000000000000000001 0207")), R"(decoded "0.07")");
    QCOMPARE(outcomeBySchema(decimal, hexValue("0207")), R"(decoded "0.07")");
    QCOMPARE(outcomeBySchema("\"bytes\"", "abc"), R"(decoded "YWJj")");
}

void TestSchemas::namesTheBranchOfAUnion()
{
    const std::string events = '[' + recordOfInt("Paid", "n") + ',' + recordOfInt("s.Cancelled", "n") + ']';
    const ValuesDir dir({hexValue("0000000001 0002"), hexValue("0000000001 0202")});
    dir.addRegistry({registryEntry("t-value", 1, events)});
    const Json second = decodedRows(dir.path + "/t-0").at(1);
    QCOMPARE(outcomeOfRow(second), R"(decoded {"@type":"s.Cancelled","n":1})");
    QCOMPARE(second.at("valueSchema").at("name").dump(), R"("s.Cancelled")");
    QCOMPARE(offsetsMatching(dir.path + "/t-0", "value.@type = Paid and value.n = 1"), "0");
    QCOMPARE(outcomeBySchema(R"({"type":"array","items":)" + events + '}', hexValue("02 0002 00")),
             R"(decoded [{"@type":"Paid","n":1}])");
    QCOMPARE(outcomeBySchema(R"(["null",)" + recordOfInt("Paid", "n") + ']', hexValue("0202")), R"(decoded {"n":1})");
}

void TestSchemas::messageIndexesCanCountMapEntries()
{
    const auto byFile = [](const std::string& hex) {
        return outcomeBySchema(kShopProto, hexValue("0000000001" + hex));
    };
    QVERIFY(isOutcome(byFile("040002 0805"), R"(tolerated {"cents":5})", {"shop.Order.Paid", "shop.Order.Refunded"}));
    QCOMPARE(byFile("040002 0805 120178"), R"(decoded {"back":5,"why":"x"})"); // Paid has no such field
    QCOMPARE(byFile("040000 0805"), R"(decoded {"cents":5})");                 // no value is a map's entry
    QCOMPARE(byFile("040004 0805"), R"(decoded {"back":5,"why":""})");
    QVERIFY(mentions(byFile("040006 0805"), "message index"));

    const auto byRegistry = [](const std::string& text) {
        return outcomeByRegistry({registryEntry("t-value", 1, text, kProtobufType)}, "0000000001 040002 0805");
    };
    QCOMPARE(byRegistry(kShopProto), R"(decoded {"back":5,"why":""})");
    QCOMPARE(byRegistry("syntax = 'proto3'; message O { message E { option map_entry = true; string key = 1; "
                        "string value = 2; } message P { int32 cents = 1; } message R { int32 back = 1; } }"),
             R"(decoded {"cents":5})");
}

// Protobuf 7.37.1 for Python wrote the bytes and the JSON, with the definitions of Google and Confluent.
void TestSchemas::knowsTheTypesThatNeedNoReference()
{
    std::string proto = "syntax = 'proto3'; message M { confluent.type.Variant f12 = 12; ";
    int number = 0;
    for (const char* const type : {"CalendarPeriod", "Color", "DateTime", "DayOfWeek", "Expr", "Fraction", "Interval",
                                   "Month", "PhoneNumber", "PostalAddress", "Quaternion"}) {
        proto += QStringLiteral("google.type.%1 f%2 = %2; ").arg(QLatin1String(type)).arg(++number).toStdString();
    }
    const Json expected = Json::parse(
        R"({"f1":"YEAR","f2":{"red":0.5,"green":1,"blue":0.25,"alpha":1},"f3":{"year":2024,"month":2,"day":29,)"
        R"("hours":8,"minutes":30,"seconds":1,"nanos":2,"time_zone":{"id":"UTC","version":"v"}},"f4":"SUNDAY",)"
        R"("f5":{"expression":"e","title":"t","description":"d","location":"l"},"f6":{"numerator":"1",)"
        R"("denominator":"3"},"f7":{"start_time":"1970-01-01T00:00:01Z","end_time":"1970-01-01T00:00:02Z"},)"
        R"("f8":"DECEMBER","f9":{"short_code":{"region_code":"NO","number":"112"},"extension":"1"},"f10":{)"
        R"("revision":1,"region_code":"NO","language_code":"nb","postal_code":"1","sorting_code":"s",)"
        R"("administrative_area":"a","locality":"Oslo","sublocality":"b","address_lines":["l"],"recipients":["r"],)"
        R"("organization":"o"},"f11":{"x":1,"y":2,"z":3,"w":4},"f12":{"metadata":"AQ==","value":"Ag=="}})");
    const std::string value = hexValue(
        "080712160d0000003f150000803f1d0000803e22050d0000803f1a1908e80f1002181d2008281e300138024a080a0355544312017620"
        "072a0c0a01651201741a016422016c3204080110033a080a02080112020802400c4a0e12090a024e4f12033131321a01315225080112"
        "024e4f1a026e622201312a01733201613a044f736c6f4201624a016c5201725a016f5a2409000000000000f03f110000000000000040"
        "19000000000000084021000000000000104062060a0101120102");
    QCOMPARE(outcomeBySchema(proto + '}', value), "decoded " + expected.dump());
    QCOMPARE(outcomeBySchema("message M { optional google.protobuf.Mixin m = 1; "
                             "optional google.protobuf.FileDescriptorProto f = 2; }",
                             hexValue("0a030a0161")),
             R"(decoded {"m":{"name":"a","root":""}})");
    const std::string lacksAType = "syntax = 'proto3'; message M { Gone a = 1; Gone b = 2; int32 c = 3; }";
    QVERIFY(isOutcome(outcomeBySchema(lacksAType, hexValue("0a020801 1005 1807")),
                      R"(tolerated {"a":"CAE=","b":5,"c":7})", {"Gone", "missing"}));
}

void TestSchemas::followsPublicImports()
{
    const std::string facade = "syntax = 'proto3'; import public 'lib/shop.proto';";
    const std::string refers =
        kProtobufType + std::string(R"(,"references":[{"name":"lib/shop.proto","subject":"s","version":1}])");
    const Json user = registryEntry("t-value", 2, facade, refers);
    QCOMPARE(outcomeByRegistry({registryEntry("s", 1, kShopProto, kProtobufType), user}, "0000000002 0202 0803"),
             R"(decoded {"items":3})");
    QVERIFY(
        isOutcome(outcomeByRegistry({user}, "0000000002 0202 0803"), "unknown null", {"imports", "lib/shop.proto"}));

    const ValuesDir dir({hexValue("0000000002 0202 0803")});
    std::filesystem::create_directory(dir.path + "/lib");
    dir.file(kShopProto, "lib/shop.proto");
    QCOMPARE(outcomeOfRow(decodedRows(dir.path + "/t-0", {"--schema", dir.file(facade)}).at(0)),
             R"(decoded {"items":3})");
}

// The bytes come from the Java serializers of Apicurio 2.6.8, AWS Glue 1.1.23 and Apache Avro.
void TestSchemas::readsOtherFramings()
{
    const std::string glue = "1f2e3d4c5b6a49788796a5b4c3d2e1f0";
    const std::string zlib = "0305" + glue + "789c6371347cc10e0003870166";
    const std::string single = "c30153f3bc9bfa0ed5f1044131e807";
    for (const std::string& hex :
         {"0300" + glue + "044131e807", zlib, single, std::string("000000000000000007044131e807")}) {
        QCOMPARE(outcomeBySchema(kPaySchema, hexValue(hex)), kPaid);
    }
    for (const char* const hex : {"000000000000000007060a04436172740803", "0000000007060a04436172740803"}) {
        QCOMPARE(outcomeBySchema(kShopProto, hexValue(hex)), R"(decoded {"items":3})");
    }
    for (const std::string& hex : {"0300" + glue + "0308f403", "0305" + glue + "789c63e6f8c20c0002130103"}) {
        QCOMPARE(outcomeBySchema(kShopProto, hexValue(hex)), R"(decoded {"cents":500})");
    }
    const BuiltHeader id{"apicurio.value.globalId", hexValue("0000000000000007")};
    QCOMPARE(outcomeBySchema(kShopProto, hexValue("0803"), {id, {"apicurio.protobuf.type", "Cart"}}),
             R"(decoded {"items":3})");
    // Apicurio 3 also begins the payload with a Ref message that has the name.
    QCOMPARE(outcomeBySchema(kShopProto, hexValue("060a0443617274 0803"), {id, {"apicurio.protobuf.type", "Cart"}}),
             R"(decoded {"items":3})");
    QCOMPARE(outcomeBySchema(kShopProto, hexValue("060a0443617274 0803"), {id}), R"(decoded {"items":3})");
    QCOMPARE(outcomeBySchema(kPaySchema, R"({"order":"A1","cents":500})", {id, {"apicurio.value.encoding", "JSON"}}),
             kPaid);
    // Its IDs are not those of _schemas.
    QVERIFY(outcomeByRegistry({registryEntry("t-value", 7, "\"int\"")}, "02", {id}).starts_with("unknown null"));
    QVERIFY(mentions(outcomeByRegistry({registryEntry("t-value", 7, "\"int\"")}, zlib), "AWS Glue"));

    QCOMPARE(outcomeBySchema(R"({"type":"record","name":"R","namespace":"n","doc":"d","fields":[{"name":"e","type":)"
                             R"({"type":"enum","name":"E","symbols":["a","b"]}},{"name":"u","type":["null","R",)"
                             R"({"type":"fixed","name":"F","size":2},{"type":"map","values":{"type":"array",)"
                             R"("items":"E"}},{"type":"int","logicalType":"date"}]}]})",
                             hexValue("c301b38b6650d5ecf9ad0200")),
             R"(decoded {"e":"b","u":null})");
    QVERIFY(isOutcome(outcomeBySchema(recordOfInt("Pay", "n"), hexValue("c30153f3bc9bfa0ed5f1 02")),
                      R"(tolerated {"n":1})", {"fingerprint"}));
    QVERIFY(
        isOutcome(outcomeBySchema(kPaySchema, hexValue(zlib.substr(0, zlib.size() - 2))), "mismatch null", {"zlib"}));
    // Bare payloads that start like a framing, and a framing of some other maker.
    const std::string fixed = R"({"type":"fixed","name":"F","size":18})";
    QCOMPARE(outcomeBySchema(fixed, hexValue("0305" + glue)), R"(decoded "AwUfLj1MW2pJeIeWpbTD0uHw")");
    QVERIFY(isOutcome(outcomeBySchema(kPaySchema, hexValue("7f7f7f 044131e807")), "unknown null", {"position 3"}));
}

// From the serializer of Apicurio 3, and from the JsonEncoder of Apache Avro 1.12.0.
void TestSchemas::readsTheJsonEncodingOfAvro()
{
    const std::string prefix = hexValue("0000000009");
    const std::vector<BuiltHeader> headers = {{"apicurio.value.contentId", hexValue("0000000000000009")},
                                              {"apicurio.value.encoding", "JSON"}};
    const std::string row = R"({"id":7,"fixed_total":{"bytes":"\bÄ"},"total":{"io.debezium.data.VariableScaleDecimal":)"
                            R"({"scale":2,"value":"\bÄ"}},"wait":{"long":90500000},"at":{"long":1772353800123456},)"
                            R"("day":{"int":20513},"cday":{"int":20513},"cts":1772353800123})";
    QCOMPARE(outcomeBySchema(kDebeziumRowSchema, prefix + row), kDebeziumRowOutcome);
    QCOMPARE(outcomeBySchema(kDebeziumRowSchema, row, headers), kDebeziumRowOutcome);

    QCOMPARE(outcomeBySchema(R"({"type":"record","name":"R","namespace":"n","fields":[{"name":"e","type":{"type":)"
                             R"("enum","name":"E","symbols":["a","b"]}},{"name":"f","type":{"type":"fixed","name":)"
                             R"("F","size":2}},{"name":"m","type":{"type":"map","values":{"type":"array","items":)"
                             R"("float"}}},{"name":"u","type":{"type":"array","items":["null","boolean","double",)"
                             R"("string","E"]}}]})",
                             prefix + R"({"e":"b","f":"\u0000ÿ","m":{"k\n":[0.10000000149011612,"NaN"]},"u":[null,)"
                                      R"({"boolean":true},{"double":-1.5},{"string":"é"},{"n.E":"a"}]})"),
             R"(decoded {"e":"b","f":"AP8=","m":{"k\n":[0.1,"NaN"]},"u":[null,true,-1.5,"é","a"]})");

    // The consumers of these fail.
    QVERIFY(isOutcome(outcomeBySchema(kDebeziumRowSchema, R"({"id":7})", headers), R"(tolerated {"id":7})", {"Avro"}));
    QVERIFY(outcomeBySchema(kDebeziumRowSchema, row).starts_with("mismatch"));
    QVERIFY(outcomeByRegistry({registryEntry("t-value", 9, kDebeziumRowSchema)}, toHex(ofText(prefix + row)))
                .starts_with("mismatch"));
}

// As fastavro 1.14 writes them.
void TestSchemas::readsContainerFiles()
{
    const std::string sync = "0123456789abcdef";
    const auto head = [&](const std::string& codec) {
        return hexValue("4f626a01 04 14") + "avro.codec" + static_cast<char>(2 * codec.size()) + codec + '\x16' +
               "avro.schema\xe8\x01" + kPaySchema + '\0' + sync;
    };
    const std::string one = head("null") + hexValue("02 0a 044131e807") + sync;
    const ValuesDir dir(
        {one, head("deflate") + hexValue("020e 6371347cc10e00") + sync + hexValue("020e 6371347cc50e00") + sync,
         one.substr(0, one.size() - 1), head("xz") + hexValue("0200") + sync,
         head("null") + hexValue("feffffffffffffff7f 00") + sync});
    const Json rows = decodedRows(dir.path + "/t-0");
    QCOMPARE(outcomeOfRow(rows.at(0)), kPaid);
    QCOMPARE(rows.at(0).at("valueSchema").at("framing").dump(), R"("container")");
    QCOMPARE(outcomeOfRow(rows.at(1)), R"(decoded [{"cents":500,"order":"A1"},{"cents":501,"order":"A1"}])");
    QVERIFY(isOutcome(outcomeOfRow(rows.at(2)), "mismatch null", {"container file", "corrupt"}));
    QVERIFY(isOutcome(outcomeOfRow(rows.at(3)), "unknown null", {"container file", "xz"}));
    QVERIFY(mentions(outcomeOfRow(rows.at(4)), "too early"));
}

void TestSchemas::takesSchemaFilesAsPeopleSaveThem()
{
    const std::string value = hexValue("0000000001 044131e807");
    const std::string entry = registryEntry("t-value", 1, kPaySchema).dump();
    const std::string other = registryEntry("u-value", 2, "\"int\"").dump();
    const std::string http = "HTTP/1.1 200 OK\r\nContent-Type: application/json\r\n\r\n";
    const std::vector<std::string> texts{
        http + entry, "HTTP/2 307\nlocation: /x\n\n" + http + other + http + entry, "```json\n" + entry + "\n```",
        "Run:\n```sh\ncurl -i x\n```\nIt says:\r\n```\r\n" + http + entry + "\r\n```\r\nThanks",
        "/* A payment */" + std::string(kPaySchema)};
    for (const std::string& text : texts) {
        QCOMPARE(outcomeBySchema(text, value), kPaid);
    }
    const std::string proto = "syntax = 'proto3';\nmessage M { int32 n = 1; }\n";
    QCOMPARE(outcomeBySchema("```protobuf\n" + proto + "```\n", hexValue("0801")), R"(decoded {"n":1})");
    QCOMPARE(outcomeBySchema("/*\n```\nexample\n```\n*/" + proto, hexValue("0801")), R"(decoded {"n":1})");

    const ValuesDir dir({hexValue("0801")});
    const auto complaint = [&](const std::string& file) {
        return runCli({"records", dir.path + "/t-0", "--payload", "decoded", "--schema", file}).err;
    };
    QVERIFY(mentions(complaint(dir.file("<html>401</html>")), "JSON nor Protobuf"));
    const std::string user = dir.file("syntax = 'proto3'; import 'e.proto'; message M { E e = 1; }");
    const std::string enums = dir.file("\xef\xbb\xbfsyntax = 'proto3'; enum E { A = 0; B = 1; }", "e.proto");
    QCOMPARE(outcomeOfRow(decodedRows(dir.path + "/t-0", {"--schema", user}).at(0)), R"(decoded {"e":"B"})");
    QCOMPARE(outcomeOfRow(decodedRows(dir.path + "/t-0", {"--schema", enums, "--schema", user}).at(0)),
             R"(decoded {"e":"B"})");
    dir.file("\nenum {", "e.proto");
    QVERIFY(mentions(complaint(user), "in e.proto: line 2"));
}

void TestSchemas::loadingTheRegistryCanBeCancelled()
{
    const auto value = fromHex("0000000001 02");
    const auto stateWith = [&](const core::SchemaDecoder& decoder) {
        std::string json;
        return decoder.appendJson(json, {.value = core::Bytes(value)}, core::RecordPart::Value).state;
    };
    std::stop_source midway;
    int loads = 0;
    const auto load = [&](core::SchemaIndex& index, const std::stop_token&) {
        index.add(core::readJsonDocument(registryEntry("t-value", 1, "\"int\"").dump()).value().root());
        midway.request_stop();
        ++loads;
    };
    const auto schemas = std::make_shared<core::SchemaSet>(load, nullptr);
    QVERIFY(stateWith({schemas, "t", midway.get_token()}) == core::Decoding::State::Unknown);
    // What a cancelled load has read is not taken for the whole registry.
    QVERIFY(stateWith({schemas, "t"}) == core::Decoding::State::Decoded);
    QVERIFY(stateWith({schemas, "t"}) == core::Decoding::State::Decoded);
    QCOMPARE(loads, 2);

    const auto logs = core::diskDirectory(registryPath("logs"), false);
    const auto orders = core::glancePartition(logs, "orders-0", std::make_shared<core::RootState>()).value();
    const core::CaseSchemas ofCase(core::caseOf(logs));
    QVERIFY(!ofCase.loadedDecoderFor(orders, {.stop = midway.get_token()}));
    // Once it is loaded, no stop matters.
    QVERIFY(ofCase.loadedDecoderFor(orders, {}));
    QVERIFY(stateWith(ofCase.decoderFor(orders, midway.get_token())) == core::Decoding::State::Mismatch);
}

void TestSchemas::filtersReachDecodedFields()
{
    const std::string orders = registryPath("logs/orders-0");
    QCOMPARE(offsetsMatching(orders, "value.state = paid"), "14");
    QCOMPARE(offsetsMatching(orders, "value.state != paid and value.address.zip >= 8002"), "2");
    QCOMPARE(offsetsMatching(orders, "value.address.city contains ZÜR"), "4");
    QCOMPARE(offsetsMatching(orders, "value.items.part.sku = screw"), "25");
    QCOMPARE(offsetsMatching(orders, "value.items[0].sku matches \"-[14]-0$\""), "14");
    QCOMPARE(offsetsMatching(orders, "value.total = 12.3"), "05");
    QCOMPARE(offsetsMatching(orders, "value.total = \"12.3\""), "");
    QCOMPARE(offsetsMatching(orders, "value.total = -1..0"), "12");
    QCOMPARE(offsetsMatching(orders, "value.id > 9223372036854775806"), "2");
    QCOMPARE(offsetsMatching(orders, "value.placed < 1971-01-01"), "01");
    QCOMPARE(offsetsMatching(orders, "value.note = null"), "04");
    QCOMPARE(offsetsMatching(registryPath("logs/events-0"), "value.by_name.x.name = b and value.zag < -2"), "035");
    const ValuesDir unknown({hexValue("0000000007 02")});
    QVERIFY(mentions(runCli({"find", unknown.path, "--filter", "value.a = 1"}).err, "Schema 7"));
    QCOMPARE(offsetsMatching(orders, "value.id = 9223372036854775807.."), "2");
    const ValuesDir bare({hexValue("02")});
    QVERIFY(mentions(runCli({"find", bare.path, "--filter", "value.a = 1"}).err, "no fields"));
    const ValuesDir plain({R"({"a":{"b":[1,2]}})", "text", R"({"a":{"b":3}})"});
    QCOMPARE(offsetsMatching(plain.path, "value.a.b = 2"), "0");
}

void TestSchemas::treesLeadToTheBytes()
{
    const auto bytesAt = [](const std::string& dir, const std::vector<std::string>& path) {
        const auto log =
            core::FileContent::ofMemory(readFile(registryPath("logs/" + dir + "/00000000000000000000.log")));
        std::string hex;
        const auto stream = core::RecordStream::read(log, core::readBatchHeader(log.bytes(), 0).value(), 1 << 20, {});
        stream.value()->forEach(0, [&](std::uint64_t, const core::Record& record) {
            const core::ValueTree tree = fixtureDecoder(dir).treeOf(record, core::RecordPart::Value);
            const core::ValueField* field = &tree.root.value();
            for (const std::string& name : path) {
                const auto child = std::ranges::find(field->children, name, &core::ValueField::name);
                field = child != field->children.end() ? &*child : field;
            }
            hex = toHex(record.value->subspan(field->pos, field->length));
            return false;
        });
        return hex;
    };
    QCOMPARE(bytesAt("orders-0", {"address", "city"}), "084f736c6f");
    QCOMPARE(bytesAt("events-0", {"packed", "2"}), "ac02");
    QCOMPARE(bytesAt("events-0", {"by_name", "x", "name"}), "0a0162");
}

void TestSchemas::everyByteBelongsToOneField()
{
    for (const std::string dir : {"orders-0", "events-0", "users-0", "broken-0"}) {
        const auto log =
            core::FileContent::ofMemory(readFile(registryPath("logs/" + dir + "/00000000000000000000.log")));
        core::Field tree = core::fieldsAt({log, core::parseFileName("00000000000000000000.log")}, 0, {}, {}).value();
        fixtureDecoder(dir).addFields(tree, log.bytes());
        QCOMPARE(treeFault(tree, 0, log.size()), "");
        const auto bytesAt = [&](const char* path) {
            const core::Field* const field = fieldAt(tree, std::string("records/") + path);
            return field == nullptr ? "(absent)" : toHex(log.bytes(field->pos, field->length));
        };
        if (dir == "orders-0") {
            QCOMPARE(bytesAt("record 0/value/address/city"), "084f736c6f");
            QCOMPARE(bytesAt("record 5/value/total"), "0404ce");
            QCOMPARE(valueAt(tree, "records/record 5/value/total"), "\"12.30\"");
        } else if (dir == "events-0") {
            QCOMPARE(bytesAt("record 0/value/packed[2]"), "ac02");
            QCOMPARE(bytesAt("record 0/value/by_name.x/name"), "0a0162");
        } else if (dir == "broken-0") {
            QCOMPARE(bytesAt("record 20/value/id"), "2e");
            QCOMPARE(damagedNodes(tree), 1);
        }
    }
}

void TestSchemas::exportsHaveDecodedValues()
{
    const auto value = fromHex("0000000003 0261");
    const core::Record record{.key = core::Bytes(value), .value = core::Bytes(value).first(6)};
    const core::InternalDecoder decoder("orders", {}, fixtureDecoder("orders-0"));
    const Json line = Json::parse(test::exportedRecord(core::ExportFormat::JsonLines, {.record = &record}, decoder));
    QCOMPARE(line.at("decoded").at("key"), "a");
    QCOMPARE(line.at("decoded").at("valueSchema").at("position"), 5);

    // The cells are the key, no value, and the reason.
    const std::string reason = line.at("decoded").at("valueSchema").at("reason");
    QVERIFY(mentions(test::exportedRecord(core::ExportFormat::Csv, {.record = &record}, decoder),
                     R"(,"""a""",,")" + reason));
}

void TestSchemas::decodedContentStaysPrivate()
{
    const std::string orders = registryPath("logs/orders-0");
    const std::string log = orders + "/00000000000000000000.log";
    const std::string schema = registryPath("files/export.json");
    for (std::vector<std::string> args : std::initializer_list<std::vector<std::string>>{
             {"records", orders}, {"fields", log}, {"find", orders, "--filter", "value.state = paid"}}) {
        args.insert(args.end(), {"--schema", schema});
        QVERIFY(!mentions(runCli(args).out, "Oslo"));
        args.insert(args.end(), {"--payload", "decoded"});
        const std::string shown = runCli(args).out;
        QVERIFY(mentions(shown, "Oslo"));
        QVERIFY(!mentions(shown, "\x1b") && !mentions(shown, "\xc2\x9b") && !mentions(shown, "\xe2\x80\xae"));
    }
    const std::string report = runCli({"report", registryPath("logs"), "--output", "-"}).out;
    QVERIFY(mentions(report, "broken-0") && !mentions(report, "Oslo") && !mentions(report, "shop."));

    const QTemporaryDir temporary;
    const std::string scrubbed = temporary.path().toStdString() + "/copy";
    QCOMPARE(runCli({"scrub", registryPath("logs"), "--output", scrubbed}).exitCode, 0);
    const std::string left = runCli({"records", scrubbed, "--payload", "decoded"}).out;
    QVERIFY(mentions(left, "is missing") && !mentions(left, "Oslo") && !mentions(left, "shop"));
}

void TestSchemas::aPoisonRecordIsProven()
{
    const Json proven = poisonFinding(registryPath("logs/broken-0"));
    QCOMPARE(proven.at("offset"), 20);
    QCOMPARE(proven.at("evidence").at("schemaId"), 2);
    QCOMPARE(proven.at("evidence").at("valuePosition"), 6);

    std::vector<std::string> values(30, hexValue("0000000001 0261"));
    values[9] = "{}";
    values[15] += "left over"; // which deserializers ignore
    const ValuesDir dir(values);
    // Only the sentence tells a guess from the format ("plain JSON") from a proof by the registry's schema.
    const auto blamesRecord9 = [&](std::string_view fact) {
        const Json finding = poisonFinding(dir.path);
        return finding.at("offset") == 9 && mentions(finding.at("sentence").get<std::string>(), fact);
    };
    QVERIFY(blamesRecord9("plain JSON"));
    dir.addRegistry({{{"id", 1}, {"schema", "\"string\""}}});
    QVERIFY(blamesRecord9("registered schema"));
    QCOMPARE(poisonFinding(dir.path).at("count"), 1);
    // No record fits, so this is the wrong registry and proves nothing.
    dir.addRegistry({{{"id", 1}, {"schema", R"({"type":"fixed","name":"f","size":99})"}}});
    QVERIFY(blamesRecord9("plain JSON"));
}

QTEST_GUILESS_MAIN(TestSchemas)
#include "tst_schemas.moc"
