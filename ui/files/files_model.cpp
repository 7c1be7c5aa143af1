#include "ui/files/files_model.h"

#include <algorithm>

#include "ui/document/checks.h"
#include "ui/document/following.h"
#include "ui/document/names.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

QString iconOf(const core::FileName& name)
{
    using enum core::FileKind;
    static const QMap<core::FileKind, const char*> icons = {{Log, "log"},
                                                            {OffsetIndex, "offset-index"},
                                                            {TimeIndex, "time-index"},
                                                            {TxnIndex, "txn-index"},
                                                            {ProducerSnapshot, "snapshot"},
                                                            {KraftSnapshot, "snapshot"},
                                                            {PartitionMetadata, "metadata"},
                                                            {MetaProperties, "metadata"},
                                                            {QuorumState, "metadata"},
                                                            {CleanShutdown, "marker"},
                                                            {Lock, "lock"},
                                                            {Foreign, "file"}};
    return QLatin1String(icons.value(name.kind, "checkpoint"));
}

/// A file named by an offset reads better with the offset as it is shown everywhere.
QString shortName(const core::NamedFile& file)
{
    const std::string& name = file.entry.name;
    const std::size_t dot = name.find('.');
    if (!file.name.base || !file.name.canonical || dot == std::string::npos) {
        return escapedName(name);
    }
    return QStringLiteral("%1 %2").arg(formatSegment(file.name.base->value), escapedName(name.substr(dot)));
}

QString keyOf(const QString& dir, const QString& file)
{
    return dir + QLatin1Char('/') + file;
}

} // namespace

FilesModel::FilesModel(const Document& document, QObject* parent)
    : QAbstractItemModel(parent)
    , document_(document)
{
    connect(&document, &Document::glanceReady, this, &FilesModel::rebuild);
    connect(&Following::of(document), &Following::logGrew, this, &FilesModel::growActiveSegment);
    connect(&Checks::of(document), &Checks::findingsChanged, this, &FilesModel::refreshLooks);
    build();
}

void FilesModel::growActiveSegment()
{
    const core::Segment& active = document_.partition()->segments.back();
    const Node& segment = nodes_[static_cast<std::size_t>(bySegment_.value(active.base.value))];
    const std::uint64_t added = active.log.size - segment.size;
    for (int id = segment.children.front(); id >= 0; id = nodes_[static_cast<std::size_t>(id)].parent) {
        nodes_[static_cast<std::size_t>(id)].size += added;
        emit dataChanged(indexOf(id, kSize), indexOf(id, kSize));
    }
}

int FilesModel::add(int parent, Node node)
{
    std::vector<int>& siblings = parent < 0 ? roots_ : nodes_[static_cast<std::size_t>(parent)].children;
    const int id = static_cast<int>(nodes_.size());
    node.parent = parent;
    node.row = static_cast<int>(siblings.size());
    siblings.push_back(id); // before nodes_ grows and moves
    if (!node.file.isEmpty()) {
        byFile_.insert(keyOf(node.dir, node.file), id);
    }
    if (node.kind == Kind::Segment && node.segment) {
        bySegment_.insert(node.segment->value, id);
    }
    nodes_.push_back(std::move(node));
    return id;
}

void FilesModel::addFile(int parent, const core::DirEntry& entry, const core::FileName& name, const QString& shown,
                         const QString& dir)
{
    add(parent, {.name = shown,
                 .file = decodedName(entry.name),
                 .dir = dir,
                 .segment = dir.isEmpty() ? std::nullopt : name.base,
                 .size = entry.size,
                 .icon = iconOf(name)});
}

