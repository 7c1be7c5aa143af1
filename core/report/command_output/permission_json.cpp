#include "core/report/command_output/permission_json.h"

namespace core {

void writeStartPermission(JsonWriter& json, const StartPermission& permission)
{
    json.beginObject();
    json.member("state", startStateName(permission.state()));

    json.key("brokers").beginArray();
    for (const BrokerPermission& broker : permission.brokers) {
        json.beginObject();
        json.member("nodeId", broker.node ? std::optional<std::int64_t>(*broker.node) : std::nullopt);
        if (!broker.host.empty()) {
            json.member("host", broker.host);
        }
        json.member("state", startStateName(broker.state()));
        json.member("ownStartup", startStateName(broker.ownStartup.state));
        json.member("peers", startStateName(broker.peers.state));
        json.member("reason", broker.reason().empty() ? std::nullopt : std::optional(english(broker.reason())));
        json.endObject();
    }
    json.endArray();
    json.endObject();
}

} // namespace core
