// The manual is complete: citations and links resolve, and its command examples and those of the README run.

#include <QDir>
#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <set>

#include "app/cli/cli.h"
#include "app/cli/session/cli_options.h"
#include "core/report/manual/manual.h"
#include "core/report/manual/pages.h"
#include "core/report/manual/reference.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"
#include "tests/support/source_rules.h"
#include "tests/support/tools.h"

using namespace Qt::StringLiterals;

namespace {

QString sourceText(const std::string& path)
{
    return QString::fromStdString(test::asText(test::readFile(test::sourceDir() + "/" + path)));
}

QStringList captures(const QString& pattern, const QString& text)
{
    QStringList all;
    for (const QRegularExpressionMatch& match : QRegularExpression(pattern).globalMatch(text)) {
        all.push_back(match.captured(1));
    }
    return all;
}

QString unresolved(QStringList names)
{
    const core::Manual manual;
    names.removeDuplicates();
    names.removeIf([&](const QString& name) {
        const std::vector<core::ManualEntry> found = manual.find(name.toStdString());
        // A link to a heading that is gone still leads somewhere, but the manual itself must not have one.
        return !found.empty() &&
               (!name.contains(u".md") || name.contains(u' ') || found.front().link == name.toStdString());
    });
    return names.join(u", ");
}

/// Compares a page with what it should be, or with SEGLENS_RENEW writes that.
void expectPage(const std::string& page, const QString& current)
{
    const std::string path = "resources/docs/" + page + ".md";
    const QStringList stored = sourceText(path).split(u'\n');
    const QStringList wanted = current.split(u'\n');
    if (stored != wanted && qEnvironmentVariableIsSet("SEGLENS_RENEW")) {
        test::writeFile(test::sourceDir() + "/" + path, test::ofText(current.toStdString()));
        return;
    }
    const qsizetype line = std::ranges::mismatch(stored, wanted).in1 - stored.begin();
    QVERIFY2(stored == wanted, qPrintable(u"%1:%2 is out of date; SEGLENS_RENEW=1 renews it. It would be: %3"_s.arg(
                                   QString::fromStdString(path), QString::number(line + 1), wanted.value(line))));
}

/// Ages are measured from the newest file, so what a command has written must not carry today's date.
class FileTimes {
public:
    void keepFromChanging(const std::string& dir)
    {
        namespace fs = std::filesystem;
        const bool unpacked = !times_.empty();
        for (const fs::directory_entry& entry : fs::recursive_directory_iterator(dir)) {
            if (!entry.is_regular_file()) {
                continue;
            }
            if (!unpacked) {
                times_.insert(entry.last_write_time());
            } else if (!times_.contains(entry.last_write_time())) {
                fs::last_write_time(entry.path(), *times_.rbegin());
            }
        }
    }

private:
    std::set<std::filesystem::file_time_type> times_;
};

/// The result that a comment "exit code N" states for a line of an example, or else 0.
int statedExitCode(const QString& line)
{
    return captures(u"#.*exit code (\\d)"_s, line).value(0).toInt();
}

struct ConsoleRun {
    QString shown;
    int exitCode = 0;
};

ConsoleRun runInShell(QString line)
{
    const QString sources = QString::fromStdString(test::sourceDir());
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    const QString programs = QString::fromStdString(test::buildDir() + "/bin:" + test::sourceDir() + "/packaging:");
    environment.insert(u"PATH"_s, programs + environment.value(u"PATH"_s));
    environment.insert(u"CASES"_s, sources + u"/resources/cases"_s);
    environment.insert(u"TAR_OPTIONS"_s, u"--warning=no-timestamp"_s);

    QProcess shell;
    shell.setProcessEnvironment(environment);
    shell.setProcessChannelMode(QProcess::MergedChannels);
    shell.setStandardInputFile(QProcess::nullDevice());
    shell.start(u"sh"_s, {u"-c"_s, line.replace(u" resources/"_s, u' ' + sources + u"/resources/"_s)});
    shell.waitForFinished(-1);
    return {QString::fromUtf8(shell.readAll()), shell.exitCode()};
}

ConsoleRun runOnTerminal(const QStringList& arguments)
{
    std::string shown;
    app::CliStreams streams;
    streams.err = [&](std::string_view text) { shown += text; };
    streams.out = [&](std::string_view text) {
        shown += text;
        return 0;
    };
    streams.changing = [](bool) {};
    streams.outIsTerminal = true;
    streams.noColour = true;
    streams.columns = 100;
    std::vector<std::string> args;
    std::ranges::transform(arguments, std::back_inserter(args), [](const QString& word) { return word.toStdString(); });
    const int exitCode = app::runCli(args, streams);
    return {QString::fromStdString(shown), exitCode};
}

/// The terminal of a reader who types the commands of one page. It has 100 columns, and begins in a folder that has
/// only a copy of the demo.
class Console {
public:
    Console()
        : home_(QDir(dir_.path()).canonicalPath())
    {
        QDir::setCurrent(home_);
        test::copyTree(test::sourceDir() + "/resources/demo", home_.toStdString() + "/demo");
        qputenv("XDG_STATE_HOME", QFile::encodeName(home_ + u"/.local/state"_s));
    }

