// Which rows the model holds. What they show is in record_cells.cpp.

#include "ui/log/record_list_model.h"

#include <algorithm>
#include <map>

#include "ui/document/names.h"
#include "ui/document/scope_records.h"

namespace ui {

namespace {

constexpr std::size_t kPageRows = 400;
constexpr int kRowsAhead = 200;
constexpr std::uint64_t kBytesPerRead = std::uint64_t{32} << 20;
constexpr std::size_t kSortedBytes = 100; // of a key or value

using SortKey = std::pair<std::int64_t, std::string>;

SortKey sortKeyOf(const core::ListEntry& entry, int column)
{
    const core::BatchHeader& batch = entry.batch.header;
    const core::Record none;
    const core::Record& record = entry.record != nullptr ? *entry.record : none;
    const bool own = entry.kind == ListRow::Kind::Record;
    const auto ofBytes = [](const std::optional<core::Bytes>& bytes) {
        return bytes ? SortKey(1, core::textOf(*bytes).substr(0, kSortedBytes)) : SortKey();
    };
    using Model = RecordListModel;
    const std::initializer_list<std::pair<int, std::int64_t>> numbers = {
        {Model::LogOffset, (own ? record.offset : batch.baseOffset).value},
        {Model::Time, (own ? record.timestamp : batch.maxTimestamp).value},
        {Model::Transaction, static_cast<std::int64_t>(entry.batch.transaction)},
        {Model::Producer, batch.producerId},
        {Model::Batch, static_cast<std::int64_t>(batch.size)},
        {Model::Headers, record.headersCount},
        {Model::ValueSize, record.value ? std::ssize(*record.value) : -1},
        {Model::Position, batch.pos.value},
        {Model::Codec, static_cast<std::int64_t>(batch.codec())},
        {Model::Sequence, own ? record.sequence : batch.baseSequence},
        {Model::Epoch, batch.partitionLeaderEpoch},
        {Model::Magic, batch.magic},
        {Model::DeleteHorizon, batch.hasDeleteHorizon() ? batch.baseTimestamp.value : -1},
        {Model::Crc, batch.crc}};
    for (const auto& [which, number] : numbers) {
        if (which == column) {
            return {number, {}};
        }
    }
    return column == Model::Key ? ofBytes(record.key) : column == Model::Value ? ofBytes(record.value) : SortKey();
}

/// The offset at the end of the list, if the edge is there.
std::optional<std::int64_t> beyond(const core::ListEdge& edge, std::int64_t offset)
{
    return edge.last ? std::optional(offset) : std::nullopt;
}

} // namespace

/// Works in a job. A read fails only when it is stopped, and then the result is not used.
class RecordListModel::Reader {
public:
    const core::RecordList& list;
    const Listing& listing;
    const core::RunContext& context;
    Stretch found = {};
    std::optional<core::ListPlace> searched = {}; // the last corrupt batch
    std::optional<core::BitFlip> flip = {};

    void between(const core::ListPlace& from, const core::ListPlace& to) { read(from, to, kMaxRows, UINT64_MAX); }

    void before(const core::ListPlace& to, std::size_t rows, std::uint64_t bytes)
    {
        if (const auto edge = list.findBack(listing.query, to, rows, context, bytes)) {
            found.front = edge.value();
            between(found.front.place, to);
        }
    }

    void after(const core::ListPlace& from) { read(from, list.end(), kPageRows, kBytesPerRead); }

