#pragma once
// The line above the rows of bytes that says where they are: in which batch, record and field, and what is selected.

#include <QRect>
#include <QString>

#include <vector>

#include "core/report/bytes/byte_rows.h"
#include "ui/widgets/tints.h"

class QPainter;

namespace ui {

struct ByteHeading {
    struct Step {
        QString name = {};   // "Record 1,206"
        QString detail = {}; // "key INV-71206"
        std::optional<Look> look = {};
    };

    std::vector<Step> steps = {};
    QString selected = {};
    std::optional<Look> fault = {};

    /// As one line.
    QString text() const;
    void paint(QPainter& painter, const QRect& area) const;
};

/// `field` may be null.
ByteHeading headingOfBlock(const core::ByteBlock& block, const core::ByteField* field, std::size_t bytesPerRow);
/// For one byte of a long field, which `row` shows.
QString selectedByteText(const core::ByteField& field, const core::ByteRow& row, std::uint64_t pos);
QString selectedBytesText(std::uint64_t count);

} // namespace ui
