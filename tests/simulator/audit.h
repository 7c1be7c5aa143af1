#pragma once
// Holds what consumers get after the steps against what the producers were told. It knows the true history and Kafka's
// rules, and of the product only what that has printed.

#include "tests/simulator/operator.h"

namespace sim {

struct Verdict {
    std::string violation = {}; // its kind, the same for all cases of that kind; empty: there is none
    std::string detail = {};
    bool recoverable = false;   // there was a fault, and every record that consumers need has survived it somewhere
    bool recovered = false;     // consumers get all of them, whoever leads, or they were exported
    std::string leftOpen = {};  // the worst problem that the last check still reports
    std::size_t safeStarts = 0; // the brokers that were called safe to start, added up over the views
};

Verdict simulate(const Script& script, const Workplace& workplace);

} // namespace sim
