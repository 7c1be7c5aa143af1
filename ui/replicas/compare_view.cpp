#include "ui/replicas/compare_view.h"

#include <QComboBox>

#include <algorithm>

#include "core/io/path.h"
#include "core/storage/open/open_input.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"
#include "ui/document/pins.h"
#include "ui/document/scope_records.h"
#include "ui/document/selection.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

/// The QFileDialog::FileMode of a choice that opens a dialog.
constexpr int kBrowseModeRole = Qt::UserRole + 1;

std::vector<CaseReplica> peersOfOpenReplica(const Document& document)
{
    std::vector<CaseReplica> peers = document.hasGlance() ? document.replicasOfPartition() : std::vector<CaseReplica>();
    std::erase_if(peers, [&](const CaseReplica& each) { return decodedName(each.dir) == document.place(); });
    return peers;
}

/// What a worker needs to compare.
struct CompareJob {
    std::shared_ptr<const Glance> glance;
    std::shared_ptr<const core::RecordList> records;
    std::vector<CaseReplica> peers;
    std::string other;

    core::Result<core::DiffInput> input(const core::RunContext& context) const
    {
        // Another replica of the case is not opened again, because it may be in an archive.
        const core::PartitionDir& own = *glance->partition;
        const bool isInCase = glance->map->find(other) != nullptr;
        const core::Result<core::Opened> opened =
            isInCase ? core::selectPartition(glance->opened, other) : core::openInput(other, context);
        const auto replica = opened ? core::partitionToCompare(opened.value(), own.dir) : opened.error();
        auto sides = replica ? core::diffOfReplicas(own, replica.value(), {glance->opened.file, opened.value().file})
                             : replica.error();
        if (!sides) {
            return sides;
        }

        sides.value().sides[core::kLeftSide].dir = core::selectedPartition(glance->opened);
        std::string& shownDir = sides.value().sides[core::kRightSide].dir;
        shownDir = opened.value().file.empty() ? other : core::parentPath(other);
        if (opened.value().partitionDir.empty()) {
            shownDir = core::joinPath(shownDir, own.dir);
        }
        // A path can lead to one of the peers, which would then vote twice.
        for (const CaseReplica& peer : peers) {
            if (!isInCase || peer.dir == other) {
                continue;
            }
            if (const auto voter = core::partitionToCompare(core::selectPartition(glance->opened, peer.dir), own.dir)) {
                sides.value().voters.push_back(voter.value());
            }
        }
        return sides;
    }

    core::Result<ShownDifference> operator()(const core::RunContext& context) const
    {
        const core::Result<core::DiffInput> sides = input(context);
        ASSIGN_OR_RETURN(const auto found, sides ? core::Difference::find(sides.value(), context) : sides.error());
        ShownDifference shown{found};
        if (!records->names().empty()) {
            const auto listed = records->open(0, context);
            shown.decoder = listed ? listed.value()->decoder : shown.decoder;
        }
        return shown;
    }
};

} // namespace

