// The program on a failing or full disk, and under limits on memory, CPU time and file descriptors.

#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

#include <filesystem>
#include <fmt/format.h>

#include "core/format/codec/codec.h"
#include "tests/support/archives.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"
#include "tests/support/paths.h"

namespace {

struct Outcome {
    int exitCode = -1;
    std::string text = {}; // both streams
    bool has(const std::string& part) const { return text.find(part) != std::string::npos; }
};

const std::string kFirstSegment = "orders-0/00000000000000000000";

/// A small stream that decompresses to more than the limit.
test::ByteVector bombOf(core::CodecId codec)
{
    const test::ByteVector unit = core::compress(codec, 2, test::ByteVector(std::size_t{1} << 20));
    const bool oneFrame = codec == core::CodecId::Lz4; // Kafka reads no second one, so its blocks are repeated
    const auto from = unit.begin() + (oneFrame ? 7 : 0);
    const auto to = unit.end() - (oneFrame ? 4 : 0);
    test::ByteVector bomb(unit.begin(), from);
    for (int i = 0; i < 1025; ++i) {
        bomb.insert(bomb.end(), from, to);
    }
    bomb.insert(bomb.end(), to, unit.end());
    return bomb;
}

} // namespace

class TestFaults : public QObject {
    Q_OBJECT

    /// Runs in the scratch directory. `before` is shell text up to the program's name.
    Outcome run(const std::string& before, const std::string& arguments) const
    {
        QProcess shell;
        shell.setWorkingDirectory(dir_.path());
        shell.setProcessChannelMode(QProcess::MergedChannels);
        const std::string script = fmt::format("{} '{}/bin/seglens' {}", before, test::buildDir(), arguments);
        shell.start(QStringLiteral("bash"), {QStringLiteral("-c"), QString::fromStdString(script)});
        shell.waitForFinished(-1);
        return {shell.exitStatus() == QProcess::NormalExit ? shell.exitCode() : -1,
                script + '\n' + shell.readAll().toStdString()};
    }

    static std::string fault(const std::string& kind, const std::string& path)
    {
        return fmt::format("LD_PRELOAD={}/tests/libio_faults.so SEGLENS_FAULT={} SEGLENS_FAULT_PATH={}",
                           test::buildDir(), kind, path);
    }

    std::string at(const std::string& name) const { return dir_.path().toStdString() + '/' + name; }

    void writeBatch(const test::BuiltBatch& batch) const
    {
        test::writeFiles(at("d"), {{"batch-0/00000000000000000000.log", test::encodeBatch(batch)}});
    }

    QTemporaryDir dir_;

private Q_SLOTS:
    void initTestCase()
    {
        if (!std::filesystem::exists(test::buildDir() + "/tests/libio_faults.so")) {
            QSKIP("sanitizers allow neither a preloaded library nor a memory limit");
        }
        test::writeFile(
            at("script"),
            test::ofText("topic orders segment.bytes=70000\ntopic zebra\nbegin A\nfill orders 5 --txn A\nabort A\n"
                         "fill orders 150 --size 1000\nfill zebra 3 --codec zstd\nfill zebra 3 --codec lz4\nstop\n"));
        QCOMPARE(run("", "lab script --output intact").exitCode, 0);
    }

    void init() { QCOMPARE(run("rm -rf d out; cp -a intact d;", "check d").exitCode, 0); }

    void aReadErrorFailsEveryCommandThatMeetsIt()
    {
        const std::set<std::string> readsOnlyHeaders{"info d", "retention d"};
        for (const auto& [kind, error] :
             {std::pair("open", ".log: Input/output error"), std::pair("page", ".log: Input/output error"),
              std::pair("map", ".log: Cannot allocate memory"),
              std::pair("descriptors", ".log: Too many open files")}) {
            for (const char* const command :
                 {"info d", "batches d", "records d", "find d/orders-0 --offset 9", "find d --key none", "stats d",
                  "producers d", "txns d", "retention d", "compare d/orders-0 intact/orders-0",
                  "dump d/orders-0/*0000.log", "fields d/orders-0/*0000.log", "report d -o -", "advise d",
                  "scrub d -o out", "rebuild d/orders-0 --yes", "repair d --yes",
                  "truncate d/orders-0 --to-offset 9 --yes", "salvage d/orders-0 --output out --yes"}) {
                if (kind == std::string_view("map") && readsOnlyHeaders.contains(command)) {
                    continue;
                }
                const Outcome outcome = run(fault(kind, "d/" + kFirstSegment + ".log"), command);
                QVERIFY2(outcome.exitCode == 3 && outcome.has(error), outcome.text.c_str());
            }
            // Only a failing disk is salvaged, and the copy has no zeros in the place of the segment.
            if (std::string_view(error).ends_with("Input/output error")) {
                QVERIFY(!std::filesystem::exists(at("out/00000000000000000000.log")));
                QVERIFY(std::filesystem::remove_all(at("out")) > 1);
            }
            QCOMPARE(run("diff -r intact d && test ! -e out &&", "--version").exitCode, 0);
        }
    }

