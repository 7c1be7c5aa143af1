// What the cells of the record list show: the text, font, colours and icon that RecordListModel::data() returns.
//
// A ListRow is a record, a whole batch, corrupt or unreadable bytes, the place where a read_committed consumer stops,
// or offsets that have no bytes (`absent`). Its `problem` says what is wrong there. Its `meaning` puts a record of an
// internal topic in words, or says why a value is not decoded. The account tells what became of every offset of the
// replica, and a fate is that answer for one range. A finding is one result of the check, and the assessment is the
// whole answer. A Look is the colour and icon of a severity, and a Harm is a kind of damage.

#include <QDateTime>

#include <algorithm>
#include <array>

#include "core/diagnosis/offsets/account_text.h"
#include "core/storage/damage/unverified_records.h"
#include "ui/document/checks.h"
#include "ui/document/file_marks.h"
#include "ui/document/names.h"
#include "ui/document/pins.h"
#include "ui/document/shown_affected.h"
#include "ui/document/shown_topic.h"
#include "ui/document/step_changes.h"
#include "ui/records/record_list_model.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

using ListColumns = RecordListModel;

constexpr std::array<const char*, ListColumns::ColumnCount> kColumnTitles = {
    "",
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Partition"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Offset"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Time"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Key"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Value"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Transaction"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Producer"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Batch"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Headers"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Value size"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Segment"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Position"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Codec"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Sequence"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Leader epoch"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Magic"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "Delete horizon"),
    QT_TRANSLATE_NOOP("ui::RecordListModel", "CRC")};

bool holdsNumbers(int column)
{
    switch (column) {
    case ListColumns::LogOffset:
    case ListColumns::Producer:
    case ListColumns::ValueSize:
    case ListColumns::Segment:
    case ListColumns::Position:
    case ListColumns::Sequence:
    case ListColumns::Epoch:
    case ListColumns::Magic:
    case ListColumns::Crc:
        return true;
    default:
        return false;
    }
}

bool mayBeShortened(int column)
{
    constexpr std::array kShortened = {ListColumns::Time, ListColumns::Key, ListColumns::Value, ListColumns::Batch,
                                       ListColumns::Headers};
    // The columns from ColumnCount on are the fields that the user has added.
    return column >= ListColumns::ColumnCount || std::ranges::count(kShortened, column) > 0;
}

QString firstToLast(std::int64_t first, std::int64_t last)
{
    return first >= last ? formatOffset(first) : formatOffset(first) + QStringLiteral(" – ") + formatOffset(last);
}

/// The text of a column that comes from the batch header. A field that the batch does not have stays empty.
QString batchCell(const ListRow& row, int column)
{
    const core::BatchHeader& batch = row.batch.header;
    if (core::isStandIn(batch)) {
        return {};
    }

    switch (column) {
    case ListColumns::Transaction:
        return batch.isControl() ? RecordListModel::tr("control") : localized(core::outcomeText(row.batch.transaction));
    case ListColumns::Producer:
        return batch.producerId < 0 ? QString() : QString::number(batch.producerId);
    case ListColumns::Batch:
        return batch.count <= 1
                   ? formatBytes(batch.size)
                   : RecordListModel::tr("%Ln record(s), %1", nullptr, batch.count).arg(formatBytes(batch.size));
    case ListColumns::Codec:
        return QString::fromStdString(std::string(core::codecName(batch.codec())));
    case ListColumns::Sequence:
        return batch.baseSequence < 0 ? QString() : firstToLast(batch.baseSequence, batch.lastSequence());
    case ListColumns::Epoch:
        return batch.isLegacy() ? QString() : QString::number(batch.partitionLeaderEpoch);
    case ListColumns::Magic:
        return QString::number(batch.magic);
    case ListColumns::DeleteHorizon:
        return batch.hasDeleteHorizon() ? formatTime(batch.baseTimestamp.value) : QString();
    case ListColumns::Crc:
        return localized(core::arg::hex32(batch.crc));
    default:
        return {};
    }
}

