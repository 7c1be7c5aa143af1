// Runs one suite: AREA_tests NAME [options of Qt Test]

#include <cstdio>
#include <map>
#include <string>

#include "tests/suites.h"

namespace {

std::map<std::string, test::Suite::Main>& suites()
{
    static std::map<std::string, test::Suite::Main> all;
    return all;
}

} // namespace

test::Suite::Suite(const char* name, Main run)
{
    suites().emplace(name, run);
}

int main(int argc, char** argv)
{
    const auto suite = suites().find(argc > 1 ? argv[1] : "");
    if (suite == suites().end()) {
        std::fprintf(stderr, "usage: %s SUITE [options of Qt Test]\nSuites:\n", argv[0]);
        for (const auto& [name, run] : suites()) {
            std::fprintf(stderr, "  %s\n", name.c_str());
        }
        return 2;
    }
    argv[1] = argv[0];
    return suite->second(argc - 1, argv + 1);
}
