#pragma once
// The names that the filter completes: its own, and those of the fields and headers that the list has shown.

#include <QObject>

#include <set>

namespace ui {

class Document;
struct MarkedText;
class RecordListModel;

class FieldNames : public QObject {
public:
    FieldNames(const Document& document, const RecordListModel& model, QObject* parent);

    /// What completes the name at the end of `typed`. Empty if no name is being typed there.
    QString restOfName(const QString& typed) const;

private:
    void startOver();
    void learnFrom(const RecordListModel& model);
    void learnFrom(const MarkedText& cell);

    std::set<QString> names_; // they outlast the rows, since half a name often matches none
};

} // namespace ui
