// Slips of a user or a script that must not cost data.

#include <QProcess>
#include <QTemporaryDir>
#include <QtTest>

#include <fcntl.h>
#include <filesystem>
#include <sys/xattr.h>
#include <unistd.h>

#include "app/cli/session/cli_options.h"
#include "core/change/journal.h"
#include "core/io/extended_attributes.h"
#include "core/io/syscalls.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/change_bench.h"
#include "tests/support/paths.h"

namespace fs = std::filesystem;

class TestSafety : public QObject {
    Q_OBJECT

    using Words = std::vector<std::string>;
    static constexpr const char* kCorruptIndex = "d/orders-0/00000000000000001700.index";
    static constexpr const char* kInLogDir = "inside the log directory";
    static constexpr uid_t kBroker = 1234;

    std::unique_ptr<QTemporaryDir> temporary_;
    fs::path home_ = fs::current_path();

    static Words wordsOf(const std::string& line)
    {
        Words words;
        for (const QString& word : QString::fromStdString(line).split(u' ')) {
            words.push_back(word.toStdString());
        }
        return words;
    }

    static test::CliRun run(const std::string& line) { return test::runCli(wordsOf(line)); }

    /// Empty if the command exits with `code` and says `words`, else what it did.
    static std::string unlessGives(const std::string& line, int code, const std::string& words = {})
    {
        const test::CliRun done = run(line);
        const bool fits = done.exitCode == code && test::mentions(done.out + done.err, words);
        return fits ? std::string() : std::to_string(done.exitCode) + " " + done.err + done.out;
    }

