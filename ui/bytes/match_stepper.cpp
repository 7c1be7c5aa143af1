#include "ui/bytes/match_stepper.h"

#include <QLabel>
#include <QLineEdit>
#include <QToolButton>

#include <algorithm>

#include "ui/document/document.h"
#include "ui/document/names.h"
#include "ui/document/shown_matches.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

MatchStepper::MatchStepper(const ViewContext& context, QLineEdit* field)
    : QWidget(field)
    , context_(context)
    , search_(ShownMatches::of(context.document))
    , field_(field)
    , usualMargin_(field->textMargins().right())
    , count_(new QLabel(this))
    , previous_(newIconButton(this, "chevron-up", "bytes.previousMatch", [this] { step(-1); }))
    , next_(newIconButton(this, "chevron-down", "bytes.nextMatch", [this] { step(1); }))
{
    setObjectName(QStringLiteral("bytes.matches"));
    setCursor(Qt::ArrowCursor);
    count_->setTextFormat(Qt::PlainText);
    layRow(this, {count_, boxGap(6), previous_, next_});

    connect(&search_, &ShownMatches::changed, this, &MatchStepper::takeMatches);
    connect(&context.selection, &SelectionModel::changed, this, [this](const Selection&, QObject* origin) {
        if (origin != this && std::exchange(current_, std::nullopt)) {
            refresh();
        }
    });
    onEvent(field, {QEvent::Resize}, [this] { refresh(); });
    onRestyle(this, [this] { refresh(); });
    refresh();
}

QString MatchStepper::text() const
{
    return isHidden() ? QString() : countText();
}

void MatchStepper::goToFirstMatch()
{
    wantsFirst_ = true;
    takeMatches();
}

void MatchStepper::takeMatches()
{
    matches_.clear();
    const core::PartitionDir* const partition = context_.document.partition();
    if (search_.soughtBytes() != nullptr && partition != nullptr) {
        const auto add = [this](const std::string& file, std::optional<core::Offset> segment, const auto& positions) {
            const QString name = decodedName(file);
            for (const std::uint64_t pos : positions) {
                matches_.push_back({name, segment, pos});
            }
        };
        for (const auto& [base, positions] : search_.count().positions) {
            if (const core::Segment* const segment = partition->segment({base})) {
                add(segment->log.name, segment->base, positions);
            }
        }
        for (const auto& [file, positions] : search_.count().positionsOutsideLogs) {
            add(file, std::nullopt, positions);
        }
    }

    if (current_ >= matches_.size()) {
        current_.reset();
    }
    if (wantsFirst_ && !matches_.empty()) {
        goTo(0);
    }
    wantsFirst_ = wantsFirst_ && search_.state() == ShownMatches::State::Counting;
    refresh();
}

void MatchStepper::step(int direction)
{
    if (matches_.empty()) {
        return;
    }
    const std::size_t after = current_ ? *current_ + 1 : firstAfterSelection();
    const std::size_t before = current_.value_or(after) + matches_.size() - 1;
    goTo((direction > 0 ? after : before) % matches_.size());
}

std::size_t MatchStepper::firstAfterSelection() const
{
    const Selection& selected = context_.selection.current();
    const std::uint64_t pos = selected.decompressed ? selected.batch.value_or(0) : selected.pos;
    const auto found = std::ranges::find_if(matches_, [&](const Match& each) {
        return each.file == selected.file ? each.pos >= pos : !each.segment || each.segment > selected.segment;
    });
    return static_cast<std::size_t>(found - matches_.begin());
}

void MatchStepper::goTo(std::size_t number)
{
    const Match match = matches_[number];
    wantsFirst_ = false;
    current_ = number;
    context_.selection.select({.dir = decodedName(context_.document.partition()->dir),
                               .file = match.file,
                               .segment = match.segment,
                               .pos = match.pos,
                               .length = search_.soughtBytes()->text().size()},
                              this);
    refresh();
}

QString MatchStepper::countText() const
{
    const std::int64_t count = search_.count().rows;
    QString found = current_ ? tr("%1 of %2").arg(formatCount(*current_ + 1), formatCount(count))
                             : tr("%Ln match(es)", nullptr, pluralCount(static_cast<std::uint64_t>(count)));
    if (search_.state() == ShownMatches::State::Counting) {
        return count == 0 ? tr("Searching…") : tr("%1 so far").arg(found);
    }
    if (search_.state() == ShownMatches::State::Stopped) {
        return tr("%1, then stopped").arg(found);
    }
    if (search_.count().hasGaps) {
        return tr("%1; some files could not be read").arg(found);
    }

    const core::PartitionDir* const partition = context_.document.partition();
    const int segments = partition != nullptr ? pluralCount(partition->segments.size()) : 0;
    const bool hasRoom = field_->width() >= scaled(520);
    //: %1 is "1 of 6" or "6 matches"
    return hasRoom ? tr("%1 in the bytes of %Ln segment(s)", nullptr, segments).arg(found) : found;
}

void MatchStepper::refresh()
{
    const bool isShown = search_.soughtBytes() != nullptr;
    count_->setText(isShown ? countText() : QString());
    setQuiet(count_, smallFont());
    setName(previous_, tr("Previous match (Shift+F3)"));
    setName(next_, tr("Next match (F3)"));
    for (QToolButton* const arrow : {previous_, next_}) {
        arrow->setEnabled(canStep());
        arrow->setFixedSize(scaled(22), field_->height() - scaled(4));
    }

    // The field's own button that clears it stays at the very end.
    const int wanted = sizeHint().width();
    setGeometry(field_->width() - field_->height() - wanted, 0, wanted, field_->height());
    field_->setTextMargins(field_->textMargins().left(), 0, usualMargin_ + (isShown ? wanted : 0), 0);
    setVisible(isShown);
}

} // namespace ui
