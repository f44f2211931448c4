package org.candour.deploy.launch;

import static org.candour.deploy.launch.Unchecked.unchecked;

import com.sun.tools.attach.AttachNotSupportedException;
import com.sun.tools.attach.VirtualMachine;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The packaged service, started with its own command in a separate process. */
public final class RunningService implements AutoCloseable {
  static final String METRICS = "CANDOUR_METRICS_PORT";
  private static final String READY = "Candour is ready at ";

  /** The last line of the startup output. */
  private static final String STARTED = "  stop it with ";

  /**
   * The log's messages about seeding. An earlier release seeds only the history in the background.
   */
  private static final Pattern SEEDING =
      Pattern.compile(
          "The demo(?:.{1,6}s history)? (is being|will be|has been|could not be) (?:seeded|added)");

  private final Process process;
  private final Path home;
  private final String metrics;
  private final URI address;
  private final List<String> said = Collections.synchronizedList(new ArrayList<>());

  private RunningService(Process process, Path home, String metrics) {
    this.process = process;
    this.home = home;
    this.metrics = metrics;
    this.address = awaitReady();
    drainInBackground();
  }

  /** Waits until a new demo has been seeded, which keeps every test's data the same. */
  public RunningService awaitSeeding() {
    try {
      Polling.until("the demo is seeded", this::isSeeded);
      return this;
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  private boolean isSeeded() {
    String log = log();
    List<String> states = SEEDING.matcher(log).results().map(match -> match.group(1)).toList();
    if (states.contains("could not be") || !process.isAlive()) {
      throw new IllegalStateException(log);
    }
    return states.isEmpty() || states.contains("has been");
  }

  /** Starts a demo in a fresh data directory, with these environment settings. */
  public static RunningService demo(Map<String, String> environment) {
    return start(SeededDemo.copy("demo-home"), freePort(), environment);
  }

  /**
   * Starts the service with these environment settings. A demo runs on the {@link TestClock}.
   *
   * @throws IllegalStateException with its full output, if it exits before it is ready
   */
  public static RunningService start(Path home, int port, Map<String, String> environment) {
    Map<String, String> settings = new HashMap<>(environment);
    if (isDemo(environment)) {
      TestClock.settings().forEach(settings::putIfAbsent);
    }
    return start(home, port, settings, JavaCommand.FAST_STARTUP);
  }

  /** Starts the service with these JVM options as well. */
  public static RunningService start(
      Path home, int port, Map<String, String> environment, List<String> options) {
    return start(
        Path.of(System.getProperty("candour.test.dist")), home, port, environment, options);
  }

  /** Starts the build in this dist directory, which may be an earlier release. */
  public static RunningService start(
      Path dist, Path home, int port, Map<String, String> environment, List<String> options) {
    return launch(dist, home, port, environment, options).awaitSeeding();
  }

  /** Returns as soon as the first page has been served, when a new demo is still being seeded. */
  public static RunningService launch(
      Path dist, Path home, int port, Map<String, String> environment, List<String> options) {
    return launch(JavaCommand.THIS_JAVA, dist, home, port, environment, options);
  }

  static RunningService launch(
      Path javaHome,
      Path dist,
      Path home,
      int port,
      Map<String, String> environment,
      List<String> options) {
    List<String> words = JavaCommand.with(javaHome, options);
    words.add("-Dcandour.home=" + home);
    words.add("-Dcandour.port=" + port);
    words.add("-jar");
    words.add(dist.resolve("candour.jar").toString());
    ProcessBuilder command = new ProcessBuilder(words);
    command.environment().putAll(environment);
    Process process = unchecked(command.redirectErrorStream(true)::start);
    return new RunningService(process, home, environment.getOrDefault(METRICS, ""));
  }

  private static boolean isDemo(Map<String, String> environment) {
    return !environment.containsKey("CANDOUR_DB_URL")
        && !environment.containsKey("MP_JWT_VERIFY_ISSUER");
  }

  /** Returns its base URL. */
  public URI baseUrl() {
    return address;
  }

  /** Returns its metrics URL, if metrics are enabled. */
  public URI metrics() {
    return URI.create("http://127.0.0.1:" + metrics + "/metrics");
  }

  /** Returns its data directory. */
  public Path home() {
    return home;
  }

  /**
   * Returns everything that the service and its database have logged since the data directory was
   * created.
   */
  public String log() {
    StringBuilder log = new StringBuilder();
    List.copyOf(said).forEach(line -> log.append(line).append('\n'));
    for (Path file : logsIn(home.toFile()).sorted().toList()) {
      log.append(unchecked(() -> Files.readString(file, StandardCharsets.ISO_8859_1)));
    }
    return log.toString();
  }

  /** Returns the lines that it has printed. */
  List<String> output() {
    return List.copyOf(said);
  }

  /** Returns its system properties, which include the keys that a demo generates at each start. */
  public Properties systemProperties() throws IOException, AttachNotSupportedException {
    VirtualMachine jvm = VirtualMachine.attach(Long.toString(process.pid()));
    try {
      return jvm.getSystemProperties();
    } finally {
      jvm.detach();
    }
  }

  /** Returns the service's process. The database is its child process. */
  public ProcessHandle process() {
    return process.toHandle();
  }

  @Override
  public void close() {
    process.destroy();
    try {
      process.onExit().orTimeout(2, TimeUnit.MINUTES).join();
    } catch (CompletionException e) {
      process.destroyForcibly();
    }
  }

  private URI awaitReady() {
    // Ending a service that hangs closes its output, which fails the test.
    CompletableFuture<Void> timeout =
        CompletableFuture.runAsync(
            () -> {
              said.add("It did not start in 10 minutes.");
              process.descendants().forEach(ProcessHandle::destroy);
              process.toHandle().destroyForcibly();
            },
            CompletableFuture.delayedExecutor(10, TimeUnit.MINUTES));
    try {
      BufferedReader reader = process.inputReader();
      URI ready = null;
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        said.add(line);
        if (line.startsWith(READY)) {
          ready = URI.create(line.substring(READY.length()).strip());
        }
        if (line.startsWith(STARTED) && ready != null) {
          return ready;
        }
      }
    } catch (IOException e) {
      process.destroy();
      throw new UncheckedIOException(e);
    } finally {
      timeout.cancel(false);
    }
    throw new IllegalStateException(String.join("\n", List.copyOf(said)));
  }

  // Later output is not needed, but a full pipe would block the service.
  private void drainInBackground() {
    Thread reader = new Thread(this::drainOutput, "reader");
    reader.setDaemon(true);
    reader.start();
  }

  private void drainOutput() {
    try {
      process.inputReader().lines().forEach(said::add);
    } catch (UncheckedIOException e) {
      // the service has stopped
    }
  }

  /** Returns a port that is currently free. */
  public static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Unlike {@link Files#walk}, this tolerates a file that the running service deletes meanwhile.
   */
  private static Stream<Path> logsIn(File folder) {
    return Stream.ofNullable(folder.listFiles())
        .flatMap(Stream::of)
        .flatMap(file -> file.getName().endsWith(".log") ? Stream.of(file.toPath()) : logsIn(file));
  }
}
