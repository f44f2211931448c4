package org.candour.deploy.real;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.candour.deploy.launch.RunningService;

/** One of several nodes of the service, each with a home of its own. */
final class ServiceNode implements AutoCloseable {
  private final Path home;
  private final Map<String, String> settings;
  private final int port = KeptPort.next();
  private RunningService running;

  ServiceNode(Path home, Map<String, String> settings) {
    this.home = home;
    this.settings = new HashMap<>(settings);
    this.settings.put("_JAVA_OPTIONS", "-Xmx400m"); // two of them beside three databases
  }

  void start() {
    running = RunningService.start(home, port, settings);
  }

  /** It is asked to stop, and started from the folder that is in place by now. */
  void startAgain() {
    close();
    start();
  }

  /** As when the machine loses its power. */
  void kill() {
    running.process().destroyForcibly();
    running.process().onExit().join();
  }

  /** The server says so of an application that it starts by itself. */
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
