#pragma once
// Where the checkout and the build tree are. Only paths.cpp is compiled with these paths, so the compiler cache can
// share all other objects between checkouts.

#include <string>

namespace test {

std::string sourceDir();
std::string dataDir();
std::string buildDir();

} // namespace test
