#include "ui/health/format_line.h"

#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/start_words.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/fonts.h"
#include "ui/widgets/link_button.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

FormatLine::FormatLine(const ViewContext& context, QWidget* page)
    : QWidget(page)
    , context_(context)
    , text_(new ElidedLabel(this))
    , outlier_(new LinkButton(this))
{
    setObjectName(QStringLiteral("health.formats"));
    layRow(this, {{text_, 1}, outlier_}, {12, 1, 12, 0}, 8);
    setGround(this, Tint::Base, Qt::TopEdge);

    connect(outlier_, &LinkButton::clicked, this, [this] {
        if (note_.firstOutlier) {
            context_.pages.filterLog(QStringLiteral("offset >= %1").arg(note_.firstOutlier->value));
        }
    });
    connect(&context.document, &Document::glanceReady, this, [this] {
        note_ = {};
        stale_ = true;
        reading_ = false;
        refresh();
    });
    connect(&context.document, &Document::stageChanged, this, &FormatLine::load);
    onEvent(page, {QEvent::Show}, [this] { load(); });
    onRestyle(this, [this] { refresh(); });
    refresh();
}

void FormatLine::load()
{
    Document& document = context_.document;
    if (!stale_ || !parentWidget()->isVisible() || document.stage() != Document::Stage::Ready ||
        document.partition() == nullptr) {
        return;
    }
    stale_ = false;
    reading_ = true;
    Jobs::of(document).run<core::FormatNote>(
        this, QStringLiteral("formats"), {},
        [partition = document.sharedPartition()](const core::RunContext& run) -> core::Result<core::FormatNote> {
            const core::FormatNote note = core::readFormatNote(*partition, run);
            return run.stopRequested() ? core::FormatNote() : note;
        },
        [this](const core::Result<core::FormatNote>& note) {
            reading_ = false;
            if (note && !stale_) {
                note_ = note.value();
                refresh();
            }
            emit loadedChanged();
        });
}

void FormatLine::setWanted(bool wanted)
{
    wanted_ = wanted;
    refresh();
}

void FormatLine::refresh()
{
    setVisible(wanted_ || note_.firstOutlier); // also before the note is read, so that it moves nothing
    text_->setMinimumHeight(outlier_->sizeHint().height());
    text_->setText(paragraphOf(localizedAll(note_.sentences)));
    setQuiet(text_, bodyFont());
    offerButton(outlier_, note_.firstOutlier ? tr("Show the first of them") : QString());
}

} // namespace ui
