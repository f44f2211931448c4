package org.candour.config.plain;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.body.Mode;
import org.candour.form.Option;
import org.candour.framework.Business;
import org.candour.pathway.Guard;
import org.candour.pathway.Owner;
import org.candour.pathway.ReasonOwed;
import org.candour.pathway.ReviewType;
import org.candour.pathway.Step;
import org.candour.rule.Rule;
import org.candour.rule.Saying;
import org.candour.rule.Sentence;

/** Builds the chapter for one step: its owner, prerequisites, deadlines and outcomes. */
final class StepChapter {
  private final Naming naming;
  private final ReviewType type;
  private final Step step;
  private final Rule rule;
  private final Clauses clauses;

  StepChapter(Naming naming, ReviewType type, Step step) {
    this.naming = naming;
    this.type = type;
    this.step = step;
    this.rule = step.rule();
    this.clauses =
        new Clauses(
            naming,
            type.isOfCase()
                ? "case duties." + step.id()
                : "reviews." + type.id() + ".steps." + step.id());
  }

  Chapter chapter() {
    who();
    if (step.guard().onlyWhen().isPresent()) {
      clauses
          .in("when")
          .say(rule, "When", new PlainCondition(naming, step.guard().onlyWhen()).said(""));
    }
    after();
    apart();
    new StepLimits(naming, step, this::called).into(clauses);
    type.mails(step.id())
        .reminders()
        .ifPresent(
            ladder ->
                StandingChapter.reminders(
                    "Whoever has to do this", ladder, clauses.in("reminders")));
    new StepOutcomes(naming, type, step, clauses).say();
    new Questions(naming, step.asks(), StepOutcomes.of(step)).into(clauses, rule);
    return new Chapter(
        type.isOfCase() ? "case-" + step.id() : "review-" + type.id() + "-" + step.id(),
        (type.isOfCase() ? "Duty of the case: " : "Step: ") + step.name(),
        clauses.at(),
        clauses.all(),
        List.of());
  }

  /**
   * Describes special conditions: applying after closure, separation of duties, required reasons
   * and hidden steps.
   */
  private void apart() {
    if (step.guard().evenWhenClosed()) {
      clauses
          .in("even when closed")
          .say(
              rule,
              "When",
              type.isOfCase()
                  ? "It is asked for even when every review of the case has ended."
                  : "It is asked for even when the review has ended.");
    }
    for (Guard.Apart apart : step.guard().apart()) {
      clauses
          .in(apart.agency() ? "other agency than" : "other person than")
          .say(
              rule,
              "Who",
              "It is for somebody "
                  + (apart.agency() ? "of another agency" : "else")
                  + " than whoever "
                  + apart.step().map(id -> "did " + Naming.quoted(called(id))).orElse("referred")
                  + ".");
    }
    if (!step.guard().answered().isEmpty()) {
      clauses
          .in("only who answered")
          .say(
              rule,
              "Who",
              "It is asked only of those of them who answered this:",
              step.guard().answered().stream().map(this::way).toList());
    }
    step.guard().reasons().forEach(this::reason);
    Set<String> blind = type.blind().getOrDefault(step.id(), Set.of());
    if (!blind.isEmpty()) {
      clauses
          .in("blind to")
          .say(
              rule,
              "Who",
              "Until both are done, whoever does this sees nothing of "
                  + Sentence.or(
                      blind.stream().sorted().map(this::called).map(Naming::quoted).toList())
                  + ".");
    }
  }

  private void reason(ReasonOwed its) {
    String held =
        its.held()
            .map(
                mode ->
                    mode == Mode.REMOTE
                        ? " when nobody with a seat is in the room"
                        : " when the body meets in person")
            .orElse("");
    clauses
        .in("takes a reason")
        .say(
            its.rule(),
            "When a reason is owed",
            new PlainCondition(naming, its.onlyWhen()).beside("It takes a reason" + held));
  }

  private String called(String id) {
    return Naming.step(type, id);
  }

