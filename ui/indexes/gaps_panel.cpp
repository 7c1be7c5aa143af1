#include "ui/indexes/gaps_panel.h"

#include <QToolButton>

#include "ui/chart/gap_plot.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/pins/pinning.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/panel_header.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kGapPlotHeight = 92;
constexpr int kGapNoteHeight = 22;
constexpr std::array kGapUnits = {core::GapUnit::LogBytes, core::GapUnit::Offsets}; // as their buttons

} // namespace

GapsPanel::GapsPanel(const ViewContext& context, QWidget* parent)
    : QWidget(parent)
    , context_(context)
    , header_(new SectionHeader(this))
    , fold_(newIconButton(header_, "chevron-down", "indexes.foldGaps",
                          [this] {
                              foldedByUser_ = !isFolded();
                              read();
                          }))
    , subtitle_(new ElidedLabel(header_))
    , units_(new ChoiceButtons(kGapUnits.size(), header_))
    , pin_(newPinButton(context, header_, "gaps.pin", [this] { pin(); }))
    , plot_(new GapPlot(this))
    , note_(new ElidedLabel(this))
{
    units_->setObjectName(QStringLiteral("indexes.gapUnits"));
    qobject_cast<QBoxLayout*>(header_->layout())->insertWidget(0, fold_);
    header_->add(subtitle_, 1);
    header_->add(units_);
    header_->add(pin_);
    pinOnShortcut(context, this, pin_);
    layColumn(this, {newRule(QFrame::HLine), header_, plot_, layRow(nullptr, {note_}, {12, 0, 12, 0})});
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);

    connect(units_, &ChoiceButtons::chose, this, &GapsPanel::read);
    afterRestyle(this, [this] { refresh(); });
    refresh();
}

void GapsPanel::setFile(std::shared_ptr<const core::SegmentIndexHealth> segment, core::IndexFile file)
{
    if (segment != segment_ || file != file_) {
        segment_ = std::move(segment);
        file_ = file;
        read();
    }
}

void GapsPanel::offerHeight(int pixels)
{
    const bool lacksRoom = pixels < scaled(SectionHeader::kHeight + kGapPlotHeight + kGapNoteHeight);
    if (std::exchange(lacksRoom_, lacksRoom) != lacksRoom) {
        read();
    }
}

void GapsPanel::read()
{
    Document& document = context_.document;
    reading_ =
        !isFolded() && segment_ != nullptr && file_ != core::IndexFile::TxnIndex && document.partition() != nullptr;
    pin_->setEnabled(false);
    refresh();
    if (!reading_) {
        plot_->setHistogram({});
        return;
    }

    Jobs::of(document).run<core::GapHistogram>(
        this, QStringLiteral("gaps"), {},
        [partition = document.sharedPartition(), segment = segment_, file = file_,
         unit = kGapUnits.at(static_cast<std::size_t>(units_->chosen())),
         interval = document.settings().indexIntervalBytes](const core::RunContext& run) {
            return core::readGapHistogram(*partition, *segment, file, unit, interval, run);
        },
        [this](const core::Result<core::GapHistogram>& histogram) {
            const bool isWanted = std::exchange(reading_, false);
            plot_->setHistogram(isWanted && histogram ? histogram.value() : core::GapHistogram());
            pin_->setEnabled(!plot_->histogram().bins.empty());
            emit loadedChanged();
        });
}

void GapsPanel::pin()
{
    if (segment_ != nullptr) {
        pinView(context_,
                {.kind = Pin::Kind::Chart, .page = QStringLiteral("indexes"), .place = {.offset = segment_->base}},
                {.parts = {this}, .title = tr("Gaps"), .description = plot_->summary(), .isFreeOfContents = true});
    }
}

QString GapsPanel::explanation() const
{
    if (file_ == core::IndexFile::TxnIndex) {
        return tr("This index has no interval: each aborted transaction gets an entry.");
    }
    if (segment_->of(file_).entries == 0) {
        return tr("This index has no entries.");
    }
    if (file_ == core::IndexFile::TimeIndex) {
        return tr("Gaps grow where the largest timestamp does not rise.");
    }
    if (segment_->of(file_).hasEntriesForAppends()) {
        return tr("Here, a normal gap is one append, which can have many batches.");
    }
    return tr("A normal gap is index.interval.bytes (%1) plus up to one batch.")
        .arg(formatRoundBytes(context_.document.settings().indexIntervalBytes));
}

void GapsPanel::refresh()
{
    header_->setTexts(tr("Gaps"));
    fold_->setIcon(icon(isFolded() ? QStringLiteral("chevron-right") : QStringLiteral("chevron-down")));
    fold_->setFixedSize(scaled(24), scaled(24));
    setName(fold_, isFolded() ? tr("Show the gaps") : tr("Hide the gaps"));
    units_->setTexts({tr("Bytes"), tr("Offsets")});
    plot_->setFixedHeight(scaled(kGapPlotHeight));
    note_->setFixedHeight(scaled(kGapNoteHeight));
    for (QWidget* const part : std::initializer_list<QWidget*>{units_, plot_, note_}) {
        part->setVisible(!isFolded());
    }
    pin_->setVisible(!isFolded() && canPin(context_.document));

    setQuiet(subtitle_, secondaryFont());
    setQuiet(note_, secondaryFont());
    if (segment_ != nullptr) {
        subtitle_->setText(tr("in the %1 of segment %2")
                               .arg(QLatin1String(core::suffixOf(file_)), formatSegment(segment_->base.value)));
        note_->setText(explanation());
    }
}

} // namespace ui
