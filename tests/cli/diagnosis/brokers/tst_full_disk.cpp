// A full disk leads the answer, and following its steps ends with a broker that starts. The case is a real cluster of
// which broker 1 stopped on a full disk. Its log dir is put on a tmpfs in a mount namespace of this process.

#include <QTest>

#include <filesystem>
#include <fmt/format.h>
#include <fstream>
#include <sched.h>
#include <sys/mount.h>
#include <unistd.h>

#include "core/io/path_status.h"
#include "tests/cli/recorded_case.h"

namespace fs = std::filesystem;

using test::Json;
using test::RecordedCase;

namespace {

bool canMount = false;

/// Moves a folder onto a file system of its own.
class SmallDisk {
public:
    explicit SmallDisk(const std::string& folder, const char* type = "tmpfs")
        : path_(fs::absolute(folder))
    {
        fs::rename(path_, "before");
        fs::create_directory(path_);
        isMounted_ = ::mount(type, path_.c_str(), type, 0, "size=256m") == 0;
        if (isMounted_) {
            isMounted_ = std::system(fmt::format("cp -R --sparse=always before/. '{}'", path_).c_str()) == 0;
        }
    }
    SmallDisk(const SmallDisk&) = delete;
    SmallDisk& operator=(const SmallDisk&) = delete;
    ~SmallDisk() { ::umount2(path_.c_str(), MNT_DETACH); }

    bool leaveFree(std::uint64_t bytes) const
    {
        const std::string size = fmt::format("size={}", core::usedBytesAt(path_).value_or(0) + bytes);
        return isMounted_ && ::mount("tmpfs", path_.c_str(), "tmpfs", MS_REMOUNT, size.c_str()) == 0;
    }

private:
    std::string path_;
    bool isMounted_ = false;
};

Json checked(const std::string& paths)
{
    return RecordedCase::run("check --json " + paths).json();
}

/// Returns the facts of the finding about a disk that lacks room, or null.
Json fullDiskIn(const Json& answer)
{
    for (const Json& finding : answer.at("findings")) {
        if (finding.at("id") == "fs-disk-full" && finding.at("severity") != "info") {
            return finding.at("evidence");
        }
    }
    return {};
}

/// Returns the first command of the steps that contains these words, or an empty string.
std::string commandWith(const Json& answer, const std::string& words)
{
    for (const Json& step : answer.at("steps")) {
        if (step.at("command").is_string() && test::mentions(step.at("command").get<std::string>(), words)) {
            return step.at("command");
        }
    }
    return {};
}

} // namespace

class TestFullDisk : public QObject {
    Q_OBJECT

public:
    /// Only a process with one thread can enter a user namespace, which needs no privileges.
    static void initMain()
    {
        const std::string user = fmt::format("0 {} 1", ::geteuid());
        const std::string group = fmt::format("0 {} 1", ::getegid());
        if (::unshare(CLONE_NEWNS) != 0) {
            if (::unshare(CLONE_NEWUSER | CLONE_NEWNS) != 0) {
                return;
            }
            std::ofstream("/proc/self/setgroups") << "deny";
            std::ofstream("/proc/self/uid_map") << user;
            std::ofstream("/proc/self/gid_map") << group;
        }
        canMount = ::mount("none", "/", nullptr, MS_REC | MS_PRIVATE, nullptr) == 0;
    }

private Q_SLOTS:
    void aRemovedReplicaIsNotAskedBack()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        const SmallDisk disk("case/kafka-1");
        QVERIFY(disk.leaveFree(0));

        // The sparse indexes are read although the disk has no page for their holes.
        const test::CliRun run = RecordedCase::run("check --json case");
        QCOMPARE(run.exitCode, 1);
        const Json first = run.json();
        QCOMPARE(fullDiskIn(first).at("freeBytes"), Json(0));
        QCOMPARE(commandWith(first, "seglens repair"), "");
        QVERIFY(first.at("steps").back().at("text").get<std::string>().starts_with("If that says"));

        // Only broker 1 has the topic solo.
        const std::string removal = commandWith(first, "rm -r ");
        QVERIFY2(!removal.empty() && !test::mentions(removal, "solo"), first.at("steps").dump().c_str());
        QCOMPARE(std::system(removal.c_str()), 0);

