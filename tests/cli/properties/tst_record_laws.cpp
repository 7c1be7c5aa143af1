// Two laws that hold for every case, and need no expected value:
//
//   figures  The headline has the largest figure or the total. The report's table shows the list of affected records,
//            which adds up with the intact ones, and its time span is that of the records.
//   promise  After the printed repairs, what the list called saved is readable, and only listed records are gone.
//
// They read some prose, so each is also shown to notice a planted violation.

#include <QDateTime>
#include <QRegularExpression>
#include <QTest>

#include "core/diagnosis/offsets/affected_json.h"
#include "tests/cli/case_steps.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

using namespace Qt::StringLiterals;

namespace {

namespace fs = std::filesystem;
using core::OffsetSet;
using test::Json;
using test::StepBench;

QRegularExpressionMatch firstMatchIn(const QString& text, const QString& pattern)
{
    return QRegularExpression(pattern).match(text);
}

OffsetSet spanThrough(std::int64_t first, std::int64_t last)
{
    return OffsetSet({core::OffsetSpan{core::Offset{first}, core::Offset{last + 1}}});
}

/// What the program says about the folder `case`.
struct LawAnswers { // NOLINT(bugprone-exception-escape): the destructor of Json allocates
    Json check = StepBench::run("check case --source crashed --now 2027-01-02 --json").json();
    core::AffectedRecords list =
        core::affectedFromJson(check.value(Json::json_pointer("/verdict/affected"), Json()).dump());

    static QString report()
    {
        const std::string text = StepBench::run("report case --source crashed --now 2027-01-02 -o -").out;
        return QString::fromStdString(text).remove(u',');
    }

