#pragma once
// A dynamic quorum knows a voter by its node ID and the directory ID of its metadata log. With a new directory ID, the
// controller is only an observer. A leader can add it again, but without a majority of the old IDs none is elected, and
// Kafka's tools cannot help. The way back is then to restore the metadata log, and after that the old ID.

#include <span>

#include "core/case/case.h"
#include "core/diagnosis/catalogue/finding.h"

namespace core {

struct ReplacedVoter {
    std::int32_t node = 0;
    std::size_t logDir = 0; // that gets the finding
    bool hasMetadataLog = false;
    std::string oldId = {};    // empty: unknown
    std::string newId = {};    // escaped
    bool isOldIdTaken = false; // by another log dir of the node
};

/// Whether the voters that remain are no majority.
constexpr bool isQuorumLost(std::size_t replaced, std::size_t voters)
{
    return replaced > 0 && 2 * replaced >= voters;
}

/// Whether no voter has a metadata log. The old IDs are then of no use, and core/diagnosis/adoption has the way on.
bool isMetadataLost(std::span<const ReplacedVoter> replaced, std::size_t voters);

/// Returns the finding about one of the voters without which no leader is elected.
Finding lostQuorumFinding(const ReplacedVoter& voter);
bool saysQuorumIsLost(const Finding& finding);

/// Reports each voter with a new directory ID. `found` are the other findings of the case.
std::vector<Finding> checkReplacedVoters(const Case& subject, std::span<const Finding> found,
                                         const RunContext& context);

} // namespace core
