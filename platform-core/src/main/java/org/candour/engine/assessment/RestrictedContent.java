package org.candour.engine.assessment;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewEvent;
import org.candour.domain.journal.ReviewStepKey;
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

  private final List<JournalEntry> source;

  private RestrictedContent(
      Map<Long, ReturnEvent.ReturnRestricted> byEntry, List<JournalEntry> source) {
    this.byEntry = byEntry;
    this.source = source;
  }

  /**
   * Reads the latest restriction of each return. It covers corrections, and every version of a
   * file.
   */
  public static RestrictedContent in(List<JournalEntry> journal) {
    Map<Long, ReturnEvent.ReturnRestricted> byEntry = new HashMap<>();
    for (ReturnEvent.ReturnRestricted restriction : latest(journal)) {
      versionsOf(filesOf(restriction, journal), journal)
          .forEach(file -> byEntry.put(file, restriction));
      for (JournalEntry entry : journal) {
        if (holdsAnswers(entry.event(), restriction, byEntry)) {
          byEntry.put(entry.sequence(), restriction);
        }
      }
    }
    return new RestrictedContent(byEntry, journal);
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

  /** The original of an uploaded return holds every answer, so restricting one restricts it too. */
  private static Set<Long> filesOf(
      ReturnEvent.ReturnRestricted restriction, List<JournalEntry> journal) {
    Set<Long> files = new HashSet<>(restriction.files());
    for (JournalEntry entry : journal) {
      if (!restriction.questions().isEmpty()
          && entry.event() instanceof ReturnEvent.ReturnUploaded upload
          && ReviewStepKey.from(upload).equals(ReviewStepKey.from(restriction))
          && upload.agency().equals(restriction.agency())) {
        files.add(upload.file());
      }
    }
    return files;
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

  /** Returns the entries that {@link #removeFrom} changes. */
  public Set<Long> redactedSequences() {
    Set<Long> all = new HashSet<>(byEntry.keySet());
    all.addAll(sectionsWithoutQuotations().keySet());
    return all;
  }

  /** Returns a question with its label marked if the answer in this entry is restricted. */
  public Field labelled(long sequence, Field field) {
    return covers(sequence, field.id()) ? field.withLabel(field.label() + LABEL) : field;
  }

  /**
   * Returns the journal without the restricted answers and files, or a report's quotations of them.
   */
  public Journal removeFrom(List<JournalEntry> journal) {
    if (byEntry.isEmpty()) {
      return Journal.of(journal);
    }
    Map<Long, JournalEvent> sections = sectionsWithoutQuotations();
    return Journal.of(
        journal.stream()
            .map(
                entry ->
                    sections.containsKey(entry.sequence()) && !entry.event().answers().isEmpty()
                        ? with(entry, sections.get(entry.sequence()))
                        : withoutRestricted(entry))
            .toList());
  }

  /** Returns the part that is hidden from a reader who may read these restrictions. */
  public RestrictedContent except(Predicate<ReturnEvent.ReturnRestricted> readable) {
    Map<Long, ReturnEvent.ReturnRestricted> hidden = new HashMap<>(byEntry);
    hidden.values().removeIf(readable);
    return new RestrictedContent(hidden, source);
  }

  /** Returns the part whose restriction was recorded after an instant. */
  public RestrictedContent since(Instant instant) {
    return except(
        restriction ->
            source.stream()
                .noneMatch(
                    entry ->
                        entry.event().equals(restriction)
                            && entry.metadata().recorded().isAfter(instant)));
  }

  /** Returns the restricted questions of the return that an entry sent, in order of id. */
  public List<String> questionsIn(long sequence) {
    return Stream.ofNullable(byEntry.get(sequence))
        .flatMap(restriction -> restriction.questions().stream())
        .sorted()
        .toList();
  }

  /** Returns a search for the restricted answers, as first given and as corrected. */
  public RestrictedWords words() {
    List<Value> restricted = new ArrayList<>();
    List<Value> open = new ArrayList<>();
    for (JournalEntry entry : byEntry.isEmpty() ? List.<JournalEntry>of() : source) {
      boolean givesAccount =
          entry.event() instanceof ReviewEvent.ReviewOpened
              || (entry.event() instanceof ProgressEvent.StepDone done
                  && done.agency().isPresent());
      entry
          .event()
          .answers()
          .forEach(
              (question, answer) -> {
                if (covers(entry.sequence(), question) && entry.event().attachedFile().isEmpty()) {
                  restricted.add(answer);
                } else if (givesAccount) {
                  open.add(answer);
                }
              });
    }
    return new RestrictedWords(restricted, open);
  }

  /**
   * Returns each saved section of a report that quotes a restricted answer, without those words.
   */
  private Map<Long, JournalEvent> sectionsWithoutQuotations() {
    List<JournalEntry> saved =
        source.stream()
            .filter(entry -> entry.event() instanceof ReportEvent.ReportSectionSaved)
            .toList();
    if (byEntry.isEmpty() || saved.isEmpty()) {
      return Map.of();
    }
    RestrictedWords words = words();
    Map<Long, JournalEvent> sections = new HashMap<>();
    for (JournalEntry entry : saved) {
      Map<String, Value> answers = new HashMap<>(entry.event().answers());
      answers.replaceAll(
          (key, answer) ->
              answer.open() instanceof Value.Text text && words.areIn(text.text())
                  ? new Value.Text(words.withholdFrom(text.text()))
                  : answer);
      if (!answers.equals(entry.event().answers())) {
        sections.put(entry.sequence(), entry.event().withAnswers(answers));
      }
    }
    return sections;
  }

  /** Returns the journal with {@link RestrictedWords#MARKER} in place of each restricted answer. */
  public Journal markIn(List<JournalEntry> journal) {
    return byEntry.isEmpty()
        ? Journal.of(journal)
        : Journal.of(journal.stream().map(this::marked).toList());
  }

  private JournalEntry marked(JournalEntry entry) {
    if (!byEntry.containsKey(entry.sequence()) || entry.event().attachedFile().isPresent()) {
      return entry;
    }
    Map<String, Value> answers = new HashMap<>(entry.event().answers());
    answers.replaceAll(
        (question, answer) ->
            covers(entry.sequence(), question) ? new Value.Text(RestrictedWords.MARKER) : answer);
    return with(entry, entry.event().withAnswers(answers));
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
    return with(entry, event);
  }

  private static JournalEntry with(JournalEntry entry, JournalEvent event) {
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
