package org.candour.deploy;

import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.candour.deploy.settings.CannotStart;
import org.candour.deploy.settings.Settings;

/**
 * {@code java -jar candour.jar}: starts the database, brings the schema up to date, starts the
 * server with the application, and says where it is. When any of that fails the process ends with a
 * plain sentence and the code 1, and leaves nothing running.
 */
public final class Candour {
  private final Stopping stopping = new Stopping();

  private Candour() {}

  /**
   * Starts the service; everything is a setting. With {@code verify} as the first argument it
   * checks the record instead, with {@code export} or {@code import} it moves a partnership, with
   * {@code backup} or {@code restore} all that there is, and with {@code policy} it looks at one
   * that is kept in files.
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
    // What a name leads to may move, as a database does. Java reads this at the first name it looks
    // up, and never again.
    Security.setProperty("networkaddress.cache.ttl", "5");
    Installation installation = Installation.ofThisJar();
    DailyBackup.kept(settings); // refused before anything runs, if it cannot be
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
