// Chinese from the first check to the undo, and English for programs.

#include <QDir>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include <map>

#include "app/cli/session/cli_language.h"
#include "app/cli/session/cli_options.h"
#include "core/remedy/steps/command_lines/case_commands.h"
#include "core/report/text/row.h"
#include "tests/cli/cli_run.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"

using namespace Qt::StringLiterals;

namespace {

std::vector<std::string> wordsOfLine(const QString& line)
{
    std::vector<std::string> words;
    for (const QString& word : QProcess::splitCommand(line)) {
        words.push_back(word.toStdString());
    }
    return words;
}

struct Surroundings {
    bool chineseLocale = false;
    bool terminal = false;
};

/// Both streams, as a person sees them. Questions are answered with yes.
QString shownBy(const QString& line, Surroundings around = {})
{
    std::string shown;
    app::CliStreams streams;
    streams.err = [&shown](std::string_view text) { shown += text; };
    streams.out = [&shown](std::string_view text) {
        shown += text;
        return 0;
    };
    streams.readLine = [] { return std::optional<std::string>("y"); };
    streams.changing = [](bool) {};
    streams.outIsTerminal = around.terminal;
    streams.errIsTerminal = streams.inIsTerminal = streams.dumbTerminal = true;
    streams.chineseLocale = around.chineseLocale;
    app::runCli(wordsOfLine(line), streams);
    return QString::fromStdString(shown);
}

/// The first line with English prose, outside quotations and commands.
QString englishIn(const QString& text)
{
    static const QRegularExpression quoted(u"“[^”]*”|'[^'\n]*'|\"[^\"\n]*\"|seglens [a-z]+( [!-~]+)*"_s);
    static const QRegularExpression prose(
        u"(^|[ (])([Tt]he|is|are|of|and|with|has|[Nn]o|not|to|in|for|files?|bytes?|will)[ ,.:]"_s);
    return QString(text).remove(quoted).split(u'\n').filter(prose).value(0);
}

QString printedCommand(const QString& text, const QString& command)
{
    return QRegularExpression(u"seglens (%1 [^\n]*)"_s.arg(command)).match(text).captured(1);
}

} // namespace

