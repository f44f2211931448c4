package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.domain.criteria.Value;
import org.candour.domain.journal.DecisionEvent.MemberAgreed;
import org.candour.domain.journal.ProgressEvent.DeadlineExtended;
import org.candour.domain.pathway.Owner;
import org.candour.domain.pathway.Step;
import org.candour.domain.pathway.TimeLimit;
import org.candour.domain.pathway.TimeLimitShape;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Reason;
import org.candour.domain.time.DeadlineCalculation;
import org.candour.domain.time.LondonTime;
import org.candour.engine.assessment.CaseFile;
import org.candour.engine.assessment.StepDeadline;
import org.candour.engine.assessment.StepStatus;
import org.candour.engine.assessment.StepStatus.State;
import org.candour.engine.validation.ValidationResult;

/**
 * Validates a deadline extension: the limit must be extendable, the caller authorised, the new date
 * later and a reason given.
 */
final class ExtensionValidator {
  private ExtensionValidator() {}

  static void validate(
      DeadlineExtended extended, CaseContext context, CaseFile caseFile, ValidationResult result) {
    context
        .review(extended.review(), result)
        .flatMap(r -> context.step(r, extended.step(), Step.class, result))
        .ifPresent(
            status -> {
              if (checkPreconditions(extended, status, context, caseFile, result)) {
                checkGrantor(extended, status, context, caseFile, result);
              }
            });
  }

  /** Checks that an extension of this length is allowed, regardless of who grants it. */
  static boolean checkPreconditions(
      DeadlineExtended extended,
      StepStatus status,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    Optional<TimeLimit> limit = limit(extended, status);
    if (limit.isEmpty()) {
      result.addViolation(
          Reason.integrity(
                  "rule", "“" + status.step().name() + "” has no deadline under that rule.")
              .withRemedy("Select one of its deadlines."));
      return false;
    }
    requireRunning(status, result);
    if (limit.get().countsFromRequest() && originalCalculation(extended, status).isEmpty()) {
      result.addViolation(
          Reason.integrity(
                  "until", "No agency has been asked yet, so there is no due date to extend.")
              .withRemedy("Request the returns first."));
      return false;
    }
    if (!(limit.get().shape() instanceof TimeLimitShape.SetByCase)) {
      requireLaterDate(extended, limit.get(), status, result);
    }
    Optional<Reason> past = checkNotPast(extended, context);
    result.addViolation(past);
    if (blank(extended.answers().get("reason"))) {
      result.addViolation(
          Reason.input("reason", "Enter a reason for the new date.").withRule(limit.get().rule()));
    }
    Optional<TimeLimit.Extension> extension = limit.get().extension();
    if (extension.isEmpty()) {
      result.addViolation(notExtendable(limit.get(), status));
      return false;
    }
    int given = AgreementValidator.extensionCount(extended, caseFile);
    Optional<Reason> against =
        checkNotExpired(extended, extension.get(), status, context)
            .or(() -> usedUp(extension.get(), given, status))
            .or(
                () ->
                    sufficientExtensions(extended, extension.get(), given, status).isEmpty()
                        ? Optional.of(
                            tooFar(extension.get(), status, originalCalculation(extended, status)))
                        : Optional.empty());
    result.addViolation(against);
    return against.isEmpty() && past.isEmpty();
  }

  private static Optional<TimeLimit> limit(DeadlineExtended extended, StepStatus status) {
    return status.step().limits().stream()
        .filter(l -> l.rule().id().value().equals(extended.rule()))
        .findFirst();
  }

  /** An expired deadline cannot be extended, because that would turn late into on time. */
  private static Optional<Reason> checkNotExpired(
      DeadlineExtended extended,
      TimeLimit.Extension extension,
      StepStatus status,
      CaseContext context) {
    Optional<LocalDate> passedOn =
        status.due().stream()
            .filter(d -> !d.target() && d.rule().id().value().equals(extended.rule()))
            .filter(
                d ->
                    d.dueBefore()
                        .filter(before -> !context.happened().start().isBefore(before))
                        .isPresent())
            .flatMap(d -> d.day().stream())
            .findFirst();
    return passedOn.map(
        day ->
            Reason.of(
                    extension.rule().at(Enforcement.REFUSE),
                    "until",
                    "The deadline for “"
                        + status.step().name()
                        + "” passed on "
                        + LondonTime.format(day)
                        + ". It can only be extended before it passes.")
                .withRemedy(
                    "You can still complete the task, and it will be marked as late."
                        + " If an extension was agreed in time, the business unit can record"
                        + " it as a past event."));
  }

