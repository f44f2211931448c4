package org.candour.engine.summary;

import java.time.LocalDate;
import java.util.Locale;
import java.util.Optional;
import org.candour.domain.time.LondonTime;
import org.candour.engine.validation.KnownEntry;

/**
 * Something in a review that the board should know about. It names no person, and all its text
 * comes from the framework or the service.
 *
 * @param step the id of its step; empty if it has none
 * @param subject what it is about: its step's name, the partners who were absent, the work that was
 *     not done, or the rules that were set aside
 * @param owner who owed the work, or made the decision
 * @param arose the day on which it counts
 * @param timing its dates, if it is about a time limit or a dated return
 * @param settlement empty while work or an answer is owed
 */
public record ExceptionItem(
    Detail detail,
    String step,
    String subject,
    OwingParty owner,
    LocalDate arose,
    Optional<Timing> timing,
    Optional<Settlement> settlement) {

  /** The five kinds of exception. */
  public enum Kind {
    LIMIT_MISSED("Time limit missed"),
    LIMIT_EXTENDED("Time limit extended"),
    RETURN_LATE("Return late"),
    DEPARTURE("Departure from procedure"),
    DISAGREEMENT("Disagreement");

    private final String label;

    Kind(String label) {
      this.label = label;
    }

    public String label() {
      return label;
    }

    /** Returns its name in links and the API, such as {@code limit-missed}. */
    public String code() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** What happened, within a kind. */
  public enum Detail {
    FIRST_LIMIT_MISSED(Kind.LIMIT_MISSED, "first time limit"),
    NATIONAL_LIMIT_MISSED(Kind.LIMIT_MISSED, "other national limit"),
    FIRST_LIMIT_EXTENDED(Kind.LIMIT_EXTENDED, "first time limit"),
    NATIONAL_LIMIT_EXTENDED(Kind.LIMIT_EXTENDED, "other national limit"),
    RETURN_LATE(Kind.RETURN_LATE, "sent late"),
    RETURN_NOT_SENT(Kind.RETURN_LATE, "not sent"),
    OVERRIDE_AT_DECISION(Kind.DEPARTURE, "override"),
    OVERRIDE_ELSEWHERE(Kind.DEPARTURE, "override"),
    INQUORATE(Kind.DEPARTURE, "inquorate"),
    AGAINST_CRITERIA(Kind.DEPARTURE, "against the criteria"),
    /** The policy only recommends the partner's presence, so the decision was not inquorate. */
    WITHOUT_PARTNER(Kind.DEPARTURE, "without a partner"),
    /** A decision closed steps that had not been done, and gave no reason. */
    WORK_NOT_DONE(Kind.DEPARTURE, "work not done"),
    MEMBER_DISSENT(Kind.DISAGREEMENT, "member"),
    PANEL_DISAGREED(Kind.DISAGREEMENT, "national Panel"),
    SCRUTINEER_CHALLENGE(Kind.DISAGREEMENT, "scrutineer"),
    /** A worksheet's "Disagree" that raised no challenge, so no one was asked to answer it. */
    AUDIT_VERDICT(Kind.DISAGREEMENT, "scrutineer");

    private final Kind kind;
    private final String label;

    Detail(Kind kind, String label) {
      this.kind = kind;
      this.label = label;
    }

    public Kind kind() {
      return kind;
    }

    /** Returns the words under which it is counted, which several details can share. */
    public String label() {
      return label;
    }

    /** Whether the board is told which review had it. The others are only counted. */
    public boolean isNamed() {
      return kind != Kind.RETURN_LATE && this != OVERRIDE_ELSEWHERE && this != AUDIT_VERDICT;
    }
  }

  /**
   * When work was due and done.
   *
   * @param firstDue its date before any extension
   * @param lateBy such as "29 working days"; empty unless it was done late
   */
  public record Timing(
      LocalDate firstDue, LocalDate due, Optional<LocalDate> done, Optional<String> lateBy) {

    public boolean isExtended() {
      return due.isAfter(firstDue);
    }

    Timing asAt(LocalDate day) {
      return done.filter(day::isBefore).isPresent()
          ? new Timing(firstDue, due, Optional.empty(), Optional.empty())
          : this;
    }
  }

  /**
   * When nothing more was owed.
   *
   * @param recorded when that was entered, from which it is new to the board even if backdated
   * @param answer the service's words for the answer to a disagreement; otherwise empty
   */
  public record Settlement(LocalDate day, LocalDate recorded, String answer) {

    static Settlement on(LocalDate day) {
      return new Settlement(day, day, "");
    }

    static Settlement by(KnownEntry entry) {
      return on(entry.happened().day()).enteredWith(entry);
    }

    Settlement enteredWith(KnownEntry entry) {
      LocalDate entered = LondonTime.dayOf(entry.entry().metadata().recorded());
      return entered.isAfter(recorded) ? new Settlement(day, entered, answer) : this;
    }

    Settlement answering(String words) {
      return new Settlement(day, recorded, words);
    }
  }

  public Kind kind() {
    return detail.kind();
  }

  public boolean isOwed() {
    return settlement.isEmpty();
  }

  /** Returns the day from which the board's list names it; empty if it is owed or only counted. */
  public Optional<LocalDate> namedFrom() {
    return settlement.filter(any -> detail.isNamed()).map(Settlement::recorded);
  }

  ExceptionItem about(String other) {
    return new ExceptionItem(detail, step, other, owner, arose, timing, settlement);
  }

  ExceptionItem settled(Optional<Settlement> other) {
    return new ExceptionItem(detail, step, subject, owner, arose, timing, other);
  }

  Optional<ExceptionItem> asAt(LocalDate day) {
    return arose.isAfter(day)
        ? Optional.empty()
        : Optional.of(
            new ExceptionItem(
                detail,
                step,
                subject,
                owner,
                arose,
                timing.map(dates -> dates.asAt(day)),
                settlement.filter(settled -> !settled.day().isAfter(day))));
  }
}