  private void who() {
    String who = step.owner().said();
    if (step instanceof Step.Obligation duty) {
      clauses.in("who").say(rule, "Who", duty(who));
      if (duty.byReferral()) {
        clauses
            .in("done by referral")
            .say(rule, "When", "The referral is this. Nothing more has to be recorded.");
      }
      if (!duty.tells().isEmpty()) {
        clauses
            .in("tells")
            .say(rule, "Who is told", "This tells: " + Sentence.and(duty.told()) + ".");
      }
      type.mails(step.id())
          .notice()
          .ifPresent(
              says ->
                  clauses
                      .in("notice says")
                      .say(rule, "Who is told", "By mail it says: " + Naming.quoted(says) + "."));
    } else if (step instanceof Step.Decision decision) {
      clauses
          .in("who")
          .say(rule, "Who", "It is for " + who + " to decide this" + business(decision) + ".");
      if (decision.businessWhen().isPresent()) {
        clauses
            .in("business when")
            .say(
                rule,
                "Who",
                decision
                    .businessWhen()
                    .get()
                    .saying(naming.facts())
                    .after("It is business of that kind only where"));
      }
      if (decision.recommends()) {
        clauses
            .in("recommends")
            .say(rule, "Who", "It is a recommendation to whoever decides next.");
      }
    } else if (step instanceof Step.Endorsement endorsement) {
      clauses
          .in("who")
          .say(
              rule,
              "Who",
              "It is for "
                  + who
                  + " to answer the decision "
                  + Naming.quoted(called(endorsement.of()))
                  + ", which stays that of whoever made it.");
    } else {
      throw new IllegalStateException("nothing is said of " + step.getClass());
    }
  }

  private String duty(String who) {
    return step.owner() instanceof Owner.ByAgency each
        ? Sentence.start(each.name()) + " must do this, for itself."
        : Sentence.start(who) + " must do this.";
  }

  private String business(Step.Decision decision) {
    Optional<String> kind =
        decision.owner() instanceof Owner.OfBody body
            ? decision
                .business()
                .flatMap(
                    id ->
                        Optional.ofNullable(naming.framework().bodies().get(body.body()))
                            .map(its -> its.business().get(id))
                            .map(Business::name))
                .or(decision::business)
            : decision.business();
    return kind.map(name -> ", as business of this kind: " + name).orElse("");
  }

  private void after() {
    List<Guard.After> ways = step.guard().after();
    if (step instanceof Step.Endorsement) {
      clauses
          .in("after")
          .say(
              rule,
              "Comes after",
              "It can begin once that decision has been made. It falls away with that decision.");
    } else if (step.guard().ways().findAny().isEmpty()) {
      clauses
          .in("after")
          .say(
              rule,
              "Comes after",
              type.isOfCase()
                  ? "It can begin as soon as the case has been referred, whatever review follows."
                  : "It can begin as soon as the review has.");
    }
    if (!ways.isEmpty()) {
      ways(ways);
    }
    if (!step.guard().either().isEmpty()) {
      clauses
          .in("after one of")
          .say(
              rule,
              "Comes after",
              "It can begin as soon as one of these is so, and falls away when none of them can"
                  + " be:",
              step.guard().either().stream().map(this::way).toList());
    }
  }

  private void ways(List<Guard.After> ways) {
    clauses
        .in("after")
        .say(
            rule,
            "Comes after",
            ways.size() == 1
                ? "It can begin once this is done:"
                : "It can begin once these are done:",
            ways.stream().map(this::way).toList());
    if (ways.stream().anyMatch(way -> !way.outcomes().isEmpty())) {
      clauses
          .in("after")
          .say(rule, "Comes after", "It falls away when another answer was given there.");
    }
  }

  private Saying way(Guard.After way) {
    String name = Naming.quoted(called(way.step()));
    return Saying.of(
        way.outcomes().isEmpty()
            ? name + ", whatever came of it"
            : name + ", with this answer: " + outcomes(way));
  }

  private String outcomes(Guard.After way) {
    List<Option> all = type.step(way.step()).map(StepOutcomes::of).orElse(List.of());
    return Sentence.or(
        all.stream()
            .filter(option -> way.outcomes().contains(option.id()))
            .map(option -> Naming.quoted(option.label()))
            .toList());
  }
}
