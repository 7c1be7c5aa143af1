// The sheet of a partition of __consumer_offsets or of the share group state topic, as of an offset.
//
// readGroups() computes the groups and their offsets. While it reads, its callbacks collect what the final state does
// not show: the members of each group, the history of each committed offset, and the commits that moved an offset back.

#include <algorithm>
#include <map>

#include "core/report/analyses/group_sheet.h"
#include "core/report/analyses/state_sheet.h"
#include "core/storage/internal_topics/internal_record.h"

namespace core {

namespace {

/// The commits of one group for one partition, thinned out so that the extremes remain. Each point stands for `stride_`
/// commits. When there are too many points, neighbours are merged and the stride doubles.
class CommitHistory {
public:
    void add(const GroupOffset& at)
    {
        // The time of a point never goes back, even if that of the commits does.
        const MinMax point{std::max(at.time.value, points.empty() ? 0 : points.back().x), at.offset.value,
                           at.offset.value};
        if (commits_++ % stride_ != 0) {
            points.back() = merged(points.back(), point);
            return;
        }
        if (points.size() == kMaxPoints) {
            for (std::size_t i = 0; i < kMaxPoints / 2; ++i) {
                points[i] = merged(points[2 * i], points[2 * i + 1]);
            }
            points.resize(kMaxPoints / 2);
            stride_ *= 2;
        }
        points.push_back(point);
    }

    std::vector<MinMax> points;

private:
    static constexpr std::size_t kMaxPoints = 64;
    static MinMax merged(const MinMax& a, const MinMax& b)
    {
        return {b.x, std::min(a.min, b.min), std::max(a.max, b.max)};
    }

    std::uint64_t commits_ = 0;
    std::uint64_t stride_ = 1;
};

class GroupState {
public:
    explicit GroupState(StateReplay& replay)
        : replay_(replay)
        , replicas_({replay.query.partition->directory}, replay.query.cluster)
    {
    }

    void build()
    {
        GroupQuery query;
        // `next` is the record after `until`. Without one, the replay is at the end of the log. It then gets no limit,
        // because groupRows() gives the log end and the lag only for the present.
        if (replay_.sheet.replay->next) {
            query.untilOffset = replay_.until;
        }
        query.onRecord = [this](const Record& record, const InternalRecord& decoded) { takeRecord(record, decoded); };
        query.onCommit = [this](const GroupOffset& at) { takeCommit(at); };
        const GroupTable table = readGroups(*replay_.query.partition, replicas_, query, replay_.context);
        // Only this one partition was read, so it is the only source.
        const auto& [source, read] = *table.sources.begin();
        const bool shares = replayedTopicOf(*replay_.query.partition) == InternalTopic::ShareStates;

        SheetTable offsets = offsetList(shares);
        for (const GroupRow& item : groupRows(table, replicas_, {source}, query, replay_.sheet.replay->time)) {
            if (item.at != nullptr) {
                totals_[item.group].add(item);
                offsets.add(replayedRow(item, shares));
            }
        }
        replay_.sheet.detailTables.push_back(std::move(offsets));
        if (!shares) {
            addMembers();
        }

        addGroups(table);
        if (!read.intact) {
            replay_.sheet.markIncomplete();
        }
    }

private:
    /// A commit of a lower offset than the one before.
    struct Rewind {
        Offset writtenAt;
        TimestampMs time;
        Offset from;
        Offset to;
    };

    void takeCommit(const GroupOffset& at)
    {
        if (at.offset.value < 0) {
            return;
        }

        // readGroups() keeps each GroupOffset at its address in the resulting table, so the address serves as a key.
        if (histories_.size() < SheetTable::kMaxRows || histories_.contains(&at)) {
            histories_[&at].add(at);
        }
        if (at.offset < at.previous && rewinds_.size() < SheetTable::kMaxRows) {
            rewinds_.insert({&at, {at.writtenAt, at.time, at.previous, at.offset}});
        }
    }

