package org.candour.deploy.database;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.candour.deploy.settings.CannotStart;

/**
 * A temporary read-only account for backing up the embedded database while the service runs. It is
 * created over the local socket as the service's operating system user. One left by an interrupted
 * backup is dropped at the next backup or start.
 */
public final class ReadingAccount implements AutoCloseable {
  private static final String NAME = "candour_backup";

  /** The SQL that drops the account. */
  static final String GONE = "DROP USER IF EXISTS " + NAME + "@'%';";

  private final Path programs;
  private final Path data;
  private final FileChannel lock;
  private final DatabaseLogin login;

  private ReadingAccount(Path programs, Path data, FileChannel lock) throws CannotStart {
    this.programs = programs;
    this.data = data;
    this.lock = lock;
    String password = Accounts.password();
    String port =
        ask(
            GONE
                + "CREATE USER "
                + NAME
                + "@'%' IDENTIFIED BY '"
                + password
                + "'; GRANT SELECT ON candour.* TO "
                + NAME
                + "@'%'; SELECT @@port;");
    this.login = Accounts.unhurried(Integer.parseInt(port), NAME, password);
  }

  /** Creates the account in the database of the service running on this data directory. */
  public static ReadingAccount make(Path programs, Path home) throws CannotStart {
    Path folder = home.toAbsolutePath().normalize().resolve("database");
    try {
      FileChannel lock =
          FileChannel.open(
              folder.resolve("backup.lock"),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
      if (lock.tryLock() == null) {
        lock.close();
        throw new CannotStart("Another backup is being made. Try again when it is done.");
      }
      return new ReadingAccount(programs, folder.resolve("data"), lock);
    } catch (IOException e) {
      throw new CannotStart(
          "The database in " + folder + " cannot be reached: " + e.getMessage(), e);
    }
  }

  public DatabaseLogin login() {
    return login;
  }

  private String ask(String statements) throws CannotStart {
    try {
      Process client =
          new ProcessBuilder(
                  List.of(
                      programs.resolve("bin/mariadb").toString(),
                      "--no-defaults",
                      "--skip-ssl",
                      "--batch",
                      "--skip-column-names",
                      "--socket=server.sock", // relative to the data directory, because an absolute
                                              // socket path may be too long
                      "--user=" + System.getProperty("user.name")))
              .directory(data.toFile())
              .redirectErrorStream(true)
              .start();
      client.getOutputStream().write(statements.getBytes(StandardCharsets.UTF_8));
      client.getOutputStream().close();
      String said = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (client.waitFor() != 0) {
        throw new CannotStart(
            "The database of the running service lets only the person in that the service runs as."
                + " Make the backup as that person. It said: "
                + said.strip());
      }
      return said.strip();
    } catch (IOException e) {
      throw new CannotStart("The database cannot be asked: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CannotStart("Stopped while the database was asked.", e);
    }
  }

  @Override
  public void close() {
    try {
      ask(GONE);
      lock.close();
    } catch (CannotStart | IOException e) {
      System.err.println(
          "An account for reading was left, until the next start: " + e.getMessage());
    }
  }
}
