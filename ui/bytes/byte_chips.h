#pragma once
// The decoded side of a row of bytes: one tinted chip for each field, and the block's words after them.

#include <QFontMetricsF>
#include <QHash>
#include <QStaticText>

#include <vector>

#include "core/report/bytes/byte_rows.h"

namespace ui {

struct RowChip {
    std::size_t field = 0; // its number in the block
    double left = 0;       // from the start of the decoded side
    double width = 0;
    QStaticText name;
    double nameWidth = 0; // with the space after it
    QStaticText value;
    bool isUnknown = false; // it has no value, and no tint
};

/// The name of a field as its chip has it: Kafka's, or the path in the key or value.
QString chipName(const core::ByteField& field);
/// In full, as for a tool tip.
QString chipValue(const core::ByteBlock& block, const core::ByteField& field);

class ChipLayout {
public:
    ChipLayout(const QFont& nameFont, const QFont& valueFont);

    /// If the chips are wider than `width`, long values are shortened first, and then the names are left out.
    std::vector<RowChip> chipsOf(const core::ByteBlock& block, const core::ByteRow& row, double width) const;
    double padding() const { return padding_; }

private:
    // Qt shapes a text each time that it measures it, which would take a third of a frame. These avoid that.
    bool hasEvenWidths(const QString& value) const;
    double widthOfValue(const QString& value) const;
    QString elidedValue(const QString& value, double room) const;
    QStaticText preparedName(const QString& name) const;

    QFont nameFont_;
    QFont valueFont_;
    QFontMetricsF names_;
    QFontMetricsF values_;
    double padding_;
    double character_; // the width of a digit in a value
    bool isFixedPitch_;
    mutable QHash<QString, QStaticText> preparedNames_;
};

} // namespace ui
