// The scope is the broker, topic or open replica to which the user has narrowed the case (all that was opened). list()
// is made anew whenever the place, the schemas or the document's glance (its quick listing of the files) has changed.
// The list opens a partition only when it is read, through PartitionOpener.
//
// Only one replica of each partition is read. The assessment, which is the result of the check, can show later that
// another one lacks fewer offsets. compareChoices() then has the list replaced.
//
// The document shows an overview of partitions (isLogDir()), one open replica (ScopeReader::open), or a top-level file
// such as a checkpoint, for which the list is empty. Its place() is a string that names the scope. Narrowing the
// overview to a broker or topic changes the place but can keep the glance, so list() compares both.

#include "ui/document/scope_records.h"

#include <algorithm>
#include <set>

#include "core/case/case_schemas.h"
#include "core/diagnosis/replica_survey/replica_survey.h"
#include "core/remedy/repair/corrected_log.h"
#include "core/storage/internal_topics/topic_names.h"
#include "ui/document/checks.h"
#include "ui/document/document.h"
#include "ui/document/jobs.h"
#include "ui/document/names.h"

namespace ui {

namespace {

/// Opens the partitions of a RecordList by their numbers. It lists the files of one topic at a time, since a case can
/// have tens of thousands of partitions.
class PartitionOpener {
public:
    PartitionOpener(const Document& document, std::shared_ptr<const core::CaseSchemas> schemas)
        : reader_(document.scopeReader())
        , case_(document.subject())
        , schemas_(std::move(schemas))
    {
        if (reader_.open) {
            names_.push_back(reader_.open->files->dir);
            return;
        }
        for (const CaseReplica& replica : reader_.map->replicas) {
            // The replicas of a partition are neighbours in the map, so comparing with the last name lists each once.
            // A foreign directory has no segments, and so no records.
            if (document.isLogDir() && !replica.foreign && replica.isIn(reader_.scope) &&
                (names_.empty() || names_.back() != replica.listedAs)) {
                names_.push_back(replica.listedAs);
                topics_.push_back(replica.topic);
            }
        }
    }

    const std::vector<std::string>& names() const { return names_; }

    core::Result<core::RecordList::Shared> operator()(std::size_t number, const core::RunContext& context)
    {
        if (reader_.open) {
            return listed(names_.front(), *reader_.open->files, context);
        }

        if (listedTopic_.empty() || reader_.scope.topic != topics_[number]) {
            listedTopic_.clear();
            reader_.scope.topic = topics_[number];
            ASSIGN_OR_RETURN(ScopedPartitions read, reader_.read(context));
            listedTopic_ = std::move(read).list;
        }
        const auto found = std::ranges::find(listedTopic_, names_[number], &ScopedPartition::name);
        if (found == listedTopic_.end()) {
            return core::makeError(core::Errc::Io, TR("no replica of %1 can be read"),
                                   {core::arg::path(names_[number])});
        }
        return listed(found->dir, *found->files, context);
    }

private:
    core::Result<core::RecordList::Shared> listed(const std::string& path, const core::PartitionDir& files,
                                                  const core::RunContext& context) const
    {
        const auto topic = files.name ? std::optional<std::string_view>(files.name->topic) : std::nullopt;
        // The cluster metadata and the schemas are unknown until the case has been recognised.
        const auto cluster =
            core::topicNamesFor(files, case_ != nullptr ? case_->brokerOf(files).cluster : nullptr, context);
        ASSIGN_OR_RETURN(const auto schemas,
                         schemas_ != nullptr ? schemas_->loadedDecoderFor(files, context) : core::SchemaDecoder());
        return std::make_shared<const core::ListedPartition>(path, files,
                                                             core::InternalDecoder(topic, cluster, schemas));
    }

