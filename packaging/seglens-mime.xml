<?xml version="1.0" encoding="UTF-8"?>
<!-- A segment file is named after its base offset in 20 digits; the weight wins over plain *.log. -->
<mime-info xmlns="http://www.freedesktop.org/standards/shared-mime-info">
  <mime-type type="application/x-kafka-log-segment">
    <comment>Kafka log segment</comment>
    <comment xml:lang="zh_CN">Kafka 日志段</comment>
    <generic-icon name="application-octet-stream"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].log" weight="70"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].log.deleted" weight="70"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].log.swap" weight="70"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].log.cleaned" weight="70"/>
  </mime-type>
  <mime-type type="application/x-kafka-log-index">
    <comment>Kafka segment index</comment>
    <comment xml:lang="zh_CN">Kafka 日志段索引</comment>
    <generic-icon name="application-octet-stream"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].index" weight="70"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].timeindex" weight="70"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].txnindex" weight="70"/>
  </mime-type>
  <mime-type type="application/x-kafka-producer-snapshot">
    <comment>Kafka producer snapshot</comment>
    <comment xml:lang="zh_CN">Kafka 生产者快照</comment>
    <generic-icon name="application-octet-stream"/>
    <glob pattern="[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9].snapshot" weight="70"/>
  </mime-type>
  <mime-type type="application/x-seglens-case">
    <comment>Seglens case</comment>
    <comment xml:lang="zh_CN">Seglens 案例</comment>
    <sub-class-of type="application/json"/>
    <glob pattern="*.seglens"/>
  </mime-type>
</mime-info>
