// Which rows the model holds. What they show is in record_cells.cpp.
//
// The rows are a window [front_, back_) on a core::RecordList, or for a whole topic on its core::TimeOrder. One job at
// a time reads, for one of these reasons:
//  - seek() replaces the window with the rows around a place;
//  - keepAround() adds a page at the end that the view comes near, or drops the rows above kMaxRows at the far end;
//  - readAgain() and extend() overwrite the rows from some row on, when the decoding changes or the log grows.
// The list knows only what is on disk, so withAbsent() then inserts a row for each range of offsets without bytes.
// A sorted list is not a window: it is read completely, and its first kMaxRows rows are kept.

#include "ui/records/record_list_model.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <map>

#include "ui/document/checks.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/scope_records.h"
#include "ui/document/shown_topic.h"

namespace ui {

namespace {

// One read adds at most kRecordsPerPage rows, and ends earlier after kBytesPerRead. The next one starts when fewer than
// kRowsAhead rows are left beyond the view.
constexpr std::size_t kRecordsPerPage = 400;
constexpr int kRowsAhead = 200;
constexpr std::uint64_t kBytesPerRead = std::uint64_t{8} << 20; // few enough to show rare matches at once
constexpr std::size_t kSortedBytes = 100;                       // of a key or value
constexpr std::uint64_t kNewestRecords = 100'000;               // of a followed topic, which a filter searches again
constexpr std::size_t kMergedMatchesPerPage = 100;              // a merge goes on until its page is full

using RecordSortKey = std::pair<std::int64_t, std::string>; // the text decides between equal numbers

/// Numbers come before text, in their own order.
RecordSortKey sortKeyOfField(const core::ListEntry& entry, const core::RecordField& field)
{
    const auto content = entry.record != nullptr ? core::contentOfField(field, entry.partition->decoder.schemas(),
                                                                        *entry.record, kSortedBytes)
                                                 : std::nullopt;
    if (!content) {
        return {INT64_MIN, {}};
    }
    bool isNumber = false;
    const double number = QByteArray::fromStdString(*content).toDouble(&isNumber);
    if (!isNumber || !std::isfinite(number)) {
        return {INT64_MAX, *content};
    }
    // The bits of a double without its sign rise with it.
    const auto magnitude = std::bit_cast<std::int64_t>(std::abs(number));
    return {number < 0 ? -magnitude : magnitude, *content};
}

RecordSortKey sortKeyOf(const core::ListEntry& entry, int column)
{
    const core::BatchHeader& batch = entry.batch.header;
    const core::Record none;
    const core::Record& record = entry.record != nullptr ? *entry.record : none;
    const bool isRecord = entry.kind == ListRow::Kind::Record; // any other row sorts by its batch
    const auto ofNumber = [](std::int64_t number) { return RecordSortKey(number, std::string()); };
    const auto ofBytes = [](const std::optional<core::Bytes>& bytes) { // null comes before empty
        return bytes ? RecordSortKey(1, core::textOf(*bytes).substr(0, kSortedBytes)) : RecordSortKey();
    };

    using Model = RecordListModel;
    switch (column) {
    case Model::LogOffset:
        return ofNumber((isRecord ? record.offset : batch.baseOffset).value);
    case Model::Time:
        return ofNumber((isRecord ? record.timestamp : batch.maxTimestamp).value);
    case Model::Key:
        return ofBytes(record.key);
    case Model::Value:
        return ofBytes(record.value);
    case Model::Transaction:
        return ofNumber(static_cast<std::int64_t>(entry.batch.transaction));
    case Model::Producer:
        return ofNumber(batch.producerId);
    case Model::Batch:
        return ofNumber(static_cast<std::int64_t>(batch.size));
    case Model::Headers:
        return ofNumber(record.headersCount);
    case Model::ValueSize:
        return ofNumber(record.value ? std::ssize(*record.value) : -1);
    case Model::Position:
        return ofNumber(batch.pos.value);
    case Model::Codec:
        return ofNumber(static_cast<std::int64_t>(batch.codec()));
    case Model::Sequence:
        return ofNumber(isRecord ? record.sequence : batch.baseSequence);
    case Model::Epoch:
        return ofNumber(batch.partitionLeaderEpoch);
    case Model::Magic:
        return ofNumber(batch.magic);
    case Model::DeleteHorizon:
        return ofNumber(batch.hasDeleteHorizon() ? batch.baseTimestamp.value : -1);
    case Model::Crc:
        return ofNumber(batch.crc);
    default: // the place in the list decides, which is also the order of partitions and segments
        return {};
    }
}

/// Returns `offset` if the list ends at `edge`. Otherwise unread rows lie beyond it, and their offsets are unknown.
std::optional<std::int64_t> ifListEnds(const auto& edge, std::int64_t offset)
{
    return edge.last ? std::optional(offset) : std::nullopt;
}

/// The filter matches no record before this time. Nothing unless it asks for a time with a date.
std::optional<core::TimestampMs> earliestMatchOf(const core::BatchFilter& filter)
{
    constexpr std::int64_t kFarthestZoneMs = std::int64_t{14} * 3'600'000;
    const core::TimeCondition* const time = filter.onlyTime();
    if (time == nullptr || time->everyDay || time->from < kFarthestZoneMs) {
        return std::nullopt;
    }
    return core::TimestampMs{time->from - time->zoneOffsetMs.value_or(kFarthestZoneMs)};
}

} // namespace

/// Collects rows in `found`, in a job. A read fails only when it is stopped, and then the result is not used.
class RecordListModel::Reader {
public:
    const std::shared_ptr<const core::RecordList>& list;
    const core::TimeOrder* order; // null unless the list is merged
    const Listing& listing;
    const core::RunContext& context;
    const RowContent& content;
    ReadRows found = {};
    std::optional<core::ListPlace> searched = {}; // the last corrupt batch that was searched for a flipped bit
    std::optional<core::BitFlip> flip = {};       // what that search found

