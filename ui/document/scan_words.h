#pragma once
// What a check or a search has left unread, once the user has stopped it.

#include <QCoreApplication>
#include <QString>

namespace ui {

class Document;

class ScanWords {
    Q_DECLARE_TR_FUNCTIONS(ui::ScanWords)
public:
    /// Each is empty unless that scan was stopped before the end of the logs.
    static QString notChecked(const Document& document);
    static QString notSearched(Document& document);

private:
    static QString partitionsNotChecked(const Document& document);
};

} // namespace ui
