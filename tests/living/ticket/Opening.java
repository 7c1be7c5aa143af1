/** What the customer runs for the first mail. The collector is for those who may run no program (ticket.md). */
enum Opening {
    COLLECTOR,
    /** The static program. It makes a report on a single broker, and a result on each host of a cluster. */
    PROGRAM
}
