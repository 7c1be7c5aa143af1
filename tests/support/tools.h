#pragma once
// Programs that some tests run. `packaging/dev test` installs them all; a plain CMake build may lack some.

namespace test {

bool isInstalled(const char* program);

/// Unless `program` is installed, prints which one is missing and ends the suite, which CTest then lists as skipped.
void skipSuiteWithout(const char* program);

} // namespace test
