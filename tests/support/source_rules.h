#pragma once
// The rules of the source tree that the compiler doesn't hold: who may include whom, and what core stays free of.
// They are functions of text, so that a test can show that each rule bites.

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace test {

struct SourceFile {
    std::string path; // from the project's root: "core/base/id.h"
    std::string text;
};

/// All .h and .cpp files below app, core, ui and tests, sorted by path.
std::vector<SourceFile> sourceFiles(const std::string& root);

/// One sentence for each broken rule, such as the order of modules, or a header that a folder must not know.
std::vector<std::string> brokenRules(const std::vector<SourceFile>& files);

/// A cycle among the folders such as {"ui/records", "ui/plan", "ui/records"}; empty when there is none.
std::vector<std::string> folderCycle(const std::vector<SourceFile>& files);

} // namespace test
