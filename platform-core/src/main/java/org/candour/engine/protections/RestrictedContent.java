package org.candour.engine.protections;

import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.EntryFlag;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.ProgressEvent;
import org.candour.domain.journal.ProtectionEvent.AnswerKey;
import org.candour.domain.journal.ProtectionEvent.CopiedFile;
import org.candour.domain.journal.ProtectionEvent.ProtectionsRecorded;
import org.candour.domain.journal.ProtectionEvent.QuotedWords;
import org.candour.domain.journal.ProtectionKey;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.journal.Verdict;
import org.candour.engine.assessment.AgencyQuestion;
import org.candour.engine.assessment.AgencyReturn;
import org.candour.engine.family.FamilyFields;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * What a case protects: the answers and files that agencies have marked as restricted in their
 * returns, its unsafe addresses, and every repeat of either. No one may quote or export them.
 * {@code CaseVisibilityFilter} says who may read them.
 */
public final class RestrictedContent {
  /** What follows a question's label wherever its restricted answer is read. */
  public static final String LABEL = " (restricted: do not quote or share)";

  /**
   * The source of what a sent report or related case quotes from another record, which protects it.
   */
  public static final AnswerKey ELSEWHERE = new AnswerKey(0, "");

  private static final ReturnEvent.ReturnRestricted BY_ANOTHER_RECORD =
      new ReturnEvent.ReturnRestricted("", "", "", Set.of(ELSEWHERE.field()), Set.of());

  /** The restriction that applies to each entry, by sequence number. */
  private final Map<Long, ReturnEvent.ReturnRestricted> byEntry;

  private final Journal source;

  /** The entries in which an unsafe address is hidden. Empty if it is hidden in none. */
  private final Optional<LongPredicate> hidesAddressesIn;

  private RestrictedContent(
      Map<Long, ReturnEvent.ReturnRestricted> byEntry,
      List<JournalEntry> source,
      Optional<LongPredicate> hidesAddressesIn) {
    this.byEntry = byEntry;
    this.source = Journal.of(source);
    this.hidesAddressesIn = hidesAddressesIn;
  }

  /** Returns a journal as anyone outside its case may be shown it. */
  public static Journal shareable(List<JournalEntry> journal) {
    return in(journal).removeFrom(journal);
  }

  /**
   * Reads the latest restriction of each return. It covers corrections, and every version of a
   * file.
   */
  public static RestrictedContent in(List<JournalEntry> entries) {
    return Journal.of(entries).whole().derive(RestrictedContent.class, RestrictedContent::read);
  }

  private static RestrictedContent read(Journal journal) {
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
    RestrictedContent originals =
        new RestrictedContent(Map.copyOf(byEntry), journal, Optional.empty());
    for (CopiedFile copy : originals.copiedFiles()) {
      ReturnEvent.ReturnRestricted restriction = byEntry.get(copy.source());
      if (restriction != null && !originals.isOfAnotherAgency(copy.place(), restriction)) {
        byEntry.putIfAbsent(copy.place(), restriction);
      }
    }
    for (ProtectionsRecorded recorded :
        protectedElsewhere(originals.source)
            .map(KnownEntry::event)
            .map(ProtectionsRecorded.class::cast)
            .toList()) {
      byEntry.put(ELSEWHERE.place(), BY_ANOTHER_RECORD);
      recorded.files().forEach(printed -> byEntry.put(printed.place(), BY_ANOTHER_RECORD));
    }
    for (long copy : RestrictedFile.copiedTo(journal)) {
      byEntry.putIfAbsent(copy, RestrictedFile.restrictionOfCopy(copy, journal));
    }
    return new RestrictedContent(byEntry, originals.source, Optional.of(sequence -> true));
  }

  /** Returns the entries that record what other records protect. */
  public static Stream<KnownEntry> protectedElsewhere(Journal report) {
    return report.stream().noneMatch(entry -> entry.event() instanceof ProtectionsRecorded)
        ? Stream.empty()
        : report
            .activeEntries(ProtectionsRecorded.class)
            .filter(
                known ->
                    ((ProtectionsRecorded) known.event())
                        .quotations().stream()
                            .anyMatch(quoted -> quoted.source().equals(ELSEWHERE)));
  }