        const Json second = checked("case");
        QCOMPARE(commandWith(second, "seglens repair"), "");
        QCOMPARE(commandWith(second, "rm -r "), "");
        QVERIFY2(!commandWith(second, "kafka-reassign-partitions.sh").empty(), second.at("steps").dump().c_str());
    }

    void aRestoreIsOnlyOfferedIfItFits()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        for (const char* const base : {"00000000000000000000", "00000000000000001020", "00000000000000002040"}) {
            for (const char* const suffix : {".log", ".index", ".timeindex"}) {
                fs::remove(fmt::format("case/kafka-1/orders-0/{}{}", base, suffix));
            }
        }
        const SmallDisk disk("case/kafka-1");
        QVERIFY(disk.leaveFree(std::uint64_t{4} << 20));

        const Json tight = checked("case");
        QVERIFY(fullDiskIn(tight).at("restoreBytes").get<std::int64_t>() >= 1'036'281 + 2 * 1'037'391);
        QCOMPARE(commandWith(tight, "seglens repair"), "");
        QVERIFY(RecordedCase::has(tight.at("steps"), "hold"));

        QVERIFY(disk.leaveFree(std::uint64_t{64} << 20));
        const Json enlarged = checked("case");
        QVERIFY(fullDiskIn(enlarged).is_null());
        QVERIFY(!commandWith(enlarged, "seglens repair").empty());
    }

    void serverLogsGoBeforeAnyReplica()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        fs::create_directories("host/logs");
        fs::rename("case/kafka-1", "host/data");
        fs::copy("case/logs/server-1.log", "host/logs/server.log");
        for (const char* const hour : {"05", "06", "07", "08"}) {
            fs::copy("case/logs/server-1.log", fmt::format("host/logs/server.log.2026-12-29-{}", hour));
        }
        fs::copy("case/logs/server-1.log", "host/logs/server.log.keep");
        const SmallDisk disk("host");
        QVERIFY(disk.leaveFree(0));

        const std::string removal = commandWith(checked("host"), "rm ");
        QVERIFY2(removal.ends_with("logs/server.log.[0-9]*"), removal.c_str());
        QCOMPARE(std::system(removal.c_str()), 0);
        QVERIFY(fullDiskIn(checked("host")).is_null());
        QVERIFY(fs::exists("host/logs/server.log.keep"));
    }

    void aLoggedFullDiskIsHistoryOnceTheBrokersOwnDiskHasRoom()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        const SmallDisk disk("case/kafka-1");
        QVERIFY(disk.leaveFree(std::uint64_t{64} << 20));
        const auto reportsFailure = [] { return test::mentions(checked("case").dump(), "logged-failure"); };
        QVERIFY(reportsFailure());

        const std::string toOwnPath = fmt::format("sed -i 's|/var/lib/kafka/kafka-1|{}|g' case/logs/server-1.log",
                                                  fs::canonical("case/kafka-1").string());
        QCOMPARE(std::system(toOwnPath.c_str()), 0);
        QVERIFY(!reportsFailure());
    }

    void aReadOnlyMountShowsAFullDisk()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        const SmallDisk disk("case/kafka-1");
        QVERIFY(disk.leaveFree(0));
        QCOMPARE(::mount(nullptr, "case/kafka-1", nullptr, MS_REMOUNT | MS_BIND | MS_RDONLY, nullptr), 0);
        QCOMPARE(fullDiskIn(checked("case/kafka-1")).at("freeBytes"), Json(0));
    }

    /// Like a mounted image, ramfs never has a free block.
    void aFileSystemWithoutFiguresIsNotFull()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        const SmallDisk disk("case/kafka-1", "ramfs");
        const Json answer = checked("case/kafka-1");
        QVERIFY(fullDiskIn(answer).is_null());
        QCOMPARE(answer.at("verdict").at("start").at("outcome"),
                 checked("before").at("verdict").at("start").at("outcome"));
    }

    void anUndoBeginsOnlyIfItFits()
    {
        if (!canMount) {
            QSKIP("no mount namespace here");
        }
        const RecordedCase bench("disk-full");
        const SmallDisk disk("case/kafka-2");
        const std::uint64_t usedBefore = *core::usedBytesAt("case/kafka-2");
        QCOMPARE(RecordedCase::run("truncate case/kafka-2/orders-0 --to-offset 1500 --yes").exitCode, 0);
        const std::uint64_t usedAfter = *core::usedBytesAt("case/kafka-2");

        constexpr std::uint64_t kMargin = std::uint64_t{128} << 10;
        QVERIFY(disk.leaveFree(usedBefore - usedAfter - kMargin));
        QCOMPARE(RecordedCase::run("undo case/kafka-2/orders-0 --yes").exitCode, 4);
        QCOMPARE(*core::usedBytesAt("case/kafka-2"), usedAfter);

        QVERIFY(disk.leaveFree(usedBefore - usedAfter + kMargin));
        QCOMPARE(RecordedCase::run("undo case/kafka-2/orders-0 --yes").exitCode, 0);
        QCOMPARE(std::system("diff -r before case/kafka-2"), 0);
    }

    void theCollectorsFiguresShowAFullDisk()
    {
        const RecordedCase bench("disk-full");
        fs::create_directories("sent/var");
        fs::rename("case/kafka-1", "sent/var/kafka");
        std::ofstream("sent/files.txt") << "7 4 -rw-r--r-- 1 kafka kafka 88 Jan  5 15:06 /var/kafka/meta.properties\n";
        const auto collect = [](int freeKib) {
            std::ofstream("sent/manifest.txt")
                << fmt::format("seglens-collect: 1\nbroker: stopped\ndisk: /dev/sdb 900000 {} {} 99% /var\n",
                               900'000 - freeKib, freeKib);
            return checked("sent");
        };

        QVERIFY(fullDiskIn(collect(500'000)).is_null());
        const Json full = collect(8);
        QCOMPARE(fullDiskIn(full).at("freeBytes"), Json(8 * 1024));
        QVERIFY(!commandWith(full, "/var/kafka").empty());
        QVERIFY(test::mentions(RecordedCase::run("info sent").out, "8,192 bytes free"));
    }

    void theReportGivesOneAccountOfALoggedFullDisk()
    {
        const RecordedCase bench("disk-full");
        RecordedCase::run("report case --output report.md");
        const std::string report = RecordedCase::text("report.md");
        QVERIFY(test::mentions(report, "Enlarge the volume"));
        QVERIFY(!test::mentions(report, "stay missing") && !test::mentions(report, "A power failure"));

        // One check proves the start, and one closes the ticket.
        const QString steps = QString::fromStdString(report);
        QCOMPARE(steps.count(u"seglens check /var/lib/kafka/kafka-1 "), 2);
        QCOMPARE(steps.count(u"> node-1.start.jsonl"), 1);
    }
};

QTEST_GUILESS_MAIN(TestFullDisk)
#include "tst_full_disk.moc"
