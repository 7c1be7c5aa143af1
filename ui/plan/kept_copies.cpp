#include "ui/plan/kept_copies.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

#include "core/io/path.h"
#include "core/remedy/repair/planner/offered_repairs.h"
#include "ui/document/change_work.h"
#include "ui/document/kept_work.h"
#include "ui/document/names.h"
#include "ui/widgets/widgets.h"

namespace ui {

void askForCopies(QWidget& parent, QFileDialog::FileMode mode, const std::function<void(const QStringList&)>& take)
{
    const QString title = QCoreApplication::translate("ui::PlanView", "Add a backup, or a copy of another replica");
    QFileDialog* const dialog = newFileDialog(&parent, title, mode);
    QObject::connect(dialog, &QFileDialog::filesSelected, &parent, take);
    dialog->open();
}

void keepCopies(const Document& document, const core::PlanSummary& plan, const std::vector<std::string>& copies)
{
    std::set<std::string> restored;
    for (const core::CopiedBatches& batches : plan.copies) {
        restored.insert(batches.partition);
    }

    QMap<QString, QStringList> kept;
    for (const std::string& partition : restored) {
        for (const std::string& copy : copies) {
            const std::string name = core::lastName(copy);
            const bool isOfOtherPartition = name != partition && restored.contains(name);
            if (!isOfOtherPartition) {
                kept[decodedName(partition)].push_back(decodedName(copy));
            }
        }
    }

    KeptWork& work = KeptWork::of(document);
    QMap<QString, QStringList> all = work.get().copies;
    all.insert(kept);
    if (all != work.get().copies) {
        work.edit([kept](CaseWork& changed) { changed.copies.insert(kept); });
    }
}

void forgetRemovedCopies(const Document& document, const std::vector<std::string>& before,
                         const std::vector<std::string>& now)
{
    for (const std::string& copy : before) {
        if (std::ranges::count(now, copy) == 0) {
            KeptWork::of(document).edit([path = decodedName(copy)](CaseWork& work) {
                std::ranges::for_each(work.copies, [&path](QStringList& copies) { copies.removeAll(path); });
            });
        }
    }
}

std::vector<std::string> keptCopies(const Document& document, std::span<const core::Finding> findings,
                                    const std::function<bool(const core::Finding&)>& isPlanned)
{
    const QMap<QString, QStringList>& kept = KeptWork::of(document).get().copies;
    QStringList paths;
    for (const core::Finding& finding : kept.isEmpty() ? std::span<const core::Finding>() : findings) {
        if (isPlanned(finding) && core::mayNeedCopy(finding)) {
            paths += kept.value(decodedName(core::lastName(finding.partition())));
        }
    }
    paths.removeDuplicates();
    paths.removeAll(decodedName(pathOnDisk(document))); // it was a copy for another broker

    std::vector<std::string> copies;
    std::ranges::transform(paths, std::back_inserter(copies), encodedName);
    return copies;
}

} // namespace ui
