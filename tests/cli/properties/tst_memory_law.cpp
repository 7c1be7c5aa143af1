// After the printed repairs, the report still names the offsets that it called lost, skipped or misindexed.
// This reads prose, so each case must also break the law once its journals are taken away.

#include <QTest>

#include "core/diagnosis/offsets/offset_set.h"
#include "tests/cli/case_steps.h"
#include "tests/support/sample.h"

using namespace test;

namespace {

QString reportOnCase()
{
    return QString::fromStdString(StepBench::run("report case -o -").out);
}

core::OffsetSet rangesNamedIn(const QString& text)
{
    static const QRegularExpression range(QStringLiteral("(?<![\\w.,-])(\\d+)(?:–| to )(\\d+)"));
    std::vector<core::OffsetSpan> spans;
    for (const QRegularExpressionMatch& match : range.globalMatch(text)) {
        spans.push_back({{match.captured(1).toLongLong()}, {match.captured(2).toLongLong() + 1}});
    }
    return core::OffsetSet(std::move(spans));
}

core::OffsetSet offsetsToRemember(const QString& report)
{
    static const QRegularExpression row(
        QStringLiteral("\n- \\*\\*([^\n]+)\n  - Offsets:(.*?)\n  - (?:After|Result)([^\n]*)"),
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression lost(QStringLiteral("[Ll]ost|Removed|exported|skipped"));
    core::OffsetSet offsets;
    for (const QRegularExpressionMatch& match : row.globalMatch(report)) {
        if (match.captured(1).contains(u"wrong index") || match.captured(3).contains(lost)) {
            offsets = offsets | rangesNamedIn(match.captured(2));
        }
    }
    return offsets;
}

core::OffsetSet offsetsOnFrontPage()
{
    return rangesNamedIn(reportOnCase().section(QStringLiteral("\n# Evidence"), 0, 0));
}

} // namespace

class TestMemoryLaw : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void theReportStillNamesTheRecords_data()
    {
        QTest::addColumn<QString>("name");
        Sample sample(2);
        for (const char* const name :
             {"account/index-faults", "account/base-offset", "outages/zero-tail-saved", "ticket/zero-page"}) {
            if (!sample.skips()) {
                QTest::newRow(name) << name;
            }
        }
    }

    void theReportStillNamesTheRecords()
    {
        QFETCH(QString, name);
        const StepBench bench;
        copyTree(fixture(name.toStdString()), "case");
        const core::OffsetSet expected = offsetsToRemember(reportOnCase());
        QVERIFY(!expected.empty());

        QCOMPARE(StepBench::followRepairs(StepBench::run("check case --json").json().at("steps")), "");
        QCOMPARE((expected - offsetsOnFrontPage()).size(), 0);

        std::filesystem::remove_all("state");
        QVERIFY(!(expected - offsetsOnFrontPage()).empty());
    }
};

QTEST_GUILESS_MAIN(TestMemoryLaw)
#include "tst_memory_law.moc"