class TestLanguage : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void wordsInTablesAreTranslated()
    {
        const std::string demo = test::sourceDir() + "/resources/demo";
        const std::string log = demo + "/orders-0/00000000000000000000.log";
        const QRegularExpression english(QStringLiteral("\\b(absent|live|ok|committed|aborted|batch)\\b"));
        for (const auto& [command, path] :
             {std::pair("info", demo), {"batches", log}, {"records", log}, {"fields", log}}) {
            const QString out = QString::fromStdString(test::runCli({command, path, "--lang", "zh_CN"}).out);
            QVERIFY2(!out.isEmpty() && !out.contains(english), qPrintable(english.match(out).captured()));
        }
    }

    void corruptIndexFoundWarnsAgainstDeleting()
    {
        for (const char* const language : {"en", "zh_CN"}) {
            const test::CliRun run = test::runCli({"explain", "Corrupt index found", "--lang", language});
            QVERIFY2(run.out.find("xargs rm") != std::string::npos, run.out.c_str());
        }
    }

    void init()
    {
        dir_.emplace();
        QVERIFY(QDir::setCurrent(dir_->path()));
        qputenv("XDG_STATE_HOME", QFile::encodeName(dir_->filePath(u"state"_s)));
        test::copyTree(test::sourceDir() + "/resources/demo", dir_->filePath(u"demo"_s).toStdString());
    }

    void cleanup() { QDir::setCurrent(QDir::rootPath()); }

    void printedCommandsStayInChinese_data()
    {
        QTest::addColumn<QString>("path");
        QTest::addColumn<bool>("byLocale");
        for (const char* const path : {"demo", "demo-cluster"}) {
            QTest::addRow("%s by locale", path) << QString::fromUtf8(path) << true;
            QTest::addRow("%s by option", path) << QString::fromUtf8(path) << false;
        }
    }

    void printedCommandsStayInChinese()
    {
        QFETCH(QString, path);
        QFETCH(bool, byLocale);
        test::copyTree(test::sourceDir() + "/resources/" + path.toStdString(), dir_->filePath(u"case"_s).toStdString());
        QString line = byLocale ? u"check case"_s : u"check case --lang zh_CN"_s;
        if (path == u"demo-cluster") { // otherwise the answer is a question
            line += u" --source crashed"_s;
        }
        for (const QString& next : {u"repair"_s, u"undo"_s, QString()}) {
            const QString text = shownBy(line, {.chineseLocale = byLocale, .terminal = true});
            QCOMPARE(englishIn(text), QString());
            QVERIFY2(!next.isEmpty() || text.contains(u"更改已撤销"), qPrintable(text));
            line = printedCommand(text, next);
            QVERIFY2(next.isEmpty() || (!line.isEmpty() && line.contains(u"--lang") != byLocale), qPrintable(text));
        }
    }

    void everyCommandSpeaksChinese()
    {
        const QString index = u"demo/orders-0/00000000000000001700.index"_s;
        const std::map<std::string, QString> operands = {{"batches", u"demo/orders-0 -n 40"_s},
                                                         {"records", u"demo/__consumer_offsets-0 -n 40"_s},
                                                         {"index", index},
                                                         {"fields", index},
                                                         {"find", u"demo/orders-0 --offset 1990 --explain"_s},
                                                         {"follow", u"demo/orders-0 --from 0 -n 1"_s},
                                                         {"compare", u"demo/orders-0 demo/prices-0"_s},
                                                         {"check", u"demo -v"_s},
                                                         {"report", u"demo -o r.md"_s},
                                                         {"salvage", u"demo/orders-0 -o salvaged"_s},
                                                         {"scrub", u"demo -o scrubbed"_s},
                                                         {"truncate", u"demo/orders-0 --to-offset 3000 -n"_s},
                                                         {"explain", u"idx-positions-not-increasing demo"_s},
                                                         {"lab", u"13"_s}};
        static const QRegularExpression han(u"\\p{Han}"_s);
        for (const app::CommandSpec& command : app::commandSpecs()) {
            const QString name = QString::fromUtf8(command.name);
            const QString given = operands.contains(command.name) ? operands.at(command.name) : u"demo"_s;
            for (const QString& rest : {given, u"--help"_s, u"/absent"_s, u"x --no-such-option"_s}) {
                const QString text = shownBy(u"%1 --lang zh_CN %2"_s.arg(name, rest));
                QVERIFY2(text.contains(han) && englishIn(text).isEmpty(),
                         qPrintable(u"%1 %2: %3"_s.arg(name, rest, englishIn(text))));
            }
        }
        QCOMPARE(englishIn(shownBy(u"--lang zh_CN help --all"_s)), QString());
    }

    void programsGetEnglish()
    {
        for (const QString& line : {u"check demo"_s, u"info demo"_s, u"batches /absent"_s, u"help"_s, u"chekc"_s}) {
            QCOMPARE(shownBy(line, {.chineseLocale = true}), shownBy(line));
        }
        for (const QString& line :
             {u"repair demo -n --json"_s, u"records demo/__consumer_offsets-0 --jsonl"_s, u"batches /absent --json"_s,
              u"find demo/orders-0 --offset 1990 --json"_s, u"dump demo/orders-0/00000000000000001700.log"_s}) {
            static const QRegularExpression freeSpace(u"\"preflight\":\\[.*?\\]"_s);
            const QString english = shownBy(line, {.terminal = true}).remove(freeSpace);
            QCOMPARE(shownBy(line, {.chineseLocale = true, .terminal = true}).remove(freeSpace), english);
            QCOMPARE(shownBy(line + u" --lang zh_CN"_s, {.terminal = true}).remove(freeSpace), english);
        }
        QVERIFY(!shownBy(u"check demo --json --lang zh_CN"_s).contains(QRegularExpression(u"\\p{Han}|--lang"_s)));
        const QString english = shownBy(u"check demo --lang en"_s, {.chineseLocale = true, .terminal = true});
        QVERIFY2(printedCommand(english, u"repair"_s).contains(u"--lang en"), qPrintable(english));
        QVERIFY(shownBy(u"report demo -o - --lang zh_CN"_s).contains(u"seglens repair --lang zh_CN "));
    }

    void localeIsReadAsByOtherPrograms()
    {
        const auto isChinese = [](const std::map<std::string, const char*>& set) {
            return app::isChineseLocale(
                [&set](const char* name) { return set.contains(name) ? set.at(name) : nullptr; });
        };
        QVERIFY(isChinese({{"LANG", "zh_CN.UTF-8"}, {"LC_ALL", ""}}) && isChinese({{"LC_ALL", "zh_SG.utf8"}}));
        QVERIFY(isChinese({{"LANG", "en_US.UTF-8"}, {"LC_MESSAGES", "zh_CN.UTF-8"}}));
        QVERIFY(isChinese({{"LANG", "en_US.UTF-8"}, {"LANGUAGE", "zh_CN:en"}}));
        QVERIFY(!isChinese({}) && !isChinese({{"LANG", "zh_CN.UTF-8"}, {"LC_ALL", "C"}}));
        QVERIFY(!isChinese({{"LC_ALL", "C.UTF-8"}, {"LANGUAGE", "zh_CN"}}));
        QVERIFY(!isChinese({{"LANG", "zh_CN.GBK"}}) && !isChinese({{"LANG", "zh_CN.UTF-8"}, {"TERM", "linux"}}));
    }

    void onlyCommandsGetTheOption()
    {
        QCOMPARE(core::withLanguageOption("seglens undo '/a seglens check b'", "zh_CN"),
                 std::string("seglens undo --lang zh_CN '/a seglens check b'"));
        for (const std::string text : {"ls /state/seglens x y", "seglens check --lang zh_CN x", "seglens ", "'"}) {
            QCOMPARE(core::withLanguageOption(text, "zh_CN"), text);
        }
    }

    void chineseColumnsLineUp()
    {
        QCOMPARE(core::shownWidth("a偏移，é→"), std::size_t{9});
        const QStringList lines = shownBy(u"index demo/orders-0/00000000000000001700.index --lang zh_CN"_s)
                                      .section(u"\n\n"_s, 1)
                                      .split(u'\n', Qt::SkipEmptyParts);
        const QString heading = lines.value(0);
        const qsizetype wide = heading.count(QRegularExpression(u"\\p{Han}"_s));
        QVERIFY(wide > 0);
        QCOMPARE(lines.value(1).size(), heading.size() + wide);
    }

    void inventedSettingIsNamed()
    {
        test::writeFile("server.properties", test::ofText("log.retention.hours=24\nlog.segment.ms = 60000\n"));
        QVERIFY(shownBy(u"retention demo --config-file server.properties"_s).contains(u"did you mean log.roll.ms?"));
        QVERIFY(shownBy(u"check demo server.properties -v"_s).contains(u"log.roll.ms"));
    }

private:
    std::optional<QTemporaryDir> dir_;
};

QTEST_GUILESS_MAIN(TestLanguage)
#include "tst_language.moc"
