// A static glibc still loads locales, character set converters and NSS modules from the host, where they may be absent
// or belong to another C library. The linker redirects those calls here (--wrap).

#include <cerrno>
#include <cstdio>
#include <iconv.h>
#include <langinfo.h>
#include <pwd.h>

// The linker dictates these names.
extern "C" {

const char* __real_nl_langinfo(nl_item item);

const char* __wrap_setlocale(int /*category*/, const char* /*locale*/)
{
    return "C";
}

/// libarchive converts file names to this character set.
const char* __wrap_nl_langinfo(nl_item item)
{
    return item == CODESET ? "UTF-8" : __real_nl_langinfo(item);
}

/// libarchive converts between UTF-8 and UTF-16 by itself.
iconv_t __wrap_iconv_open(const char* /*to*/, const char* /*from*/)
{
    errno = EINVAL;
    return reinterpret_cast<iconv_t>(-1);
}

passwd* __wrap_getpwuid(uid_t uid)
{
    std::FILE* const file = std::fopen("/etc/passwd", "re");
    if (file == nullptr) {
        return nullptr;
    }
    passwd* user = ::fgetpwent(file);
    while (user != nullptr && user->pw_uid != uid) {
        user = ::fgetpwent(file);
    }
    std::fclose(file);
    return user;
}
}
