// Reports and exports from the window: every form in both languages, what is kept out of them, and what is refused.

#include <QClipboard>
#include <QComboBox>
#include <QFileDialog>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QLineEdit>
#include <QPushButton>
#include <QRegularExpression>
#include <QTableView>

#include "core/case/open_case.h"
#include "core/diagnosis/answer_types/step_command.h"
#include "core/remedy/steps/command_lines/unverified_export.h"
#include "core/report/ticket/finding_list.h"
#include "core/report/ticket/printed_scale.h"
#include "core/report/ticket/report_page.h"
#include "core/report/ticket/report_timeline.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/sample.h"
#include "tests/ui/more_menu.h"
#include "tests/ui/overview/topic_rows.h"
#include "tests/ui/run_program.h"
#include "tests/ui/window_bench.h"
#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/health/health_view.h"
#include "ui/overview/partitions_view.h"
#include "ui/overview/step_section.h"
#include "ui/records/record_actions.h"
#include "ui/records/step_export.h"
#include "ui/report/report_dialog.h"
#include "ui/report/report_pages.h"
#include "ui/report/report_pdf.h"
#include "ui/report/report_preview.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/language.h"
#include "ui/widgets/words.h"
#include "ui/window/verdict_bar.h"

using namespace ui;
using namespace Qt::StringLiterals;

namespace {

/// A log dir before a start, as a broker of 4.4.0 met it: the first batch of segment 49 fails its checksum. Values of
/// its records hold the word "bolt".
QString damaged()
{
    return QString::fromStdString(test::fixture("recovery/cases-4.4.0") +
                                  "/4.4.0/crc-s1-first-unclean/before/crc-s1-first-unclean-0");
}

QByteArray contentOf(const QString& file)
{
    QFile opened(file);
    return opened.open(QIODevice::ReadOnly) ? opened.readAll() : QByteArray();
}

bool hasHan(const QString& text)
{
    static const QRegularExpression han(u"[\\x{4e00}-\\x{9fff}]"_s);
    return text.contains(han);
}

/// Page objects of a PDF file: "/Type /Page", not "/Pages".
qsizetype pagesOf(const QByteArray& pdf)
{
    static const QRegularExpression page(u"/Type\\s*/Page\\b(?!s)"_s);
    return QString::fromLatin1(pdf).count(page);
}

QString commandOf(const QDialog& dialog)
{
    return dialog.findChild<QLineEdit*>(u"report.command"_s)->text();
}

} // namespace

class TestReportDialog : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void everyFormIsWritten_data();
    void everyFormIsWritten();
    void chineseWhateverTheWindowSpeaks();
    void timesNameTheirZone();
    void payloadsOnlyWhenAskedFor();
    void pagesOfThePdf();
    void pageOneFitsOneSheet();
    void thePdfSplitsNoRowAndHasNoBitmap();
    void theSameAsACommandLine();
    void theSuffixFollowsTheForm();
    void filesOfThePartitionAreRefused();
    void whatCannotBeWrittenIsTold();
    void aStoppedReportLeavesNothing();
    void theVerdictBarOffersIt();
    void theSummaryGoesToTheClipboard();
    void chosenPartitionsOfALogDir();
    void storedResultsAreMerged();
    void aStepExportsWhatItsCommandWould();
    void aStepExportsOnlyItsPartitions();
    void findingsAreExported();
    void formulasAreDefused();
    void allFindingsAreCopied();

private:
    QString place(const QString& name) const { return folder_->filePath(name); }
    /// Writes a report and returns what the banner says of it.
    QString write(const ReportRequest& request)
    {
        bench_->window().banner()->clear();
        bench_->window().writeReport(request);
        if (!QTest::qWaitFor([this] { return !bench_->window().banner()->text().isEmpty(); }, 20'000)) {
            return u"nothing was told"_s;
        }
        return bench_->window().banner()->text();
    }
    QString written(const ReportRequest& request)
    {
        const QString told = write(request);
        return told.contains(request.file) && QFileInfo::exists(request.file)
                   ? QString::fromUtf8(contentOf(request.file))
                   : u"not written: "_s + told;
    }
    HealthView& health() { return *qobject_cast<HealthView*>(bench_->workspace().view(u"health"_s)); }

    std::unique_ptr<QTemporaryDir> folder_;
    std::unique_ptr<test::WindowBench> bench_;
};

