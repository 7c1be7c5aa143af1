<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.seglens.seglens</id>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <name>Seglens</name>
  <summary>Inspect, check and repair Apache Kafka partition files</summary>
  <summary xml:lang="zh_CN">查看 Kafka 分区的内容和问题，并安全地修复</summary>
  <developer_name>The Seglens contributors</developer_name>
  <description>
    <p>Seglens opens the files of an Apache Kafka partition without a broker: a partition directory, a whole log directory, or a single file, written by any Kafka version from 0.8 to 4.x.</p>
    <p xml:lang="zh_CN">Seglens 不需要 broker 就能打开 Apache Kafka 分区的文件：分区目录、整个日志目录或单个文件，支持 0.8 到 4.x 的所有版本。</p>
    <ul>
      <li>Findings in plain sentences: what is wrong, where, and what the broker will do about it</li>
      <li>Every batch, record, index entry and byte, each field explained</li>
      <li>Lookups by offset and time as the broker does them, step by step</li>
      <li>Repairs that are planned first, write what the broker's own recovery would have written, and can be undone</li>
    </ul>
  </description>
  <launchable type="desktop-id">seglens.desktop</launchable>
  <icon type="stock">seglens</icon>
  <categories>
    <category>Development</category>
    <category>Utility</category>
  </categories>
  <provides>
    <binary>seglens-gui</binary>
    <binary>seglens</binary>
    <mediatype>application/x-kafka-log-segment</mediatype>
    <mediatype>application/x-kafka-log-index</mediatype>
    <mediatype>application/x-kafka-producer-snapshot</mediatype>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
