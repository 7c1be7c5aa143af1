#include "tests/support/paths.h"

#include <cstdlib>

namespace test {

namespace {

/// tests/ordinary_user names its copies of the two trees in the environment.
std::string givenOr(const char* variable, const char* original)
{
    const char* const given = std::getenv(variable);
    return given != nullptr ? given : original;
}

} // namespace

std::string sourceDir()
{
    return givenOr("SEGLENS_SOURCE_DIR", SEGLENS_SOURCE_DIR);
}

std::string dataDir()
{
    return sourceDir() + "/tests/data";
}

std::string buildDir()
{
    return givenOr("SEGLENS_BUILD_DIR", SEGLENS_BUILD_DIR);
}

} // namespace test
