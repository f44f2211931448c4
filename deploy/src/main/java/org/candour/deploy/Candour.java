package org.candour.deploy;

import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.deploy.settings.LauncherSettings;
import org.candour.deploy.settings.StartupException;

/**
 * The entry point of {@code java -jar candour.jar}. Starts the database, migrates the schema,
 * starts the application server and prints its URL. On failure it prints a plain message, stops
 * everything it started and exits with code 1.
 */
public final class Candour {
  private final ShutdownHooks shutdown = new ShutdownHooks();

  private Candour() {}

  /**
   * Starts the service, configured entirely by settings, or runs a command: {@code verify} checks
   * the audit trail, {@code export} and {@code import} transfer a partnership, {@code backup} and
   * {@code restore} handle all data, and {@code policy} works on a policy held in files.
   */
  public static void main(String[] arguments) {
    UnknownSettingWarner.warn(LauncherSettings.ofThisProcess());
    if (arguments.length > 0 && arguments[0].equals(VerifyCommand.COMMAND)) {
      List<String> rest = List.of(arguments).subList(1, arguments.length);
      System.exit(VerifyCommand.run(rest, LauncherSettings.ofThisProcess()));
    }
    if (PartnershipTransferCommand.isRequested(arguments)) {
      System.exit(
          PartnershipTransferCommand.run(List.of(arguments), LauncherSettings.ofThisProcess()));
    }
    if (BackupCommand.isRequested(arguments)) {
      System.exit(BackupCommand.run(List.of(arguments), LauncherSettings.ofThisProcess()));
    }
    if (arguments.length > 0 && arguments[0].equals(PolicyFilesCommand.COMMAND)) {
      List<String> rest = List.of(arguments).subList(1, arguments.length);
      System.exit(PolicyFilesCommand.run(rest, LauncherSettings.ofThisProcess()));
    }
    Optional<String> unknown = UnknownCommand.messageFor(List.of(arguments));
    if (unknown.isPresent()) {
      System.err.print(unknown.get());
      System.exit(UnknownCommand.EXIT_FAILURE);
    }
    Candour candour = new Candour();
    Runtime.getRuntime().addShutdownHook(new Thread(candour.shutdown::run, "stopping"));
    try {
      candour.start(LauncherSettings.ofThisProcess());
    } catch (StartupException e) {
      System.err.println("Candour has not started. " + e.getMessage());
      System.exit(1);
    } catch (RuntimeException | Error e) {
      System.err.println("Candour has not started. Unexpected error: " + e);
      System.exit(1);
    }
  }

  private void start(LauncherSettings settings) throws StartupException {
    Instant begun = Instant.now();
    // Short DNS cache, because a database's IP address can change. The JVM reads this only once, at
    // the first lookup.
    Security.setProperty("networkaddress.cache.ttl", "5");
    Installation installation = Installation.ofThisJar();
    DailyBackupJob.kept(settings); // validates the setting before anything starts
    ListenAddress listening = ListenAddress.fromSettings(settings);
    Optional<ListenAddress> metrics = ListenAddress.ofMetrics(settings, listening);
    metrics.ifPresent(
        listenAddress -> listenAddress.metricsProperties().forEach(System::setProperty));
    LogFormat format = LogFormat.fromSettings(settings);
    Optional<String> address = settings.publicAddress();
    StartupPlaceholderServer starting =
        shutdown.register(StartupPlaceholderServer.start(listening));
    Bootstrap bootstrap = shutdown.register(Bootstrap.prepare(settings, installation));
    bootstrap.applicationProperties().forEach(System::setProperty);
    JwksCachingProxy.startIfNeeded(settings)
        .map(shutdown::register)
        .ifPresent(keys -> System.setProperty(JwksCachingProxy.LOCATION, keys.location()));
    EmbeddedPayaraServer server =
        shutdown.register(
            EmbeddedPayaraServer.start(installation, bootstrap.home(), listening, format));
    starting.close();
    server.listen();
    StartupProbe probe = new StartupProbe(listening);
    probe.requireUp();
    shutdown.register(
        new DailyBackupJob(settings, installation, bootstrap.home().folder()).start());
    printReadyMessage(probe, Duration.between(begun, Instant.now()), bootstrap);
    address.ifPresent(known -> System.out.println("  public URL: " + known));
    metrics.ifPresent(
        listenAddress -> System.out.println("  metrics URL: " + listenAddress.url("/metrics")));
  }

  private static void printReadyMessage(StartupProbe probe, Duration taken, Bootstrap bootstrap)
      throws StartupException {
    System.out.println();
    System.out.println("Candour is ready at " + probe.address().resolve("/"));
    System.out.println(
        "  started in "
            + taken.toSeconds()
            + " seconds; its data is in "
            + bootstrap.home().folder());
    String signIns = probe.demoUsers();
    if (!signIns.isEmpty()) {
      System.out.println("  sign in at " + probe.address() + " as one of these demo users:");
      signIns.lines().forEach(line -> System.out.println("    " + line));
    }
    System.out.println("  stop it with Ctrl+C");
  }
}
