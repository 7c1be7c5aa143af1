// A copy that was altered, left unfinished or compressed on its way says nothing new about the broker. The copies are
// made from the demo, whose one problem is a corrupt index in segment 1700.

#include <QTest>

#include <filesystem>

#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/archives.h"
#include "tests/support/paths.h"

namespace fs = std::filesystem;

class TestAlteredCopies : public QObject {
    Q_OBJECT

    static constexpr const char* kSegment = "orders-0/00000000000000001178.log"; // 34,483 bytes
    static constexpr const char* kOfDemo = "idx-positions-not-increasing ";

    std::unique_ptr<test::ScratchCopy> demo_;

    std::string inDemo(const std::string& name) const { return demo_->path + "/" + name; }
    std::string bytesOf(const std::string& name) const { return test::asText(test::readFile(inDemo(name))); }

    std::string saved(const std::string& name, const test::ByteVector& bytes) const
    {
        const fs::path path = fs::path(demo_->temporary.path().toStdString()) / name;
        fs::create_directories(path.parent_path());
        test::writeFile(path, bytes);
        return path;
    }

    static std::string replaced(const std::string& bytes, const std::string& before, const std::string& after)
    {
        return QByteArray::fromStdString(bytes)
            .replace(QByteArray::fromStdString(before), QByteArray::fromStdString(after))
            .toStdString();
    }

    static std::string problemsOf(const std::string& path)
    {
        std::string ids;
        const test::Json answer = test::runCli({"check", path, "--json"}).json();
        for (const test::Json& finding : answer.value("findings", test::Json::array())) {
            ids += finding["severity"] == "info" ? "" : finding["id"].get<std::string>() + " ";
        }
        return ids;
    }

    /// Returns the answer unless it has `words`, blames no crash and accepts no loss.
    static std::string unlessCopyIsBlamed(const std::string& path, const std::string& words)
    {
        const test::CliRun run = test::runCli({"check", path});
        const std::string all = run.out + run.err;
        const bool blamesBroker = test::mentions(all, "--accept-loss") || test::mentions(all, "DATA LOSS") ||
                                  test::mentions(all, "power failure");
        return test::mentions(all, words) && !blamesBroker && run.exitCode != 0 ? "" : all;
    }