  /** Returns where some answers of another record's entry repeat what this case protects. */
  public List<QuotedWords> quotedBy(JournalEntry entry, Predicate<String> fields) {
    return QuotationSearch.ofAnotherRecord(words())
        .in(
            AnswerText.in(entry).stream()
                .filter(text -> fields.test(text.answer().field()))
                .toList());
  }

  /** Returns the sentences that are restricted here and can be sought in a related case. */
  public RestrictedWords ownSentences() {
    return exceptAddresses().except(BY_ANOTHER_RECORD::equals).words().distinctive();
  }

  /**
   * Returns {@link #ownSentences} for each restricted answer, so that a copy can name its source.
   */
  public Map<ProtectionKey, RestrictedWords> ownSentencesByProtection() {
    Map<ProtectionKey, RestrictedWords> sentences = new LinkedHashMap<>();
    for (ReturnEvent.ReturnRestricted restriction : latest(source)) {
      for (String question : new TreeSet<>(restriction.questions())) {
        sentences.put(
            ProtectionKey.restrictedAnswer(restriction, question),
            quoted()
                .words(
                    answer ->
                        answer.field().equals(question)
                            && restriction.equals(byEntry.get(answer.place())))
                .distinctive());
      }
    }
    return sentences;
  }

  /** Returns the past and present addresses that a person has hidden here, by their protection. */
  public Map<ProtectionKey, RestrictedWords> ownAddressesByProtection() {
    Map<ProtectionKey, Set<AnswerKey>> answers =
        answersByProtection(WarnedAddresses.protectionsIn(source));
    Map<ProtectionKey, RestrictedWords> addresses = new LinkedHashMap<>();
    answers.keySet().stream()
        .filter(key -> key.type() == ProtectionKey.Type.ADDRESS)
        .filter(key -> new PersonMarks(source, key.id()).isOriginal(FamilyFields.HIDE_ADDRESS))
        .sorted(Comparator.comparing(ProtectionKey::id))
        .forEach(
            key ->
                addresses.put(key, quoted().words(answers.getOrDefault(key, Set.of())::contains)));
    return addresses;
  }

  /** Returns the answers that each protection covers, given the protections of each answer. */
  static Map<ProtectionKey, Set<AnswerKey>> answersByProtection(
      Map<AnswerKey, Set<ProtectionKey>> protections) {
    Map<ProtectionKey, Set<AnswerKey>> answers = new HashMap<>();
    protections.forEach(
        (answer, keys) ->
            keys.forEach(key -> answers.computeIfAbsent(key, any -> new HashSet<>()).add(answer)));
    return answers;
  }

  /**
   * Returns where this case repeats a related case's hidden address, or its restricted answer other
   * than in another agency's return.
   */
  public List<QuotedWords> repeatsOf(RestrictedWords words, ProtectionKey protection) {
    if (words.isEmpty()) {
      return List.of();
    }
    return protection.type() == ProtectionKey.Type.ADDRESS
        ? quoted().repeatsOfAddress(words)
        : quoted().repeatsOf(words, protection.restrictingAgency());
  }

  /** An agency keeps the use of a file that it sent itself. */
  private boolean isOfAnotherAgency(long sequence, ReturnEvent.ReturnRestricted restriction) {
    return source.find(sequence).map(KnownEntry::event).orElse(null)
            instanceof FileEvent.FileAttached file
        && file.agency().filter(agency -> !agency.equals(restriction.agency())).isPresent();
  }

  /** Returns the other copies of restricted files, whether or not they are recorded yet. */
  public List<CopiedFile> copiedFiles() {
    if (byEntry.isEmpty()) {
      return List.of();
    }
    Set<CopiedFile> copies = new LinkedHashSet<>();
    for (ReturnEvent.ReturnRestricted restriction : latest(source)) {
      for (long original : versionsOf(filesOf(restriction, source), source)) {
        Set<Long> same = new TreeSet<>(Set.of(original));
        source
            .active(ProtectionsRecorded.class)
            .flatMap(recorded -> recorded.files().stream())
            .filter(copy -> copy.source() == original)
            .forEach(copy -> same.add(copy.place()));
        Set<Value> hashes =
            source.stream()
                .filter(entry -> same.contains(entry.sequence()))
                .flatMap(RestrictedContent::hash)
                .collect(Collectors.toSet());
        source.stream()
            .filter(entry -> hash(entry).anyMatch(hashes::contains))
            .forEach(entry -> same.add(entry.sequence()));
        same.remove(original);
        same.forEach(place -> copies.add(new CopiedFile(place, original)));
      }
    }
    return List.copyOf(copies);
  }

