#pragma once
// The commands of a step and the broker's replies, below the stage.

#include <QColor>
#include <QString>

#include <functional>
#include <span>

namespace ui {

struct TranscriptLine {
    enum class Kind : std::uint8_t { Command, Reply, Warning };
    Kind kind = Kind::Reply;
    QString text = {};
    QColor colour = {};
};

QString transcriptHtml(std::span<const TranscriptLine> lines);

/// For a projector, where nobody scrolls: as many whole lines as `fits` accepts, with "…" where some are left out.
QString shortenedTranscriptHtml(std::span<const TranscriptLine> lines, const std::function<bool(const QString&)>& fits);

} // namespace ui
