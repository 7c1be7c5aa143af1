#pragma once
// Writes a file from start to end, buffered, where a crash may leave half of it; otherwise see atomic_file.h.

#include <string>
#include <string_view>
#include <vector>

#include "core/base/byte_cursor.h"
#include "core/io/syscalls.h"

namespace core {

class FileWriter {
public:
    /// Creates the file, or truncates it if it exists.
    explicit FileWriter(std::string path);

    /// A large piece of zeros becomes a hole. False after a failure, which finish() tells.
    bool append(Bytes bytes);
    Status finish();

private:
    void flush();
    void put(Bytes bytes);

    std::string path_;
    OpenFile file_;
    int failure_ = 0;       // the first errno
    std::uint64_t pos_ = 0; // of the buffer
    bool endsInHole_ = false;
    std::vector<std::byte> buffer_;
};

Status writeTextFile(const std::string& path, std::string_view text);

} // namespace core
