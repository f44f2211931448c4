package org.candour.pathway;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.criteria.Answer;
import org.candour.criteria.Criterion;
import org.candour.criteria.Facts;
import org.candour.criteria.Finding;
import org.candour.form.Ask;
import org.candour.form.Option;
import org.candour.rule.Rule;

/** One step of a review's pathway. */
public sealed interface Step permits Step.Obligation, Step.Decision, Step.Endorsement {
  /** Its id within the review type. */
  String id();

  /** What people call it. */
  String name();

  /** The rule it rests on. */
  Rule rule();

  /** When it belongs to the review and can begin. */
  Guard guard();

  /** Its time limits, each with a rule of its own. */
  List<TimeLimit> limits();

  /** Who owes it or decides it. */
  Owner owner();

  /** What is asked when it is done. */
  List<Ask> asks();

  /** What follows for the review when it comes to this, beside the steps after it. */
  default Sequel sequel(String outcome) {
    if (this instanceof Decision its) {
      return its.option(outcome).map(Choice::sequel).orElse(Sequel.none());
    }
    return this instanceof Endorsement its
        ? its.outcome(outcome).map(EndorsementOutcome::sequel).orElse(Sequel.none())
        : Sequel.none();
  }

  /**
   * Whether its owner has to read the whole review: to decide, to endorse, or to carry the review
   * out. Sending a notice, or answering for one agency, needs less.
   */
  default boolean needsWholeReview() {
    if (!(this instanceof Obligation duty)) {
      return true;
    }
    boolean named =
        owner() instanceof Owner.HolderOf
            || owner() instanceof Owner.OfBody
            || owner() instanceof Owner.ChairOf;
    return named && duty.tells().isEmpty();
  }

  /** Whether it may come to something that ends the review. */
  default boolean mayClose() {
    if (this instanceof Decision its) {
      return its.options().stream().anyMatch(o -> o.sequel().closes());
    }
    return this instanceof Endorsement its
        && its.outcomes().stream().anyMatch(o -> o.sequel().closes());
  }

  /** The conditions of its parts: a part is for those cases alone. */
  default Stream<Criterion> partly() {
    return Stream.of(
            limits().stream().flatMap(limit -> limit.onlyWhen().stream()),
            guard().reasons().stream().flatMap(reason -> reason.onlyWhen().stream()),
            this instanceof Decision its ? its.businessWhen().stream() : Stream.<Criterion>empty())
        .flatMap(conditions -> conditions);
  }

  /** How it comes round again, when it does. */
  default Optional<Shape.Again> again() {
    return limits().stream()
        .map(TimeLimit::shape)
        .filter(Shape.Again.class::isInstance)
        .map(Shape.Again.class::cast)
        .findFirst();
  }

  /**
   * Somebody must do something.
   *
   * @param answers the ways to answer it, where silence is none of them; empty: it is done or not
   * @param tells who is told by doing it; empty: it is no notice
   * @param byReferral whether the referral itself is it, so that nothing more has to be recorded
   * @param involving the answers by which an agency says that it is involved: it is asked from then
   *     on like one that was named
   * @param agreedFirst whether the answer of an agency goes only once a manager of that agency, who
   *     did not write it, has agreed
   */
  record Obligation(
      String id,
      String name,
      Rule rule,
      Guard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<Ask> asks,
      List<Option> answers,
      List<Owner> tells,
      boolean byReferral,
      Set<String> involving,
      boolean agreedFirst)
      implements Step {
    public Obligation {
      limits = List.copyOf(limits);
      answers = List.copyOf(answers);
      asks = owner instanceof Owner.ByAgency ? WhatIsKnown.askedWith(asks, answers) : asks;
      asks = List.copyOf(asks);
      tells = List.copyOf(tells);
      involving = Set.copyOf(involving);
    }

    /** Who is told by doing it, in words. */
    public List<String> told() {
      return tells.stream().map(Owner::name).toList();
    }

    /**
     * Whether this answer says it all: it is not the first, which gives what was asked for, and
     * nothing has to be answered besides.
     */
    public boolean saysItAll(String answer) {
      return !answers.get(0).id().equals(answer)
          && asks.stream()
              .filter(ask -> ask.rule().isPresent())
              .allMatch(ask -> !ask.onlyFor().isEmpty() && !ask.onlyFor().contains(answer));
    }

    /** A duty to which nobody else has to agree before it is done. */
    public Obligation(
        String id,
        String name,
        Rule rule,
        Guard guard,
        List<TimeLimit> limits,
        Owner owner,
        List<Ask> asks,
        List<Option> answers,
        List<Owner> tells,
        boolean byReferral,
        Set<String> involving) {
      this(
          id, name, rule, guard, limits, owner, asks, answers, tells, byReferral, involving, false);
    }

    /** A duty that is done by itself and involves nobody. */
    public Obligation(
        String id,
        String name,
        Rule rule,
        Guard guard,
        List<TimeLimit> limits,
        Owner owner,
        List<Ask> asks,
        List<Option> answers,
        List<Owner> tells) {
      this(id, name, rule, guard, limits, owner, asks, answers, tells, false, Set.of());
    }
  }

