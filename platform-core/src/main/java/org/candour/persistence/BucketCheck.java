package org.candour.persistence;

import java.io.IOException;
import java.security.MessageDigest;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.HashChain;
import org.candour.domain.rule.Plural;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.persistence.s3.S3ChunkStore;
import org.candour.persistence.sql.Sql;
import org.candour.persistence.sql.SqlAttachmentIntegrityCheck;
import org.candour.proof.ByteString;

/**
 * Reads from the S3 bucket the files that the database says are there, and compares each attachment
 * with the hash in its journal entry. It needs no key, because that hash is of the encrypted
 * chunks.
 */
public final class BucketCheck {
  private static final int MAX_LISTED = 20;

  /**
   * A file that the database says is in the bucket.
   *
   * @param hash what its entry records. A generated file, such as a pack, has no entry
   */
  public record BucketFile(
      PartnershipId partnership, String id, int chunks, Optional<String> hash) {
    /** Returns the path below which the bucket has its chunks. */
    public String path() {
      return partnership + "/" + id;
    }
  }

  /** Receives the chunks as they are read, so that a backup reads the bucket only once. */
  public interface Copy {
    /** Copies nothing. */
    Copy NONE = new Copy() {};

    default void add(BucketFile file, int number, ByteString chunk) throws IOException {}

    /** Ends a file. What was copied of one that is not whole must be discarded. */
    default void end(BucketFile file, boolean whole) throws IOException {}
  }

  private final List<String> missing = new ArrayList<>();
  private final List<String> changed = new ArrayList<>();
  private final List<String> deleted = new ArrayList<>();
  private int whole;
  private int unchecked;
  private String obstacle = "";

  private BucketCheck() {}

  /** Lists a partnership's files in the bucket, as the current transaction sees them. */
  public static List<BucketFile> list(Sql sql, PartnershipId partnership) {
    if (!SqlAttachmentIntegrityCheck.fileTablesExist(sql)) {
      return List.of();
    }
    return sql.query(
        "select f.id, f.pieces, e.content from attached_file f left join file_entry a"
            + " on a.partnership = f.partnership and a.file = f.id left join journal_entry e"
            + " on e.partnership = a.partnership and e.subject = a.subject and e.place = a.place"
            + " where f.partnership = ? and f.outside and f.sealed_key is not null order by f.id",
        row ->
            new BucketFile(
                partnership,
                row.getString(1),
                row.getInt(2),
                Optional.ofNullable(row.getBytes(3))
                    .map(SqlAttachmentIntegrityCheck::recordedHash)
                    .filter(hash -> !hash.isEmpty())),
        List.of(partnership));
  }

  /** Lists the files of all partnerships. */
  public static List<BucketFile> listAll(Sql sql) {
    return sql.strings("select partnership from partnership order by 1", List.of()).stream()
        .flatMap(partnership -> list(sql, new PartnershipId(partnership)).stream())
        .toList();
  }

  /**
   * Reads the files. It ends the connection's transaction, to see whether the running service has
   * deleted a file since it was listed.
   *
   * @throws IOException if the copy cannot be written
   */
  public static BucketCheck run(
      Sql sql, List<BucketFile> files, Optional<S3ChunkStore> bucket, Copy copy)
      throws IOException, SQLException {
    sql.connection().rollback();
    BucketCheck check = new BucketCheck();
    if (bucket.isEmpty()) {
      check.obstacle = "candour.files.store is not set";
    }
    for (BucketFile file : files) {
      if (bucket.isPresent() && check.obstacle.isEmpty()) {
        copy.end(file, check.read(sql, file, bucket.get(), copy));
      } else {
        check.unchecked++;
      }
    }
    return check;
  }

  private boolean read(Sql sql, BucketFile file, S3ChunkStore bucket, Copy copy)
      throws IOException, SQLException {
    MessageDigest sha256 = HashChain.sha256();
    for (int number = 0; number < file.chunks(); number++) {
      Optional<ByteString> chunk;
      try {
        chunk = bucket.find(file.partnership(), file.id(), number);
      } catch (IOException e) {
        obstacle = String.valueOf(e.getMessage());
        unchecked++;
        return false;
      }
      if (chunk.isEmpty()) {
        (isStillWanted(sql, file) ? missing : deleted).add(file.path());
        return false;
      }
      sha256.update(chunk.get().array());
      copy.add(file, number, chunk.get());
    }
    String hash = HexFormat.of().formatHex(sha256.digest());
    if (!file.hash().orElse(hash).equals(hash)) {
      changed.add(file.path());
      return false;
    }
    whole++;
    return true;
  }

  private static boolean isStillWanted(Sql sql, BucketFile file) throws SQLException {
    List<Integer> rows =
        sql.query(
            "select 1 from attached_file where partnership = ? and id = ? and sealed_key is not null",
            row -> 1,
            List.of(file.partnership().value(), file.id()));
    sql.connection().rollback();
    return !rows.isEmpty();
  }

  /** Returns how many files were read whole and, if they have a recorded hash, match it. */
  public int whole() {
    return whole;
  }

  /** Returns the paths of the files that the service deleted during the check. */
  public List<String> deleted() {
    return List.copyOf(deleted);
  }

  /** Returns whether a file is missing or changed. */
  public boolean foundDamage() {
    return !missing.isEmpty() || !changed.isEmpty();
  }

  /** Describes the files that are missing, changed or unchecked. Empty if there are none. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>();
    if (!missing.isEmpty()) {
      problems.add(
          Plural.count(missing.size(), "file is", "files are")
              + " missing from the bucket, or may not be read: "
              + listed(missing));
    }
    if (!changed.isEmpty()) {
      problems.add(
          Plural.count(changed.size(), "file in the bucket is", "files in the bucket are")
              + " corrupt or changed: "
              + listed(changed));
    }
    if (unchecked > 0) {
      problems.add(
          Plural.count(unchecked, "file in the bucket was", "files in the bucket were")
              + " not read: "
              + obstacle
              + ".");
    }
    return problems;
  }

  /** Ends a sentence with the first few paths. */
  public static String listed(List<String> paths) {
    return String.join(", ", paths.subList(0, Math.min(paths.size(), MAX_LISTED)))
        + (paths.size() > MAX_LISTED ? " and " + (paths.size() - MAX_LISTED) + " more." : ".");
  }
}
