// Each action finds its partition in the core::RecordList that the window lists (ScopeRecords), reads in a job, and
// then copies the text, sets the filter of the Records page, or reports the written file. To "follow" a key, a producer
// or a transaction is to filter by it.
//
// Jobs::run() does its first function on a worker and the second on the GUI thread. A new job stops an older one of
// the same receiver and slot name. "Above the partitions" (Document::isLogDir()) the list has the records of several
// partitions. A Glance is the document's first, quick reading of what was opened. A ListPlace is {partition, segment,
// batch position, record index, position to walk from}. A gap is a part of the log that could not be searched.

#include "ui/records/record_actions.h"

#include <QCursor>
#include <QFileDialog>
#include <QMenu>
#include <QSaveFile>

#include <map>
#include <mutex>

#include "core/base/escape.h"
#include "core/records/query/find_query.h"
#include "core/records/query/time_order.h"
#include "core/remedy/repair/record_choice.h"
#include "core/report/listings/listed_export.h"
#include "core/report/ticket/report_file.h"
#include "core/storage/damage/offset_doubts.h"
#include "core/storage/damage/unverified_records.h"
#include "core/storage/input/schema_files.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/scope_records.h"
#include "ui/document/selection.h"
#include "ui/document/shown_topic.h"
#include "ui/records/field_columns.h"
#include "ui/records/left_out_records.h"
#include "ui/records/record_saving.h"
#include "ui/records/step_export.h"
#include "ui/widgets/item_menu.h"
#include "ui/widgets/payload_text.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::uint64_t kMaxCopiedRecord = std::uint64_t{16} << 20;

/// Text is copied as it is. Anything else is escaped as in the list.
QString wholeText(const std::optional<core::Bytes>& payload)
{
    const core::Bytes bytes = payload.value_or(core::Bytes());
    const std::string text(core::textOf(bytes));
    return core::isUtf8(text) && text.find('\0') == std::string::npos ? QString::fromStdString(text)
                                                                      : payloadText(bytes, PayloadForm::Text);
}

/// The filter that finds the records with the same key. A null key has the size -1.
QString keyFilter(const core::SearchHit& hit, const core::ListedPartition&)
{
    return QString::fromStdString(hit.record->key ? "key = " + core::filterLiteral(core::textOf(*hit.record->key))
                                                  : "key-size = -1");
}

/// Above the partitions, a record must say which one it is from.
auto exportedAs(core::ExportFormat format, const Document& document)
{
    return [format, named = document.isLogDir(), columns = storedFieldColumns(topicInView(document))](
               const core::SearchHit& hit, const core::ListedPartition& partition) {
        const bool isDeleted = hit.place.offset < partition.logStart;
        return QString::fromStdString(
            core::exportHeading(format, named, columns, isDeleted) +
            core::exportListedRecord(format, hit, partition, named ? partition.path : "", columns, isDeleted));
    };
}

template <class Format>
core::Result<QString> formatRecord(const core::RecordList& list, const RecordAddress& address, const Format& format,
                                   const core::RunContext& context)
{
    QString text;
    const core::Status read = useRecord(list, address, context, [&](const core::ListEntry& entry) -> core::Status {
        if (entry.record->length > kMaxCopiedRecord) {
            return core::makeError(core::Errc::Refused, TR("it is larger than %1; export it instead"),
                                   {core::arg::fileSize(kMaxCopiedRecord)});
        }
        text = format(core::hitOfRecord(entry), *entry.partition);
        return core::Done{};
    });
    RETURN_IF_ERROR(read);
    return text;
}

/// A transaction is what its producer wrote between two of its markers. `list` has one partition.
core::Result<QString> transactionFilter(const core::RecordList& list, const core::ListPlace& place,
                                        std::int64_t producerId, const core::RunContext& context)
{
    const std::string producer = "producer = " + std::to_string(producerId);
    const core::ListQuery markers{core::parseBatchFilter(producer + " and control").filter};
    std::string filter = producer;
    // Makes a sink that limits the filter by the offset of the first marker that it gets.
    const auto bound = [&](const char* relation) {
        return [&filter, relation](const core::ListEntry& marker) {
            if (marker.record != nullptr) {
                filter += relation + std::to_string(marker.record->offset.value);
            }
            return false;
        };
    };

    ASSIGN_OR_RETURN(const auto previousMarker, list.findBack(markers, place, 1, context));
    const auto readBefore = list.read(markers, previousMarker.place, place, context, bound(" and offset > "));
    RETURN_IF_ERROR(readBefore);
    const auto readAfter = list.read(markers, place, list.end(), context, bound(" and offset <= "));
    RETURN_IF_ERROR(readAfter);
    return QString::fromStdString(filter);
}

