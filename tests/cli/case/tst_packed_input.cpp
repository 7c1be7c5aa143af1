// Files as archivers, logrotate and editors leave them give the result of their clean form, or name the cause.

#include <QTest>

#include <filesystem>
#include <unistd.h>

#include "core/format/codec/codec.h"
#include "core/io/saved_text.h"
#include "core/io/syscalls.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/paths.h"

class TestPackedInput : public QObject {
    Q_OBJECT

    std::unique_ptr<test::ScratchCopy> demo_;

    std::vector<test::ArchiveMember> members(const std::string& prefix) const
    {
        test::FileMap files;
        for (const auto& entry : std::filesystem::recursive_directory_iterator(demo_->path)) {
            if (entry.is_regular_file()) {
                files[entry.path().lexically_relative(demo_->path)] = test::readFile(entry.path());
            }
        }
        return test::membersOf(files, prefix);
    }

    std::string saved(const std::string& name, const test::ByteVector& bytes) const
    {
        std::string path = demo_->temporary.path().toStdString() + "/" + name;
        test::writeFile(path, bytes);
        return path;
    }

    static std::string problemsOf(const std::string& path)
    {
        const test::CliRun run = test::runCli({"check", path, "--json"});
        const test::Json document = run.json();
        std::string all = std::to_string(run.exitCode);
        for (const test::Json& finding : document.at("findings")) {
            all += finding["severity"] == "info" ? "" : " " + finding["id"].get<std::string>();
        }
        return all;
    }

    static std::string utf16(const std::string& text)
    {
        std::string wide;
        for (const char c : text) {
            wide += {c, '\0'};
        }
        return wide;
    }

    static std::vector<test::ByteVector> savedForms(const std::string& text)
    {
        const std::vector<test::ArchiveMember> alone = {{.path = "file", .bytes = test::ofText(text)}};
        const test::ByteVector wide = test::ofText("\xff\xfe" + utf16(text));
        const test::ByteVector gzipped = core::compress(core::CodecId::Gzip, 2, wide);
        return {test::ofText("\xef\xbb\xbf" + text), wide,
                test::ofText(utf16(text)),           gzipped,
                test::packed(alone, "zip"),          test::packed(alone, "pax", "zstd")};
    }

    static std::string said(const std::string& path)
    {
        const test::CliRun run = test::runCli({"check", path, "--verbose"});
        return run.out + run.err;
    }

    static constexpr const char* kOfDemo = "1 idx-positions-not-increasing";

private Q_SLOTS:
    void init() { demo_ = std::make_unique<test::ScratchCopy>(test::sourceDir() + "/resources/demo"); }

    void onePackedSegmentMissesNoFiles()
    {
        const std::string name = "00000000000000000554.log";
        const test::ByteVector log = test::readFile(demo_->path + "/orders-0/" + name);
        QCOMPARE(problemsOf(saved(name + ".gz", core::compress(core::CodecId::Gzip, 2, log))), "0");
        for (const std::string& path : {name, "orders-0/" + name}) {
            QCOMPARE(problemsOf(saved("a.zip", test::packed({{.path = path, .bytes = log}}, "zip"))), "0");
        }
        const test::ByteVector cut(log.begin(), log.end() - 1);
        QVERIFY(problemsOf(saved(name + ".gz", core::compress(core::CodecId::Gzip, 2, cut))).starts_with("1 log-"));
    }

    void compressedSegmentsAreNamed()
    {
        const std::string dir = demo_->path + "/prices-0/";
        demo_->write("prices-0/00000000000000000055.log.gz", "kept beside its segment");
        QCOMPARE(problemsOf(dir), "0");
        for (const char* const base : {"110", "000", "055", "165", "220", "275"}) {
            const std::string log = dir + "00000000000000000" + base + ".log";
            test::writeFile(log + ".gz", core::compress(core::CodecId::Gzip, 2, test::readFile(log)));
            std::filesystem::remove(log);
            const test::CliRun run = test::runCli({"check", dir});
            QVERIFY2(run.exitCode == 1 && test::mentions(run.out, ".log.gz"), run.out.c_str());
            QVERIFY2(test::mentions(run.out, "gunzip") && !test::mentions(run.out, "backup"), run.out.c_str());
        }
        QVERIFY(test::mentions(test::runCli({"records", dir}).err, "00000000000000000000.log.gz"));
    }

