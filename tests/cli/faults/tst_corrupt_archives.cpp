// A corrupt archive of healthy data is an error. It is neither healthy nor a problem of the data.

#include <QTemporaryDir>
#include <QtTest>

#include <fmt/format.h>

#include "core/format/codec/codec.h"
#include "core/io/archive_reader.h"
#include "tests/cli/cli_run.h"
#include "tests/support/archives.h"
#include "tests/support/bytes.h"

class TestCorruptArchives : public QObject {
    Q_OBJECT

    test::CliRun run(const char* command, core::Bytes archive) const
    {
        const std::string path = dir_.path().toStdString() + "/case.tar";
        test::writeFile(path, archive);
        return test::runCli({command, "--json", path});
    }

    void expectRejected(core::Bytes archive, const std::string& what) const
    {
        const test::CliRun checked = run("check", archive);
        const std::string shown = what + ' ' + checked.err + checked.out;
        QVERIFY2(checked.exitCode == 3 && checked.err.find("case.tar") != std::string::npos, shown.c_str());
        QVERIFY2(checked.json()["findings"].empty() && checked.json()["verdict"].is_null(), shown.c_str());
        QVERIFY2(!run("preview", archive).json().contains("outcome"), shown.c_str());
    }

    static std::string findingsOf(const test::CliRun& checked)
    {
        std::string lines;
        for (const test::Json& finding : checked.json().value("findings", test::Json())) {
            lines += fmt::format("{} {}\n", finding.value("id", ""), finding.value("dir", ""));
        }
        return lines;
    }

    test::ByteVector tar() const { return test::packed(test::membersOf(files_), "ustar"); }

    QTemporaryDir dir_;
    test::FileMap files_;

private Q_SLOTS:
    void init()
    {
        test::PartitionBuilder partition;
        partition.segment().records(20, 100).records(20, 100);
        partition.segment().records(300, 100);
        files_ = partition.files();
    }

    void everyFormat()
    {
        const std::vector<std::pair<std::string, std::string>> formats = {
            {"ustar", ""},    {"ustar", "gzip"}, {"ustar", "zstd"}, {"ustar", "xz"}, {"ustar", "bzip2"},
            {"ustar", "lz4"}, {"zip", ""},       {"zip0", ""},      {"7zip", ""}};
        for (const auto& [format, filter] : formats) {
            const test::ByteVector whole = test::packed(test::membersOf(files_), format, filter);
            QCOMPARE(run("check", whole).exitCode, 0);
            const bool plainTar = format == "ustar" && filter.empty();
            for (const std::size_t size : {std::size_t{20}, whole.size() / 2,
                                           whole.size() - (plainTar                    ? 1024
                                                           : format.starts_with("zip") ? 30
                                                                                       : 2)}) {
                expectRejected(core::Bytes(whole).first(size),
                               fmt::format("{} {} truncated to {}", format, filter, size));
            }
            std::vector<std::size_t> positions = {1};
            if (!plainTar && filter != "zstd") { // as written here, these have no checksum of the data
                positions.push_back(whole.size() * 2 / 5);
                if (!format.starts_with("zip")) {
                    positions.push_back(whole.size() - (filter == "gzip" ? 6 : 3));
                }
            }
            for (const std::size_t pos : positions) {
                test::ByteVector flipped = whole;
                flipped[pos] ^= std::byte{4};
                expectRejected(flipped, fmt::format("{} {} flipped at {}", format, filter, pos));
            }
        }
    }

