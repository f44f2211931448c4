package org.candour.application.common.request;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.AnswerMeanings;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.journal.JournalReader;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.projection.DerivedCase;
import org.candour.application.common.request.PartnershipData.StoredJournal;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.ListingRepository;
import org.candour.application.common.store.ListingRepository.CaseAndListing;
import org.candour.application.common.store.Store;
import org.candour.application.common.store.StoredEntry;
import org.candour.application.common.store.StoredValue;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.framework.Framework;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.tenancy.PartnershipId;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;
import org.candour.proof.ByteString;
import org.jspecify.annotations.Nullable;

/** Loads a partnership's cases for one transaction, and keeps the node's caches up to date. */
public final class CaseLoader {
  private final PartnershipId partnership;
  private final Store.Tx tx;
  private final PartnershipData data;
  private final Map<String, LoadedCase> cases = new HashMap<>();

  private final Map<String, AssessedCase> files = new HashMap<>();
  private final Map<String, CaseFile> peeked = new HashMap<>();
  private final Map<String, CaseAndListing> listings = new HashMap<>();
  private final Set<String> written = new HashSet<>();
  private final CaseJournalCache cache;
  private final AssessmentCache assessments;
  private final IdentifierCache identifiers;
  private @Nullable AnswerMeanings answerMeanings;

  CaseLoader(
      PartnershipId partnership, Store.Tx tx, PartnershipData data, ReferenceDataCache node) {
    this.partnership = partnership;
    this.tx = tx;
    this.data = data;
    this.cache = node.caseJournals();
    this.assessments = node.assessments();
    this.identifiers = node.identifiers();
  }

  /** Loads a case, caching it until it is written to. */
  public LoadedCase load(String caseId, Instant now) {
    return cases.computeIfAbsent(caseId, id -> new LoadedCase(read(id), now));
  }

  /** Loads a case from its row, which is faster if the journal is in the shared cache. */
  public LoadedCase load(CaseRow row, Instant now) {
    return cases.computeIfAbsent(row.id(), id -> new LoadedCase(read(row), now));
  }

  /** Loads a case without assessing it. */
  public CaseFile file(CaseRow row) {
    LoadedCase loaded = cases.get(row.id());
    return loaded == null ? read(row).caseFile() : loaded.caseFile();
  }

  /** The same, for a caller that has not read the case's row. */
  public CaseFile file(String caseId) {
    LoadedCase loaded = cases.get(caseId);
    return loaded == null ? read(caseId).caseFile() : loaded.caseFile();
  }

  /**
   * The same, for a case that is only compared with another. It is not added to the node's caches,
   * where it would push out one that someone is working on.
   */
  public CaseFile peek(CaseRow row) {
    String id = row.id();
    if (cases.containsKey(id) || files.containsKey(id) || written.contains(id)) {
      return file(row);
    }
    return peeked.computeIfAbsent(
        id,
        unused -> {
          List<JournalEntry> sealed = cache.peek(partnership, row, tx.journals());
          List<StoredValue> values = tx.journals().values(partnership, id);
          return data.asCaseFile(id, JournalReader.withPersonalValues(sealed, values));
        });
  }

  private AssessedCase read(String caseId) {
    return read(caseId, () -> cache.load(partnership, caseId, tx.journals()));
  }

  private AssessedCase read(CaseRow row) {
    return read(
        row.id(),
        () ->
            written.contains(row.id())
                ? cache.load(partnership, row.id(), tx.journals())
                : cache.load(partnership, row, tx.journals()));
  }

  private AssessedCase read(String caseId, Supplier<StoredJournal> sealed) {
    return files.computeIfAbsent(
        caseId, id -> shared(id, sealed.get(), tx.journals().values(partnership, id)));
  }

  private AssessedCase shared(String id, StoredJournal sealed, List<StoredValue> values) {
    return assessments.get(
        new JournalKey(partnership, id),
        inputs(sealed.head(), values),
        () -> JournalReader.withPersonalValues(sealed.entries(), values));
  }

  /** Returns what was already derived from exactly this journal in this transaction, if any. */
  public Optional<DerivedCase> alreadyDerived(String caseId, StoredJournal journal) {
    return Optional.ofNullable(cases.get(caseId))
        .filter(loaded -> loaded.journal().head().equals(journal.head()))
        .map(LoadedCase::derived);
  }