    void leaveUnfinished(const std::string& temporaryName) const
    {
        demo_->write("orders-0/" + temporaryName, bytesOf(kSegment).substr(0, 9'000));
        fs::remove(inDemo(kSegment));
    }

    static test::ByteVector compressed(const std::string& bytes, const std::string& filter)
    {
        return test::packed({{.path = "file", .bytes = test::ofText(bytes)}}, "raw", filter);
    }

private Q_SLOTS:
    void init() { demo_ = std::make_unique<test::ScratchCopy>(test::sourceDir() + "/resources/demo"); }

    void anUnfinishedTransferIsToBeRepeated()
    {
        for (const char* const name : {"00000000000000001178.log.filepart", "00000000000000001178.log.part",
                                       "00000000000000001178.log.3fa9c1d2.partial",
                                       "00000000000000001178.log.crdownload", ".00000000000000001178.log.Xq3z9K"}) {
            init();
            leaveUnfinished(name);
            QCOMPARE(unlessCopyIsBlamed(demo_->path, "The copy is unfinished"), "");
            QCOMPARE(unlessCopyIsBlamed(inDemo("orders-0"), "The copy is unfinished"), "");
            QVERIFY(demo_->change("repair", {"--accept-loss"}).exitCode > 1);
            QVERIFY(!fs::exists(inDemo(kSegment)));
        }
    }

    void whatTheTransferHasNotReachedIsNotLost()
    {
        leaveUnfinished(".00000000000000001178.log.Xq3z9K");
        fs::remove(inDemo("orders-0/00000000000000002793.log"));
        fs::remove_all(inDemo("prices-0"));
        QCOMPARE(unlessCopyIsBlamed(demo_->path, "The copy is unfinished"), "");
    }

    void norIfItHasStoppedInAProducerSnapshot()
    {
        const std::string snapshot = "00000000000000001178.snapshot";
        const std::vector<fs::path> files(fs::directory_iterator(inDemo("orders-0")), {});
        for (const fs::path& file : files) {
            if (file.filename() >= snapshot) {
                fs::remove(file);
            }
        }
        demo_->write("orders-0/" + snapshot + ".filepart", "x");
        QCOMPARE(unlessCopyIsBlamed(demo_->path, "The copy is unfinished"), "");
    }

    void anUnfinishedDownloadOnItsOwn()
    {
        const test::ByteVector part = test::ofText(bytesOf(kSegment).substr(0, 9'000));
        const std::string file = saved("Downloads/00000000000000001178.log.crdownload", part);
        QCOMPARE(unlessCopyIsBlamed(file, "The copy is unfinished"), "");
        QCOMPARE(unlessCopyIsBlamed(fs::path(file).parent_path(), "The copy is unfinished"), "");
    }

    void anUnfinishedArchiveInAFolderIsNamed()
    {
        const auto archiveOf = [this](const std::string& name) {
            return test::packed({{.path = name, .bytes = test::readFile(inDemo(name))}}, "pax", "gzip");
        };
        test::ByteVector part = archiveOf(kSegment);
        part.resize(part.size() / 2);
        saved("ticket/b.tgz.crdownload", part);
        const std::string whole = saved("ticket/a.tgz", archiveOf("prices-0/00000000000000000055.log"));
        QCOMPARE(unlessCopyIsBlamed(fs::path(whole).parent_path(), "b.tgz.crdownload"), "");
    }

    void theLeftoverOfARepeatedTransferIsHarmless()
    {
        demo_->write(std::string(kSegment) + ".filepart", bytesOf(kSegment).substr(0, 9'000));
        const std::string folder = fs::path(kSegment).parent_path().string() + "/";
        demo_->write(folder + ".00000000000000001178.index.Xq3z9K", std::string(65'536, '\0')); // not yet trimmed
        demo_->write(folder + ".00000000000000001179.snapshot.Xq3z9K", "x");                    // since deleted
        QCOMPARE(problemsOf(demo_->path), kOfDemo);
        QVERIFY(test::runCli({"check", demo_->path, "--json"}).json()["verdict"]["complete"] == true);
    }

    void aSegmentThatWasTreatedAsTextIsToBeFetchedAgain_data()
    {
        QTest::addColumn<QByteArray>("altered");
        init();
        const std::string log = bytesOf(kSegment);
        const auto row = [](const char* name, const std::string& bytes) {
            QTest::newRow(name) << QByteArray::fromStdString(bytes);
        };
        const std::string zero(1, '\0');
        const std::string spaces = replaced(log, zero, " ");
        std::string ascii = log;
        std::ranges::replace_if(
            ascii, [](unsigned char byte) { return byte > 0x7f; }, '?');

        row("zeros to spaces", spaces);
        row("spaces, a mark and CRLF", "\xef\xbb\xbf" + replaced(spaces, "\n", "\r\n"));
        row("spaces and replacement characters", QString::fromUtf8(spaces.data(), std::ssize(spaces)).toStdString());
        row("zeros removed", replaced(log, zero, ""));
        row("Latin-1 to UTF-8", QString::fromLatin1(log.data(), std::ssize(log)).toStdString());
        row("question marks", ascii);
        row("a mark", "\xef\xbb\xbf" + log);
        row("CRLF to LF", replaced(log, "\r\n", "\n"));
        row("unix2dos", replaced(replaced(log, "\r\n", "\n"), "\n", "\r\n"));
        row("CR to LF", replaced(log, "\r", "\n"));
        row("LF to CR", replaced(log, "\n", "\r"));
        row("CR removed", replaced(log, "\r", ""));
    }

    void aSegmentThatWasTreatedAsTextIsToBeFetchedAgain()
    {
        QFETCH(QByteArray, altered);
        demo_->write(kSegment, altered.toStdString());
        QCOMPARE(unlessCopyIsBlamed(demo_->path, "altered in transit"), "");
        QVERIFY(demo_->change("repair", {"--accept-loss"}).exitCode > 1);
        QVERIFY(bytesOf(kSegment) == altered.toStdString());
    }

    void oneCorruptByteIsNoConversion()
    {
        // The bytes that a conversion changes, in a file that keeps its other ones.
        const std::string log = bytesOf(kSegment);
        for (const auto& [before, after] : {std::pair('\0', ' '), std::pair('\n', '\r'), std::pair('\r', '\n')}) {
            std::string corrupt = log;
            corrupt.at(log.find(before, 30)) = after;
            demo_->write(kSegment, corrupt);
            QVERIFY(!test::mentions(test::runCli({"check", demo_->path, "--json"}).out, "altered in transit"));
        }
    }

    void aCompressedSegmentMayBeginWithZeros()
    {
        const std::string log = bytesOf(kSegment).replace(0, 4'096, 4'096, '\0');
        const std::string expected = problemsOf(saved("plain/00000000000000001178.log", test::ofText(log)));
        QVERIFY(!expected.empty());
        for (const auto& [filter, ending] :
             {std::pair("gzip", "gz"), std::pair("zstd", "zst"), std::pair("xz", "xz")}) {
            const std::string file =
                saved(std::string(filter) + "/00000000000000001178.log." + ending, compressed(log, filter));
            QCOMPARE(problemsOf(file), expected);
            QCOMPARE(problemsOf(fs::path(file).parent_path()), expected);
        }
    }

    void aCompressedIndexMayBeEmpty()
    {
        const std::string log = bytesOf("prices-0/00000000000000000055.log");
        for (const auto& [filter, ending] :
             {std::pair("gzip", "gz"), std::pair("zstd", "zst"), std::pair("xz", "xz")}) {
            const std::string base = std::string(filter) + "/00000000000000000055";
            saved(base + ".log." + ending, compressed(log, filter));
            const std::string index = saved(base + ".index." + ending, compressed("", filter));
            for (const std::string& path : {index, fs::path(index).parent_path().string()}) {
                const test::CliRun run = test::runCli({"check", path});
                QVERIFY2(run.exitCode == 0, (path + run.out + run.err).c_str());
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestAlteredCopies)
#include "tst_altered_copies.moc"
