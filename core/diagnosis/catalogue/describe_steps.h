#pragma once
// The steps that get the assignments of a ZooKeeper cluster while one broker has an empty log dir. Only a running
// broker can print them. The others may start meanwhile: a partition that waits for the empty broker stays without a
// leader, and nothing is truncated.

#include "core/diagnosis/catalogue/check_row.h"

namespace core {

inline constexpr StepSpec kHoldEmptyBroker{
    .text = TR("Do not start {broker} yet. If it is elected while it is empty, it serves empty logs, "
               "and any other replicas erase theirs."),
    .kind = StepSpec::Hold};
inline constexpr StepSpec kStartBrokersWithData{
    .text = TR("Keep {broker} stopped, and start only the brokers that still have their data."),
    .kind = StepSpec::Start};
inline constexpr StepSpec kSaveDescribeOutput{TR("Save the replica assignment."),
                                              "kafka-topics.sh --bootstrap-server HOST:PORT --describe > topics.txt"};

} // namespace core
