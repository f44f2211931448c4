package org.candour.persistence;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.jpa.FailoverDataSource;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlAttachmentIntegrityCheck;
import org.candour.persistence.sql.SqlAuditTrailSnapshot;
import org.candour.proof.AuditTrailVerifier;
import org.candour.proof.ExternalHeadStore;
import org.candour.proof.TreeHeadDirectory;
import org.candour.proof.VerificationReport;
import org.candour.proof.Verify;

/**
 * Verifies partnerships' audit trails directly in the database, without the service. It uses plain
 * JDBC in a read-only transaction and needs only the service's own grants.
 */
public final class AuditTrailCheckCommand {
  private AuditTrailCheckCommand() {}

  /**
   * Verifies a comma-separated list of partnerships, or all if it is empty, and prints the results.
   *
   * @param heads the directory holding the external copy of the signed tree heads
   * @return {@link Verify#HOLDS}, {@link Verify#FAULT} or {@link Verify#UNCHECKED}, as a string
   */
  public static String run(
      String url, String user, String password, String partnerships, String heads) {
    return Integer.toString(
        run(url, user, password, partnerships, new TreeHeadDirectory(Path.of(heads)), System.out));
  }

  static int run(
      String url,
      String user,
      String password,
      String partnerships,
      TreeHeadDirectory heads,
      PrintStream to) {
    try (Connection connection = FailoverDataSource.connect(url, user, password)) {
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
      for (String partnership : wanted) {
        if (!all.contains(partnership)) {
          to.println("There is no partnership “" + partnership + "” in this database.");
          worst = Math.max(worst, Verify.UNCHECKED);
        } else {
          // take a new database snapshot after reading the directory, or a head signed in between
          // would be missing
          ExternalHeadStore headStore = heads.readExternalHeads(partnership);
          connection.rollback();
          VerificationReport checked = check(sql, new PartnershipId(partnership), headStore);
          checked.lines().forEach(to::println);
          worst = Math.max(worst, checked.isIntact() ? Verify.HOLDS : Verify.FAULT);
        }
      }
      return worst;
    } catch (SQLException | IOException | UncheckedIOException | IllegalStateException e) {
      to.println("The audit trail could not be verified: " + e.getMessage());
      return Verify.UNCHECKED;
    }
  }

  /** Verifies one partnership in the current transaction. */
  public static VerificationReport check(
      Sql sql, PartnershipId partnership, TreeHeadDirectory heads) {
    try {
      return check(sql, partnership, heads.readExternalHeads(partnership.value()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static VerificationReport check(
      Sql sql, PartnershipId partnership, ExternalHeadStore headStore) {
    return new SqlAttachmentIntegrityCheck(sql, partnership)
        .appendTo(AuditTrailVerifier.of(new SqlAuditTrailSnapshot(sql, partnership), headStore));
  }
}
