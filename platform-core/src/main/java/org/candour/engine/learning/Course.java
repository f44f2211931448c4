package org.candour.engine.learning;

import java.time.LocalDate;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;
import org.candour.domain.journal.JournalEntry;
import org.candour.domain.journal.LearningEvent;
import org.candour.domain.learning.LearningRules;
import org.candour.domain.learning.SurveyAudience;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.KnownEntry;

/** The findings, participants and surveys of a training course. */
public final class Course {
  public static final int MAX_PARTICIPANTS = 300;

  /** With fewer replies than this, a reader could tell who said what. */
  public static final int MIN_REPLIES = 5;

  private final String review;
  private final List<KnownEntry> entries;

  Course(String review, List<KnownEntry> entries) {
    this.review = review;
    this.entries = entries;
  }

  /**
   * A person who attended. Absent and erased texts are empty.
   *
   * @param place the sequence number of the entry that added them
   */
  public record Participant(long place, String name, String email, String managerEmail) {
    String address(SurveyAudience audience) {
      return (audience == SurveyAudience.PARTICIPANTS ? email : managerEmail)
          .toLowerCase(Locale.ROOT);
    }
  }

  /** Whether a type of review or matter is a course, which is one that has a survey step. */
  public static boolean isCourse(ReviewType type) {
    return type.steps().stream().anyMatch(step -> step.items().survey().isPresent());
  }

  public String review() {
    return review;
  }

  /** Returns the ids of the findings that it teaches. */
  public List<String> findings() {
    List<String> findings = List.of();
    for (KnownEntry known : entries) {
      if (known.isActive() && known.event() instanceof LearningEvent.CourseFindingsLinked linked) {
        findings = linked.findings();
      }
    }
    return findings;
  }

  public List<Participant> participants() {
    return participants(entries.stream().filter(KnownEntry::isActive));
  }

  private static List<Participant> participants(Stream<KnownEntry> from) {
    return from.flatMap(
            known ->
                known.event() instanceof LearningEvent.ParticipantAdded added
                    ? Stream.of(
                        new Participant(
                            known.sequence(),
                            added.textOf(LearningEvent.PARTICIPANT),
                            added.textOf(LearningEvent.PARTICIPANT_EMAIL),
                            added.textOf(LearningEvent.MANAGER_EMAIL)))
                    : Stream.empty())
        .toList();
  }

  /**
   * Returns each address that a survey goes to, by the first entry that ever held it. So a person
   * who is removed and added again, or who manages two participants, can still reply only once.
   */
  public Map<Long, String> recipients(SurveyAudience audience) {
    Set<String> unlisted =
        participants().stream()
            .map(participant -> participant.address(audience))
            .filter(address -> !address.isEmpty())
            .collect(Collectors.toCollection(HashSet::new));
    Map<Long, String> recipients = new LinkedHashMap<>();
    for (Participant participant : participants(entries.stream())) {
      if (unlisted.remove(participant.address(audience))) {
        recipients.put(participant.place(), participant.address(audience));
      }
    }
    return recipients;
  }

  /** Returns the entries that sent a survey and then its reminders. */
  public List<JournalEntry> sendings(SurveyAudience audience) {
    return entries.stream()
        .filter(
            known ->
                known.isActive()
                    && known.event() instanceof LearningEvent.SurveySent sent
                    && sent.audience() == audience)
        .map(KnownEntry::entry)
        .toList();
  }

  /** Returns a survey's questions. Once it is sent, they are those of the policy on that day. */
  public List<Field> questions(
      SurveyAudience audience, FrameworkHistory frameworks, LocalDate today) {
    LocalDate day =
        sendings(audience).stream()
            .findFirst()
            .map(entry -> LondonTime.dayOf(entry.metadata().recorded()))
            .orElse(today);
    return frameworks
        .on(day)
        .map(Framework::learning)
        .orElse(LearningRules.DEFAULT)
        .questions(audience);
  }
}