  /** The new date must not already have passed when the extension was granted. */
  private static Optional<Reason> checkNotPast(DeadlineExtended extended, CaseContext context) {
    return extended.until().isBefore(context.happened().day())
        ? Optional.of(
            Reason.integrity(
                    "until",
                    LondonTime.format(extended.until())
                        + " was already in the past on "
                        + context.happened().displayText()
                        + ".")
                .withRemedy("Enter a later date."))
        : Optional.empty();
  }

  /** A completed step cannot be extended, because that would silently turn late into on time. */
  private static void requireRunning(StepStatus status, ValidationResult result) {
    boolean done =
        status.state() == State.MET
            || (status.state() == State.RETURNED && status.step() instanceof Step.Endorsement);
    if (done) {
      result.addViolation(
          Reason.integrity(
                  "step",
                  "“"
                      + status.step().name()
                      + "” has already been completed, so its deadline cannot be changed.")
              .withRemedy("If the record is wrong, correct that entry."));
    } else if (status.state() == State.NOT_ASKED && !status.waitsFor().isEmpty()) {
      result.addViolation(status.waitsFor());
    } else if (status.state() == State.NOT_ASKED) {
      result.addViolation(
          Reason.integrity("step", "“" + status.step().name() + "” is not asked for in this case.")
              .withRemedy("If the case details are wrong, correct them first."));
    }
  }

  private static boolean blank(@org.jspecify.annotations.Nullable Value value) {
    return value == null || (value.open() instanceof Value.Text text && text.text().isBlank());
  }

  /**
   * Extending a fixed limit is always refused, even if missing the limit would only trigger a
   * reminder.
   */
  private static Reason notExtendable(TimeLimit limit, StepStatus status) {
    return Reason.of(
            limit.rule().at(Enforcement.REFUSE),
            "rule",
            "The deadline for “" + status.step().name() + "” cannot be extended.")
        .withRemedy("If you miss it, you can still complete the task. It will be marked as late.");
  }

  private static Optional<DeadlineCalculation> originalCalculation(
      DeadlineExtended extended, StepStatus status) {
    return status.due().stream()
        .filter(d -> !isCompanionTarget(d, status) && d.rule().id().value().equals(extended.rule()))
        .flatMap(d -> d.calculation().stream())
        .min(Comparator.comparing(DeadlineCalculation::day));
  }

  /** Refuses an extension once the allowed number has been granted. */
  private static Optional<Reason> usedUp(
      TimeLimit.Extension extension, int given, StepStatus status) {
    if (extension.after(given).findAny().isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        Reason.of(
                extension.chain().reduce((a, b) -> b).orElseThrow().rule().at(Enforcement.REFUSE),
                "until",
                "“"
                    + status.step().name()
                    + "” has been extended "
                    + Plural.times(given)
                    + ", which is the most that the policy allows.")
            .withRemedy(
                "If you miss it, you can still complete the task. It will be marked as late."));
  }

  private static List<TimeLimit.Extension> sufficientExtensions(
      DeadlineExtended extended, TimeLimit.Extension extension, int given, StepStatus status) {
    Optional<DeadlineCalculation> first = originalCalculation(extended, status);
    return extension.after(given).filter(e -> reaches(e, first, extended.until())).toList();
  }

  /**
   * Checks that the caller may grant this much time, or that enough members have agreed in a body
   * that may.
   */
  private static void checkGrantor(
      DeadlineExtended extended,
      StepStatus status,
      CaseContext context,
      CaseFile caseFile,
      ValidationResult result) {
    TimeLimit.Extension all = limit(extended, status).flatMap(TimeLimit::extension).orElseThrow();
    int given = AgreementValidator.extensionCount(extended, caseFile);
    List<TimeLimit.Extension> enough = sufficientExtensions(extended, all, given, status);
    List<Owner> owners = enough.stream().flatMap(e -> e.by().stream()).toList();
    Optional<Owner.OfBody> body =
        owners.stream()
            .filter(Owner.OfBody.class::isInstance)
            .map(Owner.OfBody.class::cast)
            .filter(ofBody -> context.isBusinessUnit() || context.holds(ofBody))
            .findFirst();
    boolean alone = owners.stream().anyMatch(o -> !(o instanceof Owner.OfBody) && context.holds(o));
    boolean reportedByBusinessUnit = context.isBusinessUnit() && context.reported();
    if (alone || (reportedByBusinessUnit && body.isEmpty())) {
      return;
    }
    if (body.isEmpty()
        || (context.isBusinessUnit() && !reportedByBusinessUnit && !context.holds(body.get()))) {
      authority(all.after(given).toList(), enough, originalCalculation(extended, status), context)
          .ifPresent(result::addViolation);
      return;
    }
    context.checkJointAct(
        body.get(),
        status.step(),
        result,
        () ->
            new MemberConsensusValidator(
                context,
                body.get(),
                Optional.empty(),
                MemberConsensusValidator.to(
                    MemberAgreed.to(extended),
                    AgreementValidator.lastExtended(
                        extended.review(), extended.step(), extended.rule(), caseFile),
                    context,
                    caseFile),
                enough.get(0).rule()));
  }

