// A core::Sheet is the result of a comparison, ready to be shown: sentences, a strip of offset ranges for each replica,
// and tables. Its texts are still untranslated templates (core::Text). So each is first translated by `wording`, then
// has its letters replaced, and is put back as the only argument of the template "%1".

#include "ui/document/compared_names.h"

#include <QRegularExpression>

#include <mutex>
#include <set>

namespace ui {

namespace {

/// A table only points to its column titles, so a title that is made here must live as long as the program.
const char* lastingTitle(const QString& title)
{
    static std::mutex mutex;
    static std::set<std::string> titles;
    const std::scoped_lock lock(mutex);
    return titles.insert(title.toStdString()).first->c_str();
}

/// Translates texts, and replaces the letters A and B in them.
class ReplicaNamer {
public:
    ReplicaNamer(const std::array<QString, 2>& names, const Wording& wording)
        : names_(names)
        , wording_(wording)
    {
    }

    void renameProse(std::span<core::Text> texts) const { rename(texts, inProse_); }

    /// In a table that `holdsData`, an A or B may be part of a record, so only the titles and the labels change.
    void renameTable(core::SheetTable& table, bool holdsData) const
    {
        for (const char*& column : table.columns) {
            column = lastingTitle(named(core::sentence(column), inProse_));
        }
        for (core::SheetRow& row : table.rows) {
            if (holdsData) {
                rename(row.details, beforeData_);
                continue;
            }
            renameProse(row.details);
            for (core::SheetCell& cell : row.cells) {
                renameCell(cell);
            }
        }
    }

private:
    QString named(const core::Text& text, const QRegularExpression& letter) const
    {
        const QString source = wording_.text(text);
        QString result;
        qsizetype done = 0;
        for (const QRegularExpressionMatch& match : letter.globalMatch(source)) {
            result += source.mid(done, match.capturedStart() - done) + names_.at(match.captured() == u"A" ? 0 : 1);
            done = match.capturedEnd();
        }
        return result + source.mid(done);
    }

    void rename(std::span<core::Text> texts, const QRegularExpression& letter) const
    {
        for (core::Text& text : texts) {
            if (!text.empty()) {
                text = core::sentence("%1", {core::arg::words(named(text, letter).toStdString())});
            }
        }
    }

    void renameCell(core::SheetCell& cell) const
    {
        if (auto* const text = std::get_if<core::Text>(&cell)) {
            renameProse({text, 1});
        } else if (auto* const arg = std::get_if<core::TextArg>(&cell); arg != nullptr && !arg->text.empty()) {
            cell = core::arg::words(named(core::sentence("%1", {*arg}), inProse_).toStdString());
        }
    }

    const std::array<QString, 2>& names_;
    const Wording& wording_;
    /// The letter as a word of its own, and not as part of a path.
    const QRegularExpression inProse_{QStringLiteral(R"((?<![\w/])[AB](?![\w/]))")};
    /// The letter as a label at the start of a line: "A: ...".
    const QRegularExpression beforeData_{QStringLiteral("(?m)^[AB](?=: )")};
};

} // namespace

core::Sheet withReplicaNames(core::Sheet sheet, const std::array<QString, 2>& names, const Wording& wording)
{
    const ReplicaNamer namer(names, wording);
    namer.renameProse(sheet.answer);
    namer.renameProse(sheet.explanation);

    for (core::SheetStrip& strip : sheet.strips) {
        strip.name = names.at(strip.name == "A" ? 0 : 1).toStdString();
        for (core::SheetSpan& span : strip.spans) {
            namer.renameProse({&span.label, 1});
        }
    }

    for (core::SheetTable& table : sheet.tables) {
        // The table "entries" lists the entries in which the replicas differ.
        namer.renameTable(table, /*holdsData=*/std::string_view(table.id) == "entries");
    }
    for (core::SheetTable& table : sheet.detailTables) {
        namer.renameTable(table, /*holdsData=*/true);
    }
    return sheet;
}

} // namespace ui
