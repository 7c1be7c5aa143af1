#pragma once
// From batch to batch and from record to record, over the borders of segments.

#include <QObject>

#include "ui/document/batch_indexes.h"
#include "ui/document/selected_unit.h"

namespace ui {

struct BatchIndex;

/// The nearest start of a batch or corrupt range after `pos`, or before it if `direction` is negative.
std::optional<std::uint64_t> startBeside(const BatchIndex& index, std::uint64_t pos, int direction);

class LogSteps : public QObject {
    Q_OBJECT
public:
    LogSteps(Document& document, SelectionModel& selection, QObject* parent);

    /// The batch (or damaged range) before or after the one that is selected; in the next segment when there is none.
    void stepBatch(int direction);
    bool canStepBatch(int direction) const;
    /// The record before or after; in the batch beside it when there is none.
    void stepRecord(int direction);
    bool canStepRecord(int direction) const;
    /// Selects record `number` of the batch that is selected.
    void selectRecord(std::uint64_t number);

private:
    enum class End { First, Last };
    void enterSegment(core::Offset segment, End end);
    /// Selects the batch or corrupt range that starts at `from`.
    void selectRow(core::Offset segment, const BatchIndex& index, std::uint64_t from);
    std::optional<core::Offset> neighbour(int direction) const;
    std::optional<core::Offset> currentSegment() const;

    Document& document_;
    SelectionModel& selection_;
    SelectedUnit& unit_;
    struct Waiting {
        core::Offset segment;
        End end = End::First;
    };
    std::optional<Waiting> waiting_;     // for the batch index of a segment
    std::optional<int> recordAfterStep_; // direction of a record step that led into another batch
};

} // namespace ui
