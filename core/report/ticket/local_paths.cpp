#include "core/report/ticket/local_paths.h"

#include <algorithm>

#include "core/base/escape.h"
#include "core/base/shell_word.h"
#include "core/case/case_evidence.h"
#include "core/io/path.h"
#include "core/server_log/lines/safe_quote.h"
#include "core/server_log/quote_text.h"

namespace core {

namespace {

/// As it appears inside a longer path that shellWord() has quoted.
std::string insideQuotes(const std::string& path)
{
    const std::string word = shellWord(path + ' ');
    const std::size_t open = word.find('\'') + 1;
    return word.substr(open, word.size() - open - 2);
}

std::string withoutLocalPaths(std::string text, const std::vector<LocalPath>& paths)
{
    const auto isInName = [&text](std::size_t at) {
        constexpr std::string_view kNameCharacters = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-";
        return at < text.size() && kNameCharacters.find(text[at]) != std::string_view::npos;
    };
    for (const auto& [whole, shown, isData] :
         text.find('/') == std::string::npos ? std::span<const LocalPath>() : paths) {
        const std::string safe = shown.starts_with('-') ? "./" + shown : shown;
        for (const auto& [from, to] : {std::pair(whole, safe),
                                       {escapeName(whole), escapeName(safe)},
                                       {insideQuotes(whole), insideQuotes(safe)}}) {
            for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + 1)) {
                if (!isInName(at - 1) && (from.ends_with('/') || !isInName(at + from.size()))) {
                    text.replace(at, from.size(), to);
                }
            }
        }
    }
    return text;
}

} // namespace

std::vector<LocalPath> fromCommonFolder(std::vector<std::string> data)
{
    std::erase_if(data, [](const std::string& path) { return !path.starts_with('/'); });
    std::string folder = data.empty() ? "" : data.front();
    for (const std::string& path : data) {
        while (!folder.empty() && !(path.starts_with(folder + '/') && path.size() > folder.size() + 1)) {
            folder.resize(folder.rfind('/'));
        }
    }
    std::vector<LocalPath> paths;
    for (const std::string& path : folder.empty() ? std::vector<std::string>() : data) {
        const std::string whole = path.substr(0, path.find('/', folder.size() + 1));
        if (std::ranges::count(paths, whole, &LocalPath::whole) == 0) {
            paths.push_back({whole, whole.substr(folder.size() + 1), true});
        }
    }
    return paths;
}

std::vector<LocalPath> localPathsOf(const Case& subject, const std::string& backupRoot)
{
    std::vector<std::string> data;
    for (const CaseLogDir& logDir : subject.logDirs()) {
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
    std::vector<std::string> others = subject.given().settings.files;
    std::ranges::copy(subject.evidence().paths, std::back_inserter(subject.hasData() ? others : data));
    std::vector<LocalPath> paths = fromCommonFolder(data);
    const std::string folder = paths.empty() ? "" : parentPath(paths.front().whole);
    if (std::ranges::count(folder, '/') > 1) { // what else is in /tmp or /data may be the broker's, and is evidence
        paths.push_back({folder + '/', ""});
        paths.push_back({folder, "."});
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
