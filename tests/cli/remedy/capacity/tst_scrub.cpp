#include <QObject>
#include <QString>
#include <QTemporaryDir>
#include <QtTest>

#include <cstdint>
#include <filesystem>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "core/case/open_case.h"
#include "core/format/codec/exact_size.h"
#include "core/remedy/scrub/pseudonyms.h"
#include "core/remedy/scrub/scrub.h"
#include "core/storage/internal_topics/internal_record.h"
#include "core/storage/internal_topics/privacy.h"
#include "core/storage/open/open_input.h"
#include "core/storage/segment/decode.h"
#include "core/storage/segment/walk.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"
#include "tests/support/segment_builder.h"

namespace {

namespace fs = std::filesystem;
using core::CodecId;
using test::Json;
using test::mentions;

const std::string kLog = "/t-0/00000000000000000000.log";

/// Decodes every batch of a file, and returns the file followed by the decompressed batches.
std::string decoded(const std::string& path,
                    const std::function<void(const core::BatchHeader&, const core::Record&)>& visit)
{
    const auto log = core::FileContent::ofMemory(test::readFile(path));
    std::string all = test::asText(log.bytes());
    if (path.ends_with(".log") || path.ends_with(".checkpoint")) {
        core::BatchDecoder decoder;
        std::ignore = core::walkLog(log, {}, {}, [&](const core::WalkBlock& block) {
            for (const core::WalkedBatch& batch : block.batches) {
                decoder.decode(log.bytes(), batch.header, [&](const core::Record& record) {
                    visit(batch.header, record);
                    return true;
                });
                all += test::asText(decoder.stream());
            }
            return true;
        });
    }
    return all;
}

std::string everythingIn(const std::string& dir)
{
    std::string all;
    for (const auto& entry : fs::recursive_directory_iterator(dir)) {
        all += entry.is_regular_file() ? decoded(entry.path(), [](const auto&, const auto&) {}) : "";
    }
    return all;
}

/// Offsets, timestamps, sizes, and where each key first appeared.
std::vector<std::int64_t> shapeOf(const std::string& log)
{
    std::vector<std::int64_t> shape;
    std::map<std::string, std::int64_t> keys;
    decoded(log, [&](const core::BatchHeader& batch, const core::Record& record) {
        shape.insert(shape.end(),
                     {batch.pos.value, batch.attributesWithoutMark(), record.offset.value, record.timestamp.value,
                      record.value ? std::ssize(*record.value) : -1, record.headersCount,
                      record.key ? keys.emplace(test::asText(*record.key), record.offset.value).first->second : -1});
    });
    return shape;
}

std::string findingsIn(const std::string& dir)
{
    std::string all;
    Json checked = test::runCli({"check", dir, "--json"}).json();
    for (Json& finding : checked["findings"]) {
        if (finding["id"] == "ck-malformed") { // the whole line becomes filler, so another field of it can fail first
            finding["filePos"] = nullptr;
        }
        all += Json{finding["id"], finding["severity"], finding["file"], finding["filePos"], finding["count"]}.dump();
    }
    return all;
}

test::ByteVector secretLog(std::int8_t magic, CodecId codec, const std::string& secret = "SECRET")
{
    test::SegmentBuilder segment;
    const std::string value = secret + " is the value of this record, " + secret;
    for (int i = 0; i < 3; ++i) {
        segment.batch({.magic = magic,
                       .codec = codec,
                       .records = {{secret + "-key", value, 1000, {}, {{secret, secret}}},
                                   {secret + "-two", std::nullopt, 1001}}});
    }
    return segment.log();
}

struct Scrubbed {
    QTemporaryDir temporary;
    std::string in = temporary.path().toStdString() + "/in";
    std::string out = temporary.path().toStdString() + "/out";

    Json of(const std::string& path) const
    {
        fs::remove_all(out);
        return test::runCli({"scrub", path, "--output", out, "--json"}).json();
    }
    Json ofLog(core::Bytes log) const
    {
        fs::create_directories(in + "/t-0");
        test::writeFile(in + kLog, log);
        return of(in);
    }
};

void collectPrivate(const core::PayloadValue& parent, std::set<std::string>& secrets)
{
    for (const core::PayloadValue& value : parent.of) {
        if (core::isPrivate(parent, value) && value.bytes.size() >= 16) {
            secrets.emplace(value.text());
        }
        collectPrivate(value, secrets);
    }
}

} // namespace

