package org.candour.application.common.disclosure;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.identifiers.CaseIdentifiers;
import org.candour.application.common.identifiers.Hit;
import org.candour.application.common.identifiers.IdentifierSearch;
import org.candour.application.common.identifiers.IndexedText;
import org.candour.application.common.request.CaseLoader;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.ActionPlanEvent;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.CorrectionEvent;
import org.candour.domain.journal.DecisionEvent;
import org.candour.domain.journal.DisclosureEvent;
import org.candour.domain.journal.FileEvent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.ProposalEvent;
import org.candour.domain.journal.ScrutinyAuditEvent;
import org.candour.domain.pathway.ReviewDocument;
import org.candour.engine.access.EventTraits;
import org.candour.engine.assessment.ReviewJournalIndex;
import org.candour.engine.assessment.ReviewStatus;
import org.candour.engine.audit.AuditFields;
import org.candour.engine.cases.CaseLinks;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.ReviewFinding;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.protections.RestrictedWords;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * Reads from the {@link EventTraits} which texts in a journal are shared, and what each is searched
 * for.
 */
public final class SharedTexts {
  private final RequestContext request;
  private final Optional<CaseRow> row;
  private final List<JournalEntry> journal;

  /** Found once, because every text in the journal is searched for them. */
  private final Map<CaseRow, CaseIdentifiers> ownIdentifiers = new HashMap<>();

  /**
   * Reads one journal.
   *
   * @param row its case or matter; empty for a body, and for a matter that is being opened
   */
  public SharedTexts(RequestContext request, Optional<CaseRow> row, List<JournalEntry> journal) {
    this.request = request;
    this.row = row;
    this.journal = journal;
  }

  RequestContext request() {
    return request;
  }

  Optional<CaseRow> row() {
    return row;
  }

  List<JournalEntry> journal() {
    return journal;
  }

  /** Whether people beyond a case's readers read an event's text or file. */
  public boolean includes(JournalEvent event) {
    return switch (EventTraits.of(event).reach()) {
      case NO_TEXT, CONFINED, RELEASED -> false;
      case SHARED, ANNOUNCED -> true;
      case SHARED_IN_MATTER -> !isCase();
      case AS_ATTACHED -> !isCase() || isOnAction(event);
      case AS_AMENDED -> amended(event).filter(this::includes).isPresent();
    };
  }

  boolean isCase() {
    return row.filter(found -> !request.data().cases().isMatter(found.kind())).isPresent();
  }

  private boolean isOnAction(JournalEvent event) {
    return event instanceof FileEvent.FileAttached file
        && events(ActionPlanEvent.ActionAgreed.class)
            .anyMatch(agreed -> file.step().equals(Optional.of(agreed.action())));
  }

  private Optional<JournalEvent> amended(JournalEvent event) {
    return ReviewJournalIndex.targetEntry(event).flatMap(this::entry).map(JournalEntry::event);
  }

  Optional<JournalEntry> entry(long sequence) {
    return journal.stream().filter(entry -> entry.sequence() == sequence).findFirst();
  }

  <E extends JournalEvent> Stream<E> events(Class<E> kind) {
    return journal.stream().map(JournalEntry::event).filter(kind::isInstance).map(kind::cast);
  }

  /**
   * Returns the file that an entry signs off, if a body then receives it without reading the case.
   */
  Optional<JournalEntry> reportSignedOffBy(JournalEntry entry) {
    for (Map.Entry<String, Value> answer : entry.event().answers().entrySet()) {
      if (answer.getValue().open() instanceof Value.Document named
          && entry.event() instanceof DecisionEvent
          && isReceived(answer.getKey())) {
        return entry(named.entry());
      }
    }
    return Optional.empty();
  }

  private boolean isReceived(String document) {
    return row.stream()
        .flatMap(found -> request.load(found).assessment().reviews().stream())
        .map(ReviewStatus::type)
        .flatMap(
            type ->
                type.steps().stream()
                    .flatMap(step -> ReviewDocument.receivedAt(type, step).stream()))
        .anyMatch(report -> report.id().equals(document));
  }

