#pragma once
// Confluent Server has confluent.metadata.version in the place of metadata.version. Such levels are not Kafka's, so
// they say nothing about the version that can read the files.

#include <algorithm>
#include <string>

#include "core/base/kafka_names.h"

namespace core {

/// `features` are levels by name, as in ClusterState.
template <class Features>
bool hasOnlyVendorsLevel(const Features& features)
{
    const auto isOfVendor = [](const auto& feature) {
        return feature.first.find(kMetadataVersion) != std::string::npos;
    };
    return !features.contains(kMetadataVersion) && std::ranges::any_of(features, isOfVendor);
}

} // namespace core