    /// The output of a script, in which $S is the program and $USER_S the same as an ordinary user.
    static std::string shell(const std::string& script)
    {
        const std::string user = ::geteuid() == 0 ? "setpriv --reuid=65534 --regid=65534 --clear-groups " : "";
        const std::string all = "S=" + test::buildDir() + "/bin/seglens; USER_S=\"" + user + "$S\"; " + script;
        QProcess bash;
        bash.start(QStringLiteral("bash"), {QStringLiteral("-c"), QString::fromStdString(all)});
        bash.waitForFinished(300'000);
        return bash.readAllStandardOutput().toStdString();
    }

    static bool hasOrdinaryUser() { return shell("$USER_S info d >/dev/null && echo yes") == "yes\n"; }
    static bool hasExtendedAttributes() { return ::setxattr(".", "user.probe", "", 0, 0) == 0; }
    static void copy(const std::string& from, const std::string& to) { test::copyTree(from, to); }

    static void replaceIn(const std::string& file, const std::string& from, const std::string& to)
    {
        std::string text = test::asText(test::readFile(file));
        test::writeFile(file, test::ofText(text.replace(text.find(from), from.size(), to)));
    }

    static void linkOrders()
    {
        fs::create_directory("disk");
        fs::rename("d/orders-0", "disk/data");
        fs::create_directory_symlink("../disk/data", "d/orders-0");
    }

    static std::string lostBy(const std::string& place)
    {
        std::string ranges;
        const test::Json document = run(place + " --dry-run --json").json();
        for (const test::Json& lost : document.at("plans").at(0).at("lost")) {
            ranges += lost["from"].dump() + "-" + lost["to"].dump() + " ";
        }
        return ranges;
    }

private Q_SLOTS:
    void init()
    {
        temporary_ = std::make_unique<QTemporaryDir>();
        fs::current_path(temporary_->path().toStdString());
        fs::permissions(".", fs::perms::all);
        qputenv("XDG_STATE_HOME", (fs::current_path() / "state").c_str());
        copy(test::sourceDir() + "/resources/demo", "d");
    }

    void cleanup()
    {
        shell("chmod -R u+rwX .");
        fs::current_path(home_);
    }

    void noPathIsEmptyAndNoOptionIsAValue()
    {
        for (const app::CommandSpec& command : app::commandSpecs()) {
            for (const Words& words : {Words{command.name, ""}, {command.name, "d", "--", ""}}) {
                QVERIFY2(test::mentions(app::parseArguments(words).err, "empty"), command.name);
            }
            for (const app::OptionSpec& option : command.options) {
                const std::string name = std::string("--") + option.name;
                std::vector<std::pair<Words, std::string>> slips;
                // If an option stands where the value belongs, the error shows how to pass it as the value.
                const auto withValue = [&name](const std::string& value) {
                    return std::pair(Words{name, value}, std::string(name).append("=").append(value));
                };
                for (const app::OptionSpec& next : command.options) {
                    slips.push_back(withValue(std::string("--") + next.name));
                }
                if (option.path) {
                    slips.push_back({{name, ""}, "empty"});
                    slips.push_back({{name + "=", "d"}, "empty"});
                    slips.push_back(withValue("--dry-rnu"));
                }
                if (*option.letter != '\0') {
                    slips.push_back({{std::string("-") + option.letter, ""}, "empty"});
                }
                for (auto& [words, says] : slips) {
                    words.insert(words.begin(), {command.name, "d"});
                    const app::ParsedArguments parsed = app::parseArguments(words);
                    QVERIFY2(option.isFlag() || (parsed.exitCode == 2 && test::mentions(parsed.err, says)),
                             (words[0] + " " + words[2] + " " + words[3]).c_str());
                }
            }
        }
        const auto keyOf = [](const Words& words) { return app::parseArguments(words).arguments.value().key.value(); };
        QCOMPARE(keyOf({"find", "d", "--key=--json"}), "--json");
        QCOMPARE(keyOf({"find", "d", "--key", "--other"}), "--other");
        QCOMPARE(keyOf({"find", "d", "--key", ""}), "");
        QCOMPARE(keyOf({"find", "--key=", "d"}), "");
    }

    void nothingIsWrittenIntoALogDir()
    {
        copy("d", "e");
        linkOrders();
        fs::create_directories("d/empty");
        fs::create_directory_symlink("d", "alias");
        fs::create_directory_symlink("d/new", "dangling");
        fs::create_directory("formatted");
        fs::copy("d/meta.properties", "formatted");
        const std::string before = shell("find d disk formatted | sort");
        for (const std::string place : {"d/new", "d/new/", "d/a/b", "d/empty", "d/prices-0/new", "d/orders-0/new",
                                        "alias/new", "dangling", "e/../d/new", "formatted/new"}) {
            for (const std::string command :
                 {"salvage e/orders-0 --yes", "rebuild e --yes", "repair e --yes", "recover e --yes", "clean e --yes",
                  "truncate e/orders-0 --to-offset 600 --yes", "scrub e", "lab 1"}) {
                QCOMPARE(unlessGives(std::string(command).append(" --output ").append(place), 4, kInLogDir), "");
            }
            QCOMPARE(unlessGives("rebuild e --yes --backup " + place, 4, "The backup would be inside"), "");
        }
        QCOMPARE(unlessGives("lab 1 --output d/a/../../out", 3), "");
        QCOMPARE(unlessGives("report e -o alias/r.html", 4, kInLogDir), "");
        QCOMPARE(unlessGives("monitor e --format prometheus -o d/m.prom", 4, kInLogDir), "");
        fs::current_path("d");
        QCOMPARE(unlessGives("salvage prices-0 --yes --output salvaged", 4, kInLogDir), "");
        fs::current_path("..");
        QCOMPARE(shell("find d disk formatted | sort"), before);

        test::writeFile("formatted/notes.txt", {}); // now a folder in which somebody has saved the file
        QCOMPARE(unlessGives("rebuild e --yes --output formatted/new/", 0), "");
        QCOMPARE(unlessGives("rebuild e --yes --output d/../beside", 0), "");
    }

    void onlyListingsEndWithTheirReader()
    {
        const auto unread = [](const std::string& line) {
            app::CliStreams streams;
            streams.out = [](std::string_view) { return EPIPE; };
            streams.err = [](std::string_view) {};
            streams.changing = [](bool) {};
            return app::runCli(wordsOf(line + " --jsonl"), streams);
        };
        QCOMPARE(unread("records d"), 0);
        QCOMPARE(unread("check d"), 1);
        QCOMPARE(unread("compare d/orders-0 d/prices-0"), 1);
        QCOMPARE(unread("truncate d/orders-0 --to-offset 600 --output short --yes"), 0);
        QCOMPARE(lostBy("place short d/orders-0"), "597-3369 ");
        QCOMPARE(unread("rebuild d --yes"), 0);
        QCOMPARE(unlessGives("check d", 0), "");
        QCOMPARE(unread("undo d/orders-0 --yes"), 0);
        QCOMPARE(unlessGives("check d", 1), "");
        QCOMPARE(shell("$S follow d/orders-0 | head -1 >/dev/null; echo ${PIPESTATUS[0]}"), "0\n");
    }

    void placeRefusesWhatIsNoCopy()
    {
        const auto refused = [](const std::string& dirs, const char* why) {
            return unlessGives("place " + dirs + " --yes", 4, why);
        };
        copy("d/orders-0", "fix");
        QCOMPARE(refused("fix d/prices-0", "topic_id"), "");
        QCOMPARE(refused("d/orders-0 fix", "is inside a log directory"), "");
        fs::remove("fix/partition.metadata");
        QCOMPARE(refused("fix d/prices-0", "no batch in common"), "");
        fs::rename("fix", "orders-1");
        QCOMPARE(refused("orders-1 d/orders-0", "its partition is orders-1"), "");

        copy("d", "e");
        QCOMPARE(refused("e/orders-0 d/orders-0", "is inside a log directory"), "");
        for (const std::string key : {"cluster.id=", "node.id=", "directory.id="}) {
            replaceIn("e/meta.properties", key, key + "7");
            QCOMPARE(refused("e d", key.substr(0, key.size() - 1).c_str()), "");
            replaceIn("e/meta.properties", key + "7", key);
        }
        fs::create_directory("empty");
        QCOMPARE(refused("empty d", "no meta.properties"), "");
        fs::copy("d/meta.properties", "empty");
        QCOMPARE(refused("empty d", "no __cluster_metadata-0"), "");

        QCOMPARE(unlessGives("scrub d -o scrubbed", 0), "");
        QCOMPARE(refused("scrubbed d", "scrubbed"), "");
        shell("cp -r scrubbed unmarked; cp -r scrubbed/prices-0 part");
        QCOMPARE(refused("unmarked d", "scrubbed"), "");
        QCOMPARE(refused("part d/prices-0", "scrubbed"), "");
        QVERIFY(!fs::exists("state"));
    }

    void placeKnowsWhatOutputWrote()
    {
        if (!hasExtendedAttributes()) {
            QSKIP("needs extended attributes");
        }
        QCOMPARE(unlessGives("rebuild d --output whole --yes", 0), "");
        QCOMPARE(unlessGives("place d whole --yes", 4, "swapped"), "");
        QCOMPARE(unlessGives("place d/orders-0 whole/orders-0 --yes", 4, "swapped"), "");
        QCOMPARE(unlessGives("rebuild d/orders-0 --output fix-2 --yes", 0), "");
        fs::create_directory("d/orders-1");
        QCOMPARE(unlessGives("place fix-2 d/orders-1 --yes", 4, "orders-0"), "");
        fs::remove("d/orders-1");
        QCOMPARE(unlessGives("place whole/orders-0 d/orders-0 --yes", 0), "");
        QCOMPARE(unlessGives("check d", 0), "");
    }

    void placeStatesWhatIsLost()
    {
        copy("d/orders-0", "fix");
        QCOMPARE(lostBy("place fix d/orders-0"), "");
        for (const char* const base : {"0000", "1178", "2793"}) {
            fs::remove(std::string("fix/0000000000000000") + base + ".log");
        }
        QCOMPARE(lostBy("place fix d/orders-0"), "0-554 1178-1700 2793-3369 ");
        copy("d", "e");
        fs::remove_all("e/prices-0");
        QCOMPARE(lostBy("place e d"), "0-330 ");
        QCOMPARE(unlessGives("place e d --dry-run", 0, "prices-0"), "");
    }

    void placeTakesOverOwnersAndModes()
    {
        const std::string owner = std::to_string(::geteuid() == 0 ? kBroker : ::geteuid());
        const auto owners = [](const std::string& dir) {
            return shell("find " + dir + " -printf '%U %m\\n' | sort -u");
        };
        shell("cp -r d e; cp -r d/orders-0 fix; touch fix/new e/orders-0/new; chmod -R u=rwX,go= e fix;"
              "chmod -R u=rwX,g=rX,o= d; chown -R " +
              owner + " d");
        const std::string before = owners("e fix");
        for (const std::string dirs : {"fix d/orders-0", "e d"}) {
            QCOMPARE(unlessGives("place " + dirs + " --yes", 0), "");
            QCOMPARE(owners("d"), std::string(owner).append(" 640\n").append(owner).append(" 750\n"));
            QCOMPARE(unlessGives("undo d --yes", 0), "");
            QCOMPARE(owners("e fix"), before);
        }
    }

    void undoRefusesAfterOtherSegmentsChanged()
    {
        const test::CliRun change = run("truncate d/orders-0 --to-offset 600 --yes --json");
        // The clean shutdown file, which undo restores, speaks for all partitions.
        fs::create_directory("d/new-0");
        for (const std::string dir : {"orders-0", "prices-0", "new-0"}) {
            test::writeFile("d/" + dir + "/00000000000000009000.log", {});
            QCOMPARE(unlessGives("undo d/orders-0 --yes", 4, dir + " were added"), "");
            fs::remove("d/" + dir + "/00000000000000009000.log");
        }
        const std::string active = "d/prices-0/00000000000000000275.log";
        fs::resize_file(active, fs::file_size(active) + 1);
        QCOMPARE(unlessGives("undo d/orders-0 --yes", 4, "prices-0"), "");
        fs::resize_file(active, fs::file_size(active) - 1);

        const std::string path = change.json()["changes"][0]["journal"];
        core::Journal old = core::loadJournal(path).value();
        old.otherLogs.reset();
        QVERIFY(core::saveJournal(path, old));
        fs::last_write_time(path, fs::last_write_time(active) - std::chrono::seconds(1));
        QCOMPARE(unlessGives("undo d/orders-0 --yes", 4, " were added"), "");
        fs::last_write_time(path, fs::last_write_time(active));
        QCOMPARE(unlessGives("undo d/orders-0 --yes", 0), "");
    }

    void aLinkedPartitionIsChangedAndFound()
    {
        linkOrders();
        QCOMPARE(unlessGives("truncate d/orders-0 --to-offset 600 --output short --yes", 0), "");
        QVERIFY(!fs::exists("short/00000000000000001178.log"));
        for (const std::string changed : {"d/orders-0", "disk/data"}) {
            for (const std::string asked : {"d/orders-0", "disk/data", "d"}) {
                const test::CliRun change = run("rebuild " + changed + " --yes --json");
                QCOMPARE(unlessGives("history " + asked, 0, change.json()["changes"][0]["journal"]), "");
                QCOMPARE(unlessGives("undo " + asked + " --yes", 0), "");
            }
        }
    }

    void aLinkedPartitionIsUnderItsBrokersLock()
    {
        linkOrders();
        copy("disk/data", "fix");
        const core::OpenFile lock(::open("d/.lock", O_RDWR | O_CREAT | O_CLOEXEC, 0644));
        QCOMPARE(::lockf(lock.fd(), F_TLOCK, 0), 0);
        QCOMPARE(shell("$S place fix d/orders-0 --yes >/dev/null; echo $?;"
                       "$S rebuild disk/data --yes >/dev/null; echo $?;"
                       "cd d/orders-0; $S truncate . --to-offset 600 --yes >/dev/null; echo $?"),
                 "4\n4\n4\n");
        QCOMPARE(::lockf(lock.fd(), F_ULOCK, 0), 0);
        shell("cd d/orders-0; $S truncate . --to-offset 600 --yes");
        QVERIFY(!fs::exists("d/.kafka_cleanshutdown"));
    }

    void backupsThatCannotBeReadAreNamed()
    {
        const fs::path journal = run("rebuild d/orders-0 --yes --json").json()["changes"][0]["journal"];
        fs::rename(journal.parent_path(), "state/seglens/kept");
        const test::CliRun planned = run("undo state/seglens/kept --dry-run --json");
        QCOMPARE(planned.exitCode, 0);
        QCOMPARE(planned.json().at("plan").at("files"),
                 test::Json::array({fs::path(kCorruptIndex).filename().string()}));

        fs::resize_file("state/seglens/kept/journal.json", 100);
        QCOMPARE(unlessGives("history d", 0, "unreadable journal"), "");
        QCOMPARE(unlessGives("undo d --yes", 4, "kept/journal.json"), "");
        fs::rename("state/seglens", "moved");
        QCOMPARE(unlessGives("history d", 0, "does not exist"), "");
        QCOMPARE(unlessGives("undo d --yes", 4, "does not exist"), "");
        QCOMPARE(unlessGives("history d --backup d/meta.properties", 3, "Not a directory"), "");
        if (hasOrdinaryUser()) {
            QCOMPARE(
                shell("chmod 0 moved; for c in history undo resume; do $USER_S $c d --backup moved; echo $?; done"),
                "3\n3\n3\n");
        }
    }

    void extendedAttributesAreKept()
    {
        // user::rw- user:1234:rw- group::r-- mask::rw- other::r--
        const std::string acl = test::asText(test::fromHex("0200000001000600ffffffff02000600d204000004000400ffffffff"
                                                           "10000600ffffffff20000400ffffffff"));
        const auto set = [](const char* path, const char* name, const std::string& value) {
            return ::setxattr(path, name, value.data(), value.size(), 0) == 0;
        };
        const char* const removed = "d/orders-0/00000000000000001700.log";
        if (!set(kCorruptIndex, "user.note", {"a\0\xff", 3}) || !set(kCorruptIndex, "system.posix_acl_access", acl)) {
            QSKIP("needs extended attributes and ACLs");
        }
        QVERIFY(set(removed, "user.empty", "") && set("d/orders-0", "system.posix_acl_default", acl));
        const test::Tree before = test::deepTreeOf("d");
        const core::ExtendedAttributes ofIndex = core::readExtendedAttributes(kCorruptIndex).value();
        QVERIFY(std::ranges::count(ofIndex, std::pair<std::string, std::string>("system.posix_acl_access", acl)) == 1);
        QCOMPARE(unlessGives("rebuild d/orders-0 --output fix --yes", 0), "");
        QVERIFY(core::readExtendedAttributes("fix/00000000000000001700.index") == ofIndex);
        for (const char* const change : {"rebuild d/orders-0", "place fix d/orders-0"}) {
            QCOMPARE(unlessGives(std::string(change) + " --yes", 0), "");
            QVERIFY(core::readExtendedAttributes(kCorruptIndex) == ofIndex);
            QCOMPARE(unlessGives("undo d --yes", 0), "");
        }
        QCOMPARE(unlessGives("truncate d/orders-0 --to-offset 600 --yes", 0), "");
        QCOMPARE(unlessGives("undo d --yes", 0), "");
        QVERIFY(test::deepTreeOf("d") == before);
    }

    void aReadOnlySourceIsRepairedInACopy()
    {
        if (!hasOrdinaryUser()) {
            QSKIP("no other user can run the program");
        }
        fs::resize_file("d/orders-0/00000000000000000554.log", 5000);
        QCOMPARE(shell("chmod -R a-w d; for c in salvage rebuild repair recover 'truncate --to-offset 600'; do "
                       "$USER_S $c d/orders-0 --yes --output ${c%% *} >/dev/null; echo -n $?; done"),
                 "00000");
        QVERIFY(fs::file_size("salvage/00000000000000000554.log") < 5000);
    }

    void scrubComparesAllThatCheckReports()
    {
        const std::size_t findings = run("check d --json").json()["findings"].size();
        const test::CliRun same = run("scrub d -o same --json");
        QCOMPARE(same.exitCode, 0);
        QCOMPARE(same.json().at("sameFindings").get<std::size_t>(), findings);
        QVERIFY(same.json().at("changedFindings").empty());

        replaceIn("d/__cluster_metadata-0/quorum-state", "{", R"({"extra":"secret",)");
        const test::CliRun other = run("scrub d -o other --json");
        QCOMPARE(other.exitCode, 0);
        const test::Json changed = other.json().at("changedFindings").at(0);
        QVERIFY2(changed.value("id", "").starts_with("kraft-") && changed.at("onlyIn") == "copy", other.out.c_str());
        QCOMPARE(unlessGives("scrub d -o printed", 0, changed.value("id", "")), "");
    }

    void aCopyIsWrittenAlsoWithoutChanges()
    {
        QCOMPARE(unlessGives("rebuild d/prices-0 --output same --dry-run", 0), "");
        QVERIFY(!fs::exists("same"));
        QCOMPARE(unlessGives("rebuild d/prices-0 --output same --yes", 0), "");
        QCOMPARE(unlessGives("compare same d/prices-0", 0), "");
    }

    void yesIsUnderstoodInAnyCase()
    {
        for (const char* const answer : {"Yes", "YES", " y\r"}) {
            QVERIFY(test::mentions(test::runCli({"rebuild", "d/orders-0"}, {answer}, true).out, "seglens undo"));
            QCOMPARE(unlessGives("undo d --yes", 0), "");
        }
        const test::Tree before = test::deepTreeOf("d");
        const test::CliRun declined = test::runCli({"rebuild", "d/orders-0"}, {"yes, no"}, true);
        QVERIFY2(test::mentions(declined.out, fs::path(kCorruptIndex).filename().string()), declined.out.c_str());
        QCOMPARE(test::differences(before, test::deepTreeOf("d")), "");
    }

    void aDumbTerminalGetsNoEscapeCodes()
    {
        for (const bool dumb : {false, true}) {
            std::string out;
            app::CliStreams streams;
            streams.err = [&out](std::string_view text) { out += text; };
            streams.out = [&out](std::string_view text) {
                out += text;
                return 0;
            };
            streams.outIsTerminal = streams.errIsTerminal = true;
            streams.dumbTerminal = dumb;
            app::runCli({"check", "d"}, streams);
            QCOMPARE(test::mentions(out, "\x1b"), !dumb);
        }
    }
};

QTEST_GUILESS_MAIN(TestSafety)
#include "tst_safety.moc"
