package org.candour.engine.cases;

import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.candour.criteria.Value;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.Due;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.progress.StepStanding.State;
import org.candour.engine.ruling.Judgement;
import org.candour.journal.Happening.Agreed;
import org.candour.journal.Happening.Extended;
import org.candour.pathway.Owner;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Enforcement;
import org.candour.rule.Reason;
import org.candour.time.Civil;
import org.candour.time.Reckoning;

/**
 * Validates a deadline extension: the limit must be extendable, the caller authorised, the new date
 * later and a reason given.
 */
final class ExtensionJudge {
  private ExtensionJudge() {}

  static void judge(Extended it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    context
        .review(it.review(), judgement)
        .flatMap(r -> context.step(r, it.step(), Step.class, judgement))
        .ifPresent(
            standing -> {
              if (possible(it, standing, context, caseFile, judgement)) {
                by(it, standing, context, caseFile, judgement);
              }
            });
  }

  /** Checks that an extension of this length is allowed, regardless of who grants it. */
  static boolean possible(
      Extended it,
      StepStanding standing,
      CaseContext context,
      CaseFile caseFile,
      Judgement judgement) {
    Optional<TimeLimit> limit = limit(it, standing);
    if (limit.isEmpty()) {
      judgement.against(
          Reason.integrity(
                  "rule", "“" + standing.step().name() + "” has no time limit of that rule.")
              .toMend("Choose one of its time limits."));
      return false;
    }
    running(standing, judgement);
    if (!(limit.get().shape() instanceof Shape.SetByCase)) {
      later(it, standing, judgement);
    }
    Optional<Reason> past = past(it, context);
    judgement.against(past);
    if (blank(it.answers().get("reason"))) {
      judgement.against(
          Reason.input("reason", "Give the reason for the new date.")
              .restingOn(limit.get().rule()));
    }
    Optional<TimeLimit.Extension> extension = limit.get().extension();
    if (extension.isEmpty()) {
      judgement.against(fixed(limit.get(), standing));
      return false;
    }
    int given = AgreementJudge.extended(it, caseFile);
    Optional<Reason> against =
        over(it, extension.get(), standing, context)
            .or(() -> usedUp(extension.get(), given, standing))
            .or(
                () ->
                    enough(it, extension.get(), given, standing).isEmpty()
                        ? Optional.of(tooFar(extension.get(), standing, first(it, standing)))
                        : Optional.empty());
    judgement.against(against);
    return against.isEmpty() && past.isEmpty();
  }

  private static Optional<TimeLimit> limit(Extended it, StepStanding standing) {
    return standing.step().limits().stream()
        .filter(l -> l.rule().id().value().equals(it.rule()))
        .findFirst();
  }

  /** An expired deadline cannot be extended, because that would turn late into on time. */
  private static Optional<Reason> over(
      Extended it, TimeLimit.Extension extension, StepStanding standing, CaseContext context) {
    return standing.due().stream()
        .filter(d -> !d.target() && d.rule().id().value().equals(it.rule()))
        .filter(
            d ->
                d.dueBefore()
                    .filter(before -> !context.happened().start().isBefore(before))
                    .isPresent())
        .flatMap(d -> d.day().stream())
        .findFirst()
        .map(
            day ->
                Reason.of(
                        extension.rule().at(Enforcement.REFUSE),
                        "until",
                        "The time for “"
                            + standing.step().name()
                            + "” was over on "
                            + Civil.words(day)
                            + ". More can only be given before that.")
                    .toMend(
                        "Carry on: it is recorded and marked late. If more time was given before"
                            + " then, the business unit records that as a report with that day."));
  }

  /** The new date must not already have passed when the extension was granted. */
  private static Optional<Reason> past(Extended it, CaseContext context) {
    return it.until().isBefore(context.happened().day())
        ? Optional.of(
            Reason.integrity(
                    "until",
                    Civil.words(it.until()) + " had passed by " + context.happened().words() + ".")
                .toMend("Give a day that was still to come."))
        : Optional.empty();
  }

