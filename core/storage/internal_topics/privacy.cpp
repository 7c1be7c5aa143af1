#include "core/storage/internal_topics/privacy.h"

namespace core {

namespace {

// The controller accepts only its own setting names for these resource types, and none of them is a password.
constexpr std::int64_t kClientMetricsResource = 16;
constexpr std::int64_t kGroupResource = 32;

} // namespace

bool isPrivate(const PayloadValue& of, const PayloadValue& part)
{
    if (part.null || part.field == nullptr || !part.of.empty()) {
        return false;
    }
    switch (part.field->privacy) {
    case Privacy::None:
        return false;
    case Privacy::FreeText:
    case Privacy::Secret:
        return !part.bytes.empty();
    case Privacy::SecretByName:
        break;
    }
    const PayloadValue* const type = of.find("ResourceType");
    if (type != nullptr && (type->number == kClientMetricsResource || type->number == kGroupResource)) {
        return false;
    }
    const PayloadValue* const name = of.find("Name");
    return name == nullptr || isSecretSetting(name->text());
}

} // namespace core
