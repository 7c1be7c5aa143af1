// Which rows the model holds. What they show is in record_cells.cpp.

#include "ui/log/record_list_model.h"

#include <algorithm>
#include <map>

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
    , list_(ScopeRecords::of(document).list())
{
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
            beginResetModel();
            rows_.assign(found.rows.begin(), found.rows.end());
            front_ = found.front;
            back_ = found.back;
            endResetModel();
            emit arrived(found.anchor);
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
        [this, first](const Stretch& found) {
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
        [this](const Stretch& found) {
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
        return row.place.isInBatchOf(place) &&
               (place.index == core::ListPlace::kWholeBatch || place.index == row.place.index);
    });
    return found == rows_.end() ? -1 : static_cast<int>(found - rows_.begin());
}

bool RecordListModel::covers(const core::ListPlace& place) const
{
    return positioned_ && (front_.last || front_.place <= place) && ((back_.last && !stale_) || place < back_.place);
}

bool RecordListModel::continues(int row, int direction) const
{
    const int other = row + direction;
    return other >= 0 && other < rowCount() && at(other).place.isInBatchOf(at(row).place);
}

} // namespace ui
