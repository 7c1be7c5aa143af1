import java.util.*;

/** The tickets. Trouble causes each of them. */
enum Ticket {
    CORRUPT_INDEX(Layout.SINGLE),
    /** The broker keeps running, and takes more records between each copy and the answer to it. */
    ZEROED_PAGE(Layout.SINGLE),
    ZEROED_PAGE_OF_THREE(Layout.COMBINED_HOSTS),
    MALFORMED_CHECKPOINT(Layout.SINGLE),
    EMPTY_META_PROPERTIES(Layout.SINGLE),
    WRONG_CLUSTER_ID(Layout.COMBINED_HOSTS),
    FLIPPED_BIT(Layout.SINGLE),
    FULL_DISK(Layout.SINGLE),
    /** A zeroed page keeps the broker from starting. A second one appears after the copy. */
    NEW_DAMAGE(Layout.SINGLE);

    final Layout layout;

    Ticket(Layout layout) {
        this.layout = layout;
    }

    static Ticket named(String name) {
        return Arrays.stream(values()).filter(each -> each.toString().equals(name)).findAny()
            .orElseThrow(() -> new AssertionError("unknown ticket " + name));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
