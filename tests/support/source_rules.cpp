#include "tests/support/source_rules.h"

#include <algorithm>
#include <array>
#include <cctype>
#include <filesystem>
#include <fmt/format.h>
#include <functional>
#include <map>
#include <optional>
#include <regex>
#include <set>
#include <sstream>

#include "core/base/pieces.h"
#include "core/diagnosis/catalogue/check_row.h"
#include "tests/support/bytes.h"

namespace test {
namespace fs = std::filesystem;
namespace {

// From the bottom. A file may include those of its own module and of the ones below it. Within a module, the folders
// only have to be free of cycles, which folderCycle() finds.
constexpr auto kModules =
    std::to_array<std::string_view>({"base", "io", "format", "storage", "broker", "records", "change", "case",
                                     "diagnosis", "remedy", "report", "cluster", "lab"});

/// The place of a file's module in kModules. ui and app follow them. Nothing for a folder of core that is no module.
std::optional<std::size_t> heightOf(std::string_view path)
{
    const std::vector<std::string_view> names = core::piecesOf(path, "/");
    if (names[0] != "core") {
        return kModules.size() + (names[0] == "app" ? 1 : 0);
    }

    const std::string_view module = path == "core/engine.h" ? "change" : names[1];
    const auto* const found = std::ranges::find(kModules, module);
    return found != kModules.end() ? std::optional<std::size_t>(found - kModules.begin()) : std::nullopt;
}

struct Ban {
    std::string_view where;   // files whose path begins so
    std::string_view except;  // but not those whose path begins so
    std::string_view include; // what begins so, with its bracket or quote
    std::string_view why;
};

constexpr auto kBans = std::to_array<Ban>({
    {"core/", "", "<Q", "core knows no Qt"},
    {"core/", "", "<locale>", "core knows no locale"},
    {"core/", "", "<clocale>", "core knows no locale"},
    {"core/", "", "<iostream>", "core knows no terminal"},
    {"core/", "", "<termios.h>", "core knows no terminal"},
    {"core/", "core/base/", "<thread>", "core's only threads are those of base/parallel"},
    {"core/", "core/base/", "<future>", "core's only threads are those of base/parallel"},
    {"core/", "core/base/", "<pthread.h>", "core's only threads are those of base/parallel"},
    {"core/", "", "<CLI/", "arguments are parsed in app"},
    {"core/format/", "", "\"core/io/", "a format knows nothing of directories"},
    {"ui/", "", "<CLI/", "arguments are parsed in app"},
    {"ui/", "ui/chart/", "<QChart", "Qt Charts is known to ui/chart only"},
    {"ui/", "ui/chart/", "<QtCharts", "Qt Charts is known to ui/chart only"},
    {"app/cli", "", "<Q", "the command line runs without Qt"},
    {"app/cli", "", "\"ui/", "the command line runs without Qt"},
    {"app/", "", "\"tests/", "what is shipped knows no tests"},
    {"core/", "", "\"tests/", "what is shipped knows no tests"},
    {"ui/", "", "\"tests/", "what is shipped knows no tests"},
});

// Only core/io talks to the operating system; the window may also do so through Qt. Headers of the system can arrive
// with the standard library's, so the calls are listed as well.
constexpr std::string_view kSystemText =
    "<sys/ <linux/ <asm/ <mach/ <arpa/ <netinet/ <unistd.h> <fcntl.h> <dirent.h> <poll.h> <pwd.h> <grp.h> <signal.h> "
    "<csignal> <spawn.h> <dlfcn.h> <sched.h> <malloc.h> <mntent.h> <netdb.h> <termios.h> <fstream> \"/proc/ \"/sys/ "
    "std::ifstream std::ofstream std::fstream std::fopen( std::rename( std::system( std::signal( makeStep( memrchr(";
constexpr std::string_view kSystemCalls = // as ::NAME
    "_exit access chdir chmod chown close dup dup2 execv execvp fchmod fchown fcntl fdatasync flock fopen fork fstat "
    "fsync ftruncate getcwd getegid geteuid getgid getpid getuid ioctl isatty kill link lseek lstat madvise mkdir "
    "mkdtemp mkstemp mmap nanosleep open opendir pipe poll popen pread pwrite read readlink realpath remove rename "
    "rmdir sleep stat statvfs statx symlink sync syscall sysconf truncate unlink usleep utimensat write";
constexpr std::string_view kFilesystemOnDisk = // as filesystem::NAME or fs::NAME; its paths alone are only text
    "absolute canonical copy copy_file create_directories create_directory create_hard_link create_symlink "
    "current_path directory_entry directory_iterator equivalent exists file_size is_directory is_empty "
    "is_regular_file is_symlink last_write_time permissions read_symlink recursive_directory_iterator relative remove "
    "remove_all rename resize_file space status symlink_status temp_directory_path weakly_canonical";

bool isNameCharacter(char c)
{
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

/// The first thing in a source text that reaches the system.
std::optional<std::string_view> systemUseIn(std::string_view text)
{
    static const std::vector<std::string_view> parts = core::piecesOf(kSystemText, " ");
    static const std::vector<std::string_view> calls = core::piecesOf(kSystemCalls, " ");
    static const std::vector<std::string_view> onDisk = core::piecesOf(kFilesystemOnDisk, " ");
    for (const std::string_view part : parts) {
        if (text.find(part) != std::string_view::npos) {
            return part;
        }
    }
    for (std::size_t at = text.find("::"); at != std::string_view::npos; at = text.find("::", at + 2)) {
        const std::string_view before = text.substr(0, at);
        const bool global = before.empty() || (!isNameCharacter(before.back()) && before.back() != '>');
        if (!global && !before.ends_with("filesystem") && !before.ends_with("fs")) {
            continue;
        }
        const std::string_view after = text.substr(at + 2);
        const std::string_view name(after.begin(), std::ranges::find_if_not(after, isNameCharacter));
        if (std::ranges::count(global ? calls : onDisk, name) > 0) {
            return name;
        }
    }
    return std::nullopt;
}

/// What stands behind `#include`, with its brackets or quotes.
std::vector<std::string> includesOf(const SourceFile& file)
{
    std::vector<std::string> out;
    std::istringstream lines(file.text);
    for (std::string line; std::getline(lines, line);) {
        const std::size_t hash = line.find_first_not_of(" \t");
        if (hash == std::string::npos || line[hash] != '#') {
            continue;
        }
        const std::size_t word = line.find_first_not_of(" \t", hash + 1);
        if (word == std::string::npos || !std::string_view(line).substr(word).starts_with("include")) {
            continue;
        }
        const std::size_t open = line.find_first_of("<\"", word);
        const std::size_t close = open == std::string::npos ? open : line.find_first_of(">\"", open + 1);
        if (close != std::string::npos) {
            out.push_back(line.substr(open, close - open + 1));
        }
    }
    return out;
}

/// The folder of a path such as "core/base/id.h"; nothing outside the product.
std::optional<std::string> folderOf(std::string_view path)
{
    const bool product = path.starts_with("core/") || path.starts_with("ui/") || path.starts_with("app/");
    return product ? std::optional(fs::path(path).parent_path().string()) : std::nullopt;
}

std::string_view unquoted(std::string_view include)
{
    return include.substr(1, include.size() - 2);
}

/// How many finding ids stand in the string literals of a line.
std::size_t findingIdsIn(std::string_view line)
{
    std::size_t ids = 0;
    const std::vector<std::string_view> parts = core::piecesOf(line, "\"");
    for (std::size_t i = 1; i < parts.size(); i += 2) {
        const std::vector<std::string_view> words = core::piecesOf(parts[i], " ");
        ids += std::ranges::all_of(words, core::findCheck) ? words.size() : 0;
    }
    return ids;
}

class Rules {
public:
    explicit Rules(const std::vector<SourceFile>& files)
    {
        for (const SourceFile& file : files) {
            paths_.insert(file.path);
        }
        std::ranges::for_each(files, [this](const SourceFile& file) { check(file); });
    }

    std::vector<std::string> broken;

private:
    void check(const SourceFile& file)
    {
        if (file.path.ends_with(".h") && !file.text.starts_with("#pragma once")) {
            broken.push_back(fmt::format("{} does not begin with #pragma once", file.path));
        }
        if (folderOf(file.path) && file.path != "core/base/clock.cpp" &&
            file.text.find("system_clock::now") != std::string::npos) {
            broken.push_back(fmt::format("{} reads the system clock: use RunContext::clock", file.path));
        }
        const bool showsAnswers =
            file.path.starts_with("app/") || file.path.starts_with("ui/") ||
            file.path.starts_with("core/report/command_output/") || file.path.starts_with("core/report/listings/") ||
            file.path.starts_with("core/report/ticket/") || file.path.starts_with("core/report/manual/");
        if (showsAnswers && file.text.find("repair.how") != std::string::npos) {
            broken.push_back(fmt::format("{} reads a general fix, which can be unsafe: use CaseFixes", file.path));
        }
        checkSystemCalls(file);
        checkTypeNames(file);
        checkIdentities(file);
        checkCases(file);
        checkStepTexts(file);
        for (const std::string& include : includesOf(file)) {
            checkForm(file, include);
            checkBans(file, include);
            checkHeight(file, include);
        }
    }

    /// The linker silently merges the inline members of two types with one name. This relies on clang-format, which
    /// indents nested and local types.
    void checkTypeNames(const SourceFile& file)
    {
        if (fs::path(file.path).filename().string().starts_with("tst_")) {
            return; // each suite gets a namespace of its own
        }
        std::vector<std::string> scopes = {""};
        std::istringstream lines(file.text);
        for (std::string line; std::getline(lines, line);) {
            const std::size_t from = line.find(' ') + 1;
            const std::string name = line.substr(from, line.find(' ', from) - from);
            if (line.starts_with("namespace ") && line.ends_with('{')) {
                // An anonymous namespace spans its translation unit, which in the product is the folder.
                scopes.push_back(
                    fmt::format("{}{}::", scopes.back(), name == "{" ? folderOf(file.path).value_or(file.path) : name));
            } else if (line.starts_with("} // namespace") && scopes.size() > 1) {
                scopes.pop_back();
            } else if ((line.starts_with("struct ") || line.starts_with("class ")) && !name.ends_with(';') &&
                       !name.starts_with("[[")) {
                if (const auto [first, isNew] = types_.emplace(scopes.back() + name, file.path); !isNew) {
                    broken.push_back(fmt::format("{} and {} both define {}", first->second, file.path, first->first));
                }
            }
        }
    }

    /// What a finding means is in its catalogue row, and a sentence can be reworded at any time. So an id is only
    /// written where the finding is made or in a table, and no code looks at English.
    void checkIdentities(const SourceFile& file)
    {
        if (!folderOf(file.path) || file.path.starts_with("core/diagnosis/catalogue/") ||
            file.path == "core/base/text.cpp") {
            return;
        }
        const bool makesFindings =
            file.path.starts_with("core/diagnosis/") || file.path.starts_with("core/broker/startup/start_node.");
        const bool isTable = file.path.starts_with("core/case/log_messages/") && file.path.ends_with("_messages.cpp");
        std::istringstream lines(file.text);
        for (std::string line; std::getline(lines, line);) {
            const auto has = [&line](std::initializer_list<std::string_view> parts) {
                return std::ranges::any_of(parts, [&](std::string_view part) { return line.find(part) != line.npos; });
            };
            const bool compares = has({"==", "!=", "starts_with(", "ends_with(", "find(", "contains(", "count("});
            if (compares && has({"sentence.many", "sentence.one"}) && !has({"'\\0'", "count == 1"})) {
                broken.push_back(fmt::format("{} compares English: {}", file.path, line));
            }
            const std::size_t ids = findingIdsIn(line);
            const bool allowed =
                isTable || has({"checkRow(", "draftOfLogDir("}) || (makesFindings && (ids < 3 || has({" ? "})));
            const bool asks = has({"id == \"", "id != \""}) && ids > 0;
            const bool asksPart = has({"finding.id.", "finding->id."}) && has({"_with(", "id.find("});
            if (asks || asksPart || (ids > 0 && !allowed)) {
                broken.push_back(fmt::format("{} knows a finding by its id; give it a trait: {}", file.path, line));
            }
        }
    }

    /// A step is worded once. Code that changes its words afterwards lacks a caveat or an action of its own.
    void checkStepTexts(const SourceFile& file)
    {
        static const std::regex declares(R"(\bStep(?:[&*>]| const)* (\w+)|auto& (\w+) : \S*steps\b)");
        static const std::regex assigns(R"((\w+)(?:\[.*\]|\.\w+\(\))?(?:\.|->)(?:text|note) =(?: |$))");
        if (!folderOf(file.path) || file.path == "core/remedy/steps/procedure/render.cpp") {
            return;
        }

        std::set<std::string> names{"steps", "requests", "further"};
        std::istringstream lines(file.text);
        for (std::string line; std::getline(lines, line);) {
            const auto has = [&line](std::string_view part) { return line.find(part) != std::string::npos; };
            std::smatch match;
            if ((has("Step") || has("steps")) && std::regex_search(line, match, declares)) {
                names.insert(match.str(1) + match.str(2));
            }
            if ((has("text =") || has("note =")) && std::regex_search(line, match, assigns) &&
                names.contains(match.str(1))) {
                broken.push_back(fmt::format("{} words a step outside the renderer: {}", file.path, line));
            }
        }
    }

    /// A case that a program builds itself lacks what openCase() adds, and so gives other answers about the same files.
    void checkCases(const SourceFile& file)
    {
        static const std::regex builds(R"(\bcaseOf\(|\breadChanges\(|\bCase[({]|\bCase \w+[({].*[;,]$|)"
                                       R"(Case>\((?!core::openCase\(|\w+(->|\.)\w+\())");
        if (!file.path.starts_with("app/") && !file.path.starts_with("ui/")) {
            return;
        }
        std::istringstream lines(file.text);
        for (std::string line; std::getline(lines, line);) {
            // Declarations of functions that return a case are not indented.
            const bool mayBuild =
                line.starts_with(' ') && (line.find("Case") != line.npos || line.find("caseOf") != line.npos ||
                                          line.find("readChanges") != line.npos);
            if (mayBuild && std::regex_search(line, builds)) {
                broken.push_back(fmt::format("{} builds a case; get it from openCase(): {}", file.path, line));
            }
        }
    }

    void checkSystemCalls(const SourceFile& file)
    {
        if (!folderOf(file.path) || file.path.starts_with("core/io/")) {
            return;
        }
        if (const std::optional<std::string_view> use = systemUseIn(file.text)) {
            broken.push_back(fmt::format("{} uses {}: reach the system through core/io/system.h", file.path, *use));
        }
    }

    void checkForm(const SourceFile& file, std::string_view include)
    {
        const std::string_view name = unquoted(include);
        const bool madeByMoc = name.ends_with(".moc");
        if (include.front() == '"' && !madeByMoc && !paths_.contains(name)) {
            broken.push_back(
                fmt::format("{} includes {}, which is no path from the project's root", file.path, include));
        }
    }

    void checkBans(const SourceFile& file, std::string_view include)
    {
        for (const Ban& ban : kBans) {
            const bool excepted = !ban.except.empty() && file.path.starts_with(ban.except);
            if (file.path.starts_with(ban.where) && !excepted && include.starts_with(ban.include)) {
                broken.push_back(fmt::format("{} includes {}: {}", file.path, include, ban.why));
            }
        }
    }

    void checkHeight(const SourceFile& file, std::string_view include)
    {
        const std::string_view included = unquoted(include);
        if (!folderOf(file.path) || !folderOf(included)) {
            return;
        }

        const std::optional<std::size_t> from = heightOf(file.path);
        const std::optional<std::size_t> to = heightOf(included);
        if (!from || !to) {
            broken.push_back(fmt::format("{} or {} lies in no module", file.path, included));
        } else if (*to > *from) {
            broken.push_back(fmt::format("{} includes {}, which lies above it", file.path, include));
        }
    }

    std::set<std::string, std::less<>> paths_;
    std::map<std::string, std::string> types_; // qualified name -> file
};

} // namespace

std::vector<SourceFile> sourceFiles(const std::string& root)
{
    std::vector<SourceFile> files;
    for (const std::string_view layer : {"app", "core", "ui", "tests"}) {
        for (const fs::directory_entry& entry : fs::recursive_directory_iterator(fs::path(root) / layer)) {
            const fs::path& path = entry.path();
            if (entry.is_regular_file() && (path.extension() == ".h" || path.extension() == ".cpp")) {
                files.push_back({path.lexically_relative(root).string(), asText(readFile(path.string()))});
            }
        }
    }
    std::ranges::sort(files, {}, &SourceFile::path);
    return files;
}

std::vector<std::string> brokenRules(const std::vector<SourceFile>& files)
{
    return Rules(files).broken;
}

std::vector<std::string> folderCycle(const std::vector<SourceFile>& files)
{
    std::map<std::string, std::set<std::string>> uses;
    for (const SourceFile& file : files) {
        const std::optional<std::string> from = folderOf(file.path);
        for (const std::string& include : includesOf(file)) {
            const std::optional<std::string> to = folderOf(unquoted(include));
            if (from && to && *from != *to) {
                uses[*from].insert(*to);
            }
        }
    }
    std::vector<std::string> way;
    std::set<std::string> done;
    const std::function<bool(const std::string&)> closes = [&](const std::string& folder) {
        const bool again = std::ranges::find(way, folder) != way.end();
        way.push_back(folder);
        if (again || (!done.contains(folder) && std::ranges::any_of(uses[folder], closes))) {
            return true;
        }
        done.insert(folder);
        way.pop_back();
        return false;
    };
    for (const auto& [folder, used] : uses) {
        if (closes(folder)) {
            way.erase(way.begin(), std::ranges::find(way, way.back()));
            return way;
        }
    }
    return {};
}

} // namespace test
