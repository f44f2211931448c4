package org.candour.deploy;

import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.Settings;

/**
 * The entry point of {@code java -jar candour.jar}. Starts the database, migrates the schema,
 * starts the application server and prints its URL. On failure it prints a plain message, stops
 * everything it started and exits with code 1.
 */
public final class Candour {
  private final Stopping stopping = new Stopping();

  private Candour() {}

  /**
   * Starts the service, configured entirely by settings, or runs a command: {@code verify} checks
   * the audit trail, {@code export} and {@code import} transfer a partnership, {@code backup} and
   * {@code restore} handle all data, and {@code policy} works on a policy held in files.
   */
  public static void main(String[] arguments) {
    Misspelt.say(Settings.ofThisProcess());
    if (arguments.length > 0 && arguments[0].equals(Verification.COMMAND)) {
      List<String> rest = List.of(arguments).subList(1, arguments.length);
      System.exit(Verification.run(rest, Settings.ofThisProcess()));
    }
    if (Transfer.asked(arguments)) {
      System.exit(Transfer.run(List.of(arguments), Settings.ofThisProcess()));
    }
    if (BackupCommand.asked(arguments)) {
      System.exit(BackupCommand.run(List.of(arguments), Settings.ofThisProcess()));
    }
    if (arguments.length > 0 && arguments[0].equals(PolicyFilesCommand.COMMAND)) {
      List<String> rest = List.of(arguments).subList(1, arguments.length);
      System.exit(PolicyFilesCommand.run(rest, Settings.ofThisProcess()));
    }
    Optional<String> unknown = UnknownCommand.in(List.of(arguments));
    if (unknown.isPresent()) {
      System.err.print(unknown.get());
      System.exit(UnknownCommand.NOT_DONE);
    }
    Candour candour = new Candour();
    Runtime.getRuntime().addShutdownHook(new Thread(candour.stopping::run, "stopping"));
    try {
      candour.start(Settings.ofThisProcess());
    } catch (CannotStart e) {
      System.err.println("Candour has not started. " + e.getMessage());
      System.exit(1);
    } catch (RuntimeException | Error e) {
      System.err.println("Candour has not started, for a reason that it does not know: " + e);
      System.exit(1);
    }
  }

  private void start(Settings settings) throws CannotStart {
    Instant begun = Instant.now();
    // Short DNS cache, because a database's IP address can change. The JVM reads this only once, at
    // the first lookup.
    Security.setProperty("networkaddress.cache.ttl", "5");
    Installation installation = Installation.ofThisJar();
    DailyBackup.kept(settings); // validates the setting before anything starts
    Listening listening = Listening.by(settings);
    Optional<Listening> metrics = Listening.ofMetrics(settings, listening);
    metrics.ifPresent(its -> its.forTheMetrics().forEach(System::setProperty));
    LogFormat format = LogFormat.by(settings);
    Optional<String> address = settings.publicAddress();
    StartingPage starting = stopping.later(StartingPage.at(listening));
    Groundwork groundwork = stopping.later(Groundwork.lay(settings, installation));
    groundwork.forTheApplication().forEach(System::setProperty);
    IssuerKeys.by(settings)
        .map(stopping::later)
        .ifPresent(keys -> System.setProperty(IssuerKeys.LOCATION, keys.location()));
    Server server =
        stopping.later(Server.start(installation, groundwork.home(), listening, format));
    starting.close();
    server.listen();
    FrontPage page = new FrontPage(listening);
    page.demand();
    stopping.later(new DailyBackup(settings, installation, groundwork.home().folder()).begin());
    say(page, Duration.between(begun, Instant.now()), groundwork);
    address.ifPresent(known -> System.out.println("  people reach it at " + known));
    metrics.ifPresent(its -> System.out.println("  its metrics are at " + its.at("/metrics")));
  }

  private static void say(FrontPage page, Duration taken, Groundwork groundwork)
      throws CannotStart {
    System.out.println();
    System.out.println("Candour is ready at " + page.address().resolve("/"));
    System.out.println(
        "  started in "
            + taken.toSeconds()
            + " seconds; its data is in "
            + groundwork.home().folder());
    String signIns = page.signIns();
    if (!signIns.isEmpty()) {
      System.out.println("  sign in at " + page.address() + " as one of these invented people:");
      signIns.lines().forEach(line -> System.out.println("    " + line));
    }
    System.out.println("  stop it with Ctrl+C");
  }
}
