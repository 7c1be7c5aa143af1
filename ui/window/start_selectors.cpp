#include "ui/window/start_selectors.h"

#include <QMenu>
#include <QPushButton>

#include "ui/document/document.h"
#include "ui/look/fonts.h"
#include "ui/look/widgets.h"

namespace ui {

StartSelectors::StartSelectors(QMenu* releases, QMenu* kinds, QWidget* parent)
    : QWidget(parent)
    , release_(new QPushButton(this))
    , kind_(new QPushButton(this))
{
    setObjectName(QStringLiteral("tool.start"));
    layRow(this, {release_, kind_}, {}, 6);
    release_->setObjectName(QStringLiteral("tool.release"));
    kind_->setObjectName(QStringLiteral("tool.startKind"));
    release_->setMenu(releases);
    kind_->setMenu(kinds);
    refresh();
    onRestyle(this, [this] { refresh(); });
}

void StartSelectors::setDocument(Document* document)
{
    if (document_ != nullptr) {
        document_->starts().disconnect(this);
        document_->disconnect(this);
    }
    document_ = document;
    if (document != nullptr) {
        connect(document, &Document::glanceReady, this, &StartSelectors::refresh);
        connect(&document->starts(), &Starts::contextChanged, this, &StartSelectors::refresh);
    }
    refresh();
}

void StartSelectors::setKindWanted(bool wanted)
{
    if (std::exchange(kindWanted_, wanted) != wanted) {
        refresh();
    }
}

void StartSelectors::refresh()
{
    const bool shown =
        document_ != nullptr && document_->hasGlance() && (document_->partition() != nullptr || document_->isLogDir());
    release_->setVisible(shown);
    kind_->setVisible(shown && (kindWanted_ || document_->starts().isChanged()));
    if (!shown) {
        return;
    }
    const Starts& starts = document_->starts();
    release_->setText(QStringLiteral("Kafka ") + starts.releaseName());
    release_->setAccessibleName(tr("Kafka version: %1").arg(starts.releaseName()));
    const QString kind = !starts.isKindKnown() ? tr("Shutdown unknown")
                         : starts.isMixed()    ? tr("Mixed shutdowns")
                         : starts.isClean()    ? tr("Clean shutdown")
                                               : tr("Unclean shutdown");
    const bool changed = starts.isChanged();
    kind_->setText(changed ? tr("%1, assumed").arg(kind) : kind);
    kind_->setFont(changed ? bold(bodyFont()) : bodyFont());
    kind_->setToolTip(
        !starts.isKindKnown() ? tr("The top-level files of the log directory are not included.")
        : starts.isMixed() ? tr("Only some log directories have .kafka_cleanshutdown. Each is judged by its own files.")
        : starts.foundClean() ? tr(".kafka_cleanshutdown exists: the last shutdown was clean.")
                              : tr(".kafka_cleanshutdown is absent: the broker assumes an unclean shutdown."));
}

} // namespace ui