  /**
   * Adds newly appended entries to the caches, in the form in which the next request will read
   * them.
   *
   * @return the case with those entries; empty if this transaction had not loaded it
   */
  public Optional<LoadedCase> appended(String caseId, JournalWriter.Appended stored, Instant now) {
    JournalKey key = new JournalKey(partnership, caseId);
    LoadedCase before = cases.get(caseId);
    markChanged(caseId);
    List<JournalEntry> sealed =
        JournalReader.withCommitments(JournalSubject.ofCase(caseId), stored.entries());
    cache.appended(key, stored.previous(), sealed, stored.head());
    if (before == null || !before.journal().head().equals(stored.previous())) {
      return Optional.empty();
    }
    List<StoredValue> values = new ArrayList<>(before.values());
    values.addAll(stored.values());
    words().grown(caseId, JournalWriter.tag(stored.head()), before.values(), values);
    // a new entry may repeat the commitment to an earlier value
    StoredJournal journal =
        before.journal().plus(JournalReader.withPersonalValues(sealed, values), stored.head());
    LoadedCase after =
        new LoadedCase(assessments.get(key, inputs(stored.head(), values), journal::entries), now);
    cases.put(caseId, after);
    return Optional.of(after);
  }

  /** Adds a new case to the caches, so that the checks that follow need not read it back. */
  public void opened(String caseId, JournalWriter.Appended stored) {
    StoredJournal sealed =
        new StoredJournal(
            Journal.of(
                JournalReader.withCommitments(JournalSubject.ofCase(caseId), stored.entries())),
            stored.head());
    cache.opened(new JournalKey(partnership, caseId), sealed);
    files.put(caseId, shared(caseId, sealed, stored.values()));
  }

  /** Evicts all the partnership's cases, which also refer to its people and organisations. */
  void erased(String subject) {
    markChanged(subject);
    assessments.evict(partnership);
    identifiers.evict(partnership);
  }

  /** Marks a case as written to, which evicts it from this transaction's cache. */
  public void markChanged(String caseId) {
    written.add(caseId);
    cases.remove(caseId);
    files.remove(caseId);
    listings.remove(caseId);
  }

  /** Returns the stored listings of those of these cases that exist, reading each only once. */
  List<CaseAndListing> listings(Collection<String> caseIds) {
    Set<String> unread = new TreeSet<>(caseIds);
    unread.removeAll(listings.keySet());
    tx.repository(ListingRepository.class)
        .of(partnership, unread)
        .forEach(found -> listings.put(found.inCase().id(), found));
    return caseIds.stream().distinct().flatMap(id -> Stream.ofNullable(listings.get(id))).toList();
  }

  /**
   * The cases of these rows, loaded in batches as the list is iterated. Iterate once, inside this
   * transaction, and keep only what is derived from each case.
   */
  public List<StoredCase> inBatches(List<CaseRow> rows) {
    return new BatchedCases<>(
        rows, ids -> tx.journals().valueSizes(partnership, ids), this::loadBatch);
  }

  /** Returns the search of cases by their words. */
  public CaseWords words() {
    return new CaseWords(partnership, tx, identifiers, written);
  }

  /** Returns the identifiers of one case or matter, without checking access. */
  public CaseIdentifiers identifiersOf(CaseRow row) {
    return keptIdentifiers(row).orElseGet(() -> keepIdentifiers(row, file(row)));
  }

  /** The row of a case that this transaction has written may have an earlier tag. */
  private Optional<CaseIdentifiers> keptIdentifiers(CaseRow row) {
    return written.contains(row.id())
        ? Optional.empty()
        : identifiers.get(partnership, row.id(), row.tag(), policies());
  }

  private CaseIdentifiers keepIdentifiers(CaseRow row, CaseFile caseFile) {
    CaseIdentifiers found = identifiersIn(row, caseFile.journal());
    if (!written.contains(row.id())) {
      identifiers.put(partnership, row.id(), row.tag(), policies(), found);
    }
    return found;
  }

  /** Returns the identifiers of every case and matter, without checking access. */
  public Map<CaseRow, CaseIdentifiers> allIdentifiers() {
    return identifiersOf(tx.repository(DisclosureRepository.class).everyRecord(partnership));
  }

