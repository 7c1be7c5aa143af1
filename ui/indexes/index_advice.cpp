#include "ui/indexes/index_advice.h"

#include "core/remedy/capacity/advice.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/start_words.h"
#include "ui/widgets/widgets.h"
#include "ui/widgets/words.h"

namespace ui {

IndexAdvice::IndexAdvice(const ViewContext& context, QWidget* parent)
    : ElidedLabel(parent)
    , context_(context)
{
    setObjectName(QStringLiteral("indexes.advice"));
    setWrapping(4);

    const auto reload = [this] {
        sentences_.clear();
        stale_ = true;
        reading_ = false;
        refresh();
        load();
    };
    connect(&context.document, &Document::glanceReady, this, reload);
    connect(&context.document, &Document::settingsReady, this, reload);
    onEvent(parent, {QEvent::Show}, [this] { load(); });
    onRestyle(this, [this] { refresh(); });
    refresh();
}

void IndexAdvice::load()
{
    Document& document = context_.document;
    if (!stale_ || !parentWidget()->isVisible() || document.partition() == nullptr || !document.hasSettings()) {
        return;
    }
    stale_ = false;
    reading_ = true;

    using Sentences = std::vector<core::Text>;
    Jobs::of(document).run<Sentences>(
        this, QStringLiteral("advice"), {},
        [partition = document.sharedPartition(), settings = document.settings()](const core::RunContext& run)
            -> core::Result<Sentences> { return core::partitionAdviceSentences(*partition, settings, "index", run); },
        [this](const core::Result<Sentences>& advice) {
            reading_ = false;
            if (advice && !stale_) {
                sentences_ = advice.value();
                refresh();
            }
            emit loadedChanged();
        });
}

void IndexAdvice::refresh()
{
    setText(paragraphOf(localizedAll(sentences_)));
    setVisible(!sentences_.empty());
}

} // namespace ui