    void attributesFromMacOsAreSkipped()
    {
        std::vector<test::ArchiveMember> all = members("d/");
        for (std::size_t i = all.size(); i-- > 0;) {
            std::string path = all[i].path;
            all.push_back({.path = path.insert(path.rfind('/') + 1, "._"), .bytes = test::fromHex("00051607")});
        }
        const std::string archive = saved("mac.tar", test::packed(all, "pax"));
        QCOMPARE(problemsOf(archive), kOfDemo);
        QVERIFY(test::mentions(said(archive), "macOS"));
    }

    void backslashesSeparateInAnyEncoding()
    {
        std::vector<test::ArchiveMember> all = members("QQQQ/");
        all.push_back({.path = "QQQQ/orders-0/"});
        for (test::ArchiveMember& member : all) {
            std::ranges::replace(member.path, '/', '|');
        }
        std::string zip = test::asText(test::packed(all, "zip"));
        for (std::size_t at = zip.find("QQQQ|"); at != std::string::npos; at = zip.find("QQQQ|", at)) {
            zip.replace(at, 4, "\xc8\xd5\xd6\xbe");
            const std::size_t length = zip.find_first_not_of("|.-_0123456789abcdefghijklmnopqrstuvwxyz", at + 4) - at;
            std::ranges::replace(std::span(zip).subspan(at, length), '|', '\\');
        }
        QCOMPARE(problemsOf(saved("windows.zip", test::ofText(zip))), kOfDemo);
    }

    void zstdWithSkippableFramesOrALongWindow()
    {
        const std::string tar = test::asText(test::packed(members("d/"), "ustar"));
        // A frame with a window of 2^bits bytes and raw blocks (RFC 8878, 3.1.1).
        const auto frame = [](std::string_view bytes, int bits) {
            std::string out = std::string("\x28\xb5\x2f\xfd\0", 5) + static_cast<char>((bits - 10) << 3);
            for (std::size_t at = 0; at < bytes.size(); at += 512) {
                out += std::string{at + 512 == bytes.size() ? '\1' : '\0', '\x10', '\0'}.append(bytes.substr(at, 512));
            }
            return out;
        };
        const std::string skippable("\x50\x2a\x4d\x18\4\0\0\0size", 12);
        const std::string parallel =
            skippable + frame(tar.substr(0, 5120), 20) + skippable + frame(tar.substr(5120), 20);
        QCOMPARE(problemsOf(saved("p.tar.zst", test::ofText(parallel))), kOfDemo);
        QCOMPARE(problemsOf(saved("long.tar.zst", test::ofText(frame(tar, 30)))), kOfDemo);
    }

    void splitAndTruncatedArchivesAreNamed()
    {
        const std::string zip = test::asText(test::packed(members("d/"), "zip"));
        const std::string head = zip.substr(0, zip.size() / 2);
        std::string last = zip.substr(head.size());
        last[last.rfind("PK\5\6") + 4] = 1; // the number of this disk
        for (const auto& [name, bytes] : {std::pair("a.zip.001", head),
                                          {"a.zip.002", last},
                                          {"a.tgz.ab", last},
                                          {"a.z01", "PK\7\10" + head},
                                          {"a.zip", last}}) {
            QVERIFY2(test::mentions(said(saved(name, test::ofText(bytes))), "split archive"), name);
        }
        QCOMPARE(problemsOf(saved("whole.zip.001", test::ofText(zip))), kOfDemo);
        const std::string cut = zip.substr(0, zip.find("orders-0/00000000000000000554.log") + 2000);
        QVERIFY(test::mentions(said(saved("cut.zip", test::ofText(cut))), "ends in the middle of"));
    }

