#include <QTest>

#include <filesystem>
#include <set>
#include <string>

#include "tests/support/absent_phrases.h"
#include "tests/support/bytes.h"
#include "tests/support/paths.h"
#include "tests/support/source_rules.h"

using test::brokenRules;
using test::SourceFile;

namespace {

const std::string kRoot = test::sourceDir();

std::string joined(const std::vector<std::string>& lines)
{
    std::string out;
    for (const std::string& line : lines) {
        out += line + "\n";
    }
    return out;
}

SourceFile withInclude(const std::string& path, const std::string& include)
{
    return {path, "#include " + include + "\n"};
}

} // namespace

class TestSourceRules : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theTreeKeepsTheRules();
    void theFoldersFormNoCycle();
    void theTopLevelHoldsNothingElse();
    void aBrokenRuleIsSeen_data();
    void aBrokenRuleIsSeen();
    void whatIsAllowedIsNotBlamed();
    void aCycleIsSeen();
    void twoTypesOfOneNameAreSeen();
    void everyCheckForAnAbsentPhraseCanFail();
    void aRewordedPhraseIsSeen();
};

void TestSourceRules::theTreeKeepsTheRules()
{
    const std::vector<SourceFile> files = test::sourceFiles(kRoot);
    QVERIFY(files.size() > 50);
    const std::vector<std::string> broken = brokenRules(files);
    QVERIFY2(broken.empty(), joined(broken).c_str());
}

void TestSourceRules::theFoldersFormNoCycle()
{
    const std::vector<std::string> cycle = test::folderCycle(test::sourceFiles(kRoot));
    QVERIFY2(cycle.empty(), joined(cycle).c_str());
}

void TestSourceRules::theTopLevelHoldsNothingElse()
{
    const std::set<std::string> allowed = {"CMakeLists.txt",
                                           "CMakePresets.json",
                                           "README.md",
                                           "README.zh_CN.md",
                                           "CONTRIBUTING.md",
                                           "CHANGELOG.md",
                                           "LICENSE",
                                           "app",
                                           "core",
                                           "ui",
                                           "resources",
                                           "tests",
                                           "packaging",
                                           "build"};
    for (const std::filesystem::directory_entry& entry : std::filesystem::directory_iterator(kRoot)) {
        const std::string name = entry.path().filename().string();
        QVERIFY2(name.starts_with('.') || allowed.contains(name), name.c_str());
    }
}