  /**
   * The maximum is counted from the original due date, however many extensions have been granted.
   */
  private static boolean reaches(
      TimeLimit.Extension extension, Optional<DeadlineCalculation> first, LocalDate until) {
    return extension.ceiling().isEmpty()
        || first
            .map(f -> !until.isAfter(f.extendedBy(extension.ceiling().get()).day()))
            .orElse(false);
  }

  private static Reason tooFar(
      TimeLimit.Extension extension, StepStatus status, Optional<DeadlineCalculation> first) {
    TimeLimit.Extension maximum = extension.chain().reduce((a, b) -> b).orElseThrow();
    String message =
        first
            .map(
                f ->
                    "“"
                        + status.step().name()
                        + "” cannot be extended that far. The longest extension allowed is "
                        + upTo(maximum, f)
                        + ".")
            .orElse(
                "“" + status.step().name() + "” has no due date yet, so it cannot be extended.");
    return Reason.of(maximum.rule().at(Enforcement.REFUSE), "until", message)
        .withRemedy(
            first.isPresent()
                ? "Enter an earlier date. If you miss it, you can still complete the"
                    + " task. It will be marked as late."
                : "First record the event that the deadline is counted from.");
  }

  private static Optional<Reason> authority(
      List<TimeLimit.Extension> all,
      List<TimeLimit.Extension> enough,
      Optional<DeadlineCalculation> first,
      CaseContext context) {
    String authorities =
        enough.stream()
            .map(TimeLimit.Extension::authorityNames)
            .collect(Collectors.joining(" or "));
    boolean mayGrantLess = all.stream().flatMap(e -> e.by().stream()).anyMatch(context::holds);
    String message =
        mayGrantLess
            ? "This is a longer extension than you can give. Only "
                + authorities
                + " can extend it that far."
            : "Only " + authorities + " can extend this deadline.";
    String maximumNotice =
        all.stream()
            .filter(e -> mayGrantLess && e.by().stream().anyMatch(context::holds))
            .flatMap(e -> first.map(f -> " You can give " + upTo(e, f) + ".").stream())
            .collect(Collectors.joining());
    return Optional.of(
        Reason.authority(message + maximumNotice)
            .withRule(enough.get(0).rule())
            .withRemedy(
                "Ask "
                    + authorities
                    + ". If they have already agreed, the business unit can record it as"
                    + " a past event."));
  }

  private static String upTo(TimeLimit.Extension extension, DeadlineCalculation first) {
    return extension
        .ceiling()
        .map(
            maximum ->
                maximum.displayText()
                    + " in total, until "
                    + first.extendedBy(maximum).date()
                    + ": it was originally due on "
                    + first.date())
        .orElse("any extension");
  }

  /** Returns whether this is a target date that accompanies a limit under the same rule. */
  private static boolean isCompanionTarget(StepDeadline due, StepStatus status) {
    return due.target()
        && status.step().limits().stream()
            .anyMatch(l -> l.rule().equals(due.rule()) && !l.target());
  }

  /** Agencies that were asked on different days have different dates, and the first must move. */
  private static void requireLaterDate(
      DeadlineExtended extended, TimeLimit limit, StepStatus status, ValidationResult result) {
    status.due().stream()
        .filter(d -> !isCompanionTarget(d, status) && d.rule().id().value().equals(extended.rule()))
        .flatMap(d -> d.day().stream())
        .min(
            limit.countsFromRequest()
                ? Comparator.<LocalDate>naturalOrder()
                : Comparator.<LocalDate>reverseOrder())
        .filter(day -> !extended.until().isAfter(day))
        .ifPresent(
            day ->
                result.addViolation(
                    Reason.input(
                        "until",
                        "The new due date must be after " + LondonTime.format(day) + ".")));
  }
}