    /// What the terminal shows. An error that the line does not state is added to failures().
    QString type(const QString& line)
    {
        const QString command = line.section(u" #"_s, 0, 0).replace(u" /tmp/"_s, u' ' + home_ + u'/');
        ConsoleRun run = execute(command);

        // `check` exits with 1 for the very faults that the examples are about.
        const bool onlyFoundSomething = run.exitCode == 1 && command.startsWith(u"seglens ");
        if (run.exitCode != statedExitCode(line) && !onlyFoundSomething) {
            failures_ += line + u": "_s + run.shown;
        }

        run.shown.replace(home_, u"/home/you"_s)
            .replace(QRegularExpression(u"((?:Repaired on|修复于) )\\d{4}-\\d\\d-\\d\\d"_s), u"\\1YYYY-MM-DD"_s)
            .replace(QRegularExpression(u"\\d{8}T\\d{6}\\.\\d+Z-[0-9a-f-]+"_s), u"TIME-ID"_s)
            .replace(QRegularExpression(u"[\\d-]{10} [\\d:.]{12} UTC(?=  .*journal\\.json)"_s), u"DATE TIME"_s);
        if (line.contains(u" /tmp/")) { // the backups stay in the reader's home
            run.shown.replace(QRegularExpression(u"/home/you(?!/\\.local/)"_s), u"/tmp"_s);
        }
        return run.shown;
    }

    const QString& failures() const { return failures_; }

private:
    ConsoleRun execute(const QString& command)
    {
        QStringList words = QProcess::splitCommand(QString(command).replace(u'\'', u'"'));
        const QString program = words.takeFirst();
        if (program == u"cd") {
            times_ = {};
            return {{}, QDir::setCurrent(words.front()) ? 0 : 1};
        }
        if (command.contains(u"$CASES")) {
            test::skipSuiteWithout("zstd");
            QDir::setCurrent(home_);
            times_ = {};
        }
        if (program != u"seglens") {
            return runInShell(command);
        }

        times_.keepFromChanging(".");
        // A '>' in quotes belongs to a filter.
        const QString unquoted = QString(command).remove(QRegularExpression(u"'[^']*'"_s));
        return unquoted.contains(QRegularExpression(u"[|>*]"_s)) ? runInShell(command) : runOnTerminal(words);
    }

