package org.candour.deploy.measure;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.candour.deploy.launch.FrontDoor;
import org.candour.deploy.launch.RunningService;

/** The service on a fresh home, with a heap of 512 MB, and else as Java runs it unless told. */
record SmallHeap(RunningService service, FrontDoor door) implements AutoCloseable {
  static final String PARTNERSHIP = "mk-together";
  static final FrontDoor.Person MANAGER = new FrontDoor.Person(PARTNERSHIP, "grace-adeyemi");

  static SmallHeap start(Map<String, String> environment) throws IOException, InterruptedException {
    Path home = Path.of("target/it", "measure-home-" + UUID.randomUUID());
    RunningService service =
        RunningService.start(home, RunningService.freePort(), environment, List.of("-Xmx512m"));
    try {
      HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      return new SmallHeap(service, FrontDoor.of(http, service.address()));
    } catch (IOException | InterruptedException | RuntimeException e) {
      service.close();
      throw e;
    }
  }

  /** Somebody of the business unit, signed in. */
  AtPages manager() throws IOException, InterruptedException {
    return AtPages.of(door, MANAGER);
  }

  /** The most that the service has held in memory so far, heap and all, in megabytes. */
  double mostMemory() throws IOException {
    return ProcessMemory.most(service.process());
  }

  /** How long the processors have worked for the service so far, in seconds. */
  double processorTime() {
    return service.process().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  @Override
  public void close() {
    service.close();
  }
}
