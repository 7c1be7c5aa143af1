// The transactions sheet of one partition. One pass over the log finds the open transactions, and reports each marker
// that ends one. An aborted transaction is also looked up in the transaction index: if it is missing there, the broker
// does not tell read_committed consumers to skip its records, and they leak. A second pass lists the producers.

#include <algorithm>

#include "core/report/analyses/answers.h"
#include "core/report/analyses/group_sheet.h"

namespace core {

namespace {

class TransactionsSheet {
public:
    TransactionsSheet(const SheetQuery& query, const RunContext& context)
        : query_(query)
        , partition_(*query.partition)
        , context_(context)
        , coordinator_({partition_.directory}, query.cluster.get(), context)
    {
    }

    Result<Sheet> build()
    {
        open_ = findOpenTransactions(partition_, context_,
                                     [this](const Segment& segment, const BatchHeader& marker, const ReplayStep& step) {
                                         addEnded(segment, marker, step);
                                     });
        ASSIGN_OR_RETURN(const ProducerTable producers,
                         producerTable(partition_, partition_.segments, context_, [](const Error&) {}));

        // Archives and version control lose file times, so the time of the newest record counts too, unless it is in
        // the future.
        const TimestampMs newest = open_.newestRecord <= context_.clock() ? open_.newestRecord : TimestampMs{};
        const TimestampMs now = query_.now.value_or(std::max(latestFileTime(partition_), newest));

        answer();
        if (!open_.list.empty()) {
            addOpen(now);
        }
        if (query_.offset) {
            addFetch(*query_.offset);
        }
        for (SheetTable* table : {&aborted_, &committed_}) {
            if (!table->rows.empty()) {
                sheet_.tables.push_back(std::move(*table));
            }
        }

        Sheet writers = producersAnswer(producers, now, SheetTable::kMaxRows,
                                        [this](std::int64_t producerId) { return idOf(producerId); });
        sheet_.tables.push_back(std::move(writers.tables.front()));
        sheet_.facts = std::move(writers.facts);
        if (open_.firstCorrupt) {
            sheet_.markIncomplete();
        }
        return std::move(sheet_);
    }

private:
    Offset logStart() const { return partition_.logStart().value_or(Offset{}); }

    Offset lastStable() const
    {
        // The list is sorted by first offset. Retention can have deleted the start of the oldest transaction.
        return open_.list.empty() ? open_.end : std::max(open_.list.front().producer.currentTxnFirstOffset, logStart());
    }

    SheetCell idOf(std::int64_t producerId)
    {
        const std::optional<std::string> id = coordinator_.transactionalIdOf(producerId);
        return id ? SheetCell(cell::text(*id)) : SheetCell();
    }

    /// Whether the segment's transaction index has an entry for this ABORT marker.
    bool isIndexed(const Segment& segment, const BatchHeader& marker)
    {
        if (indexed_ != &segment) {
            indexed_ = &segment;
            txnIndex_ = openFileOrEmpty(partition_, segmentFileName(segment.base, ".txnindex"));
            entries_ = TxnIndexView(txnIndex_.bytes(), segment.base).entries();
        }
        const TxnIndexView index(txnIndex_.bytes(), segment.base);
        const auto slot = floorSlot(entries_, kTxnEntryBytes, marker.lastOffset.value,
                                    [&](std::size_t at) { return index.at(at).lastOffset.value; });
        return slot && index.at(*slot).lastOffset == marker.lastOffset &&
               index.at(*slot).producerId == marker.producerId;
    }

    void addEnded(const Segment& segment, const BatchHeader& marker, const ReplayStep& step)
    {
        const bool indexed = step.abort && isIndexed(segment, marker);
        // Nothing can leak from a transaction without records, or from one below the log start offset.
        const bool leaks = step.abort && !indexed && step.closedHasRecords && marker.lastOffset > logStart();
        ++(step.abort ? aborts_ : commits_);
        leaks_ += leaks ? 1U : 0U;

        // With an offset in the query, earlier transactions are only counted.
        if (marker.lastOffset < query_.offset) {
            return;
        }

        // `step.closed` is the first offset of the transaction that this marker ends.
        SheetRow row{{cell::offset(*step.closed), cell::offset(marker.lastOffset), arg::number(marker.producerId),
                      arg::number(marker.producerEpoch), idOf(marker.producerId), cell::knownTime(marker.maxTimestamp)},
                     cell::placeOf(segment, marker),
                     leaks ? SheetTone::Wrong : SheetTone::Plain};
        if (step.abort) {
            row.cells.emplace_back(indexed ? sentence(TR("listed")) : sentence(TR("not listed")));
        }
        (step.abort ? aborted_ : committed_).add(std::move(row));
    }

