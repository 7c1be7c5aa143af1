#pragma once
// The one repair that needs no plan on the screen, because it loses nothing and is undone as quickly.

#include <QObject>

#include <set>

#include "core/change/executor.h"
#include "ui/document/view.h"

namespace ui {

/// What a button can rebuild at once.
struct RebuildOffer {
    std::set<std::string> ids = {}; // of the findings
    std::size_t files = 0;
};

class QuickRebuild : public QObject {
    Q_OBJECT
public:
    /// While `page` is visible, the Undo action takes the rebuild back without asking.
    QuickRebuild(const ViewContext& context, QWidget* page);

    /// For the files of the lab, which are not on disk: start() then only calls this.
    void redirect(std::function<void()> rebuild) { redirected_ = std::move(rebuild); }
    /// Whether rebuilding indexes alone is expected to fix the finding, and the files can be changed now.
    bool allows(const core::Finding& finding) const;
    /// The problems of index files that need no plan.
    RebuildOffer offerForIndexes() const;
    /// Empty unless a rebuild ends every problem of the open partition.
    RebuildOffer offerForAll() const;
    /// Rebuilds the files of all findings with these ids. It opens the plan instead if the broker could then reach
    /// them only through their group.
    void start(std::set<std::string> ids);
    bool canUndo() const { return rebuilt_.has_value(); }
    void undo();
    /// How the last rebuild or undo of this partition ended; may be empty.
    QString outcome() const { return outcome_ ? outcome_() : QString(); }
    bool hasFailed() const { return failed_; }

signals:
    void changed();

private:
    RebuildOffer offerAmong(std::set<std::string> ids) const;
    /// Stores the state and announces it.
    void tell(std::optional<core::ChangeRecord> rebuilt, const std::function<QString()>& outcome, bool failed);
    void forget() { tell({}, {}, /*failed=*/false); }

    ViewContext context_;
    std::function<void()> redirected_;
    std::optional<core::ChangeRecord> rebuilt_; // while it is the last change
    std::string path_;                          // of the partition that it is about
    std::function<QString()> outcome_;          // words it in the language of now
    bool failed_ = false;
};

} // namespace ui
