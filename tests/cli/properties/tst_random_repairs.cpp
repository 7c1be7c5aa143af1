// No repair hides a loss, and none accepts more than it must. Each seed damages a recorded cluster (damaged_cluster.h).
// Every level of `repair`, `clean` and the printed steps then run on a fresh copy of it, and a reader of the test's own
// (recorded_batches.h) compares the records before and after. These rules hold:
//
//   1. No intact record vanishes, unless the plan lists it as lost.
//   2. A loss that `check` showed before is restored, is still shown, or is listed as lost.
//   3. `--lossless` and `clean` accept no loss, and `--partition` none in another partition.
//   4. Nothing is called lost, or accepted as lost, that one of the given replicas has intact.
//   5. A printed step accepts only the loss of records that no broker has, given or not.
//   6. A copy of the undamaged replica restores what is still missing, even after its loss was accepted.
//   7. No record is lost outside the list of affected records, and the printed steps save all that it calls saved.
//
// SEGLENS_SEED is the first seed, and SEGLENS_ROUNDS their number. SEGLENS_PROGRAM tests another build of the program,
// and SEGLENS_KEEP names a folder that gets the damaged files of each failing seed.

#include <QProcess>
#include <QTest>

#include <fmt/ranges.h>

#include "tests/cli/properties/damaged_cluster.h"
#include "tests/support/sample.h"

using namespace test;

namespace {

namespace fs = std::filesystem;
using Words = std::vector<std::string>;
/// By the name of a partition, or by the path of a replica.
using OffsetsByName = std::map<std::string, RecordOffsets>;

Words operator+(Words words, const Words& more)
{
    words.insert(words.end(), more.begin(), more.end());
    return words;
}

bool hasWord(const Words& words, const std::string& word)
{
    return std::ranges::find(words, word) != words.end();
}

CliRun runProgram(const Words& args)
{
    const QString program = qEnvironmentVariable("SEGLENS_PROGRAM");
    if (program.isEmpty()) {
        return runCli(args);
    }
    QStringList arguments;
    std::ranges::transform(args, std::back_inserter(arguments), &QString::fromStdString);
    QProcess process;
    process.start(program, arguments);
    process.waitForFinished(-1);
    return {.exitCode = process.exitCode(),
            .out = process.readAllStandardOutput().toStdString(),
            .err = process.readAllStandardError().toStdString()};
}

RecordOffsets offsetsOfRanges(const Json& ranges)
{
    RecordOffsets offsets;
    for (const Json& range : ranges) {
        offsets |= offsetRange(range.at("from"), range.at("to"));
    }
    return offsets;
}

/// The offsets that an account calls corrupt or missing, without those for which it sees a harmless explanation.
RecordOffsets damageInAccount(const Json& account)
{
    RecordOffsets damage;
    for (const Json& range : account.at("ranges")) {
        const bool isDamage = range.at("state") == "corrupt" || range.at("state") == "missing";
        if (isDamage && !range.contains("unless")) {
            damage |= offsetRange(range.at("firstOffset"), range.at("lastOffset").get<std::int64_t>() + 1);
        }
    }
    return damage;
}

/// What the plans of a repair list as lost, by partition.
OffsetsByName acceptedBy(const Json& plans)
{
    OffsetsByName accepted;
    for (const Json& plan : plans) {
        for (const Json& range : plan.at("lost")) {
            const fs::path dir = range.value("dir", plan.at("partitionPath").get<std::string>());
            accepted[dir.filename()] |= offsetRange(range.at("from"), range.at("to"));
        }
    }
    return accepted;
}

/// What `check` says of the files, and what they really have.
struct Observation { // NOLINT(bugprone-exception-escape): the destructor of Json allocates
    Json answer;
    OffsetsByName calledMissing; // by partition: no given replica has them, and no correction brings them back
    OffsetsByName shownAsLost;   // by partition: those, and the suspected ones
    OffsetsByName shownAsDamage; // by given replica
    OffsetsByName listed;        // by partition: the affected records
    OffsetsByName calledSaved;   // by partition: those of them that the steps are to save
    OffsetsByName served;        // by given replica, and for all of them by partition
    OffsetsByName intact;        // by partition: also in renamed files of the given replicas
};

/// How often the rules had something to judge.
struct Tally {
    int changes = 0;
    int acceptedLosses = 0;
    int printedLosses = 0;
    int restoresFromCopies = 0;
    int promises = 0;
};

class SeedTrial {
public:
    SeedTrial(std::uint64_t seed, const fs::path& store, Tally& tally)
        : cluster_(seed, store, home_ / "damaged")
        , tally_(tally)
    {
        for (const auto& [name, partition] : cluster_.partitions()) {
            for (const std::string& replica : partition.replicas) {
                const auto leadsToReplica = [&replica](const std::string& path) { return replica.starts_with(path); };
                if (std::ranges::any_of(cluster_.paths(), leadsToReplica)) {
                    givenReplicas_[name].push_back(replica);
                }
                onAnyBroker_[name] |= partition.recorded.intactIn(cluster_.root() / replica, LogFiles::AlsoRenamed);
            }
        }
    }

