#pragma once
// The keys and values in an environment file, a command line, YAML or JSON. No syntax is validated, since people also
// give fragments and templates.

#include <cstddef>
#include <string_view>
#include <vector>

namespace core {

/// A line of the text, or one of the items that JSON and YAML's flow style put on a line.
struct DeploymentLine {
    std::string_view key = {};
    std::string_view value = {};
    std::size_t indent = 0; // larger for what is nested deeper
    std::size_t number = 0; // of the line in the text, from 1
};

/// What a file has between lines of "---", or as an item of a list of Kubernetes resources.
using DeployedResource = std::vector<DeploymentLine>;

/// Reads only the first MiB, which is far more than such a file has.
std::vector<DeployedResource> deployedResourcesIn(std::string_view text);

} // namespace core