  private boolean isShared(JournalEntry entry) {
    return includes(entry.event())
        || (entry.event().attachedFile().isPresent()
            && journal.stream()
                .anyMatch(later -> reportSignedOffBy(later).equals(Optional.of(entry))));
  }

  /** Returns the texts that an entry shares. */
  List<SharedPassage> in(JournalEntry entry) {
    if (!isShared(entry)) {
      return List.of();
    }
    List<SharedPassage> passages = new ArrayList<>();
    new TreeMap<>(answers(entry.event()))
        .forEach(
            (field, value) -> {
              if (value.open() instanceof Value.Text text
                  && !text.text().isBlank()
                  && !isConfined(field)) {
                passages.add(
                    new SharedPassage(
                        sharedSince(entry), field, 0, text.text(), scope(entry, field)));
              } else if (value.open() instanceof Value.Rows table) {
                SearchScope scope = scope(entry, field);
                for (int index = 0; index < table.rows().size(); index++) {
                  Map<String, Value> cells = table.rows().get(index);
                  String text =
                      cells.values().stream()
                          .map(Value::displayText)
                          .collect(Collectors.joining("\n"));
                  passages.add(
                      new SharedPassage(
                          entry.sequence(),
                          AuditFields.questionOf(cells).orElse(field),
                          index,
                          text,
                          scope));
                }
              }
            });
    return passages;
  }

  /**
   * Filing a finding again while it stays shared does not widen its audience. What was confirmed of
   * its earlier words does not cover new ones.
   */
  private long sharedSince(JournalEntry entry) {
    long since = proposalAdoptedBy(entry).orElse(entry.sequence());

    if (entry.event() instanceof LearningEvent.FindingClassified latest) {
      for (JournalEntry earlier : journal) {
        if (earlier.sequence() < entry.sequence()
            && earlier.event() instanceof LearningEvent.FindingClassified filed
            && filed.finding().equals(latest.finding())) {
          since = filed.shared() ? Math.min(since, earlier.sequence()) : entry.sequence();
        }
      }
      since = Math.max(since, wording(latest.finding()).map(JournalEntry::sequence).orElse(0L));
    }
    return since;
  }

  /** Matches that were confirmed in a proposal need no second reason when it is adopted. */
  private Optional<Long> proposalAdoptedBy(JournalEntry entry) {
    return entry(entry.sequence() + 1)
        .map(JournalEntry::event)
        .filter(ProposalEvent.ProposalAdopted.class::isInstance)
        .flatMap(
            adopted ->
                journal.stream()
                    .filter(
                        earlier ->
                            earlier.sequence() < entry.sequence()
                                && isSameProposal(earlier.event(), adopted))
                    .map(JournalEntry::sequence)
                    .max(Long::compare));
  }

  private static boolean isSameProposal(JournalEvent first, JournalEvent second) {
    return first instanceof ProposalEvent one
        && second instanceof ProposalEvent other
        && one.proposal().equals(other.proposal());
  }

  /** Sharing a finding widens the audience of the text that an earlier entry recorded. */
  private Map<String, Value> answers(JournalEvent event) {
    if (!(event instanceof LearningEvent.FindingClassified filed)) {
      return event.answers();
    }
    return wording(filed.finding())
        .filter(entry -> filed.shared())
        .map(entry -> entry.event().answers())
        .orElse(Map.of());
  }

  /** Returns the entry that gave a finding its present words. */
  private Optional<JournalEntry> wording(String finding) {
    return journal.stream()
        .filter(entry -> findingWordedBy(entry).filter(finding::equals).isPresent())
        .reduce((earlier, later) -> later);
  }

  /** Returns the id of the finding that an entry records or rewords. */
  private Optional<String> findingWordedBy(JournalEntry entry) {
    boolean rewords =
        entry.event() instanceof CorrectionEvent.Corrected correction
            && correction.field().equals(LearningEvent.FINDING)
            && entry.effective()
            && !entry.isRedaction();
    return (rewords ? amended(entry.event()) : Optional.of(entry.event()))
        .filter(LearningEvent.FindingRecorded.class::isInstance)
        .map(event -> ((LearningEvent.FindingRecorded) event).finding());
  }

