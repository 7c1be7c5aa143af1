#include "core/io/exchange_files.h"

#include <fcntl.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/syscall.h>
#endif

#include "core/io/atomic_file.h"
#include "core/io/path.h"
#include "core/io/syscalls.h"

namespace core {

Status exchangeFiles(const std::string& one, [[maybe_unused]] const std::string& other)
{
#ifdef __linux__
    // Not every C library has renameat2() and its flags.
    constexpr unsigned kRenameExchange = 2;
    const auto exchange = [&] {
        return ::syscall(SYS_renameat2, AT_FDCWD, one.c_str(), AT_FDCWD, other.c_str(), kRenameExchange);
    };
    if (makeStep("rename", one, exchange) != 0) {
        return ioError("rename", one, errno);
    }
    return syncDirectory(parentPath(one));
#else
    return ioError("rename", one, ENOTSUP);
#endif
}

} // namespace core
