// Page 1 of a report against the account that `check --json` prints, for recorded cases in every length and format.
// Single cases then tie its figures to what was done to the files.

#include <QDirIterator>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <map>
#include <set>

#include "core/diagnosis/offsets/offset_set.h"
#include "core/io/path.h"
#include "core/report/ticket/printed_command.h"
#include "tests/cli/scratch_copy.h"
#include "tests/support/paths.h"
#include "tests/support/sample.h"

using namespace Qt::StringLiterals;

class TestReportAccount : public QObject {
    Q_OBJECT

    using Words = std::vector<std::string>;
    using Offsets = core::OffsetSet;

    QTemporaryDir home_;

    test::CliRun run(const std::string& command, Words words) const
    {
        words.insert(words.begin(),
                     {command, "--source", "crashed", "--backup", home_.filePath(u"backup"_s).toStdString()});
        return test::runCli(words);
    }

    QString report(Words words, const QString& format = u"md"_s, const std::string& length = "short") const
    {
        QFile file(home_.filePath(u"report."_s + format));
        file.remove();
        words.insert(words.end(), {"--length", length, "--output", file.fileName().toStdString()});
        run("report", words);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    static std::vector<QStringList> matchesOf(const QString& pattern, const QString& text)
    {
        std::vector<QStringList> all;
        for (const QRegularExpressionMatch& match : QRegularExpression(u"(?s)"_s + pattern).globalMatch(text)) {
            all.push_back(match.capturedTexts());
        }
        return all;
    }

    /// Without the date, and without the links that only a report with evidence has.
    static QString pageOneOf(const QString& html)
    {
        return html.section(u"</header>"_s, 1)
            .section(u"<footer>"_s, 0, 0)
            .remove(QRegularExpression(u" <a .*?</a>"_s));
    }

    static Offsets inclusive(std::int64_t first, std::int64_t last)
    {
        return Offsets({core::OffsetSpan{core::Offset{first}, core::Offset{last + 1}}});
    }

    /// For each replica of the partition, its offsets in one of these states.
    static std::vector<Offsets> byReplica(const test::Json& check, const QString& partition,
                                          const std::set<std::string>& states)
    {
        std::vector<Offsets> replicas;
        for (const test::Json& account : check.at("accounts")) {
            if (core::lastName(account.value("dir", "")) != partition.toStdString()) {
                continue;
            }
            Offsets& own = replicas.emplace_back();
            for (const test::Json& range : account.at("ranges")) {
                if (states.contains(range.value("state", ""))) {
                    own = own | inclusive(range.at("firstOffset"), range.at("lastOffset"));
                }
            }
        }
        return replicas;
    }

    static Offsets lossOf(const test::Json& check, const QString& partition, const char* figure)
    {
        Offsets offsets;
        for (const test::Json& each : check.at("verdict").at("loss").at("partitions")) {
            for (const test::Json& range : each.at(figure).at("ranges")) {
                if (each.at("partition") == partition.toStdString()) {
                    offsets = offsets | inclusive(range.at("from"), range.at("to").get<std::int64_t>() - 1);
                }
            }
        }
        return offsets;
    }

    static Offsets destroyedEndOf(const test::Json& check, const QString& partition)
    {
        Offsets destroyed;
        for (const test::Json& listed : check.at("verdict").value("affected", test::Json::array())) {
            for (const test::Json& entry : listed.at("entries")) {
                if (listed.at("partition") != partition.toStdString() || entry.at("aboveHighWatermark") != true) {
                    continue;
                }
                for (const test::Json& range : entry.at("ranges")) {
                    destroyed = destroyed | inclusive(range.at("from"), range.at("to").get<std::int64_t>() - 1);
                }
            }
        }
        return destroyed;
    }

    static void comparePicture(const test::Json& check, const QString& partition, const QString& svg)
    {
        const QStringList lostFates{u"gone"_s, u"corrupt"_s, u"unverified"_s, u"unproven"_s};
        const std::vector<Offsets> onDisk = byReplica(check, partition, {"readable", "present"});
        std::vector<Offsets> damaged = byReplica(check, partition, {"corrupt", "missing"});
        // No account has the offsets that a crash has destroyed above the high watermark.
        for (Offsets& replica : damaged) {
            replica = replica | destroyedEndOf(check, partition);
        }
        // Log recovery also discards the corrupt batch at which it stops, which is not lost if a repair can save it.
        const std::vector<Offsets> inFiles = byReplica(check, partition, {"readable", "present", "corrupt"});
        Offsets paintedAsLost;
        std::int64_t paintedAsOnDisk = 0;
        for (const QStringList& range : matchesOf(uR"(data-offsets=.(\S+) (\d+) (\d+))"_s, svg)) {
            const QString& fate = range[1];
            const Offsets offsets = inclusive(range[2].toLongLong(), range[3].toLongLong());
            const bool isDamage = lostFates.contains(fate) || fate == u"lacked" || fate == u"correctable";
            const auto hasThem = [&offsets](const Offsets& replica) { return (offsets - replica).empty(); };
            const std::vector<Offsets>& notLost = fate == u"discardable" ? inFiles : onDisk;
            QVERIFY2(std::ranges::any_of(isDamage ? damaged : notLost, hasThem),
                     qPrintable(partition + u' ' + range[0]));
            paintedAsLost = lostFates.contains(fate) ? paintedAsLost | offsets : paintedAsLost;
            paintedAsOnDisk += fate == u"on-disk" ? offsets.size() : 0;
        }

        // JSON lists 100 ranges of a loss. The only recorded case with more has one replica, whose account has them
        // all.
        const Offsets lost = lossOf(check, partition, "missing") | lossOf(check, partition, "suspected");
        QVERIFY2(paintedAsLost == (lost.spans().size() < 100 ? lost : damaged.front()), qPrintable(partition));
        for (const Offsets& replica : onDisk) {
            paintedAsOnDisk -= replica.size();
        }
        QCOMPARE(paintedAsOnDisk, 0);
    }

    /// Each has the fate, the count, the offsets and the outcome, from index 1 on.
    static std::vector<QStringList> rowsOf(const QString& page)
    {
        return matchesOf(u"</svg>([^<]+)</td><td><b>([^<]+)</b></td><td>([^<]+)</td><td[^>]*>([^<]+)"_s, page);
    }

    /// The records that have a row, but are in no figure of `verdict.loss`.
    struct Uncounted {
        std::int64_t aboveWatermark = 0; // a crash has destroyed them, and a repair or the leader brings them back
        std::int64_t vanished = 0;       // no replica has a directory, so retention may have deleted any of them
    };

    static Uncounted uncountedIn(const test::Json& check)
    {
        Uncounted records;
        for (const test::Json& partition : check.at("verdict").value("affected", test::Json::array())) {
            const bool hasNoLog = byReplica(check, QString::fromStdString(partition.at("partition")), {}).empty();
            for (const test::Json& entry : partition.at("entries")) {
                const test::Json& state = entry.at("state");
                const std::int64_t count = entry.at("count");
                const bool isLost = state == "gone" || state == "corrupt" || state == "unverified";
                const bool comesBack = entry.at("after") == "saved" || entry.at("after") == "refetched";
                records.aboveWatermark += isLost && comesBack && entry.at("aboveHighWatermark") == true ? count : 0;
                records.vanished += hasNoLog && state == "unproven" ? count : 0;
            }
        }
        return records;
    }

    /// The worst partition is drawn, unless it has no log. An accepted loss is drawn with its repair instead.
    static bool needsPicture(const test::Json& check, const QString& page)
    {
        std::vector<QStringList> rows = rowsOf(page);
        std::erase_if(rows, [](const QStringList& row) { return row[1] == u"Accepted as lost"; });
        if (rows.empty()) {
            return false;
        }
        const bool hasWorstVanished = rows.front()[1] == u"Probably missing" && uncountedIn(check).vanished > 0;
        return !hasWorstVanished;
    }

    static void compareFigures(const test::Json& check, const QString& page)
    {
        const test::Json& loss = check.at("verdict").at("loss");
        const Uncounted uncounted = uncountedIn(check);
        std::map<QString, std::int64_t> counts;
        for (const QStringList& row : rowsOf(page)) {
            counts[row[1]] += QString(row[2]).remove(QRegularExpression(u"\\D"_s)).toLongLong();
        }
        const std::int64_t missing = loss.at("missing");
        const std::int64_t suspected = loss.at("suspected");
        const std::int64_t discarded = loss.at("discarded");
        QCOMPARE(counts[u"Gone"_s] + counts[u"Corrupt"_s] + counts[u"Readable, but unverified"_s],
                 missing + uncounted.aboveWatermark);
        QCOMPARE(counts[u"Probably missing"_s], suspected + uncounted.vanished);
        // A corrupt batch that a start discards is in both figures, and in only one row.
        const std::int64_t atRisk = counts[u"At risk at the next startup"_s];
        QVERIFY(atRisk <= discarded && atRisk >= discarded - missing - suspected);
    }

    /// Runs of text in the segments that have findings. Those of internal topics are names that a report may need.
    static QStringList payloadsAtFindings(const test::Json& check, const QString& folder)
    {
        QStringList payloads;
        for (const test::Json& finding : check.at("findings")) {
            if (!finding.at("file").is_string() || !finding.at("filePos").is_number()) {
                continue;
            }
            const QString partition = QString::fromStdString(core::lastName(finding.value("dir", "")));
            const QString name = QString::fromStdString(finding.at("file"));
            QDirIterator files(folder, {name}, QDir::Files, QDirIterator::Subdirectories);
            while (name.endsWith(u".log") && !partition.startsWith(u"__") && files.hasNext()) {
                QFile log(files.next());
                if (files.fileInfo().dir().dirName() == partition && log.open(QIODevice::ReadOnly) &&
                    log.seek(finding.at("filePos"))) {
                    for (const QStringList& text : matchesOf(u"[!-~]{12}"_s, QString::fromLatin1(log.read(1000)))) {
                        payloads << text[0];
                    }
                }
            }
        }
        return payloads;
    }

    static void verifyInOrder(const QString& page, std::initializer_list<const char*> parts)
    {
        qsizetype at = 0;
        for (const char* const part : parts) {
            at = page.indexOf(QString::fromUtf8(part), at);
            QVERIFY2(at >= 0, qPrintable(QString::fromUtf8(part) + u'\n' + page));
        }
    }

    static std::string ticket(const std::string& name) { return test::fixture("ticket/" + name) + "/" + name; }

private Q_SLOTS:
    void everyFormEqualsTheAccount_data()
    {
        QTest::addColumn<QString>("folder");
        QTest::newRow("demo") << QString::fromStdString(test::sourceDir() + "/resources/demo");
        for (const char* const group : {"ticket", "account", "drills"}) {
            test::Sample sample(20);
            for (const std::string& name : test::fixtureNames(group)) {
                if (!sample.skips() || name == "ticket/zero-page") {
                    QTest::newRow(name.c_str()) << QString::fromStdString(test::fixture(name));
                }
            }
        }
    }

    void everyFormEqualsTheAccount()
    {
        QFETCH(QString, folder);
        const Words paths{folder.toStdString()};
        const test::Json check = run("check", {paths.front(), "--json"}).json();
        if (check.value("verdict", test::Json()).is_null()) {
            QSKIP("The folder is not one case.");
        }

        const QString page = pageOneOf(report(paths, u"html"_s));
        QVERIFY(!page.isEmpty());
        // Beside a table of several partitions, the states of the records are in the evidence.
        compareFigures(check, page.contains(u"class=\"losses\"") ? report(paths, u"html"_s, "standard") : page);
        const auto pictures = matchesOf(u"<title>Offsets of (.*?)</title>(.*?)</svg>"_s, page);
        QVERIFY(!pictures.empty() || !needsPicture(check, page));
        for (const QStringList& picture : pictures) {
            comparePicture(check, picture[1], picture[2]);
        }

        const QStringList secrets = payloadsAtFindings(check, folder) << QFileInfo(folder).path() << home_.path();
        // No step changes a loss that was accepted, so a table with nothing else has another heading.
        const bool isSettled = rowsOf(page).size() == 1 && rowsOf(page).front()[1] == u"Accepted as lost";
        const QString outcome = isSettled ? u"Result"_s : u"After the steps"_s;
        for (const char* const length : {"short", "standard", "full"}) {
            const QString html = report(paths, u"html"_s, length);
            const QString markdown = report(paths, u"md"_s, length).remove(u'\\');
            QCOMPARE(pageOneOf(html), page);
            for (const QStringList& row : rowsOf(page)) {
                const QString item = u"- **%1: %2**\n  - Offsets: %3\n  - %4: %5\n"_s.arg(
                    row[1], row[2], QString(row[3]).replace(u'\n', u"; "_s), outcome, row[4]);
                QVERIFY2(markdown.contains(item), qPrintable(item));
            }
            for (const QString& secret : secrets) {
                const QString hex = QString::fromLatin1(secret.toLatin1().toHex(' '));
                QVERIFY2(!html.contains(secret.toHtmlEscaped()) && !markdown.contains(secret), qPrintable(secret));
                QVERIFY2(!(html + markdown).contains(hex, Qt::CaseInsensitive), qPrintable(secret));
            }
        }
    }

    /// Of 35,000 records, a zeroed page hit three batches of 15, and a wrong index entry serves 30.
    void theOutageIsTracedToTheMissingIndex()
    {
        const QString page = report({ticket("zero-page") + "/dmg"});
        verifyInOrder(page,
                      {"will not start because of payments-0/", "Segment 5985 has no offset index. → ",
                       " → It fails at 4,096 bytes of zeros in segment 11940.", "Gone: 23", "14249–14271",
                       "unverified: 22", "14235–14248, 14272–14279", "Removed, but can be exported",
                       "wrong index: 4,366", "25364–29729", "read them again", "The other 30,589 of the partition's",
                       "Group billing", "Ends the outage", "--lossless", "--accept-loss"});
        QCOMPARE(page.count(u"Ends the outage"_s), 1);
    }

    void thePastedErrorIsAnsweredByTheChain()
    {
        const std::string pasted = home_.filePath(u"error.txt"_s).toStdString();
        test::writeFile(
            pasted,
            test::ofText(
                "org.apache.kafka.common.errors.CorruptRecordException: Found record size 0 smaller than minimum "
                "record overhead (14) in file /var/lib/kafka/payments-0/00000000000000011940.log.\n"));
        verifyInOrder(report({ticket("zero-page") + "/dmg", pasted}),
                      {"## Your error is still a problem", "Found record size 0", "Segment 5985", "## The records"});
    }

    /// Segment 0 had offsets 0 to 553, and the first 8 KiB of the next one reach into the batch that ends at 663.
    /// Without the metadata log, compaction is not ruled out.
    void anUnprovenHoleIsCountedAndDrawn()
    {
        const test::ScratchCopy copy(test::sourceDir() + "/resources/demo");
        std::filesystem::remove_all(copy.path + "/__cluster_metadata-0");
        std::filesystem::remove(copy.path + "/cleaner-offset-checkpoint");
        test::writeFile(copy.path + "/orders-0/00000000000000000000.log", {});
        const std::string next = copy.path + "/orders-0/00000000000000000554.log";
        std::vector<std::byte> bytes = test::readFile(next);
        std::fill_n(bytes.begin(), 8192, std::byte{0});
        test::writeFile(next, bytes);

        verifyInOrder(
            pageOneOf(report({copy.path}, u"html"_s)),
            {"554 records of orders-0 are missing", "\"on-disk 664 3368\"", "\"unproven 0 553\"", ">≤110 gone<"});
    }

    /// A real broker kept 49 of these 181 records. Had it been running during the copy, a crash would cost the same.
    void aLiveCopyCountsWhatRecoveryWouldDiscard()
    {
        const std::string files = test::fixture("recovery/cases-4.4.0") + "/4.4.0/crc-s1-first-unclean/before";
        const std::string page = test::runCli({"report", files, "--source", "live-copy", "--output", "-"}).out;
        verifyInOrder(QString::fromStdString(page),
                      {"log recovery can discard 132 records", "At risk at the next startup", "–180"});
    }

    /// Broker 2 lacks one segment of 2,020 offsets in each of two partitions. Two others have a corrupt batch of 20.
    void theTableHasTheTotalOfAllProblems()
    {
        const std::string cluster = ticket("compacted-count");
        verifyInOrder(report({cluster}),
                      {"**Consumers miss 505 records of prices-0", "| prices-0 (broker 2) |", "| orders-1 (broker",
                       "Restored", "| Total |", "at least 2,060, and up to 2,020 more"});
    }

    /// A report that is made on the broker's host must not shorten the host's paths as if they were the author's.
    void aPathOfTheOriginStaysWhole()
    {
        const test::ScratchCopy copy(test::sourceDir() + "/resources/demo");
        const std::string onHost = core::parentPath(copy.path) + "/on-host/data";
        const std::string settings = copy.write("../server.properties", "node.id=1\nlog.dirs=" + onHost + "\n");
        const QString steps = report({copy.path, settings}).section(u"## What to do"_s, 1);
        QVERIFY2(steps.contains(QString::fromStdString(onHost)), qPrintable(steps));
    }

    void aQuotedScriptIsWrappedToo()
    {
        const std::string command = "sh -c '" + u"test -d /var/lib/kafka && "_s.repeated(20).toStdString() + "true'";
        for (const QString& line : QString::fromStdString(core::continuedCommand(command, 60)).split(u'\n')) {
            QVERIFY2(line.size() <= 60, qPrintable(line));
        }
    }

    void aWrappedCommandHasTheSameWords()
    {
        const std::string command =
            "printf '[%s]' --one 'a b\\' \"c \\\" d\" e\\ f $'g \\' h' --two 'i'\\''j k' l\\\\ m # n o p";
        for (const std::size_t columns : {1U, 12U, 30U}) {
            const QString wrapped = QString::fromStdString(core::continuedCommand(command, columns));
            QVERIFY(wrapped.contains(u" \\\n"));
            QProcess shell;
            shell.start(u"bash"_s, {u"-c"_s, wrapped});
            QVERIFY(shell.waitForFinished());
            QCOMPARE(shell.exitCode(), 0);
            QCOMPARE(shell.readAllStandardOutput(), "[--one][a b\\][c \" d][e f][g ' h][--two][i'j k][l\\][m]");
        }
    }
};

QTEST_GUILESS_MAIN(TestReportAccount)
#include "tst_report_account.moc"
