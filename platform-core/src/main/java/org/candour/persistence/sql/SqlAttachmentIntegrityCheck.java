package org.candour.persistence.sql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.security.MessageDigest;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.HashChain;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.proof.IntegrityViolation;
import org.candour.proof.VerificationReport;

/**
 * Verifies that every attached file is intact or was erased. It needs no key, because the entry
 * holds the hash of the encrypted chunks. It does not read the chunks that are in a bucket.
 */
public record SqlAttachmentIntegrityCheck(Sql sql, PartnershipId partnership) {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final int MAX_REPORTED = 50;

  /**
   * A referrer's file leaves a case with its referral, which is recorded by withdrawing its entry.
   */
  private static final String GIVEN_BACK =
      "a.file is null and locate('"
          + AttachedFile.FROM_REFERRER
          + "', e.content) > 0"
          + " and exists (select 1 from journal_entry c where c.partnership = e.partnership"
          + " and c.subject = e.subject and c.kind = 'corrected'"
          + " and json_extract(convert(c.content using utf8mb4), '$.what.place') = e.place"
          + " and json_unquote(json_extract(convert(c.content using utf8mb4), '$.what.field')) = 'withdrawn')";

  /**
   * An entry that attached a file, with the file's storage details. The id is blank if the file is
   * missing.
   */
  private record Attached(
      String subject,
      long sequence,
      String sealed,
      String file,
      int pieces,
      boolean there,
      boolean outside,
      boolean erased) {}

  /** Returns the report with the findings on files added. */
  public VerificationReport appendTo(VerificationReport record) {
    if (!fileTablesExist(sql)) {
      return record;
    }
    List<Attached> all =
        sql.query(
            "select e.subject, e.place, e.content, f.id, f.pieces, f.sealed_key is not null,"
                + " f.outside, exists (select 1 from personal_value v where v.partnership ="
                + " e.partnership and v.subject = e.subject and v.place = e.place"
                + " and v.erased_at is not null) from journal_entry e left join file_entry a"
                + " on a.partnership = e.partnership and a.subject = e.subject"
                + " and a.place = e.place left join attached_file f"
                + " on f.partnership = a.partnership and f.id = a.file where e.partnership = ?"
                + " and e.kind in ('file-attached', 'meeting-file-attached')"
                + " and not ("
                + GIVEN_BACK
                + ") order by e.subject, e.place",
            SqlAttachmentIntegrityCheck::row,
            List.of(partnership));
    if (all.isEmpty()) {
      return record;
    }
    List<IntegrityViolation> violations = new ArrayList<>(record.faults());
    all.stream()
        .filter(attached -> !attached.erased() && !isIntact(attached))
        .limit(MAX_REPORTED)
        .forEach(attached -> violations.add(violation(attached)));
    List<String> found = new ArrayList<>(record.found());
    long erased = all.stream().filter(Attached::erased).count();
    found.add("Of " + all.size() + " attached files, " + erased + " are erased.");
    return new VerificationReport(record.of(), found, violations, record.notes());
  }

  /**
   * Returns whether the file tables exist. A database backed up before an upgrade may predate them.
   */
  public static boolean fileTablesExist(Sql sql) {
    return sql.hasTable("attached_file");
  }

  private static Attached row(ResultSet row) throws SQLException {
    String file = row.getString(4);
    return new Attached(
        row.getString(1),
        row.getLong(2),
        recordedHash(row.getBytes(3)),
        file == null ? "" : file,
        row.getInt(5),
        row.getBoolean(6),
        row.getBoolean(7),
        row.getBoolean(8));
  }

  /** Reads the file hash from the entry. Unparseable content is reported by the journal check. */
  public static String recordedHash(byte[] content) {
    try {
      JsonNode entry = JSON.readTree(content);
      return entry.path("what").path("file").path("sealed").asText();
    } catch (IOException e) {
      return "";
    }
  }

  private boolean isIntact(Attached attached) {
    return attached.there() && (attached.outside() || attached.sealed().equals(hash(attached)));
  }

  private String hash(Attached attached) {
    MessageDigest sha256 = HashChain.sha256();
    for (int number = 0; number < attached.pieces(); number++) {
      sql.query(
              "select content from file_piece where partnership = ? and file = ? and number = ?",
              row -> row.getBytes(1),
              List.of(partnership, attached.file(), number))
          .forEach(sha256::update);
    }
    return HexFormat.of().formatHex(sha256.digest());
  }

  private static IntegrityViolation violation(Attached attached) {
    return new IntegrityViolation(
        IntegrityViolation.Kind.FILE,
        "The journal of " + attached.subject() + ", entry " + attached.sequence(),
        attached.sequence(),
        attached.there()
            ? "the attached file is corrupt or was changed."
            : "the attached file is missing, and no erasure is recorded.");
  }
}
