#include "ui/bytes/bytes_panel.h"

#include <QAction>
#include <QEvent>

#include <algorithm>

#include "core/records/query/find_query.h"
#include "ui/bytes/field_rows.h"
#include "ui/document/actions.h"
#include "ui/document/batch_indexes.h"
#include "ui/document/checks.h"
#include "ui/document/file_marks.h"
#include "ui/document/following.h"
#include "ui/document/jobs.h"
#include "ui/document/log_steps.h"
#include "ui/document/names.h"
#include "ui/document/pins.h"
#include "ui/document/preferences.h"
#include "ui/document/record_content.h"
#include "ui/document/shown_matches.h"
#include "ui/document/step_changes.h"
#include "ui/document/unit_path.h"
#include "ui/pins/pinning.h"
#include "ui/widgets/field_text.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/harm_paint.h"
#include "ui/widgets/icons.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {
using namespace Qt::StringLiterals;
namespace {

constexpr std::uint64_t kListedBytes = std::uint64_t{256} << 20; // work on more is listed among the jobs

/// The selection stands in the batch's bytes as they are stored, and not for the batch as a whole.
bool isPartOfStored(const Unit& unit)
{
    return !unit.place.decompressed && unit.batch && unit.place.length < unit.batch->size;
}

std::vector<FileMark> marksOfSource(const Document& document, const ByteSource& source)
{
    return source.file == nullptr || source.isStream()
               ? std::vector<FileMark>()
               : marksIn(Checks::of(document).findings(), source.file->dir, source.file->file);
}

/// False while the index of the segment does not have the batch yet.
bool isListedBatch(Document& document, core::Offset segment, const core::BatchHeader& batch)
{
    const std::shared_ptr<const BatchIndex> index = BatchIndexes::of(document).find(segment);
    return index != nullptr && std::binary_search(index->positions.begin(), index->positions.end(), batch.pos.value);
}

/// A finding can be about a file that should be there.
bool isMissingFile(const Selection& place, const core::PartitionDir* partition)
{
    const auto isIt = [name = encodedName(place.file)](const core::NamedFile& each) { return each.entry.name == name; };
    return partition != nullptr && encodedName(place.dir) == partition->dir &&
           std::ranges::none_of(partition->files, isIt);
}

} // namespace

