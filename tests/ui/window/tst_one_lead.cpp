// For every recorded case, the terminal, the report, the merge and the window lead with the same problem.

#include <QRegularExpression>
#include <QTest>

#include "core/diagnosis/answer/lead.h"
#include "core/storage/open/open_input.h"
#include "tests/cli/check_answer.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"
#include "tests/support/shown_window.h"

using test::Json;
using test::mentions;
using test::runCli;

namespace {

/// Each medium groups digits and escapes names in its own way, and a question goes on differently in each.
std::string openingWordsOf(std::string text)
{
    std::erase_if(text, [](char c) { return c == ',' || c == '\\' || c == '*'; });
    return text.substr(0, std::min(text.find('?'), text.find('\n')));
}

std::string after(const std::string& text, std::string_view mark)
{
    const std::size_t at = text.find(mark);
    return at == std::string::npos ? std::string() : text.substr(at + mark.size());
}

/// What follows the first label, such as "DATA LOSS".
std::string headlineOnTerminal(const std::string& answer)
{
    static const QRegularExpression label(QStringLiteral("\n[A-Z][A-Z ]+[A-Z]( \\(inferred\\))?  (.*)"));
    return label.match(QString::fromStdString(answer)).captured(2).toStdString();
}

} // namespace

class TestOneLead : public QObject {
    Q_OBJECT

    /// The merge compares hosts by itself, so only the result of a single broker must give the same problem.
    static void compareMerge(const std::string& path, const Json& check, const std::string& backups)
    {
        if (check.at("brokers").size() != 1) {
            return;
        }
        const std::string file = backups + "-host.jsonl";
        test::writeFile(file, test::ofText(runCli({"check", path, "--jsonl", "--backup", backups}).out));
        const Json merged = runCli({"report", "--from", file, "--json"}).json().at("causes").at(0);

        const Json& first = check.at("incidents").at(0);
        QCOMPARE(merged.at("harm").get<std::string>(), first.at("harm").get<std::string>());
        QCOMPARE(merged.at("id").get<std::string>(), test::causeOf(first, check).at("id").get<std::string>());
    }

private Q_SLOTS:
    void allLeadWithTheSameProblem_data()
    {
        QTest::addColumn<QString>("folder");
        for (const char* const group :
             {"account", "clusters", "drills", "incidents", "known", "reports", "situations", "ticket"}) {
            test::Sample sample(12);
            for (const std::string& name : test::fixtureNames(group)) {
                const core::Result<core::Opened> opened =
                    sample.skips() ? core::Error{} : core::openInput(test::fixture(name));
                if (opened && opened.value().match != core::Opened::Match::Nothing) {
                    QTest::newRow(name.c_str()) << QString::fromStdString(test::fixture(name));
                }
            }
        }
    }

    void allLeadWithTheSameProblem()
    {
        QFETCH(QString, folder);
        const std::string path = folder.toStdString();
        const QTemporaryDir temporary;
        const std::string backups = temporary.path().toStdString() + "/backup";
        const Json check = runCli({"check", path, "--json", "--backup", backups}).json();
        if (!check.contains("verdict") || check.at("verdict").at("severity").is_null()) {
            return;
        }
        const std::string lead = openingWordsOf(check.at("verdict").at("sentence"));

        QCOMPARE(openingWordsOf(headlineOnTerminal(runCli({"check", path, "--backup", backups}).out)), lead);

        // A report shortens the paths of this machine.
        const std::string page =
            runCli({"report", path, "--length", "short", "--output", "-", "--backup", backups}).out;
        const std::string headline = openingWordsOf(after(page, "\n**"));
        QVERIFY2(headline.starts_with(lead.substr(0, lead.find('/'))), (headline + '\n' + lead).c_str());

        compareMerge(path, check, backups);

        const test::ShownWindow shown(path, backups);
        QTRY_VERIFY_WITH_TIMEOUT(shown.isReady() && ui::Checks::of(shown.document()).isAssessed(), 120'000);
        const ui::SharedAssessment whole = ui::Checks::of(shown.document()).caseAssessment();
        const core::Assessment& inWindow = whole != nullptr ? *whole : *ui::Checks::of(shown.document()).assessment();
        QCOMPARE(openingWordsOf(core::english(core::leadOf(inWindow).headline.text.whole())), lead);
    }
};

QTEST_MAIN(TestOneLead)
#include "tst_one_lead.moc"
#include "ui/document/checks.h"
