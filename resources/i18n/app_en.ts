<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="en" sourcelanguage="en">
<context>
    <name>ui::AbsencePanel</name>
    <message numerus="yes">
        <source>Retention deletes the oldest segment first, and %Ln older segment(s) remain.</source>
        <translation>
            <numerusform>Retention deletes the oldest segment first, and %Ln older segment remains.</numerusform>
            <numerusform>Retention deletes the oldest segment first, and %Ln older segments remain.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ByteHeading</name>
    <message numerus="yes">
        <source>%Ln byte(s)</source>
        <translation>
            <numerusform>%Ln byte</numerusform>
            <numerusform>%Ln bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Selected: %Ln byte(s)</source>
        <translation>
            <numerusform>Selected: %Ln byte</numerusform>
            <numerusform>Selected: %Ln bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::BytesPanel</name>
    <message numerus="yes">
        <source>position %1, length %Ln</source>
        <translation>
            <numerusform>position %1, length %Ln</numerusform>
            <numerusform>position %1, length %Ln</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CaseSaving</name>
    <message numerus="yes">
        <source>%Ln pin(s) show record contents.</source>
        <translation>
            <numerusform>%Ln pin shows record contents.</numerusform>
            <numerusform>%Ln pins show record contents.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Change</name>
    <message numerus="yes">
        <source>Restore %Ln file(s) of %1?</source>
        <translation>
            <numerusform>Restore %Ln file of %1?</numerusform>
            <numerusform>Restore %Ln files of %1?</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ContentPanel</name>
    <message numerus="yes">
        <source>%Ln key(s) in all.</source>
        <translation>
            <numerusform>%Ln key in all.</numerusform>
            <numerusform>%Ln keys in all.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::CountsPanel</name>
    <message numerus="yes">
        <source>%Ln value(s)</source>
        <translation>
            <numerusform>%Ln value</numerusform>
            <numerusform>%Ln values</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::FieldRows</name>
    <message numerus="yes">
        <source>%Ln more, not shown</source>
        <translation>
            <numerusform>%Ln more, not shown</numerusform>
            <numerusform>%Ln more, not shown</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1, %Ln byte(s)</source>
        <extracomment>the format of a key or value, and its size</extracomment>
        <translation>
            <numerusform>%1, %Ln byte</numerusform>
            <numerusform>%1, %Ln bytes</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln item(s)</source>
        <translation>
            <numerusform>%Ln item</numerusform>
            <numerusform>%Ln items</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::FieldText</name>
    <message numerus="yes">
        <source>%Ln byte(s)</source>
        <translation>
            <numerusform>%Ln byte</numerusform>
            <numerusform>%Ln bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::FieldsPanel</name>
    <message numerus="yes">
        <source>%Ln byte(s)</source>
        <translation>
            <numerusform>%Ln byte</numerusform>
            <numerusform>%Ln bytes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::FindingRows</name>
    <message numerus="yes">
        <source>%Ln file(s)</source>
        <translation>
            <numerusform>%Ln file</numerusform>
            <numerusform>%Ln files</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::FoldRow</name>
    <message numerus="yes">
        <source>%Ln note(s), nothing to do</source>
        <translation>
            <numerusform>%Ln note, nothing to do</numerusform>
            <numerusform>%Ln notes, nothing to do</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::GapPlot</name>
    <message numerus="yes">
        <source>%Ln gap(s) of up to %1</source>
        <translation>
            <numerusform>%Ln gap of up to %1</numerusform>
            <numerusform>%Ln gaps of up to %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln gap(s) from %1 to below %2</source>
        <translation>
            <numerusform>%Ln gap from %1 to below %2</numerusform>
            <numerusform>%Ln gaps from %1 to below %2</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln gap(s)</source>
        <translation>
            <numerusform>%Ln gap</numerusform>
            <numerusform>%Ln gaps</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::HealthView</name>
    <message numerus="yes">
        <source>%Ln segment(s), %1 batches read.</source>
        <translation>
            <numerusform>%Ln segment, %1 batches read.</numerusform>
            <numerusform>%Ln segments, %1 batches read.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln segment(s), %1 records read.</source>
        <translation>
            <numerusform>%Ln segment, %1 records read.</numerusform>
            <numerusform>%Ln segments, %1 records read.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::IndexDiagram</name>
    <message numerus="yes">
        <source>skips %Ln batch(es)</source>
        <translation>
            <numerusform>skips %Ln batch</numerusform>
            <numerusform>skips %Ln batches</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::IndexHealthPanel</name>
    <message numerus="yes">
        <source>Rebuild %Ln index(es)</source>
        <translation>
            <numerusform>Rebuild %Ln index</numerusform>
            <numerusform>Rebuild %Ln indexes</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::IndexesView</name>
    <message numerus="yes">
        <source>%Ln entry(s) in this file</source>
        <translation>
            <numerusform>%Ln entry in this file</numerusform>
            <numerusform>%Ln entries in this file</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::LogView</name>
    <message numerus="yes">
        <source>%Ln batch(es)</source>
        <translation>
            <numerusform>%Ln batch</numerusform>
            <numerusform>%Ln batches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es)</source>
        <translation>
            <numerusform>%Ln match</numerusform>
            <numerusform>%Ln matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s)</source>
        <translation>
            <numerusform>%Ln record</numerusform>
            <numerusform>%Ln records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es); some data could not be read</source>
        <translation>
            <numerusform>%Ln match; some data could not be read</numerusform>
            <numerusform>%Ln matches; some data could not be read</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln match(es) so far…</source>
        <translation>
            <numerusform>%Ln match so far…</numerusform>
            <numerusform>%Ln matches so far…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln earlier record(s)</source>
        <translation>
            <numerusform>%Ln earlier record</numerusform>
            <numerusform>%Ln earlier records</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::MatchLane</name>
    <message numerus="yes">
        <source>%Ln match(es) starting at offset %1</source>
        <translation>
            <numerusform>%Ln match at offset %1</numerusform>
            <numerusform>%Ln matches starting at offset %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::MatchStepper</name>
    <message numerus="yes">
        <source>%Ln match(es)</source>
        <translation>
            <numerusform>%Ln match</numerusform>
            <numerusform>%Ln matches</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 in the bytes of %Ln segment(s)</source>
        <extracomment>%1 is &quot;1 of 6&quot; or &quot;6 matches&quot;</extracomment>
        <translation>
            <numerusform>%1 in the bytes of %Ln segment</numerusform>
            <numerusform>%1 in the bytes of %Ln segments</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlacePicture</name>
    <message numerus="yes">
        <source>%Ln entry(s) missing here</source>
        <translation>
            <numerusform>%Ln entry is missing here</numerusform>
            <numerusform>%Ln entries are missing here</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Plan</name>
    <message numerus="yes">
        <source>Change %Ln file(s)</source>
        <translation>
            <numerusform>Change %Ln file</numerusform>
            <numerusform>Change %Ln files</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln lost record(s) are still readable, but unverified.</source>
        <translation>
            <numerusform>%Ln lost record is still readable, but unverified.</numerusform>
            <numerusform>%Ln lost records are still readable, but unverified.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>Change %Ln transaction(s) and repair</source>
        <translation>
            <numerusform>Change %Ln transaction and repair</numerusform>
            <numerusform>Change %Ln transactions and repair</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanStepsModel</name>
    <message numerus="yes">
        <source>%Ln entries</source>
        <translation>
            <numerusform>%Ln entry</numerusform>
            <numerusform>%Ln entries</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln file(s) change</source>
        <translation>
            <numerusform>%Ln file changes</numerusform>
            <numerusform>%Ln files change</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::PlanTopicId</name>
    <message numerus="yes">
        <source>Invalid topic ID: %Ln character(s), expected %1.</source>
        <translation>
            <numerusform>Invalid topic ID: %Ln character, expected %1.</numerusform>
            <numerusform>Invalid topic ID: %Ln characters, expected %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ProblemList</name>
    <message numerus="yes">
        <source>%Ln problem(s)</source>
        <translation>
            <numerusform>%Ln problem</numerusform>
            <numerusform>%Ln problems</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ProblemWords</name>
    <message numerus="yes">
        <source>With a length of %1, the CRC matches, so all %Ln record(s) are intact.</source>
        <translation>
            <numerusform>With a length of %1, the CRC matches, so the %Ln record is intact.</numerusform>
            <numerusform>With a length of %1, the CRC matches, so all %Ln records are intact.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::RecordActions</name>
    <message numerus="yes">
        <source>%Ln corrupt or oversized parts of the log could not be decoded.</source>
        <translation>
            <numerusform>%Ln corrupt or oversized part of the log could not be decoded.</numerusform>
            <numerusform>%Ln corrupt or oversized parts of the log could not be decoded.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) were written to %1.</source>
        <translation>
            <numerusform>%Ln record was written to %1.</numerusform>
            <numerusform>%Ln records were written to %1.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::RecordListModel</name>
    <message numerus="yes">
        <source>%Ln offset(s) are missing.</source>
        <translation>
            <numerusform>%Ln offset is missing.</numerusform>
            <numerusform>%Ln offsets are missing.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s) are missing.</source>
        <translation>
            <numerusform>%Ln record is missing.</numerusform>
            <numerusform>%Ln records are missing.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s), %1</source>
        <translation>
            <numerusform>%Ln record, %1</numerusform>
            <numerusform>%Ln records, %1</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::ReportDialog</name>
    <message numerus="yes">
        <source>The %Ln selected partition(s)</source>
        <translation>
            <numerusform>The %Ln selected partition</numerusform>
            <numerusform>The %Ln selected partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln pin(s) are left out, because they can show keys, values or local paths.</source>
        <translation>
            <numerusform>%Ln pin is left out, because it can show keys, values or local paths.</numerusform>
            <numerusform>%Ln pins are left out, because they can show keys, values or local paths.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::Screenshot</name>
    <message numerus="yes">
        <source>%1 did not finish loading within %n second(s).</source>
        <translation>
            <numerusform>%1 did not finish loading within %n second.</numerusform>
            <numerusform>%1 did not finish loading within %n seconds.</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::SignLegend</name>
    <message numerus="yes">
        <source>%Ln match(es)</source>
        <translation>
            <numerusform>%Ln match</numerusform>
            <numerusform>%Ln matches</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::StartWords</name>
    <message numerus="yes">
        <source>%Ln record(s) lost</source>
        <extracomment>what an action of the broker costs</extracomment>
        <translation>
            <numerusform>%Ln record lost</numerusform>
            <numerusform>%Ln records lost</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::StartupSide</name>
    <message numerus="yes">
        <source>%Ln segment(s), %1</source>
        <translation>
            <numerusform>%Ln segment, %1</numerusform>
            <numerusform>%Ln segments, %1</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>and %Ln more segment(s)</source>
        <translation>
            <numerusform>and %Ln more segment</numerusform>
            <numerusform>and %Ln more segments</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TimelineOverview</name>
    <message numerus="yes">
        <source>%Ln segment(s)</source>
        <translation>
            <numerusform>%Ln segment</numerusform>
            <numerusform>%Ln segments</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TimelineView</name>
    <message numerus="yes">
        <source>%Ln segment(s)</source>
        <translation>
            <numerusform>%Ln segment</numerusform>
            <numerusform>%Ln segments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 · %Ln batch(es) in view</source>
        <translation>
            <numerusform>%1 · %Ln batch in view</numerusform>
            <numerusform>%1 · %Ln batches in view</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s)</source>
        <translation>
            <numerusform>%Ln record</numerusform>
            <numerusform>%Ln records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln open transaction(s)</source>
        <translation>
            <numerusform>%Ln open transaction</numerusform>
            <numerusform>%Ln open transactions</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TopicList</name>
    <message numerus="yes">
        <source>%1 of %Ln topic(s)</source>
        <translation>
            <numerusform>%1 of %Ln topic</numerusform>
            <numerusform>%1 of %Ln topics</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TopicModel</name>
    <message numerus="yes">
        <source>%Ln replica(s)</source>
        <translation>
            <numerusform>%Ln replica</numerusform>
            <numerusform>%Ln replicas</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln segment(s)</source>
        <translation>
            <numerusform>%Ln segment</numerusform>
            <numerusform>%Ln segments</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::TrafficView</name>
    <message numerus="yes">
        <source>%Ln partition(s)</source>
        <translation>
            <numerusform>%Ln partition</numerusform>
            <numerusform>%Ln partitions</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln segment(s)</source>
        <translation>
            <numerusform>%Ln segment</numerusform>
            <numerusform>%Ln segments</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln record(s)</source>
        <translation>
            <numerusform>%Ln record</numerusform>
            <numerusform>%Ln records</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%1 and %Ln more</source>
        <translation>
            <numerusform>%1 and %Ln more</numerusform>
            <numerusform>%1 and %Ln more</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>ui::VerdictBar</name>
    <message numerus="yes">
        <source>Plan repair of %Ln partition(s)…</source>
        <translation>
            <numerusform>Plan repair of %Ln partition…</numerusform>
            <numerusform>Plan repair of %Ln partitions…</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln more problem(s).</source>
        <translation>
            <numerusform>%Ln more problem.</numerusform>
            <numerusform>%Ln more problems.</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%Ln problem(s) in this case</source>
        <translation>
            <numerusform>%Ln problem in this case</numerusform>
            <numerusform>%Ln problems in this case</numerusform>
        </translation>
    </message>
</context>
</TS>
