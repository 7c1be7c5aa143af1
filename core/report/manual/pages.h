#pragma once
// The files of resources/docs and resources/lessons, embedded by the build.

#include <span>

namespace core {

struct ManualPage {
    const char* name; // the file name without ".md"
    const char* markdown;
};

std::span<const ManualPage> manualPages();
std::span<const ManualPage> lessonPages();

} // namespace core
