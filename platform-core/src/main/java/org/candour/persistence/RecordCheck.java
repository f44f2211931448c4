package org.candour.persistence;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.candour.persistence.row.NamedServers;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlFilesCheck;
import org.candour.persistence.sql.SqlHoldings;
import org.candour.proof.Checked;
import org.candour.proof.HeadsFolder;
import org.candour.proof.Outside;
import org.candour.proof.PartnershipCheck;
import org.candour.proof.Verify;
import org.candour.tenancy.PartnershipId;

/**
 * Verifies partnerships' audit trails directly in the database, without the service. It uses plain
 * JDBC in a read-only transaction and needs only the service's own grants.
 */
public final class RecordCheck {
  private RecordCheck() {}

  /**
   * Verifies a comma-separated list of partnerships, or all if it is empty, and prints the results.
   *
   * @param heads the directory holding the external copy of the signed tree heads
   * @return {@link Verify#HOLDS}, {@link Verify#FAULT} or {@link Verify#UNCHECKED}, as a string
   */
  public static String run(
      String url, String user, String password, String partnerships, String heads) {
    return Integer.toString(
        run(url, user, password, partnerships, new HeadsFolder(Path.of(heads)), System.out));
  }

  static int run(
      String url,
      String user,
      String password,
      String partnerships,
      HeadsFolder heads,
      PrintStream to) {
    try (Connection connection = NamedServers.connect(url, user, password)) {
      connection.setAutoCommit(false);
      connection.setReadOnly(true);
      Sql sql = new Sql(connection);
      List<String> all =
          sql.query(
              "select partnership from partnership order by partnership",
              row -> row.getString(1),
              List.of());
      List<String> wanted = partnerships.isEmpty() ? all : List.of(partnerships.split(",", -1));
      int worst = Verify.HOLDS;
      for (String one : wanted) {
        if (!all.contains(one)) {
          to.println("There is no partnership “" + one + "” in this database.");
          worst = Math.max(worst, Verify.UNCHECKED);
        } else {
          // take a new database snapshot after reading the directory, or a head signed in between
          // would be missing
          Outside outside = heads.outside(one);
          connection.rollback();
          Checked checked = check(sql, new PartnershipId(one), outside);
          checked.lines().forEach(to::println);
          worst = Math.max(worst, checked.holds() ? Verify.HOLDS : Verify.FAULT);
        }
      }
      return worst;
    } catch (SQLException | IOException | UncheckedIOException | IllegalStateException e) {
      to.println("The record could not be checked: " + e.getMessage());
      return Verify.UNCHECKED;
    }
  }

  /** Verifies one partnership in the current transaction. */
  public static Checked check(Sql sql, PartnershipId p, HeadsFolder heads) {
    try {
      return check(sql, p, heads.outside(p.value()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Checked check(Sql sql, PartnershipId p, Outside outside) {
    return new SqlFilesCheck(sql, p).after(PartnershipCheck.of(new SqlHoldings(sql, p), outside));
  }
}
