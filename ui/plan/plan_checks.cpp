#include "ui/plan/plan_checks.h"

#include <QGridLayout>
#include <QLabel>

#include <algorithm>

#include "ui/look/elided_label.h"
#include "ui/look/fonts.h"
#include "ui/look/icons.h"
#include "ui/look/widgets.h"
#include "ui/look/words.h"

namespace ui {

namespace {

constexpr int kPairs = 2; // beside each other

} // namespace

PlanChecks::PlanChecks(QWidget* parent)
    : QWidget(parent)
    , grid_(new QGridLayout(this))
{
    setObjectName(QStringLiteral("plan.checks"));
    grid_->setContentsMargins(0, 0, 0, 0);
    grid_->setHorizontalSpacing(7);
    grid_->setVerticalSpacing(5);
    grid_->setColumnStretch(1, 1);
    onRestyle(this, [this] { refresh(); });
}

void PlanChecks::setLines(const std::vector<core::PreflightLine>& lines)
{
    const auto same = [](const core::PreflightLine& a, const core::PreflightLine& b) {
        return a.ok == b.ok && a.text == b.text;
    };
    if (!std::ranges::equal(lines, lines_, same)) {
        lines_ = lines;
        refresh();
    }
}

bool PlanChecks::allOk() const
{
    return !lines_.empty() && std::ranges::all_of(lines_, &core::PreflightLine::ok);
}

QString PlanChecks::objection() const
{
    const auto found = std::ranges::find(lines_, false, &core::PreflightLine::ok);
    return found == lines_.end() ? QString() : localized(found->text);
}

void PlanChecks::setShowsAll(bool all)
{
    if (std::exchange(showsAll_, all) != all) {
        refresh();
    }
}

bool PlanChecks::showsAny() const
{
    return !shownLines().empty();
}

std::vector<core::PreflightLine> PlanChecks::shownLines() const
{
    std::vector<core::PreflightLine> shown = lines_;
    std::erase_if(shown, [this](const core::PreflightLine& line) { return !showsAll_ && line.ok && !line.unverified; });
    return shown;
}

void PlanChecks::refresh()
{
    const std::vector<core::PreflightLine> lines = shownLines();
    while (cells_.size() < lines.size()) {
        const auto place = static_cast<int>(cells_.size());
        const Cell cell{new QLabel(this), new ElidedLabel(this)};
        cell.text->setWrapping(); // a sentence without its middle can say the opposite
        grid_->addWidget(cell.glyph, place / kPairs, place % kPairs * 2, Qt::AlignTop);
        cell.text->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Minimum);
        grid_->addWidget(cell.text, place / kPairs, place % kPairs * 2 + 1);
        cells_.push_back(cell);
    }
    grid_->setColumnStretch(3, lines.size() > 1 ? 1 : 0);
    const Tints tints = Tints::current();
    for (std::size_t i = 0; i < cells_.size(); ++i) {
        const Cell& cell = cells_[i];
        const bool used = i < lines.size();
        if (i % kPairs == 0) { // room for characters that are taller than the font's own
            grid_->setRowMinimumHeight(static_cast<int>(i) / kPairs, used ? scaled(19) : 0);
        }
        cell.glyph->setVisible(used);
        cell.text->setVisible(used);
        if (!used) {
            continue;
        }
        const bool ok = lines[i].ok;
        cell.glyph->setPixmap(glyph(lines[i].unverified ? Look::Info
                                    : ok                ? Look::Ok
                                                        : Look::Block,
                                    scaled(15), devicePixelRatioF()));
        cell.text->setFont(ok ? secondaryFont() : bold(secondaryFont()));
        setInk(cell.text, ok ? tints.color(Tint::Text) : tints.foreground(Look::Block));
        const QString sentence = localized(lines[i].text);
        cell.text->setText(sentence);
        //: a condition of a repair, as a screen reader speaks it
        cell.text->setAccessibleName(lines[i].unverified ? sentence
                                     : ok                ? tr("Passed: %1").arg(sentence)
                                                         : tr("Failed: %1").arg(sentence));
    }
}

} // namespace ui
