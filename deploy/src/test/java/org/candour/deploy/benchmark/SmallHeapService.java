package org.candour.deploy.benchmark;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;
import org.candour.persistence.CloseableStore;
import org.candour.persistence.StandaloneStoreFactory;

/** The service in a fresh data directory, with a 512 MB heap and otherwise default JVM options. */
record SmallHeapService(RunningService service, DemoSignInClient door, Path gcLog)
    implements AutoCloseable {
  static final String PARTNERSHIP = "mk-together";
  static final DemoSignInClient.Person MANAGER =
      new DemoSignInClient.Person(PARTNERSHIP, "grace-adeyemi");

  private static final String ACCOUNT = "measure";
  private static final String PASSWORD = UUID.randomUUID().toString();

  static SmallHeapService start(Map<String, String> environment)
      throws IOException, InterruptedException {
    Path home = Path.of("target/it", "measure-home-" + UUID.randomUUID());
    Path gcLog = Files.createDirectories(home.getParent()).resolve(home.getFileName() + "-gc.log");
    RunningService service =
        RunningService.start(
            home,
            RunningService.freePort(),
            environment,
            List.of("-Xmx512m", "-Xlog:gc:file=" + gcLog));
    try {
      HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
      return new SmallHeapService(service, DemoSignInClient.of(http, service.baseUrl()), gcLog);
    } catch (IOException | InterruptedException | RuntimeException e) {
      service.close();
      throw e;
    }
  }

  /** Returns a signed-in member of the business unit. */
  PageClient manager() throws IOException, InterruptedException {
    return PageClient.of(door, MANAGER);
  }

  /** Returns the service's peak memory use so far, including the heap, in megabytes. */
  double peakMemory() throws IOException {
    return ProcessMemory.peak(service.process());
  }

  /** Returns the service's CPU time so far, in seconds. */
  double processorTime() {
    return service.process().info().totalCpuDuration().orElseThrow().toMillis() / 1e3;
  }

  CloseableStore openStore() {
    return StandaloneStoreFactory.open(grantAccess(), ACCOUNT, PASSWORD, 1);
  }

  /** Creates an account, because the service keeps its own secret, and returns the JDBC URL. */
  private String grantAccess() {
    DatabaseClient administrator = new DatabaseClient(service.home());
    String grant =
        "grant select, insert, update, delete on candour.* to '%s'@'127.0.0.1' identified by '%s'";
    assertThat(administrator.query(grant.formatted(ACCOUNT, PASSWORD))).isEmpty();
    return "jdbc:mysql://127.0.0.1:"
        + administrator.query("select @@port")
        + "/candour?sslMode=DISABLED";
  }

  @Override
  public void close() {
    service.close();
  }
}