  static Stream<Value> hash(JournalEntry entry) {
    return Stream.ofNullable(entry.event().answers().get(AttachedFile.HASH))
        .map(Value::open)
        .filter(hash -> hash instanceof Value.Text && entry.event().attachedFile().isPresent());
  }

  /** Returns the restriction in force on one return, which may come before the return is sent. */
  public static Optional<ReturnEvent.ReturnRestricted> on(AgencyReturn of, Journal journal) {
    return of.entries(journal)
        .map(KnownEntry::event)
        .filter(ReturnEvent.ReturnRestricted.class::isInstance)
        .map(ReturnEvent.ReturnRestricted.class::cast)
        .reduce((earlier, later) -> later);
  }

  /**
   * The same for the return that a question is about, whose step the policy may since have lost.
   */
  public static Optional<ReturnEvent.ReturnRestricted> on(
      AgencyQuestion question, Journal journal) {
    return latest(journal).stream()
        .filter(
            found ->
                question.isAbout(new ReviewStepKey(found.review(), found.step()), found.agency()))
        .findFirst();
  }

  /** Whether a new restriction leaves out anything that the one it replaces covers. */
  public static boolean isNarrowedBy(ReturnEvent.ReturnRestricted next, Journal journal) {
    return latest(journal).stream()
        .filter(
            earlier ->
                ReviewStepKey.from(earlier).equals(ReviewStepKey.from(next))
                    && earlier.agency().equals(next.agency()))
        .anyMatch(
            earlier ->
                !next.questions().containsAll(earlier.questions())
                    || !next.files().containsAll(earlier.files()));
  }

