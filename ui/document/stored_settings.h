#pragma once
// The only way to QSettings, which syncs its file after each change and makes every reader wait meanwhile. On a busy
// disk that takes hundreds of milliseconds, so the global thread pool writes the changes.

#include <QStringList>
#include <QVariantMap>

namespace ui {

/// By their whole keys, such as "window/geometry", and with the changes that are not written yet.
QVariantMap storedSettings();

QString folderOfSettings();

/// First removes the keys in `removed` and all keys below them. Returns before the file is written.
void storeSettings(const QVariantMap& values, const QStringList& removed = {});

} // namespace ui
