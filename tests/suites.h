#pragma once
// Registers a Qt Test suite with the program that it is linked into (suites.cmake).

namespace test {

struct Suite {
    using Main = int (*)(int argc, char** argv);
    Suite(const char* name, Main run);
};

} // namespace test
