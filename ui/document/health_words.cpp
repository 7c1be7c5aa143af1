#include "ui/document/health_words.h"

#include <QCoreApplication>
#include <QStringList>

#include "core/diagnosis/catalogue/check_row.h"
#include "ui/document/names.h"
#include "ui/widgets/words.h"

namespace ui {

namespace {

class HealthText {
    Q_DECLARE_TR_FUNCTIONS(ui::HealthWords)
};

// stands between facts of one line
const QString kDot = QStringLiteral(" · ");

QString fileOf(const core::Finding& finding)
{
    return escapedName(finding.file.empty() ? finding.dir : finding.file);
}

} // namespace

HarmGroup harmGroupOf(const core::Finding& finding)
{
    return finding.harmless ? HarmGroup::Normal : static_cast<HarmGroup>(finding.severity);
}

QString titleOf(HarmGroup group)
{
    return std::array{HealthText::tr("Prevents startup"),
                      HealthText::tr("Takes the log directory offline"),
                      HealthText::tr("Data loss"),
                      HealthText::tr("Wrong results"),
                      HealthText::tr("Degraded"),
                      HealthText::tr("Information"),
                      HealthText::tr("Normal, nothing to do")}
        .at(static_cast<std::size_t>(group));
}

Look lookOf(HarmGroup group)
{
    return group == HarmGroup::Normal ? Look::Ok : lookOf(static_cast<core::Severity>(group));
}

QString placeText(const core::Finding& finding, std::size_t place)
{
    if (place >= finding.places.size()) {
        return fileOf(finding);
    }
    const core::FindingPlace& at = finding.places[place];
    const QString byte = formatOffset(static_cast<std::int64_t>(at.filePos));
    return at.offset ? HealthText::tr("position %1 · offset %2").arg(byte, formatOffset(at.offset->value))
                     : HealthText::tr("position %1").arg(byte);
}

QString fullPlace(const core::Finding& finding, std::size_t place)
{
    QStringList facts = {fileOf(finding)};
    if (place < finding.places.size()) {
        facts.push_back(placeText(finding, place));
    }
    facts.removeAll(QString()); // a finding about the whole log dir has no place
    return facts.join(kDot);
}

QString titleOf(const core::Finding& finding)
{
    return localized(core::findingTitle(finding));
}

QString commandOf(const core::Finding& finding)
{
    return QString::fromStdString(finding.evidence.find("command").value_or(core::TextArg()).text);
}

QString headline(const core::Finding& finding)
{
    QString sentence = localized(finding.sentence);
    while (sentence.endsWith(QLatin1Char('.')) || sentence.endsWith(QChar(0x3002))) {
        sentence.chop(1);
    }
    return sentence;
}

QString asPlainText(const core::Finding& finding, const core::CaseFixes& fixes)
{
    QStringList lines;
    const auto fact = [&lines](const QString& label, const QString& value) {
        if (!value.isEmpty()) {
            //: a fact of a finding in plain text: its name, its value
            lines.push_back(HealthText::tr("%1: %2").arg(label, value));
        }
    };
    lines.push_back(localized(finding.sentence));
    const std::string place = finding.dir.empty() ? finding.file : finding.dir + "/" + finding.file;
    fact(HealthText::tr("File"), escapedName(place));
    for (std::size_t i = 0; i < finding.places.size() && i < 10; ++i) {
        fact(HealthText::tr("Location"), placeText(finding, i));
    }
    if (finding.count > 10) {
        fact(HealthText::tr("Occurrences"), formatCount(finding.count));
    }
    for (const core::Evidence& evidence : core::labelledEvidence(finding)) {
        fact(localized(evidence.label), localized(evidence.value));
    }
    fact(HealthText::tr("Likely cause"), localized(finding.cause));
    fact(HealthText::tr("Broker"), localized(finding.broker));
    const core::Repair fix = fixes.fixOf(finding);
    fact(HealthText::tr("Fix"), localized(fix.how));
    fact(HealthText::tr("Cost"), localized(fix.loses));
    fact(HealthText::tr("Rule"), QString::fromStdString(finding.id));
    return lines.join(QLatin1Char('\n'));
}

} // namespace ui
