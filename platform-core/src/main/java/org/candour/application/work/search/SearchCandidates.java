package org.candour.application.work.search;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.application.cases.CaseView;
import org.candour.application.cases.CaseViewBuilder;
import org.candour.application.cases.files.AttachmentSearch;
import org.candour.application.common.referral.ReferralAccess;
import org.candour.application.common.referral.UnacceptedReferral;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.search.SearchableText;
import org.candour.application.common.store.AccessScope;
import org.candour.application.common.store.CaseRow;
import org.candour.application.common.store.Ids;
import org.candour.application.common.store.MeetingRow;
import org.candour.application.common.store.matters.MatterRepository;
import org.candour.application.common.store.minutes.MinutesTextRow;
import org.candour.application.common.store.notes.OwnNoteRow;
import org.candour.application.common.store.referral.PublicReferralRow;
import org.candour.domain.journal.BusinessEvent;
import org.candour.domain.journal.BusinessEvent.ItemRaised;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.JournalSubject;
import org.candour.domain.journal.MeetingEvent;
import org.candour.domain.journal.MinutesEvent;
import org.candour.engine.meetings.BusinessAgenda;
import org.candour.engine.meetings.MeetingRecorders;
import org.candour.engine.validation.Authority;

/**
 * Selects the cases and meetings that are worth searching.
 *
 * <p>Building a user's view is the expensive part of a search, so stored text is checked first. A
 * candidate is never a result by itself: it counts only if the user's view matches too.
 */
public record SearchCandidates(RequestContext request) {
  /** The user's access, as list queries need it. */
  public AccessScope scope() {
    return AccessScope.of(request.accessProfile());
  }

  /** Every case that the user can open, the newest first. */
  public List<CaseRow> accessibleCases() {
    return request.tx().cases().accessibleTo(request.partnership(), scope());
  }

  /** Every case and then every matter that the user can open. A matter's text may name a person. */
  public List<CaseRow> accessibleRecords() {
    return Stream.concat(
            accessibleCases().stream(),
            request
                .repository(MatterRepository.class)
                .accessibleTo(request.partnership(), scope())
                .stream())
        .toList();
  }

  /** The user's view of a case; empty without access, or while a declaration is outstanding. */
  public Optional<CaseView> view(CaseRow row) {
    // The row may come from an earlier transaction, and its tag selects the cached journal.
    return request.caseById(row.id()).flatMap(this::viewOfCurrent);
  }

  /** The same, for a row that was read in this transaction. */
  public Optional<CaseView> viewOfCurrent(CaseRow row) {
    return request
        .open(row)
        .map(opened -> new CaseViewBuilder(request).ofCase(opened))
        .filter(view -> view.toDeclare().isEmpty());
  }

  /** The waiting and declined referrals that the user may read. */
  public List<PublicReferralRow> referrals() {
    return ReferralAccess.of(request).withAnswersFor(request.person());
  }

  /** A waiting or declined referral; empty if the user may not read it. */
  public Optional<UnacceptedReferral> referral(String reference) {
    var access = ReferralAccess.of(request);
    return access.open(List.of(reference), request.person()).stream()
        .filter(row -> access.readsAnswers(row, request.person()))
        .findFirst()
        .flatMap(row -> UnacceptedReferral.of(request, row));
  }

  /** The ids of the cases on which one of the user's own notes matches. */
  public Set<String> casesWithOwnNote(Predicate<String> matcher) {
    return request
        .repository(SearchRepository.class)
        .notesBy(request.partnership(), request.person())
        .stream()
        .filter(note -> matcher.test(note.content().utf8()))
        .map(OwnNoteRow::subject)
        .collect(Collectors.toSet());
  }

  /** The meetings whose minutes or files may match, the newest first. */
  public List<MeetingRow> meetings(Predicate<String> matcher, AttachmentSearch.Matches inFiles) {
    List<MinutesTextRow> drafts =
        request.repository(SearchRepository.class).draftMinutes(request.partnership());
    List<MeetingRow> meetings = new ArrayList<>();
    for (String body : readableBodies()) {
      Stream<String> inDrafts =
          drafts.stream()
              .filter(draft -> draft.body().equals(body) && matcher.test(draft.content().utf8()))
              .map(MinutesTextRow::meeting);
      Stream.concat(inDrafts, inJournal(body, matcher, inFiles))
          .distinct()
          .flatMap(id -> request.tx().meetings().find(request.partnership(), body, id).stream())
          .forEach(meetings::add);
    }
    meetings.sort(
        Comparator.comparing(MeetingRow::startsAt).thenComparing(MeetingRow::meeting).reversed());
    return meetings;
  }

  private List<String> readableBodies() {
    Authority today = request.authority();
    return request.data().history().versions().stream()
        .flatMap(framework -> framework.bodies().keySet().stream())
        .distinct()
        .filter(
            body ->
                request.caller().scrutineer()
                    || MeetingRecorders.includes(request.person(), body, today))
        .toList();
  }

  private Stream<String> inJournal(
      String body, Predicate<String> matcher, AttachmentSearch.Matches inFiles) {
    String subject = Ids.ofBody(body);
    if (!inFiles.subjects().contains(subject)
        && !SearchableText.mayMatch(
            request.tx().journals().values(request.partnership(), subject), matcher)) {
      return Stream.empty();
    }
    List<JournalEntry> journal =
        request.data().journal(JournalSubject.ofBody(body), subject).entries();
    return journal.stream()
        .filter(entry -> SearchableText.matches(entry, matcher) || inFiles.isAttachedBy(entry))
        .flatMap(
            entry ->
                entry.event() instanceof ItemRaised raised
                    ? new BusinessAgenda(body, journal, request.data().history())
                        .all().stream()
                            .filter(item -> item.id().equals(raised.item()))
                            .flatMap(item -> item.meeting().stream())
                    : meetingOf(entry.event()).stream());
  }

  private static Optional<String> meetingOf(JournalEvent event) {
    if (event instanceof BusinessEvent business) {
      return business.namedMeeting();
    }
    if (event instanceof MinutesEvent.MinutesSent sent) {
      return Optional.of(sent.meeting());
    }
    return event instanceof MeetingEvent.MeetingFileAttached attached
        ? Optional.of(attached.meeting())
        : Optional.empty();
  }
}