bool mayHaveSeveralCorruptPlaces(const Document& document)
{
    std::uint64_t places = 0;
    for (const core::Finding& finding : Checks::of(document).findings()) {
        if (finding.has(core::Trait::CorruptLog | core::Trait::WrongCrc)) {
            places += finding.count;
        }
    }
    return places > 1 || document.stage() != Document::Stage::Ready;
}

struct Exported {
    std::int64_t records = 0;
    std::int64_t unverified = 0; // of these
    core::SearchGaps gaps = {};
    SegmentsWithGap segmentsWithGap = {};
    std::vector<core::Text> notes = {};
    std::map<std::string, core::OffsetDoubts> doubts = {}; // by partition

    void count(const core::SearchHit& hit, const core::ListedPartition& partition)
    {
        ++records;
        if (!hit.crcValid) {
            ++unverified;
        } else if (const core::Segment* const segment = partition.dir.segment(hit.place.segment)) {
            doubts[partition.path].take(partition.dir, *segment, hit.place.batch);
        }
    }

    /// An export has the records as they are stored, also those of a batch that belongs to another log.
    void noteFirstDoubt()
    {
        for (auto& [partition, doubtsOfOne] : doubts) {
            if (const std::vector<core::Text> warnings = doubtsOfOne.takeWarnings(); !warnings.empty()) {
                notes.push_back(warnings.front());
                return;
            }
        }
    }

    /// After the partition was read. A list forgets this of all but the partitions that it has opened last.
    void noteGapsOf(const core::ListedPartition& partition)
    {
        segmentsWithGap[partition.dir.dir] = partition.segmentsWithGap();
    }
};

/// Nothing if the partition has no part in the export.
std::optional<core::SearchScope> searchScopeOf(const ExportScope& scope, std::size_t partition)
{
    if (scope.places == nullptr) {
        return core::SearchScope{scope.segment, scope.readCommitted};
    }
    // The places are ordered by partition and segment. If all lie in one segment, only that one has to be read.
    const auto first = scope.places->lower_bound({partition});
    const auto end = scope.places->lower_bound({partition + 1});
    if (first == end) {
        return std::nullopt;
    }
    const bool inOneSegment = first->segment == std::prev(end)->segment;
    return inOneSegment ? core::SearchScope{first->segment} : core::SearchScope{};
}

/// The segments whose names say that they have the chosen offsets.
core::SearchScope segmentsWith(const core::OffsetSet& offsets, const core::PartitionDir& partition)
{
    const auto next = std::ranges::upper_bound(partition.segments, offsets.first(), {}, &core::Segment::base);
    if (next == partition.segments.begin()) {
        return {};
    }
    return {.segment = std::prev(next)->base, .upTo = offsets.spans().back().to};
}

bool isInScope(const ExportScope& scope, std::size_t partition, const core::SearchHit& hit)
{
    if (scope.choice) {
        const std::vector<core::OffsetSpan>& spans = scope.choice->offsets.spans();
        const auto next = std::ranges::upper_bound(spans, hit.place.offset, {}, &core::OffsetSpan::to);
        return next != spans.end() && next->contains(hit.place.offset);
    }

    const auto has = [&](std::int64_t index) {
        return scope.places->contains({partition, hit.place.segment, hit.listedAt, index});
    };
    return !scope.places || has(hit.index) || has(core::ListPlace::kWholeBatch);
}

/// Makes the progress in one partition that of the whole export, in which each has an equal share.
core::RunContext forOneOf(std::size_t partitions, std::size_t number, const core::RunContext& whole)
{
    constexpr std::uint64_t kSteps = 1000;
    core::RunContext own = whole;
    own.progress = [&whole, partitions, number](std::uint64_t done, std::uint64_t total) {
        whole.report(number * kSteps + (total == 0 ? 0 : done * kSteps / total), partitions * kSteps);
    };
    return own;
}