    QTemporaryDir dir_;
    QString home_;
    FileTimes times_;
    QString failures_;
};

const QString kGeneratedStart = QString::fromUtf8(core::kGeneratedStart) + u'\n';
const QString kGeneratedEnd = QString::fromUtf8(core::kGeneratedEnd) + u'\n';

/// The page with what `console` shows below each "$ " line of its console blocks, which are marked as generated.
QString withRealOutput(QString page, Console& console)
{
    const QString opening = u"```console\n"_s;
    const QString closing = u"```\n"_s;
    page.replace(kGeneratedStart + opening, opening).replace(closing + kGeneratedEnd, closing);

    QString current;
    bool inBlock = false;
    for (const QString& text : page.chopped(1).split(u'\n')) {
        const QString line = text + u'\n';
        if (line == opening) {
            inBlock = true;
            current += kGeneratedStart + line;
        } else if (!inBlock) {
            current += line;
        } else if (line == closing) {
            inBlock = false;
            current += line + kGeneratedEnd;
        } else if (line.startsWith(u"$ ")) {
            current += line + console.type(text.mid(2));
        }
    }
    return current;
}

/// Such as "`--limit N`, `-n`".
QString formsOf(const app::OptionSpec& option)
{
    const QString longForm = u"--%1 %2"_s.arg(QString::fromUtf8(option.name), QString::fromUtf8(option.value));
    const QString letter = QString::fromUtf8(option.letter);
    return u"`%1`"_s.arg(longForm.trimmed()) + (letter.isEmpty() ? QString() : u", `-%1`"_s.arg(letter));
}

/// Names these commands, or the exceptions if that is shorter.
QString commandList(const QStringList& commands)
{
    QStringList others;
    for (const app::CommandSpec& command : app::commandSpecs()) {
        if (const QString name = QString::fromUtf8(command.name); !commands.contains(name)) {
            others << name;
        }
    }
    if (others.isEmpty()) {
        return u"All"_s;
    }
    return others.size() < commands.size() ? u"All except "_s + others.join(u", ") : commands.join(u", ");
}

/// The commands that have this option with the same meaning.
QStringList commandsWithOption(const app::OptionSpec& option)
{
    const auto isSame = [&](const app::OptionSpec& other) {
        return std::string_view(other.name) == option.name && std::string_view(other.help) == option.help;
    };
    QStringList names;
    for (const app::CommandSpec& command : app::commandSpecs()) {
        if (std::ranges::any_of(command.options, isSame)) {
            names << QString::fromUtf8(command.name);
        }
    }
    return names;
}

/// Such an option is listed once, and not under each of its commands.
bool isSharedOption(const app::OptionSpec& option)
{
    constexpr qsizetype kMostRepeats = 6;
    return commandsWithOption(option).size() > kMostRepeats;
}

QString ownOptionsTable(const app::CommandSpec& command)
{
    QString rows;
    for (const app::OptionSpec& option : command.options) {
        if (!isSharedOption(option)) {
            rows += u"| %1 | %2 |\n"_s.arg(formsOf(option), QString::fromUtf8(option.help));
        }
    }
    return rows.isEmpty() ? QString() : u"| Option | Meaning |\n|---|---|\n"_s + rows;
}

QString sharedOptionsTable()
{
    QStringList rows;
    for (const app::CommandSpec& command : app::commandSpecs()) {
        for (const app::OptionSpec& option : command.options) {
            if (isSharedOption(option)) {
                rows << u"| %1 | %2 | %3 |\n"_s.arg(formsOf(option), QString::fromUtf8(option.help),
                                                    commandList(commandsWithOption(option)));
            }
        }
    }
    rows.sort();
    rows.removeDuplicates();
    return u"| Option | Meaning | Commands |\n|---|---|---|\n"_s + rows.join(QString());
}

/// From this heading up to the next one. Empty if the page lacks it.
QString sectionUnder(const QString& heading, const QString& page)
{
    return captures(u"(?s)(## %1\n.*?)(?:\n##|\\z)"_s.arg(heading), page).value(0);
}

/// The table of options is the end of its section.
QString withOptionsTable(const QString& section, const QString& table)
{
    const QString written = section.section(u'\n' + kGeneratedStart + u"\n| Option | Meaning |"_s, 0, 0);
    return table.isEmpty() ? written : written + u'\n' + kGeneratedStart + u'\n' + table + u'\n' + kGeneratedEnd;
}

} // namespace

