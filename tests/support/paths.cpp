#include "tests/support/paths.h"

namespace test {

std::string sourceDir()
{
    return SEGLENS_SOURCE_DIR;
}

std::string dataDir()
{
    return sourceDir() + "/tests/data";
}

std::string buildDir()
{
    return SEGLENS_BUILD_DIR;
}

} // namespace test
