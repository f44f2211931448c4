package org.candour.deploy.launch;

import java.io.BufferedReader;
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
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The service as it is shipped, started by its own command, in a process of its own. */
public final class RunningService implements AutoCloseable {
  private static final String METRICS = "CANDOUR_METRICS_PORT";
  private static final String READY = "Candour is ready at ";

  /** The last line that a start says, after the invented people. */
  private static final String STARTED = "  stop it with ";

  /** What makes it start soon. It never becomes as fast as it is with people. */
  private static final List<String> SOON =
      List.of(
          "-XX:+UseSerialGC",
          "-XX:TieredStopAtLevel=1",
          // the default of 48 MB at this level fills up, and methods are then compiled repeatedly
          "-XX:ReservedCodeCacheSize=160m",
          // verifying every class of the server again is a fifth of each start
          "-XX:+UnlockDiagnosticVMOptions",
          "-XX:-BytecodeVerificationRemote",
          "-Xmx768m");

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
    keepReading();
  }

  /** A demonstration on a fresh home, watched as an operator would. */
  public static RunningService start() {
    Path home = Path.of("target/it", "browser-home-" + UUID.randomUUID());
    return start(
        home,
        freePort(),
        Map.of(METRICS, Integer.toString(freePort()), "CANDOUR_LOG_FORMAT", "json"));
  }

  /** The service in a home of this name, whose mails go to this port and lead back to it. */
  public static RunningService withMail(String home, int mails) {
    int port = freePort();
    return start(
        Path.of("target/it", home + "-" + UUID.randomUUID()),
        port,
        Map.of(
            "CANDOUR_MAIL_HOST",
            "127.0.0.1",
            "CANDOUR_MAIL_PORT",
            Integer.toString(mails),
            "CANDOUR_MAIL_ENCRYPTION",
            "none",
            "CANDOUR_MAIL_FROM",
            "candour@example.org",
            "CANDOUR_ADDRESS_PUBLIC",
            "http://127.0.0.1:" + port));
  }

  /**
   * The service with these settings in its environment.
   *
   * @throws IllegalStateException with all that it said, when it ends without being ready
   */
  public static RunningService start(Path home, int port, Map<String, String> environment) {
    return start(home, port, environment, SOON);
  }

  /** The same with these options of Java. */
  public static RunningService start(
      Path home, int port, Map<String, String> environment, List<String> options) {
    List<String> words = new ArrayList<>();
    words.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    words.addAll(options);
    words.add("-Dcandour.home=" + home);
    words.add("-Dcandour.port=" + port);
    words.add("-jar");
    words.add(Path.of(System.getProperty("candour.test.dist"), "candour.jar").toString());
    ProcessBuilder command = new ProcessBuilder(words);
    command.environment().putAll(environment);
    try {
      return new RunningService(
          command.redirectErrorStream(true).start(), home, environment.getOrDefault(METRICS, ""));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Where it is. */
  public URI address() {
    return address;
  }

  /** Where its metrics are, if they were asked for. */
  public URI metrics() {
    return URI.create("http://127.0.0.1:" + metrics + "/metrics");
  }

  /** Its home. */
  public Path home() {
    return home;
  }

  /** All that it and its database have written down since their home was made. */
  public String log() {
    try (Stream<Path> files = Files.walk(home)) {
      StringBuilder log = new StringBuilder();
      List.copyOf(said).forEach(line -> log.append(line).append('\n'));
      for (Path file : files.filter(f -> f.toString().endsWith(".log")).sorted().toList()) {
        log.append(Files.readString(file, StandardCharsets.ISO_8859_1));
      }
      return log.toString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The process of the service; the database's is its child. */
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
    }
    throw new IllegalStateException(String.join("\n", List.copyOf(said)));
  }

  // Nobody waits for what it says later, but it would stop at a full pipe.
  private void keepReading() {
    Thread reader = new Thread(this::readOn, "reader");
    reader.setDaemon(true);
    reader.start();
  }

  private void readOn() {
    try {
      BufferedReader reader = process.inputReader();
      for (String line = reader.readLine(); line != null; line = reader.readLine()) {
        said.add(line);
      }
    } catch (IOException e) {
      // it was stopped: there is nothing more to read
    }
  }

  /** A port that is free at this moment. */
  public static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
