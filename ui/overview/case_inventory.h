#pragma once
// The inventory of a document's whole case, which the Overview and the breadcrumb share. It has the names at once.
// Sizes, and then ages and codecs, follow from worker threads.

#include <QObject>

#include "core/diagnosis/inventory/topic_totals.h"
#include "ui/document/scope.h"

namespace ui {

class Document;

using SharedInventory = std::shared_ptr<const core::Inventory>;

class CaseInventory : public QObject {
    Q_OBJECT
public:
    /// Makes it on first use.
    static CaseInventory& of(Document& document);

    /// Takes the inventory again if the files or the given settings have changed. Never emits changed() itself.
    void request();
    /// Never null.
    const SharedInventory& inventory() const { return inventory_; }
    bool isReading() const { return reading_; }

signals:
    void changed();

private:
    /// What the user has stated that the inventory depends on.
    struct Choices {
        std::map<std::string, std::string> settings = {};
        std::shared_ptr<const core::TopicSettings> topics = {};
        std::optional<core::TimestampMs> now = {};
        friend bool operator==(const Choices&, const Choices&) = default;
    };

    explicit CaseInventory(Document& document);
    void read(core::InventoryDepth depth);

    Document& document_;
    SharedInventory inventory_ = std::make_shared<const core::Inventory>();
    std::optional<quint64> generation_;         // of the document when the names were listed
    std::shared_ptr<const CaseMap> checkedMap_; // and its map, which it replaces when it finds changed files
    std::optional<Choices> readWith_;           // nothing until reading has started
    quint64 run_ = 0;                           // tells the current job from an earlier one
    bool reading_ = false;
};

/// Takes the replicas of the scope's broker and topic. `map` and `scope` must outlive it.
core::ReplicaFilter replicasIn(const CaseMap& map, const Scope& scope);

} // namespace ui