    void sorted()
    {
        const bool descending = listing.descending;
        const auto precedes = [descending](const auto& a, const auto& b) { return descending ? b < a : a < b; };
        std::map<std::pair<SortKey, core::ListPlace>, ListRow, decltype(precedes)> first(precedes);
        std::ignore = list.read(listing.query, {}, list.end(), context, [&](const core::ListEntry& entry) {
            const std::pair key(sortKeyOf(entry, listing.sortColumn), entry.place);
            if (first.size() < kMaxRows || precedes(key, first.rbegin()->first)) {
                first.emplace(key, rowOf(entry));
            }
            if (first.size() > kMaxRows) {
                first.erase(std::prev(first.end()));
            }
            return true;
        });
        found = {{{}, true}, {list.end(), true}};
        for (auto& [key, row] : first) {
            found.rows.push_back(std::move(row));
        }
    }

private:
    ListRow rowOf(const core::ListEntry& entry)
    {
        const core::BatchHeader& header = entry.batch.header;
        const bool corrupt = entry.kind == ListRow::Kind::Record && !entry.batch.crcValid;
        if (corrupt && !(searched && searched->isInBatchOf(entry.place))) {
            searched = entry.place;
            flip = core::findBitFlip(
                {header, core::computeBatchCrc(entry.log.subspan(entry.place.pos, header.size), header.magic)});
        }
        return listRow(list, entry, listing.form, corrupt ? flip : std::nullopt);
    }