  /** The minutes of a case's item are read only by that case's readers. */
  private boolean isConfined(String field) {
    return field.equals(AttachedFile.HASH)
        || events(AgendaEvent.ItemListed.class)
            .anyMatch(item -> item.item().equals(field) && isForReaders(item));
  }

  /** A body that only receives a report does not read its case. */
  private boolean isForReaders(AgendaEvent.ItemListed item) {
    return request
        .load(item.caseId())
        .assessment()
        .review(item.review())
        .flatMap(
            review ->
                review
                    .type()
                    .step(item.step())
                    .flatMap(step -> ReviewDocument.receivedAt(review.type(), step)))
        .isEmpty();
  }

  SearchScope scope(JournalEntry entry, String field) {
    JournalEvent event = amended(entry.event()).orElse(entry.event());
    if (row.isPresent() && ownIdentifiers.isEmpty()) {
      ownIdentifiers.put(row.get(), request.data().cases().identifiersIn(row.get(), journal));
    }
    Map<CaseRow, CaseIdentifiers> own = new HashMap<>(ownIdentifiers);
    tiedCases(entry, field)
        .forEach(
            tied ->
                own.put(
                    tied,
                    request
                        .data()
                        .cases()
                        .identifiersIn(tied, request.load(tied).journal().entries())));
    // Learning and scrutiny are shared without their case, so even its reference or school is a
    // match.
    if (!(event instanceof LearningEvent) && !(event instanceof ScrutinyAuditEvent)) {
      own.replaceAll((tied, details) -> details.ofPeople(tied.reference()));
    }
    Set<String> onAgenda =
        events(AgendaEvent.ItemListed.class)
            .filter(
                item ->
                    event instanceof MeetingEvent.MeetingFileAttached file
                        && item.meeting().equals(file.meeting())
                        && isForReaders(item))
            .map(AgendaEvent.ItemListed::caseId)
            .collect(Collectors.toSet());
    if (RestrictedContent.in(journal).covers(entry.sequence(), field)) { // it does not quote itself
      own.replaceAll((tied, details) -> details.restricting(RestrictedWords.NONE));
    }
    return new SearchScope(
        own,
        linkedCases(),
        CaseIdentifiers.none(),
        isCase() ? SearchScope.Others.NONE : SearchScope.Others.PEOPLE,
        onAgenda);
  }

  /**
   * Returns what to search for in text from some cases that goes, under their references, to a
   * reader outside the partnership.
   */
  public static SearchScope scopeOutsidePartnership(RequestContext request, List<CaseRow> cases) {
    Map<CaseRow, CaseIdentifiers> own = new HashMap<>();
    Map<CaseRow, CaseIdentifiers> linked = new HashMap<>();
    for (CaseRow row : cases) {
      List<JournalEntry> journal = request.load(row).journal().entries();
      own.put(row, request.data().cases().identifiersIn(row, journal).ofPeople(row.reference()));
      linked.putAll(new SharedTexts(request, Optional.of(row), journal).linkedCases());
    }
    return new SearchScope(
        own, linked, CaseIdentifiers.none(), SearchScope.Others.PEOPLE, Set.of());
  }

  private Map<CaseRow, CaseIdentifiers> linkedCases() {
    CaseLoader cases = request.data().cases();
    return CaseLinks.in(journal).keySet().stream()
        .flatMap(reference -> request.data().caseOf(reference).stream())
        .collect(
            Collectors.toMap(
                linked -> linked,
                linked ->
                    cases
                        .identifiersIn(
                            linked, cases.load(linked, request.now()).journal().entries())
                        .ofPeople(linked.reference())));
  }

