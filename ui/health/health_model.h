#pragma once
// Findings as a tree of two levels. A row at the top is a cause, with its effects and repeats below it, or a heading.

#include <QAbstractItemModel>

#include <memory>
#include <optional>
#include <span>
#include <string>
#include <unordered_map>
#include <vector>

#include "core/health/catalogue/finding.h"
#include "core/health/incident.h"
#include "ui/document/health_words.h"
#include "ui/health/problem_row.h"

namespace ui {

enum class GroupBy { Incident, Severity, File };

struct FindingFilter {
    QString text;                        // in sentence, place, file or rule id
    std::optional<HarmGroup> group = {}; // this severity alone
    bool normal = true;                  // those that are normal, too
    friend bool operator==(const FindingFilter&, const FindingFilter&) = default;
};

class FindingModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Role { kLook = Qt::UserRole, kKey }; // the look is an int

    using QAbstractItemModel::QAbstractItemModel;
    ~FindingModel() override;

    /// Worst first, as Document::findings(), with their incidents. Like the next two, it resets the model.
    void setFindings(std::span<const core::Finding> findings, std::vector<core::Incident> incidents = {});
    void setFilter(const FindingFilter& filter);
    const FindingFilter& filter() const { return filter_; }
    void setGroupBy(GroupBy by);
    /// It says which offsets a finding is about, and whether they can be recovered. May be null.
    void setAccount(std::shared_ptr<const core::Account> account, OtherCopies copies = OtherCopies::ReplicaOrBackup,
                    std::shared_ptr<const core::AffectedPartition> listed = {});

    /// Findings that the filter lets through, and all.
    int shownCount() const;
    /// Those that the filter lets through, worst first.
    std::vector<core::Finding> shownFindings() const;
    int allCount() const { return static_cast<int>(all_->size()); }

    bool hasProblem() const;

    /// The cause of its incident, and the finding whose fix comes first there. Null for a normal state.
    struct Explanation {
        std::shared_ptr<const core::Finding> cause = {};
        std::shared_ptr<const core::Finding> fix = {};
        friend bool operator==(const Explanation&, const Explanation&) = default;
    };
    Explanation explanation(const QModelIndex& index) const;
    ProblemRow cells(const QModelIndex& index) const;
    /// Null for a heading.
    std::shared_ptr<const core::Finding> finding(const QModelIndex& index) const;
    /// Which of its places a finding stands at.
    std::size_t place(const QModelIndex& index) const;
    bool setPlace(const QModelIndex& index, std::size_t place); // false: it has no such place
    QModelIndex find(const std::string& id, const std::string& dir, const std::string& file) const;
    /// The first finding that somebody has to see to, else the first one outside the notes.
    QModelIndex firstProblem() const;
    /// The next problem in the order of the list, without those that follow from another; it goes round.
    QModelIndex nextProblem(const QModelIndex& from, int step) const;
    /// The heading of the findings that need no attention.
    bool isNotes(const QModelIndex& group) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    struct Group {
        std::string key;
        HarmGroup harm = HarmGroup::Info;
        std::optional<std::size_t> lead = {}; // in all_; nothing: a heading
        std::vector<std::size_t> rows = {};   // in all_, without the lead
        std::size_t repeats = 1;              // incidents that it stands for
    };

    void regroup();
    void groupByIncident();
    void groupByHeading();
    bool passes(const core::Finding& finding) const;
    const Group* groupOf(const QModelIndex& index) const;
    std::optional<std::size_t> numberAt(const QModelIndex& index) const; // in all_
    std::shared_ptr<const core::Finding> shared(std::size_t number) const { return {all_, &all_->at(number)}; }
    QString headingOf(const Group& group) const;

    std::shared_ptr<const std::vector<core::Finding>> all_ = std::make_shared<std::vector<core::Finding>>();
    std::vector<core::Incident> incidents_;         // refer to all_
    std::vector<const core::Incident*> incidentOf_; // by finding; null for a normal state
    std::vector<std::size_t> places_;               // by finding
    std::vector<Group> groups_;
    std::shared_ptr<const core::Account> account_;
    std::shared_ptr<const core::AffectedPartition> listed_;
    OtherCopies copies_ = OtherCopies::ReplicaOrBackup;
    FindingFilter filter_;
    GroupBy by_ = GroupBy::Incident;
};

} // namespace ui