    const DamagedCluster& cluster() const { return cluster_; }

    /// Returns the violations, one in each line.
    std::string run()
    {
        resetFiles();
        before_ = observe();
        judgeClaimsOfLoss();

        const Words repair = Words{"repair"} + cluster_.paths();
        const Words onePartition{"--partition", cluster_.firstPartition()};
        for (const Words& level : {Words{"--lossless"}, Words{}}) {
            tryChange(repair + level);
            tryChange(repair + level + Words{"--finding", anyFindingId()});
            tryChange(repair + level + onePartition);
        }
        tryChange(repair + Words{"--lossless", "--restore-bits"});
        tryChange(repair + Words{"--accept-loss"}); // which cannot be combined with --finding
        tryChange(repair + Words{"--accept-loss"} + onePartition);

        const bool isOnlyPartitionGiven = cluster_.paths().front() == cluster_.firstReplica();
        const fs::path replica = cluster_.firstReplica();
        tryChange({"clean", isOnlyPartitionGiven ? replica : replica.parent_path()});

        tryPrintedSteps();
        tryWhatIsCalledSaved();
        return violations_;
    }

private:
    const DamagedCluster::Partition& partition(const std::string& name) const { return cluster_.partitions().at(name); }

    void report(const std::string& violation)
    {
        violations_ += fmt::format("seglens {}: {}\n", fmt::join(command_, " "), violation);
    }

    /// Reports the live records among these offsets, if there are any.
    void forbid(const RecordOffsets& offsets, const std::string& name, const std::string& violation)
    {
        const RecordOffsets records = offsets & partition(name).live;
        if (records.any()) {
            const std::vector<std::int64_t> list = listOfOffsets(records);
            report(
                fmt::format("{} records of {} ({} to {}) {}", list.size(), name, list.front(), list.back(), violation));
        }
    }

    /// Makes a copy of the damaged cluster the working directory, and forgets all journals.
    void resetFiles()
    {
        if (!areFilesChanged_) {
            return;
        }
        fs::current_path(home_);
        fs::remove_all("state");
        fs::remove_all("cluster");
        copyTree(cluster_.root(), "cluster");
        fs::current_path("cluster");
        areFilesChanged_ = false;
    }

    /// An account leaves out its path if only one was given, and its directory if that path is the partition.
    bool isAccountOf(const Json& account, const std::string& replica) const
    {
        const std::string path = account.value("path", cluster_.paths().front());
        const fs::path dir = account.value("dir", path);
        return replica.starts_with(path) && dir.filename() == fs::path(replica).filename();
    }

