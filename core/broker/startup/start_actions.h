#pragma once
// The actions of a start, read off the difference between a partition dir before and after it.

#include <vector>

#include "core/broker/startup/start_model.h"

namespace core {

/// `dirBefore`: the dir's name in the overlay's base.
std::vector<StartAction> actionsOf(const StartModel& model, const std::string& dirBefore);
std::vector<LostRange> lostOf(const StartModel& model, const std::string& dir, const PartitionStart& start);

} // namespace core
