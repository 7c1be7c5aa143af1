#include <QApplication>
#include <QCommandLineParser>
#include <QFontDatabase>
#include <QRegularExpression>
#include <QSettings>
#include <QTemporaryDir>

#include <algorithm>
#include <clocale>
#include <cstdio>
#include <cstdlib>
#include <optional>
#include <string_view>

#include "core/base/release_rules.h"
#include "core/base/typed_value.h"
#include "core/base/version.h"
#include "core/case/option_words.h"
#include "core/report/analyses/topic_settings.h"
#include "core/storage/input/schema_files.h"
#include "ui/document/names.h"
#include "ui/document/scope_records.h"
#include "ui/document/view.h"
#include "ui/window/main_window.h"
#include "ui/window/program.h"
#include "ui/window/screenshot.h"

namespace {

constexpr int kUsage = 2; // as the command line program
constexpr int kFailed = 3;

int complain(const QString& sentence, int code)
{
    std::fprintf(stderr, "seglens-gui: %s\n", qPrintable(sentence));
    return code;
}

struct Options {
    QStringList paths;
    ui::ScreenshotRequest screenshot;
    std::optional<ui::LessonRequest> lesson = {};
    core::Settings settings = {};
    std::shared_ptr<const core::SchemaFiles> schemas;
    std::optional<std::size_t> line = {}; // in core::releaseLines()
    bool downgrade = false;
    core::StartOptions::Source source = core::StartOptions::Source::Auto;
    QString failure; // wrong usage
};

std::vector<std::string> filesOfOption(const QCommandLineParser& parser, const QString& option)
{
    std::vector<std::string> files;
    for (const QString& file : parser.values(option)) {
        files.push_back(ui::encodedName(file));
    }
    return files;
}

void readBrokerOptions(const QCommandLineParser& parser, Options& options)
{
    if (parser.isSet(QStringLiteral("release"))) {
        const auto typed = core::parseTypedRelease(parser.value(QStringLiteral("release")).toStdString());
        options.line = typed ? ui::lineOfRelease(typed->release) : std::nullopt;
        if (!options.line) {
            options.failure = QStringLiteral("--release expects a Kafka version, such as 3.9");
        }
    }
    options.source = core::statedSource(parser.value(QStringLiteral("source")).toStdString());
    if (parser.isSet(QStringLiteral("source")) && options.source == core::StartOptions::Source::Auto) {
        options.failure = QStringLiteral("--source expects live-copy or crashed");
    }
    options.downgrade = parser.isSet(QStringLiteral("downgrade"));
    if (options.downgrade && core::rulesOf(ui::releaseOfLine(options.line.value_or(0))).directoryIds) {
        options.failure = QStringLiteral("--downgrade needs a --release below 3.7");
    }
    const std::vector<std::string> files = filesOfOption(parser, QStringLiteral("config-file"));
    if (const auto settings = core::readSettingsFiles(files)) {
        options.settings = settings.value();
    } else {
        options.failure = QString::fromStdString("--config-file: " + settings.error().detail);
    }
    if (const auto read = core::readSchemaFiles(filesOfOption(parser, QStringLiteral("schema")))) {
        options.schemas = read.value();
    } else {
        options.failure = QString::fromStdString("--schema: " + read.error().detail);
    }
    if ((options.line || !files.empty()) && options.paths.isEmpty()) {
        options.failure = QStringLiteral("--release and --config-file need a PATH");
    }
}

void applyBrokerOptions(const Options& options, ui::Workspace& workspace)
{
    ui::Document& document = workspace.document();
    if (!options.settings.files.empty()) { // otherwise the case keeps those that it has
        document.setGivenSettings(options.settings);
    }
    document.setStatedSource(options.source);
    ui::ScopeRecords::of(document).setSchemaFiles(options.schemas);
    // Opening recalls the version that was chosen last time, so the option has to follow it.
    QObject::connect(
        &document, &ui::Document::settingsReady, &workspace,
        [&options, &workspace, &document] {
            document.starts().setLine(options.line.value_or(document.starts().line()));
            if (options.downgrade) {
                workspace.pages().planDowngrade();
            }
        },
        Qt::SingleShotConnection);
}

void openPaths(const Options& options, ui::MainWindow& window)
{
    const auto open = [&options, &window](const QStringList& paths) {
        window.openAll(paths);
        if (window.workspace() != nullptr) {
            applyBrokerOptions(options, *window.workspace());
        }
    };
    const bool compares = options.screenshot.view == u"compare" && options.paths.size() == 2;
    open(compares ? options.paths.first(1) : options.paths);
    if (compares && window.workspace() != nullptr) {
        window.compareWith(options.paths.last());
        QObject::connect(
            &window, &ui::MainWindow::comparisonImpossible, &window, [open, &options] { open(options.paths); },
            Qt::QueuedConnection);
    }
}

void readLesson(const QCommandLineParser& parser, Options& options)
{
    const bool hasStep = parser.isSet(QStringLiteral("step"));
    ui::LessonRequest request{parser.value(QStringLiteral("lesson")), parser.value(QStringLiteral("step")).toInt(),
                              parser.isSet(QStringLiteral("presenter"))};
    if (request.name.isEmpty() && !hasStep && !request.presenting && options.screenshot.view != u"lesson") {
        return;
    }
    if (request.name.isEmpty()) {
        request.name = ui::isLessonFile(options.paths.value(0)) ? options.paths.front() : QStringLiteral("1");
    }
    if (hasStep && request.step < 1) {
        options.failure = QStringLiteral("--step expects the number of a step, starting at 1");
    }
    if (request.name == u"list") {
        request.name.clear();
    }
    options.lesson = request;
    options.screenshot.view.clear();
    options.paths.clear();
}

/// What --view accepts.
QStringList pageIds()
{
    QStringList ids = {QStringLiteral("records")};
    for (const ui::ViewSpec& spec : ui::allViews()) {
        if (spec.place == ui::ViewPlace::Page || spec.place == ui::ViewPlace::Closable) {
            ids << QString::fromLatin1(spec.id) << QString::fromLatin1(spec.formerId);
        }
    }
    ids.removeAll(QString());
    ids << QStringLiteral("bytes") << QStringLiteral("latest") << QStringLiteral("lesson") << QStringLiteral("help");
    return ids;
}

void readSelection(const QString& typed, Options& options)
{
    const QString what = typed.section(u'=', 0, 0);
    const QString where = typed.section(u'=', 1);
    const std::int64_t number = core::parseTypedNumber(where.toStdString()).value_or(-1);
    const ui::GoTarget target = ui::parseGo(where, core::ShownZone());

    if (what == u"offset" && number >= 0) {
        options.screenshot.select = ui::GoTarget{ui::GoTarget::Kind::Offset, number};
    } else if (what == u"pos" && number >= 0) {
        options.screenshot.select = ui::GoTarget{ui::GoTarget::Kind::Byte, number};
    } else if (what == u"time" && target.kind == ui::GoTarget::Kind::Time) {
        options.screenshot.select = target;
    } else {
        options.failure = QStringLiteral("--select expects offset=O, pos=P or time=YYYY-MM-DDTHH:MM");
    }
}

Options readOptions(const QCommandLineParser& parser)
{
    Options options;
    options.paths = parser.positionalArguments();
    options.screenshot.file = parser.value(QStringLiteral("screenshot"));
    options.screenshot.view = parser.value(QStringLiteral("view"));
    if (options.screenshot.view == u"records") {
        options.screenshot.view = QStringLiteral("log");
    }
    if (options.paths.contains(QString())) {
        options.failure = QStringLiteral("PATH: the name is empty");
    }
    readLesson(parser, options);
    if (parser.isSet(QStringLiteral("size"))) {
        static const QRegularExpression form(QStringLiteral("^(\\d{3,5})x(\\d{3,5})$"));
        const QRegularExpressionMatch size = form.match(parser.value(QStringLiteral("size")));
        if (!size.hasMatch()) {
            options.failure = QStringLiteral("--size expects WIDTHxHEIGHT, as in 1440x900");
        }
        options.screenshot.size = QSize(size.captured(1).toInt(), size.captured(2).toInt());
    }
    if (parser.isSet(QStringLiteral("select"))) {
        readSelection(parser.value(QStringLiteral("select")), options);
    }
    options.screenshot.zoom = parser.value(QStringLiteral("zoom")).toInt();
    if (parser.isSet(QStringLiteral("zoom")) && (options.screenshot.zoom < 1 || options.screenshot.zoom > 4)) {
        options.failure = QStringLiteral("--zoom expects a level from 1 to 4");
    }
    if (!options.screenshot.view.isEmpty() && !pageIds().contains(options.screenshot.view)) {
        options.failure = QStringLiteral("unknown view \"%1\"").arg(options.screenshot.view);
    }
    readBrokerOptions(parser, options);
    return options;
}

bool needsNoDisplay(std::string_view argument)
{
    return argument == "-h" || argument == "-v" || argument == "--version" || argument.starts_with("--help") ||
           argument.starts_with("--screenshot");
}

/// Qt's own options, with one dash or two.
bool choosesDisplay(std::string_view argument)
{
    return argument.ends_with("-platform") || argument.ends_with("-display");
}

/// Returns the exit code, or exits with it if a read hangs.
int runUntilQuit(ui::Program& program, QTemporaryDir& scratch)
{
    const int code = QApplication::exec();
    if (!program.shutDown()) {
        scratch.remove();
        std::_Exit(code);
    }
    return code;
}

} // namespace

