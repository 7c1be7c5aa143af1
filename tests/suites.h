#pragma once
// Registers a Qt Test suite with the program that it is linked into (suites.cmake).

// Qt waits 5 seconds, which a repair can exceed on a busy disk. A wait is not a measurement.
#undef QTRY_VERIFY
#undef QTRY_COMPARE
#define QTRY_VERIFY(condition) QTRY_VERIFY_WITH_TIMEOUT((condition), 30'000)
#define QTRY_COMPARE(actual, expected) QTRY_COMPARE_WITH_TIMEOUT((actual), expected, 30'000)

namespace test {

struct Suite {
    using Main = int (*)(int argc, char** argv);
    Suite(const char* name, Main run);
};

} // namespace test
