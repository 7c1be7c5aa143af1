// Words and orders: severities, verdict, the registry of checks.

#include <QtTest/QtTest>

#include <set>

#include "core/diagnosis/catalogue/finding_draft.h"
#include "core/diagnosis/check_partition/check_cache.h"
#include "core/report/ticket/report.h"
#include "tests/support/checked.h"
#include "tests/support/damage.h"

using core::Finding;
using core::Severity;

namespace {

Finding finding(Severity severity, const char* id = "x", const char* file = "", std::uint64_t pos = 0)
{
    Finding out;
    out.id = id;
    out.severity = severity;
    out.file = file;
    out.places = {{pos, 1, {}}};
    return out;
}

QString sentenceOf(const std::vector<Finding>& findings)
{
    return QString::fromStdString(english(core::sentenceOf(core::verdictOf(findings).problem)));
}

/// A log dir in which two files of segment 10 cannot be opened.
class PartlyUnreadable : public core::Directory {
public:
    explicit PartlyUnreadable(const test::FileMap& files)
        : files_(core::memoryDirectory(files))
    {
    }
    core::Result<std::vector<core::DirEntry>> list(const std::string& dir) const override
    {
        const core::Result<std::vector<core::DirEntry>> listed = files_->list(dir);
        if (!listed) {
            return listed.error();
        }
        std::vector<core::DirEntry> entries = listed.value();
        for (core::DirEntry& entry : entries) {
            entry.readable = !isDenied(entry.name);
        }
        return entries;
    }
    core::Result<core::FileContent> open(const std::string& path) const override
    {
        return isDenied(path) ? core::Error{core::Errc::Io, "permission denied"} : files_->open(path);
    }
    std::string displayPath(const std::string& path) const override { return path; }
    std::optional<std::string> diskPath() const override { return {}; }
    bool hasRootFiles() const override { return true; }

private:
    static bool isDenied(const std::string& name) { return name.ends_with("10.log") || name.ends_with("10.timeindex"); }
    std::shared_ptr<const core::Directory> files_;
};

test::PartitionBuilder thirtyRecords()
{
    test::PartitionBuilder builder;
    for (int i = 0; i < 3; ++i) {
        builder.segment().records(10);
    }
    return builder;
}

core::Verdict verdictOn(const std::shared_ptr<const core::Directory>& logDir, const core::CheckOptions& options = {})
{
    return test::assessed({logDir}, options).verdict;
}

} // namespace

class TestHealthVerdict : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void severityNamesAreTheCommandLines();
    void verdictNamesTheWorstFinding();
    void unreadDataIsNotHealthy();
    void lossWithoutRootFilesIsARisk();
    void checkAndReportShareOnePrediction();
    void findingsAreSortedWorstFirst();
    void everyCheckIsDescribed();
    void placeholdersAreDeclaredFacts();
};

void TestHealthVerdict::severityNamesAreTheCommandLines()
{
    const char* names[] = {"fatal", "offline", "loss", "wrong", "degraded", "info"};
    for (int i = 0; i < 6; ++i) {
        QCOMPARE(core::severityName(static_cast<Severity>(i)), std::string_view(names[i]));
        QCOMPARE(core::parseSeverity(names[i]), static_cast<Severity>(i));
    }
    QVERIFY(!core::parseSeverity("never"));
}

