package org.candour.persistence;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.jpa.JdbcUrl;
import org.candour.persistence.sql.Sql;

/**
 * Creates the database user that the service runs as, if needed, and gives it exactly the grants in
 * {@link TableGrants}.
 */
record RuntimeUserProvisioner(Connection owner, String address, String user, String password) {

  RuntimeUserProvisioner {
    if (!user.matches("[A-Za-z0-9_-]{1,32}")) {
      throw new IllegalStateException(
          "The runtime user's name may contain only letters, digits, - and _: " + user);
    }
  }

  void provision() throws SQLException {
    String account = account();
    // without any grant it could not connect to the database to list its grants
    execute("grant " + grantClause("SELECT partnership") + " to " + account);
    Set<String> granted = currentGrants();
    Set<String> wanted = TableGrants.lines();
    for (String line : granted) {
      if (!wanted.contains(line)) {
        execute("revoke " + grantClause(line) + " from " + account);
      }
    }
    for (String line : wanted) {
      if (!granted.contains(line)) {
        execute("grant " + grantClause(line) + " to " + account);
      }
    }
  }

  /**
   * Returns the account as the server knows it (user and host), creating it if it cannot log in.
   */
  private String account() throws SQLException {
    try {
      return signIn();
    } catch (SQLException unknown) {
      createUser(unknown);
      return signIn();
    }
  }

  private String signIn() throws SQLException {
    try (Connection runtime =
        FailoverDataSource.connect(JdbcUrl.withoutDatabase(address), user, password)) {
      String account =
          new Sql(runtime)
              .query("select current_user()", row -> row.getString(1), List.of())
              .get(0);
      int at = account.lastIndexOf('@');
      return "'" + account.substring(0, at) + "'@'" + account.substring(at + 1) + "'";
    }
  }

  private void createUser(SQLException unknown) throws SQLException {
    String quoted = "'" + password.replace("\\", "\\\\").replace("'", "''") + "'";
    try {
      execute("create user if not exists '" + user + "'@'%' identified by " + quoted);
      execute("alter user '" + user + "'@'%' identified by " + quoted);
    } catch (SQLException e) {
      throw new IllegalStateException(
          "The runtime user "
              + user
              + " cannot log in ("
              + unknown.getMessage()
              + "), and the owner account cannot create it ("
              + e.getMessage()
              + "). As an administrator, create the user with its password, grant it nothing, and"
              + " start again.",
          e);
    }
  }

  /**
   * Reads the user's grants through its own session, because the owner may not see another user's.
   */
  private Set<String> currentGrants() throws SQLException {
    try (Connection runtime = FailoverDataSource.connect(address, user, password)) {
      Sql sql = new Sql(runtime);
      rejectBroadGrants(sql);
      return grants(sql);
    }
  }

  /** Returns the current user's global and database-wide privileges. */
  static List<String> broadGrants(Sql sql) {
    return sql.strings(
        "select privilege_type from information_schema.user_privileges"
            + " where privilege_type <> 'USAGE' union all select privilege_type"
            + " from information_schema.schema_privileges where table_schema = database()",
        List.of());
  }

  private void rejectBroadGrants(Sql sql) {
    List<String> wide = broadGrants(sql);
    if (!wide.isEmpty()) {
      throw new IllegalStateException(
          "The runtime user "
              + user
              + " has database-wide or global privileges "
              + wide
              + ", which would let it change the journal. Revoke them, then start again.");
    }
  }

  /** Returns the current user's grants in the format of {@link TableGrants#lines}. */
  static Set<String> grants(Sql sql) {
    Set<String> rights = new TreeSet<>(tableGrants(sql));
    rights.addAll(columnGrants(sql));
    return rights;
  }

  private static List<String> tableGrants(Sql sql) {
    return sql.query(
        "select privilege_type, table_name from information_schema.table_privileges"
            + " where table_schema = database()",
        row -> row.getString(1) + " " + row.getString(2),
        List.of());
  }

  private static List<String> columnGrants(Sql sql) {
    TreeMap<String, Set<String>> columns = new TreeMap<>();
    sql.query(
        "select privilege_type, table_name, column_name"
            + " from information_schema.column_privileges where table_schema = database()",
        row ->
            columns
                .computeIfAbsent(row.getString(1) + " " + row.getString(2), k -> new TreeSet<>())
                .add(row.getString(3)),
        List.of());
    return columns.entrySet().stream()
        .map(e -> e.getKey().replace(" ", "(" + String.join(",", e.getValue()) + ") "))
        .toList();
  }

  private static String grantClause(String line) {
    int space = line.lastIndexOf(' ');
    return line.substring(0, space) + " on " + line.substring(space + 1);
  }

  private void execute(String sql) throws SQLException {
    try (var statement = owner.createStatement()) {
      statement.execute(sql);
    }
  }
}
