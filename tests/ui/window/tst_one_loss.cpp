// A loss is one figure. For every recorded case, `check`, `preview`, the plan, the report and the window's banner must
// give the same offsets as missing already, and the same as discarded by a start. Single cases then tie those figures
// to what real brokers did, or to arithmetic.

#include <QRegularExpression>
#include <QTest>

#include <filesystem>
#include <map>
#include <set>

#include "core/diagnosis/answer/brief.h"
#include "core/diagnosis/headlines/source_question.h"
#include "core/io/path.h"
#include "core/storage/open/open_input.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"
#include "tests/support/shown_window.h"
#include "ui/document/checks.h"
#include "ui/widgets/elided_label.h"
#include "ui/window/verdict_bar.h"

using test::Json;
using test::mentions;
using test::runCli;

namespace {

namespace fs = std::filesystem;

/// The members of a `loss` object that all commands share.
std::string figuresIn(const Json& loss)
{
    Json figures;
    for (const char* const key : {"missing", "suspected", "givenUp", "discarded", "partitions"}) {
        figures[key] = loss.at(key);
    }
    return figures.dump();
}

core::OffsetSet offsetsOfRanges(const Json& ranges)
{
    std::vector<core::OffsetSpan> spans;
    spans.reserve(ranges.size());
    for (const Json& range : ranges) {
        spans.push_back({{range.at("from").get<std::int64_t>()}, {range.at("to").get<std::int64_t>()}});
    }
    return core::OffsetSet(std::move(spans));
}

/// Whether the text counts so many records. Digits are grouped differently in the terminal and in the window.
bool namesCount(std::string text, std::int64_t count)
{
    std::erase(text, ',');
    const std::string number = ' ' + std::to_string(count);
    return mentions(text, number + " record") || mentions(text, number + " acknowledged record");
}

/// Adds up the counts that the first group of `pattern` captures. A match that is repeated counts once.
std::int64_t sumOfCounts(const char* pattern, const std::string& text)
{
    std::map<QString, std::int64_t> counts;
    const QRegularExpression expression(QString::fromLatin1(pattern));
    for (const QRegularExpressionMatch& match : expression.globalMatch(QString::fromStdString(text))) {
        counts[match.captured()] = match.captured(1).toLongLong();
    }
    std::int64_t sum = 0;
    for (const auto& [words, count] : counts) {
        sum += count;
    }
    return sum;
}

/// The report's table of records has "Gone: 49", and a headline need not repeat that. The records of a corrupt batch
/// that can still be decoded have a row of their own.
bool listsAsGone(std::string page, std::int64_t count)
{
    std::erase(page, ',');
    const std::string number = std::to_string(count) + "**";
    return mentions(page, "**Gone: " + number) || mentions(page, "**Gone: up to " + number) ||
           sumOfCounts(R"(\*\*(?:Gone|Readable but unverified): (\d+)\*\*)", page) == count;
}

/// "20 records are corrupt. A start without the repair discards 60 more." The first count can be part of the discard.
/// No headline joins two problems, so each of several names only its own part.
bool namesDiscard(std::string text, const Json& loss)
{
    const std::int64_t discarded = loss.at("discarded");
    std::int64_t more = discarded;
    for (const Json& partition : loss.at("partitions")) {
        more -= core::commonOffsets(offsetsOfRanges(partition.at("missing").at("ranges")),
                                    offsetsOfRanges(partition.at("discarded").at("ranges")))
                    .size();
    }
    std::erase(text, ',');
    return namesCount(text, discarded) || mentions(text, ' ' + std::to_string(more) + " more.") ||
           sumOfCounts(R"(discards? [a-z ]*(\d+) (?:acknowledged )?records of [^.]*)", text) == discarded;
}

/// The headline of a log that has lost its first segments names the offset at which it now begins, and no count.
bool namesMissingBeginning(const std::string& text, const Json& loss)
{
    const Json& partitions = loss.at("partitions");
    if (partitions.size() != 1 || partitions.at(0).at("missing").at("ranges").size() != 1) {
        return false;
    }
    const Json& end = partitions.at(0).at("missing").at("ranges").at(0).at("to");
    return mentions(text, "below offset " + end.dump() + " are missing");
}

/// The offsets that the plans of `repair --accept-loss` give up, by partition.
std::map<std::string, core::OffsetSet> lostByPlans(const Json& plans)
{
    std::map<std::string, core::OffsetSet> lost;
    for (const Json& plan : plans) {
        for (const char* const key : {"lost", "givenUp"}) {
            for (const Json& range : plan.value(key, Json::array())) {
                core::OffsetSet& own = lost[core::lastName(range.value("dir", ""))];
                own = own | offsetsOfRanges(Json::array({range}));
            }
        }
    }
    return lost;
}

std::string bannerOf(const test::ShownWindow& shown)
{
    return shown.window->verdictBar()->findChild<ui::ElidedLabel*>()->text().toStdString();
}

Json lossOfCheck(const std::string& path, const std::string& backups)
{
    return runCli({"check", path, "--json", "--backup", backups}).json().at("verdict").at("loss");
}

std::string backupsOf(const test::ScratchCopy& copy)
{
    return copy.temporary.path().toStdString() + "/backup";
}

} // namespace

