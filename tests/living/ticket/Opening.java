/** What the customer runs for the first mail, which offers both (ticket.md). */
enum Opening {
    COLLECTOR,
    /** The static program. It makes a report on a single broker, and a result on each host of a cluster. */
    PROGRAM
}
