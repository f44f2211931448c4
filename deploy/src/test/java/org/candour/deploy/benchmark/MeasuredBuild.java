package org.candour.deploy.benchmark;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;

/** A build of the service, started as in production, with a user signed in to its demo. */
record MeasuredBuild(RunningService service, HttpClient http, String cookies, String token)
    implements AutoCloseable {
  /** The heap limit and garbage collector of the shipped systemd unit. */
  private static final List<String> PRODUCTION = List.of("-Xmx2g", "-XX:+UseParallelGC");

  /**
   * The cost of one kind of request.
   *
   * @param serviceMillis the JVM's processor time, including garbage collection and compilation
   * @param statements the SQL statements, including commits
   */
  record Sample(double perSecond, double serviceMillis, double databaseMillis, double statements) {}

  static MeasuredBuild start(Path dist, Path home, DemoSignInClient.Person user)
      throws IOException, InterruptedException {
    RunningService service =
        RunningService.start(dist, home, RunningService.freePort(), Map.of(), PRODUCTION);
    try {
      DemoSignInClient signIn = DemoSignInClient.of(HttpClient.newHttpClient(), service.baseUrl());
      return new MeasuredBuild(
          service,
          signIn.http(),
          PageClient.of(signIn, user).cookies(),
          signIn.token(user).strip());
    } catch (IOException | InterruptedException | RuntimeException e) {
      service.close();
      throw e;
    }
  }

  /** Returns the size of the response. Unlike {@code wrk}, this rejects a redirect to sign-in. */
  int bytes(String path) throws IOException, InterruptedException {
    Map.Entry<String, String> header = credentials(path);
    HttpRequest request =
        HttpRequest.newBuilder(url(path)).header(header.getKey(), header.getValue()).build();
    return PageClient.expect(http.send(request, BodyHandlers.ofByteArray()), 200).body().length;
  }

  Sample sample(String path, int connections, Duration length)
      throws IOException, InterruptedException {
    Map.Entry<String, String> header = credentials(path);
    long statements = statements();
    double jvm = millis(Stream.of(service.process()));
    double database = millis(service.process().descendants());
    WrkRun run =
        WrkRun.of(url(path), header.getKey() + ": " + header.getValue(), connections, length);
    return new Sample(
        run.perSecond(),
        (millis(Stream.of(service.process())) - jvm) / run.requests(),
        (millis(service.process().descendants()) - database) / run.requests(),
        (double) (statements() - statements) / run.requests());
  }

  private URI url(String path) {
    return service.baseUrl().resolve(path);
  }

  private Map.Entry<String, String> credentials(String path) {
    return path.startsWith("/api/")
        ? Map.entry("Authorization", "Bearer " + token)
        : Map.entry("Cookie", cookies);
  }

  private long statements() {
    String row = new DatabaseClient(service.home()).query("show global status like 'Questions'");
    return Long.parseLong(row.replaceAll("\\D", ""));
  }

  private static double millis(Stream<ProcessHandle> processes) {
    return processes
        .flatMap(process -> process.info().totalCpuDuration().stream())
        .mapToLong(Duration::toMillis)
        .sum();
  }

  @Override
  public void close() {
    service.close();
  }
}
