#pragma once
// "In your log": a line of a server log, and what the files say about it.

#include <QWidget>

#include "core/health/model/log_answer.h"
#include "ui/document/view.h"

namespace ui {

class AnswerSection : public QWidget {
    Q_OBJECT
public:
    /// `answer` is one of `assessment`. Only the first section of a page offers to paste a line.
    AnswerSection(const ViewContext& context, const core::Assessment& assessment, const core::LogAnswer& answer,
                  bool offersPaste, QWidget* parent);

signals:
    void incidentRequested(std::size_t incident);

private:
    QWidget* makeLink(const core::LogAnswer& answer);
};

} // namespace ui