  /** A completed step cannot be extended, because that would silently turn late into on time. */
  private static void running(StepStanding standing, Judgement judgement) {
    boolean done =
        standing.state() == State.MET
            || (standing.state() == State.RETURNED && standing.step() instanceof Step.Endorsement);
    if (done) {
      judgement.against(
          Reason.integrity(
                  "step",
                  "“"
                      + standing.step().name()
                      + "” has already been recorded, so its date no longer changes.")
              .toMend("If what was recorded is wrong, correct that entry."));
    } else if (standing.state() == State.NOT_ASKED && !standing.waitsFor().isEmpty()) {
      judgement.against(standing.waitsFor());
    } else if (standing.state() == State.NOT_ASKED) {
      judgement.against(
          Reason.integrity(
                  "step", "“" + standing.step().name() + "” is not asked for in this case.")
              .toMend("If a fact it turns on is wrong, correct that fact first."));
    }
  }

  private static boolean blank(@org.jspecify.annotations.Nullable Value value) {
    return value == null || (value.open() instanceof Value.Text text && text.text().isBlank());
  }

  /**
   * Extending a fixed limit is always refused, even if missing the limit would only trigger a
   * reminder.
   */
  private static Reason fixed(TimeLimit limit, StepStanding standing) {
    return Reason.of(
            limit.rule().at(Enforcement.REFUSE),
            "rule",
            "The time limit of “" + standing.step().name() + "” cannot be extended.")
        .toMend("If it will be missed, carry on: it is recorded and marked late.");
  }

  private static Optional<Reckoning> first(Extended it, StepStanding standing) {
    return standing.due().stream()
        .filter(d -> !asideTarget(d, standing) && d.rule().id().value().equals(it.rule()))
        .flatMap(d -> d.reckoning().stream())
        .findFirst();
  }

  /** Refuses an extension once the allowed number has been granted. */
  private static Optional<Reason> usedUp(
      TimeLimit.Extension extension, int given, StepStanding standing) {
    return extension.after(given).findAny().isPresent()
        ? Optional.empty()
        : Optional.of(
            Reason.of(
                    extension
                        .inTurn()
                        .reduce((a, b) -> b)
                        .orElseThrow()
                        .rule()
                        .at(Enforcement.REFUSE),
                    "until",
                    "“"
                        + standing.step().name()
                        + "” has been given more time "
                        + (given == 1 ? "once" : given == 2 ? "twice" : given + " times")
                        + ", which is as often as it may be.")
                .toMend("If it will be missed, carry on: it is recorded and marked late."));
  }

  private static List<TimeLimit.Extension> enough(
      Extended it, TimeLimit.Extension extension, int given, StepStanding standing) {
    Optional<Reckoning> first = first(it, standing);
    return extension.after(given).filter(e -> reaches(e, first, it.until())).toList();
  }

  /**
   * Checks that the caller may grant this much time, or that enough members have agreed in a body
   * that may.
   */
  private static void by(
      Extended it,
      StepStanding standing,
      CaseContext context,
      CaseFile caseFile,
      Judgement judgement) {
    TimeLimit.Extension all = limit(it, standing).flatMap(TimeLimit::extension).orElseThrow();
    int given = AgreementJudge.extended(it, caseFile);
    List<TimeLimit.Extension> enough = enough(it, all, given, standing);
    List<Owner> owners = enough.stream().flatMap(e -> e.by().stream()).toList();
    Optional<Owner.OfBody> body =
        owners.stream()
            .filter(Owner.OfBody.class::isInstance)
            .map(Owner.OfBody.class::cast)
            .filter(its -> context.runs() || context.holds(its))
            .findFirst();
    boolean alone = owners.stream().anyMatch(o -> !(o instanceof Owner.OfBody) && context.holds(o));
    boolean told = context.runs() && context.reported();
    if (alone || (told && body.isEmpty())) {
      return;
    }
    if (body.isEmpty() || (context.runs() && !told && !context.holds(body.get()))) {
      authority(all.after(given).toList(), enough, first(it, standing), context)
          .ifPresent(judgement::against);
      return;
    }
    context.together(
        body.get(),
        standing.step(),
        judgement,
        () ->
            new MembersAgreed(
                context,
                body.get(),
                Optional.empty(),
                MembersAgreed.to(
                    Agreed.to(it),
                    AgreementJudge.lastExtended(it.review(), it.step(), it.rule(), caseFile),
                    context,
                    caseFile),
                enough.get(0).rule()));
  }

