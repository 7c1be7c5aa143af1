#pragma once
// Whether a full disk in the server log is history, because the broker's own disk can be seen to have room again.

#include "core/case/case.h"

namespace core {

struct LogMatch;

/// `broker` wrote the log, and is null if its files are not in the case. False for a copy, which is on another disk.
bool hasRoomAgain(const LogMatch& match, const Broker* broker, const Case& subject);

} // namespace core
