// The table has a row for each segment and a column for each kind of index file. A file's faults are its findings from
// the check. A problem is a finding above the severity Info, and a note is one that is not. A segment's `logFault` is
// set if its .log file is corrupt. The document's coverage says whether the check has read everything.
//
// The button writes the indexes at once (QuickRebuild), and that can be undone. Any other repair needs a plan, which
// the bar offers.

#include "ui/indexes/index_health_panel.h"

#include <QHeaderView>
#include <QPushButton>

#include <algorithm>
#include <numeric>

#include "ui/document/change_work.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/failing_disk.h"
#include "ui/document/jobs.h"
#include "ui/indexes/gaps_panel.h"
#include "ui/indexes/index_advice.h"
#include "ui/indexes/indexes_table.h"
#include "ui/plan/quick_rebuild.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// The order of the segments in a long list.
enum class SegmentRank { IndexProblem, CorruptLog, NoteOnly, NoFinding };

SegmentRank rankOfSegment(const core::SegmentIndexHealth& segment)
{
    const core::IndexFileHealth& worst = segment.of(segment.worstFile());
    if (worst.hasProblem()) {
        return SegmentRank::IndexProblem;
    }
    if (segment.logFault) {
        return SegmentRank::CorruptLog;
    }
    return worst.faults.empty() ? SegmentRank::NoFinding : SegmentRank::NoteOnly;
}

} // namespace

core::RebuildRequest rebuildOfFaulty(std::span<const core::Finding> findings)
{
    core::RebuildRequest request{.kinds = {}};
    for (const core::Finding& finding : findings) {
        const std::optional<core::IndexFile> file = core::indexFileOf(finding.file);
        // An automatic repair is one that is deterministic and loses nothing.
        if (file && finding.segment && core::isProblem(finding) && finding.repair.automatic &&
            finding.repair.verb == core::RepairVerb::RebuildIndexes) {
            request.segments.insert(*finding.segment);
            request.kinds.insert(file == core::IndexFile::TimeIndex ? core::IndexKind::TimeIndex
                                                                    : core::IndexKind::OffsetIndex);
        }
    }
    return request.kinds.empty() ? core::RebuildRequest{} : request;
}

void IndexHealthModel::setHealth(std::shared_ptr<const core::IndexHealth> health, bool checked)
{
    constexpr std::size_t kShortList = 12;
    beginResetModel();
    health_ = std::move(health);
    checked_ = checked;
    order_.resize(health_->segments.size());
    std::iota(order_.begin(), order_.end(), 0);
    if (order_.size() > kShortList) {
        std::ranges::stable_sort(order_, {}, [this](std::size_t row) { return rankOfSegment(health_->segments[row]); });
    }
    endResetModel();
}

void IndexHealthModel::setVerdicts(const core::DensityVerdicts& verdicts)
{
    remarks_ = verdicts.remarks;
    dueEntries_ = verdicts.dueEntries;
    if (!order_.empty()) {
        emit dataChanged(index(0, kState), index(rowCount() - 1, kState));
    }
}

QVariant IndexHealthModel::fileData(const core::SegmentIndexHealth& segment, core::IndexFile which, int role) const
{
    const core::IndexFileHealth& file = segment.of(which);
    const core::IndexFault* const fault = file.worst();
    // A harmless finding is a healthy state that only looks odd.
    const bool marked = fault != nullptr && !fault->finding.harmless;
    // Entries that point into a corrupt log cannot be verified.
    const bool judged = checked_ && !segment.logFault;

    if (role == RemarkDelegate::kGlyphRole && (marked || (file.exists && judged))) {
        return static_cast<int>(marked ? lookOf(fault->finding.severity) : Look::Ok);
    }
    if (role == RemarkDelegate::kLookRole && file.hasProblem()) {
        return static_cast<int>(lookOf(file.worst()->finding.severity));
    }
    if (role == Qt::ForegroundRole) {
        return Tints::current().color(Tint::Text2);
    }
    if (role == Qt::DisplayRole && !file.exists) {
        return marked ? tr("none") : QStringLiteral("–");
    }
    if (role == Qt::DisplayRole) {
        return formatCount(file.entries) + (marked || judged ? QString() : QStringLiteral(" ?"));
    }
    if (role == Qt::AccessibleDescriptionRole && (marked || (file.exists && judged))) {
        return fault != nullptr ? localized(file.headline) : tr("Valid");
    }
    if (role == Qt::ToolTipRole && (fault != nullptr || (file.exists && !judged))) {
        return literalToolTip(fault != nullptr ? localized(fault->finding.sentence)
                                               : tr("Not all entries were checked."));
    }
    return {};
}