struct ExportOutput {
    std::function<std::string(const core::SearchHit&, const core::ListedPartition&)> line;
    std::function<bool(std::string_view)> write; // false: it has failed
};

core::Result<Exported> writeByPartition(const core::RecordList& list, const ExportScope& scope,
                                        const ExportOutput& output, const core::RunContext& context)
{
    Exported done;
    for (std::size_t number = 0; number < list.names().size(); ++number) {
        const std::optional<core::SearchScope> searched = searchScopeOf(scope, number);
        if (!searched) {
            continue;
        }

        const auto opened = list.open(number, context);
        const auto take = [&](const core::SearchHit& hit) {
            if (hit.record == nullptr || !isInScope(scope, number, hit)) {
                return true;
            }
            done.count(hit, *opened.value());
            return output.write(output.line(hit, *opened.value()));
        };
        const auto search = [&](core::SearchScope where) {
            where.hidesDeleted = scope.deleted == DeletedRecords::LeaveOut;
            return core::searchRecords(*opened.value(), opened.value()->adapted(scope.filter),
                                       forOneOf(list.names().size(), number, context), take, where);
        };
        // A partition that cannot be opened leaves a gap, and the export goes on.
        auto gaps = opened ? search(scope.choice ? segmentsWith(scope.choice->offsets, opened.value()->dir) : *searched)
                           : core::SearchGaps{0, opened.error()};
        if (opened && gaps && scope.choice && done.records == 0) { // their segment may have a wrong name
            gaps = search(*searched);
        }
        if (!gaps || context.stopRequested()) {
            return gaps ? core::Error{core::Errc::Cancelled, {}} : gaps.error();
        }

        if (opened) {
            done.noteGapsOf(*opened.value());
        }
        if (scope.places == nullptr) { // undecodable parts elsewhere are no gap in an export of chosen rows
            done.gaps.undecodable += gaps.value().undecodable;
        }
        if (!done.gaps.unreadable) {
            done.gaps.unreadable = gaps.value().unreadable;
        }
    }

    if (scope.choice && done.records >= scope.choice->offsets.size()) {
        done.gaps = {}; // they lie elsewhere
    }
    return done;
}

core::Result<Exported> writeMerged(const std::shared_ptr<const core::RecordList>& list, const ExportScope& scope,
                                   const ExportOutput& output, const core::RunContext& context)
{
    using Kind = core::ListEntry::Kind;
    using Rows = core::ListQuery::Rows;
    Exported done;
    std::mutex counting; // several partitions are rendered at once
    const auto render = [&](const core::ListEntry& entry, std::string& out) {
        const auto hit = entry.kind == Kind::Record ? std::optional(core::hitOfRecord(entry)) : std::nullopt;
        if (hit) {
            out += output.line(*hit, *entry.partition);
        }

        const std::lock_guard lock(counting);
        if (hit) {
            done.count(*hit, *entry.partition);
        }
        done.gaps.undecodable += entry.kind == Kind::Damage || entry.kind == Kind::Undecodable ? 1 : 0;
        if (entry.kind == Kind::Unreadable && !done.gaps.unreadable) {
            done.gaps.unreadable = *entry.error;
        }
    };

    std::vector<core::RecordList::Shared> partitions;
    const auto openAndKeep = [&](std::size_t number, const core::RunContext& run) {
        core::Result<core::RecordList::Shared> opened = list->open(number, run);
        if (opened) {
            partitions.push_back(opened.value());
        }
        return opened;
    };
    const core::TimeOrder order(std::make_shared<const core::RecordList>(list->names(), openAndKeep),
                                {.filter = scope.filter,
                                 .rows = scope.readCommitted ? Rows::ReadCommitted : Rows::Records,
                                 .latest = scope.latest,
                                 .hidesDeleted = scope.deleted == DeletedRecords::LeaveOut});
    const auto merged = order.merge({}, context, render, [&](const auto& row) { return output.write(row.text); });
    RETURN_IF_ERROR(merged);
    for (const core::RecordList::Shared& partition : partitions) {
        done.noteGapsOf(*partition);
    }
    return done;
}

