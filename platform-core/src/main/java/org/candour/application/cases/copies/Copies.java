package org.candour.application.cases.copies;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.common.journal.DraftRedaction;
import org.candour.application.common.journal.ErasureReason;
import org.candour.application.common.journal.Remainder;
import org.candour.application.common.request.FileTexts;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.request.StoredCase;
import org.candour.application.common.request.VisibleHistory;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.disclosure.DisclosureRepository;
import org.candour.application.common.store.history.HistoryRepository;
import org.candour.application.common.store.history.PastItem;
import org.candour.application.common.store.history.PastReview;
import org.candour.application.common.words.StoredTextMatch;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.AgendaEvent;
import org.candour.domain.journal.AttachedFile;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.ErasureEvent.Erasure;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MinutesEvent;
import org.candour.domain.journal.ReportEvent;
import org.candour.domain.journal.ReturnEvent;
import org.candour.domain.time.LondonTime;
import org.candour.engine.access.EventTraits;
import org.candour.engine.family.Family;
import org.candour.engine.meetings.BodyFile;
import org.candour.engine.retention.MeetingRecords;
import org.candour.engine.retention.RetentionStatus;

/**
 * The copies of what is about to be erased from a case or matter: in the record itself, in matters
 * and their reports and surveys, in meetings and in imported history. The preview lists them and
 * the erasure applies the same plan, so the two cannot disagree.
 */
public final class Copies {
  private static final String ATTACHED_FILE = "Attached file";

  private final RequestContext request;
  private final FileTexts fileTexts;
  private final CaseRow row;
  private final List<JournalEntry> ownJournal;
  private final ErasedWords words;
  private final Set<String> lostTexts;
  private Optional<ReferralCopies> referrals = Optional.empty();
  private final Map<String, JournalCopies> journals = new LinkedHashMap<>();
  private final List<SurveyComment> comments = new ArrayList<>();
  private final List<PastReview> pastReviews = new ArrayList<>();
  private final List<PastReview> ownHistory = new ArrayList<>();
  private final Map<String, PastReview> erasedItems = new LinkedHashMap<>();
  private final List<Copy> listed = new ArrayList<>();

  /** Plans the erasure of the copies. The journal must still hold the values. */
  public Copies(
      RequestContext request,
      FileTexts fileTexts,
      CaseRow row,
      List<JournalEntry> journal,
      List<Erasure> values) {
    this.request = request;
    this.row = row;
    this.ownJournal = journal;
    this.fileTexts = fileTexts;
    Set<Erasure> chosen =
        journal.stream()
            .flatMap(entry -> RetentionStatus.personal(entry).stream())
            .filter(Set.copyOf(values)::contains)
            .collect(Collectors.toSet());
    words = new ErasedWords(request.data(), row, journal, chosen);
    JournalCopies own = new JournalCopies(journal, row.reference(), chosen, this::inOwnRecord);
    if (words.hasDetails()) {
      own.listDoubts(words::leavesDoubt);
    }
    List<JournalEvent> originals = originalsOf(chosen, journal);
    // A file without searchable text, such as a scan, may hold anything.
    own.listFiles(
        file ->
            originals.contains(file)
                || (words.hasDetails()
                    && (fileTexts.mayHoldAnything(request, file.attachedFile().orElseThrow().id())
                        || words.isInOwnText(file, nameAndContent(file)))));
    add(row.id(), own);
    lostTexts = own.lostTexts();
    List<CaseRow> others =
        request.repository(DisclosureRepository.class).everyRecord(request.partnership()).stream()
            .filter(other -> !other.id().equals(row.id()))
            .toList();
    addOtherCases(
        others.stream().filter(other -> !request.data().cases().isMatter(other.kind())).toList());
    List<CaseRow> matters =
        others.stream().filter(other -> request.data().cases().isMatter(other.kind())).toList();
    List<StoredCase> loaded = request.data().cases().inBatches(matters);
    for (int i = 0; i < matters.size(); i++) {
      addMatter(matters.get(i), loaded.get(i).caseFile().journal());
    }
    Stream.concat(
            Stream.of(BodyFile.NO_BODY),
            request.data().history().versions().stream()
                .flatMap(version -> version.bodies().keySet().stream()))
        .distinct()
        .forEach(this::addBody);
    boolean whole =
        !chosen.isEmpty()
            && journal.stream()
                .flatMap(entry -> RetentionStatus.personal(entry).stream())
                .allMatch(chosen::contains);
    for (PastReview review : history().all(request.partnership())) {
      if (review.continuedIn().filter(live -> live.id().equals(row.id())).isEmpty()) {
        addPastReview(review, text -> words.hasDetails() ? words.inOtherText(text) : text);
      } else if (whole) {
        ownHistory.add(review);
        listed.add(new Copy("Imported history of " + row.reference(), Copy.Fate.ERASED));
      } else {
        addPastReview(review, text -> words.inOwnText(journal.get(0).event(), text));
      }
    }
  }