    void takeRecord(const Record& record, const InternalRecord& decoded)
    {
        replay_.reportProgress(record.offset);
        const std::string_view kind = decoded.kind->name;
        // The first field of the key is the group's ID.
        const std::string group(decoded.key->root.of.front().text());
        const PayloadValue* const value = decoded.value ? &decoded.value->root : nullptr;

        // The newer group protocols write a record for each member. A tombstone removes that member.
        if (kind.ends_with("GroupMemberMetadata")) {
            setMember(group, decoded.key->root.at("memberId"), value, record.offset);
        } else if (kind.ends_with("GroupMetadata")) {
            replay_.addEvent(record.offset, record.timestamp, cell::record(decoded), group);
        }

        // The record of a classic group lists all its members, and so replaces those known so far.
        if (kind == "GroupMetadata") {
            // `group + '\0'` is the first name that sorts after `group`, so the range has exactly its members.
            members_.erase(members_.lower_bound({group, ""}), members_.lower_bound({group + '\0', ""}));
            for (std::size_t i = 0; value != nullptr && i < value->at("members").of.size(); ++i) {
                const PayloadValue& member = value->at("members").of[i];
                setMember(group, member.at("memberId"), &member, record.offset);
            }
        }
    }

    /// A null `member` removes the member with this id.
    void setMember(const std::string& group, const PayloadValue& id, const PayloadValue* member, Offset writtenAt)
    {
        const TextArg name = cell::text(id.text());
        members_.erase({group, name.text});
        const auto field = [member](const char* classic, const char* modern) {
            const PayloadValue* const found = member->find(member->find(classic) != nullptr ? classic : modern);
            return found != nullptr ? SheetCell(cell::text(found->text())) : SheetCell();
        };
        if (member != nullptr && members_.size() <= SheetTable::kMaxRows) {
            members_[{group, name.text}] =
                replay_.row({field("clientId", "ClientId"), field("clientHost", "ClientHost"), name}, writtenAt, group);
        }
    }

    SheetRow replayedRow(const GroupRow& item, bool shares)
    {
        const GroupOffset& at = *item.at;
        SheetRow row = offsetRow(item, shares);
        if (!shares) {
            row.history = std::move(histories_[&at].points);
        }
        if (at.writtenAt.value >= 0) {
            row.place = SheetPlace{at.writtenAt};
            row.marked = at.writtenAt == replay_.until;
            row.details.insert(row.details.begin(), sentence(TR("Set by the record at offset %1."), {at.writtenAt}));
        }
        return row;
    }

    void addMembers()
    {
        SheetTable table{"members", TR("Members"), {TR("Client ID"), TR("Host"), TR("Member ID")}};
        for (auto& [key, row] : members_) {
            table.add(std::move(row));
        }
        replay_.sheet.detailTables.push_back(std::move(table));
    }

    void addRewinds(const Group& group)
    {
        for (const auto& [key, at] : group.offsets) {
            for (auto [each, end] = rewinds_.equal_range(&at); each != end; ++each) {
                const Rewind& rewind = each->second;
                const Text what = sentence(TR("Group %1 moved back from offset %2 to %3 on %4."),
                                           {cell::text(group.id), rewind.from, rewind.to, arg::name(key.shown())});
                replay_.addEvent(rewind.writtenAt, rewind.time, what, group.id);
                if (rewind.writtenAt == replay_.until) {
                    replay_.sheet.answer = {what};
                }
            }
        }
    }

    void addGroups(const GroupTable& groups)
    {
        SheetTable table = groupList();
        replay_.sheet.answer = {cell::counted({TR_N("As of offset %1, this partition has records for %n groups."),
                                               "As of offset %1, this partition has records for %n group."},
                                              groups.groups.size(), {cell::offset(replay_.until)})};
        for (const Group& group : groups.groups) {
            table.add(replay_.row(groupCells(group, totals_[&group]), group.writtenAt, group.id));
            addRewinds(group);
        }
        // The rewinds were added after the other events.
        std::ranges::stable_sort(replay_.events.rows, {}, [](const SheetRow& row) { return row.place->offset->value; });
        replay_.sheet.tables.push_back(std::move(table));
    }

    StateReplay& replay_;
    const LocalReplicas replicas_;
    std::map<const GroupOffset*, CommitHistory> histories_;
    std::multimap<const GroupOffset*, Rewind> rewinds_;
    std::map<std::pair<std::string, std::string>, SheetRow> members_; // by group and member id
    std::map<const Group*, GroupTotals> totals_;
};

} // namespace

void addGroupState(StateReplay& replay)
{
    GroupState(replay).build();
}

} // namespace core
