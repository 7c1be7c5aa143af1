// seglens explain WORD: a word gets its meaning, and only a link or the name of a page gets a whole page.

#include <QDir>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include "core/base/pieces.h"
#include "core/report/manual/manual.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"

namespace {

std::string explained(const std::string& what)
{
    return test::runCli({"explain", what}).out;
}

/// The names in the first column of the English glossary.
std::vector<std::string> glossaryTerms()
{
    const std::string page = test::asText(test::readFile(test::sourceDir() + "/resources/docs/glossary.md"));
    std::vector<std::string> terms;
    for (const std::string_view line : core::piecesOf(page, "\n")) {
        if (line.starts_with("| ") && !line.starts_with("| Term ")) {
            const auto names = core::piecesOf(line.substr(1, line.find('|', 1) - 1), ",");
            terms.insert(terms.end(), names.begin(), names.end());
        }
    }
    return terms;
}

} // namespace

class TestExplainTerms : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void everyTermGetsAShortDefinitionInBothLanguages()
    {
        const std::vector<std::string> terms = glossaryTerms();
        QVERIFY(terms.size() > 100);
        for (const bool chinese : {false, true}) {
            const core::Manual manual(core::inEnglish, chinese);
            for (const std::string& term : terms) {
                const std::vector<core::ManualEntry> entries = manual.explain(term);
                QVERIFY2(!entries.empty(), term.c_str());
                QVERIFY2(entries[0].link.starts_with(chinese ? "glossary.zh_CN.md" : "glossary.md"), term.c_str());

                std::size_t bytes = 0;
                for (const core::ManualEntry& entry : entries) {
                    bytes += entry.markdown.size();
                }
                QVERIFY2(bytes < 2'000, term.c_str());
            }
        }
    }

    void commonWordsAreKnown()
    {
        for (const char* const word : {"checkpoint", "consumer group", "coordinator", "log cleaner", "消费者组"}) {
            QVERIFY2(explained(word).starts_with(word), word);
        }
        QVERIFY(explained("Tombstones").starts_with("tombstone\n"));
    }

    void aDefinitionLeadsOn()
    {
        const std::string isr = explained("ISR");
        QVERIFY(isr.starts_with("in-sync replica") && isr.find("(replicas.md") != std::string::npos);
        QVERIFY(explained("crc").find("@17") != std::string::npos);                         // the field of that name
        QVERIFY(explained("unclean-shutdown").find("Kafka versions") != std::string::npos); // the message with that id
    }

    void aLongPageIsPrintedOnlyByItsName()
    {
        const std::string outline = explained("health checks");
        QVERIFY(outline.size() < 4'000 && outline.find("(findings.md#1-offset-index-findings)") != std::string::npos);
        for (const char* const address : {"findings", "findings.md", "findings 1"}) {
            QVERIFY2(explained(address).find("\nidx-missing\n") != std::string::npos, address);
        }
    }

    void aFolderOfServerLogsWinsOverTheTerm()
    {
        const QTemporaryDir dir;
        const auto back = qScopeGuard([before = QDir::currentPath()] { QDir::setCurrent(before); });
        QVERIFY(QDir::setCurrent(dir.path()) && QDir().mkdir(QStringLiteral("logs")));
        QVERIFY(explained("logs").starts_with("log\n"));

        QFile log(QStringLiteral("logs/server.log"));
        QVERIFY(log.open(QIODevice::WriteOnly));
        log.write("[2025-03-04 10:00:00,123] WARN Corrupt index found (kafka.log.Log)\n");
        log.close();
        const test::Json answer = test::runCli({"explain", "logs", "--json"}).json();
        QVERIFY(answer.at("entries").empty() && answer.at("messages").size() == 1);
    }

    void aTableRowNeedsItsWholeName()
    {
        // This ends a pattern in the table of harmless log lines, after a comma.
        QVERIFY(core::Manual().find("removing it from the group").empty());
        QVERIFY(explained("130").starts_with("Exit code: 130\n"));
    }
};

QTEST_APPLESS_MAIN(TestExplainTerms)
#include "tst_explain_terms.moc"
