#include "core/io/path.h"

#include <cstdlib>
#include <filesystem>
#include <memory>
#include <unistd.h>

namespace core {

namespace {

struct FreeText {
    void operator()(char* text) const { std::free(text); } // NOLINT: the C library allocated it
};

std::optional<std::string> takeText(char* text)
{
    const std::unique_ptr<char, FreeText> owned(text);
    return owned != nullptr ? std::optional<std::string>(owned.get()) : std::nullopt;
}

std::optional<std::string> resolve(std::filesystem::path path, int& linksLeft)
{
    if (std::optional<std::string> real = realPath(path)) {
        return real;
    }
    while (path.has_relative_path() && (!path.has_filename() || path.filename() == ".")) {
        path = path.parent_path();
    }
    if (!path.has_filename() || path.filename() == "..") {
        return std::nullopt;
    }
    const std::optional<std::string> parent = resolve(parentPath(path), linksLeft);
    if (!parent) {
        return std::nullopt;
    }
    std::error_code noLink;
    const std::filesystem::path target = std::filesystem::read_symlink(path, noLink);
    if (noLink) {
        return joinPath(*parent, path.filename());
    }
    return linksLeft-- > 0 ? resolve(*parent / target, linksLeft) : std::nullopt;
}

} // namespace

std::string joinPath(const std::string& dir, const std::string& name)
{
    if (dir.empty() || name.empty()) {
        return dir + name;
    }
    return dir.back() == '/' ? dir + name : dir + "/" + name;
}

std::string lastName(const std::string& path)
{
    return path.substr(path.rfind('/') + 1);
}

std::string parentPath(const std::string& path)
{
    const std::size_t slash = path.rfind('/');
    return slash == std::string::npos ? "." : slash == 0 ? "/" : path.substr(0, slash);
}

std::string folderAbove(const std::string& path)
{
    const std::size_t slash = path.rfind('/');
    return slash == std::string::npos ? std::string() : path.substr(0, slash);
}

std::string withoutDigits(std::string path)
{
    std::erase_if(path, [](char c) { return c >= '0' && c <= '9'; });
    return path;
}

std::optional<std::string> realPath(const std::string& path)
{
    return takeText(::realpath(path.c_str(), nullptr));
}

std::optional<std::string> resolvedPath(const std::string& path)
{
    int linksLeft = 40; // as the kernel
    return resolve(path, linksLeft);
}

std::string shellWorkingDir()
{
    const char* const dir = std::getenv("PWD");
    return dir != nullptr ? dir : "";
}

std::optional<std::string> workingDir()
{
    return takeText(::getcwd(nullptr, 0));
}

} // namespace core