    core::TimePlace placeOf(const core::ListPlace& place) const
    {
        if (order == nullptr || place == core::ListPlace()) {
            return {.place = place};
        }
        return place == list->end() ? core::TimePlace::end() : orDefault(order->placeOf(place, context));
    }

    core::TimePlace placeAt(double share) const
    {
        return order != nullptr ? orDefault(order->placeAt(share, context)) : placeOf(list->placeAt(share, context));
    }

    void before(const core::TimePlace& to, std::size_t rows, std::uint64_t bytes)
    {
        if (order != nullptr) {
            rows = std::min(rows, mergedPage());
            const std::vector<core::TimePlace> places = orDefault(order->before(to, rows, context));
            found.front = {.place = places.empty() ? to : places.front(), .last = places.size() < rows};
            readMerged(*order, places);
        } else if (const auto edge = list->findBack(listing.query, to.place, rows, context, bytes)) {
            found.front = {.place = placeOf(edge.value().place), .last = edge.value().last};
            read(edge.value().place, to.place, kMaxRows, UINT64_MAX);
        }
    }

    /// One page from `from` on, after the `held` rows up to `known` that the model has.
    void after(const core::TimePlace& from, const core::TimePlace& known, std::size_t held)
    {
        if (order != nullptr) {
            const std::size_t rows = held + mergedPage();
            const std::vector<core::TimePlace> places = orDefault(order->after(from, rows, context));
            found.back = {.place = places.empty() ? from : places.back().next(), .last = places.size() < rows};
            readMerged(*order, places);
            return;
        }

        found.back = {.place = from};
        if (from < known) {
            read(from.place, known.place, kMaxRows, UINT64_MAX);
        }
        read(found.back.place.place, list->end(), kRecordsPerPage, kBytesPerRead);
    }

    /// Reads the whole list, and keeps the kMaxRows rows that sort first.
    void sorted()
    {
        const auto precedes = [this](const auto& a, const auto& b) { return listing.descending ? b < a : a < b; };
        std::map<std::pair<RecordSortKey, core::ListPlace>, ListRow, decltype(precedes)> first(precedes);
        std::ignore = list->read(listing.query, {}, list->end(), context, [&](const core::ListEntry& entry) {
            const std::pair key(sortKey(entry), entry.place);
            if (first.size() < kMaxRows || precedes(key, first.rbegin()->first)) {
                first.emplace(key, rowOf(entry));
            }
            if (first.size() > kMaxRows) {
                first.erase(std::prev(first.end()));
            }
            return true;
        });

        found = {.front = {.last = true}, .back = {.place = placeOf(list->end()), .last = true}};
        for (auto& [key, row] : first) {
            found.rows.push_back(std::move(row));
        }
    }

    /// The last matches among the newest records. Its time does not depend on the size of the logs, however rare the
    /// matches are.
    void newest()
    {
        const core::TimePlace start = orDefault(core::TimeOrder(list, {}).startOfLast(kNewestRecords, context));
        const auto since = start.time > 0 ? std::optional(core::TimestampMs{start.time}) : std::nullopt;
        core::ListQuery query = listing.query;
        if (since) {
            query.filter = query.filter.narrowedBy(core::BatchFilter::ofTimes(*since, {INT64_MAX}));
        }

        const core::TimeOrder ofNewest(list, query, since);
        found = {.front = {.last = true}, .back = {.place = core::TimePlace::end(), .last = true}};
        readMerged(ofNewest, orDefault(ofNewest.before(core::TimePlace::end(), kRecordsPerPage, context)));
        found.anchor = static_cast<int>(found.rows.size());
    }

private:
    template <class T>
    static T orDefault(const core::Result<T>& result)
    {
        return result ? result.value() : T();
    }