void TestSourceRules::aBrokenRuleIsSeen_data()
{
    QTest::addColumn<QString>("path");
    QTest::addColumn<QString>("text");
    const auto row = [](const char* name, const char* path, const QString& text) {
        QTest::newRow(name) << QString::fromLatin1(path) << text;
    };
    const auto including = [](const char* what) {
        return QStringLiteral("#include ") + QString::fromLatin1(what) + QChar(u'\n');
    };
    row("Qt in core", "core/base/a.cpp", including("<QString>"));
    row("Qt with blanks", "core/base/a.cpp", QStringLiteral("#  include <QtCore/qstring.h>\n"));
    row("terminal in core", "core/report/text/a.cpp", including("<iostream>"));
    row("locale in core", "core/report/text/a.cpp", including("<locale>"));
    row("threads outside base/parallel", "core/storage/segment/a.cpp", including("<thread>"));
    row("core above ui", "core/report/text/a.cpp", including("\"ui/window/b.h\""));
    row("ui above app", "ui/window/a.cpp", including("\"app/gui/b.h\""));
    row("Qt on the command line", "app/cli/listings/cli_batches.cpp", including("<QString>"));
    row("Qt Charts in a table", "ui/records/table.cpp", including("<QChartView>"));
    row("base above format", "core/base/a.cpp", including("\"core/format/b.h\""));
    row("format reads directories", "core/format/a.cpp", including("\"core/io/b.h\""));
    row("storage includes diagnosis", "core/storage/segment/a.cpp", including("\"core/diagnosis/b.h\""));
    row("diagnosis includes report", "core/diagnosis/a.cpp", including("\"core/report/text/b.h\""));
    row("broker includes diagnosis", "core/broker/startup/a.cpp", including("\"core/diagnosis/b.h\""));
    row("format includes storage", "core/format/codec/a.cpp", including("\"core/storage/segment/b.h\""));
    row("the engine includes diagnosis", "core/engine.h",
        QStringLiteral("#pragma once\n") + including("\"core/diagnosis/b.h\""));
    row("Linux header", "ui/records/a.cpp", including("<sys/inotify.h>"));
    row("Linux call", "core/change/a.cpp", QStringLiteral("::statx(AT_FDCWD, path, 0, 0, &status);\n"));
    row("POSIX header", "app/cli/a.cpp", including("<unistd.h>"));
    row("POSIX call", "core/change/a.cpp", QStringLiteral("if (::fsync(fd) != 0) {\n"));
    row("file stream", "core/remedy/scrub/a.cpp", QStringLiteral("std::ofstream out(path);\n"));
    row("std::filesystem on disk", "ui/records/a.cpp", QStringLiteral("std::filesystem::remove_all(path);\n"));
    row("its short name", "core/lab/a.cpp", QStringLiteral("return fs::exists(path);\n"));
    row("system clock", "core/diagnosis/a.cpp", QStringLiteral("auto now = system_clock::now();\n"));
    row("a general fix is shown", "ui/records/a.cpp", QStringLiteral("return localized(finding.repair.how);\n"));
    row("a module that isn't one", "core/misc/a.cpp", including("\"core/base/b.h\""));
    row("product code uses test code", "core/base/a.cpp", including("\"tests/support/b.h\""));
    row("include beside the file", "core/base/a.cpp", including("\"id.h\""));
    row("include of nothing", "core/base/a.cpp", including("\"core/base/none.h\""));
    row("a finding by its id", "core/diagnosis/a.cpp", QStringLiteral("if (finding.id == \"idx-missing\") {\n"));
    row("findings by a prefix", "core/diagnosis/a.cpp", QStringLiteral("return finding.id.starts_with(\"idx-\");\n"));
    row("a list of ids", "core/diagnosis/a.cpp", QStringLiteral("kIds = \"idx-missing idx-orphan seg-gap\";\n"));
    row("an id in the window", "ui/records/a.cpp", QStringLiteral("kId = \"idx-missing\";\n"));
    row("English as identity", "ui/records/a.cpp", QStringLiteral("return text.sentence.many == kReason;\n"));
    row("a command's own case", "app/cli/a.cpp",
        QStringLiteral("    const core::Case subject(inputs, {}, context);\n"));
    row("the window's own case", "ui/records/a.cpp",
        QStringLiteral("    std::make_shared<core::Case>(inputs, given);\n"));
    row("a case of one log dir", "app/cli/a.cpp", QStringLiteral("    return core::caseOf(directory);\n"));
    row("journals read apart", "ui/records/a.cpp", QStringLiteral("    subject.readChanges(backups, context);\n"));
    row("a reworded step", "core/cluster/a.cpp",
        QStringLiteral("for (Step& each : all) {\n    each.text = more;\n}\n"));
    row("a reworded last step", "core/remedy/steps/a.cpp", QStringLiteral("assessment.steps.back().text = more;\n"));
    row("header without guard", "core/base/a.h", QStringLiteral("int a;\n"));
}

void TestSourceRules::aBrokenRuleIsSeen()
{
    QFETCH(QString, path);
    QFETCH(QString, text);
    const std::vector<SourceFile> files = {{path.toStdString(), text.toStdString()},
                                           {"ui/window/b.h", "#pragma once\n"},
                                           {"app/gui/b.h", "#pragma once\n"},
                                           {"core/format/b.h", "#pragma once\n"},
                                           {"core/storage/segment/b.h", "#pragma once\n"},
                                           {"core/io/b.h", "#pragma once\n"},
                                           {"core/diagnosis/b.h", "#pragma once\n"},
                                           {"core/report/text/b.h", "#pragma once\n"},
                                           {"core/base/b.h", "#pragma once\n"},
                                           {"tests/support/b.h", "#pragma once\n"}};
    QCOMPARE(brokenRules(files).size(), std::size_t{1});
}

