#include "ui/plan/plan_bytes.h"

#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QStackedWidget>

#include <algorithm>
#include <cstring>

#include "core/segment/field_tree.h"
#include "ui/bytes/hex_view.h"
#include "ui/document/names.h"
#include "ui/document/preferences.h"
#include "ui/look/fonts.h"
#include "ui/look/panel_header.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"
#include "ui/plan/plan_decoded.h"

namespace ui {

namespace {

ByteSource sourceOf(const std::string& file, core::FileContent content,
                    const std::optional<core::FileContent>& offsetIndex = {})
{
    auto opened = std::make_shared<OpenedFile>();
    opened->file = escapedName(file);
    opened->name = core::parseFileName(file);
    opened->content = std::move(content);
    opened->offsetIndex = offsetIndex;
    return {std::move(opened), nullptr};
}

enum class ComparedFrom { Front, Back };

/// How many bytes are the same at one end of both, at most `most`.
std::size_t sameBytesAt(ComparedFrom end, core::Bytes a, core::Bytes b, std::size_t most,
                        const core::RunContext& context)
{
    std::size_t same = 0;
    const auto next = [&](core::Bytes bytes, std::size_t length) {
        return &bytes[end == ComparedFrom::Front ? same : bytes.size() - same - length];
    };
    for (const std::size_t length : {std::size_t{1} << 20, std::size_t{1} << 10, std::size_t{1}}) {
        while (most - same >= length && !context.stopRequested() &&
               std::memcmp(next(a, length), next(b, length), length) == 0) {
            same += length;
        }
    }
    return same;
}

/// Compares only what the step can have changed.
std::array<ByteSpan, 2> differenceOf(const core::PlanStep& step, core::Bytes before, core::Bytes after,
                                     const core::RunContext& context)
{
    std::size_t start = 0;
    if (step.only && before.size() == after.size()) {
        start = step.only->pos;
        before = before.subspan(start, step.only->length);
        after = after.subspan(start, step.only->length);
    }
    const std::size_t common = std::min(before.size(), after.size());
    const bool isPrefix = before.data() == after.data();
    const std::size_t front = isPrefix ? common : sameBytesAt(ComparedFrom::Front, before, after, common, context);
    const std::size_t same = front + sameBytesAt(ComparedFrom::Back, before, after, common - front, context);
    return {{{start + front, before.size() - same}, {start + front, after.size() - same}}};
}

/// What the step leaves: its own content, or so much of what is there.
core::FileContent contentAfter(const core::PlanStep& step, const core::Result<core::FileContent>& now)
{
    if (step.kind == core::StepKind::Write || step.kind == core::StepKind::Unlink || !now) {
        return step.wholeContent();
    }
    return now.value().prefix(step.sizeAfter);
}

constexpr std::size_t kMostText = std::size_t{64} << 10; // more is shown as bytes

bool isTextFile(core::FileKind kind)
{
    return kind == core::FileKind::LeaderEpochCheckpoint || kind == core::FileKind::PartitionMetadata ||
           (core::isRootFile(kind) && kind != core::FileKind::Lock);
}

/// Bytes of an entry, so that rows hold whole ones.
int entryBytes(const QString& file)
{
    return core::parseFileName(file.toStdString()).kind == core::FileKind::TimeIndex ? 12 : 8;
}

} // namespace

bool isLargeStep(const core::PlanStep& step)
{
    return std::max<std::uint64_t>(step.before.size, step.sizeAfter) > std::uint64_t{12} << 20;
}

core::Result<StepBytes> readStep(const core::PlanStep& step, const core::Result<core::FileContent>& now,
                                 const core::RunContext& context, const std::optional<core::FileContent>& offsetIndex)
{
    StepBytes bytes;
    if (step.file.empty()) {
        bytes.file = escapedName(step.dir);
        bytes.ofDirectory = true;
        bytes.sides = {sourceOf({}, {}), sourceOf({}, {})};
        return bytes;
    }
    if (step.before.exists && !now) {
        return now.error();
    }
    bytes.file = escapedName(step.file);
    bytes.existed = step.before.exists;
    bytes.goes = step.kind == core::StepKind::Unlink;
    bytes.sides = {sourceOf(step.file, step.before.exists ? now.value() : core::FileContent(), offsetIndex),
                   sourceOf(step.file, contentAfter(step, now), offsetIndex)};
    bytes.changed = differenceOf(step, bytes.sides[0].bytes(), bytes.sides[1].bytes(), context);
    if (context.stopRequested()) {
        return core::Error{core::Errc::Cancelled, "comparing the bytes was cancelled"};
    }
    bytes.isText = isTextFile(core::parseFileName(step.file).kind) && bytes.sides[0].bytes().size() <= kMostText &&
                   bytes.sides[1].bytes().size() <= kMostText;
    for (std::size_t side = 0; side < 2; ++side) {
        // Folding runs of equal bytes is not worth a pass over a segment.
        auto ranges = isLargeStep(step) ? std::vector<FoundRange>() : findRanges(bytes.sides[side], nullptr, context);
        if (!ranges) {
            return ranges.error();
        }
        bytes.ranges[side] = std::move(ranges).value();
        if (!bytes.isText) {
            const core::FieldsOf of{bytes.sides[side].file->content, core::parseFileName(step.file), {}, offsetIndex};
            core::Result<core::Field> fields = core::fieldsAt(of, bytes.changed[side].from, {}, context);
            if (!fields) {
                return fields.error();
            }
            bytes.fields[side] = std::make_shared<const core::Field>(std::move(fields).value());
        }
    }
    return bytes;
}

PlanBytes::PlanBytes(Preferences& preferences, QWidget* parent)
    : QWidget(parent)
    , preferences_(preferences)
    , header_(new PanelHeader(this))
    , place_(new ElidedLabel(this))
    , difference_(new ElidedLabel(this))
    , mode_(new QPushButton(this))
{
    setObjectName(QStringLiteral("plan.bytes"));
    place_->setElideMode(Qt::ElideMiddle);
    header_->add(place_, 1);
    header_->add(difference_);
    header_->addSpace(8);
    mode_->setObjectName(QStringLiteral("plan.decoded"));
    mode_->setCheckable(true);
    mode_->setFocusPolicy(Qt::TabFocus);
    header_->add(mode_);
    connect(mode_, &QPushButton::toggled, this, &PlanBytes::setDecoded);
    header_->addSpace(12);
    auto* row = layRow(nullptr, {});
    layColumn(this, {header_, {row, 1}});
    for (int i = 0; i < 2; ++i) {
        Side& side = sides_[static_cast<std::size_t>(i)];
        side.title = new QLabel(this);
        side.title->setContentsMargins(12, 5, 12, 3);
        side.cache = new HexCache(this);
        side.view = new HexView(*side.cache, this);
        side.title->setBuddy(side.view);
        side.decoded = new PlanDecoded(i == 0 ? Look::Loss : Look::Ok, this);
        side.stack = new QStackedWidget(this);
        side.stack->addWidget(side.view);
        side.stack->addWidget(side.decoded);
        if (i > 0) {
            row->addWidget(newRule(QFrame::VLine));
        }
        row->addLayout(layColumn(nullptr, {side.title, {side.stack, 1}}), 1);
        connect(side.cache, &HexCache::needed, this, [this, i](const std::vector<std::uint64_t>& numbers) {
            if (step_ == nullptr) {
                return;
            }
            // From memory or a mapped index file, a few KiB: no work for a job.
            auto pages = readPages(step_->sides[static_cast<std::size_t>(i)], nullptr, numbers, {});
            if (!pages) {
                sides_[static_cast<std::size_t>(i)].cache->giveUp();
                return;
            }
            for (BytePage& page : pages.value()) {
                sides_[static_cast<std::size_t>(i)].cache->insert(std::move(page));
            }
        });
        connect(side.view, &HexView::scrolled, this, [this, i] { follow(i); });
    }
    connect(&preferences, &Preferences::changed, this, &PlanBytes::fill);
    retranslate();
    setGround(this, Tint::Base);
    onEvent(this, {QEvent::LanguageChange}, [this] { fill(); }); // titles of ranges
    onEvent(this, {QEvent::FontChange, QEvent::PaletteChange}, [this] { retranslate(); });
    onEvent(this, {QEvent::Resize}, [this] { fitRows(); });
}

void PlanBytes::setStep(int number, std::shared_ptr<const StepBytes> step)
{
    number_ = number;
    step_ = std::move(step);
    fill();
}

void PlanBytes::setFailure(const QString& sentence)
{
    step_ = nullptr;
    fill();
    sides_[0].view->setMessage(sentence);
}

void PlanBytes::setExecuted(bool executed)
{
    executed_ = executed;
    retranslate();
}

void PlanBytes::fill()
{
    for (std::size_t i = 0; i < sides_.size(); ++i) {
        const Side& side = sides_[i];
        side.cache->reset(step_ != nullptr ? step_->sides[i].bytes().size() : 0);
        side.view->resetContent();
        side.view->setColored(preferences_.fieldTints());
        side.view->setMessage(messageOf(i));
        std::vector<NamedRange> ranges;
        if (step_ != nullptr) {
            for (const FoundRange& found : step_->ranges[i]) {
                ranges.push_back({found.range, found.title()});
            }
        }
        side.view->setRanges(std::move(ranges));
    }
    fitRows();
    fillDecoded();
    if (step_ != nullptr) {
        for (std::size_t i = 0; i < sides_.size(); ++i) {
            if (step_->changed[i].length > 0) {
                // A file that is wholly new needs no frame around all of it.
                const bool all = step_->changed[i].length == step_->sides[i].bytes().size();
                sides_[i].view->setSelected(all ? ByteSpan{} : step_->changed[i], false, {});
                sides_[i].view->reveal({step_->changed[i].from, 1});
            }
        }
    }
    retranslate();
}

/// Why a side has no bytes.
QString PlanBytes::messageOf(std::size_t side) const
{
    if (step_ == nullptr || !step_->sides[side].bytes().empty()) {
        return {};
    }
    if (step_->ofDirectory) {
        return tr("A directory has no bytes to show.");
    }
    const bool gone = side == 0 ? !step_->existed : step_->goes;
    return gone ? tr("The file does not exist.") : tr("The file is empty.");
}

void PlanBytes::fillDecoded()
{
    const bool text = step_ != nullptr && step_->isText;
    std::array<QStringList, 2> lines;
    for (std::size_t i = 0; text && i < sides_.size(); ++i) {
        lines[i] = shownLines(step_->sides[i].bytes());
    }
    for (std::size_t i = 0; i < sides_.size(); ++i) {
        PlanDecoded& decoded = *sides_[i].decoded;
        if (step_ == nullptr || step_->sides[i].bytes().empty()) {
            decoded.setMessage(messageOf(i));
        } else if (text) {
            decoded.setLines(lines[i], lines[1 - i]);
        } else {
            decoded.setFields(step_->fields[i],
                              step_->changed[i].length > 0 ? std::optional(step_->changed[i].from) : std::nullopt);
        }
    }
    // Lines say more than their bytes.
    for (const Side& side : sides_) {
        side.stack->setCurrentWidget(text != decoded_ ? static_cast<QWidget*>(side.decoded) : side.view);
    }
}

/// Of a text file the bytes are the other view, of any other the fields are.
void PlanBytes::setDecoded(bool on)
{
    decoded_ = on;
    fillDecoded();
    retranslate();
}

void PlanBytes::fitRows()
{
    const int entry = step_ != nullptr ? entryBytes(step_->file) : 8;
    int perRow = entry * 2;
    for (const Side& side : sides_) {
        side.view->setPerRow(entry * 2);
        if (side.view->geometry().width() > side.view->viewport()->width()) {
            perRow = entry;
        }
    }
    for (const Side& side : sides_) {
        side.view->setPerRow(perRow);
    }
}

void PlanBytes::follow(int from)
{
    if (following_ || step_ == nullptr) {
        return;
    }
    const HexView& leader = *sides_[static_cast<std::size_t>(from)].view;
    HexView& other = *sides_[static_cast<std::size_t>(1 - from)].view;
    if (leader.layout().rows() == 0 || other.layout().rows() == 0) {
        return;
    }
    following_ = true;
    const std::uint64_t row = std::min(leader.topRow(), leader.layout().rows() - 1);
    other.showAtTop(std::min(leader.layout().rowAt(row).from, other.layout().bytes() - 1));
    following_ = false;
}

QString PlanBytes::wordDifference() const
{
    if (step_ == nullptr) {
        return {};
    }
    const std::uint64_t before = step_->sides[0].bytes().size();
    const std::uint64_t after = step_->sides[1].bytes().size();
    const std::uint64_t same = step_->changed[0].from;
    const QString at = formatCount(same);
    if (step_->ofDirectory) {
        return tr("applies to the whole directory");
    }
    if (!step_->existed) {
        return tr("new file (%1)").arg(formatBytes(after));
    }
    if (step_->goes) {
        return tr("the file (%1) is removed").arg(formatBytes(before));
    }
    if (same == after && before > after) {
        return tr("removes the last %1; the rest is unchanged").arg(formatBytes(before - after));
    }
    if (same == before && after > before) {
        return tr("appends %1").arg(formatBytes(after - before));
    }
    const std::uint64_t gone = step_->changed[0].length;
    const std::uint64_t come = step_->changed[1].length;
    if (gone == 0 && come == 0) {
        return tr("the content is unchanged");
    }
    if (come == 0) {
        return tr("removes %1 at position %2; the rest is unchanged").arg(formatBytes(gone), at);
    }
    return tr("replaces %1 at position %2 with %3").arg(formatBytes(gone), at, formatBytes(come));
}

QString PlanBytes::summary() const
{
    return difference_->text();
}

void PlanBytes::retranslate()
{
    header_->setTitle(tr("Byte preview"));
    mode_->setText(step_ != nullptr && step_->isText ? tr("Bytes") : tr("Fields"));
    mode_->setEnabled(step_ != nullptr && !step_->ofDirectory);
    mode_->setFixedHeight(scaled(24));
    place_->setText(step_ != nullptr ? tr("step %1 · %2").arg(formatCount(number_), step_->file) : QString());
    difference_->setText(wordDifference());
    sides_[0].title->setText(executed_ ? tr("Before") : tr("Now"));
    sides_[1].title->setText(executed_ ? tr("Now") : tr("After"));
    for (const Side& side : sides_) {
        side.decoded->setTitle(side.title->text());
        setQuiet(side.title, bold(secondaryFont()));
    }
    setQuiet(place_, secondaryFont());
    setQuiet(difference_, secondaryFont());
}

} // namespace ui
