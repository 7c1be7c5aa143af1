#pragma once
// What is typed into the search field of the topics: words in any order and any case, all of which must match.
//
//   orders        a part of the topic's name
//   orders-1      a part of the name of a partition, such as orders-1 and orders-12
//   lz4           a part of the name, or the codec of the topic
//   codec:none    only the codec

#include <QStringList>

#include "core/diagnosis/inventory/inventory.h"

namespace ui {

class TopicSearch {
public:
    TopicSearch() = default;
    explicit TopicSearch(const QString& text);

    enum class Match : std::uint8_t { None, Topic, Partitions };
    /// Partitions: it matches if one of its partitions passes matchesPartition().
    Match matchOf(const QString& topic, const core::CodecSet& codecs) const;
    bool matchesPartition(const QString& topic, std::int32_t partition) const;

    const QString& text() const { return text_; }
    /// Those that may occur in a name.
    QStringList nameWords() const;

    /// The search for the topics with this codec.
    static QString forCodec(core::CodecId codec);

private:
    struct Word {
        QString text = {};
        core::CodecSet codecs = {}; // that it names
        bool isOnlyCodec = false;
        // For a word that ends like the name of a partition:
        std::optional<QString> endOfTopic = {};
        QString digits = {};
    };

    QString text_;
    std::vector<Word> words_;
};

} // namespace ui