core::Result<Exported> writeRecords(const Glance& glance, const std::shared_ptr<const core::RecordList>& list,
                                    const ExportScope& scope, std::span<const core::RecordField> columns,
                                    const QString& path, const core::RunContext& context)
{
    if (core::liesIn(QFile::encodeName(path).toStdString(), glance.opened)) {
        return core::makeError(core::Errc::Refused, TR("it is inside the opened directory"), {});
    }

    const bool csv = path.endsWith(u".csv", Qt::CaseInsensitive);
    const auto format = csv ? core::ExportFormat::Csv : core::ExportFormat::JsonLines;
    const bool named = glance.partition == nullptr; // each record names its partition
    const bool marksDeleted = scope.deleted == DeletedRecords::KeepInColumn;
    QSaveFile file(path);
    const auto write = [&file](std::string_view text) { return file.write(text.data(), std::ssize(text)) >= 0; };
    // Without a byte order mark, Excel does not read CSV as UTF-8.
    if (!file.open(QIODevice::WriteOnly) ||
        (csv && !write("\xEF\xBB\xBF" + core::exportHeading(format, named, columns, marksDeleted)))) {
        return core::Error{core::Errc::Io, file.errorString().toStdString()};
    }

    const auto line = [&](const core::SearchHit& hit, const core::ListedPartition& partition) {
        return core::exportListedRecord(format, hit, partition, named ? partition.path : "", columns, marksDeleted);
    };
    core::Result<Exported> done = scope.isMerged || scope.latest != nullptr
                                      ? writeMerged(list, scope, {line, write}, context)
                                      : writeByPartition(*list, scope, {line, write}, context);
    // Without commit(), QSaveFile discards what was written.
    if (done && !file.commit()) {
        return core::Error{core::Errc::Io, file.errorString().toStdString()};
    }
    return done;
}

std::vector<core::Text> leftOutOfExport(const ScopeReader& reader, const SegmentsWithGap& segmentsWithGap,
                                        const ExportScope& scope, const core::RunContext& context)
{
    constexpr std::size_t kMostNotes = 3; // the banner of the page has all
    const core::Result<LeftOutNotes> found = findLeftOut(reader, segmentsWithGap, context);
    if (!found) {
        return {};
    }

    std::vector<core::Text> notes = found.value().missing;
    std::ranges::copy(found.value().otherReplicas, std::back_inserter(notes));
    notes.resize(std::min(notes.size(), kMostNotes));
    if (scope.deleted == DeletedRecords::LeaveOut && !found.value().deleted.empty()) {
        notes.push_back(found.value().deleted);
    }
    return notes;
}

} // namespace

RecordActions::RecordActions(const ViewContext& context, QWidget* parent)
    : QObject(parent)
    , context_(context)
    , owner_(parent)
{
}

void RecordActions::fillMenu(QMenu& menu, const RecordAddress& record)
{
    const auto addCopy = [&](const QString& title, const Format& format) {
        menu.addAction(title, this, [this, record, format] { copy(record, format); });
    };
    addCopy(tr("Copy Value"), [](const core::SearchHit& hit, const auto&) { return wholeText(hit.record->value); });
    addCopy(tr("Copy Value as Hex"), [](const core::SearchHit& hit, const auto&) {
        return payloadText(hit.record->value.value_or(core::Bytes()), PayloadForm::Hex);
    });
    addCopy(tr("Copy Key"), [](const core::SearchHit& hit, const auto&) { return wholeText(hit.record->key); });
    addCopy(tr("Copy Offset"), [](const core::SearchHit& hit, const auto&) {
        return core::lacksOffset(hit.place.batch) ? QString() : QString::number(hit.place.offset.value);
    });
    addCopy(tr("Copy Record as JSON"), exportedAs(core::ExportFormat::JsonLines, context_.document));
    addCopy(tr("Copy Record as CSV"), exportedAs(core::ExportFormat::Csv, context_.document));

    menu.addSeparator();
    addSaveEntries(menu, context_, owner_, record, true);

    menu.addSeparator();
    menu.addAction(tr("Follow This &Key"), this, [this, record] { followKey(record); })
        ->setEnabled(!record.batch.isControl());
    menu.addAction(
            tr("Follow This &Producer"), this,
            [this, id = record.batch.producerId] { context_.pages.filterLog(QStringLiteral("producer = %1").arg(id)); })
        ->setEnabled(record.batch.producerId >= 0);
    menu.addAction(tr("Follow This &Transaction"), this, [this, record] { followTransaction(record); })
        ->setEnabled(record.batch.isTransactional());

    menu.addSeparator();
    context_.actions.addTo(menu, {"view.record", "edit.pin"});
}