void TestSourceRules::whatIsAllowedIsNotBlamed()
{
    const std::vector<SourceFile> files = {
        {"core/base/b.h", "#pragma once\n"},
        {"core/diagnosis/b.h", "#pragma once\n"},
        withInclude("core/base/parallel.cpp", "<thread>"),
        {"core/io/a.cpp", "#include <unistd.h>\n::fsync(fd);\n"},
        {"core/change/a.cpp", "sys::rename(fs::path(a), b); Reader<int>::read(); ::memmem(a, 1, b, 1);\n"},
        withInclude("core/storage/segment/a.cpp", "\"core/base/b.h\""),
        withInclude("core/remedy/repair/a.cpp", "\"core/diagnosis/b.h\""),
        withInclude("ui/chart/chart_density.cpp", "<QChartView>"),
        withInclude("ui/records/a.cpp", "\"core/base/b.h\""),
        withInclude("tests/core/tst_a.cpp", "\"tst_a.moc\""),
        {"core/base/a.cpp", "// #include <QString> in a comment, \"#include <QString>\" in text"},
    };
    const std::vector<std::string> broken = brokenRules(files);
    QVERIFY2(broken.empty(), joined(broken).c_str());
}

void TestSourceRules::aCycleIsSeen()
{
    const std::vector<SourceFile> files = {withInclude("core/diagnosis/a.cpp", "\"core/remedy/repair/b.h\""),
                                           withInclude("core/remedy/repair/b.h", "\"core/lab/c.h\""),
                                           withInclude("core/lab/c.h", "\"core/diagnosis/d.h\""),
                                           withInclude("core/diagnosis/d.h", "\"core/base/id.h\"")};
    const std::vector<std::string> expected = {"core/diagnosis", "core/remedy/repair", "core/lab", "core/diagnosis"};
    QVERIFY(test::folderCycle(files) == expected);
    QVERIFY(test::folderCycle({files.front(), files[1]}).empty());

    const std::vector<std::string> inOneModule = {"ui/document", "ui/health", "ui/document"};
    QVERIFY(test::folderCycle({withInclude("ui/document/a.cpp", "\"ui/health/b.h\""),
                               withInclude("ui/health/b.h", "\"ui/document/c.h\"")}) == inOneModule);
}

void TestSourceRules::twoTypesOfOneNameAreSeen()
{
    const auto clashes = [](const std::string& text) {
        return brokenRules({{"core/base/a.cpp", "namespace core {\nstruct Row {\n};\n"}, {"core/io/b.cpp", text}})
                   .size() == 1;
    };
    QVERIFY(clashes("namespace core {\nclass Row : public Base {\n};\n"));
    QVERIFY(clashes("namespace core {\nnamespace {\n} // namespace\nstruct Row {};\n"));
    QVERIFY(!clashes("namespace core {\nnamespace {\nstruct Row {};\n"));
    QVERIFY(!clashes("namespace core {\nstruct Row;\nstruct Table {\n    struct Row {};\n};\n"));
    QVERIFY(!clashes("namespace ui {\nstruct Row {};\n"));
}

void TestSourceRules::everyCheckForAnAbsentPhraseCanFail()
{
    std::string resources = test::asText(test::readFile(kRoot + "/resources/i18n/app_zh_CN.ts"));
    for (const auto& lesson : std::filesystem::directory_iterator(kRoot + "/resources/lessons")) {
        resources += test::asText(test::readFile(lesson.path().string()));
    }
    const std::vector<std::string> useless = test::absenceChecksThatCannotFail(test::sourceFiles(kRoot), resources);
    QVERIFY2(useless.empty(), joined(useless).c_str());
}

void TestSourceRules::aRewordedPhraseIsSeen()
{
    const auto uselessChecksIn = [](const std::string& suite) {
        const SourceFile product = {"core/a.cpp", "// Halt it\nsay(\"Stop \"\n    \"broker %1.\");\n"};
        return test::absenceChecksThatCannotFail({product, {"tests/tst_a.cpp", suite}}, "").size();
    };
    QCOMPARE(uselessChecksIn("QVERIFY(!mentions(run(\"check\").out, \"Halt it\"));\n"), 1U);
    QCOMPARE(uselessChecksIn("QVERIFY(ok && !page->text().contains(u\"Halt it\"_s));\n"), 1U);
    QCOMPARE(uselessChecksIn("QVERIFY(out.find(\"Halt it\") == std::string::npos);\n"), 1U);

    QCOMPARE(uselessChecksIn("QVERIFY(!mentions(out, \"Stop broker 12\"));\n"), 0U);
    QCOMPARE(uselessChecksIn("write(\"Oslo\");\nQVERIFY(!mentions(out, \"Oslo\"));\n"), 0U);
    QCOMPARE(uselessChecksIn("QVERIFY(mentions(out, \"Halt it\"));\n"), 0U);
}

QTEST_APPLESS_MAIN(TestSourceRules)
#include "tst_source_rules.moc"