BytesPanel::BytesPanel(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , unit_(SelectedUnit::of(context.document, context.selection))
    , steps_(new LogSteps(context.document, context.selection, this))
    , header_(new SectionHeader(this))
    , path_(new ElidedLabel(header_))
    , batchStepper_(new Stepper(header_))
    , problemStepper_(new Stepper(header_))
    , space_(new ChoiceButtons(2, header_))
    , form_(new ChoiceButtons(2, header_))
    , note_(new QWidget(this))
    , noteGlyph_(new QLabel(note_))
    , noteText_(new ElidedLabel(note_))
    , noteButton_(newButton(note_, "", [this] { unit_.decompressAll(); }))
    , hex_(new HexView(cache_, this))
{
    setObjectName(QStringLiteral("bytes"));
    path_->setElideMode(Qt::ElideLeft); // the innermost part matters most
    header_->add(path_, 1);
    header_->add(batchStepper_);
    header_->add(problemStepper_);
    header_->add(space_);
    header_->add(form_);
    header_->add(newPinButton(context, header_, "bytes.pin",
                              [this] { pinSelection(context_, u"bytes"_s, {.parts = {this}, .title = tr("Bytes")}); }));
    form_->setObjectName(u"bytes.form"_s);
    layRow(note_, {noteGlyph_, {noteText_, 1}, noteButton_}, {12, 1, 12, 1}, 6);
    note_->setMinimumHeight(scaled(24));
    note_->setAutoFillBackground(true);
    note_->hide();
    noteText_->setObjectName(u"bytes.note"_s);
    layColumn(this, {header_, note_, {hex_, 1}});
    setFocusProxy(hex_);

    connect(&unit_, &SelectedUnit::changed, this, &BytesPanel::follow);
    connect(&unit_, &SelectedUnit::loadingChanged, this, &View::loadedChanged);
    connect(&context.selection, &SelectionModel::changed, this, &BytesPanel::followSelection);
    connect(&context.selection, &SelectionModel::hovered, this, [this](const Selection& place, QObject* origin) {
        if (origin != this) {
            const bool here =
                source_.file != nullptr && place.file == source_.file->file && place.decompressed == source_.isStream();
            hex_->setHovered(here ? ByteSpan{place.pos, place.length} : ByteSpan{});
        }
    });
    connect(&BatchIndexes::of(context.document), &BatchIndexes::ready, this, [this](core::Offset segment) {
        if (source_.file != nullptr && source_.file->segment == segment) {
            findRanges();
            refreshHeader();
        }
    });
    connect(&context.checks, &Checks::findingsChanged, this, &BytesPanel::showMarks);
    connect(&context.checks, &Checks::findingsChanged, this, &BytesPanel::showNote);
    connect(&Pins::of(context.document), &Pins::changed, this, &BytesPanel::showMarks);
    connect(&ShownMatches::of(context.document), &ShownMatches::changed, this, [this] {
        hits_ = ShownMatches::of(context_.document).count().positions;
        showMarks();
    });
    connect(&context.pages, &Pages::appliedFilterChanged, this, [this] {
        finder_ = core::MatchFinder(core::parseSearch(context_.pages.appliedFilter()).filter);
        showMarks();
    });
    connect(&context.preferences, &Preferences::changed, this, &BytesPanel::applyPreferences);
    connect(&cache_, &HexCache::needed, this, &BytesPanel::fetch);
    connect(hex_, &HexView::caretMoved, this, &BytesPanel::chooseByte);
    connect(hex_, &HexView::rangeSelected, this, [this](quint64 pos, quint64 length) {
        userRange_ = {pos, length};
        choose(pos, length);
    });
    connect(hex_, &HexView::titleSelected, this, &BytesPanel::choose);
    connect(hex_, &HexView::activated, this, [this] { context_.pages.show(QString::fromLatin1("fields")); });
    connect(hex_, &HexView::hovered, this, [this](quint64 pos, quint64 length) {
        emit context_.selection.hovered(length == 0 ? Selection() : unit_.placeAt(pos, length, source_.isStream()),
                                        this);
    });
    connect(hex_, &HexView::foldsChanged, &context.actions, &ActionRegistry::refresh);
    hex_->setTip([this](std::uint64_t pos) { return tipAt(pos); });
    hex_->setInnerField([this](std::uint64_t pos) { return innerFieldAt(pos); });
    connect(space_, &ChoiceButtons::chose, this, [this](int number) { setPrefersDecompressed(number == 1); });
    connect(form_, &ChoiceButtons::chose, this, [this](int number) { hex_->setCharacters(number == 1); });
    // Queued, because the buttons can change the size that decided whether they are shown.
    const auto fitHeader = [this] {
        form_->setVisible(!hex_->geometry().text);
        batchStepper_->setVisible(!hex_->isCompact());
        problemStepper_->setVisible(!hex_->isCompact());
    };
    connect(hex_, &HexView::arranged, this, fitHeader, Qt::QueuedConnection);
    connect(batchStepper_, &Stepper::stepped, steps_, &LogSteps::stepBatch);
    connect(problemStepper_, &Stepper::stepped, this, [this](int direction) {
        context_.actions.action(QString::fromLatin1(direction > 0 ? "go.nextProblem" : "go.previousProblem"))
            ->trigger();
    });
    hex_->setContextMenuPolicy(Qt::CustomContextMenu);
    connect(hex_, &QWidget::customContextMenuRequested, this, &BytesPanel::showMenu);
    registerActions();
    applyPreferences();
    retranslate();
    follow();
    onEvent(this, {QEvent::PaletteChange, QEvent::FontChange}, [this] {
        setQuiet(path_, secondaryFont());
        showNote();
    });
    onEvent(this, {QEvent::LanguageChange}, [this] {
        retranslate();
        findRanges();
        follow();
    });
}

void BytesPanel::registerActions()
{
    const auto handle = [this](const QString& id, const std::function<bool()>& enabled,
                               const std::function<void()>& run) { context_.actions.handle(id, this, run, enabled); };
    const auto compressed = [this] { return unit_.unit().isCompressed(); };
    handle(u"view.decompressed"_s, compressed, [this] { setPrefersDecompressed(!showsDecompressed()); });
    const auto hasBytes = [this] { return cache_.size() > 0; };
    handle(u"view.fold"_s, hasBytes, [this] { hex_->setFoldsAll(!hex_->foldsAll()); });
    handle(u"go.first"_s, hasBytes, [this] { chooseByte(0); });
    handle(u"go.last"_s, hasBytes, [this] { chooseByte(cache_.size() - 1); });
    handle(u"edit.selectAll"_s, hasBytes, [this] { emit hex_->rangeSelected(0, cache_.size()); });
    for (const int step : {1, -1}) {
        const QString go = step > 0 ? u"go.next"_s : u"go.previous"_s;
        const auto hasBatch = [this, step] { return steps_->canStepBatch(step); };
        handle(go + u"Batch"_s, hasBatch, [this, step] { steps_->stepBatch(step); });
        const auto hasRecord = [this, step] { return steps_->canStepRecord(step); };
        handle(go + u"Record"_s, hasRecord, [this, step] { steps_->stepRecord(step); });
        const auto hasUnparsed = [this, step] { return unparsed(step) != nullptr; };
        handle(go + u"Unparsed"_s, hasUnparsed, [this, step] {
            if (const HexRange* const next = unparsed(step)) {
                const ByteSpan span{next->from, next->length};
                choose(span.from, span.length);
                hex_->reveal(span);
            }
        });
    }
    const auto selected = [this] { return hex_->marks().selected.length > 0; };
    handle(u"edit.copy"_s, selected, [this] { copy(CopyForm::Hex); });
    handle(u"edit.copyAs.hex"_s, selected, [this] { copy(CopyForm::Hex); });
    handle(u"edit.copyAs.text"_s, selected, [this] { copy(CopyForm::Text); });
    handle(u"edit.copyAs.c"_s, selected, [this] { copy(CopyForm::CArray); });
}

bool BytesPanel::isLoaded() const
{
    return !unit_.isLoading() && !cache_.isWaiting() && !findingRanges_;
}

void BytesPanel::applyPreferences()
{
    // The entries of a time index would not line up in the usual rows of 16 bytes.
    constexpr int kTimeEntryRow = 12;
    const int chosen = context_.preferences.bytesPerRow();
    const bool isTimeIndex = source_.file != nullptr && source_.file->name.kind == core::FileKind::TimeIndex;
    hex_->setPerRow(chosen == 0 && isTimeIndex ? kTimeEntryRow : chosen);
    hex_->setColored(context_.preferences.fieldTints());
}

void BytesPanel::setPrefersDecompressed(bool decompressed)
{
    prefersDecompressed_ = decompressed;
    const Unit& unit = unit_.unit();
    if (decompressed && isPartOfStored(unit) && unit.isCompressed()) {
        // What is selected has no place in the stream: the batch as a whole has.
        const core::BatchHeader& batch = *unit.batch;
        Selection whole = unit_.placeAt(static_cast<std::uint64_t>(batch.pos.value), batch.size, false);
        whole.offset = unit.place.offset;
        whole.time = unit.place.time;
        context_.selection.select(whole, this);
    }
    follow();
}

std::shared_ptr<const BatchIndex> BytesPanel::batchIndex() const
{
    return source_.file != nullptr && source_.file->segment ? BatchIndexes::of(context_.document).find(*source_.file->segment)
                                                            : nullptr;
}

ByteSource BytesPanel::wantedSource() const
{
    const Unit& unit = unit_.unit();
    const bool stream = prefersDecompressed_.value_or(unit.place.decompressed) && unit.isCompressed() &&
                        unit.stream != nullptr && !isPartOfStored(unit);
    return {unit.file, stream ? unit.stream : nullptr};
}

void BytesPanel::follow()
{
    // A byte of another record was clicked, and the fields in that record are known only now.
    if (const auto byte = unit_.isLoading() ? std::nullopt : std::exchange(chosenByte_, std::nullopt)) {
        if (const std::optional<ByteSpan> inner = innerFieldAt(*byte)) {
            context_.selection.replace(unit_.placeAt(inner->from, inner->length, source_.isStream()), this);
        }
    }
    const ByteSource wanted = wantedSource();
    if (wanted != source_) {
        source_ = wanted;
        fetchFailure_.clear();
        userRange_ = {};
        cache_.reset(source_.bytes().size());
        hex_->resetContent();
        applyPreferences();
        findRanges();
        keepPlace_ = false;
    }
    showMarks();
    showNote();
    layout()->activate(); // the note takes a row from what can be revealed
    showPlace();
    refreshHeader();
    context_.actions.refresh();
    emit loadedChanged();
}

/// Frames what is selected before its unit is read, when it lies in the bytes that are shown.
void BytesPanel::followSelection(const Selection& selection, QObject* origin)
{
    keepPlace_ = origin == this;
    chosenByte_.reset();
    const bool here =
        source_.file != nullptr && selection.file == source_.file->file && selection.length > 0 &&
        selection.decompressed == source_.isStream() &&
        (!source_.isStream() || selection.batch == static_cast<std::uint64_t>(source_.stream->header().pos.value));
    if (here) {
        const ByteSpan span{selection.pos, selection.length};
        hex_->setSelected(span, span == userRange_, {});
        if (!keepPlace_) {
            hex_->reveal(span);
        }
    }
}

std::vector<ByteSpan> BytesPanel::parentsOf(std::uint64_t pos, std::uint64_t length) const
{
    std::vector<ByteSpan> parents;
    const auto tree = source_.isStream() ? unit_.unit().records : unit_.unit().stored;
    if (tree != nullptr && length > 0) {
        for (const core::Field* field : fieldsTo(*tree, pos, length)) {
            const ByteSpan span{field->pos, field->length};
            if (span != ByteSpan{pos, length} && (parents.empty() || parents.back() != span)) {
                parents.push_back(span);
            }
        }
    }
    return parents;
}

void BytesPanel::showPlace()
{
    const Unit& unit = unit_.unit();
    const Selection& place = unit.place;
    ByteSpan span{place.pos, place.length};
    if (place.decompressed && !source_.isStream()) { // in the stream, while the file is shown: the whole payload
        span = unit.stream == nullptr ? ByteSpan{} : ByteSpan{unit.stream->filePos(), unit.stream->storedBytes()};
    } else if (!place.decompressed && source_.isStream()) {
        span = {};
    }
    if (span.length == 0 && !source_.isStream()) {
        span.length = span.from < cache_.size() ? 1 : 0; // a caret
    }
    if (span != userRange_) {
        userRange_ = {};
    }
    const bool isInnerField = showsRecordBytes() && unit.content->valueFieldAt(span.from, span.length) != nullptr;
    hex_->setSelected(span, span == userRange_ || isInnerField, parentsOf(span.from, span.length));
    reveal();
    const core::Field* const field = unit_.fieldAt(place.pos, place.decompressed);
    hex_->setSpoken(field == nullptr ? QString() : fieldNameText(*field) + QLatin1Char(' ') + fieldValueText(*field));
}

/// Of a selection that is larger than the view, the wrong bytes are what matters.
void BytesPanel::reveal()
{
    const HexMarks& marks = hex_->marks();
    if (!keepPlace_) {
        const std::optional<core::BatchHeader>& batch = unit_.unit().batch;
        if (batch && !source_.isStream() && std::cmp_less(batch->size, hex_->visibleRows() * hex_->layout().perRow())) {
            const ByteSpan whole{static_cast<std::uint64_t>(batch->pos.value), batch->size};
            std::cmp_greater(batch->size, (hex_->visibleRows() - 4) * hex_->layout().perRow())
                ? hex_->showAtTop(whole.from)
                : hex_->reveal(whole);
        }
        hex_->reveal(marks.selected);
        const auto wrong = std::ranges::find_if(marks.wrong, [&marks](const ByteSpan& span) {
            return span.from - marks.selected.from < marks.selected.length;
        });
        if (wrong != marks.wrong.end()) {
            hex_->reveal(*wrong);
        }
    }
}

void BytesPanel::showNote()
{
    const Unit& unit = unit_.unit();
    QString words;
    QString button;
    QString message;
    if (unit.isDirectory) {
        message = tr("%1 is a directory. Select a file to see its bytes.").arg(shownName(unit.place.file));
    } else if (unit.error && isMissingFile(unit.place, context_.document.partition())) {
        message = tr("%1 does not exist.").arg(shownName(unit.place.file));
    } else if (unit.error) {
        const QString detail = localized(unit.error->message());
        message = tr("Can't read %1: %2.").arg(shownName(unit.place.file), detail);
    } else if (unit.file == nullptr) {
        message = unit_.isLoading() ? QString() : tr("Nothing is selected.");
    } else if (unit.file->bytes() == 0) {
        message = tr("%1 is empty.").arg(shownName(unit.file->file));
    } else if (source_.isStream() && cache_.size() == 0) {
        message = tr("Nothing could be decompressed.");
    }
    const std::vector<FileMark> marks = marksIn(context_.checks.findings(), unit.place.dir, unit.place.file);
    const FileMark* const marked =
        unit.batch ? markAt(marks, static_cast<std::uint64_t>(unit.batch->pos.value), unit.batch->size)
                   : markAt(marks, unit.place.pos, std::max<std::uint64_t>(unit.place.length, 1));
    if (!fetchFailure_.isEmpty()) {
        words = fetchFailure_;
    } else if (marked != nullptr && marked->mark.right) {
        words = tr("%1 at position %2 should be %3.")
                    .arg(QLatin1String(marked->mark.field->name), formatCount(marked->mark.pos),
                         markValueText(*marked->mark.field, *marked->mark.right));
    } else if (unit.flip && !source_.isStream()) {
        words = tr("Flipped bit at position %1: the CRC matches if this byte is %2 instead of %3.")
                    .arg(formatCount(unit.flip->byte), byteText(unit.flippedValue ^ (1U << unit.flip->bit)),
                         byteText(unit.flippedValue));
    } else if (unit.stream != nullptr && unit.isCompressed()) {
        const core::RecordStream& stream = *unit.stream;
        if (stream.state() == core::Decompressed::State::OverLimit) {
            words = tr("The batch decompresses to more than %1. The first %1 are shown.")
                        .arg(formatBytes(stream.bytes().size()));
            button = tr("Decompress All");
        } else if (source_.isStream() && stream.state() == core::Decompressed::State::Damaged) {
            words = tr("The compressed data is corrupt at position %1. Showing what was decompressed up to there.")
                        .arg(formatCount(stream.filePos() + stream.faultPos()));
        } else if (stream.state() == core::Decompressed::State::UnknownCodec) {
            words = tr("This batch uses an unknown compression codec.");
        } else if (unit.place.decompressed && !source_.isStream()) {
            words = unit.place.record ? tr("The record is inside the outlined compressed payload.")
                                      : tr("The bytes are inside the outlined compressed payload.");
        }
    }
    const bool corrupt = hasCrcMismatch(unit) || (marked != nullptr && marked->mark.right);
    if (corrupt && words.isEmpty()) {
        words = tr("CRC mismatch: the records of this batch are unverified.");
    }
    QPalette colours = palette();
    colours.setColor(QPalette::Window, corrupt ? Tints::current().background(lookOf(core::Harm::Corrupt))
                                               : Tints::current().color(Tint::Window));
    note_->setPalette(colours);
    noteGlyph_->setPixmap(
        glyph(marked != nullptr ? marked->look : lookOf(core::Harm::Corrupt), scaled(15), devicePixelRatioF()));
    noteGlyph_->setVisible(corrupt);
    hex_->setMessage(message);
    noteText_->setText(words);
    offerButton(noteButton_, button);
    note_->setVisible(!words.isEmpty());
}

void BytesPanel::refreshHeader()
{
    const Unit& unit = unit_.unit();
    QStringList parts;
    if (unit.file != nullptr && unit.file->segment) {
        parts.push_back(tr("segment %1").arg(formatSegment(unit.file->segment->value)));
        if (unit.batch) {
            // The header of an old compressed message has its last offset, and an unlisted batch may be none at all.
            const bool hasBaseOffset =
                !unit.batch->isLegacy() && isListedBatch(context_.document, *unit.file->segment, *unit.batch);
            parts.push_back(hasBaseOffset ? tr("batch %1").arg(formatOffset(unit.batch->baseOffset.value))
                                          : tr("batch at position %1").arg(formatCount(unit.batch->pos.value)));
        } else if (unit.damage && unit.stored != nullptr) {
            parts.push_back(localized(unit.stored->note));
        }
    } else if (unit.file != nullptr) {
        parts.push_back(shownName(unit.file->file));
    }
    parts += fieldPath(unit);
    path_->setText(parts.join(u" › "));
    hex_->setAccessibleName(tr("Bytes, %1").arg(path_->text()));
    space_->setChosen(source_.isStream() ? 1 : 0);
    space_->setVisible(unit.isCompressed());
    batchStepper_->setAvailable(steps_->canStepBatch(-1), steps_->canStepBatch(1));
    problemStepper_->setAvailable(!context_.checks.findings().empty(), !context_.checks.findings().empty());
}

void BytesPanel::fetch(const std::vector<std::uint64_t>& numbers)
{
    using Read = std::vector<BytePage>;
    context_.jobs.run<Read>(
        this, QStringLiteral("pages"), QString(),
        [source = source_, index = batchIndex(), numbers](const core::RunContext& context) {
            return readPages(source, index, numbers, context);
        },
        [this, source = source_](const core::Result<Read>& result) {
            if (source != source_) {
                return;
            }
            if (!result) {
                cache_.giveUp();
                fetchFailure_ = tr("Can't read these bytes: %1.").arg(localized(result.error().message()));
                showNote();
            } else {
                for (const BytePage& page : result.value()) {
                    cache_.insert(page);
                }
            }
            emit loadedChanged();
        });
}

void BytesPanel::findRanges()
{
    if (source_.file == nullptr || context_.following.isOn()) { // or each append would rescan the file
        findingRanges_ = false;
        hex_->setRanges({});
        return;
    }
    using Ranges = std::vector<FoundRange>;
    findingRanges_ = true;
    context_.jobs.run<Ranges>(
        this, QStringLiteral("ranges"),
        source_.bytes().size() > kListedBytes ? tr("Finding repeated bytes") : QString(),
        [source = source_, index = batchIndex()](const core::RunContext& context) {
            return ui::findRanges(source, index, context);
        },
        [this, source = source_](const core::Result<Ranges>& result) {
            if (source != source_) {
                return;
            }
            findingRanges_ = false;
            std::vector<NamedRange> named;
            const std::vector<FileMark> marks = marksOfSource(context_.document, source_);
            for (const FoundRange& found : result ? result.value() : Ranges()) {
                // After a wrong length, the records are intact and must not be folded away as damage.
                const bool isIntact = std::ranges::any_of(marks, [&found](const FileMark& each) {
                    return each.mark.stored && found.range.from - each.place.filePos < each.place.length;
                });
                if (!isIntact) {
                    named.push_back({found.range, found.title()});
                }
            }
            hex_->setRanges(std::move(named));
            showMarks();
            reveal();
            context_.actions.refresh();
            emit loadedChanged();
        });
}

void BytesPanel::showMarks()
{
    const std::vector<FileMark> found = marksOfSource(context_.document, source_);
    std::vector<MapMark> marks;
    std::vector<ByteSpan> wrong;
    for (const FileMark& each : found) {
        marks.push_back({{each.place.filePos, std::max<std::uint64_t>(each.place.length, 1)}, each.look});
        if (const core::Mark bytes = each.mark.wrongBytes(); each.mark.isExact()) {
            wrong.push_back({bytes.pos, bytes.length});
        }
    }
    // A finding has the flipped bit of its first batch only.
    if (const auto& flip = unit_.unit().flip;
        flip && !source_.isStream() && !std::ranges::count(wrong, ByteSpan{flip->byte, 1})) {
        wrong.push_back({flip->byte, 1});
    }
    hex_->setWrong(std::move(wrong));
    hex_->setMatched(showsRecordBytes() ? matchedSpans(unit_.unit(), finder_) : std::vector<ByteSpan>());
    for (const HexRange& range : hex_->layout().ranges()) {
        if (range.kind == HexRangeKind::Damaged && markAt(found, range.from, range.length) == nullptr) {
            marks.push_back({{range.from, range.length}, lookOf(core::Harm::Corrupt)});
        }
    }
    std::vector<ByteSpan> changed;
    if (source_.file != nullptr && !source_.isStream()) {
        const std::string file = source_.file->file.toStdString();
        if (source_.file->segment) {
            for (const std::uint64_t pos : hits_[source_.file->segment->value]) {
                marks.push_back({{pos, 1}, Look::Info});
            }
        }
        for (const core::ChangedRange& range : stepChanges(this).of(file)) {
            changed.push_back({range.pos, range.length});
        }
    }
    std::vector<ByteSpan> pinned;
    for (const Selection& place : Pins::of(context_.document).places()) {
        if (source_.file != nullptr && place.file == source_.file->file && place.decompressed == source_.isStream() &&
            (!place.decompressed || place.batch == unit_.unit().place.batch)) {
            pinned.push_back({place.pos, std::max<std::uint64_t>(place.length, 1)});
            marks.push_back({pinned.back(), Look::Info});
        }
    }
    hex_->setPinned(std::move(pinned));
    hex_->setChanged(std::move(changed));
    hex_->setMapMarks(std::move(marks));
}

void BytesPanel::choose(std::uint64_t pos, std::uint64_t length)
{
    context_.selection.select(unit_.placeAt(pos, length, source_.isStream()), this);
}

bool BytesPanel::showsRecordBytes() const
{
    const Unit& unit = unit_.unit();
    return unit.content != nullptr && unit.isCompressed() == source_.isStream();
}

std::optional<ByteSpan> BytesPanel::innerFieldAt(std::uint64_t pos) const
{
    const core::ValueField* const field = showsRecordBytes() ? unit_.unit().content->valueFieldAt(pos, 1) : nullptr;
    return field != nullptr ? std::optional(ByteSpan{field->pos, field->length}) : std::nullopt;
}

void BytesPanel::chooseByte(std::uint64_t pos)
{
    if (pos >= cache_.size()) {
        return;
    }
    const core::FieldLeaf* const leaf = cache_.leafAt(pos);
    const core::Field* const field = unit_.fieldAt(pos, source_.isStream());
    if (const std::optional<ByteSpan> inner = innerFieldAt(pos)) {
        choose(inner->from, inner->length);
    } else if (field != nullptr && field->payload) {
        choose(field->pos, field->length);
    } else {
        choose(leaf != nullptr ? leaf->pos : pos, leaf != nullptr ? leaf->length : 1);
    }
    if (unit_.isLoading()) {
        chosenByte_ = pos;
    }
    hex_->reveal({pos, 1});
}

const HexRange* BytesPanel::unparsed(int direction) const
{
    const std::uint64_t at = hex_->marks().selected.from;
    const HexRange* next = nullptr;
    for (const HexRange& range : hex_->layout().ranges()) {
        if (range.kind != HexRangeKind::Equal &&
            (direction > 0 ? next == nullptr && range.from > at : range.from < at)) {
            next = &range;
        }
    }
    return next;
}

void BytesPanel::copy(CopyForm form)
{
    copyBytes(context_, this, source_, hex_->marks().selected, form);
    if (hex_->marks().selected.length > kMostCopied) {
        fetchFailure_ = tr("Only the first %1 were copied.").arg(formatBytes(kMostCopied));
        showNote();
        fetchFailure_.clear();
    }
}

QString BytesPanel::tipAt(std::uint64_t pos)
{
    const core::FieldLeaf* const leaf = cache_.leafAt(pos);
    if (leaf == nullptr) {
        return {};
    }
    if (const std::optional<ByteSpan> inner = innerFieldAt(pos)) {
        return tr("%1 · %2").arg(
            unit_.unit().content->pathAt(pos, 1),
            tr("position %1, length %Ln", nullptr, pluralCount(inner->length)).arg(formatCount(inner->from)));
    }
    const core::Field* const field = unit_.fieldAt(pos, source_.isStream());
    const bool known = field != nullptr && field->pos == leaf->pos && field->length == leaf->length;
    const QString name = fieldNameText(leaf->spec->name);
    const QString place = tr("position %1, length %Ln", nullptr, pluralCount(leaf->length)).arg(formatCount(leaf->pos));
    const QString value = known ? fieldValueText(*field) : QString();
    //: a field, its value, where it is
    return value.isEmpty() ? tr("%1 · %2").arg(name, place) : tr("%1 %2 · %3").arg(name, value, place);
}

void BytesPanel::retranslate()
{
    header_->setTexts(tr("Bytes"));
    setQuiet(path_, secondaryFont());
    batchStepper_->setTexts(tr("Batch"), tr("Previous batch (Shift+F7)"), tr("Next batch (F7)"));
    problemStepper_->setTexts(tr("Problem"), tr("Previous problem (Shift+F8)"), tr("Next problem (F8)"));
    form_->setTexts({tr("Hex"), tr("Text")});
    space_->setTexts({tr("Stored"), tr("Decompressed")},
                     {tr("The raw bytes in the file"), tr("The records of the batch, decompressed (Ctrl+D)")});
}

} // namespace ui
