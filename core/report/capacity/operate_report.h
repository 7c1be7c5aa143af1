#pragma once
// The results of monitor, move, advise and scrub: sheets for people, JSON and metrics for programs.

#include <string>
#include <vector>

#include "core/remedy/capacity/advice.h"
#include "core/remedy/capacity/move.h"
#include "core/remedy/scrub/scrub.h"
#include "core/report/analyses/sheet.h"
#include "core/report/text/document.h"

namespace core {

/// The tables are log dirs, topics and partitions.
Sheet storageSheet(const Storage& storage);
/// With the `file` of a verified plan that has not been started, offers the command to start it.
Sheet moveSheet(const Storage& storage, const MovePlan& plan, const std::string& file = {});
Sheet adviceSheet(const Storage& storage, const std::vector<TopicAdvice>& topics);

void writeStorage(DocumentWriter& document, const Storage& storage, TimestampMs sampledAt);
void writeMoves(DocumentWriter& document, const Storage& storage, const MovePlan& plan,
                const std::vector<std::string>& commands);
void writeAdvice(DocumentWriter& document, const std::vector<TopicAdvice>& topics);
void writeScrub(DocumentWriter& document, const ScrubResult& result, const std::string& output);

/// The Prometheus text format, without timestamps, which the textfile collector rejects.
std::string storageMetrics(const Storage& storage);

} // namespace core