    Observation observe() const
    {
        Observation seen;
        seen.answer = runProgram(Words{"check", "--json"} + cluster_.paths()).json();
        for (const Json& loss : seen.answer.at("verdict").at("loss").at("partitions")) {
            const std::string name = loss.at("partition");
            seen.calledMissing[name] = offsetsOfRanges(loss.at("missing").at("ranges"));
            seen.shownAsLost[name] = seen.calledMissing[name] | offsetsOfRanges(loss.at("suspected").at("ranges"));
        }
        for (const Json& affected : seen.answer.at("verdict").value("affected", Json::array())) {
            const std::string name = affected.at("partition");
            for (const Json& entry : affected.at("entries")) {
                seen.listed[name] |= offsetsOfRanges(entry.at("ranges"));
                if (hasWord(
                        {"saved", "saved-after-skip", "may-need-rereading", "may-have-been-read", "replaced-values"},
                        entry.at("after"))) {
                    seen.calledSaved[name] |= offsetsOfRanges(entry.at("ranges"));
                }
            }
        }

        for (const auto& [name, replicas] : givenReplicas_) {
            for (const std::string& replica : replicas) {
                seen.served[replica] = partition(name).recorded.intactIn(replica, LogFiles::Served);
                seen.served[name] |= seen.served[replica];
                seen.intact[name] |= partition(name).recorded.intactIn(replica, LogFiles::AlsoRenamed);
                for (const Json& account : seen.answer.at("accounts")) {
                    if (isAccountOf(account, replica)) {
                        seen.shownAsDamage[replica] |= damageInAccount(account);
                    }
                }
            }
        }
        return seen;
    }

    /// One of the findings that `check` reports, and if there are problems, one of those.
    std::string anyFindingId()
    {
        std::set<std::string> ids;
        for (const Json& finding : before_.answer.at("findings")) {
            if (finding.at("severity") != "info" || finding.at("repair").at("verb") == "clean") {
                ids.insert(finding.at("id").get<std::string>());
            }
        }
        return ids.empty() ? "idx-orphan" : cluster_.pick(Words(ids.begin(), ids.end()));
    }

    /// Rule 4, for what `check` and a plan say before anything is changed.
    void judgeClaimsOfLoss()
    {
        command_ = Words{"check"} + cluster_.paths();
        for (const auto& [name, replicas] : givenReplicas_) {
            forbid(before_.calledMissing[name] & before_.intact[name], name, "are called lost, but are intact");
        }

        command_ = Words{"repair", "--lossless", "--dry-run"} + cluster_.paths();
        const std::string plan = runProgram(command_).out;
        for (const auto& [name, replicas] : givenReplicas_) {
            const bool isAnyLost = (partition(name).live & ~onAnyBroker_[name]).any();
            if (!isAnyLost && mentions(plan, "No broker has these records of " + name)) {
                report(fmt::format("the plan says that no broker has records of {}, but all are intact", name));
            }
        }
    }

    /// Rule 5. A step that needs a copy is covered by rule 6, and a lossless one by the levels of `repair`.
    void tryPrintedSteps()
    {
        for (const Json& step : before_.answer.at("steps")) {
            std::istringstream line(step.at("command").is_null() ? "" : step.at("command").get<std::string>());
            const Words words{std::istream_iterator<std::string>(line), {}};
            if (step.at("kind") != "repair" || !hasWord(words, "repair") || hasWord(words, "COPY") ||
                hasWord(words, "--lossless")) {
                continue;
            }

            OffsetsByName accepted = tryChange({words.begin() + 1, words.end()});
            tally_.printedLosses += accepted.empty() ? 0 : 1;
            for (const auto& [name, replicas] : givenReplicas_) {
                forbid(accepted[name] & onAnyBroker_[name], name, "are given up by a printed step, but are intact");
            }
        }
    }

