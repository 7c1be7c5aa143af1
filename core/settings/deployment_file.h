#pragma once
// Finds the settings of a broker in the files that deploy it. A broker in a container gets its settings from variables,
// so its operator often has no server.properties to give.

#include <string>
#include <string_view>

namespace core {

/// Returns the KAFKA_* variables of an environment file, a compose file or a pod, and the settings in other YAML, as
/// the text of a server.properties. Each setting stays on its line, so that line numbers hold for the user's file. A
/// setting to which two lines give different values belongs to several brokers, and is left out. The result is empty if
/// there is no setting. Only the first MiB is read, which is far more than such a file has.
std::string propertiesInDeployment(std::string_view text);

} // namespace core
