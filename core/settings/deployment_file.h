#pragma once
// Finds the settings of a broker in the files that deploy it. A broker in a container gets its settings from variables,
// so its operator often has no server.properties to give.

#include <string>
#include <string_view>

namespace core {

/// Returns the KAFKA_* variables of an environment file, a compose file or a pod, and the settings in other YAML, as
/// the text of a server.properties. Each setting is on the line on which it was. Settings with several values belong to
/// different brokers, and are left out. The result is empty if there is no setting.
std::string propertiesInDeployment(std::string_view text);

} // namespace core
