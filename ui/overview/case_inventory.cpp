// An inventory has the size, age, retention and codecs of each replica. A case is everything that the user opened, and
// its CaseMap lists the brokers and replicas by name. The inventory is replaced as it deepens: Names come from the map,
// Sizes from directory listings and settings, and Ends from the ends of the logs.
//
// The document opens in two stages. After hasGlance(), its first quick look at the files, the map is there. After
// hasSettings(), the cluster metadata has been read, which reading the inventory waits for. Its generation increases
// when earlier results may no longer describe the files.

#include "ui/overview/case_inventory.h"

#include <algorithm>

#include "core/case/open_case.h"
#include "core/storage/open/open_input.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"

namespace ui {

namespace {

/// With more, the sizes are shown before the ends of the logs are read.
constexpr std::size_t kReplicasReadAtOnce = 2000;

SharedInventory inventoryOfNames(const CaseMap& map)
{
    core::Inventory names;
    names.replicas.reserve(map.replicas.size());
    for (const CaseReplica& replica : map.replicas) {
        // A foreign directory has no segments. Until the real inventory is read, the broker's first log dir stands in
        // for the replica's, which is enough to filter by broker.
        if (!replica.foreign && replica.broker < map.brokers.size()) {
            names.replicas.push_back({.place = replica.dir,
                                      .topic = replica.topic,
                                      .partition = replica.partition,
                                      .logDir = map.brokers[replica.broker].logDirs.front()});
        }
    }
    return std::make_shared<const core::Inventory>(std::move(names));
}

} // namespace

// NOLINTBEGIN(clang-analyzer-cplusplus.NewDeleteLeaks): Qt deletes it with the document
CaseInventory& CaseInventory::of(Document& document)
{
    const auto child = [&document] {
        return document.findChild<CaseInventory*>(QString(), Qt::FindDirectChildrenOnly);
    };
    if (child() == nullptr) {
        new CaseInventory(document);
    }
    return *child();
}
// NOLINTEND(clang-analyzer-cplusplus.NewDeleteLeaks)

CaseInventory::CaseInventory(Document& document)
    : QObject(&document)
    , document_(document)
{
}

void CaseInventory::request()
{
    if (!document_.hasGlance()) {
        return;
    }
    if (generation_ != document_.generation() || checkedMap_ != Checks::of(document_).checkedMap()) {
        generation_ = document_.generation();
        checkedMap_ = Checks::of(document_).checkedMap();
        inventory_ = inventoryOfNames(document_.caseMap());
        readWith_.reset();
        reading_ = false;
        ++run_;
    }

    const Choices choices{document_.givenSettings().given, document_.givenSettings().topics, document_.now()};
    if (document_.hasSettings() && readWith_ != choices) {
        readWith_ = choices;
        // The depths are Names, Sizes and Ends. read() goes on from Sizes to Ends by itself.
        const bool waitsLong =
            inventory_->depth == core::InventoryDepth::Names && inventory_->replicas.size() > kReplicasReadAtOnce;
        read(waitsLong ? core::InventoryDepth::Sizes : core::InventoryDepth::Ends);
    }
}

void CaseInventory::read(core::InventoryDepth depth)
{
    // A partition that was opened alone has no case of the log dir around it yet.
    const auto work = [depth, known = document_.wholeCase(), glance = document_.sharedGlance(),
                       given = document_.given()](const core::RunContext& context) -> core::Result<SharedInventory> {
        // With an empty name, selectPartition() widens the input to all of its partitions.
        const core::CaseInput around{core::selectPartition(glance->opened, {})};
        ASSIGN_OR_RETURN(core::Inventory taken,
                         known != nullptr
                             ? core::takeInventory(*known, depth, context)
                             : core::takeInventory(core::openCase({{around}, *glance->evidence}, given, {}, context),
                                                   depth, context));
        return std::make_shared<const core::Inventory>(std::move(taken));
    };
    const auto done = [this, run = ++run_](const core::Result<SharedInventory>& result) {
        if (run != run_) {
            return;
        }
        reading_ = false;
        if (result) {
            inventory_ = result.value();
        } else {
            readWith_.reset(); // it was stopped, and the next request starts it again
        }
        if (result && inventory_->depth != core::InventoryDepth::Ends) {
            read(core::InventoryDepth::Ends);
        }
        emit changed();
    };
    reading_ = true;
    Jobs::of(document_).run<SharedInventory>(this, {QStringLiteral("inventory"), JobSlot::Lasting}, {}, work, done);
}

core::ReplicaFilter replicasIn(const CaseMap& map, const Scope& scope)
{
    return [&map, &scope](const core::ReplicaInventory& replica) {
        const bool onBroker =
            !scope.broker || std::ranges::count(map.brokers.at(*scope.broker).logDirs, replica.logDir) > 0;
        return onBroker && (scope.topic.empty() || scope.topic == replica.topic);
    };
}

} // namespace ui