  static Collection<ReturnEvent.ReturnRestricted> latest(List<JournalEntry> journal) {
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
  static Set<Long> filesOf(ReturnEvent.ReturnRestricted restriction, List<JournalEntry> journal) {
    Set<Long> files = new HashSet<>(restriction.files());
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ReturnEvent.ReturnUploaded upload
          && !restriction.ownQuestions().isEmpty()
          && ReviewStepKey.from(upload).equals(ReviewStepKey.from(restriction))
          && upload.agency().equals(restriction.agency())) {
        files.add(upload.file());
      }
    }
    return files;
  }

  static Set<Long> versionsOf(Set<Long> files, List<JournalEntry> journal) {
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
      return restriction.equals(known.get(corrected.sequence()))
          && restriction.questions().contains(corrected.field());
    }
    if (event instanceof QuestionEvent.QuestionReplied reply) {
      return reply.agency().equals(restriction.agency())
          && restriction
              .questions()
              .contains(QuestionEvent.QuestionReplied.textKey(reply.question()));
    }
    return event instanceof ProgressEvent.StepDone done
        && !restriction.ownQuestions().isEmpty()
        && done.review().equals(restriction.review())
        && done.step().equals(restriction.step())
        && done.agency().equals(Optional.of(restriction.agency()));
  }

  /** Whether the answer to a question in this entry is restricted. */
  public boolean covers(long sequence, String question) {
    ReturnEvent.ReturnRestricted restriction = byEntry.get(sequence);
    return restriction != null && restriction.questions().contains(question);
  }

  private boolean covers(AnswerKey answer) {
    return covers(answer.place(), answer.field());
  }

  private Set<AnswerKey> addresses() {
    return hidesAddressesIn.isPresent() ? WarnedAddresses.answersIn(source) : Set.of();
  }

  /** Whether nothing is restricted and no address is hidden. */
  public boolean isEmpty() {
    return byEntry.isEmpty() && addresses().isEmpty();
  }

  /** Returns the entries that attach a restricted file or hold a restricted answer. */
  public Set<Long> sequences() {
    return Set.copyOf(byEntry.keySet());
  }

  /** Returns the entries that {@link #removeFrom} changes. */
  public Set<Long> redactedSequences() {
    Set<Long> all = new HashSet<>(byEntry.keySet());
    all.addAll(quoting());
    return all;
  }

  /** Returns a question with its label marked if the answer in this entry is restricted. */
  public Field labelled(long sequence, Field field) {
    return covers(sequence, field.id()) ? field.withLabel(field.label() + LABEL) : field;
  }

  /** Returns the journal without the restricted answers and files, or any copy of them. */
  public Journal removeFrom(List<JournalEntry> journal) {
    if (isEmpty()) {
      return Journal.of(journal);
    }
    return Journal.of(withoutQuotations(journal).stream().map(this::withoutRestricted).toList());
  }

  /** Returns the part that is hidden from a reader who may read these restrictions. */
  public RestrictedContent except(Predicate<ReturnEvent.ReturnRestricted> readable) {
    Map<Long, ReturnEvent.ReturnRestricted> hidden = new HashMap<>(byEntry);
    hidden.values().removeIf(readable);
    return new RestrictedContent(hidden, source, hidesAddressesIn);
  }

  /** Returns the part that is hidden from a reader who may know where the family lives. */
  public RestrictedContent exceptAddresses() {
    return new RestrictedContent(byEntry, source, Optional.empty());
  }

  /** Returns the part that is hidden from a reader who may read an address in these entries. */
  public RestrictedContent exceptAddressesIn(LongPredicate readable) {
    return new RestrictedContent(
        byEntry, source, hidesAddressesIn.map(hidden -> hidden.and(readable.negate())));
  }

  /** Returns what agencies have restricted after an instant. */
  public RestrictedContent since(Instant instant) {
    return exceptAddresses()
        .except(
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

  /** Returns the sentences and addresses: as first given, as corrected and as quoted. */
  public RestrictedWords words() {
    Set<AnswerKey> addresses = addresses();
    return isEmpty()
        ? RestrictedWords.NONE
        : quoted().words(answer -> covers(answer) || addresses.contains(answer));
  }

  /**
   * Returns the sentences that may no longer be known as restricted once some answers are erased.
   */
  public RestrictedWords lostWith(Predicate<AnswerKey> erased) {
    return isEmpty() ? RestrictedWords.NONE : quoted().lostWith(erased);
  }

  /** Returns the repeats of answers and addresses, whether or not they are recorded yet. */
  public List<QuotedWords> quotations() {
    Set<AnswerKey> addresses = addresses();
    return isEmpty()
        ? List.of()
        : quoted().all().stream()
            .filter(
                quoted ->
                    (covers(quoted.source()) && !isTypedByReader(quoted))
                        || (addresses.contains(quoted.source())
                            && hidesAddressesIn.orElseThrow().test(quoted.answer().place())))
            .toList();
  }

  /**
   * Withholding another case's address from those who typed it would tell them that it is hidden.
   */
  private boolean isTypedByReader(QuotedWords quoted) {
    return quoted.source().equals(ELSEWHERE)
        && hidesAddressesIn.filter(hidden -> !hidden.test(quoted.answer().place())).isPresent()
        && quoted().isCarriedAddress(quoted);
  }

  /** Returns the journal with {@link RestrictedWords#MARKER} in place of each quotation. */
  public Journal withoutQuotations(List<JournalEntry> journal) {
    Set<Long> quoting = quoting();
    return Journal.of(quoting.isEmpty() ? journal : quoted().withhold(quoting, journal));
  }

  private Set<Long> quoting() {
    return quotations().stream().map(quoted -> quoted.answer().place()).collect(Collectors.toSet());
  }

  RestrictedQuotations quoted() {
    return source.derive(
        RestrictedQuotations.class,
        journal -> {
          RestrictedContent all = in(journal);
          ProtectionHistory history = ProtectionHistory.of(journal);
          return new RestrictedQuotations(
              journal,
              all::covers,
              WarnedAddresses.answersIn(journal),
              new AllowedPhrases(history, history.allowsAny() ? all.protections() : Map.of()));
        });
  }

  /** Returns the protections of each restricted answer and hidden address. */
  Map<AnswerKey, Set<ProtectionKey>> protections() {
    Map<AnswerKey, Set<ProtectionKey>> keys = WarnedAddresses.protectionsIn(source);
    byEntry.forEach(
        (sequence, restriction) -> {
          if (!restriction.equals(BY_ANOTHER_RECORD)) {
            for (String question : restriction.questions()) {
              keys.put(
                  new AnswerKey(sequence, question),
                  Set.of(ProtectionKey.restrictedAnswer(restriction, question)));
            }
          }
        });
    return keys;
  }

  /** Returns the journal with {@link RestrictedWords#MARKER} in place of each restricted answer. */
  public Journal markIn(List<JournalEntry> journal) {
    return isEmpty()
        ? Journal.of(journal)
        : Journal.of(withoutQuotations(journal).stream().map(this::marked).toList());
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