  /**
   * Returns the case that an agenda item is about, or those that the entry's author sampled for
   * this audit.
   */
  private Stream<CaseRow> tiedCases(JournalEntry entry, String field) {
    String item = entry.event() instanceof BusinessEvent.OfItem event ? event.item() : field;
    Stream<CaseRow> ofItem =
        events(BusinessEvent.ItemRaised.class)
            .filter(raised -> raised.item().equals(item) || raised.equals(entry.event()))
            .flatMap(raised -> raised.caseId().stream())
            .flatMap(id -> request.caseById(id).stream());
    Stream<CaseRow> sampled =
        journal.stream()
            .filter(
                earlier -> earlier.metadata().by().person().equals(entry.metadata().by().person()))
            .flatMap(
                earlier ->
                    earlier.event() instanceof ScrutinyAuditEvent.ScrutinySampleTaken sample
                        ? sample.drawn().stream()
                        : Stream.empty())
            .flatMap(reference -> request.data().caseOf(reference).stream());
    return Stream.concat(ofItem, sampled);
  }

  /**
   * Returns the entries whose text outsiders can read now. A finding is represented by the entry
   * that shares it.
   */
  List<JournalEntry> current() {
    Set<Long> sharing =
        new LearningJournal(journal)
            .findings().stream()
                .flatMap(finding -> filing(finding).stream())
                .map(JournalEntry::sequence)
                .collect(Collectors.toSet());
    Journal whole = Journal.of(journal);
    Set<Long> replaced =
        ItemWordings.replacedIn(whole).stream()
            .map(JournalEntry::sequence)
            .collect(Collectors.toSet());
    return whole
        .active()
        .map(KnownEntry::entry)
        .filter(entry -> !replaced.contains(entry.sequence()) && !isRewordedProposal(entry))
        .filter(this::isShared)
        .filter(
            entry ->
                !(entry.event() instanceof LearningEvent.FindingClassified
                        || findingWordedBy(entry).isPresent())
                    || sharing.contains(entry.sequence()))
        .toList();
  }

  private boolean isRewordedProposal(JournalEntry entry) {
    return entry.event() instanceof ProposalEvent
        && journal.stream()
            .anyMatch(
                later ->
                    later.sequence() > entry.sequence()
                        && isSameProposal(entry.event(), later.event()));
  }

  /** Returns the latest entry that files a finding or, if it is shared, that rewords it. */
  private Optional<JournalEntry> filing(ReviewFinding finding) {
    return journal.stream()
        .filter(
            entry ->
                entry.event() instanceof LearningEvent.FindingClassified filed
                    ? entry.effective() && filed.finding().equals(finding.id())
                    : finding.filed().shared()
                        && findingWordedBy(entry).filter(finding.id()::equals).isPresent())
        .reduce((earlier, later) -> later);
  }

  /** Returns the hits that nobody has confirmed. */
  List<Hit> unconfirmed(SharedPassage passage, List<Hit> hits) {
    return Hit.withoutOverlaps(hits).stream()
        .filter(
            hit ->
                events(DisclosureEvent.MatchesConfirmed.class)
                    .noneMatch(confirmed -> confirmed.positions().contains(passage.position(hit))))
        .toList();
  }

  /** Whether an entry's text has a detail of its own case that nobody has confirmed. */
  boolean namesOwnCase(JournalEntry entry) {
    return in(entry).stream()
        .anyMatch(
            passage ->
                row.map(passage.scope().own()::get)
                    .filter(
                        details ->
                            !unconfirmed(
                                    passage,
                                    new IdentifierSearch(details)
                                        .inSharedText(new IndexedText(passage.text())))
                                .isEmpty())
                    .isPresent());
  }

  /** Whether a shared finding is kept from outsiders until its matches are confirmed or erased. */
  public boolean withholds(ReviewFinding finding) {
    return filing(finding)
        .filter(entry -> namesOwnCase(entry) || (!isCase() && awaitsCheck(entry)))
        .isPresent();
  }

  private boolean awaitsCheck(JournalEntry entry) {
    return request.repository(DisclosureRepository.class).tasks(request.partnership()).stream()
        .anyMatch(
            task ->
                task.subject().equals(entry.subject().id()) && task.sequence() == entry.sequence());
  }
}
