#pragma once
// What the Records page lists, for the graph and the counts beside it. The graph selects a time, and the page narrows
// its list to that.

#include <QObject>

#include "core/records/query/record_list.h"
#include "core/records/statistics/segment_times.h"

namespace ui {

class Document;

class ListedQuery : public QObject {
    Q_OBJECT
public:
    static ListedQuery& of(Document& document);

    /// With the selected time in its filter. It lists records also while the page shows batches.
    const core::ListQuery& query() const { return query_; }
    /// The user has typed a filter, so that the listed records are its matches.
    bool hasFilter() const { return hasFilter_; }
    /// The same without a filter, a switch or a time.
    core::ListQuery ofAllRecords() const { return {.hidesDeleted = query_.hidesDeleted}; }
    bool listsAllRecords() const;
    /// Only the Records page calls this.
    void setQuery(core::ListQuery query, bool hasFilter);

    const std::optional<core::TimeSpan>& selectedTime() const { return selectedTime_; }
    void selectTime(const std::optional<core::TimeSpan>& time);

signals:
    void queryChanged();
    void timeSelected();

private:
    explicit ListedQuery(Document& document);

    core::ListQuery query_ = {.hidesDeleted = true};
    bool hasFilter_ = false;
    std::optional<core::TimeSpan> selectedTime_;
};

/// "04:30 – 04:35" in the shown zone, as precise as its ends need it, and with dates if it has several days.
QString timeSpanText(const core::TimeSpan& time);

} // namespace ui
