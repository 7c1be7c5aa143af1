import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;

final class Support {
    /** Only a failing run waits this long. JAVA_TOOL_OPTIONS=-Dpatience=60 shortens it. */
    static final int PATIENCE_SECONDS = Integer.getInteger("patience", 180);
    private static final long BEGAN = System.nanoTime();

    static void say(String format, Object... arguments) {
        System.out.printf("%4d s  %s%n", (System.nanoTime() - BEGAN) / 1_000_000_000, format.formatted(arguments));
    }

    static void require(boolean holds, String format, Object... arguments) {
        if (!holds) {
            throw new AssertionError(format.formatted(arguments));
        }
    }

    /** An exception counts as "not yet", since requests fail while leaders change. */
    static void waitFor(String what, Callable<Boolean> condition) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_SECONDS);
        Exception last = null;
        for (; System.nanoTime() < end; Thread.sleep(200)) {
            try {
                if (condition.call()) {
                    return;
                }
            } catch (Exception failure) {
                last = failure;
            }
        }
        throw new AssertionError("waited in vain for " + what, last);
    }

    static void run(Object... command) throws IOException, InterruptedException {
        List<String> words = Arrays.stream(command).map(String::valueOf).toList();
        require(new ProcessBuilder(words).inheritIO().start().waitFor() == 0, "failed: %s", words);
    }

    static void copy(Path from, Path to) throws IOException, InterruptedException {
        remove(to);
        run("cp", "-a", "--sparse=always", from, to);
    }

    static void remove(Path path) throws IOException, InterruptedException {
        run("rm", "-rf", path);
    }

    /** "1-3 7" */
    static String ranges(Collection<Long> offsets) {
        StringJoiner text = new StringJoiner(" ");
        TreeSet<Long> left = new TreeSet<>(offsets);
        while (!left.isEmpty()) {
            long first = left.pollFirst();
            long last = first;
            while (left.remove(last + 1)) {
                last++;
            }
            text.add(first == last ? "" + first : first + "-" + last);
        }
        return text.toString();
    }
}