void TestReportDialog::init()
{
    folder_ = std::make_unique<QTemporaryDir>();
    bench_ = std::make_unique<test::WindowBench>();
    bench_->open(damaged());
}

void TestReportDialog::everyFormIsWritten_data()
{
    QTest::addColumn<int>("form");
    QTest::addColumn<QString>("begin");
    QTest::newRow("html") << static_cast<int>(ReportForm::Html) << u"<!DOCTYPE html>"_s;
    QTest::newRow("markdown") << static_cast<int>(ReportForm::Markdown) << u"# Kafka incident report · crc"_s;
    QTest::newRow("json") << static_cast<int>(ReportForm::Json) << u"{"_s;
}

void TestReportDialog::everyFormIsWritten()
{
    QFETCH(int, form);
    QFETCH(QString, begin);
    const auto wanted = static_cast<ReportForm>(form);
    const QString text = written({wanted, u"en"_s, false, place(u"report"_s + reportSuffix(wanted))});
    QVERIFY2(text.startsWith(begin), qPrintable(text.left(200)));
    QVERIFY(text.contains(u"batch-crc-mismatch"_s));
    QVERIFY(text.contains(u"00000000000000000049.log"_s));
    QVERIFY(!text.contains(u"bolt"_s));
    // Of this file the fixture's case.json says: log end 49 of 181 after an unclean start.
    QVERIFY(text.contains(wanted == ReportForm::Json ? u"\"logEndOffset\":49"_s : u"49–180"_s) ||
            QJsonDocument::fromJson(
                text.toUtf8())[u"report"_s][u"partitions"_s][0][u"start"_s][u"result"_s][u"logEndOffset"_s] == 49);
}

void TestReportDialog::chineseWhateverTheWindowSpeaks()
{
    QCOMPARE(currentLanguage(), u"en"_s);
    const QString page = written({ReportForm::Html, u"zh_CN"_s, false, place(u"zh.html"_s)});
    QVERIFY(page.contains(u"<html lang=\"zh-CN\">"_s));
    QVERIFY(page.contains(u"batch-crc-mismatch"_s));
    // The finding's own sentence, as the catalogue has it.
    const auto& findings = Checks::of(bench_->document()).findings();
    const auto crc = std::ranges::find(findings, "batch-crc-mismatch", &core::Finding::id);
    QVERIFY(crc != findings.end());
    const QString sentence = QString::fromStdString(core::reportLanguage("zh_CN").text(crc->sentence));
    QVERIFY(hasHan(sentence));
    QVERIFY(page.contains(sentence.toHtmlEscaped()));
    QVERIFY(!hasHan(written({ReportForm::Html, u"en"_s, false, place(u"en.html"_s)})));
    QCOMPARE(currentLanguage(), u"en"_s); // and the window's stays
}

