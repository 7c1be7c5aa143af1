// The search reads all logs in view, so its result is kept while the switch is off: the user can look at the history of
// a key and come back.

#include "ui/records/latest_per_key.h"

#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/scope_records.h"
#include "ui/document/selection.h"
#include "ui/widgets/banner.h"
#include "ui/widgets/filter_field.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr int kMostDoubts = 20;
constexpr QSize kUntilFieldSize(200, 24);

/// A time of day alone means that of `day`.
std::optional<core::TimestampMs> typedMoment(const QString& typed, std::optional<core::TimestampMs> day)
{
    if (const GoTarget target = parseGo(typed, shownZone()); target.kind == GoTarget::Kind::Time) {
        return core::TimestampMs{target.number};
    }
    const core::ShownZone& zone = shownZone();
    const std::optional<core::TimeCondition> time = core::parseShownTime(typed.toStdString(), zone);
    const bool isRange = typed.contains(u"..");
    return time && time->everyDay && !isRange && day ? std::optional(time->startOnDayOf(*day)) : std::nullopt;
}

} // namespace

LatestPerKey::LatestPerKey(const ViewContext& context, QWidget* parent)
    : QObject(parent)
    , context_(context)
    , field_(new FilterField(parent))
    , doubts_(new Banner(parent))
{
    doubts_->setObjectName(QStringLiteral("log.latestDoubts"));
    field_->setObjectName(QStringLiteral("log.until"));
    // Queued, because the field also finishes when the page hides or deletes it.
    connect(field_, &QLineEdit::editingFinished, this, &LatestPerKey::readUntil, Qt::QueuedConnection);
    connect(field_, &QLineEdit::textEdited, this, [this](const QString& text) {
        if (text.isEmpty()) { // as after a click on its cross
            readUntil();
        }
    });
}

/// The field then shows the time in full, as it was understood.
void LatestPerKey::setUntil(std::optional<core::TimestampMs> time)
{
    until_ = time;
    isFieldFaulty_ = false;
    field_->setState(FilterField::State::Empty);
    field_->setText(time ? formatTime(time->value) : QString());
}

void LatestPerKey::readUntil()
{
    const QString typed = field_->text().trimmed();
    const auto before = std::pair(until_, isFieldFaulty_);
    const std::optional<core::TimestampMs> time = typedMoment(typed, context_.selection.current().time);
    if (time || typed.isEmpty()) {
        setUntil(time);
    } else {
        isFieldFaulty_ = true;
        field_->setState(FilterField::State::Faulty);
    }

    if (before != std::pair(until_, isFieldFaulty_)) {
        emit changed();
    }
}

void LatestPerKey::setWanted(bool isWanted, bool stopsAtCorruption)
{
    isWanted_ = isWanted;
    field_->setVisible(isWanted);

    if (isWanted && isFieldFaulty_) {
        forget();
        obstacle_ = tr("That is not a time. Type it as YYYY-MM-DD HH:MM, or clear the field.");
    } else if (isWanted && searched_ != Options(until_, stopsAtCorruption)) {
        search({until_, stopsAtCorruption});
    } else if (!isWanted && isSearching_) {
        forget();
    }
    showDoubts();
}

void LatestPerKey::forget()
{
    searched_.reset();
    records_.reset();
    if (std::exchange(isSearching_, false)) { // an empty job stops the one in its slot
        context_.jobs.run<bool>(
            this, QStringLiteral("latest"), QString(), [](const core::RunContext&) { return true; },
            [](const core::Result<bool>&) {});
    }
}

void LatestPerKey::search(const Options& options)
{
    using Found = std::shared_ptr<const core::LatestRecords>;
    searched_ = options;
    records_.reset();
    isSearching_ = true;
    obstacle_ = tr("Finding the latest record of each key…");

    context_.jobs.run<Found>(
        this, QStringLiteral("latest"), tr("Finding the latest records"),
        [list = ScopeRecords::of(context_.document).list(), options](const core::RunContext& context) {
            return core::findLatestRecords(*list, {.until = options.first, .stopsAtCorruption = options.second},
                                           context);
        },
        [this](const core::Result<Found>& found) {
            isSearching_ = false;
            if (found) {
                records_ = found.value();
                obstacle_.clear();
                emit changed();
                return;
            }

            if (found.error().code == core::Errc::Cancelled) {
                searched_.reset();
                obstacle_ = tr("Stopped before all keys were read. Press Enter in the filter to start again.");
            } else {
                obstacle_ = tr("Can't list the latest records: %1.").arg(localized(found.error().message()));
            }
            emit failed();
        });
}

void LatestPerKey::showDoubts()
{
    doubts_->clear();
    if (records() == nullptr) {
        return;
    }

    const std::vector<std::string>& names = ScopeRecords::of(context_.document).list()->names();
    QList<core::Text> sentences;
    for (std::size_t number = 0; number < std::min(names.size(), records_->partitions.size()); ++number) {
        for (const core::Text& note : records_->partitions[number].notes) {
            const core::Text named = core::sentence(TR("%1: %2"), {core::arg::path(names[number]), note});
            sentences.push_back(names.size() > 1 ? named : note);
        }
    }

    // The banner shows the message that it got last, and the others wait behind it.
    for (qsizetype number = std::min<qsizetype>(sentences.size(), kMostDoubts); number-- > 0;) {
        doubts_->tell([number, sentence = sentences[number]] {
            return Banner::Message{.id = QString::number(number), .text = localized(sentence)};
        });
    }
}

QString LatestPerKey::explanation() const
{
    const QString rule = until_ ? tr("For each key, the highest committed offset up to that time wins.")
                                : tr("For each key, the highest committed offset in its partition wins.");
    const std::int64_t keyless = records_->keyless();
    return paragraphOf(
        {keyless > 0 ? tr("Records without a key are left out (%1).").arg(formatCount(keyless)) : QString(), rule});
}

void LatestPerKey::retranslate()
{
    field_->setPlaceholderText(tr("At a time, such as 14:32"));
    field_->setAccessibleName(tr("Time of the state"));
    field_->setToolTip(tr("Shows what each key held at this time. Later records are ignored."));
    field_->setFont(secondaryFont());
    field_->setFixedSize(scaled(kUntilFieldSize.width()), scaled(kUntilFieldSize.height()));
    if (!isFieldFaulty_ && !field_->isModified()) { // the time zone may be another
        setUntil(until_);
    }
}

} // namespace ui
