package org.candour.deploy.benchmark;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.candour.deploy.launch.DatabaseClient;
import org.candour.deploy.launch.DemoSignInClient;
import org.candour.deploy.launch.RunningService;

/** A build of the service, started as in production, with a demo. */
record MeasuredBuild(RunningService service, ProcessorClock clock) implements AutoCloseable {
  /**
   * The total cost of some requests.
   *
   * @param statements the SQL statements, including commits
   */
  record Sample(long requests, long nanos, ProcessorClock.Times times, long statements) {
    Sample plus(Sample other) {
      return new Sample(
          requests + other.requests,
          nanos + other.nanos,
          times.plus(other.times),
          statements + other.statements);
    }

    double perSecond() {
      return requests * 1e9 / nanos;
    }

    double perRequest(long total) {
      return (double) total / requests;
    }

    /** Returns the processor time of the JVM and the database for one request. */
    double millis() {
      return perRequest(times.jvm() + times.database());
    }
  }

  /** A signed-in user of the pages and of the API. */
  record User(PageClient pages, String token) {
    /** Returns the name and value of the header that authenticates a request. */
    Map.Entry<String, String> credentials(String path) {
      return path.startsWith("/api/")
          ? Map.entry("Authorization", "Bearer " + token)
          : Map.entry("Cookie", pages.cookies());
    }

    HttpRequest.Builder request(String path) {
      Map.Entry<String, String> header = credentials(path);
      return HttpRequest.newBuilder(pages.service().resolve(path))
          .header(header.getKey(), header.getValue());
    }

    HttpRequest.Builder post(String path, String json) {
      return request(path)
          .header("Content-Type", "application/json")
          .POST(BodyPublishers.ofString(json));
    }

    /** Sends a request that must succeed without a redirect. */
    HttpResponse<String> send(HttpRequest.Builder request)
        throws IOException, InterruptedException {
      HttpResponse<String> response = pages.http().send(request.build(), BodyHandlers.ofString());
      return response.statusCode() < 300 ? response : PageClient.expect(response, 200);
    }
  }

  static MeasuredBuild start(Path dist, Path home) throws IOException {
    RunningService service =
        RunningService.start(
            dist, home, RunningService.freePort(), Map.of(), ProductionOptions.read());
    return new MeasuredBuild(service, new ProcessorClock(service.process()));
  }

  User signIn(DemoSignInClient.Person person) throws IOException, InterruptedException {
    HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    DemoSignInClient signIn = DemoSignInClient.of(http, service.baseUrl());
    return new User(PageClient.of(signIn, person), signIn.token(person).strip());
  }

  /** Measures work that returns the number of requests that it sent. */
  Sample measure(Callable<Long> work) throws Exception {
    long statements = statements();
    ProcessorClock.Times times = clock.read();
    long begin = System.nanoTime();
    long requests = work.call();
    return new Sample(
        requests, System.nanoTime() - begin, clock.read().minus(times), statements() - statements);
  }

  private long statements() {
    String row = new DatabaseClient(service.home()).query("show global status like 'Questions'");
    return Long.parseLong(row.replaceAll("\\D", ""));
  }

  @Override
  public void close() {
    service.close();
  }
}