int main(int argc, char** argv)
{
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        if (std::any_of(argv + 1, argv + argc, needsNoDisplay)) {
            qputenv("QT_QPA_PLATFORM", "offscreen");
        } else if (qEnvironmentVariableIsEmpty("DISPLAY") && qEnvironmentVariableIsEmpty("WAYLAND_DISPLAY") &&
                   qgetenv("XDG_SESSION_TYPE") != "wayland" && std::none_of(argv + 1, argv + argc, choosesDisplay)) {
            return complain(
                QStringLiteral("no display found; use --screenshot FILE, or the command line program seglens"),
                kFailed);
        }
    }
    QApplication application(argc, argv);
    // The bundle names its fonts in this variable. A browser that the window opens must not inherit it.
    if (qgetenv("FONTCONFIG_FILE").endsWith("/share/seglens/fonts/fonts.conf")) {
        QFontDatabase::families();
        qunsetenv("FONTCONFIG_FILE");
    }
    // File names are UTF-8 whatever the environment says.
    std::setlocale(LC_CTYPE, "C.UTF-8");
    QApplication::setApplicationName(QStringLiteral("seglens"));
    QApplication::setOrganizationName(QStringLiteral("seglens"));
    QApplication::setApplicationVersion(QString::fromLatin1(core::programVersionAndCommit()));
    QGuiApplication::setDesktopFileName(QStringLiteral("seglens"));

    QCommandLineParser parser;
    parser.setApplicationDescription(QStringLiteral("Inspect, check and repair Apache Kafka partition files."));
    parser.addHelpOption();
    parser.addVersionOption();
    parser.addPositionalArgument(
        QStringLiteral("PATH"),
        QStringLiteral("A log directory, partition, file, archive, server log or saved case. Several paths open as "
                       "one case; with --view compare, two replicas open side by side."),
        QStringLiteral("[PATH...]"));
    parser.addOptions({
        {QStringLiteral("screenshot"), QStringLiteral("Save a screenshot once loading has finished, then exit."),
         QStringLiteral("FILE")},
        {QStringLiteral("view"), QStringLiteral("The view to show: %1.").arg(pageIds().join(u", ")),
         QStringLiteral("ID")},
        {QStringLiteral("size"), QStringLiteral("Window size, such as 1440x900."), QStringLiteral("WxH")},
        {QStringLiteral("select"),
         QStringLiteral("What to select: offset=O, pos=P (a file position), or time=T (in UTC)."),
         QStringLiteral("WHAT")},
        {QStringLiteral("zoom"),
         QStringLiteral("The timeline's level in a screenshot: 1 (partition) to 4 (one batch)."),
         QStringLiteral("LEVEL")},
        {QStringLiteral("release"), QStringLiteral("The Kafka version of the broker, such as 3.9."),
         QStringLiteral("VERSION")},
        {QStringLiteral("source"),
         QStringLiteral("live-copy if the files were copied from a running broker, or crashed."),
         QStringLiteral("SOURCE")},
        {QStringLiteral("config-file"),
         QStringLiteral("server.properties, or the output of kafka-configs.sh --describe. May be repeated."),
         QStringLiteral("FILE")},
        {QStringLiteral("schema"),
         QStringLiteral("Decode records by this schema, as seglens records does. May be repeated."),
         QStringLiteral("FILE")},
        {QStringLiteral("downgrade"), QStringLiteral("Open a plan that adapts meta.properties to an older --release.")},
        {QStringLiteral("lesson"),
         QStringLiteral("Open a lesson: 14 for the talk, 1 to 13, exercise:N, a file, list, or lab for the free lab."),
         QStringLiteral("LESSON")},
        {QStringLiteral("step"), QStringLiteral("Show the lesson after this step has run."), QStringLiteral("N")},
        {QStringLiteral("presenter"), QStringLiteral("Show the lesson in presenter mode.")},
        {QStringLiteral("theme"), QStringLiteral("light or dark."), QStringLiteral("THEME")},
        {QStringLiteral("lang"), QStringLiteral("en or zh_CN."), QStringLiteral("LANGUAGE")},
        {QStringLiteral("demo-cluster"), QStringLiteral("Open a fresh copy of the demo cluster.")},
        {QStringLiteral("demo"), QStringLiteral("Open a fresh copy of the demo partition.")},
    });
    parser.process(application);
    const Options options = readOptions(parser);
    if (!options.failure.isEmpty()) {
        return complain(options.failure, kUsage);
    }
    // A picture shows the program as it is at first, and leaves no trace in the user's settings.
    QTemporaryDir settings;
    if (!options.screenshot.file.isEmpty()) {
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, settings.path());
    }
    ui::Program program;
    program.setForced(parser.value(QStringLiteral("theme")), parser.value(QStringLiteral("lang")));

    ui::MainWindow* first = program.openWindow({});
    if (const QString last = program.recent().last(); options.paths.isEmpty() && !options.lesson &&
                                                      options.screenshot.file.isEmpty() &&
                                                      program.preferences().reopenLast() && !last.isEmpty()) {
        first->reopen(last);
    }
    openPaths(options, *first);
    if (options.lesson) {
        first->openLesson(*options.lesson);
    } else if (parser.isSet(QStringLiteral("demo"))) {
        first->openDemo();
    } else if (parser.isSet(QStringLiteral("demo-cluster"))) {
        first->openDemo(ui::Demo::Cluster);
    }
    if (options.screenshot.file.isEmpty()) {
        if (!options.screenshot.view.isEmpty()) {
            first->showPage(options.screenshot.view);
        }
        if (parser.isSet(QStringLiteral("size"))) {
            first->setWindowState(Qt::WindowNoState);
            first->resize(options.screenshot.size);
        }
        ui::selectWhenLoaded(options.screenshot, *first);
        first->show();
        return runUntilQuit(program, settings);
    }
    ui::Screenshot screenshot(options.screenshot, *first);
    int code = 0;
    QObject::connect(&screenshot, &ui::Screenshot::done, &application, [&code](const QString& failure) {
        code = failure.isEmpty() ? 0 : complain(failure, kFailed);
        QApplication::exit(code);
    });
    return runUntilQuit(program, settings);
}
