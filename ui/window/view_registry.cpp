#include <algorithm>
#include <vector>

#include "core/report/analyses/sheets.h"
#include "ui/bytes/bytes_panel.h"
#include "ui/bytes/fields_panel.h"
#include "ui/details/details_panel.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/view.h"
#include "ui/groups/groups_view.h"
#include "ui/health/health_view.h"
#include "ui/indexes/indexes_view.h"
#include "ui/moves/move_view.h"
#include "ui/overview/partitions_view.h"
#include "ui/plan/plan_view.h"
#include "ui/records/log_view.h"
#include "ui/replicas/replicas_view.h"
#include "ui/size/size_view.h"
#include "ui/startup/startup_view.h"
#include "ui/state/state_view.h"
#include "ui/timeline/timeline_actions.h"
#include "ui/timeline/timeline_view.h"
#include "ui/transactions/transactions_view.h"

namespace ui {

namespace {

template <class T>
View* make(const ViewContext& context, QWidget* parent)
{
    return new T(context, parent);
}

bool hasHangingTransaction(const Document& document)
{
    const auto whole = document.isLogDir() && !document.canGoUp() ? Checks::of(document).assessment() : nullptr;
    return std::ranges::any_of(whole != nullptr ? whole->findings : Checks::of(document).findings(), [](const core::Finding& finding) {
        return finding.severity < core::Severity::Info && finding.has(core::Trait::OpenTransaction);
    });
}

bool hasGroupsOfCase(const Document& document)
{
    const auto keepsGroups = [](const CaseReplica& replica) { return replica.topic == "__consumer_offsets"; };
    return document.isLogDir() && std::ranges::any_of(document.caseMap().replicas, keepsGroups);
}

std::optional<core::InternalTopic> replayedTopicIn(const Document& document)
{
    return document.partition() != nullptr ? core::replayedTopicOf(*document.partition()) : std::nullopt;
}

const char* stateTitle(const Document& document)
{
    using Topic = core::InternalTopic;
    const std::optional<Topic> topic = replayedTopicIn(document);
    if (topic == Topic::Groups) {
        return QT_TRANSLATE_NOOP("ui::View", "Group history");
    }
    if (topic == Topic::Transactions) {
        return QT_TRANSLATE_NOOP("ui::View", "Transaction state");
    }
    return topic == Topic::ShareStates ? QT_TRANSLATE_NOOP("ui::View", "Share groups")
                                       : QT_TRANSLATE_NOOP("ui::View", "Cluster");
}

std::vector<ViewSpec> makeViews()
{
    std::vector<ViewSpec> views;
    views.push_back({.id = "overview",
                     .formerId = "disk",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Overview"),
                     .forLogDir = true,
                     .make = make<PartitionsView>});
    views.push_back({.id = "timeline",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Timeline"),
                     .place = ViewPlace::Timeline,
                     .actions = kTimelineActions,
                     .make = make<TimelineView>});
    views.push_back({.id = "health",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Health"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Health"),
                     .shortcut = "Ctrl+1",
                     .make = make<HealthView>});
    views.push_back({.id = "log",
                     .formerId = "find",
                     .aliases = {"bytes", "latest"}, // one of its modes, and one of its switches
                     .title = QT_TRANSLATE_NOOP("ui::View", "Records"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Records"),
                     .shortcut = "Ctrl+2",
                     .ofSeveral = true,
                     .docks = ViewDocks::Bytes,
                     .actions = kFindActions,
                     .make = make<LogView>});
    views.push_back({.id = "indexes",
                     .formerId = "lookup",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Indexes"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Indexes"),
                     .shortcut = "Ctrl+3",
                     .actions = kIndexesActions,
                     .make = make<IndexesView>});
    // Only an internal topic has this page. For any other, its id and its key lead to Size.
    views.push_back({.id = "content",
                     .title = QT_TRANSLATE_NOOP("ui::View", "State"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Size, or State of an Internal Topi&c"),
                     .shortcut = "Ctrl+7",
                     .make = make<StateView>,
                     .ownTitle = stateTitle,
                     .appliesTo = [](const Document& document) { return replayedTopicIn(document).has_value(); }});
    views.push_back({.id = "size",
                     .formerId = "retention",
                     .aliases = {"compaction", "content", "disk"}, // lessons name the first
                     .title = QT_TRANSLATE_NOOP("ui::View", "Size"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Si&ze"),
                     .actions = kSizeActions,
                     .make = make<SizeView>});
    views.push_back({.id = "startup",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Startup"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Startup"),
                     .shortcut = "Ctrl+8",
                     .make = make<StartupView>});
    // These have a tab only where they have something to show.
    views.push_back({.id = "replicas",
                     .formerId = "compare",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Replicas"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Re&plicas"),
                     .shortcut = "Ctrl+9",
                     .actions = kReplicasActions,
                     .make = make<ReplicasView>,
                     .hasTab = [](const Document& document) { return document.replicasOfPartition().size() > 1; }});
    views.push_back({.id = "groups",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Groups"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Groups"),
                     .place = ViewPlace::Closable,
                     .ofSeveral = true,
                     .keepsTimeline = true,
                     .make = make<GroupsView>,
                     .hasTab = hasGroupsOfCase});
    views.push_back({.id = "transactions",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Transactions"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "Tr&ansactions"),
                     .shortcut = "Ctrl+5",
                     .ofSeveral = true,
                     .make = make<TransactionsView>,
                     .hasTab = hasHangingTransaction});
    views.push_back({.id = "move",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Moves"),
                     .menuText = QT_TRANSLATE_NOOP("ui::ActionRegistry", "&Move Partitions"),
                     .place = ViewPlace::Closable,
                     .forLogDir = true,
                     .make = make<MoveView>});
    views.push_back({.id = "plan",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Repair plan"),
                     .place = ViewPlace::Closable,
                     .ofSeveral = true,
                     .make = make<PlanView>});
    views.push_back({.id = "bytes",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Bytes"),
                     .place = ViewPlace::Panel,
                     .make = make<BytesPanel>});
    views.push_back({.id = "fields",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Fields"),
                     .place = ViewPlace::Panel,
                     .make = make<FieldsPanel>});
    views.push_back({.id = "details",
                     .title = QT_TRANSLATE_NOOP("ui::View", "Details"),
                     .place = ViewPlace::Panel,
                     .actions = kDetailsActions,
                     .make = make<DetailsPanel>});
    return views;
}

} // namespace

std::span<const ViewSpec> allViews()
{
    static const std::vector<ViewSpec> views = makeViews();
    return views;
}

} // namespace ui
