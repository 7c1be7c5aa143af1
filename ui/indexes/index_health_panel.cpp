#include "ui/indexes/index_health_panel.h"

#include <QHeaderView>
#include <QPushButton>

#include <algorithm>
#include <numeric>

#include "ui/document/change_work.h"
#include "ui/document/document.h"
#include "ui/indexes/indexes_table.h"
#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/link_button.h"
#include "ui/look/panel_header.h"
#include "ui/look/row_table.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/quick_rebuild.h"

namespace ui {

core::RebuildRequest rebuildOfFaulty(std::span<const core::Finding> findings)
{
    core::RebuildRequest request{.kinds = {}};
    for (const core::Finding& finding : findings) {
        const std::optional<core::IndexFile> file = core::indexFileOf(finding.file);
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
        std::ranges::stable_sort(order_, {}, [this](std::size_t row) {
            const core::SegmentIndexHealth& segment = health_->segments[row];
            const core::IndexFileHealth& worst = segment.of(segment.worstFile());
            return worst.hasProblem() ? 0 : segment.logFault ? 1 : worst.faults.empty() ? 3 : 2;
        });
    }
    endResetModel();
}

QVariant IndexHealthModel::fileData(const core::SegmentIndexHealth& segment, core::IndexFile which, int role) const
{
    const core::IndexFileHealth& file = segment.of(which);
    const core::IndexFault* const fault = file.worst();
    const bool marked = fault != nullptr && !fault->finding.harmless;
    const bool judged = checked_ && !segment.logFault;
    if (role == RemarkDelegate::kGlyphRole && (marked || (file.exists && judged))) {
        return static_cast<int>(marked ? lookOf(fault->finding.severity) : Look::Ok);
    }
    if (role == Qt::DisplayRole) {
        return fault != nullptr && (marked || judged) ? localized(file.headline)
               : !file.exists                         ? QStringLiteral("–")
               : judged                               ? tr("Valid")
                                                      : QStringLiteral("?");
    }
    if (role == Qt::ToolTipRole && (fault != nullptr || (file.exists && !judged))) {
        return literalToolTip(fault != nullptr ? localized(fault->finding.sentence)
                                               : tr("Not all entries were checked."));
    }
    return {};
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
    if (index.column() == kSegment) {
        return role == Qt::DisplayRole                      ? formatOffset(segment.base.value)
               : role == Qt::FontRole && worst.hasProblem() ? bold(bodyFont())
                                                            : QVariant();
    }
    if (index.column() < kState) {
        return fileData(segment, core::kIndexFiles.at(static_cast<std::size_t>(index.column() - kFirstFile)), role);
    }
    switch (role) {
    case Qt::DisplayRole:
        return ofLog ? tr("Corrupt log") : localized(worst.headline);
    case RemarkDelegate::kRemarkRole:
        return ofLog ? tr("see Health") : localized(worst.detail);
    case RemarkDelegate::kLookRole:
        return ofLog                ? static_cast<int>(lookOf(*segment.logFault))
               : worst.hasProblem() ? static_cast<int>(lookOf(worst.worst()->finding.severity))
                                    : QVariant();
    case Qt::FontRole:
        return secondaryFont();
    default:
        return role == Qt::ToolTipRole ? fileData(segment, segment.worstFile(), role) : QVariant();
    }
}

TableModel::Head IndexHealthModel::head(int column) const
{
    if (column == kSegment || column == kState) {
        return column == kSegment ? Head{tr("Segment"), Qt::AlignRight} : Head{{}, Qt::AlignLeft, tr("State")};
    }
    return {QLatin1String(core::suffixOf(core::kIndexFiles.at(static_cast<std::size_t>(column - kFirstFile)))),
            Qt::AlignHCenter};
}

IndexHealthPanel::IndexHealthPanel(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , rebuild_(new QuickRebuild(context, this))
    , header_(new PanelHeader(this))
    , count_(new ElidedLabel(header_))
    , table_(new RowTable(this))
    , model_(new IndexHealthModel(this))
    , button_(newButton(this, "indexes.rebuild", [this] { press(); }))
    , plan_(new LinkButton(this))
    , undo_(new LinkButton(this))
    , note_(new ElidedLabel(this))
{
    count_->setObjectName(QStringLiteral("indexes.count"));
    table_->setObjectName(QStringLiteral("indexes.health"));
    plan_->setObjectName(QStringLiteral("indexes.plan"));
    note_->setObjectName(QStringLiteral("indexes.note"));
    header_->add(count_, 1);
    table_->setModel(model_);
    table_->setItemDelegate(new RemarkDelegate(table_));
    table_->setMinimumHeight(1);
    note_->setWrapping(3);
    QBoxLayout* const actions = layRow(nullptr, {button_, plan_, undo_, boxStretch()}, {}, 16);
    layColumn(this, {header_, {table_, 1}, layColumn(nullptr, {actions, note_}, {12, 6, 12, 6}, 4)}, {1, 0, 0, 0});
    setGround(this, Tint::Base, Qt::LeftEdge);
    const auto choose = [this](const QModelIndex& index) {
        const std::size_t row = model_->order().at(static_cast<std::size_t>(index.row()));
        const auto file = static_cast<std::size_t>(index.column() - IndexHealthModel::kFirstFile);
        emit chosen(row,
                    file < core::kIndexFiles.size() ? core::kIndexFiles.at(file) : health_->segments[row].worstFile());
    };
    connect(table_, &RowTable::rowChosen, this, choose);
    connect(table_, &RowTable::clicked, this, choose);
    connect(plan_, &LinkButton::clicked, this, &IndexHealthPanel::plan);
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
    model_->setHealth(health_, context_.document.coverage().isComplete());
    refresh();
}

void IndexHealthPanel::setCompact(bool compact)
{
    if (header_->isHidden() != compact) {
        header_->setVisible(!compact);
        refresh();
    }
}

void IndexHealthPanel::showSegment(std::size_t row)
{
    table_->showRow(static_cast<int>(std::ranges::find(model_->order(), row) - model_->order().begin()));
}

std::vector<const core::Finding*> IndexHealthPanel::problems(bool quick) const
{
    std::vector<const core::Finding*> found;
    std::set<std::string> barred; // a repair takes all findings of an id
    for (const core::Finding& finding : context_.document.findings()) {
        if (core::indexFileOf(finding.file) && core::isProblem(finding)) {
            found.push_back(&finding);
            if (quick && !barred.contains(finding.id) && !rebuild_->allows(finding)) {
                barred.insert(finding.id);
            }
        }
    }
    std::erase_if(found, [&barred](const core::Finding* finding) { return barred.contains(finding->id); });
    return found;
}

void IndexHealthPanel::press()
{
    std::set<std::string> ids;
    for (const core::Finding* const finding : problems(true)) {
        ids.insert(finding->id);
    }
    if (!ids.empty()) {
        rebuild_->start(std::move(ids));
    } else if (rebuild_->canUndo()) {
        rebuild_->undo();
    } else {
        plan();
    }
}

void IndexHealthPanel::plan()
{
    RepairRequest request{.verb = RepairRequest::Verb::Findings, .lossless = true};
    for (const core::Finding* const finding : problems(true)) {
        request.ids.insert(finding->id);
    }
    request.ids.empty() ? context_.pages.planFix() : context_.pages.planRepair(request);
}

void IndexHealthPanel::refresh()
{
    if (health_ == nullptr) {
        return;
    }
    const Document& document = context_.document;
    const bool ready = document.stage() == Document::Stage::Ready;
    const bool checked =
        document.coverage().isComplete() &&
        std::ranges::none_of(health_->segments, [](const auto& each) { return each.logFault.has_value(); });
    std::set<std::string_view> quick;
    for (const core::Finding* const finding : problems(true)) {
        quick.insert(finding->file);
    }
    const QString files = formatCount(health_->files);
    header_->setTitle(tr("Index health"));
    table_->setAccessibleName(tr("Index health"));
    count_->setText(health_->faulty > 0 ? (quick.size() == health_->faulty ? tr("%1 of %2 need a rebuild")
                                                                           : tr("%1 of %2 have a problem"))
                                              .arg(formatCount(health_->faulty), files)
                    : checked ? tr("all %1 are valid").arg(files)
                    : ready   ? tr("not all could be checked")
                              : tr("checking…"));
    table_->horizontalHeader()->setFixedHeight(scaled(27));
    table_->setColumnHidden(IndexHealthModel::kState - 1, std::ranges::none_of(health_->segments, [](const auto& each) {
                                return each.files.back().exists || !each.files.back().faults.empty();
                            }));
    table_->setWidths({static_cast<int>(formatOffset(health_->segments.back().base.value).size()) + 1, 2, 2, 2, 0});
    table_->verticalHeader()->setDefaultSectionSize(scaled(32));

    const bool undoes = quick.empty() && rebuild_->canUndo();
    const bool plans = health_->faulty > 0 && ready && !pathOnDisk(document).empty();
    const bool busy = document.isWriting() || (!ready && !rebuild_->outcome().isEmpty());
    if (!document.isWriting()) { // the button keeps its place and the focus
        button_->setText(undoes           ? tr("Undo rebuild")
                         : !quick.empty() ? tr("Rebuild %Ln index(es)", nullptr, pluralCount(quick.size()))
                                          : tr("Plan repair…"));
        button_->setProperty("primary", !quick.empty());
        button_->setIcon(icon(undoes ? QStringLiteral("undo") : QStringLiteral("wrench"),
                              quick.empty() ? Tint::Text : Tint::OnAccent));
    }
    button_->setVisible(undoes || plans || busy || !quick.empty());
    button_->setFont(bold(bodyFont()));
    button_->setFixedHeight(scaled(32));
    offerButton(plan_, quick.empty() || !plans ? QString() : tr("Show plan"));
    offerButton(undo_, rebuild_->canUndo() && !undoes ? tr("Undo") : QString());
    const QString advice = document.isWriting() ? tr("Writing…")
                           : !quick.empty()     ? tr("No records change. Can be undone.")
                           : document.isLive()  ? tr("Stop the broker before rebuilding.")
                           : plans              ? tr("A rebuild alone does not fix this.")
                           : ready && health_->faulty > 0
                               ? tr("These files are not on disk, so they cannot be rebuilt.")
                               : QString();
    note_->setText(rebuild_->outcome().isEmpty() ? advice : rebuild_->outcome());
    const bool advises = !advice.isEmpty() && (health_->faulty > 0 || busy) && (quick.empty() || !header_->isHidden());
    note_->setVisible(advises || !rebuild_->outcome().isEmpty());
    setQuiet(count_, secondaryFont());
    setQuiet(note_, secondaryFont());
    if (rebuild_->hasFailed()) {
        setInk(note_, Tints::current().foreground(Look::Loss));
    }
}

} // namespace ui
