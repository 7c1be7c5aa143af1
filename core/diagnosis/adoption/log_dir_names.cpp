#include "core/diagnosis/adoption/log_dir_names.h"

#include <algorithm>
#include <fmt/format.h>

#include "core/diagnosis/adoption/adoption_paths.h"
#include "core/diagnosis/replicas/replica_phrases.h"
#include "core/io/path.h"

namespace core {

namespace {

/// `logDir` is an index into Case::logDirs().
std::string placeholderOfLogDir(const Case& kafkaCase, std::size_t logDir)
{
    // Two clusters, or two copies of one node, can have the same node ID.
    const Broker& node = kafkaCase.brokerOf(logDir);
    if (!node.nodeId || std::ranges::count(kafkaCase.brokers(), node.nodeId, &Broker::nodeId) > 1) {
        return fmt::format("LOG_DIR_{}", logDir + 1);
    }
    if (node.logDirs.size() == 1) {
        return fmt::format("NODE_{}_LOG_DIR", *node.nodeId);
    }
    const auto disk = std::ranges::find(node.logDirs, logDir) - node.logDirs.begin();
    return fmt::format("NODE_{}_LOG_DIR_{}", *node.nodeId, disk + 1);
}

} // namespace

std::string distinctPathInCommand(const Case& kafkaCase, const Directory& logDir, const std::string& workingDir,
                                  const std::string& entry)
{
    const std::vector<CaseLogDir>& all = kafkaCase.logDirs();
    if (!logDir.diskPath() && all.size() > 1) {
        for (std::size_t i = 0; i < all.size(); ++i) {
            if (all[i].directory.get() == &logDir) {
                return joinPath(placeholderOfLogDir(kafkaCase, i), entry);
            }
        }
    }
    return pathInCommand(logDir, workingDir, entry);
}

std::optional<Text> legendOfPlaceholders(const Case& kafkaCase, const std::vector<const Directory*>& logDirs)
{
    std::vector<Text> meanings;
    for (const Directory* const logDir : logDirs) {
        if (!logDir->diskPath()) {
            const std::string placeholder = distinctPathInCommand(kafkaCase, *logDir, /*workingDir=*/{});
            meanings.push_back(
                sentence(TR("%1 stands for %2"), {arg::name(placeholder), arg::path(logDir->displayPath(""))}));
        }
    }
    if (meanings.empty()) {
        return std::nullopt;
    }
    return listPhrase(meanings, meanings.size());
}

} // namespace core
