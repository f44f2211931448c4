package org.candour.deploy.production;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.candour.deploy.launch.RunningService;

/** One of several service nodes, each with its own data directory. */
final class ServiceNode implements AutoCloseable {
  private final Path home;
  private final Map<String, String> settings;
  private final int port = StablePorts.next();
  private RunningService running;

  ServiceNode(Path home, Map<String, String> settings) {
    this.home = home;
    this.settings = new HashMap<>(settings);
    this.settings.put(
        "_JAVA_OPTIONS", "-Xms400m -Xmx400m"); // two nodes share the machine with three databases
  }

  void start() {
    running = RunningService.start(home, port, settings);
  }

  /** Stops the node gracefully and starts it from the currently installed distribution. */
  void restart() {
    close();
    start();
  }

  /** Kills the node, simulating a power loss. */
  void kill() {
    running.process().destroyForcibly();
    running.process().onExit().join();
  }

  /**
   * Checks the log for the message that the server writes when it deploys the application by
   * itself.
   */
  boolean startedTwice() throws IOException {
    return Files.readString(home.resolve("server/server.0.log"))
        .contains("Loading application candour done");
  }

  URI address() {
    return URI.create("http://127.0.0.1:" + port);
  }

  @Override
  public void close() {
    if (running != null) {
      running.close();
    }
  }
}
