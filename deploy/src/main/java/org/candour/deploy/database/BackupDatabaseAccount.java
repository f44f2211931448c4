package org.candour.deploy.database;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import org.candour.deploy.settings.StartupException;

/**
 * A temporary read-only account for backing up the embedded database while the service runs. It is
 * created over the local socket as the service's operating system user. One left by an interrupted
 * backup is dropped at the next backup or start.
 */
public final class BackupDatabaseAccount implements AutoCloseable {
  private static final String NAME = "candour_backup";

  /** The SQL that drops the account. */
  static final String DROP_ACCOUNT_SQL = "DROP USER IF EXISTS " + NAME + "@'%';";

  private final MariaDbBinaries programs;
  private final Path data;
  private final FileChannel lock;
  private final DatabaseLogin login;

  private BackupDatabaseAccount(MariaDbBinaries programs, Path data, FileChannel lock)
      throws StartupException {
    this.programs = programs;
    this.data = data;
    this.lock = lock;
    String password = EmbeddedDatabaseAccounts.password();
    String port =
        runSql(
            DROP_ACCOUNT_SQL
                + "CREATE USER "
                + NAME
                + "@'%' IDENTIFIED BY '"
                + password
                + "'; GRANT SELECT ON candour.* TO "
                + NAME
                + "@'%'; SELECT @@port;");
    this.login = EmbeddedDatabaseAccounts.withLongTimeout(Integer.parseInt(port), NAME, password);
  }

  /** Creates the account in the database of the service running on this data directory. */
  public static BackupDatabaseAccount create(MariaDbBinaries programs, Path home)
      throws StartupException {
    Path folder = home.toAbsolutePath().normalize().resolve("database");
    try {
      FileChannel lock =
          FileChannel.open(
              folder.resolve("backup.lock"),
              Set.of(StandardOpenOption.CREATE, StandardOpenOption.WRITE));
      if (lock.tryLock() == null) {
        lock.close();
        throw new StartupException(
            "Another backup is in progress. Try again when it has finished.");
      }
      return new BackupDatabaseAccount(programs, folder.resolve("data"), lock);
    } catch (IOException e) {
      throw new StartupException(
          "The database in " + folder + " cannot be reached: " + e.getMessage(), e);
    }
  }

  public DatabaseLogin login() {
    return login;
  }

  private String runSql(String statements) throws StartupException {
    try {
      Process client =
          new ProcessBuilder(
                  List.of(
                      programs.client().toString(),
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
      String output = new String(client.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (client.waitFor() != 0) {
        throw new StartupException(
            "The embedded database only accepts the operating system user that runs"
                + " the service. Run the backup as that user. Database output: "
                + output.strip());
      }
      return output.strip();
    } catch (IOException e) {
      throw new StartupException("Cannot query the database: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new StartupException("Interrupted while querying the database.", e);
    }
  }

  @Override
  public void close() {
    try {
      runSql(DROP_ACCOUNT_SQL);
      lock.close();
    } catch (StartupException | IOException e) {
      System.err.println(
          "Could not drop the read-only backup account; it is dropped at the next start: "
              + e.getMessage());
    }
  }
}
