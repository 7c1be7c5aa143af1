#include "tests/simulator/files.h"

#include <fcntl.h>
#include <fmt/format.h>
#include <sys/stat.h>
#include <system_error>
#include <unistd.h>

namespace sim {
namespace fs = std::filesystem;

test::ByteVector bytesOf(std::string_view text)
{
    const auto bytes = std::as_bytes(std::span(text));
    return {bytes.begin(), bytes.end()};
}

std::string textAt(const Files& files, const std::string& path)
{
    const auto found = files.find(path);
    return found == files.end()
               ? std::string()
               : std::string(reinterpret_cast<const char*>(found->second.bytes.data()), found->second.bytes.size());
}

std::vector<std::string> pathsOf(const Files& files, const std::string& prefix, std::string_view suffix)
{
    std::vector<std::string> paths;
    for (auto each = files.lower_bound(prefix); each != files.end() && each->first.starts_with(prefix); ++each) {
        if (each->first.ends_with(suffix)) {
            paths.push_back(each->first);
        }
    }
    return paths;
}

void replaceBelow(Files& files, const std::string& prefix, const Files& source)
{
    std::erase_if(files, [&](const auto& entry) { return entry.first.starts_with(prefix); });
    for (const std::string& path : pathsOf(source, prefix)) {
        files[path] = source.at(path);
    }
}

void writeTree(const fs::path& root, const Files& files)
{
    fs::create_directories(root);
    for (const auto& [name, file] : files) {
        const std::string path = root.string() + "/" + name;
        if (name.ends_with('/')) {
            fs::create_directory(path);
            continue;
        }
        const timespec time{file.modifiedMs / 1000, file.modifiedMs % 1000 * 1'000'000};
        const timespec times[] = {time, time};
        const int out = ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0644);
        const bool written = out >= 0 && ::write(out, file.bytes.data(), file.bytes.size()) == std::ssize(file.bytes) &&
                             ::futimens(out, times) == 0;
        if (!written || ::close(out) != 0) {
            throw std::system_error(errno, std::generic_category(), path);
        }
    }
}

Files readTree(const fs::path& root)
{
    Files files;
    for (const fs::directory_entry& entry : fs::recursive_directory_iterator(root)) {
        const std::string name = entry.path().string().substr(root.string().size() + 1);
        if (entry.is_directory()) {
            files[name + "/"];
        } else if (!name.ends_with("/.lock")) {
            test::ByteVector& bytes = files[name].bytes;
            bytes.resize(entry.file_size());
            const int in = ::open(entry.path().c_str(), O_RDONLY);
            if (in < 0 || ::read(in, bytes.data(), bytes.size()) != std::ssize(bytes) || ::close(in) != 0) {
                throw std::system_error(errno, std::generic_category(), entry.path());
            }
        }
    }
    return files;
}

std::string logDirOf(int broker, int disk)
{
    return fmt::format("kafka-{}{}/", broker, disk == 0 ? "" : "b");
}

std::vector<std::string> logDirsOf(const Files& files, int broker)
{
    std::vector<std::string> logDirs{logDirOf(broker, 0)};
    if (files.contains(logDirOf(broker, 1))) {
        logDirs.push_back(logDirOf(broker, 1));
    }
    return logDirs;
}

std::string numberedName(std::int64_t offset, std::string_view suffix)
{
    return fmt::format("{:020}{}", offset, suffix);
}

std::int64_t numberOf(const std::string& path)
{
    return std::stoll(path.substr(path.rfind('/') + 1));
}

} // namespace sim
