#include "ui/records/field_names.h"

#include <QRegularExpression>

#include "core/records/query/batch_filter.h"
#include "ui/document/document.h"
#include "ui/records/record_list_model.h"

namespace ui {

FieldNames::FieldNames(const Document& document, const RecordListModel& model, QObject* parent)
    : QObject(parent)
{
    connect(&document, &Document::glanceReady, this, &FieldNames::startOver);
    connect(&model, &RecordListModel::readFinished, this, [this, &model] { learnFrom(model); });
    startOver();
}

void FieldNames::startOver()
{
    names_.clear();
    for (const std::string_view name : core::filterFieldNames()) {
        names_.insert(QString::fromUtf8(name));
    }
}

void FieldNames::learnFrom(const RecordListModel& model)
{
    constexpr int kSampledRows = 100;
    for (int row = 0; row < std::min(model.rowCount(), kSampledRows); ++row) {
        learnFrom(model.at(row).headers);
        if (const std::optional<MarkedText>& value = model.at(row).value) {
            learnFrom(*value);
        }
    }
}

void FieldNames::learnFrom(const MarkedText& cell)
{
    constexpr std::size_t kMostNames = 1000; // a map can have other names in each record
    for (const auto& [from, to] : cell.names) {
        const QStringView label = QStringView(cell.text).mid(from, to - from);
        if (label.endsWith(u": ") && names_.size() < kMostNames) {
            names_.insert(label.chopped(2).toString());
        }
    }
}

QString FieldNames::restOfName(const QString& typed) const
{
    // A name begins a condition, and can follow a path such as "value.customer.".
    static const QRegularExpression lastName(
        QStringLiteral(R"((?:^|[(!&|,]|\b(?:and|or|not) ) *(?:[\w-]+\.)*([\w-]{2,})$)"),
        QRegularExpression::UseUnicodePropertiesOption);
    const QString start = lastName.match(typed).captured(1);
    const bool isInQuotes = typed.count(u'"') % 2 == 1;
    const auto name = names_.lower_bound(start);
    if (start.isEmpty() || isInQuotes || name == names_.end() || !name->startsWith(start)) {
        return {};
    }
    return name->mid(start.size());
}

} // namespace ui
