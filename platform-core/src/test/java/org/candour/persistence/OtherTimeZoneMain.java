package org.candour.persistence;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.candour.application.common.store.StoredEntry;
import org.candour.domain.tenancy.PartnershipId;

/**
 * Writes entries and reads them back as a service in another time zone would. It runs as a separate
 * process because the libraries involved cache the zone at startup.
 */
final class OtherTimeZoneMain {
  private OtherTimeZoneMain() {}

  /**
   * Runs the process and returns the lines it read back.
   *
   * @param instants the recording time of each entry, keyed by subject
   */
  static List<String> run(String zone, TestStore db, String day, Map<String, String> instants)
      throws Exception {
    List<String> command =
        new ArrayList<>(
            List.of(
                System.getProperty("java.home") + "/bin/java",
                "-XX:TieredStopAtLevel=1",
                "-Duser.timezone=" + zone,
                "-cp",
                System.getProperty("java.class.path"),
                OtherTimeZoneMain.class.getName(),
                db.server().database(),
                db.here().value(),
                day));
    instants.forEach((subject, instant) -> command.addAll(List.of(subject, instant)));
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
        .lines()
        .toList();
  }

  public static void main(String[] args) {
    PartnershipId partnership = new PartnershipId(args[1]);
    LocalDate day = LocalDate.parse(args[2]);
    try (CloseableStore store =
        TestStoreFactory.open(
            args[0], DatabaseServer.RUNTIME, DatabaseServer.RUNTIME_PASSWORD, 1)) {
      for (int i = 3; i < args.length; i += 2) {
        String subject = args[i];
        StoredEntry entry = JournalIdentityTest.at(subject, Instant.parse(args[i + 1]), day);
        store.inTransaction(
            tx -> {
              tx.journals().append(partnership, entry, List.of());
              return true;
            });
        StoredEntry read = store.inTransaction(tx -> tx.journals().of(partnership, subject)).get(0);
        System.out.println(read.recorded() + " " + read.happenedDay());
      }
    }
  }
}