    void aFileSystemWithoutSharedMappingsIsRead()
    {
        const Outcome outcome = run(fault("shared-map", ".log"), "check d");
        QVERIFY2(outcome.exitCode == 0 && outcome.has("[fault]"), outcome.text.c_str());
    }

    void aFileSystemThatDeniesAllLeasesShowsNoWriter()
    {
        const std::string damage = "rm -f d/" + kFirstSegment + ".index;";
        const std::string rebuild = "rebuild d/orders-0 --yes --backup out";
        const Outcome inUse = run(damage + "exec 7>>$(ls d/orders-0/*.log | tail -1);", rebuild);
        QVERIFY2(inUse.exitCode == 4 && inUse.has("is writing to"), inUse.text.c_str());

        for (const std::string& command : {rebuild, std::string("undo d --yes --backup out")}) {
            const Outcome outcome = run(fault("lease", ""), command);
            QVERIFY2(outcome.exitCode == 0 && outcome.has("[fault]"), outcome.text.c_str());
        }
    }

    void aReadErrorIsNeitherCorruptionNorHealthy()
    {
        const std::vector<std::string> faults = {fault("page", kFirstSegment + ".log"),
                                                 fault("list", "orders-0"),
                                                 fault("descriptors", "orders-0"),
                                                 fault("descriptors", ".index"),
                                                 fault("descriptors", "offset-checkpoint"),
                                                 fault("read", ".index"),
                                                 fault("read", ".timeindex"),
                                                 fault("read", ".txnindex"),
                                                 fault("read", ".snapshot"),
                                                 fault("read", "meta.properties"),
                                                 fault("read", "offset-checkpoint"),
                                                 fault("read", "epoch-checkpoint"),
                                                 fault("open", "partition.metadata")};
        for (const std::string& each : faults) {
            // The wording is the point: the report's headline is no all-clear, and blames the disk only for EIO.
            const bool isOfDisk = each.find("=descriptors") == std::string::npos;
            const char* const headline = isOfDisk ? "**The disk is failing" : "**Not fully checked";
            const Outcome outcome = run(each, "report d -o -");
            QVERIFY2(outcome.exitCode == 3 && outcome.has(headline) && !outcome.has("will not start"),
                     outcome.text.c_str());
        }
        std::filesystem::resize_file(at("d/zebra-0/00000000000000000000.log"), 70);
        for (const std::string& each : faults) {
            const Outcome outcome = run(each, "check d --verbose");
            QVERIFY2(outcome.exitCode == 3 && outcome.has("log-torn-tail  zebra-0"), outcome.text.c_str());
        }
    }

    /// Some of these are read only while the case is opened, and some are in no log directory.
    void aReadErrorOnAnyFileAllowsNoStart()
    {
        test::copyTree(test::fixture("drills/healthy"), at("cluster"));
        test::writeFile(at("cluster/server.properties"), test::ofText("node.id=1\nprocess.roles=broker,controller\n"));
        test::writeFile(at("cluster/server.log"), test::ofText("[2026-01-01 00:00:00,000] INFO Loading logs.\n"));
        const std::string check = "check cluster --depth walk --json";
        const std::string safe = R"("state":"safe")";
        const std::string complete = R"("complete":true)";
        const Outcome sound = run("", check);
        QVERIFY2(sound.has(safe) && sound.has(complete), sound.text.c_str());

        for (const char* const file :
             {"kafka-2/__cluster_metadata-0/quorum-state", "server.properties", "server.log"}) {
            const Outcome outcome = run(fault("read", file), check);
            QVERIFY2(outcome.exitCode == 3 && !outcome.has(safe) && !outcome.has(complete), outcome.text.c_str());
        }
    }

    void aShrinkingFileIsNamed()
    {
        for (const char* const command :
             {"stats d", "records d", "find d --key none", "compare d/orders-0 intact/orders-0"}) {
            const Outcome outcome = run("cp -a intact/. d;" + fault("shrink", "d/" + kFirstSegment + ".log"), command);
            QVERIFY2(outcome.has(".log changed"), outcome.text.c_str());
        }
    }