void FilesModel::build()
{
    nodes_.clear();
    roots_.clear();
    byFile_.clear();
    bySegment_.clear();
    if (!document_.hasGlance()) {
        return;
    }
    const core::PartitionDir* partition = document_.partition();
    if (partition != nullptr) {
        const QString dir = decodedName(partition->dir);
        constexpr std::size_t kOtherNodes = 16;
        nodes_.reserve(partition->segments.size() + partition->files.size() + kOtherNodes);
        byFile_.reserve(static_cast<qsizetype>(partition->files.size() + kOtherNodes));
        Node top{
            .kind = Kind::Partition, .name = escapedName(partition->dir), .dir = dir, .icon = QStringLiteral("folder")};
        for (const core::NamedFile& file : partition->files) {
            top.size += file.entry.size;
        }
        const int root = add(-1, std::move(top));
        std::vector<const core::NamedFile*> rest;
        for (const core::Segment& segment : partition->segments) {
            add(root, {.kind = Kind::Segment,
                       .name = formatSegment(segment.base.value),
                       .dir = dir,
                       .segment = segment.base,
                       .size = segment.log.size,
                       .icon = QStringLiteral("log")});
        }
        const auto isCompanion = [this](const core::NamedFile& file) {
            return file.name.state == core::FileState::Live && file.name.base && file.name.canonical &&
                   bySegment_.contains(file.name.base->value) && file.name.kind != core::FileKind::KraftSnapshot;
        };
        for (const core::NamedFile& file : partition->files) {
            if (!isCompanion(file)) {
                rest.push_back(&file);
            }
        }
        // Companions in the order that people name them, not in that of the directory.
        for (const core::FileKind kind : {core::FileKind::Log, core::FileKind::OffsetIndex, core::FileKind::TimeIndex,
                                          core::FileKind::TxnIndex, core::FileKind::ProducerSnapshot}) {
            const QString shown = QString::fromStdString(std::string(core::kindName(kind)));
            for (const core::NamedFile& file : partition->files) {
                if (file.name.kind == kind && isCompanion(file)) {
                    addFile(bySegment_.value(file.name.base->value), file.entry, file.name, shown, dir);
                }
            }
        }
        if (!rest.empty()) {
            const int state = add(
                root, {.kind = Kind::StateGroup, .name = tr("Partition state"), .icon = QStringLiteral("checkpoint")});
            for (const core::NamedFile* file : rest) {
                addFile(state, file->entry, file->name, shortName(*file), dir);
            }
        }
    }
    const core::RootState& rootState = *document_.glance().root;
    if (rootState.known) {
        const int root =
            add(-1, {.kind = Kind::RootGroup, .name = tr("Log directory"), .icon = QStringLiteral("folder")});
        if (!rootState.cleanMarker) {
            //: a file that is not there
            const QString absent = tr("absent");
            add(root, {.kind = Kind::Absent,
                       .name = QStringLiteral(".kafka_cleanshutdown"),
                       .icon = QStringLiteral("marker"),
                       .state = absent});
        }
        for (const core::NamedFile& file : rootState.files) {
            if (file.name.kind == core::FileKind::Foreign) {
                continue;
            }
            addFile(root, file.entry, file.name, escapedName(file.entry.name), {});
            if (file.name.kind == core::FileKind::Lock && rootState.lock != core::LockState::Unknown) {
                //: whether a broker holds the lock file
                nodes_.back().state = rootState.lock == core::LockState::Held ? tr("held") : tr("free");
            }
        }
    }
    markLooks();
}

void FilesModel::markLooks()
{
    for (Node& node : nodes_) {
        node.look.reset();
    }
    for (const core::Finding& finding : Checks::of(document_).findings()) {
        const Look look = lookOf(finding.severity, finding.harmless);
        if (look >= Look::Ok) {
            continue;
        }
        int at = byFile_.value(keyOf(decodedName(finding.dir), decodedName(finding.file)), -1);
        if (at < 0 && finding.segment) {
            at = bySegment_.value(finding.segment->value, -1);
        }
        if (at < 0 && !roots_.empty()) {
            at = roots_.front();
        }
        for (; at >= 0; at = nodes_[static_cast<std::size_t>(at)].parent) {
            std::optional<Look>& worst = nodes_[static_cast<std::size_t>(at)].look;
            worst = worst ? std::min(*worst, look) : look;
        }
    }
}

void FilesModel::rebuild()
{
    beginResetModel();
    build();
    endResetModel();
}

void FilesModel::refreshLooks()
{
    // The tree searches its rows for each dataChanged(), which is quadratic with one signal per segment.
    emit layoutAboutToBeChanged();
    markLooks();
    emit layoutChanged();
}

QModelIndex FilesModel::indexOf(int id, int column) const
{
    return id < 0 ? QModelIndex()
                  : createIndex(nodes_[static_cast<std::size_t>(id)].row, column, static_cast<quintptr>(id));
}

QModelIndex FilesModel::index(int row, int column, const QModelIndex& parent) const
{
    if (!hasIndex(row, column, parent)) {
        return {};
    }
    const std::vector<int>& siblings = parent.isValid() ? node(parent).children : roots_;
    return createIndex(row, column, static_cast<quintptr>(siblings[static_cast<std::size_t>(row)]));
}

QModelIndex FilesModel::parent(const QModelIndex& child) const
{
    return child.isValid() ? indexOf(node(child).parent) : QModelIndex();
}

int FilesModel::rowCount(const QModelIndex& parent) const
{
    if (parent.column() > 0) {
        return 0;
    }
    return static_cast<int>(parent.isValid() ? node(parent).children.size() : roots_.size());
}

