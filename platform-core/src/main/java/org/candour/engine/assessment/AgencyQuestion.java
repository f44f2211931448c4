package org.candour.engine.assessment;

import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.QuestionEvent;
import org.candour.domain.journal.QuestionEvent.QuestionAsked;
import org.candour.domain.journal.QuestionEvent.QuestionReplied;
import org.candour.domain.journal.QuestionEvent.QuestionWithdrawn;
import org.candour.domain.journal.ReviewStepKey;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.Journal;
import org.candour.engine.validation.KnownEntry;

/**
 * A question to one agency about its return. Every page and response takes its status from here.
 *
 * @param entry the entry that asked it
 * @param dueOn its date after any change
 * @param missed the first due date that had already passed when it was changed
 */
public record AgencyQuestion(
    KnownEntry entry,
    Optional<KnownEntry> reply,
    Status status,
    LocalDate dueOn,
    Optional<LocalDate> missed) {
  /** The status of a question, most urgent first. */
  public enum Status {
    LATE,
    DUE,
    REPLIED,
    /** The case ended without a reply. One can still be sent. */
    LAPSED,
    WITHDRAWN;

    public boolean isOwed() {
      return this == LATE || this == DUE;
    }
  }

  /** The refusal of a question or a reminder once its case {@linkplain #hasEnded has ended}. */
  public static final Reason ENDED =
      Reason.integrity("question", "This case has ended, so agencies cannot be asked for more.");

  /** Orders by status, and then the earliest due date or the latest reply first. */
  public static final Comparator<AgencyQuestion> MOST_URGENT =
      Comparator.comparing(AgencyQuestion::status)
          .thenComparing(question -> question.status().isOwed() ? question.dueOn() : LocalDate.MAX)
          .thenComparingLong(question -> -question.reply().orElse(question.entry()).sequence());

  /** Returns the questions in a journal, or in the part that a reader may see, oldest first. */
  public static List<AgencyQuestion> in(Journal journal, Assessment assessment) {
    if (journal.stream().noneMatch(entry -> entry.event() instanceof QuestionAsked)) {
      return List.of();
    }
    List<KnownEntry> entries =
        journal.asOf(assessment.knownAt()).activeEntries(QuestionEvent.class).toList();
    SetAsideReviews setAside = SetAsideReviews.in(journal);
    List<AgencyQuestion> questions = new ArrayList<>();
    for (KnownEntry known : entries) {
      if (known.event() instanceof QuestionAsked asked) {
        boolean lapsed = hasEnded(assessment) || setAside.isMistake(asked.review());
        questions.add(read(known, entries, lapsed, assessment.about()));
      }
    }
    return questions;
  }

  public static Optional<AgencyQuestion> find(Journal journal, Assessment assessment, long id) {
    return in(journal, assessment).stream().filter(question -> question.id() == id).findFirst();
  }

  /** Returns the sequence numbers of the files that were sent with any reply. */
  public static Set<Long> replyFilesIn(Journal journal) {
    return journal
        .active(QuestionReplied.class)
        .flatMap(reply -> reply.files().stream())
        .collect(Collectors.toSet());
  }

  /** Whether a case has ended, so that no question can be asked and none is waited for. */
  public static boolean hasEnded(Assessment assessment) {
    return assessment.closure().isPresent() || assessment.concluded();
  }

  private static AgencyQuestion read(
      KnownEntry asked, List<KnownEntry> entries, boolean lapsed, Instant now) {
    Optional<KnownEntry> reply = Optional.empty();
    Optional<Status> ended = Optional.of(Status.LAPSED).filter(status -> lapsed);
    LocalDate due = ((QuestionAsked) asked.event()).dueOn();
    Optional<LocalDate> missed = Optional.empty();
    for (KnownEntry known : entries) {
      if (known.event() instanceof QuestionReplied replied
          && replied.question() == asked.sequence()) {
        reply = Optional.of(known);
        ended = Optional.of(Status.REPLIED);
      } else if (known.event() instanceof QuestionWithdrawn withdrawal
          && withdrawal.question() == asked.sequence()) {
        ended = Optional.of(Status.WITHDRAWN);
      } else if (known.event() instanceof QuestionEvent.QuestionRedated change
          && change.question() == asked.sequence()) {
        if (missed.isEmpty() && DueDates.hasPassed(due, known.happened().day())) {
          missed = Optional.of(due);
        }
        due = change.dueOn();
      }
    }
    boolean late = DueDates.hasPassed(LondonTime.endOf(due), now);
    return new AgencyQuestion(
        asked, reply, ended.orElse(late ? Status.LATE : Status.DUE), due, missed);
  }

  public long id() {
    return entry.sequence();
  }

  public QuestionAsked asked() {
    return (QuestionAsked) entry.event();
  }

  public String agency() {
    return asked().agency();
  }

  public QuestionEvent.Cause cause() {
    return asked().cause();
  }

  public LocalDate askedOn() {
    return entry.happened().day();
  }

  public Optional<LocalDate> repliedOn() {
    return reply.map(known -> known.happened().day());
  }

  /** Whether a reply would be accepted. */
  public boolean awaitsReply() {
    return status.isOwed() || status == Status.LAPSED;
  }

  /** Returns the question's words; empty if they are withheld from the reader. */
  public Optional<String> text() {
    return textOf(entry, QuestionAsked.TEXT).or(this::standardText);
  }

  private Optional<String> standardText() {
    return switch (cause()) {
      case PERSON, DEFERRAL -> Optional.empty();
      case SEARCH ->
          Optional.of(
              "Please search your records again for everyone in this request. Do you hold any information that you have not already sent?");
      case CORRECTION ->
          Optional.of(
              "A name or date of birth has been corrected since your nil return. Please search your records again. Do you hold any information?");
    };
  }

  /** Returns the reply's words; empty if there is none, or they are withheld from the reader. */
  public Optional<String> replyText() {
    return reply.flatMap(known -> textOf(known, replyKey()));
  }

  /**
   * Whether a reply must say Yes or No to holding information, which its words cannot show. Such a
   * question is a request to search again.
   */
  public boolean asksWhetherHeld(Assessment assessment) {
    return cause().isSearch()
        || AgencyReturn.find(assessment, asked().review(), asked().step(), agency())
            .filter(AgencyReturn::isNil)
            .isPresent();
  }

  /** Returns the reply's Yes or No; empty if it has none, or its words are withheld. */
  public Optional<Boolean> holdsInformation() {
    return reply
        .filter(known -> replyText().isPresent())
        .flatMap(known -> ((QuestionReplied) known.event()).holdsInformation());
  }

  /** Returns the reply's Yes or No, if it has one, followed by its words. */
  public Optional<String> wholeReply() {
    String answer =
        holdsInformation()
            .map(held -> held ? "Yes, we hold information." : "No, we hold no information.")
            .orElse("");
    return replyText().map(text -> (answer + "\n\n" + text).strip());
  }

  /** Returns who gave a reply that the business unit recorded. */
  public Optional<String> replyGivenBy() {
    return reply.flatMap(known -> textOf(known, QuestionReplied.GIVEN_BY));
  }

  /** Returns the sequence numbers of the entries that attached the reply's files. */
  public Set<Long> replyFiles() {
    return reply.map(known -> ((QuestionReplied) known.event()).files()).orElse(Set.of());
  }

  /** Returns the answer key of the reply, by which a restriction names it. */
  public String replyKey() {
    return QuestionReplied.textKey(id());
  }

  /** Whether it is about this agency's return in this step. */
  public boolean isAbout(ReviewStepKey step, String agencyId) {
    return asked().returnKey().equals(step) && agency().equals(agencyId);
  }

  private static Optional<String> textOf(KnownEntry known, String key) {
    return Optional.ofNullable(known.event().answers().get(key)).map(Value::displayText);
  }
}