  /**
   * Extends the plan to waiting and declined referrals. The disposal of a case does not, because
   * they have a retention period of their own.
   */
  public Copies includingReferrals() {
    if (words.hasFullNames()) {
      Facts facts = request.load(row).assessment().facts();
      Family family = Family.of(ownJournal, Instant.MAX).withFacts(facts, request.framework());
      var found = new ReferralCopies(request, fileTexts, words, words.peopleIn(family));
      listed.addAll(found.listed());
      referrals = Optional.of(found);
    }
    return this;
  }

  private Value inOwnRecord(JournalEvent event, Erasure answer, Value value) {
    return words.isRepeatedBy(event, answer.field(), value)
        ? new Value.Erased()
        : Remainder.rewrite(value, text -> words.inOwnText(event, text));
  }

  /**
   * Another case keeps its own account of the person, but not in text that a report could quote.
   */
  private void addOtherCases(List<CaseRow> cases) {
    List<List<String>> surnames = words.surnames().map(List::of).toList();
    if (surnames.isEmpty()) {
      return;
    }
    // Every case is read, because a name may be inside a word, such as an email address.
    for (CaseRow other :
        request.data().cases().words().withValue(StoredTextMatch.inAnyValue(surnames), cases)) {
      add(
          other.id(),
          new JournalCopies(
              request.data().journal(JournalSubject.ofCase(other.id()), other.id()).entries(),
              request.hasAccess(other.id()) ? other.reference() : "Another case",
              Set.of(),
              (event, answer, value) ->
                  EventTraits.of(event).reach().leavesCase()
                      ? redact(event, value, false)
                      : value));
    }
  }

  private void addMatter(CaseRow matter, List<JournalEntry> journal) {
    addElsewhere(
        matter.id(),
        new JournalCopies(
            journal,
            matter.reference(),
            Set.of(),
            (event, answer, value) ->
                ReportQuotations.quotes(value, Map.of(row.id(), lostTexts))
                    ? new Value.Erased()
                    : redact(event, value, false)),
        file -> ATTACHED_FILE);
    boolean held = RetentionStatus.hold(journal).isPresent();
    for (SurveyComment comment : SurveyComment.in(request, matter.id(), journal)) {
      if (words.isInOtherText(comment.answer().answer())) {
        listed.add(
            new Copy(
                matter.reference() + ": Survey comment",
                held ? Copy.Fate.ON_HOLD : Copy.Fate.ERASED));
        if (!held) {
          comments.add(comment);
        }
      }
    }
  }

  /**
   * Redacts an imported review. The erased name is removed from the review's title and items,
   * because a report could quote them. The review's notes are left as they are, as another case's
   * own notes would be.
   */
  private void addPastReview(PastReview stored, UnaryOperator<String> redaction) {
    PastReview review =
        stored.continuedIn().filter(live -> live.id().equals(row.id())).isPresent()
            ? new VisibleHistory(request).worded(stored)
            : stored;
    PastReview redacted = review.reworded(redaction);
    for (PastItem item : review.items()) {
      if (item.tracked().filter(tracked -> tracked.in().id().equals(row.id())).isPresent()
          && lostTexts.contains(item.text())) {
        redacted = redacted.without(item.id());
        erasedItems.put(item.id(), review);
      }
    }
    if (!redacted.equals(review)) {
      pastReviews.add(redacted);
      listed.add(
          new Copy(
              new VisibleHistory(request).among(List.of(review)).isEmpty()
                  ? "Another case"
                  : "Past review " + review.reference(),
              Copy.Fate.REDACTED));
    }
  }

  private HistoryRepository history() {
    return request.repository(HistoryRepository.class);
  }

  private void addBody(String body) {
    List<JournalEntry> journal = request.data().bodyJournal(body).entries();
    Set<String> items =
        journal.stream()
            .flatMap(entry -> itemAboutCase(entry.event()).stream())
            .collect(Collectors.toSet());
    addElsewhere(
        Ids.ofBody(body),
        new JournalCopies(
            journal,
            body.isEmpty() ? "Recurring tasks" : request.bodyName(body),
            Set.of(),
            (event, answer, value) -> {
              boolean tied =
                  items.contains(
                          event instanceof BusinessEvent.OfItem of ? of.item() : answer.field())
                      || itemAboutCase(event).isPresent();
              return redact(event, value, tied);
            }),
        file -> paperTitle(body, journal, file));
  }

  /** The file's name is left out if the meeting lists a case that the user has no access to. */
  private String paperTitle(String body, List<JournalEntry> journal, JournalEntry file) {
    for (Map.Entry<String, List<JournalEntry>> meeting : MeetingRecords.in(journal).entrySet()) {
      if (meeting.getValue().contains(file)) {
        boolean readable =
            meeting.getValue().stream()
                .flatMap(entry -> caseOfItem(entry.event()).stream())
                .allMatch(request::hasAccess);
        return ATTACHED_FILE
            + (readable ? " “" + file.event().displayTextOf(AttachedFile.NAME) + "”" : "")
            + forMeeting(request, body, meeting.getKey());
      }
    }
    return ATTACHED_FILE;
  }

  private static String forMeeting(RequestContext request, String body, String meeting) {
    return request
        .tx()
        .meetings()
        .find(request.partnership(), body, meeting)
        .map(held -> " for the meeting on " + LondonTime.format(LondonTime.dayOf(held.startsAt())))
        .orElse("");
  }

