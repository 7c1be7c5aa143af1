import java.io.IOException;
import java.nio.file.*;

/** The programs of both sides. `sources` is the folder of this file, and `opt` the one that the script run fills. */
record Installation(Path sources, Path opt) {
    Path seglens() {
        return opt.resolve("seglens");
    }

    Path collector() {
        return sources.resolve("../../../packaging/seglens-collect");
    }

    Cluster.Kafka kafka(Layout layout) {
        String libs = layout.usesZooKeeper() ? "libs-zookeeper" : "libs"; // Kafka 4 has no ZooKeeper mode
        return new Cluster.Kafka(opt.resolve(libs), opt.resolve("classes"), null);
    }

    /** Puts kafka-storage.sh and the like on the path of every host. */
    void installKafkaTools(Cluster cluster) throws IOException {
        for (var tool : Operator.TOOLS.entrySet()) {
            Path script = opt.resolve("bin/kafka-" + tool.getKey() + ".sh");
            String command = cluster.toolCommand(tool.getValue()).replace(opt.toString(), "/opt");
            Files.writeString(script, "#!/bin/sh\nexec " + command + " \"$@\"\n");
            Support.require(script.toFile().setExecutable(true, false), "cannot install %s", script);
        }
    }
}
