// Reports as pages: what is in them, that nothing in the files can break them, and that every word of theirs can be put
// into another language.

#include <QRegularExpression>
#include <QtTest>

#include <nlohmann/json.hpp>

#include "core/case/open_case.h"
#include "core/report/text/json_writer.h"
#include "core/report/ticket/report.h"
#include "core/report/ticket/report_file.h"
#include "core/report/ticket/report_page.h"
#include "tests/support/fixtures.h"
#include "tests/support/partition_builder.h"
#include "tests/support/paths.h"

using Json = nlohmann::json;

namespace {

core::Report reportOn(const std::string& path, core::PayloadForm payload = core::PayloadForm::Hidden)
{
    const auto opened = core::openPath(path);
    if (!opened) {
        qFatal("%s", opened.error().detail.c_str());
    }
    core::ReportOptions options;
    options.payload = payload;
    auto report = core::makeReport(core::Case({{opened.value(), {path}}}, {}, {}), options, {});
    if (!report) {
        qFatal("%s", report.error().detail.c_str());
    }
    return std::move(report).value();
}

/// A log dir before a start, as a broker of 4.4.0 met it: the first batch of segment 49 fails its checksum.
core::Report damaged(core::PayloadForm payload = core::PayloadForm::Hidden)
{
    return reportOn(test::fixture("recovery/cases-4.4.0") + "/4.4.0/crc-s1-first-unclean/before", payload);
}

/// The same with its pictures and its appendix.
core::Report damagedInFull(core::PayloadForm payload = core::PayloadForm::Hidden)
{
    const core::Case subject =
        core::openCase({test::fixture("recovery/cases-4.4.0") + "/4.4.0/crc-s1-first-unclean/before"}, {}, {});
    return core::makeReport(subject, {.payload = payload, .length = core::ReportLength::Full, .forPages = true}, {})
        .value();
}

Json jsonOf(const core::Report& report)
{
    std::string text;
    core::JsonWriter json(text);
    json.beginObject();
    core::writeReport(json, report);
    json.endObject();
    return Json::parse(text);
}

QString html(const core::Report& report, const core::ReportLanguage& language = {})
{
    return QString::fromStdString(core::htmlPage(core::blocksOf(report, language), language));
}

QString markdown(const core::Report& report, const core::ReportLanguage& language = {})
{
    return QString::fromStdString(core::markdownPage(core::blocksOf(report, language)));
}

} // namespace

class TestReportPages : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyFormTellsTheFinding();
    void theStartIsPredicted();
    void aWrongIndexEntryConcernsAllThatAFetchSkips();
    void theLossIsCountedOnce();
    void payloadsStayOut();
    void namesCannotBreakOut();
    void everyWordCanBeTranslated();
    void everyElementIsClosed();
    void aDirectoryWithoutRootFilesIsToldSo();
    void placesOfAReport();
    void captionsAndNotesStayText();
    void oneCorruptBatchAmongBillionsIsVisible();
    void stepsOfSeveralIncidentsAreOneSafeList();
};

void TestReportPages::everyFormTellsTheFinding()
{
    const core::Report report = damaged();
    for (const QString& page : {html(report), markdown(report)}) {
        QVERIFY(page.contains(QStringLiteral("batch-crc-mismatch")));
        QVERIFY(page.contains(QStringLiteral("00000000000000000049.log")));
        QVERIFY(page.contains(QStringLiteral("2A0A0DBA"))); // as the case's broker logged it: stored crc = 705301946
    }
    const Json json = jsonOf(report);
    QCOMPARE(json["partitions"].size(), std::size_t{1});
    const Json& findings = json["partitions"][0]["findings"];
    QVERIFY(std::ranges::any_of(findings, [](const Json& finding) {
        return finding["id"] == "batch-crc-mismatch" && finding["segment"] == 49 && finding["filePos"] == 0;
    }));
}

void TestReportPages::aWrongIndexEntryConcernsAllThatAFetchSkips()
{
    // The wrong entry is for offset 1981, and a real consumer continues at 2295.
    const core::Case demo = core::openCase({test::sourceDir() + "/resources/demo/orders-0"}, {}, {});
    const QString page =
        markdown(core::makeReport(demo, {.length = core::ReportLength::Short, .forPages = true}, {}).value());
    QVERIFY2(page.contains(u"Offsets: 1981–2294") && page.contains(u"written on 2025-03-04 between 16:14 and 16:38") &&
                 page.contains(u"may have to read them again") && !page.contains(u"Saved by the repair"),
             qPrintable(page));
}