class TestOneLoss : public QObject {
    Q_OBJECT

    static void addCase(const std::string& name, const std::string& folder)
    {
        const core::Result<core::Opened> opened = core::openInput(folder);
        if (opened && opened.value().match != core::Opened::Match::Nothing) {
            QTest::newRow(name.c_str()) << QString::fromStdString(folder);
        }
    }

    /// `preview` predicts a crashed broker, so the others are given the same source.
    static std::vector<std::string> command(std::vector<std::string> args, const std::string& backups)
    {
        args.insert(args.end(), {"--source", "crashed", "--backup", backups});
        return args;
    }

    static void comparePreview(const std::string& path, const Json& verdict)
    {
        const Json preview = runCli({"preview", path, "--json", "--source", "crashed"}).json();
        if (!preview.contains("loss") || preview.at("loss").at("logsRead") == false) {
            return;
        }
        QCOMPARE(figuresIn(preview.at("loss")), figuresIn(verdict.at("loss")));

        const std::string text = runCli({"preview", path, "--source", "crashed"}).out;
        for (const char* const figure : {"missing", "suspected", "discarded"}) {
            const std::int64_t count = verdict.at("loss").at(figure);
            QVERIFY2(count == 0 || namesCount(text, count), text.c_str());
        }
    }

    static void compareReport(const std::string& path, const Json& loss, const std::string& backups)
    {
        const std::string file = backups + ".json";
        runCli(command({"report", path, "--length", "short", "--output", file}, backups));
        const Json report = Json::parse(test::asText(test::readFile(file)));
        QCOMPARE(figuresIn(report.at("report").at("verdict").at("loss")), figuresIn(loss));

        const std::string page = runCli(command({"report", path, "--length", "short", "--output", "-"}, backups)).out;
        const auto figure = [&loss](const char* name) { return loss.at(name).get<std::int64_t>(); };
        const std::string words = QString::fromStdString(page).replace(u'*', u' ').toStdString();
        const std::int64_t gone = figure("missing") + figure("suspected");
        QVERIFY2(gone == 0 || namesCount(words, gone) || listsAsGone(page, gone), page.c_str());
        QVERIFY2(figure("discarded") == 0 || namesDiscard(words, loss), page.c_str());
    }

    /// Where a plan gives up records of a partition, they are those that the check has called missing.
    static void comparePlan(const std::string& path, const Json& loss, const std::string& backups)
    {
        const Json result =
            runCli(command({"repair", path, "--dry-run", "--accept-loss", "--restore-bits", "--json"}, backups)).json();
        const std::map<std::string, core::OffsetSet> planned = lostByPlans(result.value("plans", Json::array()));
        for (const Json& partition : loss.at("partitions")) {
            const auto lost = planned.find(partition.at("partition").get<std::string>());
            if (lost == planned.end() || lost->second.empty() || partition.at("missing").at("count") == 0) {
                continue;
            }
            const core::OffsetSet missing = offsetsOfRanges(partition.at("missing").at("ranges")) |
                                            offsetsOfRanges(partition.at("suspected").at("ranges"));
            // JSON lists only the first 100 ranges of a loss. The count below covers the others.
            const bool isCutOff = partition.at("missing").at("ranges").size() == 100;
            const core::OffsetSet listed = isCutOff ? lost->second.below(missing.spans().back().to) : lost->second;
            QVERIFY2((listed - missing).empty(), (partition.dump() + result.dump()).c_str());
            QCOMPARE(lost->second.size(), partition.at("missing").at("count").get<std::int64_t>() +
                                              partition.at("suspected").at("count").get<std::int64_t>());
        }
    }

