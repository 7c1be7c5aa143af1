#pragma once
// Moves the selection: to an offset, a time, a byte, a marker, the next segment. What has to be looked up is looked up
// in a job; the newest wish wins.

#include <QObject>
#include <QString>

#include <functional>
#include <optional>

#include "core/diagnosis/catalogue/finding.h"
#include "core/storage/segment/lookup.h"
#include "ui/document/go_parse.h"

namespace ui {

class Document;
class SelectionModel;
struct Selection;

enum class Marker { LogStart, RecoveryPoint, CleanerPoint, HighWatermark, End };

class Navigator : public QObject {
    Q_OBJECT
public:
    Navigator(Document& document, SelectionModel& selection, QObject* parent = nullptr);

    /// How the target is read here, in words: "Byte 41,941,791 of 00000000000002015902.log". Empty: can't be reached.
    QString describe(const GoTarget& typed) const;
    void go(const GoTarget& typed);
    /// The same, and asks for the record list if the target is a record.
    void goAndShow(const GoTarget& typed);
    void goToOffset(core::Offset offset);
    void goToTime(core::TimestampMs time);
    /// That of the selected record, or else of the newest. A time of day that is typed alone means its day.
    std::optional<core::TimestampMs> timeInView() const;
    void goToSegment(int step); // +1 next, -1 previous
    bool hasSegment(int step) const;
    std::optional<core::Offset> marker(Marker marker) const;
    void goToMarker(Marker marker);
    /// The place of a finding; the first of its places unless another is asked for.
    void goToFinding(const core::Finding& finding, std::size_t place = 0);
    /// The worst finding, else the start of the last segment: where reading begins.
    void goToStart();

signals:
    void failed(const QString& sentence); // the wish can't be fulfilled
    void arrived();
    void recordReached();
    void rangeRequested(const QString& filter);
    void explained(const QString& sentence); // what became of an offset that has no record; after arrived()

private:
    GoTarget meant(const GoTarget& typed) const;
    std::optional<std::uint64_t> byteOf(const GoTarget& target) const;
    QString currentFile() const;
    std::uint64_t fileSize(const QString& file) const;
    std::optional<std::int64_t> newestTime() const;
    void lookUp(std::function<core::Result<core::LookupResult>(const core::RunContext&)> work, const QString& nothing,
                std::optional<core::Offset> wanted = {});
    QString fateOf(core::Offset offset) const;

    Document& document_;
    SelectionModel& selection_;
    bool showsRecord_ = false; // of the lookup that runs
};

/// The cause of the worst incident, which the verdict names; null if there is none.
const core::Finding* leadingFinding(const Document& document);
/// The selection of a record of `partition`, which is in `dir`, or of its batch. Empty if the segment is gone.
Selection selectionOf(const core::RecordPlace& place, const core::PartitionDir& partition, const std::string& dir);
/// The selection that stands at a finding. One about a whole file stands at a problem of `all` in that file.
Selection selectionOf(const core::Finding& finding, std::size_t place = 0, std::span<const core::Finding> all = {});

} // namespace ui
