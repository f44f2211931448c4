package org.candour.persistence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.candour.persistence.sql.Sql;

/** Reads how the database server and the connected user are set up. It writes nothing. */
public record DatabaseInspection(Connection connection) {
  /**
   * Returns the server's version.
   *
   * @throws IllegalStateException if it is too old
   */
  public String supportedVersion() throws SQLException {
    new DatabaseServerCheck(connection).checkVersion();
    String version = connection.getMetaData().getDatabaseProductVersion();
    return (isMariaDb() ? "MariaDB " : "MySQL ") + version.replaceFirst("-.*", "");
  }

  /**
   * Checks that the connected user could migrate on this server.
   *
   * @throws IllegalStateException with the remedy
   */
  public void requireMigrationAllowed() throws SQLException {
    new DatabaseServerCheck(connection).check();
  }

  public boolean isReadOnly() {
    return isEnabled("read_only");
  }

  /** Returns the TLS version of this connection, or empty if it is not encrypted. */
  public Optional<String> tlsVersion() {
    return sql()
        .query("show session status like 'Ssl_version'", row -> row.getString(2), List.of())
        .stream()
        .filter(version -> !version.isEmpty())
        .findFirst();
  }

  public int schemaVersion() {
    return sql()
        .queryOne(
            "select max(cast(version as unsigned)) from flyway_schema_history where success",
            row -> row.getInt(1),
            List.of());
  }

  /** Returns the user's global and database-wide privileges, of which it should have none. */
  public List<String> broadGrants() {
    return RuntimeUserProvisioner.broadGrants(sql());
  }

  /** Returns the table grants that the service needs and the user lacks. */
  public Set<String> missingGrants() {
    Set<String> missing = new TreeSet<>(TableGrants.lines());
    missing.removeAll(RuntimeUserProvisioner.grants(sql()));
    return missing;
  }

  /** Returns the user's table grants that the service does not need. */
  public Set<String> surplusGrants() {
    Set<String> surplus = new TreeSet<>(RuntimeUserProvisioner.grants(sql()));
    surplus.removeAll(TableGrants.lines());
    return surplus;
  }

  /** Returns how many of the user's tables the server is not set to encrypt. */
  public long unencryptedTables() {
    boolean byDefault =
        sql()
            .query(
                "show global variables like 'innodb_encrypt_tables'",
                row -> row.getString(2),
                List.of())
            .stream()
            .anyMatch(value -> value.matches("ON|FORCE"));
    // MySQL shows ENCRYPTION='Y'. MariaDB shows `ENCRYPTED`='YES' only if the table says so itself.
    return sql()
        .query(
            "select coalesce(create_options, '') from information_schema.tables"
                + " where table_schema = database() and table_type = 'BASE TABLE'",
            row -> row.getString(1),
            List.of())
        .stream()
        .filter(
            options ->
                options.matches("(?i).*ENCRYPT(ION|ED)\\W+N.*")
                    || !(byDefault || options.matches("(?i).*ENCRYPT(ION|ED)\\W+Y.*")))
        .count();
  }

  /** Returns the server variables for encrypting its logs, which also hold rows, that are off. */
  public List<String> logEncryptionOff() throws SQLException {
    List<String> variables =
        new ArrayList<>(
            isMariaDb()
                ? List.of("innodb_encrypt_log")
                : List.of("innodb_redo_log_encrypt", "innodb_undo_log_encrypt"));
    if (isEnabled("log_bin")) {
      variables.add(isMariaDb() ? "encrypt_binlog" : "binlog_encryption");
    }
    return variables.stream().filter(variable -> !isEnabled(variable)).toList();
  }

  private boolean isMariaDb() throws SQLException {
    return connection.getMetaData().getDatabaseProductVersion().contains("MariaDB");
  }

  private boolean isEnabled(String variable) {
    return new DatabaseServerCheck(connection).isEnabled(variable);
  }

  private Sql sql() {
    return new Sql(connection);
  }
}