void TestReportDialog::timesNameTheirZone()
{
    // A reader does not know how the writer's window was set.
    const core::Text values = core::sentence("%1 / %2 / %3 / %4", {core::arg::time(0), core::arg::count(1'234'567),
                                                                   core::arg::size(12), core::arg::duration(90'000)});
    QCOMPARE(core::reportLanguage("en").text(values),
             "1970-01-01 00:00:00.000 UTC / 1,234,567 / 12 bytes / 1 min 30 s");
    QCOMPARE(core::reportLanguage("zh_CN").text(values),
             "1970-01-01 00:00:00.000 UTC / 1,234,567 / 12 字节 / 1 分钟 30 秒");
    QCOMPARE(Wording::ofWindow().time(0), u"1970-01-01 00:00:00.000"_s);
}

void TestReportDialog::payloadsOnlyWhenAskedFor()
{
    const QString secret = u"bolt"_s;
    const QString masked = written({ReportForm::Markdown, u"en"_s, false, place(u"masked.md"_s)});
    QVERIFY(!masked.contains(secret) && !masked.contains(u"62 6F 6C 74"_s));
    QVERIFY(masked.contains(u"contains no record keys or values"_s));
    const QString shown = written({ReportForm::Markdown, u"en"_s, true, place(u"shown.md"_s)});
    QVERIFY(shown.contains(secret));
    // Without them, the evidence has the header of the batch, which begins with its base offset, 49.
    QVERIFY(masked.contains(u"00 00 00 00 00 00 00 31"_s));
}

void TestReportDialog::pagesOfThePdf()
{
    for (const QString& language : languages()) {
        const QString file = place(language + u".pdf"_s);
        written({ReportForm::Pdf, language, false, file});
        const QByteArray pdf = contentOf(file);
        QVERIFY(pdf.startsWith("%PDF-"));
        QVERIFY(pdf.trimmed().endsWith("%%EOF"));
        QVERIFY2(pagesOf(pdf) >= 2 && pagesOf(pdf) <= 12, qPrintable(QString::number(pagesOf(pdf))));
    }
    const QString tool = QStandardPaths::findExecutable(u"pdftotext"_s);
    if (tool.isEmpty()) {
        QSKIP("pdftotext is not installed.");
    }
    test::ProgramRun reader = test::runProgram(tool, {place(u"en.pdf"_s), u"-"_s});
    QCOMPARE(reader.exitCode, 0);
    const QString text = reader.output.remove(QLatin1Char(' '));
    QVERIFY2(text.contains(u"batch-crc-mismatch"_s), qPrintable(text));
    QVERIFY(text.contains(u"Page1of%1"_s.arg(pagesOf(contentOf(place(u"en.pdf"_s))))));
}

void TestReportDialog::pageOneFitsOneSheet()
{
    constexpr std::string_view kLargestCase = "ticket/rf1-old-copy"; // it has several hosts and many partitions
    constexpr std::string_view kUnreadableCase = "ticket/deflate64";
    constexpr std::string_view kOnlyResults = "ticket/lost-on-all-hosts"; // stored results are merged, not opened
    constexpr std::string_view kTwoClusters = "ticket/tar-hard-links";    // each has its own setup, steps and collector
    std::string tooLong;
    test::Sample sample(10);
    for (const std::string& name : test::fixtureNames("ticket")) {
        if (sample.skips() && name != kLargestCase && name != kUnreadableCase) {
            continue;
        }
        const core::Case subject = core::openCase({test::fixture(name)}, {}, {});
        const auto report = core::makeReport(subject, {.length = core::ReportLength::Short, .forPages = true}, {});
        if (name == kUnreadableCase || name == kOnlyResults) {
            QVERIFY(!report);
            continue;
        }
        QVERIFY2(report, name.c_str());
        for (const QString& code : languages()) {
            const core::ReportLanguage language = reportLanguage(code);
            std::vector<core::ReportBlock> blocks = core::blocksOf(report.value(), language);
            blocks.resize(core::frontSize(blocks)); // the commands of earlier repairs follow page 1
            const bool mayContinueStepsOnNextSheet =
                report.value().assessment->steps.size() > 8 || name == kTwoClusters;
            if (mayContinueStepsOnNextSheet) {
                blocks.resize(core::sizeOfFirstSheet(blocks));
            }
            if (ReportPages(blocks, language).count() != 1) {
                tooLong += name + " in " + code.toStdString() + "; ";
            }
        }
    }
    QCOMPARE(tooLong.c_str(), "");
}

void TestReportDialog::thePdfSplitsNoRowAndHasNoBitmap()
{
    using Kind = core::ReportBlock::Kind;
    constexpr int kRows = 60;
    core::ReportBlock table{Kind::Table, "caption", {{"HEADER"}}};
    std::string tall;
    std::string command = "seglens check 'a b'";
    for (int i = 0; i < kRows; ++i) {
        table.rows.push_back({"BEGIN\n" + std::string(static_cast<std::size_t>(i % 7), '\n') + "END"});
        tall += "TALL\nTALL\n";
        command += " 'c d'";
    }
    command += " /" + std::string(150, 'x'); // wider than a line
    const std::vector<core::ReportBlock> blocks = {
        {Kind::Title, "title", {{"", "", "", ""}}},
        {Kind::Picture, core::swatchSvg(core::OffsetState::Corrupt)},
        {.kind = Kind::Step, .text = "step", .rows = {{command, "", ""}}, .badge = "1"},
        table,
        {Kind::Code, tall}};
    const QByteArray pdf = pdfReport(blocks, {}, {});
    QVERIFY(!pdf.contains("/Image\n") && !pdf.contains("/DCTDecode"));
    const QTemporaryDir folder;
    QFile file(folder.filePath(u"table.pdf"_s));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(pdf) == pdf.size() && file.flush());
    test::ProgramRun reader = test::runProgram(u"pdftotext"_s, {u"-layout"_s, file.fileName(), u"-"_s});
    if (reader.exitCode == test::ProgramRun::kNotFound) {
        QSKIP("pdftotext is not installed.");
    }
    const QString text = reader.output.remove(u' ');
    QCOMPARE(text.count(u"BEGIN"_s), kRows);
    QCOMPARE(text.count(u"TALL"_s), 2 * kRows);
    QVERIFY2(QString(text).remove(u"\\\n"_s).contains(QString::fromStdString(command).remove(u' ')), qPrintable(text));
    for (const QString& page : text.split(u'\f')) {
        QCOMPARE(page.count(u"BEGIN"_s), page.count(u"END"_s));
        QCOMPARE(page.contains(u"HEADER"_s), page.contains(u"BEGIN"_s));
    }
}

void TestReportDialog::theSameAsACommandLine()
{
    ReportDialog dialog(bench_->document(), u"en"_s, {}, &bench_->window());
    dialog.setRequest({ReportForm::Markdown, u"en"_s, true, u"/tmp/a b.md"_s});
    QCOMPARE(commandOf(dialog), u"seglens report %1 -o '/tmp/a b.md' --payload text"_s.arg(damaged()));
    bench_->document().starts().setKind(Starts::Kind::Clean);
    bench_->document().starts().setLine(5);
    bench_->settle();
    dialog.setRequest({ReportForm::Json, u"zh_CN"_s, false, u"/tmp/a.json"_s}); // JSON knows no languages
    QCOMPARE(commandOf(dialog),
             u"seglens report %1 -o /tmp/a.json --start clean --release 3.9"_s.arg(damaged()));
    dialog.setRequest({ReportForm::Markdown,
                       u"zh_CN"_s,
                       false,
                       u"/tmp/a.md"_s,
                       {},
                       core::ReportLength::Short,
                       u"K-1"_s,
                       u"- a\nb"_s});
    QVERIFY(commandOf(dialog).endsWith(u" --lang zh_CN --length short --ticket=K-1 --note=$'- a\\x0ab'"_s,
                                       Qt::CaseInsensitive));
    dialog.setRequest({ReportForm::Pdf, u"en"_s, false, u"/tmp/a.pdf"_s});
    QVERIFY(commandOf(dialog).isEmpty());
}

void TestReportDialog::theSuffixFollowsTheForm()
{
    ReportDialog dialog(bench_->document(), u"zh_CN"_s, {}, &bench_->window());
    QVERIFY(dialog.request().file.endsWith(u"/crc-s1-first-unclean-0-report.html"_s));
    QCOMPARE(dialog.request().language, u"zh_CN"_s);
    QVERIFY(!dialog.request().payloads);
    dialog.findChild<QComboBox*>(u"report.form"_s)->setCurrentIndex(1);
    QVERIFY(dialog.request().form == ReportForm::Pdf);
    QVERIFY(dialog.request().file.endsWith(u"/crc-s1-first-unclean-0-report.pdf"_s));
}

void TestReportDialog::filesOfThePartitionAreRefused()
{
    bench_->open(bench_->orders());
    ReportDialog dialog(bench_->document(), u"en"_s, {}, &bench_->window());
    const QString inside = bench_->orders() + u"/../orders-0/report.html"_s;
    dialog.setRequest({ReportForm::Html, u"en"_s, false, inside});
    QTRY_VERIFY(!dialog.refusal().isEmpty());
    QVERIFY(!dialog.writeButton()->isEnabled());
    dialog.setRequest({ReportForm::Html, u"en"_s, false, place(u"report.html"_s)});
    QTRY_VERIFY(dialog.refusal().isEmpty());
    QVERIFY(dialog.writeButton()->isEnabled());
    dialog.setRequest({ReportForm::Html, u"en"_s, false, {}});
    QVERIFY(!dialog.writeButton()->isEnabled());
    // And by the job, which does not trust the dialog.
    QVERIFY(write({ReportForm::Html, u"en"_s, false, inside}).contains(u"could not be written"_s));
    QVERIFY(!QFileInfo::exists(bench_->orders() + u"/report.html"_s));
    health().exportTo(bench_->orders() + u"/findings.md"_s);
    QTRY_VERIFY(bench_->window().banner()->text().contains(u"findings.md could not be written"_s));
    QVERIFY(!QFileInfo::exists(bench_->orders() + u"/findings.md"_s));
}

void TestReportDialog::whatCannotBeWrittenIsTold()
{
    const QString file = place(u"absent/report.html"_s);
    const QString told = write({ReportForm::Html, u"en"_s, false, file});
    QVERIFY2(told.startsWith(file + u" could not be written: "_s), qPrintable(told));
}

void TestReportDialog::aStoppedReportLeavesNothing()
{
    const QString file = place(u"report.html"_s);
    bench_->window().banner()->clear();
    bench_->window().writeReport({ReportForm::Html, u"en"_s, false, file});
    QCOMPARE(Jobs::of(bench_->document()).titled().size(), std::size_t{1});
    QCOMPARE(Jobs::of(bench_->document()).titled().front()->title(), u"Writing the report"_s);
    Jobs::of(bench_->document()).stopAll();
    const QString stopped = u"Cancelled: %1 was not written."_s.arg(file);
    const QString written = u"Written: %1"_s.arg(file); // it was quicker
    QTRY_VERIFY(bench_->window().banner()->text() == stopped || bench_->window().banner()->text() == written);
    QCOMPARE(QDir(folder_->path()).isEmpty(), bench_->window().banner()->text() == stopped);
}

void TestReportDialog::theVerdictBarOffersIt()
{
    auto* button = bench_->window().verdictBar()->findChild<QPushButton*>(u"verdict.report"_s);
    QVERIFY(button != nullptr && button->isVisible());
    QSignalSpy asked(bench_->window().actions().action(u"file.report"_s), &QAction::triggered);
    const auto closeDialog = [] {
        if (QWidget* dialog = QApplication::activeModalWidget()) {
            dialog->close();
        }
    };
    QTimer closing;
    closing.setInterval(20);
    connect(&closing, &QTimer::timeout, this, closeDialog);
    closing.start();
    QTest::mouseClick(button, Qt::LeftButton);
    QCOMPARE(asked.count(), 1);
}

void TestReportDialog::theSummaryGoesToTheClipboard()
{
    const auto inDialog = [this](const std::function<void(QWidget&)>& use) {
        QTimer opened;
        opened.setSingleShot(true);
        opened.start(0);
        connect(&opened, &QTimer::timeout, this, [&use] {
            QWidget* const dialog = QApplication::activeModalWidget();
            use(*dialog);
            dialog->close();
        });
        bench_->window().actions().action(u"file.report"_s)->trigger();
    };
    inDialog([](QWidget& dialog) {
        auto* const copy = dialog.findChild<QWidget*>(u"report.summary"_s);
        QTRY_VERIFY_WITH_TIMEOUT(copy->isEnabled(), 20'000);
        QTRY_VERIFY(dialog.findChild<ReportPreview*>()->isLoaded());
        const QImage before = dialog.findChild<ReportPreview*>()->grab().toImage();
        QTest::keyClicks(dialog.findChild<QWidget*>(u"report.ticket"_s), u"CASE-4711"_s);
        QTest::keyClicks(dialog.findChild<QWidget*>(u"report.note"_s), u"since Monday"_s);
        QTRY_VERIFY(dialog.findChild<ReportPreview*>()->grab().toImage() != before);
        QTest::mouseClick(copy, Qt::LeftButton);
        QVERIFY(dialog.isVisible());
    });
    const QString summary = QGuiApplication::clipboard()->text();
    QVERIFY2(summary.contains(u"CASE-4711"_s) && summary.contains(u"since Monday"_s), qPrintable(summary));
    QVERIFY(summary.contains(u" --restore-bits"_s) && !summary.contains(u"|---"_s) && !summary.contains(damaged()));
    inDialog([](QWidget& dialog) {
        const ReportRequest again = qobject_cast<ReportDialog*>(&dialog)->request();
        QVERIFY(again.ticket == u"CASE-4711"_s && again.note == u"since Monday"_s);
    });
}

void TestReportDialog::chosenPartitionsOfALogDir()
{
    bench_->open(bench_->demo());
    auto* view = qobject_cast<PartitionsView*>(bench_->workspace().view(u"overview"_s));
    QVERIFY(view != nullptr);
    QVERIFY(view->chosenDirs().empty());
    test::selectPartitions(view->topics(), {"orders-0", "prices-0"});
    std::vector<std::string> chosen = view->chosenDirs();
    std::ranges::sort(chosen);
    QCOMPARE(chosen, (std::vector<std::string>{"orders-0", "prices-0"}));
    ReportDialog dialog(bench_->document(), u"en"_s, chosen, &bench_->window());
    const QString about = dialog.findChild<QComboBox*>(u"report.about"_s)->currentText();
    QVERIFY2(about.startsWith(u"The 2 selected partition"_s), qPrintable(about));
    QVERIFY(commandOf(dialog).contains(u"/orders-0 "_s) && commandOf(dialog).contains(u"/prices-0 "_s));
    ReportRequest request = dialog.request();
    QCOMPARE(request.dirs, chosen);
    request.form = ReportForm::Markdown;
    request.file = place(u"two.md"_s);
    request.length = core::ReportLength::Full;
    const QString two = written(request);
    QVERIFY2(two.contains(u"The broker's other 3 partitions were not checked."_s), qPrintable(two.right(2000)));
    QVERIFY(two.contains(u"## orders-0"_s) && two.contains(u"## prices-0"_s));
    QVERIFY(!two.contains(u"__transaction_state-0"_s));
    QVERIFY(two.contains(
        u"After loading: log start offset 0, log end offset 3369"_s)); // of each, what the next start leaves
    dialog.findChild<QComboBox*>(u"report.about"_s)->setCurrentIndex(0);
    QVERIFY(dialog.request().dirs.empty());
    QVERIFY(!commandOf(dialog).isEmpty());
    request.dirs.clear();
    const QString all = written(request);
    QVERIFY(all.contains(u"## orders-0"_s) && all.contains(u"## \\_\\_transaction\\_state-0"_s));
    QVERIFY(!all.contains(u"partitions were not checked"_s));
    request.length = core::ReportLength::Standard;
    QVERIFY(!written(request).contains(u"## prices-0"_s)); // nothing is wrong with it
}

void TestReportDialog::storedResultsAreMerged()
{
    const QStringList results{place(u"down.jsonl"_s), place(u"kafka-1.jsonl"_s)};
    test::writeFile(results[0].toStdString(), {});
    QFile result(results[1]);
    QVERIFY(result.open(QIODevice::WriteOnly));
    result.write(test::runCli({"check", bench_->demo().toStdString(), "--jsonl"}).out.c_str());
    result.close();
    bench_->open({});
    bench_->window().openAll(results);
    QTRY_VERIFY(bench_->window().actions().action(u"file.report"_s)->isEnabled());

    ReportDialog dialog(bench_->document(), u"en"_s, {}, &bench_->window());
    dialog.show();
    QVERIFY(commandOf(dialog).startsWith(u"seglens report --from "_s + results.join(u' ')));
    QVERIFY(dialog.findChild<ReportPreview*>()->summary().contains(u"orders-0"_s));
    write({.form = ReportForm::Pdf, .language = u"en"_s, .file = place(u"merged.pdf"_s)});
    QVERIFY(pagesOf(contentOf(place(u"merged.pdf"_s))) > 0);
    QVERIFY(write({.form = ReportForm::Json, .file = results[1]}).contains(u"one of the opened results"_s));
}

void TestReportDialog::aStepExportsWhatItsCommandWould()
{
    bench_->open(bench_->demo());
    core::Step step;
    step.text = core::sentence("Export them.");
    core::setCommand(step, core::Command("seglens records %1 --from 3300 --jsonl --payload base64 > end.jsonl",
                                         {core::word::path(bench_->orders().toStdString())}));
    SectionColumn steps(nullptr);
    RecordActions records(bench_->workspace().context(), &steps);
    steps.setSections({stepSection(caseAnswerOf(bench_->workspace().context(), records), {&step, 1})});
    auto* const button = steps.findChild<QPushButton*>(u"step.export"_s);
    QVERIFY(button != nullptr);
    button->click();
    emit steps.findChild<QFileDialog*>()->fileSelected(place(u"end.jsonl"_s));
    QTRY_VERIFY(QFile::exists(place(u"end.jsonl"_s)));

    const auto recordsIn = [](const QByteArray& lines) {
        QJsonArray records;
        for (const QByteArray& line : lines.split('\n')) {
            if (const QJsonObject row = QJsonDocument::fromJson(line).object(); row.contains(u"offset")) {
                records.append(QJsonArray{row[u"offset"], row[u"key"], row[u"value"], row[u"headers"]});
            }
        }
        return records;
    };
    const QJsonArray exported = recordsIn(contentOf(place(u"end.jsonl"_s)));
    QCOMPARE(exported.size(), 3369 - 3300);
    const test::CliRun command =
        test::runCli({"records", bench_->orders().toStdString(), "--from", "3300", "--jsonl", "--payload", "text"});
    QCOMPARE(exported, recordsIn(command.out.c_str()));
}

void TestReportDialog::aStepExportsOnlyItsPartitions()
{
    bench_->open(bench_->demo());
    core::Step step;
    step.exportedDirs = {"orders-0", "prices-0"};
    core::setCommand(step, core::unverifiedExportCommand(bench_->demo().toStdString(), {"orders-0", "prices-0"}, 1));

    const std::optional<StepExport> wanted = exportOfStep(step, bench_->document());
    QVERIFY(wanted);
    QCOMPARE(wanted->partitionPaths,
             (std::vector{bench_->orders().toStdString(), bench_->demo().toStdString() + "/prices-0"}));
}

void TestReportDialog::findingsAreExported()
{
    const auto exported = [this](const QString& name) {
        bench_->window().banner()->clear();
        health().exportTo(place(name));
        return QTest::qWaitFor([&] { return bench_->window().banner()->text().contains(name); }, 10'000)
                   ? QString::fromUtf8(contentOf(place(name)))
                   : QString();
    };
    const QString markdown = exported(u"findings.md"_s);
    QVERIFY(markdown.startsWith(u"# Findings in crc"_s));
    QVERIFY(markdown.contains(u"batch-crc-mismatch"_s));
    const QString csv = exported(u"findings.csv"_s);
    QCOMPARE(csv.count(u"\r\n"_s), Checks::of(bench_->document()).findings().size() + 1);
    QVERIFY(csv.contains(u"\"batch-crc-mismatch\",\"crc-s1-first-unclean-0\",49,\"00000000000000000049.log\",0,49,"_s));
    const QJsonArray rows = QJsonDocument::fromJson(exported(u"findings.json"_s).toUtf8())[u"findings"_s].toArray();
    QCOMPARE(static_cast<std::size_t>(rows.size()), Checks::of(bench_->document()).findings().size());
    QVERIFY(std::ranges::any_of(rows, [](const QJsonValue& row) {
        return row[u"id"_s] == u"batch-crc-mismatch"_s && row[u"segment"_s] == 49 && row[u"filePos"_s] == 0;
    }));
    // What the filter hides is not exported.
    health().findChild<QWidget*>(u"health.filter"_s)->findChild<QLineEdit*>()->setText(u"no finding says this"_s);
    QCOMPARE(exported(u"none.csv"_s).count(u"\r\n"_s), 1);
}

void TestReportDialog::formulasAreDefused()
{
    const auto row = [](const char* sentence) {
        core::Finding finding;
        finding.file = "=cmd|' /C calc'!A0";
        finding.dir = "+a-0";
        finding.sentence = {{sentence, ""}, {}, {}};
        return QString::fromStdString(core::findingsCsv(std::span(&finding, 1), {}, {}));
    };
    QVERIFY(row("fine").contains(u"\"'+a-0\",,\"'=cmd|' /C calc'!A0\""_s));
    QVERIFY(row("-1 and \"more\"").contains(u"\"'-1 and \"\"more\"\"\""_s));
    QVERIFY(row("@SUM(A1)").contains(u"\"'@SUM(A1)\""_s));
    QVERIFY(row("a = b").contains(u"\"a = b\""_s));
}

void TestReportDialog::allFindingsAreCopied()
{
    bench_->workspace().showPage(u"health"_s);
    test::chooseInMore(bench_->window(), u"Copy All Findings"_s);
    const QString text = QGuiApplication::clipboard()->text();
    for (const core::Finding& finding : Checks::of(bench_->document()).findings()) {
        QVERIFY2(text.contains(QString::fromStdString(finding.id)), qPrintable(text));
    }
}

QTEST_MAIN(TestReportDialog)
#include "core/case/open_case.h"
#include "core/report/ticket/report_page.h"
#include "tests/support/sample.h"
#include "tst_report_dialog.moc"
#include "ui/report/report_pages.h"