core::DensityRemark IndexHealthModel::stateOf(const core::SegmentIndexHealth& segment) const
{
    if (const auto remark = remarks_.find(segment.base); remark != remarks_.end()) {
        return remark->second;
    }
    const core::IndexFileHealth& worst = segment.of(segment.worstFile());
    if (const auto due = dueEntries_.find(segment.base); due != dueEntries_.end()) {
        return {worst.headline,
                core::sentence(TR("%1 expected"), {core::arg::count(static_cast<std::int64_t>(due->second))})};
    }
    return {worst.headline, worst.detail};
}

QVariant IndexHealthModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const core::SegmentIndexHealth& segment = health_->segments[order_[static_cast<std::size_t>(index.row())]];
    const core::IndexFileHealth& worst = segment.of(segment.worstFile());
    const bool ofLog = segment.logFault && !worst.hasProblem();

    if (role == Qt::TextAlignmentRole) {
        return (head(index.column()).alignment | Qt::AlignVCenter).toInt();
    }
    if (role == Qt::FontRole) {
        return index.column() == kSegment && worst.hasProblem() ? bold(secondaryFont()) : secondaryFont();
    }
    if (index.column() == kSegment) {
        return role == Qt::DisplayRole ? formatSegment(segment.base.value) : QVariant();
    }
    if (index.column() < kState) {
        return fileData(segment, core::kIndexFiles.at(static_cast<std::size_t>(index.column() - kFirstFile)), role);
    }

    // The state column describes the worst index file, or the corrupt log if no index has a problem of its own.
    const core::DensityRemark words = stateOf(segment);
    switch (role) {
    case Qt::DisplayRole:
        return ofLog ? tr("Corrupt log") : localized(words.headline);
    case RemarkDelegate::kRemarkRole:
        return ofLog ? tr("see Health") : localized(words.detail);
    case RemarkDelegate::kLookRole:
        if (ofLog) {
            return static_cast<int>(lookOf(*segment.logFault));
        }
        if (worst.hasProblem()) {
            return static_cast<int>(lookOf(worst.worst()->finding.severity));
        }
        return remarks_.contains(segment.base) ? static_cast<int>(Look::Info) : QVariant();
    case Qt::ToolTipRole: {
        QStringList lines{localized(words.headline), localized(words.detail),
                          worst.worst() != nullptr ? localized(worst.worst()->finding.sentence) : QString()};
        lines.removeAll(QString());
        return lines.isEmpty() ? QVariant() : literalToolTip(lines.join(u'\n'));
    }
    default:
        return {};
    }
}

TableModel::Head IndexHealthModel::head(int column) const
{
    if (column == kSegment || column == kState) {
        return column == kSegment ? Head{tr("Segment"), Qt::AlignRight} : Head{{}, Qt::AlignLeft, tr("State")};
    }
    return {QLatin1String(core::suffixOf(core::kIndexFiles.at(static_cast<std::size_t>(column - kFirstFile)))),
            Qt::AlignRight};
}