class TestScrub : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void keepsTheShapeInEveryFormat()
    {
        const Scrubbed scrubbed;
        for (std::int8_t magic = 0; magic <= 2; ++magic) {
            for (int codec = 0; codec < (magic == 2 ? 5 : 4); ++codec) {
                QCOMPARE(scrubbed.ofLog(secretLog(magic, static_cast<CodecId>(codec))).at("notPreserved").dump(), "[]");
                QVERIFY(mentions(everythingIn(scrubbed.in), "SECRET"));
                QVERIFY(!mentions(everythingIn(scrubbed.out), "SEC"));
                QCOMPARE(shapeOf(scrubbed.out + kLog), shapeOf(scrubbed.in + kLog));
            }
        }
    }

    /// Then no checksum or pseudonym can confirm a guess.
    void theCopyDoesNotDependOnTheContent()
    {
        const Scrubbed scrubbed;
        test::Sample sample(15);
        for (std::int8_t magic = 0; magic <= 2; ++magic) {
            for (std::size_t pos = 0; pos < 330; ++pos) {
                if (sample.skips()) {
                    continue;
                }
                std::set<test::ByteVector> copies;
                for (const char* secret : {"SECRET", "PUBLIC"}) {
                    test::ByteVector log = secretLog(magic, CodecId::None, secret);
                    log[pos] ^= pos % 2 == 0 ? std::byte{0x10} : std::byte{0xb7};
                    log.resize(log.size() - pos % 40);
                    QVERIFY(!scrubbed.ofLog(log).contains("error"));
                    copies.insert(test::readFile(scrubbed.out + kLog));
                    QCOMPARE(copies.begin()->size(), log.size());
                }
                QVERIFY2(copies.size() == 1, qPrintable(QString::number(pos)));
            }
        }
    }

    void removesDataThatWasWrittenIntoOtherFiles()
    {
        std::string foreign;
        for (int i = 0; i < 9; ++i) {
            foreign += "SECRET 4111111111111111\n4111111111111111\n" + std::string("S\0E\0C\0R\0E\0T\0", 12);
        }
        for (const std::size_t percent : {0U, 37U, 100U}) {
            const test::ScratchCopy copy(test::sourceDir() + "/resources/demo");
            fs::create_directory(copy.path + "/notes");
            for (const char* name :
                 {"notes/a.txt", "server.properties", ".lock", "orders-0/2024.log", "orders-0/7.log.deleted"}) {
                copy.write(name, "");
            }
            for (const auto& entry : fs::recursive_directory_iterator(copy.path)) {
                if (entry.is_regular_file()) {
                    std::string bytes = test::asText(test::readFile(entry.path()));
                    test::writeFile(entry.path(),
                                    test::ofText(bytes.replace(bytes.size() * percent / 100, foreign.size(), foreign)));
                }
            }
            const Scrubbed scrubbed;
            QVERIFY(scrubbed.of(copy.path).at("notPreserved").at(0)["kind"] == "corrupt-bytes");
            const std::string all = everythingIn(scrubbed.out);
            for (const std::string_view part : {std::string_view("SECR"), {"411111"}, {"S\0E\0C", 5}}) {
                QVERIFY2(!mentions(all, part),
                         QByteArray::fromStdString(all.substr(std::min(all.find(part) - 20, all.size()), 50))
                             .toPercentEncoding()
                             .constData());
            }
        }
    }

    void removesCredentialsAndClients()
    {
        std::set<std::string> secrets = {"alice", "127.0.0.1"};
        std::string copies;
        for (const auto& [name, dir] : {std::pair("4.4.0-metadata", "__cluster_metadata"),
                                        {"3.9.2-metadata", "__cluster_metadata"},
                                        {"4.4.0-metadata-dynamic", "__cluster_metadata"},
                                        {"4.4.0-groups", "__consumer_offsets"}}) {
            const std::string path = test::fixture(std::string("internal/") + name) + "/" + dir + "-0";
            const core::InternalDecoder decoder(dir);
            for (const auto& entry : fs::directory_iterator(path)) {
                decoded(entry.path(), [&](const core::BatchHeader&, const core::Record& record) {
                    collectPrivate(decoder.read(record.key, record.value)->value.value_or(core::PayloadMessage{}).root,
                                   secrets);
                });
            }
            const Scrubbed scrubbed;
            QCOMPARE(scrubbed.of(path).at("notPreserved").dump(), "[]");
            copies += everythingIn(scrubbed.out);
        }
        QVERIFY(secrets.size() > 6 && mentions(copies, "retention.ms"));
        for (const std::string& secret : secrets) {
            QVERIFY2(!mentions(copies, secret), secret.c_str());
        }
    }

    void findingsSurvive()
    {
        std::set<std::string> inputs;
        for (const auto& entry : fs::directory_iterator(test::fixture("recovery/cases-4.4.0") + "/4.4.0")) {
            inputs.insert(entry.path() / "before");
        }
        for (const char* group : {"partitions", "internal", "situations"}) {
            for (const std::string& name : test::fixtureNames(group)) {
                inputs.insert(test::fixture(name));
            }
        }
        test::Sample sample(30);
        const Scrubbed scrubbed;
        for (const std::string& input : inputs) {
            if (!mentions(input, "redpanda") && !sample.skips()) {
                QVERIFY2(scrubbed.of(input).at("changedFindings").empty(), input.c_str());
                QVERIFY2(findingsIn(scrubbed.out) == findingsIn(input), input.c_str());
            }
        }
    }

    void textInALogStaysText()
    {
        for (const std::string& text : {std::string("a SECRET"), "SECRET " + std::string(200, 'y')}) {
            const Scrubbed scrubbed;
            const std::string log = test::asText(secretLog(2, CodecId::None)) + text;
            QCOMPARE(scrubbed.ofLog(test::ofText(log)).at("changedFindings").dump(), "[]");
            QVERIFY(mentions(findingsIn(scrubbed.out), "log-garbage-after-good"));
            QVERIFY(!mentions(everythingIn(scrubbed.out), "SEC"));
        }
    }

    void saysWhatDidNotFitOrSurvive()
    {
        // The length 63 is encoded as a tilde, so these records compress better than any filler.
        const Scrubbed scrubbed;
        QVERIFY(scrubbed
                    .ofLog(test::encodeBatch({.codec = CodecId::Lz4,
                                              .records = {{std::string(1, 'k'),
                                                           std::string(63, '~'),
                                                           1,
                                                           {},
                                                           {{std::string(63, '~'), std::string(63, '~')}}},
                                                          {std::string(1, 'k'),
                                                           std::string(63, '~'),
                                                           1,
                                                           {},
                                                           {{std::string(63, '~'), std::string(63, '~')}}}}}))
                    .at("notPreserved")
                    .at(0)["kind"] == "value-sizes");
        QCOMPARE(shapeOf(scrubbed.out + kLog).back(), 0);
        fs::create_symlink("nowhere", scrubbed.in + "/t-0/00000000000000000000.index");
        const Json result = scrubbed.of(scrubbed.in);
        QVERIFY(result.contains("error") && !result["changedFindings"].empty());
    }

    void padsEveryCodecToEverySize()
    {
        const test::ByteVector plain = test::ofText("header" + std::string(900, 'x'));
        for (const CodecId codec : {CodecId::Gzip, CodecId::Snappy, CodecId::Lz4, CodecId::Zstd}) {
            for (std::size_t size = core::compress(codec, 2, plain).size(); size < 300; ++size) {
                const test::ByteVector packed = core::compressToSize(codec, 2, plain, size).value();
                test::ByteVector back;
                QCOMPARE(packed.size(), size);
                QCOMPARE(core::decompress(codec, 2, packed, 1000, back).state, core::Decompressed::State::Whole);
                QVERIFY(back == plain);
            }
        }
    }

    void pseudonymsStayDistinctBeyondTheTable()
    {
        // The test vector of the SipHash paper.
        QCOMPARE(
            core::sipHash({0x0706050403020100, 0x0f0e0d0c0b0a0908}, test::fromHex("000102030405060708090a0b0c0d0e")),
            0xa129ca6149be45e5);
        core::Pseudonyms pseudonyms(100);
        for (const std::size_t length : {12U, 8U, 1U}) {
            std::set<test::ByteVector> seen;
            for (int i = 0; i < 512; ++i) {
                test::ByteVector out(length);
                QVERIFY(pseudonyms.write(test::ByteVector(length, static_cast<std::byte>(i)), out));
                seen.insert(out);
            }
            QCOMPARE(seen.size(), 256U);
        }
    }

    void writesOnlyWhereAndWhatItMay()
    {
        const test::ScratchCopy copy(test::sourceDir() + "/resources/demo");
        for (const char* target : {"", "/new/", "/orders-0/new", "/.."}) {
            QCOMPARE(test::runCli({"scrub", copy.path + "/prices-0", "--output", copy.path + target}).exitCode, 4);
        }
        const Scrubbed scrubbed;
        scrubbed.of(copy.path + "/prices-0");
        QVERIFY(!mentions(everythingIn(scrubbed.out), "orders"));
        QVERIFY(scrubbed.of(test::dataDir() + "/partitions/epochs.tar.zst").at("records") > 0);

        std::stop_source stop;
        const core::RunContext context{stop.get_token(), [&](std::uint64_t, std::uint64_t) { stop.request_stop(); }};
        QCOMPARE(core::scrub(core::openPath(copy.path).value(), scrubbed.in, context).error().code,
                 core::Errc::Cancelled);
        QVERIFY(!fs::exists(scrubbed.in));

        QVERIFY(core::scrub(
            core::sortPaths({copy.path + "/prices-0", copy.path + "/__consumer_offsets-0"}, {.asOneInput = true}, {})
                .inputs.front()
                .opened,
            scrubbed.in, {}));
        QVERIFY(fs::exists(scrubbed.in + "/prices-0") && !fs::exists(scrubbed.in + "/orders-0"));
    }
};

QTEST_APPLESS_MAIN(TestScrub)
#include "tst_scrub.moc"
