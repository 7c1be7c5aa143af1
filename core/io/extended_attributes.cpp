// A repair writes a new file and renames it over the old one, so it reads the old file's attributes and applies them to
// the new one. "system." attributes are ACLs, and "security." ones are labels, which are never removed and may fail to
// be set. Only Linux is implemented. markOf() reads any one attribute, and makeStep() makes a system call at which a
// test can inject a failure (syscalls.h).

#include "core/io/extended_attributes.h"

#include <algorithm>
#include <cerrno>
#include <cstring>
#ifdef __linux__
#include <sys/xattr.h>
#endif

#include "core/io/syscalls.h"

namespace core {

namespace {

bool isSecurityLabel(const std::string& name)
{
    return name.starts_with("security.");
}

} // namespace

ExtendedAttributes accessAttributesOf(ExtendedAttributes attributes)
{
    std::erase_if(attributes,
                  [](const auto& each) { return !isSecurityLabel(each.first) && !each.first.starts_with("system."); });
    return attributes;
}

#ifdef __linux__

namespace {

/// Runs a call that returns the size it needs when it is given no buffer.
template <class Call>
std::optional<std::string> fetchSized(Call call)
{
    const ssize_t needed = call(nullptr, 0);
    std::string bytes(static_cast<std::size_t>(std::max<ssize_t>(needed, 0)), '\0');
    const ssize_t got = needed <= 0 ? needed : call(bytes.data(), bytes.size());
    if (got < 0) {
        return std::nullopt;
    }
    bytes.resize(static_cast<std::size_t>(got));
    return bytes;
}

} // namespace

std::optional<ExtendedAttributes> readExtendedAttributes(const std::string& path)
{
    const std::optional<std::string> names =
        fetchSized([&](char* buffer, std::size_t size) { return ::listxattr(path.c_str(), buffer, size); });
    if (!names) {
        return errno == ENOTSUP ? std::optional(ExtendedAttributes()) : std::nullopt;
    }

    // The names follow each other, each ended by a zero byte.
    ExtendedAttributes attributes;
    for (const char* name = names->c_str(); name < names->c_str() + names->size(); name += std::strlen(name) + 1) {
        if (std::strcmp(name, "security.ima") == 0 || std::strcmp(name, "security.evm") == 0) {
            continue; // hashes of the content, which the kernel maintains
        }
        std::optional<std::string> value = markOf(path, name);
        if (!value) {
            return std::nullopt;
        }
        attributes.emplace_back(name, std::move(*value));
    }
    std::ranges::sort(attributes);
    return attributes;
}

Status applyExtendedAttributes(int fd, const ExtendedAttributes& wanted, const std::string& path)
{
    const ExtendedAttributes present = readExtendedAttributes(path).value_or(ExtendedAttributes());

    // Remove what is not wanted. A new file inherits the default ACL of its directory, for example.
    for (const auto& attribute : present) {
        const std::string& name = attribute.first;
        if (!isSecurityLabel(name) && std::ranges::count(wanted, name, &ExtendedAttributes::value_type::first) == 0 &&
            makeStep("xattr", path, [&] { return ::fremovexattr(fd, name.c_str()); }) != 0) {
            return ioError("set the permissions of", path, errno);
        }
    }

    // Set the others backwards, since "user." needs the write permission that the ACL in "system." may take away.
    for (auto each = wanted.rbegin(); each != wanted.rend(); ++each) {
        const std::string& name = each->first;
        const std::string& value = each->second;
        const auto set = [&] { return ::fsetxattr(fd, name.c_str(), value.data(), value.size(), 0); };
        const bool isPresent = std::ranges::count(present, *each) > 0;
        if (!isPresent && makeStep("xattr", path, set) != 0 && !isSecurityLabel(name)) {
            return ioError("set the permissions of", path, errno);
        }
    }
    return Done{};
}

void setMark(const std::string& dir, const char* mark, const std::string& value)
{
    ::setxattr(dir.c_str(), mark, value.data(), value.size(), 0);
}

std::optional<std::string> markOf(const std::string& dir, const char* mark)
{
    return fetchSized([&](char* buffer, std::size_t size) { return ::getxattr(dir.c_str(), mark, buffer, size); });
}

#else // as on a file system without them

std::optional<ExtendedAttributes> readExtendedAttributes(const std::string&)
{
    return ExtendedAttributes();
}

Status applyExtendedAttributes(int, const ExtendedAttributes& wanted, const std::string& path)
{
    return wanted.empty() ? Status(Done{}) : ioError("set the permissions of", path, ENOTSUP);
}

void setMark(const std::string&, const char*, const std::string&) {}

std::optional<std::string> markOf(const std::string&, const char*)
{
    return std::nullopt;
}

#endif

} // namespace core
