#pragma once
// What became of each offset of the open replica: at first by the ends of its files, then by the check and its list of
// affected records. The timeline, the record list and the navigator read it, and judge nothing again.

#include <QObject>

#include <memory>
#include <span>
#include <vector>

#include "core/diagnosis/offsets/account_text.h"

namespace core {
struct Assessment;
} // namespace core

namespace ui {

class Document;

/// What became of some offsets. Those with the same fate form one part of the offset summary.
struct Fate {
    core::OffsetState state = core::OffsetState::Missing;
    core::AccountRange::Unless unless = core::AccountRange::Unless::Nothing;

    /// Nothing explains it, not even a fact that is still unknown.
    bool isLoss() const { return *this == Fate{}; }
    friend bool operator==(const Fate&, const Fate&) = default;
};

/// Offsets for which the segments have no bytes. The gaps that compaction leaves are too many to be among them.
struct AbsentRange {
    std::int64_t from = 0;
    std::int64_t to = 0; // exclusive
    Fate fate = {};
    friend bool operator==(const AbsentRange&, const AbsentRange&) = default;
};

/// In order. Deleted records from `firstBase` on are still in their segment, so they are left out.
std::vector<AbsentRange> absentRanges(const core::Account& account, std::int64_t firstBase);
/// Null if none has the offset.
const AbsentRange* absentAt(std::span<const AbsentRange> ranges, std::int64_t offset);
/// For words such as "1,566 missing".
core::SumPart sumPartOf(const core::Account& account, const AbsentRange& range);

/// Where the first range with this fate after `offset` begins. The first one follows the last.
std::optional<std::int64_t> nextRangeOf(const core::Account& account, const Fate& fate, std::int64_t offset);

class ShownAccount : public QObject {
    Q_OBJECT
public:
    /// Call it before connecting to the document, so that this hears of another partition first.
    static ShownAccount& of(Document& document);

    /// Null until it is known, above the partitions, and for a single file.
    const std::shared_ptr<const core::Account>& account() const { return account_; }
    const std::vector<AbsentRange>& absent() const { return absent_; }

signals:
    void changed();
    void absentChanged();

private:
    explicit ShownAccount(Document& document);
    void glance();
    void takeChecked();
    void listChecked();
    void grow();
    void set(std::shared_ptr<const core::Account> account);

    Document& document_;
    std::shared_ptr<const core::Account> account_;
    std::shared_ptr<const core::Assessment> checked_; // the assessment that account_ is from
    std::vector<AbsentRange> absent_;
    bool glancing_ = false;
};

} // namespace ui
