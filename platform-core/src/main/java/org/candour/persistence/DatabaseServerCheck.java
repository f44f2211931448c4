package org.candour.persistence;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.SQLException;
import java.util.List;
import org.candour.persistence.sql.Sql;

/** Checks that the database server meets the prerequisites for migration. */
record DatabaseServerCheck(Connection owner) {

  /** Returns whether the server is part of a Galera cluster. */
  boolean isCluster() {
    return isEnabled("wsrep_on");
  }

  void check() throws SQLException {
    checkVersion();
    checkTriggersAllowed();
  }

  void checkVersion() throws SQLException {
    DatabaseMetaData data = owner.getMetaData();
    boolean mariaDb = data.getDatabaseProductVersion().contains("MariaDB");
    int[] least = mariaDb ? new int[] {11, 4} : new int[] {8, 4};
    int major = data.getDatabaseMajorVersion();
    if (major < least[0] || (major == least[0] && data.getDatabaseMinorVersion() < least[1])) {
      throw new IllegalStateException(
          "Candour needs MySQL 8.4 or later, or MariaDB 11.4 or later. This server is "
              + data.getDatabaseProductVersion());
    }
  }

  /**
   * With binary logging on, only a SUPER user may create triggers (error 1419). A Galera cluster
   * has the same restriction even without a binary log.
   */
  private void checkTriggersAllowed() {
    if ((isEnabled("log_bin") || isCluster())
        && !isEnabled("log_bin_trust_function_creators")
        && !isSuperUser()) {
      throw new IllegalStateException(
          "This server writes a binary log, or is part of a Galera cluster, and would refuse the"
              + " triggers that keep the journal append-only (error 1419). Do one of these, then"
              + " start again: set log_bin_trust_function_creators=1 on the server; or grant SUPER"
              + " to the owner user while it migrates; or, on a single server, turn the binary log"
              + " off.");
    }
  }

  boolean isEnabled(String variable) {
    return new Sql(owner)
            .query(
                "show global variables like '" + variable + "'", row -> row.getString(2), List.of())
            .stream()
            .anyMatch(value -> value.equalsIgnoreCase("on") || value.equals("1"));
  }

  private boolean isSuperUser() {
    return new Sql(owner)
        .query("show grants", row -> row.getString(1), List.of()).stream()
            .filter(grant -> grant.contains(" ON *.* "))
            .anyMatch(grant -> grant.contains("SUPER") || grant.contains("ALL PRIVILEGES"));
  }
}
