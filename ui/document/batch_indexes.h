#pragma once
// Where the batches of the open replica's segments start. Each segment is walked once, when it is first asked for.

#include <QCache>
#include <QObject>
#include <QSet>

#include <memory>
#include <vector>

#include "core/storage/segment/walk.h"

namespace ui {

class Document;

/// Where every batch of a segment starts, for tables with a row a batch. Made by one walk of the headers. Batches past
/// the first 4 GiB of a file are left out: no broker reads them.
struct BatchIndex {
    std::vector<std::uint32_t> positions;   // of whole batches, in order
    std::vector<core::DamagedRange> damage; // ranges that hold none
    bool complete = false;
};

class BatchIndexes : public QObject {
    Q_OBJECT
public:
    static BatchIndexes& of(const Document& document);

    explicit BatchIndexes(Document& document);

    /// At once when it is there, else later through ready(): first a part of it (complete is false), then the whole.
    /// Null when it can't be made: the file is gone or unreadable.
    std::shared_ptr<const BatchIndex> find(core::Offset segment);
    bool isUnreadable(core::Offset segment) const { return unreadable_.contains(segment.value); }

    void keep(core::Offset segment, std::shared_ptr<const BatchIndex> index);
    void clear();

signals:
    void ready(core::Offset segment);

private:
    void read(core::Offset segment, const QString& slot);

    Document& document_;
    QCache<qint64, std::shared_ptr<const BatchIndex>> known_; // costs in KiB
    QSet<qint64> unreadable_;
};

} // namespace ui
