#include "tests/support/tools.h"

#include <QStandardPaths>

#include <cstdio>
#include <cstdlib>

namespace test {

bool isInstalled(const char* program)
{
    return !QStandardPaths::findExecutable(QString::fromUtf8(program)).isEmpty();
}

void skipSuiteWithout(const char* program)
{
    constexpr int kSkipped = 77; // SKIP_RETURN_CODE in tests/CMakeLists.txt
    if (!isInstalled(program)) {
        std::printf("Skipped: this suite needs %s, which is not installed.\n", program);
        std::fflush(stdout);
        std::_Exit(kSkipped);
    }
}

} // namespace test
