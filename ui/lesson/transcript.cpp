#include "ui/lesson/transcript.h"

#include <algorithm>
#include <set>

namespace ui {

namespace {

using TranscriptKind = TranscriptLine::Kind;

QString colouredSpan(const TranscriptLine& line)
{
    return QStringLiteral("<span style='color:%1'>%2</span>").arg(line.colour.name(), line.text.toHtmlEscaped());
}

/// Commands whose replies are left out share a row.
QString htmlOfKeptLines(std::span<const TranscriptLine> lines, const std::set<std::size_t>& kept)
{
    QString html = QStringLiteral("<div>") + (kept.contains(0) ? QString() : QStringLiteral("… "));
    const TranscriptLine* previous = nullptr;
    for (const std::size_t i : kept) {
        if (previous != nullptr) {
            const bool sharesRow = previous->kind == TranscriptKind::Command && lines[i].kind == previous->kind;
            html += sharesRow ? QStringLiteral("&nbsp; ") : QStringLiteral("</div><div>");
        }
        html += colouredSpan(lines[i]);
        if (i + 1 < lines.size() && !kept.contains(i + 1)) {
            html += QStringLiteral("&nbsp;…");
        }
        previous = &lines[i];
    }
    return html + QStringLiteral("</div>");
}

} // namespace

QString transcriptHtml(std::span<const TranscriptLine> lines)
{
    QString html;
    for (const TranscriptLine& line : lines) {
        html += QStringLiteral("<div>%1</div>").arg(colouredSpan(line));
    }
    return html;
}

QString shortenedTranscriptHtml(std::span<const TranscriptLine> lines, const std::function<bool(const QString&)>& fits)
{
    if (QString whole = transcriptHtml(lines); lines.empty() || fits(whole)) {
        return whole;
    }

    // The most important line stays even if it is too long.
    std::set<std::size_t> kept;
    const auto keepIfItFits = [&](std::size_t i) {
        if (kept.insert(i).second && kept.size() > 1 && !fits(htmlOfKeptLines(lines, kept))) {
            kept.erase(i);
        }
        return kept.contains(i);
    };
    const auto keepLatest = [&](TranscriptKind kind) {
        for (std::size_t i = lines.size(); i-- > 0;) {
            if (lines[i].kind == kind && !keepIfItFits(i)) {
                return;
            }
        }
    };

    keepLatest(TranscriptKind::Warning);
    keepIfItFits(lines.size() - 1); // the result of the step
    keepLatest(TranscriptKind::Command);
    keepLatest(TranscriptKind::Reply);
    return htmlOfKeptLines(lines, kept);
}

} // namespace ui