void TestHealthVerdict::verdictNamesTheWorstFinding()
{
    QCOMPARE(sentenceOf({}), QStringLiteral("No problems found."));
    QVERIFY(!core::verdictOf({}).problem.severity);
    const std::vector<Finding> normal{finding(Severity::Info)};
    QVERIFY(!core::verdictOf(normal).problem.severity);
    QCOMPARE(sentenceOf(normal), QStringLiteral("No problems found (1 informational finding)."));
    Finding worst = finding(Severity::Loss, "batch-crc-mismatch");
    worst.dir = "orders-0";
    worst.segment = core::Offset{1700};
    const std::string named = std::string(core::findCheck(worst.id)->title) + " in segment 1700";
    QCOMPARE(sentenceOf({worst}).toStdString(), named + ".");
    const std::vector<Finding> mixed{finding(Severity::Degraded), worst, finding(Severity::Info)};
    QCOMPARE(core::verdictOf(mixed).problem.severity, Severity::Loss);
    QCOMPARE(sentenceOf(mixed).toStdString(), named + ", and 1 more finding.");
    QCOMPARE(english(headlineOf(core::verdictOf(mixed, {}, {.partitions = 2}).problem)),
             named + " of orders-0, and 1 more finding");
}

void TestHealthVerdict::unreadDataIsNotHealthy()
{
    const test::FileMap files = thirtyRecords().files();
    const auto healthy = core::memoryDirectory(files);
    QCOMPARE(verdictOn(healthy).problem.rating, core::Rating::Healthy);
    QCOMPARE(verdictOn(healthy).startup.rating, core::Rating::Healthy);
    QVERIFY(english(verdictOn(healthy).notChecked.at(0)).ends_with("Records were not decoded."));
    const auto gaps = verdictOn(healthy, {.depth = core::Depth::Decode}).notChecked;
    QVERIFY(gaps.size() == 1 && english(gaps[0]).starts_with("The metadata log was not read"));

    const core::Verdict denied = verdictOn(std::make_shared<PartlyUnreadable>(files));
    QVERIFY(english(denied.notChecked.at(0)).starts_with("orders-0/00000000000000000010.log "));
    QVERIFY(english(denied.notChecked.at(1)).starts_with("orders-0/00000000000000000010.timeindex "));
    for (const core::Verdict& verdict :
         {denied, verdictOn(core::memoryDirectory({})), verdictOn(healthy, {.depth = core::Depth::Glance}),
          verdictOn(healthy, {.only = {"idx-missing"}}),
          core::verdictOf({}, {.known = true}, {.progress = core::Coverage::Progress::Reading})}) {
        QVERIFY(!verdict.complete && !verdict.notChecked.empty());
        QVERIFY(verdict.problem.rating != core::Rating::Healthy);
        QCOMPARE(verdict.startup.rating, core::Rating::Unknown);
        QVERIFY(verdict.action.advice != core::Advice::NothingToDo &&
                verdict.action.advice != core::Advice::NothingUrgent);
    }
}

void TestHealthVerdict::lossWithoutRootFilesIsARisk()
{
    test::PartitionBuilder builder = thirtyRecords();
    test::FileMap files = builder.rootFiles(false).files();
    QCOMPARE(verdictOn(core::memoryDirectory(files)).startup.rating, core::Rating::Unknown);
    test::flipBit(files.at(builder.path(10, ".log")), 100);
    const core::NextStartup startup = verdictOn(core::memoryDirectory(files)).startup;
    QCOMPARE(startup.outcome, core::NextStartup::Outcome::Unknown);
    QCOMPARE(english(startup.headline), std::string("Startup can discard 20 records"));
}

void TestHealthVerdict::checkAndReportShareOnePrediction()
{
    test::PartitionBuilder builder = thirtyRecords();
    test::FileMap files = builder.cleanMarker(false).recoveryPoint(0).files();
    files.at(builder.path(10, ".log")).pop_back();
    const auto logDir = core::memoryDirectory(files);
    const auto cache = std::make_shared<core::CheckCache>(0);
    QCOMPARE(verdictOn(logDir, {.cache = cache}).startup.lostRecords, 20U);
    const core::Report report = core::makeReport(core::caseOf(logDir), {.check = {.cache = cache}}, {}).value();
    QCOMPARE(report.verdict.startup.lostRecords, 20U);
    QCOMPARE(report.partitions.at(0).start->result.value().logEnd, core::Offset{10});
    QCOMPARE(cache->predictions(), 1U);
    core::CheckOptions older = test::optionsOf("2.8");
    older.cache = cache;
    verdictOn(logDir, older);
    QCOMPARE(cache->predictions(), 2U);
}

