#pragma once
// What was given for a node besides its log directories. Both can forbid a start that the files allow.

namespace core {

struct NodeEvidence {
    bool hasSettings = false;
    bool hasServerLog = false;
};

} // namespace core
