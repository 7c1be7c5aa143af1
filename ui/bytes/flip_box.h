#pragma once
// The box below a flipped bit. It says what the byte is and should be, and beside that, or below it where the window is
// narrow, how the CRC proves it.

#include <QCoreApplication>
#include <QRect>

#include <array>

#include "core/report/bytes/byte_rows.h"

class QPainter;

namespace ui {

class FlipBox {
    Q_DECLARE_TR_FUNCTIONS(ui::FlipBox)

public:
    /// `proofLeft`: where the CRCs begin if there is room, counted from the left edge of the box.
    FlipBox(const core::FlippedBit& flip, int width, int proofLeft);

    /// With the space above and below it.
    int height() const;
    /// `pointerX`: where the byte is.
    void paint(QPainter& painter, QPoint topLeft, int pointerX) const;
    /// All of it as one paragraph, for screen readers.
    QString text() const;

private:
    /// The byte as it is, or as it should be.
    struct Version {
        QString name = {};
        std::byte byte = {};
        QString reading = {};
        QString crc = {};
        QString verdict = {};
        bool isRight = false;
    };

    void paintByte(QPainter& painter, const Version& version, QRect line, const QColor& ink) const;
    void paintCrc(QPainter& painter, const Version& version, QRect line, const QColor& ink) const;

    int bit_;
    QString title_;
    QString fixedCrcName_; // of the CRC that the flip does not change
    QString fixedCrc_;
    QString changedCrcName_;
    std::array<Version, 2> versions_;

    int width_;
    int nameWidth_ = 0;
    int crcNameWidth_ = 0;
    QPoint proof_; // from the start of the first line to that of the CRCs
};

} // namespace ui