    static void compareBanner(const std::string& path, const std::string& backups)
    {
        const test::ShownWindow shown(path, backups);
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady() && ui::Checks::of(shown.document()).isAssessed(), 120'000);
        const Json loss = lossOfCheck(path, backups);

        // While it is unknown whether the broker crashed, the loss is what one answer to that question means.
        const ui::BarWords& words = shown.window->verdictBar()->words();
        const auto assessment = ui::Checks::of(shown.document()).assessment();
        const bool asksForSource = assessment->question != nullptr;
        // A worse problem that loses records with either answer has the headline, and the question has no figure.
        if (asksForSource && !assessment->question->decidesLoss && assessment->question->incident > 0) {
            QCOMPARE(words.headline.toStdString(), core::english(assessment->incidents.front().title));
            return;
        }
        const std::string said = (asksForSource ? words.details : words.loss).join(u' ').toStdString();
        for (const char* const figure : {"missing", "suspected", "discarded"}) {
            const std::int64_t count = loss.at(figure);
            const bool namesOffsets = std::string_view(figure) == "missing" && namesMissingBeginning(said, loss);
            QVERIFY2(count == 0 || namesCount(said, count) || namesOffsets, said.c_str());
        }
        QCOMPARE(words.loss.isEmpty(), asksForSource || loss.at("partitions").empty());
    }

private Q_SLOTS:
    void allAnswersAgree_data()
    {
        QTest::addColumn<QString>("folder");
        for (const auto& [group, stride] :
             {std::pair("account", 16), std::pair("clusters", 10), std::pair("drills", 18), std::pair("incidents", 16),
              std::pair("situations", 20), std::pair("reports", 43)}) {
            test::Sample sample(stride);
            for (const std::string& name : test::fixtureNames(group)) {
                if (!sample.skips()) {
                    addCase(name, test::fixture(name));
                }
            }
        }

        test::Sample sample(60);
        for (const std::string& name : test::fixtureNames("recovery")) {
            std::set<std::string> folders;
            for (const auto& entry : fs::recursive_directory_iterator(test::fixture(name))) {
                if (entry.path().filename() == "before") {
                    folders.insert(entry.path().string());
                }
            }
            for (const std::string& folder : folders) {
                if (!sample.skips()) {
                    addCase(name + folder.substr(test::fixture(name).size()), folder);
                }
            }
        }
    }

    void allAnswersAgree()
    {
        QFETCH(QString, folder);
        const std::string path = folder.toStdString();
        const QTemporaryDir temporary;
        const std::string backups = temporary.path().toStdString() + "/backup";
        const Json check = runCli(command({"check", path, "--json"}, backups)).json();
        const Json verdict = check.value("verdict", Json());
        if (verdict.is_null()) {
            return;
        }
        const Json& loss = verdict.at("loss");
        if (const std::int64_t discarded = loss.at("discarded"); discarded > 0) {
            const std::string text = runCli(command({"check", path}, backups)).out;
            QVERIFY2(namesDiscard(text, loss), text.c_str());
        }

        comparePreview(path, verdict);
        compareReport(path, loss, backups);
        if (loss.at("missing") > 0) {
            comparePlan(path, loss, backups);
        }
        compareBanner(path, backups);
    }

    /// Brokers 1 and 2 lack the offsets from 680 and 800 on, and broker 3 has them up to 879.
    void previewNamesWhatAnElectionDiscards()
    {
        const std::string cluster = test::sourceDir() + "/resources/demo-cluster";
        const test::CliRun run = runCli({"preview", cluster});
        QCOMPARE(run.exitCode, 1);
        QVERIFY2(namesCount(run.out.substr(0, run.out.find('\n')), 200), run.out.c_str());

        const Json loss = runCli({"preview", cluster, "--json"}).json().at("loss");
        QVERIFY(loss.at("missing") == 0);
        const Json discarded = loss.at("partitions").at(0).at("discarded");
        const std::vector<core::OffsetSpan> expected{core::OffsetSpan{core::Offset{680}, core::Offset{880}}};
        QVERIFY(offsetsOfRanges(discarded.at("ranges")) == core::OffsetSet(expected));
    }

