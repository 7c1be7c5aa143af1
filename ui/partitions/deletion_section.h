#pragma once
// "Recent deletions": what was deleted on purpose in the last days, with a link to older deletions.

#include <QWidget>

#include "core/health/log_answers/recent_deletions.h"
#include "ui/document/view.h"

namespace ui {

class DeletionSection : public QWidget {
    Q_OBJECT
public:
    DeletionSection(const ViewContext& context, const core::RecentDeletions& deletions, QWidget* parent);
};

bool hasMetadataLog(const Document& document);
/// Opens the records of the metadata log that contain this text. They go back further than the recent deletions.
void searchMetadataLog(const ViewContext& context, const QString& text);

} // namespace ui