    void pipesAndLinkLoopsAreNamed()
    {
        for (const char* const make : {"mkfifo", "ln -s 00000000000000000000.log"}) {
            QVERIFY(run(fmt::format("rm d/{0}.log; {1} d/{0}.log;", kFirstSegment, make), "records d")
                        .has(".log: not a regular file"));
            QCOMPARE(run("", "check d").exitCode, 1);
        }
    }

    void withoutThreadsOrDescriptors()
    {
        const Outcome alone = run(fault("thread", ""), "check d --threads 8");
        QVERIFY2(alone.exitCode == 0 && alone.has("[fault]"), alone.text.c_str());
        const Outcome few = run("exec 3<&-; ulimit -n 4;", "check d --threads 1 --json"); // one file at a time
        QVERIFY2(few.exitCode == 0 && few.has(R"("unsettled":false)"), few.text.c_str());
    }

    void lackOfMemoryIsNoCorruption()
    {
        test::PartitionBuilder partition;
        partition.segment().records(3);
        test::writeFile(at("d.tzst"), test::packed(test::membersOf(partition.files()), "ustar", "zstd"));
        int failures = 0;
        for (int kib = 500; kib < 6000; kib += 500) {
            const std::string limit = fmt::format("rm -rf out; ulimit -d {};", kib);
            if (run(limit, "--version").exitCode != 0) {
                continue;
            }
            for (const char* const command : {"check d", "check d.tzst", "scrub d -o out"}) {
                const Outcome outcome = run(limit, command);
                QVERIFY2(outcome.exitCode == 0 ||
                             (outcome.exitCode == 3 && outcome.has("memory") && !outcome.has("corrupt")),
                         outcome.text.c_str());
                failures += outcome.exitCode == 3 ? 1 : 0;
            }
        }
        QVERIFY(failures > 0);
    }

    void aPartitionThatNeedsTooMuchMemoryDoesNotEndTheCheck()
    {
        // A frame that asks for a window of 128 MiB.
        writeBatch(
            {.codec = core::CodecId::Zstd, .records = {{}}, .payload = test::fromHex("28b52ffd 00 88 090000 00")});
        std::filesystem::resize_file(at("d/zebra-0/00000000000000000000.log"), 70);
        const Outcome outcome = run("ulimit -d 100000;", "check d --verbose --threads 2");
        QVERIFY2(outcome.exitCode == 3 && outcome.has("batch-0: Cannot allocate memory") &&
                     outcome.has("log-torn-tail  zebra-0"),
                 outcome.text.c_str());
    }

    void batchBombs()
    {
        for (const auto codec : {core::CodecId::Gzip, core::CodecId::Snappy, core::CodecId::Lz4, core::CodecId::Zstd}) {
            writeBatch({.codec = codec, .records = {{}}, .payload = bombOf(codec)});
            const Outcome outcome =
                run("ulimit -d 150000 -t 60;", "check d/batch-0 --only batch-over-read-limit --threads 1");
            QVERIFY2(outcome.has("batch-over-read-limit  0000"), outcome.text.c_str());
        }
    }

    void aLargeBatchBelowTheLimitIsDecoded()
    {
        test::ByteVector large(std::size_t{33} << 20);
        large.back() = std::byte{1};
        test::ByteVector out;
        for (const auto codec : {core::CodecId::Gzip, core::CodecId::Snappy, core::CodecId::Lz4, core::CodecId::Zstd}) {
            const test::ByteVector packed = core::compress(codec, 2, large);
            QCOMPARE(core::decompress(codec, 2, packed, large.size() - 1, out).state,
                     core::Decompressed::State::OverLimit);
            QCOMPARE(core::decompress(codec, 2, packed, large.size(), out).state, core::Decompressed::State::Whole);
            QVERIFY(out.size() == large.size() && out.back() == large.back());
        }
    }

    void hugeInputsAreRefused()
    {
        const std::string limits = "ulimit -d 300000 -t 60 -f 1000;";
        const Outcome bomb =
            run("truncate -s 1025G huge; tar -c huge | head -c 100000 | gzip >bomb.tgz; truncate -s 3G huge;" + limits,
                "check bomb.tgz");
        QVERIFY2(bomb.exitCode == 3 && bomb.has("too many bytes"), bomb.text.c_str());
        for (const char* const command : {"check d --config-file huge", "preview d --topic-ids huge", "lab huge"}) {
            const Outcome outcome = run(limits, command);
            QVERIFY2(outcome.exitCode > 1 && outcome.has("at most"), outcome.text.c_str());
        }
        QVERIFY(run(limits, "report --from huge").has("too large"));
        QVERIFY(run(limits, "explain huge").has("known message"));
        for (const char* const command : {"check d --config-file lines", "preview d --topic-ids lines"}) {
            const Outcome outcome = run("yes '' | head -1000001 >lines;" + limits, command);
            QVERIFY2(outcome.exitCode == 2 && outcome.has("at most"), outcome.text.c_str());
        }
    }

