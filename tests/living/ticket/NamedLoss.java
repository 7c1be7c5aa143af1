import java.util.*;
import java.util.regex.*;

/** The records that a closing report in Markdown calls lost, as its reader understands them. */
final class NamedLoss {
    private static final String PARTITION = "([\\w.]+-\\d+)";
    private static final Pattern TOTAL = Pattern.compile("([\\d,]+) records? (?:is|are) permanently lost");
    private static final Pattern ROW_OF_TABLE = Pattern.compile("(?m)^  - Offsets: (.*?)(; and \\d+ more partitions?)?$");
    private static final Pattern IN_ROW = Pattern.compile("(?:" + PARTITION + ": )?(\\d[\\d–, ]*)");
    private static final Pattern FOLLOW_UP = Pattern.compile("[Ll]ost[^:*]*: [^:*]*? of " + PARTITION + " \\((offset.*?)\\)");
    private static final Pattern RANGE = Pattern.compile("(\\d+)(?:(?:–| to )(\\d+))?");
    private static final Pattern OPEN_END = Pattern.compile("any records that " + PARTITION + " had from offset (\\d+) on");

    private final String front;
    private final String headline;
    private final Loss counted = new Loss();

    NamedLoss(String report) {
        front = report.split("\n# Evidence")[0].replace("\\", "");
        headline = front.lines().filter(line -> line.startsWith("**")).findFirst().orElse("");

        // A row leaves out the partition if the headline has it.
        Matcher inHeadline = Pattern.compile(PARTITION).matcher(headline);
        String onlyPartition = inHeadline.find() ? inHeadline.group() : "no partition";
        for (MatchResult row : ROW_OF_TABLE.matcher(front).results().toList()) {
            IN_ROW.matcher(row.group(1)).results()
                .forEach(place -> count(Objects.requireNonNullElse(place.group(1), onlyPartition), place.group(2)));
        }
        FOLLOW_UP.matcher(front).results().forEach(line -> count(line.group(1), line.group(2)));
    }

    /**
     * Where no file shows how far a log went, the report can only say from which offset on records are missing. That
     * names all later ones that were `acknowledged`. It is wrong for a partition that has lost nothing, unless a write
     * has failed halfway: no file shows that this one was never acknowledged.
     */
    void requireExactly(Loss lost, Ledger acknowledged, boolean hasFailedWrite) {
        Loss named = new Loss();
        counted.offsets().forEach((partition, offsets) -> offsets.forEach(offset -> named.add(partition, offset, offset)));
        for (MatchResult end : OPEN_END.matcher(front).results().toList()) {
            String partition = end.group(1);
            Support.require(hasFailedWrite || !lost.of(partition).isEmpty(), "the report doubts %s, which has lost nothing",
                partition);
            acknowledged.entries.stream()
                .filter(each -> each.partition().toString().equals(partition) && each.offset() >= Long.parseLong(end.group(2)))
                .forEach(each -> named.add(partition, each.offset(), each.offset()));
            if (hasFailedWrite) { // its offset is in no ledger
                lost.of(partition).stream().filter(offset -> offset >= Long.parseLong(end.group(2)))
                    .forEach(offset -> named.add(partition, offset, offset));
            }
        }
        Support.require(named.equals(lost), "the closing report names %s as lost instead of %s", named, lost);

        Matcher total = TOTAL.matcher(headline);
        int inHeadline = total.find() ? Integer.parseInt(total.group(1).replace(",", "")) : 0;
        Support.require(inHeadline == counted.size(), "the report lists %d lost records under %s", counted.size(), headline);
        Support.require(hasFailedWrite || headline.contains(" lost") == (lost.size() > 0), "%s are lost under %s", lost,
            headline);
    }

    private void count(String partition, String ranges) {
        for (MatchResult range : RANGE.matcher(ranges).results().toList()) {
            String last = Objects.requireNonNullElse(range.group(2), range.group(1));
            counted.add(partition, Long.parseLong(range.group(1)), Long.parseLong(last));
        }
    }
}