    /// Rule 7, for all printed repairs in their order.
    void tryWhatIsCalledSaved()
    {
        if (before_.calledSaved.empty()) {
            return;
        }
        resetFiles();
        areFilesChanged_ = true;
        ++tally_.promises;
        command_ = Words{"check"} + cluster_.paths();
        const std::string failures = StepBench::followRepairs(before_.answer.at("steps"));

        for (const auto& [name, replicas] : givenReplicas_) {
            RecordOffsets served;
            for (const std::string& replica : replicas) {
                served |= partition(name).recorded.intactIn(replica, LogFiles::Served);
            }
            forbid(before_.calledSaved[name] & ~served, name, "are called saved, but are not. " + failures);
            forbid(before_.served[name] & ~served & ~before_.listed[name], name,
                   "are lost by the steps, but not listed");
        }
    }

    /// Runs a command on the damaged files and judges the result. Returns what it has accepted as lost.
    OffsetsByName tryChange(const Words& command)
    {
        constexpr int kRefused = 4;
        resetFiles();
        command_ = command;
        const CliRun run = runProgram(command + Words{"--yes", "--json"});
        if (run.exitCode > 1 && run.exitCode != kRefused) {
            report(fmt::format("exit code {}: {}", run.exitCode, run.err));
        }
        const Json result = run.out.empty() ? Json::object() : run.json();
        if (result.value("changes", Json::array()).empty()) {
            return {};
        }
        areFilesChanged_ = true;

        OffsetsByName accepted = acceptedBy(result.at("plans"));
        judgeLimitsOfCommand(accepted);

        // Several levels often make the same change, which is judged only once to save time.
        Json change = Json::array();
        for (const Json& plan : result.at("plans")) {
            change.push_back(Json::array({plan.at("partitionPath"), plan.at("steps"), plan.at("lost")}));
        }
        if (judgedChanges_.insert(change.dump()).second) {
            judgeChange(accepted);
        }
        return accepted;
    }

    /// Rule 3.
    void judgeLimitsOfCommand(const OffsetsByName& accepted)
    {
        const bool mustBeLossless = hasWord(command_, "--lossless") || hasWord(command_, "clean");
        for (const auto& [name, offsets] : accepted) {
            const bool isFilteredOut = hasWord(command_, "--partition") && !hasWord(command_, name);
            if (mustBeLossless || isFilteredOut || !givenReplicas_.contains(name)) {
                report(fmt::format("the plan accepts a loss in {}", name));
            }
        }
    }

    /// Rules 1, 2, 4, 6 and 7.
    void judgeChange(OffsetsByName accepted)
    {
        ++tally_.changes;
        tally_.acceptedLosses += accepted.empty() ? 0 : 1;
        Observation after = observe();
        if (accepted.empty() && after.answer.at("verdict").at("loss").at("givenUp") != 0) {
            report("the plan lists no loss, but the next check shows one as accepted");
        }

        for (const auto& [name, replicas] : givenReplicas_) {
            forbid(before_.intact[name] & ~after.intact[name] & ~accepted[name], name, "have vanished");
            forbid(before_.intact[name] & accepted[name], name, "are accepted as lost, but were intact");
            forbid(accepted[name] & ~before_.listed[name], name, "are accepted as lost, but were not listed");

            RecordOffsets accountedFor = after.served[name] | after.shownAsLost[name] | accepted[name];
            for (const std::string& replica : replicas) {
                accountedFor |= after.shownAsDamage[replica];
                judgeDamageOfReplica(name, replica, accepted[name], after);
            }
            forbid(before_.shownAsLost[name] & ~accountedFor, name, "are still lost, but no longer shown");
        }

        for (const auto& [name, replicas] : givenReplicas_) {
            const std::string& replica = replicas.front();
            const RecordOffsets known = accepted[name] | before_.shownAsDamage[replica];
            restoreFromCopy(name, replica, known & partition(name).live & ~after.served[replica]);
        }
    }

    /// A gap stays a problem although other replicas have its records, because replication only appends.
    void judgeDamageOfReplica(const std::string& name, const std::string& replica, const RecordOffsets& accepted,
                              Observation& after)
    {
        const RecordOffsets stillLacked = before_.shownAsDamage[replica] & ~after.served[replica];
        const RecordOffsets hidden = stillLacked & ~after.shownAsDamage[replica] & ~accepted;
        if (hidden.none()) {
            return;
        }

        const std::vector<std::int64_t> own = listOfOffsets(after.served[replica]);
        const RecordOffsets willBeFetched = after.served[name] & ~offsetRange(0, own.empty() ? 0 : own.back());
        forbid(hidden & ~willBeFetched, name, fmt::format("are still not in {}, but no longer shown", replica));
    }