IndexHealthPanel::IndexHealthPanel(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , rebuild_(new QuickRebuild(context, this))
    , header_(new SectionHeader(this))
    , unit_(new ElidedLabel(header_))
    , table_(new RowTable(this))
    , model_(new IndexHealthModel(this))
    , button_(newButton(this, "indexes.rebuild", [this] { press(); }))
    , undo_(new LinkButton(this))
    , note_(new ElidedLabel(this))
    , advice_(new IndexAdvice(context, this))
    , gaps_(new GapsPanel(context, this))
{
    table_->setObjectName(QStringLiteral("indexes.health"));
    undo_->setObjectName(QStringLiteral("indexes.undo"));
    note_->setObjectName(QStringLiteral("indexes.note"));

    header_->add(unit_);
    table_->setModel(model_);
    table_->setItemDelegate(new RemarkDelegate(table_));
    table_->setMinimumHeight(1);
    table_->setOptionalColumns({IndexHealthModel::kState}, 6); // the glyphs and their tool tips say the same
    note_->setWrapping(3);
    QBoxLayout* const actions = layRow(nullptr, {button_, undo_, boxStretch()}, {}, 16);
    // The texts grow upwards, so the button stays where it is.
    layColumn(this, {header_, {table_, 1}, layColumn(nullptr, {advice_, note_, actions}, {12, 3, 12, 5}, 3), gaps_},
              {1, 0, 0, 0});
    setGround(this, Tint::Base, Qt::LeftEdge);

    // A cell of an index file chooses that file. Any other cell chooses the segment's worst file.
    const auto choose = [this](const QModelIndex& index) {
        const std::size_t row = model_->order().at(static_cast<std::size_t>(index.row()));
        // For the segment's column this wraps around, and so is out of range like the state column.
        const auto file = static_cast<std::size_t>(index.column() - IndexHealthModel::kFirstFile);
        emit chosen(row,
                    file < core::kIndexFiles.size() ? core::kIndexFiles.at(file) : health_->segments[row].worstFile());
    };
    connect(table_, &RowTable::rowChosen, this, choose);
    connect(table_, &RowTable::clicked, this, choose);
    connect(advice_, &IndexAdvice::loadedChanged, this, &IndexHealthPanel::loadedChanged);
    connect(gaps_, &GapsPanel::loadedChanged, this, &IndexHealthPanel::loadedChanged);
    onEvent(this, {QEvent::Resize, QEvent::LayoutRequest}, [this] { shareHeight(); });
    connect(undo_, &LinkButton::clicked, rebuild_, &QuickRebuild::undo);
    connect(rebuild_, &QuickRebuild::changed, this, &IndexHealthPanel::refresh);
    afterRestyle(this, [this] {
        model_->retranslate();
        refresh();
    });
}

void IndexHealthPanel::setHealth(std::shared_ptr<const core::IndexHealth> health)
{
    health_ = std::move(health);
    model_->setHealth(health_, context_.checks.coverage().isComplete());
    refresh();
}

void IndexHealthPanel::setCompact(bool compact)
{
    if (header_->isHidden() != compact) {
        header_->setVisible(!compact);
        gaps_->setVisible(!compact);
        refresh();
    }
}

bool IndexHealthPanel::isLoaded() const
{
    return advice_->isLoaded() && gaps_->isLoaded();
}

/// The gaps get what the table leaves. The button counts even while there is none, so that no finding folds them.
void IndexHealthPanel::shareHeight()
{
    constexpr int kMostRows = 10;
    constexpr int kHeadersAndButton = 120;
    const int rows = std::min(model_->rowCount(), kMostRows) * table_->verticalHeader()->defaultSectionSize();
    gaps_->offerHeight(gaps_->isHidden() ? 0 : height() - scaled(kHeadersAndButton) - rows);
    unit_->setVisible(width() >= scaled(440));
}

void IndexHealthPanel::forgetFile()
{
    gaps_->setFile(nullptr, core::IndexFile::OffsetIndex);
}

void IndexHealthPanel::showFile(std::size_t row, core::IndexFile file)
{
    gaps_->setFile({health_, &health_->segments.at(row)}, file);
    table_->showRow(static_cast<int>(std::ranges::find(model_->order(), row) - model_->order().begin()));
}

void IndexHealthPanel::press()
{
    if (std::set<std::string> ids = rebuild_->offerForIndexes().ids; !ids.empty()) {
        button_->setMinimumWidth(button_->width()); // a shorter text would move Undo under the pointer
        rebuild_->start(std::move(ids));
    }
}

void IndexHealthPanel::refresh()
{
    if (health_ == nullptr) {
        return;
    }
    const std::size_t quickFiles = rebuild_->offerForIndexes().files;

    header_->setTexts(tr("Index health"), countText(quickFiles));
    unit_->setText(tr("entries in each file"));
    setQuiet(unit_, secondaryFont());
    refreshTable();
    refreshButtons(quickFiles);
    refreshNote(quickFiles);
    shareHeight();
}

QString IndexHealthPanel::countText(std::size_t quickFiles) const
{
    const QString files = formatCount(health_->files);
    if (health_->faulty > 0) {
        const QString text =
            quickFiles == health_->faulty ? tr("%1 of %2 need a rebuild") : tr("%1 of %2 have a problem");
        return text.arg(formatCount(health_->faulty), files);
    }

    const Document& document = context_.document;
    const auto hasCorruptLog = [](const core::SegmentIndexHealth& each) { return each.logFault.has_value(); };
    if (context_.checks.coverage().isComplete() && std::ranges::none_of(health_->segments, hasCorruptLog)) {
        return tr("all %1 are valid").arg(files);
    }
    return document.stage() == Document::Stage::Ready ? tr("not all could be checked") : tr("checking…");
}

void IndexHealthPanel::refreshTable()
{
    // Kafka writes a transaction index only for a segment with aborted transactions, so most partitions have none.
    const auto hasTxnIndex = [](const core::SegmentIndexHealth& each) {
        const core::IndexFileHealth& file = each.of(core::IndexFile::TxnIndex);
        return file.exists || !file.faults.empty();
    };
    table_->setAccessibleName(tr("Index health"));
    table_->horizontalHeader()->setFixedHeight(scaled(27));
    table_->setColumnHidden(IndexHealthModel::kTxnIndex, std::ranges::none_of(health_->segments, hasTxnIndex));

    // Widths are counted in digits of the fixed font, and what has a problem is bold.
    const auto digitsFor = [](const QString& text, int more) {
        return (QFontMetrics(bold(secondaryFont())).horizontalAdvance(text) + more) /
                   QFontMetrics(fixedFont()).horizontalAdvance(u'0') +
               1;
    };
    std::vector<int> widths{digitsFor(formatSegment(health_->segments.back().base.value), 6)};
    for (const core::IndexFile file : core::kIndexFiles) {
        const auto entriesOf = [file](const core::SegmentIndexHealth& each) { return each.of(file).entries; };
        const std::size_t most = entriesOf(*std::ranges::max_element(health_->segments, {}, entriesOf));
        widths.push_back(std::max(digitsFor(formatCount(most), scaled(26)), digitsFor(tr("none"), scaled(26))));
    }
    widths.push_back(0);
    table_->setWidths(widths);
    table_->verticalHeader()->setDefaultSectionSize(scaled(26));
}

bool IndexHealthPanel::canPlan() const
{
    const Document& document = context_.document;
    return health_->faulty > 0 && document.stage() == Document::Stage::Ready && !pathOnDisk(document).empty() &&
           !isOnFailingDisk(document);
}

bool IndexHealthPanel::isBusy() const
{
    const Document& document = context_.document;
    return context_.jobs.isWriting() || (document.stage() != Document::Stage::Ready && !rebuild_->outcome().isEmpty());
}

/// The button never undoes, and stays in its place when its work is done, so that the second click of a double click
/// does nothing.
void IndexHealthPanel::refreshButtons(std::size_t quickFiles)
{
    const bool rebuilds = quickFiles > 0;
    const bool isDone = !rebuilds && rebuild_->canUndo();

    if (!context_.jobs.isWriting()) { // meanwhile, the button keeps its place and the focus
        button_->setText(rebuilds ? tr("Rebuild %Ln index(es)", nullptr, pluralCount(quickFiles)) : tr("Rebuilt"));
        button_->setProperty("primary", rebuilds);
        button_->setIcon(rebuilds ? icon(QStringLiteral("wrench"), Tint::OnAccent) : QIcon());
        if (!rebuilds && button_->hasFocus()) { // Qt would pass the focus on to Undo
            table_->setFocus();
        }
        button_->setEnabled(rebuilds);
    }
    button_->setVisible(rebuilds || isDone || (isBusy() && button_->isVisible()));
    button_->setToolTip(tr("No records are changed. This can be undone."));
    button_->setFont(bold(bodyFont()));
    button_->setFixedHeight(scaled(30));

    offerButton(undo_, rebuild_->canUndo() ? tr("Undo") : QString());
}

/// Why there is no rebuild.
QString IndexHealthPanel::rebuildHint(std::size_t quickFiles) const
{
    const Document& document = context_.document;
    if (context_.jobs.isWriting()) {
        return tr("Writing…");
    }
    if (quickFiles > 0) {
        return {};
    }
    if (isOnFailingDisk(document)) {
        return failingDiskText();
    }
    if (document.isLive()) {
        return tr("Stop the broker before rebuilding.");
    }
    if (canPlan()) {
        return tr("A rebuild alone does not fix this.");
    }
    if (document.stage() == Document::Stage::Ready && health_->faulty > 0) {
        return tr("These files are not on disk, so they cannot be rebuilt.");
    }
    return {};
}

/// The note is the outcome of the last rebuild, or else the hint.
void IndexHealthPanel::refreshNote(std::size_t quickFiles)
{
    const QString hint = rebuildHint(quickFiles);
    const bool hasOutcome = !rebuild_->outcome().isEmpty();
    const bool showsHint = !hint.isEmpty() && (health_->faulty > 0 || isBusy());

    note_->setText(hasOutcome ? rebuild_->outcome() : hint);
    note_->setVisible(showsHint || hasOutcome);
    setQuiet(note_, secondaryFont());
    if (rebuild_->hasFailed()) {
        setInk(note_, Tints::current().foreground(Look::Loss));
    }
}

} // namespace ui
