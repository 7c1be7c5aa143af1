// The inspector shows the selected bytes as each data type. It follows
// SelectedUnit, which reads the data at the window's selection (a Unit) in the background. A Unit has the `file` and,
// for a batch, the `stream` of its decompressed records. The main window shows and hides the panel by its object name.

#include "ui/details/details_panel.h"

#include <QEvent>

#include "core/records/query/inspect.h"
#include "ui/document/jobs.h"
#include "ui/document/preferences.h"
#include "ui/document/selected_unit.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/row_table.h"
#include "ui/widgets/section_header.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

DetailsPanel::DetailsPanel(const ViewContext& context, QWidget* parent)
    : View(context, parent)
    , selected_(SelectedUnit::of(context.document, context.selection))
    , header_(new SectionHeader(this))
    , close_(newIconButton(header_, "close", "", [this] { emit context_.pages.hideRequested(objectName()); }))
    , inspector_(new RowTable(this))
    , values_(new QStandardItemModel(0, 2, this))
{
    setObjectName(QStringLiteral("details"));
    header_->add(close_);

    inspector_->setObjectName(QStringLiteral("inspectorTable"));
    inspector_->setModel(values_);
    inspector_->setWidths({18, 0});
    inspector_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    layColumn(this, {inspector_});

    connect(&selected_, &SelectedUnit::changed, this, &DetailsPanel::refresh);
    connect(&context.preferences, &Preferences::changed, this, &DetailsPanel::refresh);

    context.actions.handle(QStringLiteral("view.inspector"), this, [this] {
        if (isVisible()) {
            close_->click();
        } else {
            context_.pages.show(objectName());
        }
    });

    retranslate();
    onEvent(this, {QEvent::LanguageChange}, [this] { retranslate(); });
    onEvent(this, {QEvent::Show}, [this] { refresh(); });
}

bool DetailsPanel::isLoaded() const
{
    return !selected_.isLoading() && !inspecting_;
}

void DetailsPanel::refresh()
{
    if (isVisible()) {
        inspect();
    }
}

/// Lists what the selected bytes would mean as each type. The bytes are read in the background.
void DetailsPanel::inspect()
{
    using Values = std::vector<core::Interpretation>;
    const Selection place = selected_.unit().place;
    inspecting_ = true;

    context_.jobs.run<Values>(
        this, QStringLiteral("inspect"), QString(),
        [unit = selected_.unit()](const core::RunContext&) -> core::Result<Values> {
            // No file is selected, or it could not be read.
            if (unit.file == nullptr) {
                return Values();
            }
            const core::Bytes bytes =
                unit.place.decompressed && unit.stream != nullptr ? unit.stream->bytes() : unit.file->content.bytes();
            const std::uint64_t pos = std::min<std::uint64_t>(unit.place.pos, bytes.size());
            Values values = core::interpretBytes(bytes.subspan(pos), unit.place.length);

            // Unreadable bytes are zeros in memory, so the values must end before them.
            const std::vector<core::ByteSpan> unreadable = unit.file->content.unreadableIn({pos, bytes.size()});
            if (!unit.place.decompressed && !unreadable.empty()) {
                const std::uint64_t readable = unreadable.front().from - pos;
                values = core::interpretBytes(bytes.subspan(pos, readable), std::min(unit.place.length, readable));
            }
            return values;
        },
        [this, place](const core::Result<Values>& values) {
            const QString title = place.decompressed ? tr("At decompressed byte %1") : tr("At position %1");
            values_->setRowCount(0);
            values_->setHorizontalHeaderLabels({tr("Type (big-endian)"), title.arg(formatCount(place.pos))});

            for (const core::Interpretation& one : values ? values.value() : Values()) {
                auto* const value = new QStandardItem(localized(one.value));
                value->setFont(fixedFont());
                values_->appendRow({new QStandardItem(localizedSource(one.type)), value});
            }
            inspecting_ = false;
            emit loadedChanged();
        });
}

void DetailsPanel::retranslate()
{
    header_->setTexts(tr("Inspector"));
    close_->setAccessibleName(tr("Close"));
    inspector_->setAccessibleName(tr("Inspector"));
    refresh();
}

} // namespace ui
