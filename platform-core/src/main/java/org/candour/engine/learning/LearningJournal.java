package org.candour.engine.learning;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.journal.LearningEvent.AttendeeNamed;
import org.candour.domain.journal.LearningEvent.BulletinSent;
import org.candour.domain.journal.LearningEvent.FindingClassified;
import org.candour.domain.journal.LearningEvent.FindingRecorded;
import org.candour.domain.journal.LearningEvent.LearningMeetingArranged;
import org.candour.domain.journal.LearningEvent.LearningMeetingCancelled;
import org.candour.domain.journal.LearningEvent.LearningMeetingHeld;
import org.candour.domain.journal.LearningEvent.LearningShared;
import org.candour.domain.journal.LearningEvent.RecommendationClassified;
import org.candour.engine.assessment.Rewordings;
import org.candour.engine.publication.ReleaseStatus;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/** Reads the findings, bulletins, learning events and courses in a case's journal. */
public final class LearningJournal {

  private final Journal journal;
  private final List<KnownEntry> entries;
  private final Rewordings rewordings;

  /** Reads a whole journal, or the part of it that one person may see. */
  public LearningJournal(List<JournalEntry> history) {
    this.journal = Journal.of(history);
    this.rewordings = Rewordings.in(journal.known());
    this.entries =
        journal.known().stream().filter(known -> known.event() instanceof LearningEvent).toList();
  }

  private <E> Stream<E> events(Class<E> kind) {
    return entries.stream()
        .filter(KnownEntry::isActive)
        .map(KnownEntry::event)
        .filter(kind::isInstance)
        .map(kind::cast);
  }

  /** Returns the last event for each key, in the order in which the keys first appear. */
  private static <E> Map<String, E> latest(Stream<E> events, Function<E, String> key) {
    return events.collect(
        Collectors.toMap(key, event -> event, (earlier, later) -> later, LinkedHashMap::new));
  }

  /** Returns the findings that have not been withdrawn, oldest first. */
  public List<ReviewFinding> findings() {
    Map<String, FindingClassified> filed =
        latest(events(FindingClassified.class), FindingClassified::finding);
    List<ReviewFinding> findings = new ArrayList<>();
    for (KnownEntry known : entries) {
      if (known.isActive() && known.event() instanceof FindingRecorded recorded) {
        FindingClassified classification = filed.get(recorded.finding());
        if (classification != null) {
          findings.add(
              new ReviewFinding(
                  known.sequence(),
                  known.happened().day(),
                  recorded.textOf(LearningEvent.FINDING),
                  withLatestWordings(classification)));
        }
      }
    }
    return findings;
  }

  private FindingClassified withLatestWordings(FindingClassified filed) {
    return new FindingClassified(
        filed.review(),
        filed.finding(),
        filed.themes(),
        filed.goodPractice(),
        filed.repeated(),
        filed.shared(),
        filed.addressedBy().stream().map(rewordings::latest).distinct().toList());
  }

  public Optional<ReviewFinding> finding(String id) {
    return findings().stream().filter(finding -> finding.id().equals(id)).findFirst();
  }

  /** Whether a finding has been recorded in a review, with or without its themes. */
  public boolean hasFinding(String review, String id) {
    return events(FindingRecorded.class)
        .anyMatch(recorded -> recorded.finding().equals(id) && recorded.review().equals(review));
  }

  /** Returns the day on which the entry with this sequence number happened. */
  public LocalDate dayOf(long sequence) {
    return journal.find(sequence).orElseThrow().happened().day();
  }

  /** Returns the themes that were confirmed for a recommendation. */
  public List<String> themesOf(String recommendation) {
    return events(RecommendationClassified.class)
        .filter(classified -> rewordings.areSame(classified.recommendation(), recommendation))
        .reduce((earlier, later) -> later)
        .map(RecommendationClassified::themes)
        .orElse(List.of());
  }

  /** Returns the bulletins that have been sent and not withdrawn. */
  public List<Bulletin> bulletins() {
    List<Bulletin> bulletins = new ArrayList<>();
    for (BulletinSent sent :
        latest(events(BulletinSent.class), event -> event.review() + "/" + event.step()).values()) {
      ReleaseStatus status = ReleaseStatus.of(sent.review(), sent.step(), journal);
      status
          .live()
          .ifPresent(
              edition ->
                  bulletins.add(
                      new Bulletin(
                          status.editions().get(0).day(),
                          status.editions().size(),
                          edition,
                          sent.agencies(),
                          briefings(edition.event().release()))));
    }
    return bulletins;
  }

  public Optional<Bulletin> bulletin(String id) {
    return bulletins().stream().filter(bulletin -> bulletin.id().equals(id)).findFirst();
  }

  private Map<String, LearningShared> briefings(String item) {
    return latest(
        events(LearningShared.class).filter(shared -> shared.item().equals(item)),
        LearningShared::agency);
  }

  /** Returns the learning events, including cancelled ones. */
  public List<LearningMeeting> meetings() {
    Map<String, LearningMeetingHeld> held =
        latest(events(LearningMeetingHeld.class), LearningMeetingHeld::meeting);
    Map<String, LearningMeetingCancelled> cancelled =
        latest(events(LearningMeetingCancelled.class), LearningMeetingCancelled::meeting);
    return latest(events(LearningMeetingArranged.class), LearningMeetingArranged::meeting)
        .values()
        .stream()
        .map(
            arranged ->
                new LearningMeeting(
                    arranged,
                    cancelled.containsKey(arranged.meeting()),
                    latest(
                        events(AttendeeNamed.class)
                            .filter(named -> named.meeting().equals(arranged.meeting())),
                        AttendeeNamed::agency),
                    Optional.ofNullable(held.get(arranged.meeting()))
                        .map(LearningMeetingHeld::attended),
                    briefings(arranged.meeting())))
        .toList();
  }

  public Optional<LearningMeeting> meeting(String id) {
    return meetings().stream().filter(meeting -> meeting.id().equals(id)).findFirst();
  }

  /** Returns what has been recorded about a review or matter as a course. */
  public Course course(String review) {
    return new Course(
        review,
        entries.stream()
            .filter(known -> ((LearningEvent) known.event()).review().equals(review))
            .toList());
  }
}