  /**
   * A body or a post holder chooses.
   *
   * @param ladder where a disagreement goes; empty: the framework sets none
   * @param recommends whether it is only a recommendation to whoever decides next
   * @param business the kind of business it is for the body that decides; empty: none in particular
   * @param businessWhen the cases in which it is of that kind; empty: every case
   */
  record Decision(
      String id,
      String name,
      Rule rule,
      Guard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<Ask> asks,
      List<Choice> options,
      Optional<String> ladder,
      boolean recommends,
      Optional<String> business,
      Optional<Criterion> businessWhen)
      implements Step {
    public Decision {
      limits = List.copyOf(limits);
      asks = List.copyOf(asks);
      options = List.copyOf(options);
    }

    /** A decision on no kind of business in particular. */
    public Decision(
        String id,
        String name,
        Rule rule,
        Guard guard,
        List<TimeLimit> limits,
        Owner owner,
        List<Ask> asks,
        List<Choice> options,
        Optional<String> ladder,
        boolean recommends) {
      this(
          id,
          name,
          rule,
          guard,
          limits,
          owner,
          asks,
          options,
          ladder,
          recommends,
          Optional.empty(),
          Optional.empty());
    }

    /**
     * The kind of business it is in a case with these facts. While that is not known it counts as
     * that kind.
     */
    public Optional<String> businessIn(Facts facts) {
      return business.filter(
          kind -> businessWhen.map(c -> c.judge(facts).answer() != Answer.NO).orElse(true));
    }

    /** Why it cannot be told yet of which kind it is; empty when it can. */
    public Optional<String> businessNotKnown(Facts facts) {
      return businessWhen
          .filter(c -> !c.readsErased(facts))
          .map(c -> c.judge(facts))
          .filter(found -> found.answer() == Answer.NOT_KNOWN)
          .map(Finding::why);
    }

    /** The option of this id. */
    public Optional<Choice> option(String option) {
      return options.stream().filter(o -> o.id().equals(option)).findFirst();
    }
  }

  /**
   * A second person or body answers a decision without owning it.
   *
   * @param of the decision it answers
   * @param silence what no answer means once a limit has passed
   * @param returns how often it may send the decision back; empty: as often as it likes
   */
  record Endorsement(
      String id,
      String name,
      Rule rule,
      Guard guard,
      List<TimeLimit> limits,
      Owner owner,
      List<Ask> asks,
      String of,
      List<EndorsementOutcome> outcomes,
      Silence silence,
      Optional<Integer> returns)
      implements Step {
    public Endorsement {
      limits = List.copyOf(limits);
      asks = List.copyOf(asks);
      outcomes = List.copyOf(outcomes);
    }

    /** An endorsement that may send the decision back as often as it likes. */
    public Endorsement(
        String id,
        String name,
        Rule rule,
        Guard guard,
        List<TimeLimit> limits,
        Owner owner,
        List<Ask> asks,
        String of,
        List<EndorsementOutcome> outcomes,
        Silence silence) {
      this(id, name, rule, guard, limits, owner, asks, of, outcomes, silence, Optional.empty());
    }

    /** What no answer comes to; empty when it is waited for. */
    public Optional<EndorsementOutcome> silent() {
      return silence == Silence.AGREES
          ? first(EndorsementOutcome.Effect.PASSES)
          : silence == Silence.REFUSES
              ? first(EndorsementOutcome.Effect.RETURNS)
              : Optional.empty();
    }

    private Optional<EndorsementOutcome> first(EndorsementOutcome.Effect effect) {
      return outcomes.stream().filter(o -> o.effect() == effect).findFirst();
    }

    /** Whether it may no longer send the decision back, having done so this often. */
    public boolean hasSentBack(int times) {
      return returns.map(most -> times >= most).orElse(false);
    }

    /** Its outcomes as a body chooses between them at a meeting. */
    public List<Choice> options() {
      return outcomes.stream()
          .map(o -> new Choice(o.id(), o.label(), Optional.empty(), Optional.empty(), Set.of()))
          .toList();
    }

    /** The outcome of this id. */
    public Optional<EndorsementOutcome> outcome(String outcome) {
      return outcomes.stream().filter(o -> o.id().equals(outcome)).findFirst();
    }
  }
}
