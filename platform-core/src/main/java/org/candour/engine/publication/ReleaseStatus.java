package org.candour.engine.publication;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.JournalEvent;
import org.candour.domain.journal.PublicationEvent;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.pathway.PublicationRules;
import org.candour.domain.tenancy.PersonId;
import org.candour.domain.time.OnDate;
import org.candour.domain.time.WorkingCalendar;
import org.candour.engine.assessment.ReviewStatus;

/**
 * The state of what one step publishes.
 *
 * @param draft the next edition, until it is published
 * @param submission the entry that sent that draft to a second person
 * @param response their confirmation or request for changes
 * @param editions what has been published, oldest first
 * @param withdrawal the entry that took the latest edition down
 * @param kept whether the latest edition is to stay public when the case is erased
 */
public record ReleaseStatus(
    ReviewStepKey key,
    Optional<ReleaseDraft> draft,
    Optional<JournalEntry> submission,
    Optional<JournalEntry> response,
    List<Edition> editions,
    Optional<JournalEntry> withdrawal,
    boolean kept) {

  public ReleaseStatus {
    editions = List.copyOf(editions);
  }

  /** How far the next edition has come. */
  public enum Stage {
    NO_DRAFT,
    PREPARED,
    AWAITING_CONFIRMATION,
    CHANGES_REQUESTED,
    CONFIRMED
  }

  /** A draft and the entry that published it. */
  public record Edition(ReleaseDraft content, JournalEntry entry) {
    public PublicationEvent.ReleasePublished event() {
      return (PublicationEvent.ReleasePublished) entry.event();
    }

    public LocalDate day() {
      return entry.metadata().happened().day();
    }

    /** Whether it went to the public, rather than to the agencies. */
    public boolean isPublic() {
      return event().reachesPublic();
    }

    /** Returns its address on another website, or an empty string. */
    public String address() {
      return event().textOf(PublicationEvent.ADDRESS);
    }
  }

  public static ReleaseStatus of(String review, String step, List<JournalEntry> journal) {
    ReviewStepKey key = new ReviewStepKey(review, step);
    Optional<ReleaseDraft> draft = Optional.empty();
    Optional<JournalEntry> submission = Optional.empty();
    Optional<JournalEntry> response = Optional.empty();
    Optional<JournalEntry> withdrawal = Optional.empty();
    List<Edition> editions = new ArrayList<>();
    boolean kept = false;
    for (JournalEntry entry : journal) {
      if (!entry.effective() || !keyOf(entry.event()).equals(Optional.of(key))) {
        continue;
      }
      JournalEvent event = entry.event();
      if (event instanceof PublicationEvent.ReleasePrepared) {
        draft = Optional.of(new ReleaseDraft(entry));
        submission = Optional.empty();
        response = Optional.empty();
      } else if (event instanceof PublicationEvent.ReleaseSubmitted) {
        submission = Optional.of(entry);
        response = Optional.empty();
      } else if (event instanceof PublicationEvent.ReleasePublished) {
        draft.ifPresent(content -> editions.add(new Edition(content, entry)));
        draft = Optional.empty();
        submission = Optional.empty();
        response = Optional.empty();
        withdrawal = Optional.empty();
        kept = false;
      } else if (event instanceof PublicationEvent.ReleaseWithdrawn) {
        // What was confirmed before a withdrawal needs a fresh look.
        withdrawal = Optional.of(entry);
        submission = Optional.empty();
        response = Optional.empty();
      } else if (event instanceof PublicationEvent.ReleaseKept) {
        kept = true;
      } else {
        response = Optional.of(entry);
      }
    }
    return new ReleaseStatus(key, draft, submission, response, editions, withdrawal, kept);
  }

  /** Returns every release of a case that has been begun. */
  public static List<ReleaseStatus> all(List<JournalEntry> journal) {
    return journal.stream()
        .flatMap(entry -> keyOf(entry.event()).stream())
        .distinct()
        .map(key -> of(key.review(), key.step(), journal))
        .toList();
  }

  private static Optional<ReviewStepKey> keyOf(JournalEvent event) {
    return event instanceof PublicationEvent publication
        ? Optional.of(new ReviewStepKey(publication.review(), publication.step()))
        : Optional.empty();
  }

  public Stage stage() {
    if (response.isPresent()) {
      return response.get().event() instanceof PublicationEvent.ReleaseConfirmed
          ? Stage.CONFIRMED
          : Stage.CHANGES_REQUESTED;
    }
    if (submission.isPresent()) {
      return Stage.AWAITING_CONFIRMATION;
    }
    return draft.isPresent() ? Stage.PREPARED : Stage.NO_DRAFT;
  }

  public Optional<PublicationEvent.ReleaseSubmitted> submitted() {
    return submission.map(entry -> (PublicationEvent.ReleaseSubmitted) entry.event());
  }

  public Optional<Edition> latest() {
    return editions.stream().reduce((earlier, later) -> later);
  }

  public List<String> themes() {
    return latest().map(edition -> edition.content().themes()).orElse(List.of());
  }

  /** Returns the edition that is public now. */
  public Optional<Edition> live() {
    return latest().filter(edition -> withdrawal.isEmpty());
  }

  /** Returns the id in its public address, once it has been published. */
  public Optional<String> id() {
    return latest().map(edition -> edition.event().release());
  }

  /**
   * Whether the draft's files can no longer be published, as when a later version is signed off.
   */
  public boolean isOutdated(ReviewStatus review, List<JournalEntry> journal) {
    return draft.isPresent()
        && review
            .step(key.step())
            .flatMap(step -> PublicationRules.of(step.step()))
            .map(rules -> ReleasableFiles.of(review, key.step(), rules, journal))
            .filter(files -> !files.problemsWith(draft.get().event()).isEmpty())
            .isPresent();
  }

  /** Returns who has to act next: the second person, or the one who asked them. */
  public Optional<PersonId> assignee() {
    return stage() == Stage.AWAITING_CONFIRMATION
        ? submitted().map(PublicationEvent.ReleaseSubmitted::checker)
        : submission.map(entry -> entry.metadata().by().person());
  }

  /** Returns the first day on which a release first published on some day may be taken down. */
  public static Optional<LocalDate> earliestRemoval(
      PublicationRules rules, LocalDate published, WorkingCalendar calendar) {
    return rules.staysFor().map(period -> period.from(new OnDate(published), calendar).day());
  }

  /** Returns the day from which that period runs. A corrected edition does not start it again. */
  public Optional<LocalDate> firstPublished() {
    return editions.stream().findFirst().map(Edition::day);
  }
}