    void whatEditorsDoToTextFilesIsNamed()
    {
        for (const std::string file : {"replication-offset-checkpoint", "orders-0/leader-epoch-checkpoint"}) {
            const std::string text = test::asText(test::readFile(demo_->path + "/" + file));
            for (const auto& [edited, cause] : {std::pair("\xef\xbb\xbf" + text, "begins with a byte order mark"),
                                                {"\xff\xfe" + utf16(text), "UTF-16"},
                                                {utf16(text), "UTF-16"},
                                                {"0 " + text.substr(1), "space or tab before or after it."}}) {
                demo_->write(file, edited);
                QVERIFY2(test::mentions(said(demo_->path), cause), cause);
            }
            demo_->write(file, text);
        }
        demo_->write("meta.properties",
                     "\xff\xfe" + utf16(test::asText(test::readFile(demo_->path + "/meta.properties"))));
        QVERIFY(test::mentions(said(demo_->path), "UTF-16"));
    }

    void settingsAreReadHoweverTheyWereSaved()
    {
        const auto retention = [&](const std::string& file) {
            return test::runCli({"retention", demo_->path + "/orders-0", "--config-file", file});
        };
        const std::string settings = "log.retention.bytes=5000\n";
        const test::CliRun plain = retention(saved("plain", test::ofText(settings)));
        QVERIFY(plain.out != test::runCli({"retention", demo_->path + "/orders-0"}).out);
        for (const test::ByteVector& bytes : savedForms(settings)) {
            QCOMPARE(retention(saved("settings", bytes)).out, plain.out);
        }
        std::array<int, 2> ends = {};
        QCOMPARE(::pipe(ends.data()), 0);
        const core::OpenFile reading(ends[0]);
        QCOMPARE(::write(core::OpenFile(ends[1]).fd(), settings.data(), settings.size()), std::ssize(settings));
        QCOMPARE(retention("/dev/fd/" + std::to_string(reading.fd())).out, plain.out);
        QVERIFY(test::mentions(retention(saved("all.zip", test::packed(members(""), "zip"))).err, "an archive of"));
        QVERIFY(test::mentions(retention(demo_->path + "/orders-0/00000000000000000000.log").err, "binary data"));
    }

    void utf16KeepsEveryCharacter()
    {
        const auto text = core::openSavedText(saved("wide", test::fromHex("feff004100e96bb5d83dde00d800")));
        QCOMPARE(std::string(core::textOf(text.value().bytes())), "A\u00e9\u6bb5\U0001F600\uFFFD");
    }

    void resultsAreReadHoweverTheyWereSaved()
    {
        const auto merged = [&](const test::ByteVector& bytes) {
            return test::runCli({"report", "--from", saved("host.jsonl", bytes)}).out;
        };
        const std::string result = test::runCli({"check", demo_->path, "--jsonl"}).out;
        const std::string plain = merged(test::ofText(result));
        QVERIFY(test::mentions(plain, "orders-0"));
        for (const test::ByteVector& bytes : savedForms(result)) {
            QCOMPARE(merged(bytes), plain);
        }
        const std::string before = "Defaulted container \"kafka\" out of: kafka, init\n";
        const std::string after = "command terminated with exit code 1\n";
        const std::string header = result.substr(0, result.find('\n') + 1);
        QCOMPARE(merged(test::ofText(before + header + "seglens: a note\n" + result.substr(header.size()) + after)),
                 plain);
        QVERIFY(test::mentions(merged(test::ofText(before + header + after)), "truncated"));
        QVERIFY(test::mentions(merged(test::ofText(test::runCli({"check", demo_->path, "--json"}).out)),
                               "with --jsonl instead"));
    }
};

QTEST_APPLESS_MAIN(TestPackedInput)
#include "tst_packed_input.moc"