void RecordActions::followKey(const RecordAddress& record)
{
    read(record, keyFilter, [this](const QString& filter) {
        emit aboutToFollowKey();
        context_.pages.filterLog(filter);
    });
}

void RecordActions::followTransaction(const RecordAddress& record)
{
    ScopeRecords& records = ScopeRecords::of(context_.document);
    const std::optional<std::size_t> partition = records.partitionOf(record.dir);
    if (!partition) {
        return;
    }

    const auto pos = static_cast<std::uint64_t>(record.batch.pos.value);
    context_.jobs.run<QString>(
        this, QStringLiteral("record"), tr("Looking for the transaction markers"),
        [list = records.list(),
         place = core::ListPlace{*partition, record.segment, pos, core::ListPlace::kWholeBatch, pos},
         id = record.batch.producerId](const core::RunContext& context) {
            // The markers are searched in a list of this partition alone, where it has the number 0.
            const auto open = [&](std::size_t, const core::RunContext&) {
                return list->open(place.partition, context);
            };
            return transactionFilter({{""}, open}, {0, place.segment, place.pos, place.index, place.pos}, id, context);
        },
        [this, record](const core::Result<QString>& filter) {
            if (!filter) {
                return;
            }
            context_.pages.filterLog(filter.value());
            if (context_.document.isLogDir()) { // the offsets are those of one partition
                context_.selection.visit(record.dir, {.offset = record.batch.baseOffset}, QStringLiteral("log"));
            }
        });
}

void RecordActions::copyAsJson(const RecordAddress& record)
{
    copy(record, exportedAs(core::ExportFormat::JsonLines, context_.document));
}

void RecordActions::copy(const RecordAddress& record, const Format& format)
{
    read(record, format, [](const QString& text) { copyText(text); });
}

void RecordActions::read(const RecordAddress& record, const Format& format,
                         const std::function<void(const QString&)>& use)
{
    ScopeRecords& records = ScopeRecords::of(context_.document);
    context_.jobs.run<QString>(
        this, QStringLiteral("record"), QString(),
        [list = records.shownList(), record, format](const core::RunContext& context) {
            return formatRecord(*list, record, format, context);
        },
        [this, use](const core::Result<QString>& text) {
            if (text) {
                use(text.value());
            } else {
                emit context_.pages.notified(tr("Can't copy the record: %1.").arg(localized(text.error().message())));
            }
        });
}

QAction* RecordActions::addExport(QMenu& menu, const QString& title, const ExportScope& scope)
{
    return menu.addAction(title, this, [this, scope] { askAndExport(context_.document.title(), scope); });
}

void RecordActions::exportReadable(const core::ListPlace& unit)
{
    // Each scope has its own file name, so that one export is not offered to overwrite another.
    const auto exportAs = [this](const QString& suffix, const ExportScope& scope) {
        return [this, suffix, scope] { askAndExport(context_.document.title() + suffix, scope); };
    };
    const auto exportUnit = exportAs(QStringLiteral("-unverified-%1-%2").arg(unit.segment.value).arg(unit.pos),
                                     {.places = std::make_shared<std::set<core::ListPlace>>(std::set{unit})});
    if (!mayHaveSeveralCorruptPlaces(context_.document)) {
        exportUnit();
        return;
    }

    // A repair removes all corrupt places, so the export of one must not pass for all that can be saved.
    QMenu* const menu = newPopupMenu(owner_);
    menu->setObjectName(QStringLiteral("export.readable"));
    QAction* const all =
        menu->addAction(tr("Also Those of the Partition's Other Corrupt Ranges…"), this,
                        exportAs(QStringLiteral("-unverified"), {.filter = core::parseBatchFilter("corrupt").filter}));
    menu->addAction(tr("Only These…"), this, exportUnit);
    menu->popup(owner_->underMouse() ? QCursor::pos() : owner_->mapToGlobal(owner_->rect().center()));
    menu->setActiveAction(all);
}

void RecordActions::exportChoice(const core::RecordChoice& choice)
{
    const QString name = QStringLiteral("%1-offsets-%2-%3%4")
                             .arg(context_.document.title(), QString::number(choice.offsets.first().value),
                                  QString::number(choice.offsets.spans().back().to.value - 1),
                                  choice.isCorrected ? QStringLiteral("-corrected") : QString());
    askAndExport(name, {.filter = core::parseBatchFilter(choice.filter()).filter, .choice = choice});
}