/// Nothing for a healthy row, and for absent offsets that have an explanation such as retention.
std::optional<Look> lookOfRow(const ListRow& row)
{
    if (row.absent && !row.absent->fate.isLoss()) {
        return std::nullopt;
    }
    if (row.isCorrupt()) {
        return lookOf(row.hasReadError ? core::Harm::Unreadable : core::Harm::Corrupt);
    }
    if (row.kind == ListRow::Kind::Unreadable) {
        return lookOf(core::Harm::Missing);
    }
    const bool blocks = row.kind == ListRow::Kind::ConsumerStop || row.batch.transaction == core::TxnOutcome::Open;
    return blocks ? std::optional(lookOf(core::Harm::Blocked)) : std::nullopt;
}

/// The severity of the finding about its bytes, as on the health page.
Look signOfRow(const ListRow& row, const Document& document)
{
    const std::vector<FileMark> marks =
        row.absent ? std::vector<FileMark>()
                   : marksIn(Checks::of(document).findings(), row.selection.dir, row.selection.file);
    const FileMark* const marked = markAt(marks, row.place.pos, std::max<std::uint64_t>(row.batch.header.size, 1));
    if (marked != nullptr) {
        return marked->look;
    }
    return lookOfRow(row).value_or(row.absent ? Look::Info : Look::Wrong);
}

bool isPinned(const ListRow& row, std::span<const Selection> pins)
{
    const std::optional<core::Offset> first = row.selection.offset;
    return first && std::ranges::any_of(pins, [&](const Selection& each) {
               return each.file == row.selection.file && each.offset >= first &&
                      each.offset <= row.lastOffset.value_or(*first);
           });
}

std::optional<ShownAffected::Mark> affectedMarkOf(const ListRow& row, Document& document)
{
    const std::optional<core::Offset> first = row.selection.offset;
    if (!first || row.absent || !row.isBatch()) {
        return std::nullopt;
    }
    return ShownAffected::of(document).markOf(row.partition.toStdString(),
                                              {*first, row.lastOffset.value_or(*first) + 1});
}

bool isAborted(const ListRow& row)
{
    return row.batch.transaction == core::TxnOutcome::Aborted && !row.batch.header.isControl();
}

/// The record was read behind corrupt bytes that had its batch header, and with it its time.
bool lacksBatchHeader(const ListRow& row)
{
    return row.kind == ListRow::Kind::Record && core::isStandIn(row.batch.header);
}

/// The cell holds words of ours, not the record's content.
bool isRemark(const ListRow& row, int column)
{
    return (column == ListColumns::Key && !row.key) || (column == ListColumns::Value && !row.value) ||
           (column == ListColumns::Time && lacksBatchHeader(row));
}

QFont fontOfCell(const ListRow& row, int column)
{
    const bool words = column == ListColumns::Transaction || column == ListColumns::Batch || isRemark(row, column);
    QFont font = words ? QFont() : fixedFont();
    const bool problem = column == ListColumns::Value && !row.problem.empty();
    const bool undelivered = isAborted(row) || row.batch.transaction == core::TxnOutcome::Open;
    font.setBold(problem || (column == ListColumns::Batch && row.hasFlip) ||
                 (column == ListColumns::Transaction && undelivered));
    font.setItalic(isRemark(row, column) && !problem);
    font.setStrikeOut(column == ListColumns::Key && isAborted(row));
    return font;
}

QColor inkOfCell(const ListRow& row, int column)
{
    const Tints tints = Tints::current();
    const std::optional<Look> look = lookOfRow(row);
    const bool tellsProblem =
        (column == ListColumns::Value && !row.problem.empty()) || (column == ListColumns::Batch && row.isCorrupt());
    if (look && tellsProblem) {
        return tints.foreground(*look);
    }

    if (column == ListColumns::Transaction && !row.batch.header.isControl()) {
        switch (row.batch.transaction) {
        case core::TxnOutcome::Committed:
            return tints.foreground(Look::Ok);
        case core::TxnOutcome::Open:
            return tints.foreground(lookOf(core::Harm::Blocked));
        default:
            return tints.color(Tint::Text);
        }
    }

    if (isAborted(row)) {
        return tints.color(Tint::Disabled);
    }
    const bool isDetail = column > ListColumns::Value && column < ListColumns::ColumnCount;
    const bool quiet = isDetail || isRemark(row, column) || row.batch.header.isControl();
    return tints.color(quiet ? Tint::Text2 : Tint::Text);
}

} // namespace

