#pragma once
// A ticket leaves several results of each host: the first, those that prove a start, and the closing one. The newest of
// a host says how it is now, and the others are its history.

#include "core/cluster/host_result.h"

namespace core {

/// One result for each host, all from about the same time.
struct ResultRound {
    std::vector<HostResult> hosts = {};
    bool provesStart = false; // the steps have asked for all of them as the proof of a start
    int closingNumber = 1;    // the lowest that no given closing result has
};

/// Names each host after its file, and returns the rounds, oldest first. There is at least one. `results` has one for
/// each of `files`.
std::vector<ResultRound> roundsOfResults(const std::vector<std::string>& files, std::vector<HostResult> results);

} // namespace core
