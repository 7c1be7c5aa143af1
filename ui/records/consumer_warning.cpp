#include "ui/records/consumer_warning.h"

#include <set>

#include "core/broker/fetch/effect_text.h"
#include "core/diagnosis/incidents/consumer_effects.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/scope_records.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

constexpr std::size_t kMostWarnedIndexes = 20;

} // namespace

ConsumerWarning::ConsumerWarning(Document& document, QWidget* parent)
    : Banner(parent)
    , document_(document)
{
    setObjectName(QStringLiteral("log.consumerWarning"));
    connect(&document, &Document::glanceReady, this, &ConsumerWarning::showDifferences, Qt::QueuedConnection);
    connect(&Checks::of(document), &Checks::assessed, this, &ConsumerWarning::showDifferences);
}

void ConsumerWarning::setApplies(bool applies)
{
    if (std::exchange(applies_, applies) != applies) {
        showDifferences();
    }
}

void ConsumerWarning::showDifferences()
{
    clear();
    const SharedAssessment assessment = applies_ ? Checks::of(document_).assessment() : nullptr;
    if (assessment == nullptr) {
        return;
    }

    const auto list = ScopeRecords::of(document_).list();
    std::set<const core::ConsumerEffects*> told; // the findings of one index share their effects
    for (const core::Finding& finding : assessment->findings) {
        const bool misleads = finding.has(core::Trait::OffsetIndex | core::Trait::TxnIndex) &&
                              finding.consumers != nullptr && finding.consumers->isHarmful();
        if (!misleads || told.size() == kMostWarnedIndexes) {
            continue;
        }
        const bool isListed = !document_.isLogDir() || (list != nullptr && list->indexOf(finding.dir));
        if (!isListed || !told.insert(finding.consumers.get()).second) {
            continue;
        }

        core::Text effect = core::consumersText(finding);
        if (document_.isLogDir()) {
            effect = core::sentence(TR("%1: %2"), {core::arg::path(finding.dir), effect});
        }
        show({.id = QString::number(told.size()), .text = localized(core::differenceWarning(effect))});
    }
}

} // namespace ui