    /// By partition, on any replica.
    std::map<std::string, OffsetSet> offsetsIn(const std::set<std::string>& states) const
    {
        std::map<std::string, OffsetSet> all;
        for (const Json& account : check.at("accounts")) {
            OffsetSet& own = all[fs::path(account.value("dir", "")).filename()];
            for (const Json& range : account.at("ranges")) {
                if (states.contains(range.at("state"))) {
                    own = own | spanThrough(range.at("firstOffset"), range.at("lastOffset"));
                }
            }
        }
        return all;
    }
};

bool headlineHasLargestSkip(const LawAnswers& answers, const QString& report)
{
    std::int64_t largest = 0;
    for (const Json& finding : answers.check.at("findings")) {
        for (const Json& effect : finding.value(Json::json_pointer("/consumers/effects"), Json::array())) {
            largest = effect.at("kind") == "skips" ? std::max<std::int64_t>(largest, effect.at("records")) : largest;
        }
    }
    const auto stated = firstMatchIn(report.section(u"**"_s, 1, 1), uR"(skip up to (\d+) records)"_s);
    return !stated.hasMatch() || stated.captured(1).toLongLong() >= largest;
}

bool tableAddsUp(const LawAnswers& answers, const QString& report)
{
    std::int64_t unshown = 0;
    for (const core::AffectedPartition& partition : answers.list.partitions) {
        std::int64_t offsets = 0;
        for (const core::AffectedEntry& entry : partition.entries) {
            unshown += entry.count;
            offsets += entry.offsets.size();
        }
        if (offsets != partition.offsets().size()) {
            return false;
        }
    }
    for (const auto& row : QRegularExpression(uR"((\d+)\*\*\n  - Offsets:)"_s).globalMatch(report)) {
        unshown -= row.captured(1).toLongLong();
    }

    const auto others = firstMatchIn(report, uR"(The other (\d+) of the partition's)"_s);
    if (unshown != 0 || !others.hasMatch()) {
        return unshown == 0;
    }
    const core::AffectedPartition& only = answers.list.partitions.at(0);
    return others.captured(1).toLongLong() == (answers.offsetsIn({"readable"})[only.name] - only.offsets()).size();
}

/// The timestamp of this record on each replica that has it.
std::vector<std::int64_t> timestampsAt(const std::string& partition, core::Offset offset)
{
    std::vector<std::int64_t> times;
    const std::string at = std::to_string(offset.value);
    for (const auto& entry : fs::recursive_directory_iterator("case")) {
        if (entry.path().filename() != partition) {
            continue;
        }
        const std::string rows = test::runCli({"records", entry.path(), "--from", at, "--to", at, "--jsonl"}).out;
        if (const auto time = firstMatchIn(QString::fromStdString(rows), uR"("timestamp":(\d+))"_s); time.hasMatch()) {
            times.push_back(time.captured(1).toLongLong());
        }
    }
    return times;
}

bool timesAreThoseOfTheRecords(const LawAnswers& answers, const QString& report)
{
    const auto said = firstMatchIn(
        report,
        uR"(\nThe affected records were written (?:on|between) (\S+) (?:between )?(\S+) and (\S+ )?(\S+) UTC\.)"_s);
    if (!said.hasMatch()) {
        return true;
    }
    const core::AffectedPartition& only = answers.list.partitions.at(0);
    const auto isNear = [&only](core::Offset offset, const QString& day, const QString& minute) {
        const qint64 stated = QDateTime::fromString(day + u'T' + minute + u":00Z"_s, Qt::ISODate).toMSecsSinceEpoch();
        const std::vector<std::int64_t> times = timestampsAt(only.name, offset);
        return times.empty() ||
               std::ranges::any_of(times, [stated](auto each) { return qAbs(each - stated) <= 60'000; });
    };
    const QString lastDay = said.captured(3).isEmpty() ? said.captured(1) : said.captured(3).trimmed();
    return isNear(only.offsets().first(), said.captured(1), said.captured(2)) &&
           isNear(only.offsets().spans().back().to + -1, lastDay, said.captured(4));
}

/// Returns false if a repair needs the user, so that the promise cannot be tried.
bool runPrintedRepairs(const LawAnswers& answers)
{
    for (const Json& step : answers.check.at("steps")) {
        const std::string command = step.at("command").is_null() ? "" : step.at("command");
        if (step.at("kind") != "repair" && step.at("kind") != "fetch") {
            continue;
        }
        if (!command.starts_with("seglens repair case") || test::mentions(command, "COPY")) {
            return false;
        }
        StepBench::run(command.substr(command.find(' ')) + " --yes");
    }
    return true;
}

bool promiseIsKept(const LawAnswers& before, const LawAnswers& after)
{
    std::map<std::string, OffsetSet> promised = before.offsetsIn({"readable"});
    for (const core::AffectedPartition& partition : before.list.partitions) {
        OffsetSet& own = promised[partition.name];
        for (const core::AffectedEntry& entry : partition.entries) {
            const bool isSaved = core::endsIntact(entry.after) && entry.after != core::StateAfter::Refetched;
            own = isSaved ? own | entry.offsets : own - entry.offsets;
        }
    }
    std::map<std::string, OffsetSet> kept = after.offsetsIn({"readable", "compacted", "tiered", "deleted"});
    return std::ranges::all_of(promised, [&kept](const auto& each) {
        return !kept.contains(each.first) || (each.second - kept[each.first]).empty(); // a directory can be renamed
    });
}

} // namespace

class TestRecordLaws : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void bothHold_data()
    {
        QTest::addColumn<QString>("name");
        for (const std::string group : {"account", "affected", "clusters", "drills", "incidents"}) {
            test::Sample sample(40);
            for (const std::string& name : test::fixtureNames(group)) {
                if (!sample.skips() || name == "clusters/old-topic-dir-electable") {
                    QTest::newRow(name.c_str()) << QString::fromStdString(name);
                }
            }
        }
    }

    void bothHold()
    {
        QFETCH(QString, name);
        const StepBench bench;
        test::copyTree(test::fixture(name.toStdString()), "case");
        const LawAnswers before;
        if (before.check.value("verdict", Json()).is_null()) {
            QSKIP("The folder is not one case.");
        }

        const QString report = LawAnswers::report();
        QVERIFY2(headlineHasLargestSkip(before, report), qPrintable(report));
        QVERIFY2(tableAddsUp(before, report), qPrintable(report));
        QVERIFY2(timesAreThoseOfTheRecords(before, report), qPrintable(report));
        QVERIFY2(!runPrintedRepairs(before) || promiseIsKept(before, LawAnswers()), qPrintable(report));
    }

    void wrongFiguresAreNoticed()
    {
        const StepBench bench;
        test::copyTree(test::sourceDir() + "/resources/demo", "case");
        const LawAnswers demo;
        const QString report = LawAnswers::report();
        const auto notices = [&](const auto& law, const QString& right, const QString& wrong) {
            return law(demo, report) && !law(demo, QString(report).replace(right, wrong));
        };
        QVERIFY(notices(headlineHasLargestSkip, u"314"_s, u"313"_s));
        QVERIFY(notices(tableAddsUp, u"314"_s, u"313"_s));
        QVERIFY(notices(timesAreThoseOfTheRecords, u"16:38"_s, u"2025-03-05 08:03"_s));
    }

    void aWrongRemainderIsNoticed()
    {
        const StepBench bench;
        test::copyTree(test::fixture("affected/plan-hides-index"), "case");
        const LawAnswers answers;
        QString report = LawAnswers::report();
        QVERIFY(tableAddsUp(answers, report));
        QVERIFY(!tableAddsUp(answers, report.replace(u"The other "_s, u"The other 1"_s)));
    }

    void aBrokenPromiseIsNoticed()
    {
        const StepBench bench;
        test::copyTree(test::fixture("affected/double-compressed"), "case");
        LawAnswers before;
        QVERIFY(runPrintedRepairs(before));
        const LawAnswers after;
        QVERIFY(promiseIsKept(before, after));

        before.list.partitions.at(0).entries.at(0).after = core::StateAfter::Saved;
        QVERIFY(!promiseIsKept(before, after));
        before.list = {};
        QVERIFY(!promiseIsKept(before, after));
    }
};

QTEST_GUILESS_MAIN(TestRecordLaws)
#include "tst_record_laws.moc"
