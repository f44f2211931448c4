package org.candour.deploy;

import fish.payara.micro.BootstrapException;
import fish.payara.micro.ClusterCommandResult;
import fish.payara.micro.PayaraInstance;
import fish.payara.micro.PayaraMicroRuntime;
import fish.payara.micro.boot.PayaraMicroLauncher;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.candour.deploy.settings.DataDirectory;
import org.candour.deploy.settings.StartupException;
import org.candour.http.Bulkheads;

/** The Payara Micro application server, running the application in this process. */
final class EmbeddedPayaraServer implements AutoCloseable {
  private static final String NETWORK = "configs.config.server-config.network-config.";
  private static final String LISTENER =
      NETWORK + "network-listeners.network-listener.http-listener.";

  private static final String THREAD_POOL =
      "configs.config.server-config.thread-pools.thread-pool.http-thread-pool.";
  private static final Set<String> UNWANTED_HOOKS =
      Set.of("Payara Micro Shutdown Hook", "Logging-Cleaner");

  private final PayaraMicroRuntime runtime;

  /**
   * Payara's hooks that delete its working files. They would race with a server that is stopping.
   */
  private final List<Runnable> cleanUps = new CopyOnWriteArrayList<>();

  private EmbeddedPayaraServer(PayaraMicroRuntime runtime) {
    this.runtime = runtime;
  }

  // The Payara launcher declares Exception; anything it throws means that startup failed.
  static EmbeddedPayaraServer start(
      Installation installation, DataDirectory home, ListenAddress listening, LogSettings logging)
      throws StartupException {
    Path folder = home.folder("server");
    Path unpacked = folder.resolve(ServerEdition.ofThisJava().runtimeDirectory());
    // otherwise every request with a token scans all archives for a JSON provider
    System.setProperty("jakarta.json.provider", "org.eclipse.parsson.JsonProviderImpl");
    // and every part of every email does the same for this one
    System.setProperty(
        "jakarta.mail.util.StreamProvider", "org.eclipse.angus.mail.util.MailStreamProvider");
    // Started in parallel, the server's own services can deadlock on HK2's service locator.
    System.setProperty("org.glassfish.startupThreadPolicy", "USE_NO_THREADS");
    try {
      // A file left by a killed server would make it deploy the previous application first.
      Files.deleteIfExists(unpacked.resolve("config/domain.xml"));
      String[] options = options(installation, folder, unpacked, listening, logging);
      return new EmbeddedPayaraServer(PayaraMicroLauncher.create(options).getRuntime());
    } catch (Exception e) {
      throw new StartupException(
          "The server did not start. See "
              + (logging.toStandardOutput() ? "the log above" : folder.resolve("server.0.log"))
              + ".",
          e);
    }
  }

  /**
   * Enables the HTTP listener. Called only once the application is up, because earlier requests
   * would get 404 or 500, which a proxy passes on to users instead of trying another node.
   */
  void listen() throws StartupException {
    try {
      removePayaraShutdownHook();
      setListenerEnabled(true);
    } catch (ReflectiveOperationException | IOException e) {
      throw new StartupException(
          "The server could not open its HTTP listener: " + e.getMessage(), e);
    }
  }

  private void setListenerEnabled(boolean enabled)
      throws ReflectiveOperationException, IOException {
    // Payara exposes admin commands only to its own cluster and internal components
    Object itself =
        Class.forName(
                "org.glassfish.internal.api.Globals", true, runtime.getClass().getClassLoader())
            .getMethod("get", Class.class)
            .invoke(null, PayaraInstance.class);
    ClusterCommandResult result =
        ((PayaraInstance) itself).executeLocalAsAdmin("set", LISTENER + "enabled=" + enabled);
    if (result.getExitStatus() == ClusterCommandResult.ExitStatus.FAILURE) {
      throw new IOException(result.getOutput());
    }
  }