void TestHealthVerdict::findingsAreSortedWorstFirst()
{
    Finding later = finding(Severity::Loss, "a", "00000000000000000005.log", 3);
    later.segment = core::Offset{5};
    Finding earlier = finding(Severity::Loss, "b", "00000000000000000001.log", 90);
    earlier.segment = core::Offset{1};
    Finding first = earlier;
    first.id = "c";
    first.places[0].filePos = 10;
    Finding normal = finding(Severity::Info, "d");
    normal.harmless = true;
    std::vector<Finding> findings{
        normal, finding(Severity::Info, "e"), later, finding(Severity::Degraded, "f"), earlier,
        first,  finding(Severity::Fatal, "g")};
    core::sortFindings(findings);
    std::string ids;
    for (const Finding& entry : findings) {
        ids += entry.id;
    }
    QCOMPARE(QString::fromStdString(ids), QStringLiteral("gcbafed"));
}

void TestHealthVerdict::placeholdersAreDeclaredFacts()
{
    for (const core::CheckInfo& info : core::allChecks()) {
        const core::CheckRow& row = core::checkRow(info.id);
        std::set<std::string_view> declared{"segment", "file", "dir"};
        for (const core::FactSpec& fact : row.facts) {
            declared.insert(fact.key);
        }
        std::vector<core::FindingText> texts(row.variants);
        texts.push_back(row.text);
        for (const core::FindingText& text : texts) {
            std::set<std::string_view> ofSteps = declared;
            ofSteps.insert({"topic", "partitionNumber", "logDir", "dirPath", "filePath", "inputs"});
            std::vector<const char*> patterns{text.consequence.many, text.consequence.one};
            std::vector<core::StepSpec> steps(text.steps.begin(), text.steps.end());
            steps.push_back(text.confirm);
            for (const core::StepSpec& step : steps) {
                patterns.insert(patterns.end(), {step.text != nullptr ? step.text : "", step.command, step.loses});
            }
            for (const char* const pattern : patterns) {
                for (const std::string_view key : core::placeholdersOf(pattern)) {
                    QVERIFY2(ofSteps.contains(key), pattern);
                }
            }
            for (const char* const pattern :
                 {text.message.many, text.message.one, text.cause, text.inService, text.fix.how, text.fix.loses}) {
                for (const std::string_view key : core::placeholdersOf(pattern != nullptr ? pattern : "")) {
                    QVERIFY2(declared.contains(key), pattern);
                }
            }
        }
    }
}

void TestHealthVerdict::everyCheckIsDescribed()
{
    std::set<std::string> ids;
    for (const core::CheckInfo& info : core::allChecks()) {
        QVERIFY2(ids.insert(info.id).second, info.id);
        QCOMPARE(core::findCheck(info.id)->id, info.id);
        const QString title = QString::fromUtf8(info.title);
        const QString meaning = QString::fromUtf8(info.meaning);
        QVERIFY2(!title.isEmpty() && !title.endsWith(QLatin1Char('.')), info.id);
        const auto sentences = meaning.count(QStringLiteral(". ")) + 1;
        QVERIFY2(meaning.endsWith(QLatin1Char('.')) && sentences >= 2 && sentences <= 3, info.id);
        QVERIFY2(!QString::fromUtf8(info.section).isEmpty(), info.id);
    }
    QCOMPARE(core::findCheck("no-such-check"), nullptr);
    for (const char* id : {"idx-missing", "tidx-last-too-high", "log-zero-hole", "file-changed-while-reading"}) {
        QVERIFY2(ids.contains(id), id);
    }
}

QTEST_APPLESS_MAIN(TestHealthVerdict)
#include "tst_health_verdict.moc"
