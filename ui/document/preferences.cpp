#include "ui/document/preferences.h"

#include <algorithm>

#include "ui/document/stored_settings.h"

namespace ui {

namespace {

int intValue(const QVariantMap& settings, const char* key, int fallback, int least, int most)
{
    bool ok = false;
    const int value = settings.value(QLatin1String(key), fallback).toInt(&ok);
    return ok ? std::clamp(value, least, most) : fallback;
}

int roundBytesPerRow(int bytes)
{
    return bytes == 0 ? 0 : bytes <= 8 ? 8 : bytes <= 16 ? 16 : 32;
}

} // namespace

Preferences::Preferences(QObject* parent)
    : QObject(parent)
{
    load();
}

void Preferences::load()
{
    const QVariantMap settings = storedSettings();
    language_ = settings.value(QStringLiteral("language")).toString();
    theme_ = static_cast<Theme>(intValue(settings, "theme", 0, 0, 2));
    zone_ = static_cast<ZoneChoice>(intValue(settings, "zone", 0, 0, 1));
    textPercent_ = intValue(settings, "textPercent", 100, kLeastTextPercent, kMostTextPercent);
    bytesPerRow_ = roundBytesPerRow(intValue(settings, "bytesPerRow", 0, -1, 32));
    fieldTints_ = settings.value(QStringLiteral("fieldTints"), true).toBool();
    showNormal_ = settings.value(QStringLiteral("showNormal"), true).toBool();
    historySteps_ = intValue(settings, "historySteps", 200, kLeastHistorySteps, kMostHistorySteps);
    backupFolder_ = settings.value(QStringLiteral("backupFolder")).toString();
    reopenLast_ = settings.value(QStringLiteral("reopenLast"), false).toBool();
}

void Preferences::store(const char* key, const QVariant& value)
{
    storeSettings({{QLatin1String(key), value}});
    emit changed();
}

void Preferences::setCaseZone(const QString& name)
{
    if (std::exchange(caseZone_, name) != name) {
        emit changed();
    }
}

void Preferences::setTextPercent(int percent)
{
    set(textPercent_, std::clamp(percent, kLeastTextPercent, kMostTextPercent), "textPercent");
}

void Preferences::setBytesPerRow(int bytes)
{
    set(bytesPerRow_, roundBytesPerRow(bytes), "bytesPerRow");
}

void Preferences::setHistorySteps(int steps)
{
    set(historySteps_, std::clamp(steps, kLeastHistorySteps, kMostHistorySteps), "historySteps");
}

void Preferences::reset()
{
    QStringList keys;
    for (const char* key : {"language", "theme", "zone", "textPercent", "bytesPerRow", "fieldTints", "showNormal",
                            "historySteps", "backupFolder", "reopenLast"}) {
        keys << QLatin1String(key);
    }
    storeSettings({}, keys);
    load();
    emit changed();
}

} // namespace ui
