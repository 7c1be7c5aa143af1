#pragma once
// The note below the field tree. It shows what a row has no room for: what a field of Kafka's format means, content
// that is longer than its cell, why a value does not decode, and what became of the record's transaction. While there
// is none of these, it is hidden.

#include <QTextBrowser>

#include "core/storage/segment/batch_row.h"

namespace ui {

struct FieldRow;
struct RecordContent;

class FieldNote : public QTextBrowser {
    Q_OBJECT
public:
    struct Subject {
        const FieldRow* row = nullptr; // null while the record is selected as a whole
        QString name = {};             // of the row
        const RecordContent* record = nullptr;
        core::TxnOutcome outcome = core::TxnOutcome::None;
    };

    explicit FieldNote(QWidget* parent);

    /// The note takes only a part of the panel's height, and scrolls beyond that.
    void describe(const Subject& subject, QSize panel);
    /// As rich text.
    QString text() const { return html_; }

private:
    static QString outcomeSentence(core::TxnOutcome outcome);
    static QStringList aboutRecord(const Subject& subject);
    static QString wholeContent(const FieldRow& row, int panelWidth);

    QString html_;
};

} // namespace ui
