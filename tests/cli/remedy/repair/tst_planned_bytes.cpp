// Files change while a command waits at its question. It then commits nothing.

#include <QTest>

#include <fcntl.h>
#include <filesystem>
#include <sys/mman.h>

#include "core/change/planned_content.h"
#include "core/io/disk_file.h"
#include "core/io/syscalls.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/change_bench.h"
#include "tests/support/damage.h"

namespace fs = std::filesystem;

namespace {

/// Only the first write to a mapped page sets the times of its file. A later one changes no stamp, like rot.
class RottingByte {
public:
    RottingByte(const std::string& path, std::size_t pos)
        : pos_(pos)
    {
        const core::OpenFile file(::open(path.c_str(), O_RDWR | O_CLOEXEC));
        bytes_ = ::mmap(nullptr, pos + 1, PROT_READ | PROT_WRITE, MAP_SHARED, file.fd(), 0);
        flip();
        flip();
    }
    RottingByte(const RottingByte&) = delete;
    RottingByte& operator=(const RottingByte&) = delete;
    ~RottingByte() { ::munmap(bytes_, pos_ + 1); }

    void flip() const
    {
        volatile unsigned char& byte = static_cast<unsigned char*>(bytes_)[pos_];
        byte = byte ^ 1U;
    }

private:
    std::size_t pos_;
    void* bytes_ = nullptr;
};

} // namespace

class TestPlannedBytes : public QObject {
    Q_OBJECT

private:
    static constexpr std::size_t kInARecord = 50'000;

    test::ChangeBench bench_;
    const std::string other_ = bench_.root + "-other";
    const std::string replica_ = other_ + "/orders-0";
    const std::string segment_ = bench_.dir + "/00000000000000000040.log";
    const std::string source_ = replica_ + "/00000000000000000040.log";

    void isRefusedAfter(std::vector<std::string> args, const std::function<void()>& meanwhile) const
    {
        std::string said;
        std::optional<test::Tree> confirmed;
        app::CliStreams streams;
        streams.out = [](std::string_view) { return 0; };
        streams.err = [&said](std::string_view text) { said += text; };
        streams.changing = [](bool) {};
        streams.errIsTerminal = streams.inIsTerminal = true;
        streams.readLine = [&] {
            meanwhile();
            confirmed = bench_.tree();
            return std::optional<std::string>("y");
        };
        args.insert(args.end(), {"--backup", bench_.backups});
        const int exitCode = app::runCli(args, streams);
        QVERIFY2(confirmed && exitCode == 4, said.c_str());
        QCOMPARE(test::differences(*confirmed, bench_.tree()), std::string());
    }

    std::vector<std::string> giveUp() const { return {"repair", bench_.dir, "--accept-loss"}; }
    std::vector<std::string> restore() const { return {"repair", bench_.dir, "--replica", replica_}; }

    void zeroAPage() const
    {
        test::ByteVector bytes = test::readFile(segment_);
        test::zeroRange(bytes, 8192, 4096);
        test::writeFile(segment_, bytes);
    }

private Q_SLOTS:
    /// The segments are large enough to be mapped.
    void init()
    {
        test::PartitionBuilder builder;
        for (int segment = 0; segment < 3; ++segment) {
            test::SegmentBuilder& log = builder.segment();
            for (int batch = 0; batch < 20; ++batch) {
                log.records(2, 2500);
            }
        }
        for (const std::string& logDir : {bench_.root, other_}) {
            fs::remove_all(logDir);
            test::writeFiles(logDir, builder.files());
        }
        fs::remove_all(bench_.backups);
    }

    void aSegmentIsRestoredWithItsTime()
    {
        zeroAPage();
        isRefusedAfter(giveUp(), [this] {
            const auto time = fs::last_write_time(segment_);
            test::writeFile(segment_, test::readFile(source_));
            fs::last_write_time(segment_, time);
        });
    }

    void aMissingSegmentIsPutBack()
    {
        fs::remove(segment_);
        isRefusedAfter(giveUp(), [this] { fs::copy_file(source_, segment_); });
    }

    void whatIsDiscardedChangesWithoutATrace()
    {
        zeroAPage();
        const RottingByte byte(segment_, 9000);
        isRefusedAfter(giveUp(), [&] { byte.flip(); });
    }

    void theReplicaIsTruncated()
    {
        fs::remove(segment_);
        isRefusedAfter(restore(), [this] { fs::resize_file(source_, 10'000); });
    }

    void theReplicaRots()
    {
        fs::remove(segment_);
        const RottingByte byte(source_, kInARecord);
        isRefusedAfter(restore(), [&] { byte.flip(); });
    }

    void aCopyIsTruncatedBeforeItIsPlaced()
    {
        const std::string copy = bench_.root + "-copy";
        QCOMPARE(test::runCli({"rebuild", bench_.dir, "--output", copy, "--yes"}).exitCode, 0);
        isRefusedAfter({"place", copy, bench_.dir}, [&] { fs::resize_file(copy + "/00000000000000000040.log", 0); });
    }

    void damageBeforeTheFingerprintIsNotTakenForThePlan()
    {
        core::PlanStep step{.file = "00000000000000000040.log", .content = core::openDiskFile(source_).value()};
        step.copiedFrom = replica_;
        QVERIFY(core::fingerprintOfWritten(step, {}).value() == core::fingerprintOfFile(source_).value());
        RottingByte(source_, kInARecord).flip();
        QVERIFY(!core::fingerprintOfWritten(step, {}));

        // A lost page reads as zeros, which no CRC shows in other files.
        step.copiedFrom.clear();
        fs::resize_file(source_, 10'000);
        QVERIFY(!core::fingerprintOfWritten(step, {}));
    }
};

QTEST_GUILESS_MAIN(TestPlannedBytes)
#include "tst_planned_bytes.moc"