    ScopeReader reader_;
    std::shared_ptr<const core::Case> case_;
    std::shared_ptr<const core::CaseSchemas> schemas_;
    std::vector<std::string> names_;
    std::vector<std::string> topics_; // the topic of each of names_
    std::vector<ScopedPartition> listedTopic_;
};

/// Whether the reader's assessment makes it read other replicas than it would without one.
core::Result<bool> choosesOthers(ScopeReader reader, const core::RunContext& context)
{
    std::set<std::string> topics;
    for (const core::SurveyedPartition& survey : reader.assessment->replicas) {
        const auto name = core::parsePartitionDirName(survey.partition.name);
        if (name && (reader.scope.topic.empty() || reader.scope.topic == name->topic)) {
            topics.insert(name->topic);
        }
    }
    return std::ranges::any_of(topics, [&](const std::string& topic) {
        reader.scope.topic = topic;
        const auto now = reader.read(context);
        const auto before = ScopeReader{reader.opened, reader.map, reader.scope, nullptr, reader.subject}.read(context);
        return now && before &&
               !std::ranges::equal(now.value().list, before.value().list, {}, &ScopedPartition::dir,
                                   &ScopedPartition::dir);
    });
}

} // namespace

ScopeRecords& ScopeRecords::of(Document& document)
{
    auto* const known = document.findChild<ScopeRecords*>(QString(), Qt::FindDirectChildrenOnly);
    return known != nullptr ? *known : *new ScopeRecords(document);
}

ScopeRecords::ScopeRecords(Document& document)
    : QObject(&document)
    , document_(document)
{
    // settingsReady() also announces that the case is known, and with it the cluster metadata and the schemas. Records
    // that were decoded without them must be decoded again.
    connect(&document, &Document::settingsReady, this, &ScopeRecords::decodingChanged);
    connect(&Checks::of(document), &Checks::findingsChanged, this, [this] { corrected_.reset(); });
    compared_ = Checks::of(document).caseAssessment();

    // The list was made before the check knew which replicas differ, so it may read the worse one of a partition.
    connect(&Checks::of(document), &Checks::verdictChanged, this, [this] {
        const auto checked = Checks::of(document_).caseAssessment();
        // `replicas` has only the partitions whose replicas differ. Outside the overview (isLogDir()), there is no
        // choice.
        if (checked == nullptr || checked->replicas.empty() || !document_.isLogDir()) {
            return;
        }
        const bool isNewAssessment = std::exchange(compared_, checked).lock() != checked;
        if (isNewAssessment && list_ != nullptr) {
            compareChoices();
        }
    });
}

void ScopeRecords::compareChoices()
{
    Jobs::of(document_).run<bool>(this, QStringLiteral("replicas"), QString(),
                                  std::bind_front(choosesOthers, document_.scopeReader()),
                                  [this](const core::Result<bool>& others) {
                                      if (others && others.value()) {
                                          glance_.reset(); // list() then makes a new one
                                          emit replicasChanged();
                                      }
                                  });
}

const std::shared_ptr<const core::RecordList>& ScopeRecords::list()
{
    if (!document_.hasGlance()) {
        list_ = std::make_shared<const core::RecordList>(std::vector<std::string>(), nullptr);
    } else if (glance_ != document_.sharedGlance() || listSchemas_ != schemas() || place_ != document_.place()) {
        glance_ = document_.sharedGlance();
        listSchemas_ = schemas();
        place_ = document_.place();
        const PartitionOpener opener(document_, schemas());
        list_ = std::make_shared<const core::RecordList>(opener.names(), opener);
        corrected_.reset();
    }
    return list_;
}

std::shared_ptr<const core::RecordList> ScopeRecords::correctedList()
{
    const std::shared_ptr<const core::RecordList> stored = list();
    if (corrected_ != nullptr) {
        return corrected_;
    }

    std::vector<core::Finding> findings;
    std::ranges::copy_if(Checks::of(document_).findings(), std::back_inserter(findings), core::knowsCorrection);
    const auto open = [stored, findings](std::size_t number,
                                         const core::RunContext& context) -> core::Result<core::RecordList::Shared> {
        const auto listed = stored->open(number, context);
        ASSIGN_OR_RETURN(const auto files,
                         listed ? core::correctedPartition(listed.value()->dir, findings, context) : listed.error());
        return std::make_shared<const core::ListedPartition>(listed.value()->path, files, listed.value()->decoder);
    };
    corrected_ = std::make_shared<const core::RecordList>(stored->names(), open);
    return corrected_;
}

const std::shared_ptr<const core::CaseSchemas>& ScopeRecords::schemas()
{
    if (case_ != document_.subject()) {
        case_ = document_.subject();
        schemas_ = case_ != nullptr ? std::make_shared<const core::CaseSchemas>(*case_, files_) : nullptr;
    }
    return schemas_;
}

void ScopeRecords::setSchemaFiles(std::shared_ptr<const core::SchemaFiles> files)
{
    files_ = std::move(files);
    case_.reset();
    schemas_.reset();
    emit decodingChanged();
}

std::optional<std::size_t> ScopeRecords::partitionOf(const QString& dir)
{
    // An open replica is the only partition in the list.
    if (document_.partition() != nullptr) {
        return 0;
    }
    const CaseReplica* const replica = document_.hasGlance() ? document_.caseMap().find(encodedName(dir)) : nullptr;
    return list()->indexOf(replica != nullptr ? replica->listedAs : encodedName(dir.section(u'/', -1)));
}

} // namespace ui