    /// A real 3.9.2 broker emptied the segment, which held 780 records.
    void whatAStartDiscardsLeadsTheHeadline()
    {
        const std::string data = test::fixture("account/offsets-go-back") + "/offsets-go-back/data";
        const Json check = runCli({"check", data, "--json"}).json();
        QVERIFY(check.at("verdict").at("loss").at("discarded") == 780);
        QVERIFY(check.at("verdict").at("loss").at("missing") == 0); // every batch is valid
        const std::string title = check.at("incidents").at(0).at("title");
        QVERIFY2(namesCount(title.substr(0, title.find(". ")), 780), title.c_str());
        QVERIFY(namesCount(runCli({"preview", data}).out, 780));
    }

    /// The header of the compressed message of format 1 names offset 17, and its records begin at 13.
    void aFlippedBitInAnOldMessageIsNoLoss()
    {
        const std::string data = test::fixture("recovery/cases-4.4.0") + "/4.4.0/old-legacy-crc-unclean/before";
        const Json check = runCli({"check", data, "--json", "--source", "crashed"}).json();
        const Json& corrupt = check.at("accounts").at(0).at("ranges").at(1);
        QVERIFY(corrupt.at("firstOffset") == 13 && corrupt.at("correctable") == true);
        QVERIFY(check.at("verdict").at("loss").at("missing") == 0);
    }

    /// 300 of the 1,500 batches have a wrong CRC, and each has one record.
    void noTotalComesFromACappedList()
    {
        const test::ScratchCopy copy(test::fixture("account/many-corrupt-batches") + "/many-corrupt-batches");
        const std::vector<std::string> report{"report",   copy.path, "--length", "short",
                                              "--output", "-",       "--backup", backupsOf(copy)};
        QVERIFY(lossOfCheck(copy.path, backupsOf(copy)).at("missing") == 300);
        QVERIFY(mentions(runCli(report).out, " 300 records of t-0 are corrupt"));

        QCOMPARE(copy.change("repair", {"--accept-loss"}).exitCode, 0);
        const Json after = lossOfCheck(copy.path, backupsOf(copy));
        QVERIFY(after.at("missing") == 0 && after.at("givenUp") == 300);
        QVERIFY(mentions(runCli(report).out, " 300 records are permanently lost"));
        QVERIFY(!mentions(runCli({"check", copy.path + "/t-0", "--backup", backupsOf(copy)}).out, "compaction"));
    }

    /// A segment of 1,566 records is missing, and a zeroed page has destroyed 101 more.
    void theAllClearNamesAnAcceptedLoss()
    {
        const test::ScratchCopy copy(test::fixture("account/pictured") + "/pictured/data");
        const Json before = runCli({"check", copy.path, "--json"}).json();
        QVERIFY(before.at("incidents").at(2).at("severity") == "wrong"); // a length field, with intact records
        QCOMPARE(copy.change("repair", {"--accept-loss"}).exitCode, 0);

        const test::CliRun check = runCli({"check", copy.path, "--backup", backupsOf(copy)});
        QVERIFY2(check.exitCode == 0 && namesCount(check.out, 1667), check.out.c_str());
        const test::ShownWindow shown(copy.path, backupsOf(copy));
        QTRY_VERIFY(shown.isReady() && ui::Checks::of(shown.document()).isAssessed());
        QVERIFY2(namesCount(bannerOf(shown), 1667), bannerOf(shown).c_str());
    }

    void theBannerSaysThatTieredStorageWasNotRead()
    {
        const core::Coverage coverage{.uncompared = core::Tri::Yes, .remoteSegments = true};
        const core::Brief brief = core::briefOf(core::verdictOf({}, {.known = true}, coverage), coverage);
        QVERIFY(brief.adviceLimitsAllClear && core::english(brief.advice).find("tiered storage") != std::string::npos);
    }
};

QTEST_MAIN(TestOneLoss)
#include "tst_one_loss.moc"