// A wrong header has a bad value in a field that the CRC does not cover, such as the base offset. The batch reads as
// intact, so only the check's findings reveal it.
void RecordListModel::takeWrongHeaders()
{
    const bool hadAny = !std::exchange(wrongHeaders_, {}).empty();
    std::ranges::copy_if(
        Checks::of(document_).findings(), std::back_inserter(wrongHeaders_),
        [](const core::Finding& each) { return core::isProblem(each) && each.has(core::Trait::CorruptHeader); });
    if ((hadAny || !wrongHeaders_.empty()) && rowCount() > 0) {
        emit dataChanged(index(0, 0), index(rowCount() - 1, columns() - 1));
    }
}

const core::Finding* RecordListModel::wrongHeaderOf(const ListRow& row) const
{
    const auto found = std::ranges::find_if(wrongHeaders_, [&row](const core::Finding& each) {
        return row.isBatch() && each.segment == row.selection.segment && core::placeAt(each, row.place.pos);
    });
    return found != wrongHeaders_.end() ? &*found : nullptr;
}

/// Says what became of the offsets of an absent range, or of the one that was asked about. Requires the account.
QString RecordListModel::absentText(const ListRow& row, const AbsentRange& absent) const
{
    const core::Account& account = *account_.account();
    const bool asked = absent.from <= asked_.value && asked_.value < absent.to;
    if (!absent.fate.isLoss()) {
        const core::Text fate = core::fateSentence(account, asked ? asked_ : core::Offset{absent.from});
        return localized(row.problem) + QStringLiteral(" · ") + localized(fate);
    }

    // A loss is only stated here. The panel below the list has the proof.
    const int count = pluralCount(static_cast<std::uint64_t>(absent.to - absent.from));
    // The offsets count as records only if none of them can have been a transaction marker or compacted away.
    const QString missing = account.onlyRecords ? tr("%Ln record(s) are missing.", nullptr, count)
                                                : tr("%Ln offset(s) are missing.", nullptr, count);
    const QString aboutAsked =
        asked && count > 1 ? tr("Offset %1 is one of them.").arg(formatOffset(asked_.value)) : QString();
    return paragraphOf({missing, aboutAsked});
}

QString RecordListModel::replicaName(const ListRow& row) const
{
    return row.selection.dir.isEmpty() ? shownName(row.partition)
                                       : document_.caseMap().nameOf(encodedName(row.selection.dir));
}

QString RecordListModel::olderMark(int number) const
{
    const std::optional<core::TimestampMs> own = at(number).selection.time;
    const auto above = isMerged() && number > 0 ? at(number - 1).selection.time : std::nullopt;
    return own && above && *own < *above ? u'−' + formatDuration(above->value - own->value) : QString();
}

QString RecordListModel::olderLegend()
{
    return tr("Older than the row above: each partition keeps its offset order.");
}

bool RecordListModel::isDeleted(int number) const
{
    const ListRow& row = at(number);
    return listing_.query.latest != nullptr && row.hasRecord && row.valueBytes < 0;
}

bool RecordListModel::endsDay(int number) const
{
    if ((listing_.sortColumn != Time && !isMerged()) || number + 1 >= rowCount()) {
        return false;
    }
    const std::optional<core::TimestampMs> own = at(number).selection.time;
    const std::optional<core::TimestampMs> next = at(number + 1).selection.time;
    return own && next && shownDateTime(own->value).date() != shownDateTime(next->value).date();
}

