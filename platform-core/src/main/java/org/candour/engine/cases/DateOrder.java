package org.candour.engine.cases;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.engine.progress.Assessment;
import org.candour.engine.progress.CaseFile;
import org.candour.engine.progress.ReviewStanding;
import org.candour.engine.progress.StepStanding;
import org.candour.engine.ruling.Judgement;
import org.candour.engine.ruling.KnownEntry;
import org.candour.journal.Happening;
import org.candour.journal.Happening.Corrected;
import org.candour.journal.Happening.DayPlanned;
import org.candour.journal.Happening.DecisionMade;
import org.candour.journal.Happening.DisagreementSettled;
import org.candour.journal.Happening.EndorsementGiven;
import org.candour.journal.Happening.Extended;
import org.candour.journal.Happening.SittingPlanned;
import org.candour.journal.Happening.StepDone;
import org.candour.journal.StepOf;
import org.candour.pathway.Anchor;
import org.candour.pathway.Guard.After;
import org.candour.pathway.Shape;
import org.candour.pathway.Step;
import org.candour.pathway.TimeLimit;
import org.candour.rule.Reason;
import org.candour.time.On;
import org.candour.time.When;

/**
 * Validates that no event is dated before its prerequisites: the referral, the steps it follows and
 * the decision it answers. A duty that can arise before the referral, such as a notice counted from
 * first awareness, has no prerequisite.
 */
record DateOrder(ReviewStanding review) {

  static void judge(Happening what, CaseContext context, CaseFile caseFile, Judgement judgement) {
    FactOrder.judge(what, context, caseFile, judgement);
    if (what instanceof Corrected it) {
      corrected(it, context, caseFile, judgement);
    } else if (!(what instanceof Extended)) {
      StepOf.in(what)
          .flatMap(of -> in(context, of))
          .ifPresent(
              at ->
                  judgement.against(
                      at.order().tooEarly(at.step().step(), day(what, context), "happened")));
    }
  }

  private record Place(DateOrder order, StepStanding step) {}

  private static Optional<Place> in(CaseContext context, StepOf of) {
    return context
        .assessment()
        .review(of.review())
        .flatMap(r -> r.step(of.step()).map(s -> new Place(new DateOrder(r), s)));
  }

  /**
   * A plan is compared by date only: a meeting that starts at nine may decide a matter received at
   * ten.
   */
  private static When day(Happening what, CaseContext context) {
    if (what instanceof SittingPlanned it) {
      return new On(it.on().day());
    }
    return what instanceof DayPlanned it ? it.on() : context.happened();
  }

  /**
   * A corrected time must be neither before the entry's prerequisites nor after the steps that
   * depend on it.
   */
  private static void corrected(
      Corrected it, CaseContext context, CaseFile caseFile, Judgement judgement) {
    Optional<When> when =
        Optional.ofNullable(it.answers().get(Corrected.HAPPENED)).flatMap(v -> v.moment());
    Optional<Happening> what =
        KnownEntry.upTo(context.assessment().knownAt(), caseFile.journal()).stream()
            .filter(k -> k.place() == it.place() && k.stands())
            .map(KnownEntry::what)
            .findFirst();
    if (!it.field().equals(Corrected.HAPPENED) || when.isEmpty() || what.isEmpty()) {
      return;
    }
    if (what.get() instanceof Happening.ReviewOpened opened) {
      Assessment now = context.assessment();
      boolean first = now.reviews().stream().findFirst().equals(now.review(opened.review()));
      Stream.concat(
              now.review(opened.review()).stream(), first ? now.itself().stream() : Stream.empty())
          .forEach(r -> judgement.against(new DateOrder(r).referralAfter(when.get())));
    } else if (!(what.get() instanceof Extended)) {
      StepOf.in(what.get())
          .flatMap(of -> in(context, of))
          .ifPresent(
              at -> {
                judgement.against(
                    at.order().tooEarly(at.step().step(), when.get(), Corrected.HAPPENED));
                judgement.against(at.order().tooLate(at.step(), it.place(), when.get()));
                if (standsBy(what.get())) {
                  new Timing(context.framework(), at.step(), judgement).corrected(when.get());
                }
              });
    }
  }