    void aWrongZstdChecksumAfterTheEndOfTheTar()
    {
        test::ByteVector padded = tar();
        padded.resize(500'000);
        test::ByteVector archive = core::compress(core::CodecId::Zstd, 2, padded);
        archive.resize(archive.size() + 4);
        archive[4] |= std::byte{4}; // announces a checksum
        expectRejected(archive, "zstd");
    }

    void zerosInATar()
    {
        test::ByteVector archive = tar();
        const std::size_t header = test::asText(archive).find("orders-0/leader-epoch-checkpoint");
        std::fill_n(&archive[header], 1024, std::byte{0});
        expectRejected(archive, "zeroed header");
        archive.resize(header - 5000);
        archive.resize(5'000'000);
        expectRejected(archive, "preallocated download");
        archive.resize(5'120'000);
        expectRejected(archive, "preallocated download of whole records");
    }

    void aLargeBlockingFactor()
    {
        test::ByteVector archive = tar();
        archive.resize(std::size_t{10'000} * 512);
        QCOMPARE(run("check", archive).exitCode, 0);
        files_["zeros"].resize(2000);
        archive = tar();
        archive.resize(std::size_t{16'384} * 512);
        QCOMPARE(run("check", archive).exitCode, 0);
        archive.back() = std::byte{1};
        expectRejected(archive, "data after the padding");
    }

    void theOtherMembersOfAZipAreChecked()
    {
        for (const char* const topic : {"apples", "zebras"}) {
            test::PartitionBuilder other(topic);
            other.segment().records(20, 100);
            other.segment().records(20, 100);
            files_.merge(other.files());
            files_.at(other.path(0, ".log"))[100] ^= std::byte{1};
            files_.erase(other.path(0, ".index"));
        }
        const std::string member = "orders-0/00000000000000000040.log";
        for (const char* const format : {"zip", "zip0"}) {
            const test::ByteVector whole = test::packed(test::membersOf(files_), format);
            const std::size_t name = test::asText(whole).find(member);
            const std::size_t data = name + member.size() + std::to_integer<std::size_t>(whole[name - 2]);
            const std::size_t centralEntry = test::asText(whole).rfind(member) - 46;
            for (const std::size_t pos : {data, data + 300, name - 30, name + 10, centralEntry}) {
                test::ByteVector archive = whole;
                std::fill_n(&archive[pos], 4, std::byte{0xff});
                const test::CliRun checked = run("check", archive);
                const std::string shown = fmt::format("{} {} {}{}", format, pos, checked.err, findingsOf(checked));
                QVERIFY2(checked.exitCode == 3 && findingsOf(checked).find("orders") == std::string::npos,
                         shown.c_str());
                for (const char* const found : {"batch-crc-mismatch apples-0", "batch-crc-mismatch zebras-0"}) {
                    QVERIFY2(shown.find(found) != std::string::npos, shown.c_str());
                }
                QVERIFY(checked.json()["verdict"]["complete"] == false);
                QVERIFY(checked.out.find("by this user") == std::string::npos);
                // With a corrupt header, any file that seems to be missing may be the lost member.
                QCOMPARE(shown.find("idx-missing zebras-0") != std::string::npos, pos == data || pos == data + 300);
            }
        }
    }

    void aCorruptInnerArchiveDoesNotHideTheOthers()
    {
        files_.at("orders-0/00000000000000000000.log")[100] ^= std::byte{1};
        const test::ByteVector intact = test::packed(test::membersOf(files_), "ustar", "gzip");
        test::ByteVector corrupt = intact;
        corrupt[corrupt.size() - 6] ^= std::byte{1};
        const test::CliRun checked =
            run("check", test::packed(test::membersOf({{"a.tgz", corrupt}, {"b.tgz", intact}}), "zip"));
        QCOMPARE(checked.exitCode, 3);
        QCOMPARE(findingsOf(checked).c_str(), "batch-crc-mismatch b.tgz/orders-0\n");
    }

    void gzipMembersAndPadding()
    {
        const test::ByteVector whole = tar();
        const std::size_t half = test::asText(whole).find("orders-0/leader-epoch-checkpoint");
        test::ByteVector archive = core::compress(core::CodecId::Gzip, 2, core::Bytes(whole).first(half));
        expectRejected(archive, "tar was interrupted, gzip was not");
        std::ranges::copy(core::compress(core::CodecId::Gzip, 2, core::Bytes(whole).subspan(half)),
                          std::back_inserter(archive));
        archive.resize(archive.size() + 100);
        QCOMPARE(run("check", archive).exitCode, 0);
    }

    void corruptionBeforeTheTruncationIsStillFound()
    {
        files_.at("orders-0/00000000000000000000.log")[100] ^= std::byte{1};
        const test::ByteVector whole = tar();
        const test::Json json = run("check", core::Bytes(whole).first(whole.size() / 2)).json();
        QCOMPARE(json["findings"].size(), std::size_t{1});
        QVERIFY(json["findings"][0]["id"] == "batch-crc-mismatch" && json["verdict"]["complete"] == false);
    }

    void innerArchivesShareTheLimit()
    {
        const test::ByteVector inner =
            test::packed(test::membersOf({{"a", test::ByteVector(60'000, std::byte{1})}}), "zip");
        const auto outer =
            core::FileContent::ofMemory(test::packed(test::membersOf({{"1", inner}, {"2", inner}}), "zip"));
        auto tree = core::readArchive(outer, "bomb", {}, {.ratio = 10, .ratioFrom = 100'000});
        const auto opened = core::openInnerArchives(tree.value(), {});
        QVERIFY(!opened && opened.error().code == core::Errc::Unsupported);
    }
};

QTEST_GUILESS_MAIN(TestCorruptArchives)
#include "tst_corrupt_archives.moc"
