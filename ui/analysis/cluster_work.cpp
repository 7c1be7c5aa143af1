#include "ui/analysis/cluster_work.h"

#include "ui/document/document.h"

namespace ui {

SheetView::Work clusterWork(const Document& document, ClusterAnalysis answer)
{
    return [reader = document.scopeReader(), subject = document.subject(), now = document.now(),
            answer](const core::RunContext& context) -> core::Result<core::Sheet> {
        ASSIGN_OR_RETURN(const ScopedPartitions partitions, reader.read(context));

        // A case can hold several clusters. The one of the first partition is analysed.
        const std::vector<ScopedPartition>& list = partitions.list;
        const std::string cluster = list.empty() ? "" : subject->brokerOf(*list.front().files).clusterId;
        core::ClusterFiles files;
        for (const ScopedPartition& each : list) {
            if (const core::Broker& broker = subject->brokerOf(*each.files); broker.clusterId == cluster) {
                files.addLogDir(subject->logDirs()[subject->indexOf(each.files->directory.get())].directory, broker);
                files.select(*each.files, broker, now, context);
            }
        }
        for (const core::CaseLogDir& logDir : subject->logDirs()) {
            if (const core::Broker& broker = subject->brokers()[logDir.broker]; broker.clusterId == cluster) {
                files.addLogDir(logDir.directory, broker);
            }
        }

        core::Sheet sheet = answer(files, context);
        // The hint is needless once the user has chosen a partition or a broker, and with it a cluster.
        if (files.logDirs.size() < subject->logDirs().size() && !reader.open && !reader.scope.broker) {
            sheet.answer.push_back(core::sentence(
                TR("Only one of the opened clusters is shown. To see another, choose one of its brokers.")));
        }
        if (partitions.unreadable > 0) {
            sheet.markIncomplete();
        }
        return sheet;
    };
}

} // namespace ui
