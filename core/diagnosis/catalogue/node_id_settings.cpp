#include "core/diagnosis/catalogue/node_id_settings.h"

namespace core {

Text nodeIdSettings(std::int32_t node, bool kraft)
{
    const TextArg setting = arg::name((kraft ? "node.id=" : "broker.id=") + std::to_string(node));
    if (kraft || node <= kHighestConfigurableBrokerId) {
        return sentence("%1", {setting});
    }
    return sentence(TR("%1 and %2"), {setting, arg::name("broker.id.generation.enable=false")});
}

} // namespace core
