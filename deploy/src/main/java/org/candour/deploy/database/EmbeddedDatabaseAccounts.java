package org.candour.deploy.database;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import org.candour.deploy.settings.SecretFiles;
import org.candour.deploy.settings.StartupException;

/**
 * The embedded database's owner and runtime accounts, and the SQL that creates them and the schema.
 * The server runs it at each start before accepting connections. It is idempotent, and passwords
 * are regenerated each time so that none is stored beyond the server's lifetime.
 */
record EmbeddedDatabaseAccounts(String ownerPassword, String runtimePassword) {
  private static final String SCHEMA = "candour";
  private static final String OWNER = "candour_owner";
  private static final String RUNTIME = "candour_runtime";

  static EmbeddedDatabaseAccounts withNewPasswords() {
    return new EmbeddedDatabaseAccounts(password(), password());
  }

  DatabaseLogin owner(int port) {
    return withLongTimeout(port, OWNER, ownerPassword);
  }

  /** Returns a login with no statement timeout. */
  static DatabaseLogin withLongTimeout(int port, String name, String password) {
    return new DatabaseLogin(url(port) + "&sessionVariables=max_statement_time=0", name, password);
  }

  DatabaseLogin runtime(int port) {
    return new DatabaseLogin(url(port), RUNTIME, runtimePassword);
  }

  /** Writes the SQL to a file readable only by the service's operating system user. */
  Path writeTo(Path file) throws StartupException {
    try {
      return SecretFiles.write(file, statements());
    } catch (IOException e) {
      throw new StartupException("The file " + file + " cannot be written: " + e.getMessage(), e);
    }
  }

  /**
   * Deletes the file once the server has run it, because it is the only stored copy of the
   * passwords.
   */
  static void remove(Path file) throws StartupException {
    try {
      Files.delete(file);
    } catch (IOException e) {
      throw new StartupException("The file " + file + " cannot be removed: " + e.getMessage(), e);
    }
  }

  // The server's init file requires one statement per line.
  private String statements() {
    return String.join(
        "\n",
        "CREATE DATABASE IF NOT EXISTS " + SCHEMA + " CHARACTER SET utf8mb4;",
        account(OWNER, ownerPassword),
        "GRANT ALL PRIVILEGES ON " + SCHEMA + ".* TO " + OWNER + "@'%' WITH GRANT OPTION;",
        account(RUNTIME, runtimePassword),
        BackupDatabaseAccount.DROP_ACCOUNT_SQL,
        "");
  }

  private static String account(String name, String password) {
    String identified = name + "@'%' IDENTIFIED BY '" + password + "';";
    return "CREATE USER IF NOT EXISTS " + identified + "\nALTER USER " + identified;
  }

  private static String url(int port) {
    return "jdbc:mysql://127.0.0.1:" + port + "/" + SCHEMA + "?sslMode=DISABLED";
  }

  static String password() {
    byte[] random = new byte[24];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }
}