void TestReportPages::theLossIsCountedOnce()
{
    const core::Case cluster =
        core::openCase({test::fixture("account/leader-dir-deleted") + "/leader-dir-deleted"}, {}, {});
    const QString page = markdown(core::makeReport(cluster, {}, {}).value());
    QVERIFY2(page.contains(QStringLiteral(" 1,020 other records of events-0 (offsets 1020 to 2039) are already lost")),
             qPrintable(page.left(600)));
}

void TestReportPages::theStartIsPredicted()
{
    // Segment 49 is emptied and what follows it goes: offsets 49 to 180 (case.json of the fixture: log end 49 of 181).
    const core::Report report = damagedInFull();
    for (const QString& page : {html(report), markdown(report)}) {
        QVERIFY(page.contains(QStringLiteral("Lost: offsets 49 to ")));
        QVERIFY(page.contains(QStringLiteral(" to 180, ")));
    }
    const Json json = jsonOf(report);
    QCOMPARE(json["partitions"][0]["start"]["result"]["logEndOffset"], 49);
    QVERIFY(html(report).contains(QStringLiteral("<svg")));
    QVERIFY(html(report).contains(u">132 at risk<") &&
            html(report).contains(u"128 of the discarded records are intact"));
}

void TestReportPages::payloadsStayOut()
{
    // Values of these records hold the word "bolt".
    const QString secret = QStringLiteral("62 6F 6C 74");
    const core::Report open = damaged(core::PayloadForm::Text);
    QVERIFY(open.partitions[0].findings[0].excerpt.has_value());
    const core::Report report = damaged();
    for (const core::ReportFinding& finding : report.partitions[0].findings) {
        QVERIFY(!finding.excerpt || !QString::fromStdString(finding.finding.file).endsWith(QStringLiteral(".log")));
    }
    for (const QString& page : {html(damagedInFull()), markdown(damagedInFull())}) {
        QVERIFY(!page.contains(QStringLiteral("bolt")) && !page.contains(secret));
    }
    QVERIFY(html(damagedInFull(core::PayloadForm::Hex)).contains(secret));
}

void TestReportPages::namesCannotBreakOut()
{
    const QTemporaryDir root;
    test::PartitionBuilder builder("orders");
    builder.segment();
    test::FileMap files = builder.files();
    const std::string evil = "<script>alert(1)<!--`|[x](http:a)\xff.log";
    files[builder.dir() + "/" + evil] = {};
    test::writeFiles(root.path().toStdString(), files);
    const core::Report report = reportOn(root.path().toStdString() + "/" + builder.dir());
    QVERIFY(html(report).contains(QStringLiteral("&lt;script&gt;")));
    QVERIFY(!html(report).contains(QStringLiteral("<script")));
    QVERIFY(!html(report).contains(QStringLiteral("<!--")));
    QVERIFY(!markdown(report).contains(QStringLiteral("<script")));
    QVERIFY(!markdown(report).contains(QStringLiteral("[x](")));
    QVERIFY(!jsonOf(report).empty());
}

void TestReportPages::everyWordCanBeTranslated()
{
    core::ReportLanguage language;
    language.code = "zh-CN";
    language.text = [](const core::Text&) { return std::string("\xE6\xAE\xB5"); };
    QString page = html(damagedInFull(), language);
    QVERIFY(page.contains(QStringLiteral("<html lang=\"zh-CN\">")));
    page.remove(QRegularExpression(QStringLiteral("<style>.*?</style>")));
    page.remove(QRegularExpression(QStringLiteral("(?s)<style>.*?</style>")));
    page.remove(QRegularExpression(QStringLiteral("<[^>]*>")));
    const QRegularExpressionMatch left = QRegularExpression(QStringLiteral("[A-Za-z]+")).match(page);
    QVERIFY2(!left.hasMatch(), qPrintable(left.captured()));
    QString text = markdown(damagedInFull(), language);
    const QRegularExpressionMatch more = QRegularExpression(QStringLiteral("[A-Za-z]+")).match(text);
    QVERIFY2(!more.hasMatch(), qPrintable(more.captured()));
}

void TestReportPages::everyElementIsClosed()
{
    QStringList open;
    const QString page = html(damagedInFull(core::PayloadForm::Text));
    static const QRegularExpression kTag(QStringLiteral("<(/?)([a-zA-Z0-9]+)([^>]*)>"));
    for (auto tags = kTag.globalMatch(page); tags.hasNext();) {
        const QRegularExpressionMatch tag = tags.next();
        const QString name = tag.captured(2);
        if (name == QStringLiteral("meta") || tag.captured(3).endsWith(QLatin1Char('/'))) {
            continue;
        }
        if (tag.captured(1).isEmpty()) {
            open.append(name);
        } else {
            QVERIFY2(!open.isEmpty() && open.last() == name,
                     qPrintable(name + QStringLiteral(" in ") + open.join(QLatin1Char(' '))));
            open.removeLast();
        }
    }
    QVERIFY2(open.isEmpty(), qPrintable(open.join(QLatin1Char(' '))));
}