    std::size_t mergedPage() const { return listing.query.filter.empty() ? kRecordsPerPage : kMergedMatchesPerPage; }

    /// Only the shares of the first and the last row are looked up. The other rows lie evenly between them.
    void readMerged(const core::TimeOrder& merged, const std::vector<core::TimePlace>& places)
    {
        if (places.empty()) {
            return;
        }
        std::vector<std::optional<ListRow>> rows(places.size()); // a file that has changed may lack some
        std::ignore = merged.read(places, context,
                                  [&](std::size_t row, const core::ListEntry& entry) { rows[row] = rowOf(entry); });

        const double start = orDefault(merged.shareOf(places.front(), context));
        const double length = orDefault(merged.shareOf(places.back(), context)) - start;
        for (std::size_t number = 0; number < rows.size(); ++number) {
            if (std::optional<ListRow>& row = rows[number]) {
                row->mergeTime = places[number].time;
                row->share = start + length * static_cast<double>(number) / static_cast<double>(rows.size());
                found.rows.push_back(std::move(*row));
            }
        }
    }

    RecordSortKey sortKey(const core::ListEntry& entry) const
    {
        if (listing.sortColumn < ColumnCount) {
            return sortKeyOf(entry, listing.sortColumn);
        }
        return sortKeyOfField(entry, listing.fields.at(static_cast<std::size_t>(listing.sortColumn - ColumnCount)));
    }

    ListRow rowOf(const core::ListEntry& entry)
    {
        const core::BatchHeader& header = entry.batch.header;
        // A flipped bit can explain the CRC only of a whole batch, and a record of a corrupt range lies in none.
        const bool corrupt = entry.kind == ListRow::Kind::Record && !entry.batch.crcValid && entry.damage == nullptr &&
                             header.size > 0 && header.size <= entry.log.size() - entry.place.pos;
        if (corrupt && !(searched && searched->isInBatchOf(entry.place))) {
            searched = entry.place;
            flip = core::findBitFlip(
                {header, core::computeBatchCrc(entry.log.subspan(entry.place.pos, header.size), header.magic)});
        }
        return listRow(*list, entry, content, corrupt ? flip : std::nullopt);
    }

