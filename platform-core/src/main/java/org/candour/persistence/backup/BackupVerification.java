package org.candour.persistence.backup;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;
import org.candour.proof.Verify;

/** Checks a stored backup without a database: everything that a restore checks before it writes. */
public final class BackupVerification {
  private BackupVerification() {}

  /**
   * Checks the backup and prints the result.
   *
   * @return 0 if it is complete, 1 if it is damaged or lacks something, 2 if it was not checked
   */
  public static int run(Path folder, ServiceStorage storage) {
    PrintStream to = System.out;
    try {
      List<String> lacks = new ArrayList<>();
      List<String> found = check(BackupFolder.open(folder, storage), storage, lacks);
      to.println(
          "The backup in " + folder + (lacks.isEmpty() ? " is complete." : " is INCOMPLETE."));
      lacks.forEach(line -> to.println("  " + line));
      found.forEach(line -> to.println("  " + line));
      return lacks.isEmpty() ? Verify.HOLDS : Verify.FAULT;
    } catch (DamagedBackupException e) {
      to.println(e.getMessage());
      return Verify.FAULT;
    } catch (ImportException | IOException e) {
      to.println("The backup was not verified. " + PrivateFiles.describe(e));
      return Verify.UNCHECKED;
    }
  }

  private static List<String> check(BackupFolder backup, ServiceStorage storage, List<String> lacks)
      throws IOException, ImportException {
    JsonNode about = backup.metadata();
    List<String> found = new ArrayList<>();
    boolean signed = backup.verifySignature(storage.keyFiles().trusted(Optional.empty()));
    found.add(
        "It was made on %s. Its files match its manifest, and its %s were read."
            .formatted(
                LondonTime.format(Instant.parse(about.path("made").asText())),
                Plural.groupedCount(backup.readAll(), "row")));
    found.add(backup.describeEncryption());
    if (signed) {
      found.add("Its signature is valid.");
    } else if (ArchiveSignature.isSigned(about)) {
      found.add("Its signature was NOT checked: its key is not at " + storage.headsKey() + ".");
    } else {
      lacks.add("It is not signed.");
    }
    if (backup.lacksHeads(about)) {
      lacks.add("It lacks the tree heads directory.");
    }
    if (about.path("holds").asBoolean()) {
      found.add("Its audit trail was checked when it was made. Only a restore checks it again.");
    } else {
      lacks.add("Its audit trail was NOT intact when it was made.");
    }
    BackupBucketFiles files = BackupBucketFiles.of(backup);
    List<String> missing = files.missingFrom(storage.bucket());
    if (!files.copied().isEmpty()) {
      found.add("It holds " + Plural.count(files.copied().size(), "file") + " from the bucket.");
    }
    if (!missing.isEmpty()) {
      lacks.add(DatabaseRestore.describeMissing(missing, storage));
    } else if (!files.leftOut().isEmpty()) {
      found.add(
          "It does not hold %s that only the bucket has. Each is still there, but was not read."
              .formatted(Plural.count(files.leftOut().size(), "file")));
    }
    return found;
  }
}