    void anOversizedTextFileIsNotRead()
    {
        std::filesystem::resize_file(at("d/zebra-0/00000000000000000000.log"), 70);
        const auto expectRefused = [this](const std::string& before, const std::string& path) {
            const Outcome outcome = run(before + "; ulimit -d 100000 -t 60;", "check --verbose --threads 1 " + path);
            QVERIFY2(outcome.exitCode == 3 && outcome.has("exceeds the limit") &&
                         outcome.has("log-torn-tail  zebra-0") && !outcome.has("  orders-0") &&
                         !outcome.has("will not start") && !outcome.has("will start"),
                     outcome.text.c_str());
        };
        for (const std::string file :
             {"meta.properties", ".kafka_cleanshutdown", "recovery-point-offset-checkpoint",
              "replication-offset-checkpoint", "log-start-offset-checkpoint", "cleaner-offset-checkpoint",
              "orders-0/partition.metadata", "orders-0/leader-epoch-checkpoint"}) {
            expectRefused("rm -rf out; cp -a d out; truncate -s 2G out/" + file, "out");
        }
        expectRefused("(echo 0; echo 250000; yes 0 0 | head -250000) >out/orders-0/leader-epoch-checkpoint", "out");
        expectRefused("tar -cf out.tar out", "out.tar");
        for (const char* const command :
             {"preview out", "repair out --yes", "index out/orders-0/leader-epoch-checkpoint"}) {
            const Outcome outcome = run("", command);
            QVERIFY2(outcome.exitCode == 3 && outcome.has("exceeds the limit"), outcome.text.c_str());
        }
    }

    void anOversizedCheckpointHidesNoIndexFinding()
    {
        std::filesystem::remove(at("d/" + kFirstSegment + ".index"));
        std::filesystem::resize_file(at("d/replication-offset-checkpoint"), std::uint64_t{1} << 30);
        const Outcome checked = run("", "check d");
        QVERIFY2(checked.exitCode == 3 && checked.has("idx-missing") && checked.has("without this file"),
                 checked.text.c_str());
        const Outcome planned = run("", "repair d --dry-run");
        QCOMPARE(planned.exitCode, 3);
        QCOMPARE(planned.text.find("exceeds the limit"), planned.text.rfind("exceeds the limit"));
    }

    void readingKeepsAccessTimes()
    {
        const Outcome outcome = run("touch -a -d @1000 d/*/0*;", "check d >/dev/null; stat -c %X d/*/0* | uniq");
        QVERIFY2(outcome.text.ends_with("uniq\n1000\n"), outcome.text.c_str());
    }

    void aReadOnlyDisk()
    {
        QCOMPARE(run(fault("read-only", ""), "check d").exitCode, 0);
        for (const char* const command :
             {"report d -o r.html", "monitor d --format prometheus -o r.prom", "lab script --output out"}) {
            const Outcome outcome = run(fault("read-only", ""), command);
            QVERIFY2(outcome.exitCode == 3 && outcome.has("Read-only file system"), outcome.text.c_str());
        }
    }

    void aFullDiskLosesNothing()
    {
        QCOMPARE(run("mkdir out d2; echo old | tee out/r.{html,prom} >old; tar -czf d.tgz d; grep -v directory "
                     "d/meta.properties >d2/meta.properties;"
                     R"(echo '{"partitions":[{"topic":"orders","partition":0,"replicas":[1]}]}' >replicas;)",
                     "check d --jsonl >host")
                     .exitCode,
                 0);
        for (const char* const command : {"report d -o out/r.html", "report --from host -o out/r.html",
                                          "monitor d --format prometheus -o out/r.prom", "scrub d -o out/copy",
                                          "move d d2 --drain d --assignment replicas -o out/plan", "check d.tgz",
                                          "check d >text", "records d --json >text", "lab script --output lab"}) {
            const Outcome outcome = run("ulimit -f 0;", command);
            QVERIFY2(outcome.exitCode == 3 && outcome.has("File too large"), outcome.text.c_str());
        }
        QCOMPARE(run("cmp old out/r.html && cmp old out/r.prom && rm out/r.{html,prom} && rmdir out &&", "--version")
                     .exitCode,
                 0);
        QVERIFY(run("TMPDIR=absent", "check d.tgz").has("temporary file in absent"));
    }
};

QTEST_GUILESS_MAIN(TestFaults)
#include "tst_faults.moc"