QString RecordListModel::valueText(const ListRow& row) const
{
    if (row.absent && account_.account() != nullptr) {
        return absentText(row, *row.absent);
    }
    if (!row.problem.empty()) {
        return localized(row.problem);
    }
    if (row.value) {
        return row.meaning.empty() ? row.value->text
                                   : (localized(row.meaning) + QStringLiteral("  ") + row.value->text).trimmed();
    }

    // There is no value to show, so the cell says why.
    if (row.batch.control) {
        const QString name = QString::fromStdString(std::string(core::controlTypeName(*row.batch.control)));
        return row.batch.header.isTransactional() ? tr("%1 marker").arg(name) : tr("%1 control record").arg(name);
    }
    if (!row.hasRecord) {
        return tr("Empty batch: compaction removed its records.");
    }
    if (row.batch.header.isControl()) {
        return tr("control");
    }
    return row.key ? tr("null (tombstone)") : QStringLiteral("null");
}

QString RecordListModel::offsetText(const ListRow& row) const
{
    const std::optional<core::Offset> offset = row.selection.offset;
    if (!offset) {
        return core::lacksOffset(row.batch.header) ? tr("unknown") : QString();
    }

    // No batch follows corrupt bytes at the end of the log, so only the account knows how far they reach.
    if (row.isCorrupt() && !row.lastOffset && row.kind != ListRow::Kind::Record && account_.account()) {
        if (const auto* range = account_.account()->at(*offset);
            range && range->offsets.from == *offset && core::harmOfBytes(range->state)) {
            return firstToLast(offset->value, range->offsets.to.value - 1);
        }
    }

    const core::Offset last = row.lastOffset.value_or(*offset);
    // Undecodable is the rest of a batch, whose records give no offsets. Corrupt bytes between consecutive batches
    // stand for no offset at all.
    if (row.kind == ListRow::Kind::Undecodable || last < *offset) {
        return {};
    }
    return firstToLast(offset->value, last.value);
}

bool RecordListModel::hasBatchRemark(int number) const
{
    const ListRow& row = at(number);
    return row.hasFlip || wrongHeaderOf(row) != nullptr;
}

const MarkedText* RecordListModel::contentAt(int number, int column) const
{
    const ListRow& row = at(number);
    if (column >= ColumnCount) {
        const auto field = static_cast<std::size_t>(column - ColumnCount);
        return field < row.fields.size() ? &row.fields[field] : nullptr;
    }
    if (column == Key && row.key) {
        return &*row.key;
    }
    if (column == Value && row.value && row.meaning.empty() && !row.isBelowLogStart) {
        return &*row.value;
    }
    return column == Headers ? &row.headers : nullptr;
}

QString RecordListModel::text(int number, int column) const
{
    if (column >= ColumnCount) {
        const MarkedText* const field = contentAt(number, column);
        return field != nullptr ? field->text : QString();
    }
    const ListRow& row = at(number);
    switch (column) {
    case Partition:
        return topic_.empty() ? replicaName(row) : partitionLabel(row.partition.toStdString(), topic_);
    case LogOffset:
        return offsetText(row);
    case Time:
        if (lacksBatchHeader(row)) {
            return tr("unknown");
        }
        return row.selection.time ? formatTime(row.selection.time->value) : QString();
    case Key:
        if (row.key) {
            return row.key->text;
        }
        return row.hasRecord && !row.batch.header.isControl() ? QStringLiteral("null") : QString();
    case Value:
        if (row.isBelowLogStart) {
            //: %1 is the value of a record below the log start offset
            return tr("[deleted] %1").arg(valueText(row));
        }
        return isDeleted(number) ? tr("deleted") : valueText(row);
    case Headers:
        return row.headers.text;
    case ValueSize:
        return row.valueBytes < 0 ? QString() : formatCount(row.valueBytes);
    case Segment:
        return row.selection.segment ? formatSegment(row.selection.segment->value) : QString();
    case Position:
        return row.absent ? QString() : formatCount(row.place.pos);
    case Batch:
        // The record can be decoded, but the CRC of its batch does not match.
        if (row.kind == ListRow::Kind::Record && row.isCorrupt()) {
            return row.hasFlip ? tr("flipped bit here") : tr("unverified");
        }
        if (wrongHeaderOf(row) != nullptr) {
            return tr("wrong header");
        }
        return row.isBatch() && !continues(number, -1) ? batchCell(row, column) : QString(); // once for each batch
    default:
        return row.isBatch() ? batchCell(row, column) : QString();
    }
}

