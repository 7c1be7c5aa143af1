// Hides local paths in two steps. localPathsOf() lists the paths with their replacements. hidingPaths() wraps the
// function that translates the texts of a report, so that the replacements are applied to each, in the order of the
// list.
//
// A Case is everything that the user gave. Its inputs are the opened paths with Kafka's data, and its evidence is what
// came with them, such as server logs. The root files are those at the top of a log dir, such as meta.properties.

#include "core/report/ticket/local_paths.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/case/log_lines/safe_quote.h"
#include "core/case/server_log/quote_text.h"
#include "core/io/path.h"
#include "core/remedy/steps/procedure/repair_words.h"

namespace core {

namespace {

/// Returns `path` as it appears inside a longer path that shellWord() has quoted.
std::string insideQuotes(const std::string& path)
{
    const std::string word = shellWord(path + ' '); // the space forces the quotes
    const std::size_t open = word.find('\'') + 1;
    return word.substr(open, word.size() - open - 2);
}

/// Replaces `from` wherever it is not part of a longer name: "/data/kafka" is not in "/data/kafka-2".
void replaceWholePath(std::string& text, const std::string& from, const std::string& to)
{
    const auto isInName = [&text](std::size_t at) {
        constexpr std::string_view kNameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
        return at < text.size() && kNameCharacters.find(text[at]) != std::string_view::npos;
    };
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + 1)) {
        // At the start of the text, `at - 1` wraps around, and isInName() is false for that.
        if (!isInName(at - 1) && (from.ends_with('/') || !isInName(at + from.size()))) {
            text.replace(at, from.size(), to);
        }
    }
}

std::string withoutLocalPaths(std::string text, const std::vector<LocalPath>& paths)
{
    if (text.find('/') == std::string::npos) {
        return text;
    }
    for (const LocalPath& path : paths) {
        // In a command, a path that begins with a dash would be taken for an option.
        const std::string shown = path.shown.starts_with('-') ? "./" + path.shown : path.shown;
        replaceWholePath(text, path.whole, shown);
        replaceWholePath(text, escapeName(path.whole), escapeName(shown));
        replaceWholePath(text, insideQuotes(path.whole), insideQuotes(shown));
    }
    return text;
}

} // namespace

std::vector<LocalPath> fromCommonFolder(std::vector<std::string> data)
{
    std::erase_if(data, [](const std::string& path) { return !path.starts_with('/'); });

    // Go up from the first path until every path lies below the folder.
    std::string folder = data.empty() ? "" : data.front();
    for (const std::string& path : data) {
        while (!folder.empty() && !(path.starts_with(folder + '/') && path.size() > folder.size() + 1)) {
            folder.resize(folder.rfind('/'));
        }
    }
    if (folder.empty()) {
        return {};
    }

    // Each entry of the folder that leads to data is listed once.
    std::vector<LocalPath> paths;
    for (const std::string& path : data) {
        const std::string whole = path.substr(0, path.find('/', folder.size() + 1));
        if (std::ranges::count(paths, whole, &LocalPath::whole) == 0) {
            paths.push_back({.whole = whole, .shown = whole.substr(folder.size() + 1), .isData = true});
        }
    }
    return paths;
}

std::vector<LocalPath> localPathsOf(const Case& subject, const std::string& backupRoot, const CopyPaths& copies)
{
    std::vector<std::string> data;
    for (const CaseLogDir& logDir : subject.logDirs()) {
        // Without root files, only partitions were given, and the loop below adds their paths.
        if (logDir.directory->hasRootFiles()) {
            data.push_back(logDir.directory->diskPath().value_or(""));
        }
    }
    for (const CaseInput& input : subject.inputs()) {
        const Opened& opened = input.opened;
        data.insert(data.end(), input.paths.begin(), input.paths.end());
        if (!opened.partitionDir.empty()) {
            data.push_back(opened.directory->displayPath(opened.partitionDir));
        }
    }

    // Server logs count as the data if the case has nothing else.
    std::vector<std::string> others = subject.given().settings.files;
    std::ranges::copy(subject.evidence().paths, std::back_inserter(subject.hasData() ? others : data));

    // The common folder is hidden too, unless it is a top-level one. Other paths in /tmp or /data may be the broker's
    // own, and those are evidence.
    std::vector<LocalPath> paths = fromCommonFolder(data);
    const std::string folder = paths.empty() ? "" : parentPath(paths.front().whole);
    if (std::ranges::count(folder, '/') > 1) {
        paths.push_back({.whole = folder + '/', .shown = ""});
        paths.push_back({.whole = folder, .shown = "."});
    }

    // A command needs the whole way to a copy, so one outside that folder gets a placeholder.
    std::set<std::string> outside;
    for (const auto& [partition, ofPartition] : copies) {
        for (const std::string& copy : ofPartition) {
            if (!folder.empty() && copy.starts_with(folder + '/')) {
                paths.push_back({copy, copy.substr(folder.size() + 1)});
            } else {
                outside.insert(copy);
            }
        }
    }
    for (auto copy = outside.rbegin(); copy != outside.rend(); ++copy) { // one may lie within another
        const auto index = static_cast<std::size_t>(std::distance(outside.rbegin(), copy));
        paths.push_back({.whole = *copy, .shown = placeholderOfCopy(index, outside.size()), .isPlaceholder = true});
    }

    others.push_back(backupRoot);
    for (const std::string& path : others) {
        if (path.starts_with('/')) {
            paths.push_back({path, path.substr(path.rfind('/') + 1)});
        }
    }
    return paths;
}

ReportLanguage hidingPaths(ReportLanguage language, std::vector<LocalPath> paths)
{
    language.text = [translate = language.text, paths = std::move(paths)](const Text& text) {
        std::string words = translate(text);
        // The quotes are lines of a server log, which a translation leaves as they are.
        for (const std::string& quote : quotesIn(text)) {
            if (const std::size_t at = words.find(quote); at != std::string::npos) {
                words.replace(at, quote.size(), withoutHosts(quote));
            }
        }
        return withoutLocalPaths(std::move(words), paths);
    };
    return language;
}

} // namespace core
