package org.candour.application.assurance.learning;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.application.common.journal.JournalWriter;
import org.candour.application.common.request.LoadedCase;
import org.candour.application.common.request.PrimaryRole;
import org.candour.application.common.request.RequestContext;
import org.candour.application.common.store.CaseRow;
import org.candour.application.messaging.mail.LearningNotifier;
import org.candour.application.messaging.mail.MailEnqueuer;
import org.candour.application.reviews.publication.BulletinContent;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.Themes;
import org.candour.engine.AccessEngine;
import org.candour.engine.actions.ActionOwners;
import org.candour.engine.learning.Bulletin;
import org.candour.engine.learning.LearningJournal;
import org.candour.engine.learning.LearningMeeting;
import org.candour.engine.protections.RestrictedContent;
import org.candour.engine.retention.RetentionStatus;
import org.candour.engine.validation.Authority;
import org.candour.engine.validation.Journal;

/**
 * Reads the bulletins and learning events of a case for the caller, who need not have access to it.
 * A bulletin is for the whole partnership, and an event for the agencies invited.
 */
final class SharedLearningReader {
  private final RequestContext request;
  private final Authority authority;
  private final Map<String, Boolean> reachable = new HashMap<>();

  SharedLearningReader(RequestContext request) {
    this.request = request;
    this.authority = request.authority();
  }

  List<SharedLearning> of(CaseRow row) {
    LoadedCase loaded = request.load(row);
    if (loaded.assessment().mistake().isPresent()) {
      return List.of();
    }
    return of(
        row,
        loaded.journal().entries(),
        request
            .open(row)
            .map(
                opened ->
                    AccessEngine.visibleTo(opened.caseFile(), opened.assessment(), request.person())
                        .journal())
            .orElse(Journal.of(List.of())));
  }

  /** Returns them as a user who cannot open the case sees them, which needs no assessment. */
  List<SharedLearning> asRecipient(CaseRow row, List<JournalEntry> journal) {
    return row.status().equals(JournalWriter.MISTAKE) ? List.of() : of(row, journal, List.of());
  }

  private List<SharedLearning> of(CaseRow row, List<JournalEntry> stored, List<JournalEntry> seen) {
    if (RetentionStatus.ended(stored).isPresent()) {
      return List.of();
    }
    Journal journal = RestrictedContent.shareable(stored);
    LearningJournal whole = new LearningJournal(journal);
    LearningJournal visible = new LearningJournal(seen);
    List<SharedLearning> items = new ArrayList<>();
    for (Bulletin bulletin : whole.bulletins()) {
      boolean reads =
          visible.bulletin(bulletin.id()).isPresent() && request.reads(row.id(), bulletin.review());
      if (reads || request.caller().role() != PrimaryRole.REVIEWER) {
        items.add(of(row, journal, bulletin, reads));
      }
    }
    for (LearningMeeting meeting : whole.meetings()) {
      boolean reads =
          visible.meeting(meeting.id()).isPresent() && request.reads(row.id(), meeting.review());
      if (reads || meeting.agencies().stream().anyMatch(this::isOwn)) {
        items.add(of(row, meeting, reads));
      }
    }
    return items;
  }

  private SharedLearning of(
      CaseRow row, List<JournalEntry> journal, Bulletin bulletin, boolean reads) {
    return new SharedLearning(
        request.caller(),
        themes(),
        bulletin.id(),
        bulletin.review(),
        Optional.of(row.reference()).filter(reference -> reads),
        Optional.of(BulletinContent.of(request, row.id(), journal, bulletin)),
        Optional.empty(),
        bulletin.replyBy(),
        bulletin.agencies().stream()
            // It goes to the whole directory.
            .filter(agency -> (reads && request.caller().canSeeAgency(agency)) || isOwn(agency))
            .map(
                agency ->
                    new SharedLearning.AgencyStatus(
                        agency,
                        name(agency),
                        bulletin.awaits(agency),
                        false,
                        isReachable(agency),
                        canAnswer(agency),
                        Optional.empty(),
                        Optional.ofNullable(bulletin.briefings().get(agency))))
            .toList());
  }

  private SharedLearning of(CaseRow row, LearningMeeting meeting, boolean reads) {
    return new SharedLearning(
        request.caller(),
        themes(),
        meeting.id(),
        meeting.review(),
        Optional.of(row.reference()).filter(reference -> reads),
        Optional.empty(),
        Optional.of(
            new SharedLearning.Event(
                meeting.title().isEmpty() ? "Learning event" : meeting.title(),
                meeting.details().textOf(LearningEvent.VENUE),
                meeting.details().startsAt(),
                stage(meeting))),
        meeting.replyBy(),
        meeting.agencies().stream()
            .filter(agency -> reads || isOwn(agency))
            .map(
                agency ->
                    new SharedLearning.AgencyStatus(
                        agency,
                        name(agency),
                        meeting.awaits(agency),
                        meeting.wasMissedBy(agency),
                        isReachable(agency),
                        !meeting.cancelled() && canAnswer(agency),
                        Optional.ofNullable(meeting.attendees().get(agency)),
                        Optional.ofNullable(meeting.briefings().get(agency))))
            .toList());
  }

  /** Returns the caller's agencies for which answering is their own task. */
  Set<String> responsibleFor() {
    ActionOwners owners = new ActionOwners(authority, Set.of());
    return request.caller().agencies().stream()
        .filter(
            agency ->
                !request.caller().inBusinessUnit()
                    && owners.isDefaultOwner(request.person(), agency))
        .collect(Collectors.toSet());
  }

  private Themes themes() {
    return request.data().history().themes(authority.day());
  }

  private String name(String agency) {
    return request.framework().register().agencyName(agency);
  }

  private boolean isOwn(String agency) {
    return authority.represents(request.person(), agency);
  }

  private boolean canAnswer(String agency) {
    return !request.caller().closed() && (request.caller().inBusinessUnit() || isOwn(agency));
  }

  private boolean isReachable(String agency) {
    return reachable.computeIfAbsent(
        agency, id -> !new LearningNotifier(MailEnqueuer.of(request)).contacts(id).isEmpty());
  }

  private static SharedLearning.Stage stage(LearningMeeting meeting) {
    if (meeting.cancelled()) {
      return SharedLearning.Stage.CANCELLED;
    }
    return meeting.isPlanned() ? SharedLearning.Stage.PLANNED : SharedLearning.Stage.HELD;
  }
}
