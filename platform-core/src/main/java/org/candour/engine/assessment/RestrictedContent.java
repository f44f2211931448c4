package org.candour.engine.assessment;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.Verdict;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * The answers and files that agencies have marked as restricted in their returns. The business
 * unit, the scrutineer and those who decide on the return may read them. No one may quote or export
 * them.
 */
public final class RestrictedContent {
  /** What follows a question's label wherever its restricted answer is read. */
  public static final String LABEL = " (restricted: do not quote or share)";

  /** The restriction that applies to each entry, by sequence number. */
  private final Map<Long, ReturnEvent.ReturnRestricted> byEntry;

  private RestrictedContent(Map<Long, ReturnEvent.ReturnRestricted> byEntry) {
    this.byEntry = byEntry;
  }

  /**
   * Reads the latest restriction of each return. It covers corrections, and every version of a
   * file.
   */
  public static RestrictedContent in(List<JournalEntry> journal) {
    Map<Long, ReturnEvent.ReturnRestricted> byEntry = new HashMap<>();
    for (ReturnEvent.ReturnRestricted restriction : latest(journal)) {
      versionsOf(restriction.files(), journal).forEach(file -> byEntry.put(file, restriction));
      for (JournalEntry entry : journal) {
        if (holdsAnswers(entry.event(), restriction, byEntry)) {
          byEntry.put(entry.sequence(), restriction);
        }
      }
    }
    return new RestrictedContent(byEntry);
  }

  /** Returns the restriction in force on one return, which may come before the return is sent. */
  public static Optional<ReturnEvent.ReturnRestricted> on(AgencyReturn of, Journal journal) {
    return of.entries(journal)
        .map(KnownEntry::event)
        .filter(ReturnEvent.ReturnRestricted.class::isInstance)
        .map(ReturnEvent.ReturnRestricted.class::cast)
        .reduce((earlier, later) -> later);
  }

  private static Collection<ReturnEvent.ReturnRestricted> latest(List<JournalEntry> journal) {
    if (journal.stream()
        .noneMatch(entry -> entry.event() instanceof ReturnEvent.ReturnRestricted)) {
      return List.of();
    }
    Map<List<String>, ReturnEvent.ReturnRestricted> byReturn = new HashMap<>();
    Journal.of(journal)
        .active(ReturnEvent.ReturnRestricted.class)
        .forEach(
            event -> byReturn.put(List.of(event.review(), event.step(), event.agency()), event));
    return byReturn.values();
  }

  private static Set<Long> versionsOf(Set<Long> files, List<JournalEntry> journal) {
    Map<Long, Long> firstVersion = new HashMap<>();
    for (JournalEntry entry : journal) {
      entry
          .event()
          .attachedFile()
          .ifPresent(
              file ->
                  firstVersion.put(
                      entry.sequence(),
                      file.replaces().map(firstVersion::get).orElse(entry.sequence())));
    }
    Set<Long> firsts =
        files.stream()
            .map(file -> firstVersion.getOrDefault(file, file))
            .collect(Collectors.toSet());
    return firstVersion.entrySet().stream()
        .filter(version -> firsts.contains(version.getValue()))
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  private static boolean holdsAnswers(
      JournalEvent event,
      ReturnEvent.ReturnRestricted restriction,
      Map<Long, ReturnEvent.ReturnRestricted> known) {
    if (event instanceof CorrectionEvent.Corrected corrected) {
      return restriction.equals(known.get(corrected.place()))
          && restriction.questions().contains(corrected.field());
    }
    return !restriction.questions().isEmpty()
        && event instanceof ProgressEvent.StepDone done
        && done.review().equals(restriction.review())
        && done.step().equals(restriction.step())
        && done.agency().equals(Optional.of(restriction.agency()));
  }

  /** Whether the answer to a question in this entry is restricted. */
  public boolean covers(long sequence, String question) {
    ReturnEvent.ReturnRestricted restriction = byEntry.get(sequence);
    return restriction != null && restriction.questions().contains(question);
  }

  /** Returns the entries that attach a restricted file or hold a restricted answer. */
  public Set<Long> sequences() {
    return Set.copyOf(byEntry.keySet());
  }

  /** Returns a question with its label marked if the answer in this entry is restricted. */
  public Field labelled(long sequence, Field field) {
    return covers(sequence, field.id()) ? field.withLabel(field.label() + LABEL) : field;
  }

  /** Returns the journal without the restricted answers and files. */
  public Journal removeFrom(List<JournalEntry> journal) {
    return byEntry.isEmpty()
        ? Journal.of(journal)
        : Journal.of(journal.stream().map(this::withoutRestricted).toList());
  }

  /** Returns the part that is hidden from a reader who may read these restrictions. */
  public RestrictedContent except(Predicate<ReturnEvent.ReturnRestricted> readable) {
    Map<Long, ReturnEvent.ReturnRestricted> hidden = new HashMap<>(byEntry);
    hidden.values().removeIf(readable);
    return new RestrictedContent(hidden);
  }

  private JournalEntry withoutRestricted(JournalEntry entry) {
    ReturnEvent.ReturnRestricted restriction = byEntry.get(entry.sequence());
    if (restriction == null) {
      return entry;
    }
    JournalEvent event;
    if (entry.event() instanceof FileEvent.FileAttached file) {
      event = file.withheld();
    } else {
      Map<String, Value> answers = new HashMap<>(entry.event().answers());
      // The reason for a correction may repeat the answer.
      answers
          .keySet()
          .removeIf(
              id ->
                  entry.event() instanceof CorrectionEvent.Corrected
                      || restriction.questions().contains(id));
      event = entry.event().withAnswers(answers);
    }
    // Any other flag may quote an answer.
    List<EntryFlag> flags =
        entry.verdict().marks().stream()
            .filter(flag -> flag.kind() == EntryFlag.Kind.LATE)
            .toList();
    return new JournalEntry(
        entry.subject(),
        entry.sequence(),
        entry.metadata(),
        event,
        new Verdict(entry.effective(), flags, entry.verdict().criteria()));
  }
}