    void restoreFromCopy(const std::string& name, const std::string& replica, const RecordOffsets& lacked)
    {
        if (lacked.none()) {
            return;
        }
        ++tally_.restoresFromCopies;
        const CliRun run = runProgram({"repair", replica, "--replica", cluster_.undamaged() / replica, "--yes"});
        forbid(lacked & ~partition(name).recorded.intactIn(replica, LogFiles::Served), name,
               fmt::format("do not come back from a copy of {} afterwards. {}", replica, run.err));
    }

    StepBench bench_;
    fs::path home_ = fs::current_path();
    DamagedCluster cluster_;
    Tally& tally_;
    ReplicasByPartition givenReplicas_; // of the damaged partitions
    OffsetsByName onAnyBroker_;         // intact in the damaged cluster, by partition
    Observation before_;
    std::set<std::string> judgedChanges_;
    bool areFilesChanged_ = true;
    Words command_; // the one that is being judged
    std::string violations_;
};

constexpr int kUsualSeeds = 50;
constexpr int kSeedsOfFullRun = 100;

int numberOfSeeds()
{
    const int given = qEnvironmentVariableIntValue("SEGLENS_ROUNDS");
    if (given > 0) {
        return given;
    }
    return isFullRun() ? kSeedsOfFullRun : kUsualSeeds;
}

} // namespace

class TestRandomRepairs : public QObject {
    Q_OBJECT

    QTemporaryDir store_;
    Tally tally_;
    int seedsTried_ = 0;

private Q_SLOTS:
    /// A repair syncs every file, which on a disk would take most of the time.
    void initTestCase()
    {
        if (QFileInfo(QStringLiteral("/dev/shm")).isWritable()) {
            qputenv("TMPDIR", "/dev/shm");
        }
    }

    void aDamagedCluster_data()
    {
        QTest::addColumn<std::uint64_t>("seed");
        for (int round = 0; round < numberOfSeeds(); ++round) {
            const std::uint64_t seed = sampleSeed() + static_cast<std::uint64_t>(round);
            QTest::newRow(fmt::format("seed {}", seed).c_str()) << seed;
        }
    }

    void aDamagedCluster()
    {
        QFETCH(std::uint64_t, seed);
        SeedTrial trial(seed, store_.path().toStdString(), tally_);
        const std::string violations = trial.run();
        ++seedsTried_;

        const std::string keep = qEnvironmentVariable("SEGLENS_KEEP").toStdString();
        if (!violations.empty() && !keep.empty()) {
            copyTree(trial.cluster().root(), fmt::format("{}/seed-{}", keep, seed));
        }
        QVERIFY2(violations.empty(), fmt::format("\n{}{}", trial.cluster().story(), violations).c_str());
    }

    /// A program that refused every repair would break none of the rules.
    void theSeedsReachEveryRule()
    {
        if (seedsTried_ < kUsualSeeds) {
            QSKIP("Too few seeds were tried.");
        }
        qInfo("%d changes, %d with a loss, %d of them printed, %d restores from a copy", tally_.changes,
              tally_.acceptedLosses, tally_.printedLosses, tally_.restoresFromCopies);
        QVERIFY(tally_.promises >= seedsTried_ / 20);
        QVERIFY(tally_.changes >= seedsTried_);
        QVERIFY(tally_.acceptedLosses >= seedsTried_ / 4);
        QVERIFY(tally_.printedLosses >= seedsTried_ / 20);
        QVERIFY(tally_.restoresFromCopies >= seedsTried_ / 4);
    }
};

QTEST_APPLESS_MAIN(TestRandomRepairs)
#include "tst_random_repairs.moc"