int FilesModel::columnCount(const QModelIndex&) const
{
    return kColumns;
}

QString FilesModel::toolTipOf(const Node& node) const
{
    if (node.kind == Kind::Absent) {
        return tr("%1 is absent: the broker had an unclean shutdown or is still running.").arg(node.name);
    }
    return node.file.isEmpty() ? node.name : tr("%1, %2 bytes").arg(shownName(node.file), formatCount(node.size));
}

QVariant FilesModel::data(const QModelIndex& index, int role) const
{
    if (!checkIndex(index, CheckIndexOption::IndexIsValid)) {
        return {};
    }
    const Node& at = node(index);
    switch (role) {
    case Qt::DisplayRole:
        if (index.column() == kName) {
            return at.name;
        }
        if (!at.state.isEmpty()) {
            return at.state;
        }
        return at.kind == Kind::StateGroup || at.kind == Kind::RootGroup ? QString() : formatBytes(at.size);
    case Qt::DecorationRole:
        if (index.column() != kName) {
            return {};
        }
        // A place with damage shows its glyph in the place of its icon.
        return at.look && at.kind != Kind::Partition
                   ? QVariant(glyphIcon(*at.look))
                   : QVariant(icon(at.icon, at.kind == Kind::Absent ? Tint::Disabled : Tint::Text2));
    case Qt::FontRole:
        return index.column() == kName && (at.kind == Kind::Partition || at.kind == Kind::RootGroup)
                   ? QVariant(bold(bodyFont()))
                   : QVariant();
    case Qt::ForegroundRole:
        if (index.column() == kSize) {
            return Tints::current().color(Tint::Text2);
        }
        return at.kind == Kind::Absent ? QVariant(Tints::current().color(Tint::Disabled)) : QVariant();
    case Qt::TextAlignmentRole:
        return index.column() == kSize ? QVariant(static_cast<int>(Qt::AlignTrailing | Qt::AlignVCenter)) : QVariant();
    case Qt::ToolTipRole:
        return literalToolTip(toolTipOf(at));
    case Qt::AccessibleTextRole:
        if (index.column() == kName && at.look) {
            //: a file in the tree, for a screen reader
            return tr("%1, has findings").arg(at.name);
        }
        return {};
    case kFileRole:
        return at.file;
    case kLookRole:
        return at.look ? QVariant(static_cast<int>(*at.look)) : QVariant();
    case kSegmentRole:
        return at.segment ? QVariant(static_cast<qlonglong>(at.segment->value)) : QVariant();
    default:
        return {};
    }
}

QVariant FilesModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    if (orientation == Qt::Horizontal && role == Qt::DisplayRole) {
        return section == kName ? tr("Files") : tr("Size");
    }
    if (role == Qt::TextAlignmentRole) {
        return static_cast<int>((section == kName ? Qt::AlignLeading : Qt::AlignTrailing) | Qt::AlignVCenter);
    }
    return {};
}

Qt::ItemFlags FilesModel::flags(const QModelIndex& index) const
{
    if (!index.isValid()) {
        return Qt::NoItemFlags;
    }
    const Node& at = node(index);
    const bool selectable = at.kind != Kind::Absent;
    return Qt::ItemIsEnabled | (selectable ? Qt::ItemIsSelectable : Qt::NoItemFlags);
}

QModelIndex FilesModel::find(const Selection& selection) const
{
    if (!selection.file.isEmpty()) {
        const int file = byFile_.value(keyOf(selection.dir, selection.file), -1);
        if (file >= 0) {
            return indexOf(file);
        }
    }
    if (selection.segment) {
        return indexOf(bySegment_.value(selection.segment->value, -1));
    }
    return {};
}

std::optional<Selection> FilesModel::selectionAt(const QModelIndex& index) const
{
    if (!index.isValid()) {
        return std::nullopt;
    }
    const Node& at = node(index);
    Selection selection;
    selection.dir = at.dir;
    selection.segment = at.segment;
    switch (at.kind) {
    case Kind::Partition:
        return selection;
    case Kind::Segment: {
        const core::Segment* segment = document_.partition()->segment(*at.segment);
        selection.file = segment == nullptr ? QString() : decodedName(segment->log.name);
        selection.offset = at.segment;
        return selection;
    }
    case Kind::File:
        selection.file = at.file;
        return selection;
    case Kind::StateGroup:
    case Kind::RootGroup:
    case Kind::Absent:
        break;
    }
    return std::nullopt;
}

} // namespace ui
