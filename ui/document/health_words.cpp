#include "ui/document/health_words.h"

#include <QCoreApplication>
#include <QStringList>

#include "core/health/catalogue/check_row.h"
#include "ui/document/names.h"
#include "ui/look/words.h"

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

std::pair<QString, Look> chipOf(const core::Finding& finding)
{
    switch (finding.effect) {
    case core::BrokerEffect::WillNotStart:
        return {HealthText::tr("Broker will not start"), Look::Block};
    case core::BrokerEffect::DirOffline:
        return {HealthText::tr("Log directory offline"), Look::Block};
    case core::BrokerEffect::MakesWorse:
        return {HealthText::tr("Broker makes it worse"), Look::Loss};
    case core::BrokerEffect::DoesNotNotice:
        return {HealthText::tr("Broker does not notice"), Look::Wrong};
    case core::BrokerEffect::LeavesIt: // the running broker may still resolve it
        return {HealthText::tr("Remains after startup"), Look::Slow};
    case core::BrokerEffect::Repairs:
        // Truncating a log lets the broker start, but that is no repair if acknowledged records are gone.
        if (!finding.harmless && (finding.severity <= core::Severity::Loss || finding.cost.acknowledged)) {
            return {HealthText::tr("Records stay lost"), Look::Loss};
        }
        return {HealthText::tr("Broker repairs this"), Look::Ok};
    case core::BrokerEffect::Normal:
        break;
    }
    //: what the broker makes of a finding
    return {HealthText::tr("Normal"), Look::Ok};
}

} // namespace

HarmGroup harmGroupOf(const core::Finding& finding)
{
    return finding.harmless ? HarmGroup::Normal : static_cast<HarmGroup>(finding.severity);
}

QString titleOf(HarmGroup group)
{
    return std::array{HealthText::tr("Prevents startup"),
                      HealthText::tr("Takes the log dir offline"),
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

QString chipText(const core::Finding& finding)
{
    return chipOf(finding).first;
}

Look chipLook(const core::Finding& finding)
{
    return chipOf(finding).second;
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

QString secondLine(const core::Finding& finding, std::size_t place)
{
    QStringList facts;
    if (finding.count > 1) {
        facts.push_back(
            place < finding.places.size()
                ? HealthText::tr("occurrence %1 of %2").arg(formatCount(place + 1), formatCount(finding.count))
                : HealthText::tr("%1 occurrences").arg(formatCount(finding.count)));
    }
    if (finding.segment && place < finding.places.size()) {
        facts.push_back(HealthText::tr("segment %1").arg(formatOffset(finding.segment->value)));
    }
    facts.push_back(placeText(finding, place));
    facts.push_back(QString::fromStdString(finding.id));
    facts.removeAll(QString()); // a finding about the whole log dir has no place
    return facts.join(kDot);
}

QString fullPlace(const core::Finding& finding, std::size_t place)
{
    QStringList facts = {fileOf(finding)};
    if (place < finding.places.size()) {
        facts.push_back(placeText(finding, place));
    }
    facts.push_back(QString::fromStdString(finding.id));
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

QString asPlainText(const core::Finding& finding)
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
    fact(HealthText::tr("Fix"), localized(finding.repair.how));
    fact(HealthText::tr("Cost"), localized(finding.repair.loses));
    fact(HealthText::tr("Rule"), QString::fromStdString(finding.id));
    return lines.join(QLatin1Char('\n'));
}

} // namespace ui
