#pragma once
// What the user chose in Settings, kept in QSettings and applied at once.

#include <QObject>
#include <QString>
#include <QVariant>

#include "ui/widgets/tints.h"

namespace ui {

enum class ZoneChoice { Utc, Local };

class Preferences : public QObject {
    Q_OBJECT
public:
    static constexpr int kLeastTextPercent = 80;
    static constexpr int kMostTextPercent = 200;
    static constexpr int kLeastHistorySteps = 20;
    static constexpr int kMostHistorySteps = 1000;

    explicit Preferences(QObject* parent = nullptr);

    QString language() const { return language_; } // "en", "zh_CN"; empty: the system's
    Theme theme() const { return theme_; }
    ZoneChoice zone() const { return zone_; }
    /// That of the case which the user works on, if it has one of its own. It is kept with the case, and not here.
    QString caseZone() const { return caseZone_; }
    int textPercent() const { return textPercent_; } // 100 is the system's size
    int bytesPerRow() const { return bytesPerRow_; } // 8, 16, 32; 0: as many as fit
    bool fieldTints() const { return fieldTints_; }  // bytes coloured by field kind
    bool showNormal() const { return showNormal_; }  // findings that are normal
    int historySteps() const { return historySteps_; }
    QString backupFolder() const { return backupFolder_; } // empty: core's default
    bool reopenLast() const { return reopenLast_; }

    void setLanguage(const QString& language) { set(language_, language, "language"); }
    void setTheme(Theme theme) { set(theme_, theme, "theme"); }
    void setZone(ZoneChoice zone) { set(zone_, zone, "zone"); }
    void setCaseZone(const QString& name);
    void setTextPercent(int percent);
    void setBytesPerRow(int bytes);
    void setFieldTints(bool on) { set(fieldTints_, on, "fieldTints"); }
    void setShowNormal(bool on) { set(showNormal_, on, "showNormal"); }
    void setHistorySteps(int steps);
    void setBackupFolder(const QString& folder) { set(backupFolder_, folder, "backupFolder"); }
    void setReopenLast(bool on) { set(reopenLast_, on, "reopenLast"); }
    void reset();

signals:
    /// Something changed: views repaint what depends on it. Language and theme also arrive as the events
    /// LanguageChange and ApplicationPaletteChange.
    void changed();

private:
    template <class T>
    void set(T& member, const T& value, const char* key)
    {
        if (std::exchange(member, value) != value) {
            store(key, static_cast<std::conditional_t<std::is_enum_v<T>, int, T>>(value));
        }
    }
    void store(const char* key, const QVariant& value);
    void load();

    QString language_;
    Theme theme_ = Theme::System;
    ZoneChoice zone_ = ZoneChoice::Utc;
    QString caseZone_;
    int textPercent_ = 100;
    int bytesPerRow_ = 0;
    bool fieldTints_ = true;
    bool showNormal_ = true;
    int historySteps_ = 200;
    QString backupFolder_;
    bool reopenLast_ = false;
};

} // namespace ui