    void read(core::ListPlace from, const core::ListPlace& to, std::size_t rows, std::uint64_t bytes)
    {
        const auto take = [&](const core::ListEntry& entry) {
            found.rows.push_back(rowOf(entry));
            return --rows > 0;
        };
        if (const auto edge = list->read(listing.query, from, to, context, take, bytes)) {
            // A read that ends before the end of the list has no byte limit, so with rows to spare it has reached `to`.
            const bool reachedTo = rows > 0 && to != list->end();
            found.back = {.place = placeOf(reachedTo ? to : edge.value().place), .last = edge.value().last};
        }
    }
};

RecordListModel::RecordListModel(Document& document, QObject* parent)
    : TableModel(parent)
    , document_(document)
    , account_(ShownAccount::of(document))
    , list_(ScopeRecords::of(document).list())
{
    connect(&Checks::of(document), &Checks::findingsChanged, this, &RecordListModel::takeWrongHeaders);
    connect(&document, &Document::glanceReady, this, &RecordListModel::takeWrongHeaders);
    takeWrongHeaders();
}

void RecordListModel::reset(Listing listing)
{
    beginResetModel();
    listing_ = std::move(listing);
    topic_ = topicInView(document_);
    renewList();
    rows_.clear();
    front_ = back_ = {};
    target_ = nullptr;
    stale_.reset();
    positioned_ = reading_ = stopped_ = false;
    endResetModel();
}

void RecordListModel::renewList()
{
    list_ = ScopeRecords::of(document_).shownList();
    const bool merges = document_.isLogDir() && !topic_.empty() && listing_.sortColumn < 0;
    order_ =
        merges ? std::make_shared<const core::TimeOrder>(list_, listing_.query, earliestMatchOf(listing_.query.filter))
               : nullptr;
}

void RecordListModel::run(const QString& title, const std::function<void(Reader&)>& work,
                          const std::function<void(const ReadRows&)>& use)
{
    reading_ = true;
    if (list_ != ScopeRecords::of(document_).shownList()) {
        renewList();
    }
    Jobs::of(document_).run<ReadRows>(
        this, QStringLiteral("rows"), title,
        [list = list_, order = order_, listing = listing_,
         work](const core::RunContext& context) -> core::Result<ReadRows> {
            const RowContent content{
                .form = listing.form, .finder = core::MatchFinder(listing.query.filter), .fields = listing.fields};
            Reader reader{list, order.get(), listing, context, content};
            work(reader);
            return context.stopRequested() ? core::Result<ReadRows>(core::Error{core::Errc::Cancelled, {}})
                                           : std::move(reader.found);
        },
        [this, use](const core::Result<ReadRows>& result) {
            if (!std::exchange(reading_, false)) { // reset() was called meanwhile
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

std::optional<std::int64_t> RecordListModel::firstOffsetOf(const ListRow& row) const
{
    if (row.absent) {
        return row.absent->from;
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

std::optional<std::int64_t> RecordListModel::lowestOffsetAfter(const ListRow& row) const
{
    return row.absent ? std::optional(row.absent->to) : firstOffsetOf(row);
}

/// The place from which reading yields this row. `row` may be the one after the last.
core::TimePlace RecordListModel::placeOfRow(std::size_t row) const
{
    if (row == 0) {
        return front_.place;
    }
    return row < rows_.size() ? core::TimePlace{rows_[row].mergeTime, rows_[row].place} : back_.place;
}

std::vector<ListRow> RecordListModel::withAbsent(const ReadRows& found, std::optional<std::int64_t> from,
                                                 std::optional<std::int64_t> to) const
{
    const std::vector<AbsentRange>& absent = account_.absent();
    const bool isWholeLogInOrder = document_.partition() != nullptr && listing_.query.filter.empty() &&
                                   listing_.query.latest == nullptr && listing_.sortColumn < 0;
    if (absent.empty() || !isWholeLogInOrder) {
        return found.rows;
    }

    const core::Account& account = *account_.account();
    const core::PartPhrases phrases(account);
    std::vector<ListRow> all;
    // Adds the absent ranges between `from` and `end`; none if either is unknown.
    const auto addUpTo = [&](std::optional<std::int64_t> end, const core::ListPlace& place, double share) {
        for (auto range = from ? std::ranges::lower_bound(absent, *from, {}, &AbsentRange::from) : absent.end();
             range != absent.end() && range->to <= end; ++range) {
            all.push_back(
                {.kind = ListRow::Kind::Unreadable,
                 .place = place,
                 .share = share,
                 .selection = {.dir = decodedName(document_.partition()->dir), .offset = core::Offset{range->from}},
                 .lastOffset = core::Offset{range->to - 1},
                 .problem = phrases.of(sumPartOf(account, *range)),
                 .absent = *range});
        }
    };

    for (const ListRow& row : found.rows) {
        if (const std::optional<std::int64_t> offset = firstOffsetOf(row)) {
            addUpTo(offset, row.place, row.share);
            from = std::max(from, offset);
        }
        all.push_back(row);
    }

    // A read_committed consumer may stop long before the end.
    const bool stops = !all.empty() && all.back().kind == ListRow::Kind::ConsumerStop;
    const double lastShare = all.empty() ? 1 : all.back().share;
    addUpTo(stops ? std::nullopt : to, found.back.place.place, lastShare);
    return all;
}

void RecordListModel::seek(const core::ListPlace& place)
{
    readAround([place](const Reader& reader) { return reader.placeOf(place); });
}

void RecordListModel::seek(const Target& target)
{
    readAround([target](const Reader& reader) { return reader.placeOf(target(*reader.list, reader.context)); });
}

void RecordListModel::seekShare(double share)
{
    readAround([share](const Reader& reader) { return share > 0 ? reader.placeAt(share) : core::TimePlace(); });
}

void RecordListModel::seekTime(std::int64_t time)
{
    readAround([time](const Reader&) { return core::TimePlace::at(time); });
}

void RecordListModel::readAround(const Destination& destination)
{
    positioned_ = true;
    stopped_ = false;
    target_ = destination;
    const bool sorted = listing_.sortColumn >= 0;
    run(
        sorted ? tr("Sorting records") : QString(),
        [destination, sorted](Reader& reader) {
            if (reader.listing.onlyNewest) {
                reader.newest();
                return;
            }
            if (sorted) {
                reader.sorted();
                return;
            }
            const core::TimePlace place = destination(reader);
            // Only a little is read before the target, so that it appears soon. keepAround() adds the rest.
            reader.before(place, kRowsAhead / 2, kBytesPerRead / 8);
            reader.found.anchor = static_cast<int>(reader.found.rows.size());
            reader.after(place, place, 0);
        },
        [this](const ReadRows& found) {
            const std::vector<ListRow> all =
                withAbsent(found, ifListEnds(found.front, 0), ifListEnds(found.back, INT64_MAX));

            // The reader's anchor does not count the rows of absent ranges.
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

    const int rowsAbove = first;
    const int rowsBelow = rowCount() - last;
    if (rows_.size() > kMaxRows && rowsAbove > rowsBelow) {
        const std::size_t excess = rows_.size() - kMaxRows;
        front_ = {placeOfRow(excess)};
        drop(0, excess);
        emit shifted(-static_cast<int>(excess));
    } else if (rows_.size() > kMaxRows) {
        back_ = {placeOfRow(kMaxRows)};
        drop(kMaxRows, rows_.size());
    } else if (!back_.last && rowsBelow < kRowsAhead) {
        readForward(rows_.size());
    } else if (!front_.last && rowsAbove < kRowsAhead) {
        readBackward();
    }
}

void RecordListModel::readAgain(std::size_t first)
{
    // The new job replaces a running one, so it has to do that one's work too.
    first = std::min(first, stale_.value_or(first));
    if (isSeeking()) {
        readAround(Destination(target_));
    } else if (positioned_ && (listing_.sortColumn >= 0 || listing_.onlyNewest)) {
        seek(core::ListPlace());
    } else if (positioned_) {
        stale_ = first;
        readForward(first);
    }
}

void RecordListModel::extend()
{
    // An open transaction may have ended, and an incomplete batch may be whole now.
    auto first =
        std::ranges::find(rows_, core::TxnOutcome::Open, [](const ListRow& row) { return row.batch.transaction; });
    if (first == rows_.end() && !rows_.empty() &&
        (!rows_.back().problem.empty() || back_.place.place == list_->end())) {
        --first;
    }
    // A window that ends before the end of the list gets the new rows when the view scrolls there. A running read still
    // has the old list.
    if (first != rows_.end() || back_.last || reading_) {
        readAgain(static_cast<std::size_t>(first - rows_.begin()));
    }
}

/// The rows that are there from `first` on are overwritten, so that the view keeps its position and its selection.
void RecordListModel::readForward(std::size_t first)
{
    run(
        {},
        [from = placeOfRow(first), known = back_.place, held = rows_.size() - first](Reader& reader) {
            reader.after(from, known, held);
        },
        [this, first](ReadRows found) {
            const auto lowestAbsent = first > 0 ? lowestOffsetAfter(rows_[first - 1]) : ifListEnds(front_, 0);
            found.rows = withAbsent(found, lowestAbsent, ifListEnds(found.back, INT64_MAX));
            back_ = found.back;

            // Drop the old rows that have no successor, overwrite the others, and append the rest.
            drop(std::min(first + found.rows.size(), rows_.size()), rows_.size());
            const auto added = found.rows.begin() + static_cast<std::ptrdiff_t>(rows_.size() - first);
            std::copy(found.rows.begin(), added, rows_.begin() + static_cast<std::ptrdiff_t>(first));
            if (added != found.rows.end()) {
                beginInsertRows({}, rowCount(), static_cast<int>(first + found.rows.size()) - 1);
                rows_.insert(rows_.end(), added, found.rows.end());
                endInsertRows();
            }
            if (added != found.rows.begin()) {
                emit dataChanged(index(static_cast<int>(first), 0), index(rowCount() - 1, columns() - 1));
            }
        });
}

void RecordListModel::readBackward()
{
    run(
        {}, [to = front_.place](Reader& reader) { reader.before(to, kRecordsPerPage, kBytesPerRead); },
        [this](ReadRows found) {
            found.back = front_;
            found.rows = withAbsent(found, ifListEnds(found.front, 0),
                                    rows_.empty() ? ifListEnds(back_, INT64_MAX) : firstOffsetOf(rows_.front()));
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
    if (isMerged()) { // only a job can tell where a place without a row would be
        return (hasStart() && hasEnd()) || rowOf(place) >= 0;
    }
    const bool isAfterFront = front_.last || front_.place.place <= place;
    // While rows are read again (`stale_`), the list may have grown beyond its known end.
    const bool isBeforeBack = (back_.last && !stale_) || place < back_.place.place;
    return positioned_ && isAfterFront && isBeforeBack;
}

bool RecordListModel::continues(int row, int direction) const
{
    const int other = row + direction;
    return other >= 0 && other < rowCount() && !at(row).absent && !at(other).absent &&
           at(other).place.isInBatchOf(at(row).place);
}

} // namespace ui
