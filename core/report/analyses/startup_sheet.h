#pragma once
// A predicted startup for people. The terminal, the window, reports and the lab all name its actions from here.

#include "core/broker/startup/start.h"
#include "core/report/analyses/sheet.h"

namespace core {

struct ActionText {
    Text name = {};    // "Truncate"
    Text subject = {}; // the file or segment
    Text change = {};  // "3,027 → 2,513 bytes"; may be empty
};
ActionText actionText(const StartAction& action);
SheetTable actionTable(std::span<const StartAction> actions);

/// The outcome, and what happens to the root files.
Sheet startupAnswer(const StartPrediction& prediction);
/// For one partition that loads, which says nothing about its broker.
Text loadableSentence(const StartPrediction& prediction);
/// What is lost, what remains, and the actions.
Sheet startupAnswer(const PartitionStart& partition);

/// What the answer has said before it gets to the partitions that are not eventful.
struct EarlierStartupText {
    bool listsPartitions = false;
    bool advisesCheck = false;
};
/// Of partitions that are not eventful.
Sheet routineStartupAnswer(std::span<const PartitionStart* const> partitions, EarlierStartupText earlier);

/// Whether it is not loaded, loses bytes, is split or is set aside.
bool isEventful(const PartitionStart& partition);

} // namespace core