    void answer()
    {
        if (!open_.list.empty()) {
            sheet_.answer = {cell::counted(
                {TR_N("%n transactions are open. read_committed consumers stop at offset %1, the last stable offset."),
                 "%n transaction is open. read_committed consumers stop at offset %1, the last stable offset."},
                open_.list.size(), {cell::offset(lastStable())})};
            sheet_.place = SheetPlace{lastStable()};
        } else {
            sheet_.answer = {
                commits_ + aborts_ == 0
                    ? sentence(TR("No transactions were found in this partition."))
                    : sentence(TR("No transaction is open, so the last stable offset follows the high watermark."))};
        }

        if (leaks_ > 0) {
            sheet_.answer.push_back(cell::counted(
                {TR_N("%n aborted transactions are missing from the transaction index. Until it is "
                      "rebuilt, read_committed consumers can receive their records."),
                 "%n aborted transaction is missing from the transaction index. Until it is rebuilt, read_committed "
                 "consumers can receive its records."},
                leaks_));
            sheet_.tone = SheetTone::Wrong;
        }

        if (commits_ + aborts_ + open_.list.size() > 0) {
            sheet_.cards = {{TR("Last stable offset"), {}, sentence("%1", {lastStable()})},
                            {TR("Blocked offsets"),
                             {},
                             sentence("%1", {arg::count(std::max<std::int64_t>(0, open_.end - lastStable()))})},
                            {TR("Committed"), {}, sentence("%1", {cell::count(commits_)})},
                            {TR("Aborted"), {}, sentence("%1", {cell::count(aborts_)})}};
        }
    }

    void addOpen(TimestampMs now)
    {
        constexpr std::size_t kMaxCommands = 10;
        const GroupTable groups = readGroups(LocalReplicas({partition_.directory}, query_.cluster), {}, context_);
        addOpenTransactions(sheet_, transactionRows(partition_, open_, coordinator_, groups, query_.settings, now),
                            query_.settings.release);
        // addOpenTransactions() has added a note with an abort command for each transaction that may be hanging.
        sheet_.notes.resize(std::min(sheet_.notes.size(), kMaxCommands));

        // A row leads to the first record of its transaction, if the log still has it.
        for (std::size_t i = 0; i < open_.list.size(); ++i) {
            SheetRow& row = sheet_.tables.back().rows[i];
            if (const Offset first = open_.list[i].producer.currentTxnFirstOffset;
                partition_.segmentOf(first) != nullptr) {
                row.place = SheetPlace{first};
            } else {
                row.details.push_back(sentence(TR("The transaction's first batch is no longer in the log. Its first "
                                                  "offset is known only from a producer snapshot.")));
            }
        }
    }

    /// Replaces the first sentence with what a read_committed consumer gets from this offset on.
    void addFetch(Offset from)
    {
        // addEnded() has already left out the transactions that end before `from`.
        SheetTable table = aborted_;
        table.id = "fetch";
        table.title = TR("Aborted in this fetch");
        table.caption =
            sentence(TR("The broker sends the aborted records too, with these ranges from the transaction index. "
                        "The consumer discards the producer's records in each range."));

        // The fetch ends at the last stable offset, so transactions that start there or later are not in it.
        const bool readable = from >= logStart() && from < lastStable();
        std::erase_if(table.rows, [&](const SheetRow& row) {
            const std::int64_t firstOffset = std::get<TextArg>(row.cells.front()).number;
            return !readable || firstOffset >= lastStable().value;
        });

        sheet_.answer.front() =
            readable ? sentence(TR("A read_committed consumer that starts at offset %1 can read up to offset %2."),
                                {from, lastStable() + -1})
                     : sentence(TR("A read_committed consumer gets no local records at offset %1: the log "
                                   "starts at %2, and the last stable offset is %3."),
                                {from, logStart(), lastStable()});
        sheet_.place = readable ? std::optional(SheetPlace{from}) : std::nullopt;
        sheet_.tables.insert(sheet_.tables.begin(), std::move(table));
    }

    static SheetTable endedTable(bool aborted)
    {
        SheetTable table{
            "committed",
            TR("Committed"),
            {TR("First offset"), TR("Marker"), TR("Producer"), TR("Epoch"), TR("Transactional ID"), TR("Ended at")}};
        if (aborted) {
            table.id = "aborted";
            table.title = TR("Aborted");
            table.columns.push_back(TR("Transaction index"));
        }
        return table;
    }

    const SheetQuery& query_;
    const PartitionDir& partition_;
    const RunContext& context_;
    TransactionLog coordinator_;
    OpenTransactions open_;
    SheetTable aborted_ = endedTable(true);
    SheetTable committed_ = endedTable(false);
    std::uint64_t commits_ = 0;
    std::uint64_t aborts_ = 0;
    std::uint64_t leaks_ = 0;          // aborted transactions that the transaction index lacks
    const Segment* indexed_ = nullptr; // the segment whose transaction index is open
    FileContent txnIndex_;
    std::size_t entries_ = 0; // of txnIndex_
    Sheet sheet_;
};

} // namespace

Result<Sheet> transactionsSheet(const SheetQuery& query, const RunContext& context)
{
    return TransactionsSheet(query, context).build();
}

} // namespace core
