// openSavedText() works in three steps: it reads the file or pipe, unpacks it if it is compressed or an archive, and
// converts UTF-16 to UTF-8 or drops a UTF-8 byte order mark. A step that does not apply passes the content on
// unchanged. archiveKind() recognises a single compressed file too, and readArchive() presents it as an archive with
// one member.

#include "core/io/saved_text.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "core/base/unicode.h"
#include "core/io/archive_reader.h"
#include "core/io/archive_signature.h"
#include "core/io/content_parts.h"
#include "core/io/disk_file.h"
#include "core/io/syscalls.h"

namespace core {

namespace {

constexpr std::size_t kMaxSavedTextBytes = std::size_t{256} << 20;

Error savedTextTooLarge(const std::string& path)
{
    return makeError(Errc::Unsupported, TR("cannot open %1: it expands to too many bytes (the limit is %2)"),
                     {arg::path(path), arg::count(kMaxSavedTextBytes)});
}

/// A named pipe without a writer reads as empty instead of blocking.
Result<FileContent> readWholePipe(const std::string& path)
{
    constexpr std::size_t kTextBlockBytes = 65'536;
    const OpenFile pipe(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    // Only the opening must not block. The reads wait for a slow writer.
    if (!pipe || ::fcntl(pipe.fd(), F_SETFL, 0) < 0) {
        return ioError("open", path, errno);
    }

    std::vector<std::byte> bytes;
    std::vector<std::byte> block(kTextBlockBytes);
    while (bytes.size() <= kMaxSavedTextBytes) {
        const ssize_t got = ::read(pipe.fd(), block.data(), block.size());
        if (got == 0) {
            return FileContent::ofMemory(std::move(bytes));
        }
        if (got > 0) {
            bytes.insert(bytes.end(), block.begin(), block.begin() + got);
        } else if (errno != EINTR) {
            return ioError("read", path, errno);
        }
    }
    return savedTextTooLarge(path);
}

Result<FileContent> unpackedText(const FileContent& content, const std::string& path)
{
    if (archiveKind(content.bytes(0, kArchiveHeadBytes)) == ArchiveKind::None) {
        return content;
    }
    ASSIGN_OR_RETURN(const ArchiveTree tree, readArchive(content, path, {}, {.unpackedBytes = kMaxSavedTextBytes}));
    if (tree.damage()) {
        return *tree.damage();
    }

    const std::vector<std::string> files = tree.files();
    if (files.size() != 1) {
        return makeError(Errc::Unsupported, TR("%1 is an archive of %2 files; extract the one to read"),
                         {arg::path(path), arg::count(std::ssize(files))});
    }
    return tree.open(files.front());
}

std::vector<std::byte> utf8OfUtf16(Bytes wide, bool bigEndian)
{
    const auto unitAt = [&](std::size_t i) {
        const auto highByte = std::to_integer<unsigned>(wide[bigEndian ? i : i + 1]);
        const auto lowByte = std::to_integer<unsigned>(wide[bigEndian ? i + 1 : i]);
        return highByte << 8U | lowByte;
    };

    std::string text;
    for (std::size_t i = 0; i + 1 < wide.size(); i += 2) {
        unsigned code = unitAt(i);
        if (isHighSurrogate(code) && i + 3 < wide.size() && isLowSurrogate(unitAt(i + 2))) {
            i += 2;
            code = codePointOfPair(code, unitAt(i));
        }
        appendUtf8(text, code);
    }
    const Bytes bytes = textAsBytes(text);
    return {bytes.begin(), bytes.end()};
}

/// PowerShell redirects output as UTF-16. Without a byte order mark, the zeros beside ASCII characters show it.
Result<FileContent> decodedText(const FileContent& content, const std::string& path)
{
    const std::string_view text = textOf(content.bytes());
    // Whether the first four characters have an ASCII byte at `first` (0 or 1), and zero in their other byte.
    const auto isAsciiFrom = [&](std::size_t first) {
        for (std::size_t i = first; i < 8; i += 2) {
            if (text.size() < 8 || text[i] < '\t' || text[i] > '~' || text[i ^ 1U] != '\0') {
                return false;
            }
        }
        return true;
    };

    const bool marked = text.starts_with("\xff\xfe") || text.starts_with("\xfe\xff");
    if (!marked && !isAsciiFrom(0) && !isAsciiFrom(1)) {
        return text.starts_with("\xef\xbb\xbf") ? partOf(content, 3, content.size() - 3) : content;
    }
    if (content.size() > kMaxSavedTextBytes) {
        return savedTextTooLarge(path);
    }
    // In big-endian order, the byte order mark begins with FE, and an ASCII character with its zero.
    const bool bigEndian = text.starts_with('\xfe') || text.starts_with('\0');
    return FileContent::ofMemory(utf8OfUtf16(content.bytes().subspan(marked ? 2 : 0), bigEndian));
}

} // namespace

Result<FileContent> openSavedText(const std::string& path)
{
    struct stat status = {};
    const bool isPipe = ::stat(path.c_str(), &status) == 0 && S_ISFIFO(status.st_mode);
    const Result<FileContent> saved = isPipe ? readWholePipe(path) : openDiskFile(path);
    const Result<FileContent> plain = saved ? unpackedText(saved.value(), path) : saved;
    return plain ? decodedText(plain.value(), path) : plain;
}

} // namespace core
