// The manual is complete: citations and links resolve, and its command examples and those of the README run.

#include <QFileInfo>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

#include "app/cli/frame/cli_options.h"
#include "core/manual/manual.h"
#include "core/manual/pages.h"
#include "tests/support/bytes.h"
#include "tests/support/fixtures.h"
#include "tests/support/paths.h"
#include "tests/support/source_rules.h"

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
    names.removeIf([&](const QString& name) { return !manual.find(name.toStdString()).empty(); });
    return names.join(u", ");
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
            if (file.path.starts_with("core/start/")) { // an action has only the number of its rule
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
        names += captures(u"\"([a-z]+(?:\\.[a-z0-9]+)+)\""_s, sourceText("core/segment/setting_names.cpp"));
        QCOMPARE(unresolved(names), QString());
    }

    void linksResolveAndEveryPageIsListed()
    {
        const core::Manual manual;
        const QString link = u"\\]\\(([^)]+)\\)"_s;
        const QStringList inReadme = captures(link, sourceText("README.md"));
        const QStringList inContents = captures(link, sourceText("resources/docs/README.md"));
        QStringList links;
        for (const core::ManualPage& page : core::manualPages()) {
            const QString file = QString::fromUtf8(page.name) + u".md"_s;
            links += captures(link, QString::fromUtf8(page.markdown));
            QVERIFY2(inReadme.contains(u"resources/docs/"_s + file), page.name);
            QVERIFY2(file == u"README.md" || inContents.contains(file), page.name);
            QVERIFY2(manual.find(file.toStdString()).at(0).markdown.find("\n<!--") == std::string::npos, page.name);
        }
        QCOMPARE(unresolved(links), QString());
        for (const QString& target : inReadme) {
            QVERIFY2(QFileInfo::exists(QString::fromStdString(test::sourceDir() + "/") + target), qPrintable(target));
        }
    }

    void examplesRun_data()
    {
        QTest::addColumn<QString>("markdown");
        QTest::newRow("project README") << sourceText("README.md");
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
            const int expected = captures(u"#.*exit code (\\d)"_s, line).value(0).toInt();
            QVERIFY2(shell.exitStatus() == QProcess::NormalExit && shell.exitCode() == expected,
                     qPrintable(line + u": "_s + QString::fromUtf8(shell.readAllStandardError())));
        }
    }
};

QTEST_GUILESS_MAIN(TestManual)
#include "tst_manual.moc"