const CaseReplica* RecordListModel::intactCopy(int number) const
{
    const ListRow& row = at(number);
    const auto checked = row.problem.empty() || !row.selection.offset ? nullptr : Checks::of(document_).assessment();
    const QString dir = document_.isLogDir() ? row.selection.dir : document_.place();
    return checked != nullptr ? document_.caseMap().intactCopy(*checked, encodedName(dir), *row.selection.offset)
                              : nullptr;
}

QString RecordListModel::intactOffer(int number) const
{
    const CaseReplica* const copy = intactCopy(number);
    return copy != nullptr ? tr("Show the intact records on %1").arg(document_.caseMap().brokerName(copy->broker))
                           : QString();
}

QVariant RecordListModel::background(const ListRow& row) const
{
    QVariant changed = changedBackground(this, row.selection.file.toStdString(), row.place.pos, row.batch.header.end());
    if (changed.isValid()) { // a step of a lesson has changed these bytes
        return changed;
    }
    if (const std::optional<Look> look = wrongHeaderOf(row) ? lookOf(core::Harm::Corrupt) : lookOfRow(row)) {
        return Tints::current().background(*look);
    }
    if (const auto mark = affectedMarkOf(row, document_)) {
        return Tints::current().background(mark->look);
    }
    return isAborted(row) || row.absent || row.isBelowLogStart ? Tints::current().color(Tint::Window) : QVariant();
}

QVariant RecordListModel::decoration(const ListRow& row, int column) const
{
    if (column == Key && isPinned(row, Pins::of(document_).places())) {
        return icon(QStringLiteral("pin"), Tint::Accent);
    }
    if (const core::Finding* const wrong = column == Batch ? wrongHeaderOf(row) : nullptr) {
        return glyphIcon(lookOf(wrong->severity));
    }
    if (column == Value && (row.mismatch || !row.problem.empty())) {
        return glyphIcon(signOfRow(row, document_));
    }
    return {};
}

QVariant RecordListModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }

    const ListRow& row = at(index.row());
    const int column = index.column();
    const bool isNumber = holdsNumbers(column) || (column == Partition && !topic_.empty());
    switch (role) {
    case Qt::DisplayRole:
        return text(index.row(), column);
    case Qt::FontRole:
        return fontOfCell(row, column);
    case Qt::ForegroundRole:
        return inkOfCell(row, column);
    case Qt::BackgroundRole:
        return isDeleted(index.row()) ? Tints::current().color(Tint::Window) : background(row);
    case Qt::TextAlignmentRole:
        return {(isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter};
    case Qt::DecorationRole:
        return decoration(row, column);
    case Qt::AccessibleDescriptionRole:
        return column == Time && !olderMark(index.row()).isEmpty() ? olderLegend() : QVariant();
    case Qt::ToolTipRole:
        if (column == Time && !olderMark(index.row()).isEmpty()) {
            return literalToolTip(text(index.row(), column) + u'\n' + olderLegend());
        }
        if (column == Partition) {
            return literalToolTip(replicaName(row));
        }
        if (const auto mark = column == LogOffset ? affectedMarkOf(row, document_) : std::nullopt) {
            return literalToolTip(localized(mark->state));
        }
        return mayBeShortened(column) ? literalToolTip(text(index.row(), column)) : QVariant();
    default:
        return {};
    }
}

TableModel::Head RecordListModel::head(int column) const
{
    if (column >= ColumnCount) {
        const core::RecordField& field = listing_.fields.at(static_cast<std::size_t>(column - ColumnCount));
        return {.title = shownName(QString::fromStdString(core::titleOfField(field)))};
    }
    if (column == Partition && !topic_.empty()) {
        //: short for "Partition", above a narrow column of numbers
        return {.title = tr("Part."), .alignment = Qt::AlignRight, .spoken = tr("Partition")};
    }
    const Qt::Alignment alignment = holdsNumbers(column) ? Qt::AlignRight : Qt::AlignLeft;
    return {.title = tr(kColumnTitles.at(static_cast<std::size_t>(column))),
            .alignment = alignment,
            .spoken = column == Bracket ? tr("Batch brackets") : QString()};
}

} // namespace ui