void RecordActions::exportForStep(const StepExport& wanted)
{
    askAndExport(wanted.fileName,
                 {.filter = core::parseBatchFilter(wanted.filter).filter, .exactlyFrom = wanted.list()});
}

void RecordActions::askAndExport(const QString& name, const ExportScope& scope)
{
    askForExportFile(owner_, tr("Export records"), name, [this, scope](const QString& file) { exportTo(file, scope); });
}

void RecordActions::exportTo(const QString& file, const ExportScope& scope)
{
    Document& document = context_.document;
    ScopeRecords& records = ScopeRecords::of(document);
    std::shared_ptr<const core::RecordList> list =
        scope.exactlyFrom != nullptr ? scope.exactlyFrom : records.shownList();
    if (scope.choice) {
        list = scope.choice->isCorrected ? records.correctedList() : records.list();
    }

    // Closing the page must not cancel the export.
    Jobs::of(document).run<Exported>(
        &context_.pages, {QStringLiteral("export %1").arg(qHash(file)), JobSlot::Exporting}, tr("Exporting records"),
        [glance = document.sharedGlance(), list, scope, columns = storedFieldColumns(topicInView(document)), file,
         reader = document.scopeReader()](const core::RunContext& context) {
            core::Result<Exported> done = writeRecords(*glance, list, scope, columns, file, context);
            if (done && scope.tellsLeftOut) {
                done.value().notes = leftOutOfExport(reader, done.value().segmentsWithGap, scope, context);
            }
            if (done) {
                done.value().noteFirstDoubt();
            }
            return done;
        },
        [pages = &context_.pages, file](const core::Result<Exported>& result) {
            pages->tellWritten(file, result ? core::Status(core::Done{}) : result.error());
            if (!result) {
                return;
            }
            const Exported& done = result.value();
            QStringList caveats;
            if (done.unverified > 0) {
                caveats << tr("Corrupt data held %1 of them, which are marked as unverified.")
                               .arg(formatCount(done.unverified));
            }
            caveats << describeGaps(done.gaps);
            for (const core::Text& note : done.notes) {
                caveats << localized(note);
            }
            if (const QString said = paragraphOf(caveats); !said.isEmpty() || done.records == 0) {
                const int written = pluralCount(static_cast<std::uint64_t>(done.records));
                emit pages->notified(paragraphOf(
                    {tr("%Ln record(s) were written to %1.", nullptr, written).arg(shownName(file)), said}));
            }
        });
}

QString RecordActions::describeGaps(const core::SearchGaps& gaps)
{
    QStringList sentences;
    if (gaps.undecodable > 0) {
        sentences << tr("%Ln corrupt or oversized parts of the log could not be decoded.", nullptr,
                        static_cast<int>(gaps.undecodable));
    }
    if (gaps.unreadable) {
        sentences << tr("Not all segments were read: %1.").arg(localized(gaps.unreadable->message()));
    }
    return sentences.join(u' ');
}

void askForSchemas(const ViewContext& context, QWidget* parent)
{
    QFileDialog* const dialog =
        newFileDialog(parent, RecordActions::tr("Load schemas"), QFileDialog::ExistingFiles, QDir::homePath(),
                      RecordActions::tr("Schemas (*.avsc *.proto *.desc *.pb *.json);;All files (*)"));
    QObject::connect(dialog, &QFileDialog::filesSelected, &context.pages, [context](const QStringList& chosen) {
        std::vector<std::string> files;
        for (const QString& file : chosen) {
            files.push_back(QFile::encodeName(file).toStdString());
        }
        using Files = std::shared_ptr<const core::SchemaFiles>;
        context.jobs.run<Files>(
            &context.pages, {QStringLiteral("schemas"), JobSlot::Lasting}, QString(),
            [files](const core::RunContext&) { return core::readSchemaFiles(files); },
            [context](const core::Result<Files>& read) {
                if (read) {
                    ScopeRecords::of(context.document).setSchemaFiles(read.value());
                } else {
                    emit context.pages.notified(
                        RecordActions::tr("Can't load the schemas: %1.").arg(localized(read.error().message())));
                }
            });
    });
    dialog->open();
}

} // namespace ui
