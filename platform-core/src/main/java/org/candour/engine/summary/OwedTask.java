package org.candour.engine.summary;

import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.Owner;
import org.candour.domain.rule.Sentence;
import org.candour.domain.time.DueDates;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.tasks.TaskOwner;

/**
 * A task that has yet to be done. All its text comes from the framework or the service.
 *
 * @param review the review that answers for it; empty if the case has none
 * @param ofReview whether its date is the time limit of the review as a whole
 */
public record OwedTask(
    String review, String step, String name, Party owner, Timing timing, boolean ofReview) {
  /** How long work that has no due date can wait before it is behind. */
  public static final int MONTHS_OF_WAITING = 3;

  /** Names the business unit's task while its request to an agency has reached no one. */
  public static String addContactFor(String agencyName) {
    return "Add a contact for " + agencyName;
  }

  /** What makes a task fall behind. */
  public enum Kind {
    DEADLINE,
    TARGET,
    UNDATED,
    /** A challenge, which is behind until it is answered. */
    CHALLENGE
  }

  /**
   * Who owes a task: a post, a group or an agency, and never a named person.
   *
   * @param name empty for an agency, because that may be one school or surgery
   */
  public record Party(String code, String name) {
    public static final Party BUSINESS_UNIT = of(TaskOwner.BUSINESS_UNIT);

    public static Party of(Owner owner) {
      return of(new TaskOwner(owner.code(), owner.name()));
    }

    public static Party of(TaskOwner owner) {
      return new Party(owner.code(), owner.agency().isPresent() ? "" : owner.label());
    }

    public String nameIn(Framework framework) {
      return code.equals(BUSINESS_UNIT.code())
          ? framework.businessUnitName()
          : StepDeadline.agencyOf(code).map(framework.register()::policyAgencyName).orElse(name);
    }

    /**
     * Returns the name as a sentence has it: a role or group takes "the", and an agency does not.
     */
    public String inSentence(Framework framework) {
      String alone = nameIn(framework);
      return StepDeadline.agencyOf(code).isPresent()
          ? alone
          : "the " + Sentence.nameInSentence(alone.replaceFirst("^[Tt]he ", ""));
    }

    /** Whether it is this body, or its chair. */
    public boolean belongsTo(String body) {
      return code.equals(new Owner.OfBody(body, body).code())
          || code.equals(new Owner.ChairOf(body, body).code());
    }
  }

  /**
   * When a task falls behind.
   *
   * @param first its date before any extension or, if it has none, the day on which it arose
   * @param missed the first date that its agency missed before it was given more time
   * @param national whether a national rule sets the date
   */
  public record Timing(
      Kind kind,
      LocalDate first,
      Optional<LocalDate> missed,
      Instant behindFrom,
      boolean national) {
    /** Returns the timing of a task that is due, or else arose, on a day that has not moved. */
    public static Timing of(Kind kind, LocalDate day) {
      Instant behindFrom =
          switch (kind) {
            case DEADLINE, TARGET -> LondonTime.endOf(day);
            case UNDATED -> LondonTime.endOf(day.plusMonths(MONTHS_OF_WAITING));
            case CHALLENGE -> LondonTime.startOf(day);
          };
      return new Timing(kind, day, Optional.empty(), behindFrom, false);
    }

    Timing asNational() {
      return new Timing(kind, first, missed, behindFrom, true);
    }

    /** Empty if it has no due date. */
    public Optional<DueDates> dates() {
      LocalDate due = LondonTime.lastDay(behindFrom);
      return kind == Kind.DEADLINE || kind == Kind.TARGET
          ? Optional.of(new DueDates(first, missed.orElse(due), due))
          : Optional.empty();
    }

    public boolean isBehind(Instant now) {
      return !now.isBefore(behindFrom);
    }

    public boolean isExtended() {
      return dates().filter(DueDates::isPostponed).isPresent();
    }
  }
}