  /** The same for some cases, which it leaves out of the caches of cases in use. */
  public Map<CaseRow, CaseIdentifiers> identifiersOf(List<CaseRow> rows) {
    Map<String, CaseIdentifiers> found = new HashMap<>();
    List<CaseRow> missing = new ArrayList<>();
    for (CaseRow row : rows) {
      keptIdentifiers(row)
          .ifPresentOrElse(known -> found.put(row.id(), known), () -> missing.add(row));
    }
    List<StoredCase> loaded = inBatches(missing);
    for (int i = 0; i < missing.size(); i++) {
      CaseRow row = missing.get(i);
      found.put(row.id(), keepIdentifiers(row, loaded.get(i).caseFile()));
    }
    Map<CaseRow, CaseIdentifiers> inOrder = new LinkedHashMap<>();
    rows.forEach(row -> inOrder.put(row, found.get(row.id())));
    return inOrder;
  }

  /** Returns the houses and postcodes that any case marks as unsafe, without checking access. */
  public RestrictedWords unsafeAddresses() {
    return RestrictedWords.union(
            allIdentifiers().values().stream().map(found -> found.restricted().onlyAddresses()))
        .distinctive();
  }

  /**
   * Returns the identifiers of every waiting or declined referral, by reference, without checking
   * access.
   *
   * @param entries reads a referral that is not in the cache
   */
  public Map<String, CaseIdentifiers> referralIdentifiers(
      Function<String, List<JournalEntry>> entries) {
    Map<String, CaseIdentifiers> all = new TreeMap<>();
    tx.repository(DisclosureRepository.class)
        .referralTags(partnership)
        .forEach(
            (reference, tag) -> {
              Optional<CaseIdentifiers> cached =
                  identifiers.get(partnership, reference, tag, policies());
              CaseIdentifiers found =
                  cached.orElseGet(() -> identifiersIn(reference, entries.apply(reference)));
              if (cached.isEmpty()) {
                identifiers.put(partnership, reference, tag, policies(), found);
              }
              all.put(reference, found);
            });
    return all;
  }

  private List<Integer> policies() {
    return data.history().versions().stream().map(Framework::version).toList();
  }

  /** Returns the identifiers in these entries of a case or matter. */
  public CaseIdentifiers identifiersIn(CaseRow row, List<JournalEntry> entries) {
    CaseIdentifiers details =
        isMatter(row.kind())
            ? CaseIdentifiers.ofMatter(entries)
            : identifiersIn(row.reference(), entries);
    return details.restricting(RestrictedContent.in(entries).words());
  }

  /** Returns the identifiers in these entries of a case or referral, without restricted words. */
  public CaseIdentifiers identifiersIn(String reference, List<JournalEntry> entries) {
    List<Framework> versions = data.history().versions();
    return CaseIdentifiers.of(
        reference, entries, versions.get(versions.size() - 1).agencies(), answerMeanings());
  }

  /** Returns what the answers to the partnership's questions are. */
  public AnswerMeanings answerMeanings() {
    if (answerMeanings == null) {
      answerMeanings = new AnswerMeanings(data.history().versions());
    }
    return answerMeanings;
  }

  /** Whether any version of the policy has this type as a matter. */
  public boolean isMatter(String type) {
    return data.history().versions().stream()
        .anyMatch(version -> version.pathway(type).filter(ReviewType::isMatter).isPresent());
  }

  private List<StoredCase> loadBatch(List<CaseRow> rows) {
    Map<String, List<StoredEntry>> entries =
        tx.journals().ofAll(partnership, rows.stream().map(CaseRow::id).toList()).stream()
            .collect(Collectors.groupingBy(StoredEntry::subject));
    Map<String, List<StoredValue>> values = valuesOf(rows);
    List<StoredCase> batch = new ArrayList<>();
    for (CaseRow row : rows) {
      List<JournalEntry> journal =
          JournalReader.read(
              JournalSubject.ofCase(row.id()),
              entries.getOrDefault(row.id(), List.of()),
              values.getOrDefault(row.id(), List.of()));
      batch.add(new StoredCase(row.reference(), data.asCaseFile(row.id(), journal)));
    }
    return batch;
  }

  private Map<String, List<StoredValue>> valuesOf(List<CaseRow> rows) {
    return tx.journals().valuesOfAll(partnership, rows.stream().map(CaseRow::id).toList()).stream()
        .collect(Collectors.groupingBy(StoredValue::subject));
  }

  private CaseInputs inputs(ByteString head, List<StoredValue> values) {
    return new CaseInputs(head, values, data.history(), data.calendar(), data.appointments());
  }
}
