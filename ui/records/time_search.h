#pragma once
// What the Records page adds to a search for a time: the sentence about it, and links to the searches that come next.

#include <QWidget>

#include <string>
#include <vector>

#include "core/records/query/batch_filter.h"
#include "core/records/query/time_cells.h"

class QBoxLayout;
class QLabel;

namespace ui {

class LinkButton;

/// "14:32" of `time = 14:32`. Empty for an expression of any other form.
QString timeAskedFor(const std::string& expression, const core::BatchFilter& filter);

/// Continues "33 records": "were written from 14:32:00 to 14:32:59 UTC, on 3 days."
QString whenWrittenText(const core::TimeCondition& time, const core::TimeCells& matches, int records);

/// Beside a date that is searched as text, it offers the records of that time. Beside those, it offers each of their
/// days.
class TimeLinks : public QWidget {
    Q_OBJECT
public:
    explicit TimeLinks(QWidget* parent);

    /// `asked` is from timeAskedFor(). Hides itself if there is nothing to offer.
    void setSearch(const std::string& search, const QString& asked, const core::BatchFilter& filter,
                   const core::TimeCells& matches);

signals:
    void searchChosen(const QString& search);

private:
    struct Offer {
        QString title;
        QString search;
    };

    static std::vector<Offer> offersOfDays(const QString& asked, const core::BatchFilter& filter,
                                           const core::TimeCells& matches);

    QLabel* lead_;
    std::vector<LinkButton*> links_;
    std::vector<Offer> offers_; // of the first links
};

} // namespace ui