  /** Lists the draft minutes that an erasure leaves as they are, because of a legal hold. */
  public static List<Copy> heldIn(RequestContext request, DraftRedaction drafts) {
    return drafts.held().stream()
        .map(
            minutes ->
                request.bodyName(minutes.body())
                    + ": Draft minutes"
                    + forMeeting(request, minutes.body(), minutes.meeting()))
        .distinct()
        .map(label -> new Copy(label, Copy.Fate.ON_HOLD))
        .toList();
  }

  private static Optional<String> caseOfItem(JournalEvent event) {
    if (event instanceof AgendaEvent.ItemListed item) {
      return Optional.of(item.caseId());
    }
    return event instanceof BusinessEvent.ItemRaised raised ? raised.caseId() : Optional.empty();
  }

  private Optional<String> itemAboutCase(JournalEvent event) {
    if (event instanceof AgendaEvent.ItemListed item && item.caseId().equals(row.id())) {
      return Optional.of(item.item());
    }
    return event instanceof BusinessEvent.ItemRaised raised
        ? raised.caseId().filter(row.id()::equals).map(id -> raised.item())
        : Optional.empty();
  }

  /**
   * An entry that gives a full name is about that case, so a first name elsewhere in it is a copy
   * too.
   */
  private Value redact(JournalEvent event, Value value, boolean tied) {
    boolean about =
        tied
            || (words.hasDetails()
                && (hasSeveralSubjects(event)
                        ? Stream.of(value)
                        : event.answers().values().stream())
                    .flatMap(ReportQuotations::texts)
                    .anyMatch(words::isInOtherText));
    return about
        ? Remainder.rewrite(value, text -> words.inOwnText(event, words.withoutRestricted(text)))
        : value;
  }

  private static boolean hasSeveralSubjects(JournalEvent event) {
    return event instanceof MinutesEvent || event instanceof ReportEvent.ReportFiguresFrozen;
  }

  /** Returns the files, withdrawn or not, from which any of these answers may have been read. */
  private static List<JournalEvent> originalsOf(Set<Erasure> answers, List<JournalEntry> journal) {
    Set<Long> places = answers.stream().map(Erasure::place).collect(Collectors.toSet());
    Set<Long> files = new HashSet<>();
    for (JournalEntry entry : journal) {
      if (entry.event() instanceof ReturnEvent.ReturnUploaded upload
          && journal.stream()
              .anyMatch(
                  other -> places.contains(other.sequence()) && upload.isSentBy(other.event()))) {
        files.add(upload.file());
      }
    }
    return journal.stream()
        .filter(entry -> files.contains(entry.sequence()))
        .map(JournalEntry::event)
        .toList();
  }

  private String contentOf(JournalEvent file) {
    return fileTexts.of(request, file.attachedFile().orElseThrow().id()).orElse("");
  }

  private String nameAndContent(JournalEvent file) {
    return file.displayTextOf(AttachedFile.NAME) + "\n" + contentOf(file);
  }

  private void addElsewhere(
      String id, JournalCopies copies, Function<JournalEntry, String> fileTitle) {
    copies.eraseFiles(
        file -> words.hasDetails() && words.isInOtherText(nameAndContent(file)), fileTitle);
    add(id, copies);
  }

  private void add(String id, JournalCopies copies) {
    if (!copies.listed().isEmpty()) {
      journals.put(id, copies);
      listed.addAll(copies.listed());
    }
  }

  public List<Copy> listed() {
    return List.copyOf(listed);
  }

  /** Plans what the case's unsent work loses: these values, and any part of an erased detail. */
  public DraftRedaction drafts(List<Erasure> values) {
    return new DraftRedaction(
        request.partnership(),
        request.tx(),
        row.id(),
        ownJournal,
        values,
        request.data()::isUnderHold,
        words::inDraft);
  }

  /** Returns the ids of the journals that lose a value. */
  public Set<String> journals() {
    return Stream.concat(
            Stream.of(row.id()),
            journals.entrySet().stream()
                .filter(each -> each.getValue().erasesAny())
                .map(Map.Entry::getKey))
        .collect(Collectors.toSet());
  }

  /** Returns the erasure's own event, without the erased words in its reason. */
  public JournalEvent withoutErasedWords(JournalEvent event) {
    return ErasureReason.withoutErased(event, ownJournal, words::inReason);
  }

  public void erase() {
    drafts(List.of()).apply();
    referrals.ifPresent(ReferralCopies::erase);
    journals.forEach((id, copies) -> copies.erase(request, id));
    comments.forEach(comment -> comment.erase(request));
    history().save(request.partnership(), pastReviews);
    erasedItems.forEach(
        (item, review) ->
            new HistoryQuotations(request, List.of(review), Optional.of(item)).erase());
    if (!ownHistory.isEmpty()) {
      new HistoryQuotations(request, ownHistory, Optional.empty()).erase();
      history().delete(request.partnership(), ownHistory.stream().map(PastReview::id).toList());
    }
  }
}
