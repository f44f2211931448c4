package org.candour.proof;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Verifies that a partnership's case list and appointments agree with its audit trail. */
final class ProjectionVerifier {
  private static final Pattern NUMBERED = Pattern.compile(".*-(\\d{4})-(\\d{4,9})");

  private final AuditTrailSnapshot snapshot;
  private final List<IntegrityViolation> violations = new ArrayList<>();

  /** Whether the audit trail has a signed restore, without which no number may be skipped. */
  private final boolean restored;

  ProjectionVerifier(AuditTrailSnapshot snapshot, boolean restored) {
    this.restored = restored;
    this.snapshot = snapshot;
  }

  List<IntegrityViolation> run() {
    checkReferenceNumbers();
    checkAppointments();
    return violations;
  }

  /**
   * Checks the appointments projection, which determines permissions, against the tamper-evident
   * journal.
   */
  private void checkAppointments() {
    AuditTrailSnapshot.Appointed all = snapshot.appointed();
    all.journal().ifPresent(journal -> checkAppointments(new TreeMap<>(all.listed()), journal));
  }

  private void checkAppointments(Map<String, String> listed, Map<String, String> journal) {
    listed.forEach(
        (id, text) -> {
          String inJournal = journal.get(id);
          if (inJournal == null) {
            checkAppointments(text + " is listed, and no entry says so.");
          } else if (!inJournal.equals(text)) {
            checkAppointments(text + " is listed, and the journal says: " + inJournal + ".");
          }
        });
    new TreeMap<>(journal)
        .forEach(
            (id, text) -> {
              if (!listed.containsKey(id)) {
                checkAppointments(text + " is in the journal, and is not listed.");
              }
            });
  }

  private void checkAppointments(String message) {
    violations.add(
        new IntegrityViolation(
            IntegrityViolation.Kind.APPOINTED, "The list of appointments", 0, message));
  }

  /** Checks that the issued reference numbers match the existing cases. */
  private void checkReferenceNumbers() {
    Map<Integer, Set<Long>> given = new HashMap<>();
    for (String reference : snapshot.references()) {
      Matcher matcher = NUMBERED.matcher(reference);
      if (matcher.matches()) {
        given
            .computeIfAbsent(Integer.valueOf(matcher.group(1)), y -> new HashSet<>())
            .add(Long.valueOf(matcher.group(2)));
      }
    }
    snapshot
        .lastNumbers()
        .forEach(
            (year, last) -> {
              Set<Long> used = given.getOrDefault(year, Set.of());
              LongPredicate skipped = restored ? snapshot.skippedNumbers(year) : number -> false;
              for (long number = 1; number <= last; number++) {
                if (!used.contains(number) && !skipped.test(number)) {
                  miscounted(year, number, "was given to a case that is not there.");
                  break;
                }
              }
              used.stream()
                  .filter(number -> number > last)
                  .sorted()
                  .findFirst()
                  .ifPresent(
                      number ->
                          miscounted(
                              year, number, "is used in a reference, and was never allocated."));
            });
  }

  private void miscounted(int year, long number, String fault) {
    String message = "number " + number + " " + fault;
    violations.add(
        new IntegrityViolation(IntegrityViolation.Kind.COUNT, "The cases of " + year, 0, message));
  }
}