  /**
   * Returns whether the event completes its step. Plans and disagreements can be recorded on any
   * day.
   */
  private static boolean standsBy(Happening what) {
    return what instanceof StepDone
        || what instanceof DecisionMade
        || what instanceof EndorsementGiven
        || what instanceof DisagreementSettled;
  }

  /** A named event and its time. */
  private record Event(String name, When when) {}

  private List<Reason> tooEarly(Step step, When when, String field) {
    return restsOn(step)
        .filter(event -> when.last().isBefore(event.when().start()))
        .limit(1)
        .map(
            event ->
                Reason.integrity(
                        field,
                        "“"
                            + step.name()
                            + "” cannot be before "
                            + event.name()
                            + ", which was on "
                            + event.when().words()
                            + ". You gave "
                            + when.words()
                            + ".")
                    .toMend("Check the date. If the other date is wrong, correct that first."))
        .toList();
  }

  private Stream<Event> restsOn(Step step) {
    List<Event> events = new ArrayList<>();
    if (restsOnReferral(step)) {
      events.add(new Event("the referral", review.opened()));
    }
    before(step)
        .flatMap(id -> review.step(id).stream())
        .filter(s -> s.state() == StepStanding.State.MET)
        .forEach(s -> s.met().ifPresent(m -> events.add(new Event(quoted(s), m))));
    step.guard().either().stream()
        .flatMap(after -> review.step(after.step()).stream())
        .filter(s -> s.state() == StepStanding.State.MET)
        .flatMap(s -> s.met().map(m -> new Event(quoted(s), m)).stream())
        .min(Comparator.comparing(event -> event.when().start()))
        .ifPresent(events::add);
    return events.stream();
  }

  private static String quoted(StepStanding step) {
    return "“" + step.step().name() + "”";
  }

  /** Returns the steps that a step follows, and the decision that an endorsement answers. */
  private static Stream<String> before(Step step) {
    Stream<String> after = step.guard().after().stream().map(After::step);
    return step instanceof Step.Endorsement endorsement
        ? Stream.concat(after, Stream.of(endorsement.of()))
        : after;
  }

  private static boolean restsOnReferral(Step step) {
    List<Anchor> anchors =
        step.limits().stream()
            .map(TimeLimit::shape)
            .map(Shape::anchors)
            .flatMap(List::stream)
            .flatMap(Anchor::parts)
            .toList();
    return !(step instanceof Step.Obligation)
        || before(step).findAny().isPresent()
        || !step.guard().either().isEmpty()
        || (!anchors.isEmpty() && anchors.stream().allMatch(Anchor.Referral.class::isInstance));
  }

  private List<Reason> referralAfter(When when) {
    return later(
        "The referral",
        when,
        review.steps().stream().filter(s -> restsOnReferral(s.step())).toList());
  }

  /**
   * Only the entry that currently completes a step has dependants; earlier entries for that step do
   * not.
   */
  private List<Reason> tooLate(StepStanding step, long place, When when) {
    return step.place().filter(p -> p == place).isEmpty()
        ? List.of()
        : later(
            quoted(step),
            when,
            review.steps().stream()
                .filter(s -> before(s.step()).anyMatch(step.step().id()::equals))
                .toList());
  }

  private static List<Reason> later(String what, When when, List<StepStanding> resting) {
    return resting.stream()
        .filter(s -> s.state() == StepStanding.State.MET)
        .filter(s -> s.met().map(m -> m.last().isBefore(when.start())).orElse(false))
        .limit(1)
        .map(
            s ->
                Reason.integrity(
                        Corrected.HAPPENED,
                        what
                            + " cannot be after "
                            + quoted(s)
                            + ", which rests on it and was on "
                            + s.met().map(When::words).orElse("")
                            + ". You gave "
                            + when.words()
                            + ".")
                    .toMend("Check the date. If the other date is wrong, correct that first."))
        .toList();
  }
}
