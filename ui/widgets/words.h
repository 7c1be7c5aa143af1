#pragma once
// Core's sentences and values in the language, number format and time zone of the window.

#include <QLocale>
#include <QString>

#include <concepts>

#include "core/base/shown_zone.h"
#include "core/base/text.h"
#include "core/format/field.h"

class QDateTime;
class QTranslator;

namespace ui {

/// How a reader is spoken to: language, number format, time zone.
class Wording {
public:
    /// As the window speaks. On the GUI thread only.
    static Wording ofWindow();

    QString text(const core::Text& text) const;
    QString text(const core::TextArg& arg) const;
    QString count(std::int64_t count) const;
    QString bytes(std::uint64_t bytes) const;
    QString time(std::int64_t ms) const;
    QString duration(std::int64_t ms) const;

private:
    QString word(const char* english) const; // of context "ui::Words"
    QString sentence(const core::Text& text) const;

    const QTranslator* translator_ = nullptr;
    QLocale locale_ = {};
    std::shared_ptr<const core::ShownZone> zone_ = {};
};

// The same as the window says it.

QString localized(const core::Text& text);
QString localized(const core::TextArg& arg);
QString localizedSource(const char* coreText); // a TR() without arguments

/// A path or file name with its control characters escaped.
QString shownName(const QString& name);
/// "…147.log" for a name or a path whose file name begins with 20 digits.
QString shortenedName(QString text);
/// One paragraph. A sentence that ends in a quote from a file gets its full stop, and empty ones are left out.
QString paragraphOf(const QStringList& sentences);
/// For tr(), which takes the count of a plural as an int.
int pluralCount(std::uint64_t count);
QString formatOffset(std::int64_t offset); // 2,143,552
/// Without separators, so that it matches the name of its file.
QString formatSegment(std::int64_t base);
template <std::integral Count>
QString formatCount(Count count)
{
    return formatOffset(static_cast<std::int64_t>(count));
}
QString formatHex(std::uint64_t value, int digits); // 00FF
QString formatBytes(std::uint64_t bytes);           // 64.0 MiB
QString formatTime(std::int64_t ms);                // 2025-11-28 09:00:00.000, in the shown zone
QString formatTimeShort(std::int64_t ms);           // 28 Nov 2025
QString formatDuration(std::int64_t ms);            // 2 d 3 h
QDateTime shownDateTime(std::int64_t ms);           // in the shown zone
QString zoneName();                                 // "UTC", "Asia/Shanghai"
/// All windows show their times in one zone.
const core::ShownZone& shownZone();
void setShownZone(core::ShownZone zone);

} // namespace ui