  /**
   * The maximum is counted from the original due date, however many extensions have been granted.
   */
  private static boolean reaches(
      TimeLimit.Extension extension, Optional<Reckoning> first, LocalDate until) {
    return extension.upTo().isEmpty()
        || first.map(f -> !until.isAfter(f.extendedBy(extension.upTo().get()).day())).orElse(false);
  }

  private static Reason tooFar(
      TimeLimit.Extension extension, StepStanding standing, Optional<Reckoning> first) {
    TimeLimit.Extension most = extension.inTurn().reduce((a, b) -> b).orElseThrow();
    String says =
        first
            .map(
                f ->
                    "“"
                        + standing.step().name()
                        + "” cannot be extended so far. Nobody may give more than "
                        + upTo(most, f)
                        + ".")
            .orElse(
                "“" + standing.step().name() + "” has no date yet, so there is nothing to extend.");
    return Reason.of(most.rule().at(Enforcement.REFUSE), "until", says)
        .toMend(
            first.isPresent()
                ? "Choose an earlier day. If it will be missed, carry on: it is recorded and marked"
                    + " late."
                : "Record first what its date is counted from.");
  }

  private static Optional<Reason> authority(
      List<TimeLimit.Extension> all,
      List<TimeLimit.Extension> enough,
      Optional<Reckoning> first,
      CaseContext context) {
    String who = enough.stream().map(TimeLimit.Extension::who).collect(Collectors.joining(" or "));
    boolean some = all.stream().flatMap(e -> e.by().stream()).anyMatch(context::holds);
    String says =
        some
            ? "This is more time than you may give. Only " + who + " may extend it so far."
            : "Only " + who + " may extend this.";
    String most =
        all.stream()
            .filter(e -> some && e.by().stream().anyMatch(context::holds))
            .flatMap(e -> first.map(f -> " You may give " + upTo(e, f) + ".").stream())
            .collect(Collectors.joining());
    return Optional.of(
        Reason.authority(says + most)
            .restingOn(enough.get(0).rule())
            .toMend(
                "Ask "
                    + who
                    + ". If they have already agreed to it, the business unit can record that as a"
                    + " report."));
  }

  private static String upTo(TimeLimit.Extension extension, Reckoning first) {
    return extension
        .upTo()
        .map(
            most ->
                most.words()
                    + " in all, until "
                    + first.extendedBy(most).date()
                    + ": it was first due on "
                    + first.date())
        .orElse("any time");
  }

  /** Returns whether this is a target date that accompanies a limit under the same rule. */
  private static boolean asideTarget(Due due, StepStanding standing) {
    return due.target()
        && standing.step().limits().stream()
            .anyMatch(l -> l.rule().equals(due.rule()) && !l.target());
  }

  private static void later(Extended it, StepStanding standing, Judgement judgement) {
    standing.due().stream()
        .filter(d -> !asideTarget(d, standing) && d.rule().id().value().equals(it.rule()))
        .flatMap(d -> d.day().stream())
        .filter(day -> !it.until().isAfter(day))
        .findFirst()
        .ifPresent(
            day ->
                judgement.against(
                    Reason.input(
                        "until", "The new day has to be later than " + Civil.words(day) + ".")));
  }
}