class TestManual : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void citationsResolve()
    {
        QStringList cited;
        for (const test::SourceFile& file : test::sourceFiles(test::sourceDir())) {
            if (file.path.starts_with("tests/")) {
                continue;
            }
            const QString text = QString::fromStdString(file.text);
            cited += captures(
                u"\\b((?:files|record batches|indexes|lifecycle|retention|start-?up|health checks|internal topics|[a-z]+\\.md) \\d{1,2}(?:\\.\\d+)?)\\b"_s,
                text);
            if (file.path.starts_with("core/broker/startup/")) { // an action has only the number of its rule
                for (const QString& rule : captures(u"\"((?:[2-9]|1\\d)(?:\\.\\d+)?[a-z]?)\""_s, text)) {
                    cited.push_back(u"startup "_s + rule);
                }
            }
        }
        QVERIFY(cited.size() > 200);
        for (const core::CheckInfo& check : core::allChecks()) {
            cited << QString::fromUtf8(check.id) << QString::fromUtf8(check.section);
        }
        QCOMPARE(unresolved(cited), QString());
        QCOMPARE(unresolved({u"indexes 99"_s}), u"indexes 99"_s);
    }

    void commandsFilesAndSettingsHaveEntries()
    {
        QStringList names;
        for (const app::CommandSpec& command : app::commandSpecs()) {
            names.push_back(QString::fromUtf8(command.name));
        }
        for (int kind = 0; kind < static_cast<int>(core::FileKind::Foreign); ++kind) {
            names.push_back(QString::fromStdString(std::string(core::kindName(static_cast<core::FileKind>(kind)))));
        }
        names += captures(u"\"([a-z]+(?:\\.[a-z0-9]+)+)\""_s, sourceText("core/storage/settings/setting_names.cpp"));
        QCOMPARE(unresolved(names), QString());
    }

    void linksResolveAndEveryPageIsListed()
    {
        const core::Manual manual;
        const QString link = u"\\]\\(([^)]+)\\)"_s;
        const QStringList inReadme = captures(link, sourceText("README.md"));
        const QStringList inContents = captures(link, sourceText("resources/docs/README.md"));
        const QStringList inQuickStart = captures(link, sourceText("resources/docs/README.zh_CN.md"));
        QStringList links;
        for (const core::ManualPage& page : core::manualPages()) {
            const QString file = QString::fromUtf8(page.name) + u".md"_s;
            for (const QString& target : captures(link, QString::fromUtf8(page.markdown))) {
                if (!target.endsWith(u".png") ||
                    !QFileInfo::exists(QString::fromStdString(test::sourceDir() + "/resources/docs/") + target)) {
                    links += target;
                }
            }
            if (file.endsWith(u".zh_CN.md") && !file.startsWith(u"README")) {
                QVERIFY2(inQuickStart.contains(file), page.name);
            } else {
                QVERIFY2(file == u"README.md" || inContents.contains(file), page.name);
            }
            QVERIFY2(manual.find(file.toStdString()).at(0).markdown.find("\n<!--") == std::string::npos, page.name);
        }
        QCOMPARE(unresolved(links), QString());
        QVERIFY(inReadme.contains(u"resources/docs/README.md"_s));
        for (const QString& target : inReadme + captures(link, sourceText("README.zh_CN.md"))) {
            QVERIFY2(QFileInfo::exists(QString::fromStdString(test::sourceDir() + "/") + target), qPrintable(target));
        }
        const QString folder = u"resources/docs/development/"_s;
        const QDir forDevelopers(QString::fromStdString(test::sourceDir() + '/') + folder);
        const QStringList inDevelopersContents = captures(link, sourceText(folder.toStdString() + "README.md"));
        QVERIFY(inReadme.contains(folder + u"README.md"_s));
        for (const QString& file : forDevelopers.entryList(QDir::Files)) {
            QVERIFY2(file == u"README.md" || inDevelopersContents.contains(file), qPrintable(file));
            QStringList intoManual;
            for (const QString& target : captures(link, sourceText((folder + file).toStdString()))) {
                QVERIFY2(target.startsWith(u'#') || forDevelopers.exists(target.section(u'#', 0, 0)),
                         qPrintable(target));
                intoManual += captures(u"^\\.\\./([^.].*)"_s, target); // links to the sources go further up
            }
            QCOMPARE(unresolved(intoManual), QString());
        }
    }

    void pathsInContributingExist()
    {
        const QDir sources(QString::fromStdString(test::sourceDir()));
        const QStringList paths =
            captures(u"[`(]((?:app|core|packaging|resources|tests|ui)/[\\w./-]+)[`)]"_s, sourceText("CONTRIBUTING.md"));
        QVERIFY(paths.contains(u"core/base/release.h"_s));
        for (const QString& path : paths) {
            QVERIFY2(sources.exists(path), qPrintable(path));
        }
    }

    void chinesePagesFollowTheEnglishOnes()
    {
        const auto headings = [](QString text) {
            return captures(u"(?m)^(#+ (?:\\d[\\d.]* )?)"_s, text.remove(QRegularExpression(u"(?s)```.*?```"_s)));
        };
        const auto commands = [](const QString& text) {
            QStringList all =
                captures(u"(?m)(?|^(?:\\$ )?(seglens(?!:)[^#\\n]*)|`((?:seglens|--[a-z])[^`\\n]*)`)"_s, text);
            all.replaceInStrings(QRegularExpression(u" --lang zh_CN| +$"_s), QString());
            all.removeAll(u"--lang zh_CN"_s);
            all.sort();
            all.removeDuplicates();
            return all;
        };
        const core::Manual manual(core::inEnglish, true);
        for (const core::ManualPage& page : core::manualPages()) {
            const std::string name = page.name;
            if (!name.ends_with(".zh_CN") || name.starts_with("README")) {
                continue;
            }
            const std::string original = name.substr(0, name.find('.')) + ".md";
            const QString english = sourceText("resources/docs/" + original);
            const QString chinese = sourceText("resources/docs/" + name + ".md");
            QVERIFY2(headings(english) == headings(chinese), page.name);
            const QStringList wanted = commands(english);
            QStringList given = commands(chinese);
            if (name.starts_with("glossary")) { // it also stands in for the pages that are not translated
                given.removeIf([&wanted](const QString& command) { return !wanted.contains(command); });
            }
            const auto [missing, surplus] = std::ranges::mismatch(wanted, given);
            QVERIFY2(wanted == given, qPrintable(u"%1: '%2' in English, '%3' in Chinese"_s.arg(
                                          QString::fromStdString(name), wanted.value(missing - wanted.begin()),
                                          given.value(surplus - given.begin()))));
            QCOMPARE(manual.find(original).at(0).link, name + ".md");
        }
        const std::string section = "cases.md#4-a-stuck-consumer";
        QCOMPARE(manual.find(section).at(0).link, std::string("cases.zh_CN.md#4-消费者卡住"));
        QCOMPARE(core::Manual().find(section).at(0).link, section);
        QCOMPARE(manual.find("README.md").at(0).link, std::string("README.md"));
        QCOMPARE(std::ranges::count(manual.search("stuck consumer"), section, &core::ManualEntry::link), 0);
        for (const core::ManualEntry& hit : core::Manual().search("seglens check")) {
            QVERIFY2(hit.link.find("zh_CN") == std::string::npos, hit.link.c_str());
        }
    }

    void storedTablesAreCurrent()
    {
        for (const core::ManualPage& page : core::manualPages()) {
            const QString stored = sourceText(std::string("resources/docs/") + page.name + ".md");
            expectPage(page.name, QString::fromStdString(core::withStoredReference(stored.toStdString())));
        }
    }

    void allOptionsAreListed()
    {
        QString page = sourceText("resources/docs/cli.md");
        for (const app::CommandSpec& command : app::commandSpecs()) {
            const QString call = u"seglens "_s + QString::fromUtf8(command.name);
            const QString section = sectionUnder(call, page);
            const bool hasExample = section.contains(QRegularExpression(u"\n(\\$ )?%1 |\\]\\("_s.arg(call)));
            QVERIFY2(hasExample, qPrintable(u"cli.md neither has nor links to an example of "_s + call));
            page.replace(section, withOptionsTable(section, ownOptionsTable(command)));
        }

        const QString shared = sectionUnder(u"Shared options"_s, page);
        QVERIFY(!shared.isEmpty());
        expectPage("cli", page.replace(shared, withOptionsTable(shared, sharedOptionsTable())));
    }

    void consoleBlocksShowRealOutput()
    {
        const auto back = qScopeGuard([dir = QDir::currentPath(), state = qgetenv("XDG_STATE_HOME")] {
            QDir::setCurrent(dir);
            qputenv("XDG_STATE_HOME", state);
        });
        std::vector<std::string> pages = {"../../README", "../../README.zh_CN"};
        std::ranges::transform(core::manualPages(), std::back_inserter(pages), &core::ManualPage::name);
        for (const std::string& page : pages) {
            Console console;
            const QString current = withRealOutput(sourceText("resources/docs/" + page + ".md"), console);
            QVERIFY2(console.failures().isEmpty(), qPrintable(console.failures()));
            expectPage(page, current);
        }
    }

    void anUnknownAnchorLeadsToItsPage()
    {
        QCOMPARE(core::Manual().find("repairs.md#no-such-heading").at(0).link, "repairs.md");
        QVERIFY(core::Manual().find("nothing.md#at-all").empty());
    }

    void chinesePagesLinkToTranslations()
    {
        for (const core::ManualPage& page : core::manualPages()) {
            const QString text =
                std::string_view(page.name).ends_with(".zh_CN") ? QString::fromUtf8(page.markdown) : u""_s;
            for (const QString& target : captures(u"\\]\\(([a-z-]+)\\.md"_s, text)) {
                const QString twin = QString::fromStdString(test::sourceDir() + "/resources/docs/") + target;
                QVERIFY2(!QFileInfo::exists(twin + u".zh_CN.md"_s),
                         qPrintable(QString::fromUtf8(page.name) + u": "_s + target));
            }
        }
    }

    void chineseReadersGetChineseAnswers()
    {
        const core::Manual manual(core::inEnglish, true);
        for (const char* const name :
             {"索引损坏", "消息格式", "压缩比", "段修复", ".swp", "sanityCheck", "DumpLogSegments", "LogSegment",
              "OffsetIndex", ".swap", ".kafka_cleanshutdown"}) {
            const std::vector<core::ManualEntry> found = manual.find(name);
            QVERIFY2(!found.empty() && found.front().link.find(".zh_CN.md") != std::string::npos, name);
        }
    }

    void kafkaClassesAndChineseTermsAreKnown()
    {
        QCOMPARE(
            unresolved(u"LogSegment,FileRecords,OffsetIndex,mmap,zero copy,零拷贝,基准偏移量,位移,incident,verdict,"
                       "normal state,root files,top-level files"_s.split(u',')),
            QString());
        QCOMPARE(
            unresolved(u"偏移量索引,时间索引,事务索引,日志压实,保留策略,滚动,截断,重建索引,基偏移量,索引密度,预分配,"
                       "varint,index density"_s.split(u',')),
            QString());
        for (const bool chinese : {false, true}) {
            const std::string answer = core::Manual(core::inEnglish, chinese).find("log.segment.ms").at(0).markdown;
            QVERIFY(answer.find("log.roll.ms") != std::string::npos);
        }
        QVERIFY(core::Manual(core::inEnglish, true).find("cases").at(0).link == "cases.zh_CN.md");
        QVERIFY(core::Manual().find("cases").at(0).link == "cases.md");
    }

    void examplesRun_data()
    {
        QTest::addColumn<QString>("markdown");
        QTest::newRow("project README") << sourceText("README.md");
        QTest::newRow("Chinese project README") << sourceText("README.zh_CN.md");
        for (const core::ManualPage& page : core::manualPages()) {
            QTest::newRow(page.name) << QString::fromUtf8(page.markdown);
        }
    }

    /// The sh blocks of a page run in order on a fresh demo. A comment "exit code N" states a result other than 0.
    void examplesRun()
    {
        QFETCH(QString, markdown);
        const QTemporaryDir dir;
        const QString bin = QString::fromStdString(test::buildDir() + "/bin");
        QVERIFY(QFile::link(QString::fromStdString(test::sourceDir() + "/resources"), dir.filePath(u"resources"_s)));
        const QString script = captures(u"(?s)```sh\n(.*?)```"_s, markdown).join(QString());
        if (!script.isEmpty() && !script.contains(u"cp -r resources/demo")) {
            test::copyTree(test::sourceDir() + "/resources/demo", dir.path().toStdString() + "/demo");
        }
        QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
        environment.insert(u"PATH"_s, bin + u":"_s + environment.value(u"PATH"_s));
        environment.insert(u"XDG_STATE_HOME"_s, dir.filePath(u"state"_s));
        for (QString line : script.split(u'\n', Qt::SkipEmptyParts)) {
            if (line.startsWith(u"packaging/dev ")) { // it would run this test again
                QVERIFY2(sourceText("packaging/dev").contains(line.section(u' ', 0, 1)), qPrintable(line));
                continue;
            }
            if (line.startsWith(u"seglens-gui") && !QFileInfo::exists(bin + u"/seglens-gui"_s)) {
                continue;
            }
            QProcess shell;
            shell.setProcessEnvironment(environment);
            shell.setWorkingDirectory(dir.path());
            shell.setStandardInputFile(QProcess::nullDevice());
            shell.start(u"bash"_s, {u"-c"_s, line.replace(u"/tmp"_s, dir.path())});
            QVERIFY(shell.waitForFinished(-1));
            QVERIFY2(shell.exitStatus() == QProcess::NormalExit && shell.exitCode() == statedExitCode(line),
                     qPrintable(line + u": "_s + QString::fromUtf8(shell.readAllStandardError())));
        }
    }
};

QTEST_GUILESS_MAIN(TestManual)
#include "tst_manual.moc"