void TestReportPages::aDirectoryWithoutRootFilesIsToldSo()
{
    const QTemporaryDir root;
    test::PartitionBuilder builder("orders");
    builder.segment();
    builder.rootFiles(false);
    test::writeFiles(root.path().toStdString(), builder.files());
    const core::Report report = reportOn(root.path().toStdString() + "/" + builder.dir());
    QVERIFY(html(report).contains(QStringLiteral("top-level files are not included, so checkpoints")));
}

void TestReportPages::placesOfAReport()
{
    const QTemporaryDir root;
    const std::string place = root.path().toStdString();
    test::PartitionBuilder builder("orders");
    builder.segment();
    builder.rootFiles(false);
    test::writeFiles(place, builder.files());
    // Alone: beside it is nobody's.
    const auto alone = core::openPath(place + "/" + builder.dir());
    QVERIFY(alone);
    QVERIFY(core::liesIn(place + "/" + builder.dir() + "/report.html", alone.value()));
    QVERIFY(core::liesIn(place + "/x/../" + builder.dir() + "/deep/report.html", alone.value()));
    QVERIFY(!core::liesIn(place + "/report.html", alone.value()));
    QVERIFY(!core::liesIn(place + "/" + builder.dir() + "-report.html", alone.value()));
    // In a log dir: all of that is the broker's.
    test::writeFiles(place, {{"meta.properties", {}}});
    const auto inLogDir = core::openPath(place + "/" + builder.dir());
    QVERIFY(inLogDir);
    QVERIFY(core::liesIn(place + "/report.html", inLogDir.value()));
    QVERIFY(!core::liesIn(place + ".html", inLogDir.value()));
}

void TestReportPages::captionsAndNotesStayText()
{
    core::Report report = damaged();
    const std::string hostile = "<script>[x](y)\n# heading\x1b[2J";
    report.ticket = report.note = hostile;
    report.pins = {{"t-0", "0.log", core::Offset{77}, core::FilePos{4242}, "first bad order " + hostile}};
    for (const QString& page : {html(report), markdown(report)}) {
        QVERIFY(page.contains(u"first bad order") && page.contains(u"t-0/0.log · position 4242 · offset 77"));
        QVERIFY(!page.contains(u"<script") && !page.contains(u'\x1b'));
    }
    QVERIFY(!markdown(report).contains(u"[x](") && !markdown(report).contains(u"\n# heading"));
    QCOMPARE(jsonOf(report)["bookmarks"][0]["offset"], 77);
}

void TestReportPages::oneCorruptBatchAmongBillionsIsVisible()
{
    const std::vector<core::TimelineRow> rows = {
        {core::sentence("a"), 0, 9'000'000'000, {}, {{core::Harm::Corrupt, 5'000'000'000, 5'000'000'020}}}};
    const QString svg = QString::fromStdString(core::timelineSvg("t-0", rows, {}, {}));
    const QRegularExpressionMatch box =
        QRegularExpression(QStringLiteral("width=\"([0-9.]+)\"[^>]* stroke=")).match(svg);
    QVERIFY2(box.captured(1).toDouble() >= 5 && svg.contains(u">20 corrupt<"), qPrintable(svg));
}

void TestReportPages::stepsOfSeveralIncidentsAreOneSafeList()
{
    const auto step = [](const char* text, core::StepSpec::Kind kind, std::size_t incident) {
        return core::Step({.advice = core::sentence(text), .kind = kind, .partition = "a-0", .incidents = {incident}});
    };
    core::ReportAnswer page;
    page.steps = {step("stop", core::StepSpec::Stop, 0), step("one", core::StepSpec::Own, 0),
                  step("unlisted", core::StepSpec::Own, 4), step("two", core::StepSpec::Repair, 4),
                  step("check", core::StepSpec::Check, 0)};
    core::Assessment assessment;
    core::CaseIncident problem;
    problem.first.kind = core::Incident::Kind::Problem;
    assessment.incidents.assign(5, problem);
    page.listSteps(assessment);
    std::string steps;
    for (const core::ReportBlock& block : core::frontBlocks({}, page, {}, {})) {
        steps += block.kind == core::ReportBlock::Kind::Step ? block.badge + block.text + block.rows[0][2] + " " : "";
    }
    QCOMPARE(steps, "1stop 2onea-0 3unlisteda-0 4two 5check ");
}

QTEST_APPLESS_MAIN(TestReportPages)
#include "tst_report_pages.moc"
