#pragma once
// Findings as a tree of two levels: groups, and findings in them. It follows the document: a rescan changes rows, it
// does not make the list anew, so that selection, folds and scroll position stay.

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

namespace ui {

enum class GroupBy : quint8 { Incident, Severity, File };

struct FindingFilter {
    QString text;                        // in sentence, place, file or rule id
    std::optional<HarmGroup> group = {}; // this severity alone
    bool normal = true;                  // those that are normal, too
    friend bool operator==(const FindingFilter&, const FindingFilter&) = default;
};

class FindingModel : public QAbstractItemModel {
    Q_OBJECT
public:
    enum Role {
        kIsGroup = Qt::UserRole + 1,
        kLook,       // int of Look
        kSecondLine, // QString
        kFix,        // QString: of a group with several findings
        kChip,       // QString
        kChipLook,   // int of Look
        kCount       // of a group: findings in it
    };

    using Shared = std::shared_ptr<const core::Finding>;
    using QAbstractItemModel::QAbstractItemModel;
    ~FindingModel() override;

    /// Worst first, as Document::findings(), with their incidents.
    void setFindings(std::span<const core::Finding> findings, std::vector<core::Incident> incidents = {});
    /// The same without copying and comparing them, for tens of thousands.
    void shareFindings(std::vector<Shared> findings, std::vector<core::Incident> incidents);
    /// Rows name their partition, for a list that covers several.
    void showPartitions() { showsPartitions_ = true; }
    void setFilter(const FindingFilter& filter);
    const FindingFilter& filter() const { return filter_; }
    void setGroupBy(GroupBy by);
    GroupBy groupBy() const { return by_; }
    void retranslate();

    /// Findings that the filter lets through, and all.
    int shownCount() const;
    /// Those that the filter lets through, worst first.
    std::vector<core::Finding> shownFindings() const;
    int allCount() const { return static_cast<int>(all_.size()); }

    /// The cause of its incident, and the finding whose fix comes first there. Null for a normal state.
    struct Explanation {
        std::shared_ptr<const core::Finding> cause = {};
        std::shared_ptr<const core::Finding> fix = {};
        friend bool operator==(const Explanation&, const Explanation&) = default;
    };
    Explanation explanation(const QModelIndex& index) const;
    /// The same incident in many files. The group starts folded and stands for its first finding.
    bool isRepeated(const QModelIndex& group) const;
    /// Null for a group, unless it is repeated.
    std::shared_ptr<const core::Finding> finding(const QModelIndex& index) const;
    /// Which of its places a finding stands at.
    std::size_t place(const QModelIndex& index) const;
    void setPlace(const QModelIndex& index, std::size_t place);
    QModelIndex find(const std::string& id, const std::string& dir, const std::string& file) const;
    /// The first finding that somebody has to see to, else the first one.
    QModelIndex firstProblem() const;
    /// The next finding above information, in the order of the list; it goes round.
    QModelIndex nextProblem(const QModelIndex& from, int step) const;
    bool isNormal(const QModelIndex& group) const;

    QModelIndex index(int row, int column, const QModelIndex& parent = {}) const override;
    QModelIndex parent(const QModelIndex& child) const override;
    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    struct Row {
        std::shared_ptr<const core::Finding> finding;
        std::size_t place = 0;
    };
    struct Group {
        std::string key; // of a file; empty when grouped by severity
        HarmGroup harm = HarmGroup::Info;
        quint64 number = 0; // never used twice: tells an index which group it means
        std::vector<Row> rows;
        std::size_t incidents = 0; // 0: grouped by severity or file
    };
    struct Target { // what a group is to hold
        std::string key;
        HarmGroup harm = HarmGroup::Info;
        std::vector<Shared> findings;
        std::size_t incidents = 0;
    };

    std::vector<Target> targets() const;
    std::vector<Target> incidentTargets() const;
    const core::Incident* incidentOf(const core::Finding* finding) const;
    void apply();
    void applyRows(int group, const std::vector<Shared>& wanted);
    bool passes(const core::Finding& finding) const;
    const Group* groupOf(const QModelIndex& index) const;
    int rowOfGroup(quint64 number) const;
    const Row* rowAt(const QModelIndex& index) const;
    QVariant groupData(const Group& group, int role) const;
    QString contentsOf(const Group& group) const;

    std::vector<Shared> all_;
    std::vector<core::Incident> incidents_; // refer to all_
    std::unordered_map<const core::Finding*, std::size_t> incidentNumbers_;
    std::vector<Group> groups_;
    FindingFilter filter_;
    bool showsPartitions_ = false;
    GroupBy by_ = GroupBy::Severity;
    quint64 nextNumber_ = 1;
};

} // namespace ui