  /**
   * Removes Payara's shutdown hook, which would undeploy the application while still listening and
   * cannot be disabled by a setting, and the JDK's, which would close the log before the last
   * requests end.
   */
  private void removePayaraShutdownHook() throws ReflectiveOperationException {
    Field hooks = Class.forName("java.lang.ApplicationShutdownHooks").getDeclaredField("hooks");
    hooks.setAccessible(true);
    Map<?, ?> all = (Map<?, ?>) hooks.get(null); // null once the JVM is shutting down
    for (Object hook : all == null ? new Object[0] : all.keySet().toArray()) {
      if (hook instanceof Thread thread && UNWANTED_HOOKS.contains(thread.getName())) {
        Runtime.getRuntime().removeShutdownHook(thread);
      } else if (hook instanceof Thread thread
          && thread.getClass().getSimpleName().equals("FileDeletionThread")
          && Runtime.getRuntime().removeShutdownHook(thread)) {
        cleanUps.add(thread);
      }
    }
  }

  /**
   * Disables the listener before shutting down, so that no request reaches a stopping application.
   */
  @Override
  public void close() throws ReflectiveOperationException, IOException {
    try {
      setListenerEnabled(false);
    } finally {
      shutDown();
      cleanUps.forEach(Runnable::run);
    }
  }

  private void shutDown() {
    PrintStream console = System.out;
    // Payara 7 prints a debugging line here. The log has a stream of its own.
    System.setOut(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
    try {
      runtime.shutdown();
    } catch (IllegalStateException stopped) {
      // on a shutdown during startup, Payara's own hook runs first
    } catch (BootstrapException e) {
      throw new IllegalStateException(e);
    } finally {
      System.setOut(console);
    }
  }

  private static String[] options(
      Installation installation,
      Path folder,
      Path unpacked,
      ListenAddress listening,
      LogSettings logging)
      throws IOException {
    return List.of(
            "--nohazelcast",
            "--disablephonehome",
            "--unpackdir",
            unpacked.toString(), // unpack once instead of at every start
            "--prebootcommandfile",
            writePreBootCommands(folder, listening).toString(),
            "--logproperties",
            writeLoggingProperties(folder, logging).toString(),
            "--contextroot",
            "/",
            "--deploy",
            installation.application().toString())
        .toArray(String[]::new);
  }

  private static Path writeLoggingProperties(Path folder, LogSettings logging) throws IOException {
    Properties properties = new Properties();
    try (InputStream shipped =
        EmbeddedPayaraServer.class.getResourceAsStream("logging.properties")) {
      properties.load(shipped);
    }
    Path log = folder.resolve("server.%g.log");
    properties.setProperty("java.util.logging.FileHandler.pattern", log.toString());
    properties.setProperty("java.util.logging.FileHandler.formatter", logging.format().formatter());
    if (logging.toStandardOutput()) {
      String handler = StandardOutputHandler.class.getName();
      properties.setProperty("handlers", handler);
      properties.setProperty(handler + ".formatter", logging.format().formatter());
    }
    Path file = folder.resolve("logging.properties");
    try (OutputStream out = Files.newOutputStream(file)) {
      properties.store(out, null);
    }
    return file;
  }

  /**
   * Writes Payara's pre-boot commands: configure the listener but leave it disabled, suppress its
   * own response headers, and turn off its unauthenticated metrics and OpenAPI endpoints.
   */
  private static Path writePreBootCommands(Path folder, ListenAddress listening)
      throws IOException {
    String network = "set " + NETWORK;
    String http = network + "protocols.protocol.http-listener.http.";
    List<String> commands = new ArrayList<>();
    ServerEdition.ofThisJava()
        .headerOptions()
        .forEach(name -> commands.add(http + name + "=false"));
    commands.addAll(
        List.of(
            "set " + LISTENER + "address=" + listening.address(),
            "set " + LISTENER + "port=" + listening.port(),
            "set " + LISTENER + "enabled=false",
            // An HTTP/2 connection counts as idle while its request waits for the demo to be
            // seeded.
            http + "timeout-seconds=" + (DemoMode.isOn() ? 600 : 30),
            "set " + THREAD_POOL + "max-thread-pool-size=" + Bulkheads.SERVER_THREADS,
            // a large file on a slow connection can take an hour, with stalls
            http + "request-timeout-seconds=3600",
            network + "transports.transport.tcp.read-timeout-millis=120000",
            "set configs.config.server-config.microprofile-metrics-configuration.enabled=false",
            "set-openapi-configuration --enabled=false"));
    return Files.write(folder.resolve("before-boot.txt"), commands);
  }
}
