package org.candour.deploy.launch;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import jdk.jfr.consumer.RecordingFile;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
@DisplayName("The application server")
class ServerBootIT {
  /** Its parallel start deadlocks too rarely to provoke, so this looks for the threads. */
  @Test
  void starts_its_services_on_one_thread() throws IOException {
    Path home = Files.createDirectories(Path.of("target/it")).resolve("boot-" + UUID.randomUUID());
    Path threads = Path.of(home + "-threads.jfr");
    List<String> options =
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:StartFlightRecording:settings=none,+jdk.ThreadStart#enabled=true,filename="
                + threads);

    RunningService.start(home, RunningService.freePort(), Map.of(), options).close();

    // the recorder can lose the details of a thread that ends quickly
    assertThat(RecordingFile.readAllEvents(threads))
        .filteredOn(start -> start.getThread("thread") != null)
        .map(start -> start.getThread("thread").getJavaName())
        .contains("GF Domain XML")
        .noneMatch(name -> name.startsWith("RunLevelControllerThread"));
  }
}
