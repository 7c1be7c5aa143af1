// A column is stored as its part and the steps of its path, percent-encoded and joined by slashes: value/customer/id.

#include "ui/records/field_columns.h"

#include <algorithm>
#include <array>

#include "ui/document/stored_settings.h"

namespace ui {

namespace {

struct StoredPart {
    core::RecordField::Part part;
    const char* name;
};
constexpr std::array<StoredPart, 3> kStoredParts = {{{.part = core::RecordField::Part::Key, .name = "key"},
                                                     {.part = core::RecordField::Part::Value, .name = "value"},
                                                     {.part = core::RecordField::Part::Header, .name = "header"}}};

QString percentEncoded(const std::string& text)
{
    return QString::fromLatin1(QByteArray::fromStdString(text).toPercentEncoding());
}

QString columnsKeyOf(const std::string& topic)
{
    return QStringLiteral("columns/topic-") + percentEncoded(topic);
}

} // namespace

std::vector<core::RecordField> storedFieldColumns(const std::string& topic)
{
    const QStringList columns = storedSettings().value(columnsKeyOf(topic)).toStringList();
    std::vector<core::RecordField> fields;
    for (const QString& column : columns) {
        QByteArrayList steps = column.toLatin1().split('/');
        const QByteArray partName = steps.takeFirst();
        const auto* const stored =
            std::ranges::find_if(kStoredParts, [&partName](const StoredPart& each) { return partName == each.name; });
        if (stored == kStoredParts.end() || fields.size() == kMostFieldColumns) {
            continue;
        }

        core::RecordField field{.part = stored->part};
        for (const QByteArray& step : steps) {
            field.path.push_back(QByteArray::fromPercentEncoding(step).toStdString());
        }
        fields.push_back(std::move(field));
    }
    return fields;
}

void storeFieldColumns(const std::string& topic, const std::vector<core::RecordField>& fields)
{
    if (fields.empty()) {
        storeSettings({}, {columnsKeyOf(topic)});
        return;
    }
    QStringList columns;
    for (const core::RecordField& field : fields) {
        QString column = QString::fromLatin1(std::ranges::find(kStoredParts, field.part, &StoredPart::part)->name);
        for (const std::string& step : field.path) {
            column += u'/' + percentEncoded(step);
        }
        columns << column;
    }
    storeSettings({{columnsKeyOf(topic), columns}});
}

} // namespace ui