    void read(const core::ListPlace& from, const core::ListPlace& to, std::size_t rows, std::uint64_t bytes)
    {
        const auto take = [&](const core::ListEntry& entry) {
            found.rows.push_back(rowOf(entry));
            return --rows > 0;
        };
        if (const auto edge = list.read(listing.query, from, to, context, take, bytes)) {
            found.back = {rows > 0 && to != list.end() ? to : edge.value().place, edge.value().last};
        }
    }
};

RecordListModel::RecordListModel(Document& document, QObject* parent)
    : TableModel(parent)
    , document_(document)
    , account_(ShownAccount::of(document))
    , list_(ScopeRecords::of(document).list())
{
    connect(&document, &Document::findingsChanged, this, &RecordListModel::takeWrongHeaders);
    connect(&document, &Document::glanceReady, this, &RecordListModel::takeWrongHeaders);
    takeWrongHeaders();
}

void RecordListModel::reset(Listing listing)
{
    beginResetModel();
    list_ = ScopeRecords::of(document_).list();
    listing_ = std::move(listing);
    rows_.clear();
    front_ = back_ = {};
    target_ = nullptr;
    stale_.reset();
    positioned_ = reading_ = stopped_ = false;
    endResetModel();
}

void RecordListModel::run(const QString& title, const std::function<void(Reader&)>& work,
                          const std::function<void(const Stretch&)>& use)
{
    reading_ = true;
    list_ = ScopeRecords::of(document_).list();
    document_.run<Stretch>(
        this, QStringLiteral("rows"), title,
        [list = list_, listing = listing_, work](const core::RunContext& context) -> core::Result<Stretch> {
            Reader reader{*list, listing, context};
            work(reader);
            return context.stopRequested() ? core::Result<Stretch>(core::Error{core::Errc::Cancelled, {}})
                                           : std::move(reader.found);
        },
        [this, use](const core::Result<Stretch>& result) {
            if (!std::exchange(reading_, false)) {
                return;
            }
            target_ = nullptr;
            stale_.reset();
            if (result) {
                use(result.value());
            } else {
                stopped_ = true;
            }
            emit readFinished();
        });
}

/// Where the row begins, or from where on an absent range can follow it. Nothing if its segment cannot have the offset.
std::optional<std::int64_t> RecordListModel::offsetOf(const ListRow& row, bool after) const
{
    if (row.absent) {
        return after ? row.absent->to : row.absent->from;
    }
    const core::PartitionDir* const partition = document_.partition();
    const core::Segment* const segment = partition != nullptr ? partition->segment(row.place.segment) : nullptr;
    if (segment == nullptr) {
        return std::nullopt;
    }
    const core::Offset offset = row.selection.offset.value_or(segment->base);
    const bool fits = offset >= segment->base && offset <= segment->nextBase.value_or(offset);
    return fits ? std::optional(offset.value) : std::nullopt;
}

std::vector<ListRow> RecordListModel::withAbsent(const Stretch& found, std::optional<std::int64_t> from,
                                                 std::optional<std::int64_t> to) const
{
    const std::vector<AbsentRange>& absent = account_.absent();
    if (absent.empty() || document_.partition() == nullptr || !listing_.query.filter.empty() ||
        listing_.sortColumn >= 0) {
        return found.rows;
    }
    std::vector<ListRow> all;
    const auto addUpTo = [&](std::optional<std::int64_t> end, const core::ListPlace& place, double share) {
        for (auto range = from ? std::ranges::lower_bound(absent, *from, {}, &AbsentRange::from) : absent.end();
             range != absent.end() && range->to <= end; ++range) {
            all.push_back(
                {.kind = ListRow::Kind::Unreadable,
                 .place = place,
                 .share = share,
                 .selection = {.dir = decodedName(document_.partition()->dir), .offset = core::Offset{range->from}},
                 .lastOffset = core::Offset{range->to - 1},
                 .problem = countPhrase(*account_.account(), *range),
                 .absent = *range});
        }
    };
    for (const ListRow& row : found.rows) {
        if (const std::optional<std::int64_t> offset = offsetOf(row, false)) {
            addUpTo(offset, row.place, row.share);
            from = std::max(from, offset);
        }
        all.push_back(row);
    }
    // A read_committed consumer may stop long before the end.
    const bool stops = !all.empty() && all.back().kind == ListRow::Kind::ConsumerStop;
    addUpTo(stops ? std::nullopt : to, found.back.place, all.empty() ? 1 : all.back().share);
    return all;
}

void RecordListModel::seek(const core::ListPlace& place)
{
    seek([place](const core::RecordList&, const core::RunContext&) { return place; });
}

void RecordListModel::seek(const Target& target)
{
    positioned_ = true;
    stopped_ = false;
    target_ = target;
    const bool sorted = listing_.sortColumn >= 0;
    run(
        sorted ? tr("Sorting records") : QString(),
        [target, sorted](Reader& reader) {
            if (sorted) {
                reader.sorted();
                return;
            }
            const core::ListPlace place = target(reader.list, reader.context);
            reader.before(place, kRowsAhead / 2, kBytesPerRead / 32);
            reader.found.anchor = static_cast<int>(reader.found.rows.size());
            reader.after(place);
        },
        [this](const Stretch& found) {
            const std::vector<ListRow> all = withAbsent(found, beyond(found.front, 0), beyond(found.back, INT64_MAX));
            int anchor = 0;
            for (int passed = 0; passed < found.anchor; ++anchor) {
                passed += all[static_cast<std::size_t>(anchor)].absent ? 0 : 1;
            }
            beginResetModel();
            rows_.assign(all.begin(), all.end());
            front_ = found.front;
            back_ = found.back;
            endResetModel();
            emit arrived(anchor);
        });
}

void RecordListModel::keepAround(int first, int last)
{
    if (reading_ || stopped_ || !positioned_) {
        return;
    }
    if (rows_.size() > kMaxRows && first > rowCount() - last) {
        const std::size_t excess = rows_.size() - kMaxRows;
        front_ = {rows_[excess].place};
        drop(0, excess);
        emit shifted(-static_cast<int>(excess));
    } else if (rows_.size() > kMaxRows) {
        back_ = {rows_[kMaxRows].place};
        drop(kMaxRows, rows_.size());
    } else if (!back_.last && rowCount() - last < kRowsAhead) {
        readForward(rows_.size(), back_.place);
    } else if (!front_.last && first < kRowsAhead) {
        readBackward();
    }
}

void RecordListModel::readAgain(std::size_t first)
{
    first = std::min(first, stale_.value_or(first));
    if (target_ != nullptr) {
        seek(Target(target_));
    } else if (positioned_ && listing_.sortColumn >= 0) {
        seek(core::ListPlace());
    } else if (positioned_) {
        stale_ = first;
        readForward(first, first == 0 ? front_.place : first < rows_.size() ? rows_[first].place : back_.place);
    }
}

void RecordListModel::extend()
{
    // An open transaction may have ended, and an incomplete batch may be whole now.
    auto first =
        std::ranges::find(rows_, core::TxnOutcome::Open, [](const ListRow& row) { return row.batch.transaction; });
    if (first == rows_.end() && !rows_.empty() && (!rows_.back().problem.empty() || back_.place == list_->end())) {
        --first;
    }
    if (first != rows_.end() || back_.last || reading_) {
        readAgain(static_cast<std::size_t>(first - rows_.begin()));
    }
}

/// The rows that are there from `first` on are overwritten, so that the view keeps its position and its selection.
void RecordListModel::readForward(std::size_t first, const core::ListPlace& from)
{
    run(
        {},
        [from, known = back_.place](Reader& reader) {
            if (from < known) {
                reader.between(from, known);
            }
            reader.after(from < known ? core::ListPlace(reader.found.back.place) : from);
        },
        [this, first](Stretch found) {
            found.rows = withAbsent(found, first > 0 ? offsetOf(rows_[first - 1], true) : beyond(front_, 0),
                                    beyond(found.back, INT64_MAX));
            back_ = found.back;
            drop(std::min(first + found.rows.size(), rows_.size()), rows_.size());
            const auto added = found.rows.begin() + static_cast<std::ptrdiff_t>(rows_.size() - first);
            std::copy(found.rows.begin(), added, rows_.begin() + static_cast<std::ptrdiff_t>(first));
            if (added != found.rows.end()) {
                beginInsertRows({}, rowCount(), static_cast<int>(first + found.rows.size()) - 1);
                rows_.insert(rows_.end(), added, found.rows.end());
                endInsertRows();
            }
            if (added != found.rows.begin()) {
                emit dataChanged(index(static_cast<int>(first), 0), index(rowCount() - 1, ColumnCount - 1));
            }
        });
}

void RecordListModel::readBackward()
{
    run(
        {}, [to = front_.place](Reader& reader) { reader.before(to, kPageRows, kBytesPerRead); },
        [this](Stretch found) {
            found.back = front_;
            found.rows = withAbsent(found, beyond(found.front, 0),
                                    rows_.empty() ? beyond(back_, INT64_MAX) : offsetOf(rows_.front(), false));
            front_ = found.front;
            if (const auto count = static_cast<int>(found.rows.size()); count > 0) {
                beginInsertRows({}, 0, count - 1);
                rows_.insert(rows_.begin(), found.rows.begin(), found.rows.end());
                endInsertRows();
                emit shifted(count);
            }
        });
}

void RecordListModel::drop(std::size_t first, std::size_t end)
{
    if (first < end) {
        emit aboutToDrop(static_cast<int>(first), static_cast<int>(end) - 1);
        beginRemoveRows({}, static_cast<int>(first), static_cast<int>(end) - 1);
        rows_.erase(rows_.begin() + static_cast<std::ptrdiff_t>(first),
                    rows_.begin() + static_cast<std::ptrdiff_t>(end));
        endRemoveRows();
    }
}

int RecordListModel::rowOf(const core::ListPlace& place) const
{
    const auto found = std::ranges::find_if(rows_, [&place](const ListRow& row) {
        return !row.absent && row.place.isInBatchOf(place) &&
               (place.index == core::ListPlace::kWholeBatch || place.index == row.place.index);
    });
    return found == rows_.end() ? -1 : static_cast<int>(found - rows_.begin());
}

int RecordListModel::askAbout(core::Offset offset)
{
    asked_ = offset;
    const auto found = std::ranges::find_if(rows_, [offset](const ListRow& row) {
        return row.absent && row.absent->from <= offset.value && offset.value < row.absent->to;
    });
    if (found == rows_.end()) {
        return -1;
    }
    const auto row = static_cast<int>(found - rows_.begin());
    emit dataChanged(index(row, Value), index(row, Value));
    return row;
}

bool RecordListModel::covers(const core::ListPlace& place) const
{
    return positioned_ && (front_.last || front_.place <= place) && ((back_.last && !stale_) || place < back_.place);
}

bool RecordListModel::continues(int row, int direction) const
{
    const int other = row + direction;
    return other >= 0 && other < rowCount() && !at(row).absent && !at(other).absent &&
           at(other).place.isInBatchOf(at(row).place);
}

} // namespace ui