CompareView::CompareView(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , label_(new QLabel(this))
    , choices_(new QComboBox(this))
    , panel_(new DiffPanel(context.document, this))
{
    choices_->setObjectName(QStringLiteral("compare.with"));
    choices_->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choices_->setMinimumContentsLength(8);
    panel_->toolbar().insertWidget(0, label_);
    panel_->toolbar().insertWidget(1, choices_);
    layColumn(this, {panel_});
    setFocusProxy(panel_);
    panel_->offerPin(context, [this] { return other_; });
    connect(&Pins::of(context.document), &Pins::comparisonWanted, this, [this](const Pin& pin) {
        // Any other name would be opened as a path, and the pin may come from a forged case.
        const bool isOfCase = context_.document.caseMap().find(encodedName(pin.comparedWith)) != nullptr;
        if (isOfCase || !pin.comparedPath.isEmpty()) {
            compareWith(isOfCase ? pin.comparedWith : pin.comparedPath);
        }
        pinned_ = pin.place.offset;
    });

    connect(choices_, &QComboBox::activated, this, &CompareView::takeChoice);
    connect(&diff(), &DiffView::changed, this, &View::loadedChanged, Qt::QueuedConnection);
    connect(&diff(), &DiffView::currentChosen, this, &CompareView::selectCurrent);
    connect(&diff(), &DiffView::activated, this, [this] {
        if (selectCurrent()) {
            context_.pages.show(QStringLiteral("bytes"));
        }
    });
    connect(&context.document, &Document::glanceReady, this, &CompareView::takeGlance);
    onEvent(this, {QEvent::Show}, [this] { load(); });
    onRestyle(this, [this] { refreshChoices(); });
    takeGlance();
}

bool CompareView::isLoaded() const
{
    return !isComparing_ && diff().isLoaded();
}

bool CompareView::isOtherInCase() const
{
    return context_.document.hasGlance() && context_.document.caseMap().find(encodedName(other_)) != nullptr;
}

/// A reload keeps the other side.
void CompareView::takeGlance()
{
    const Document& document = context_.document;
    const std::optional<QString> place = document.hasGlance() ? std::optional(document.place()) : std::nullopt;
    compareWith(std::exchange(place_, place) == place ? other_ : bestPeer());
}

/// The most complete one for a replica that lacks offsets. Beside a whole one, the least complete shows more.
QString CompareView::bestPeer() const
{
    const Document& document = context_.document;
    const std::vector<CaseReplica> peers = peersOfOpenReplica(document);
    if (peers.empty()) {
        return {};
    }
    const auto checked =
        context_.checks.caseAssessment() != nullptr ? context_.checks.caseAssessment() : context_.checks.assessment();
    const auto lack = [&](const CaseReplica& each) { return checked ? document.caseMap().lackOf(*checked, each) : 0; };
    const bool isWhole = document.openReplica() != nullptr && lack(*document.openReplica()) == 0;
    return decodedName((isWhole ? std::ranges::max(peers, {}, lack) : std::ranges::min(peers, {}, lack)).dir);
}

void CompareView::compareWith(const QString& other)
{
    other_ = other;
    pinned_.reset();
    isStale_ = true;
    isComparing_ = false;
    diff().setMessage({});
    refreshChoices();
    load();
}

void CompareView::load()
{
    Document& document = context_.document;
    if (!isStale_ || !isVisible() || other_.isEmpty() || document.partition() == nullptr) {
        return;
    }
    isStale_ = false;
    isComparing_ = true;
    diff().setMessage(tr("Comparing…"));
    context_.jobs.run<ShownDifference>(
        this, QStringLiteral("compare"), tr("Comparing the replicas"),
        CompareJob{document.sharedGlance(), ScopeRecords::of(document).list(), peersOfOpenReplica(document),
                   encodedName(other_)},
        [this](const core::Result<ShownDifference>& result) {
            if (!std::exchange(isComparing_, false)) {
                return;
            }
            if (result) {
                diff().setDifference(result.value());
                if (pinned_) {
                    diff().goToOffset(*pinned_);
                }
            } else if (result.error().code == core::Errc::Cancelled) {
                diff().setMessage(tr("The comparison was stopped. To repeat it, choose the other side again."));
            } else {
                diff().setMessage(tr("The comparison failed: %1.").arg(localized(result.error().message())));
            }
        });
}

void CompareView::takeChoice(int index)
{
    const QVariant mode = choices_->itemData(index, kBrowseModeRole);
    if (!mode.isValid()) {
        compareWith(choices_->itemData(index).toString());
        return;
    }
    refreshChoices(); // the dialog may be cancelled
    QFileDialog* const dialog =
        newFileDialog(this, tr("Compare with"), static_cast<QFileDialog::FileMode>(mode.toInt()));
    connect(dialog, &QFileDialog::fileSelected, this, &CompareView::compareWith);
    dialog->open();
}

void CompareView::refreshChoices()
{
    label_->setText(tr("Compare with"));
    choices_->setAccessibleName(label_->text());
    choices_->setPlaceholderText(tr("Choose"));
    choices_->setToolTip(other_.isEmpty() ? QString() : literalToolTip(shownName(other_)));
    choices_->clear();
    for (const CaseReplica& peer : peersOfOpenReplica(context_.document)) {
        choices_->addItem(context_.document.caseMap().brokerName(peer.broker), decodedName(peer.dir));
    }
    if (!other_.isEmpty() && choices_->findData(other_) < 0) {
        choices_->addItem(shortenedName(escapedName(core::lastName(encodedName(other_)))), other_);
    }
    const auto addDialog = [this](const QString& text, QFileDialog::FileMode mode) {
        choices_->addItem(text);
        choices_->setItemData(choices_->count() - 1, static_cast<int>(mode), kBrowseModeRole);
    };
    addDialog(tr("Folder…"), QFileDialog::Directory);
    addDialog(tr("File…"), QFileDialog::ExistingFile);

    choices_->setCurrentIndex(other_.isEmpty() ? -1 : choices_->findData(other_));
    if (other_.isEmpty()) {
        diff().setMessage(tr("To compare, choose another replica's folder or one of its files above."));
    }
}

/// Only the left side is in the open partition. Returns whether it has bytes in the current line.
bool CompareView::selectCurrent()
{
    const DiffLine* const line = diff().currentLine();
    const core::PartitionDir* const partition = context_.document.partition();
    if (!isVisible() || partition == nullptr || line == nullptr || line->sides[core::kLeftSide].block == nullptr) {
        return false;
    }
    const ByteLine& own = line->sides[core::kLeftSide];
    const std::string& file =
        diff().difference()->input().sides[core::kLeftSide].files[*line->item->files[core::kLeftSide]].name;
    const std::optional<std::uint64_t> marked = line->firstMarked(core::kLeftSide);
    const bool isDecompressed = own.block->isDecompressed();
    context_.selection.replace({.dir = decodedName(partition->dir),
                                .file = decodedName(file),
                                .segment = core::parseFileName(file).base,
                                .pos = marked.value_or(own.bytes().pos),
                                .length = marked ? 1 : own.bytes().bytes.size(),
                                .decompressed = isDecompressed,
                                .batch = isDecompressed ? std::optional(own.block->unit) : std::nullopt,
                                .offset = line->item->offset},
                               this);
    return true;
}

} // namespace ui
