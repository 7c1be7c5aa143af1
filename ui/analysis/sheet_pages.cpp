// Each page here shows a sheet: the unformatted result of an analysis in the core, with an answer and tables. The base
// class SheetView loads and draws it. A page adds its own controls and overrides two functions: work() returns the
// function that makes the sheet on a worker, and updateControls() runs after each new sheet, language or font.
// The case (`subject`) is all that the user has opened, and the scope is the broker and topic chosen within it. The
// glance is the document's first, quick reading of what it shows. An assessment is the result of a health check.

#include "ui/analysis/sheet_pages.h"

#include <QLabel>
#include <QSplitter>

#include "core/report/analyses/case_sheets.h"
#include "ui/document/document.h"
#include "ui/widgets/widgets.h"

namespace ui {

namespace {

/// Answers for the partitions in scope, with all log dirs of their cluster as context.
auto clusterWork(const Document& document, core::Sheet (*answer)(const core::ClusterFiles&, const core::RunContext&))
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

} // namespace

TransactionsView::TransactionsView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
{
    addQueryField(/*acceptsTime=*/false);
    controlRow_->addStretch();
}

SheetView::Work GroupsView::work(const core::SheetQuery&)
{
    return clusterWork(context_.document, core::groupsSheet);
}

void GroupsView::updateControls()
{
    static_cast<QSplitter*>(mainColumn_->parentWidget())->setOrientation(Qt::Vertical); // both tables are wide
}

SheetView::Work TransactionsView::work(const core::SheetQuery& query)
{
    // Without an open partition, the page lists the open transactions of all partitions in scope.
    return query.partition != nullptr ? Work(std::bind_front(core::transactionsSheet, query))
                                      : clusterWork(context_.document, core::openTransactionsSheet);
}

void TransactionsView::updateControls()
{
    controls_->setVisible(context_.document.partition() != nullptr);
    setQueryLabel(tr("Fetch with read_committed from"));
}

} // namespace ui
