#pragma once
// The bottom pane of the Health page: the bytes to which a wrong index entry points, beside those to which it should.

#include <QWidget>

#include "core/report/analyses/entry_targets.h"
#include "ui/widgets/tints.h"

namespace ui {

class SectionHeader;

/// A sentence on one place of the log, and its bytes in hex and as text. It drops rows if it is short of room.
class ExcerptPicture : public QWidget {
    Q_OBJECT
public:
    explicit ExcerptPicture(QWidget* parent);

    /// `lead` begins the sentence that the excerpt ends.
    void setExcerpt(const QString& lead, Look look, core::LogExcerpt excerpt);
    const core::LogExcerpt& excerpt() const { return excerpt_; }
    QString sentence() const;
    QSize sizeHint() const override;
    QSize minimumSizeHint() const override;

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Columns {
        std::uint64_t bytesPerRow = 0;
        double hexLeft = 0;
        double hexWidth = 0; // of one byte
        double textLeft = 0;
        double textWidth = 0;
    };

    Columns columns() const;
    /// The bytes that a broker reads first at the target, as numbers in the excerpt. Empty outside the file.
    std::pair<std::uint64_t, std::uint64_t> targetBytes() const;
    void paintSentence(QPainter& painter) const;
    void paintRow(QPainter& painter, const Columns& columns, std::uint64_t row, double top) const;

    QString lead_;
    Look look_ = Look::Wrong;
    core::LogExcerpt excerpt_;
};

class EntryTargetsPane : public QWidget {
    Q_OBJECT
public:
    explicit EntryTargetsPane(QWidget* parent);

    void setTargets(const core::EntryTargets& targets);

private:
    SectionHeader* header_;
    ExcerptPicture* stored_;
    ExcerptPicture* right_;
};

} // namespace ui
