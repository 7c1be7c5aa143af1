#pragma once
// What real brokers and their Java consumers did with corrupt partitions. tests/data/README.md describes the cases.

#include <QDirIterator>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

#include "tests/support/fixtures.h"

namespace test {

/// Adds the column "folder", with a row for each case. SEGLENS_FETCH_RECORDINGS replaces the sample.
inline void addRecordedFetchRows()
{
    const QString top =
        qEnvironmentVariable("SEGLENS_FETCH_RECORDINGS", QString::fromStdString(fixture("fetches/sample")));
    QStringList folders;
    for (QDirIterator each(top, {QStringLiteral("recording.json")}, QDir::Files, QDirIterator::Subdirectories);
         each.hasNext();) {
        folders << QFileInfo(each.next()).path();
    }
    folders.sort();

    QTest::addColumn<QString>("folder");
    for (const QString& folder : folders) {
        QTest::newRow(qPrintable(QDir(top).relativeFilePath(folder))) << folder;
    }
}

inline QJsonObject fetchRecordingIn(const QString& folder)
{
    QFile file(folder + QStringLiteral("/recording.json"));
    return file.open(QFile::ReadOnly) ? QJsonDocument::fromJson(file.readAll()).object() : QJsonObject();
}

/// The offsets of inclusive [first, last] ranges, in their order.
inline std::vector<std::int64_t> offsetsOfRanges(const QJsonArray& ranges)
{
    std::vector<std::int64_t> offsets;
    for (const auto& range : ranges) {
        for (std::int64_t offset = range[0].toInteger(); offset <= range[1].toInteger(); ++offset) {
            offsets.push_back(offset);
        }
    }
    return offsets;
}

} // namespace test
