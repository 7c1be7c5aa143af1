#include "core/io/file_writer.h"

#include <unistd.h>
#include <utility>

#include "core/io/system.h"

namespace core {

namespace {

constexpr std::size_t kWriterBufferBytes = std::size_t{64} << 10;
constexpr std::size_t kSmallestHole = 4096;

} // namespace

FileWriter::FileWriter(std::string path)
    : path_(std::move(path))
    , file_(sys::create(path_, sys::Create::Truncate, 0666))
    , failure_(file_ ? 0 : errno)
{
}

bool FileWriter::append(Bytes bytes)
{
    if (bytes.size() >= kSmallestHole && isZero(bytes)) {
        flush();
        pos_ += bytes.size();
        endsInHole_ = true;
    } else if (bytes.size() >= kWriterBufferBytes) {
        flush();
        put(bytes);
    } else {
        buffer_.insert(buffer_.end(), bytes.begin(), bytes.end());
        if (buffer_.size() >= kWriterBufferBytes) {
            flush();
        }
    }
    return failure_ == 0;
}

Status FileWriter::finish()
{
    flush();
    // A hole is made by writing behind it, so one at the end needs the size to be set.
    if (failure_ == 0 && endsInHole_ && !sys::resize(file_.fd(), pos_, path_)) {
        failure_ = errno;
    }

    // A network file system may tell of a failed write only when a descriptor is closed.
    if (const int twin = failure_ == 0 ? ::dup(file_.fd()) : -1; twin >= 0 && ::close(twin) != 0) {
        failure_ = errno;
    }
    return failure_ == 0 ? Status(Done{}) : ioError("write", path_, failure_);
}

void FileWriter::flush()
{
    put(buffer_);
    buffer_.clear();
}

void FileWriter::put(Bytes bytes)
{
    while (failure_ == 0 && !bytes.empty()) {
        const std::int64_t written = sys::writeAt(file_.fd(), bytes, pos_, path_);
        if (written < 0) {
            failure_ = errno;
            return;
        }
        pos_ += static_cast<std::uint64_t>(written);
        bytes = bytes.subspan(static_cast<std::size_t>(written));
        endsInHole_ = false;
    }
}

Status writeTextFile(const std::string& path, std::string_view text)
{
    FileWriter file(path);
    file.append(std::as_bytes(std::span(text)));
    return file.finish();
}

} // namespace core
