#include "ui/widgets/language.h"

#include <QFontDatabase>
#include <QGuiApplication>
#include <QLibraryInfo>
#include <QLocale>
#include <QTranslator>

#include <memory>

namespace ui {

namespace {

struct Loaded {
    QString code;
    bool fontMissing = false;
    std::unique_ptr<QTranslator> own;
    std::unique_ptr<QTranslator> qt;
};

Loaded& loaded()
{
    static Loaded state;
    return state;
}

/// Leaves `place` null if there is no such catalogue.
void install(std::unique_ptr<QTranslator>& place, const QString& file, const QString& folder = {})
{
    auto next = std::make_unique<QTranslator>();
    if (!next->load(file, folder)) {
        next.reset();
    }
    QCoreApplication::removeTranslator(place.get()); // both calls ignore null
    place = std::move(next);
    QCoreApplication::installTranslator(place.get());
}

} // namespace

QStringList languages()
{
    return {QStringLiteral("en"), QStringLiteral("zh_CN")};
}

QString languageName(const QString& code)
{
    return code == QLatin1String("zh_CN") ? QStringLiteral("简体中文") : QStringLiteral("English");
}

void setLanguage(const QString& code)
{
    QString wanted = code;
    if (wanted.isEmpty()) {
        wanted = QLocale::system().language() == QLocale::Chinese ? QStringLiteral("zh_CN") : QStringLiteral("en");
    }
    // The font database exists only in a GUI application.
    loaded().fontMissing = wanted == QLatin1String("zh_CN") &&
                           qobject_cast<QGuiApplication*>(QCoreApplication::instance()) != nullptr &&
                           QFontDatabase::families(QFontDatabase::SimplifiedChinese).isEmpty();
    if (loaded().fontMissing || !languages().contains(wanted)) {
        wanted = QStringLiteral("en");
    }
    if (wanted == loaded().code) {
        return;
    }
    loaded().code = wanted;
    // English keeps the system's number format when the system speaks English (a decimal comma, say, would not fit).
    const QLocale system = QLocale::system();
    QLocale::setDefault(wanted == QLatin1String("zh_CN")        ? QLocale(QLocale::Chinese, QLocale::China)
                        : system.language() == QLocale::English ? system
                                                                : QLocale(QLocale::English, QLocale::UnitedStates));
    install(loaded().qt, QStringLiteral("qtbase_%1").arg(wanted), QLibraryInfo::path(QLibraryInfo::TranslationsPath));
    install(loaded().own, QStringLiteral(":/i18n/app_%1.qm").arg(wanted));
}

QString currentLanguage()
{
    return loaded().code;
}

bool chineseFontMissing()
{
    return loaded().fontMissing;
}

const QTranslator* currentTranslator()
{
    return loaded().own.get();
}

} // namespace ui
