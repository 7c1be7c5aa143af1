#include "ui/document/failing_disk.h"

#include <QCoreApplication>

#include <algorithm>

#include "core/io/path.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"

namespace ui {

bool isOnFailingDisk(const Document& document)
{
    const auto isReadError = [](const core::Finding& finding) { return finding.has(core::Trait::ReadError); };
    if (std::ranges::any_of(Checks::of(document).findings(), isReadError)) {
        return true;
    }

    const SharedAssessment whole = Checks::of(document).caseAssessment();
    const CaseReplica* const open = whole != nullptr ? document.openReplica() : nullptr;
    if (open == nullptr) {
        return false;
    }
    // In a case of several log dirs, each name begins with that of its log dir.
    const std::string logDir = open->dir.substr(0, open->dir.rfind('/') + 1);
    return std::ranges::any_of(whole->findings, [&](const core::Finding& finding) {
        return isReadError(finding) && (core::joinPath(finding.dir, finding.file) + '/').starts_with(logDir);
    });
}

QString failingDiskText()
{
    return QCoreApplication::translate(
        "ui::MainWindow", "This disk has read errors. Copy the log directory to another disk, and repair the copy.");
}

} // namespace ui
