import java.util.*;
import java.util.stream.*;

/** Offsets, by the name of their partition. */
record Loss(Map<String, Set<Long>> offsets) {
    Loss() {
        this(new TreeMap<>());
    }

    void add(Object partition, long first, long last) {
        Set<Long> known = offsets.computeIfAbsent(partition.toString(), name -> new TreeSet<>());
        LongStream.rangeClosed(first, last).forEach(known::add);
    }

    Set<Long> of(Object partition) {
        return offsets.getOrDefault(partition.toString(), Set.of());
    }

    int size() {
        return offsets.values().stream().mapToInt(Set::size).sum();
    }

    @Override
    public String toString() {
        return offsets.keySet().stream().map(name -> name + ": " + Support.ranges(of(name))).toList().toString();
    }
}
