#pragma once
// The records of the partitions in view, with what is needed to read them: transaction outcomes, cluster metadata and
// schemas. All pages and panels of a document share it.

#include <QObject>

#include "core/records/query/record_list.h"

namespace core {
class Case;
class CaseSchemas;
} // namespace core

namespace ui {

class Document;

class ScopeRecords : public QObject {
    Q_OBJECT
public:
    static ScopeRecords& of(Document& document);

    /// Never null. Its names are those of the partitions; of each, ScopeReader chooses the replica.
    const std::shared_ptr<const core::RecordList>& list();
    /// Of an open replica: list(), with the correctable batches as they will be after a repair.
    std::shared_ptr<const core::RecordList> correctedList();
    /// The one of these two that the Records page lists. Fields and bytes are always those of the files.
    std::shared_ptr<const core::RecordList> shownList() { return showsCorrected_ ? correctedList() : list(); }
    void setShowsCorrected(bool corrected) { showsCorrected_ = corrected; }
    /// The number in list() of the partition with this directory, as in Selection::dir.
    std::optional<std::size_t> partitionOf(const QString& dir);
    /// Of the case and of the user's files; null until the case is known.
    const std::shared_ptr<const core::CaseSchemas>& schemas();
    /// Replaces those that the user gave before.
    void setSchemaFiles(std::shared_ptr<const core::SchemaFiles> files);

signals:
    void decodingChanged();
    void replicasChanged(); // the check found a better one than was read of some partition

private:
    explicit ScopeRecords(Document& document);
    void compareChoices();

    Document& document_;
    std::shared_ptr<const core::RecordList> list_;
    std::shared_ptr<const core::RecordList> corrected_; // made of list_ when it is first needed
    bool showsCorrected_ = false;
    std::shared_ptr<const void> glance_; // what list_ was made of
    std::shared_ptr<const void> listSchemas_;
    QString place_;
    std::weak_ptr<const void> compared_; // the assessment that compareChoices() last saw
    std::shared_ptr<const core::SchemaFiles> files_;
    std::shared_ptr<const core::CaseSchemas> schemas_;
    std::shared_ptr<const core::Case> case_; // of schemas_
};

} // namespace ui
