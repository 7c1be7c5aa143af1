// Each page here shows a sheet: the unformatted result of an analysis in the core, with an answer and tables. The base
// class SheetView loads and draws it. A page adds its own controls and overrides two functions: work() returns the
// function that makes the sheet on a worker, and updateControls() runs after each new sheet, language or font.
// The case (`subject`) is all that the user has opened, and the scope is the broker and topic chosen within it. The
// glance is the document's first, quick reading of what it shows. An assessment is the result of a health check.

#include "ui/sheets/sheet_pages.h"

#include <QLabel>
#include <QSplitter>

#include "core/operate/advice.h"
#include "core/report/sheets/case_sheets.h"
#include "ui/document/document.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/sheets/settings_panel.h"
#include "ui/sheets/sheet_table.h"

namespace ui {

namespace {

// The buttons of the Retention page.
constexpr int kDeletionButton = 0;
constexpr int kCompactionButton = 1;

/// Answers for the partitions in scope, with all log dirs of their cluster as context.
auto clusterWork(const Document& document, core::Sheet (*answer)(const core::ClusterFiles&, const core::RunContext&))
{
    return [reader = document.scopeReader(), subject = document.subject(), now = document.now(),
            answer](const core::RunContext& context) -> core::Result<core::Sheet> {
        const core::Result<ScopedPartitions> partitions = reader.read(context);
        if (!partitions) {
            return partitions.error();
        }

        // A case can hold several clusters. The one of the first partition is analysed.
        const std::vector<ScopedPartition>& list = partitions.value().list;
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
            sheet.answer.push_back(core::sentence(CORE_TEXT(
                "core", "Only one of the opened clusters is shown. To see another, choose one of its brokers.")));
        }
        if (partitions.value().unreadable > 0) {
            sheet.markIncomplete();
        }
        return sheet;
    };
}

core::Result<core::Sheet> retentionWithAdvice(const core::SheetQuery& query, const core::RunContext& context)
{
    core::Result<core::Sheet> sheet = core::retentionSheet(query, context);
    // The advice on segment settings is about the whole partition, so an answer about one offset has none.
    if (sheet && !query.offset) {
        for (const core::Text& advice :
             core::partitionAdviceSentences(*query.partition, query.settings, "segment", context)) {
            sheet.value().explanation.push_back(advice);
        }
    }
    return sheet;
}

} // namespace

RetentionView::RetentionView(const ViewContext& context, QWidget* parent)
    : SheetView(context, parent)
    , policy_(new ChoiceButtons(2, controls_))
{
    policy_->setObjectName(QStringLiteral("policy"));
    connect(policy_, &ChoiceButtons::chose, this, [this](int number) { showFormerPage(number == kCompactionButton); });
    controlRow_->addWidget(policy_);
    controlRow_->addSpacing(12);
    addQueryField(/*acceptsTime=*/false);
    controlRow_->addStretch();
    RetentionView::showFormerPage(false);
}

/// Switches between the two halves of the page. ViewSpec::formerId names the second one, compaction.
void RetentionView::showFormerPage(bool compaction)
{
    policy_->setChosen(compaction ? kCompactionButton : kDeletionButton);
    delete settings_;
    settings_ =
        new SettingsPanel(context_, compaction ? core::SettingScope::Compaction : core::SettingScope::Retention, this);
    addToSide(settings_);
    mainPane_->forgetTab();
    invalidate();
}

SheetView::Work RetentionView::work(const core::SheetQuery& query)
{
    return std::bind_front(policy_->chosen() == kCompactionButton ? core::compactionSheet : retentionWithAdvice, query);
}

void RetentionView::updateControls()
{
    policy_->setTexts({tr("Deletion"), tr("Compaction")}, {QStringLiteral("Ctrl+4"), QStringLiteral("Ctrl+6")});
    setQueryLabel(policy_->chosen() == kDeletionButton ? tr("Why is this offset retained or deleted?") : QString());
}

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
