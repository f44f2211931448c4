package org.candour.engine.progress;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.candour.criteria.Facts;
import org.candour.criteria.Value;
import org.candour.engine.actions.ActionPlan;
import org.candour.rule.Reason;
import org.candour.rule.Rule;

/**
 * What stands, what is due, what may be done and why, for one case.
 *
 * @param knownAt as known at this instant: entries recorded later are not seen
 * @param about lateness is judged at this instant
 * @param itself the duties of the case itself, whatever review follows; empty where its framework
 *     has none
 * @param findings what a correction or a breach leaves to be looked at again
 * @param mistake that the case was opened by mistake, and is owed nothing
 * @param toLookAt which of the findings are on the work list of the business unit
 * @param plan what its reviews recommend, and what is done about it
 */
public record Assessment(
    Instant knownAt,
    Instant about,
    Optional<String> reference,
    Facts facts,
    List<ReviewStanding> reviews,
    Optional<ReviewStanding> itself,
    List<Attention> findings,
    Optional<OpenedByMistake> mistake,
    List<ToLookAt> toLookAt,
    ActionPlan plan) {
  public Assessment {
    reviews = List.copyOf(reviews);
    findings = List.copyOf(findings);
    toLookAt = List.copyOf(toLookAt);
  }

  /** A case that was meant, with nothing for the business unit to look at. */
  public Assessment(
      Instant knownAt,
      Instant about,
      Optional<String> reference,
      Facts facts,
      List<ReviewStanding> reviews,
      Optional<ReviewStanding> itself,
      List<Attention> findings) {
    this(
        knownAt,
        about,
        reference,
        facts,
        reviews,
        itself,
        findings,
        Optional.empty(),
        List.of(),
        ActionPlan.none());
  }

  /** The same where it was opened by mistake: nothing is asked for, due or to be looked at. */
  public Assessment openedBy(OpenedByMistake its) {
    return new Assessment(
        knownAt,
        about,
        reference,
        facts,
        reviews.stream().map(r -> r.owedNothing(its.reason())).toList(),
        itself.map(r -> r.owedNothing(its.reason())),
        List.of(),
        Optional.of(its),
        List.of(),
        ActionPlan.none());
  }

  /** The same once it is erased: what is no longer known asks for nothing anew. */
  public Assessment erased(Reason why) {
    return new Assessment(
        knownAt,
        about,
        reference,
        facts,
        reviews.stream().map(r -> r.owedNothing(why)).toList(),
        itself.map(r -> r.owedNothing(why)),
        List.of(),
        mistake,
        List.of(),
        plan);
  }

  /**
   * Whether no step is left. A duty of the case itself keeps it open once it is asked for; that it
   * is not known whether it is does not. So does a referral that began nothing, until somebody has
   * looked at it.
   */
  public boolean concluded() {
    return itself.stream()
            .flatMap(its -> its.steps().stream())
            .noneMatch(s -> s.state() == StepStanding.State.OPEN)
        && reviews.stream().flatMap(r -> r.steps().stream()).allMatch(StepStanding::isDone)
        && toLookAt.stream().noneMatch(ToLookAt::referral);
  }

  /** The same with what an act answers besides: its own guards go by it. */
  public Assessment knowing(Map<String, Value> more) {
    if (more.isEmpty()) {
      return this;
    }
    Map<String, Value> all = new HashMap<>(facts.values());
    all.putAll(more);
    Facts known = new Facts(all);
    return new Assessment(
        knownAt,
        about,
        reference,
        known,
        reviews.stream().map(r -> r.testedOn(known)).toList(),
        itself,
        findings,
        mistake,
        toLookAt,
        plan);
  }

  /** The same under the reference that it is given at last. */
  public Assessment called(String given) {
    return new Assessment(
        knownAt,
        about,
        Optional.of(given),
        facts,
        reviews,
        itself,
        findings,
        mistake,
        toLookAt,
        plan);
  }

  /** The same without these steps and what may be done on them. */
  public Assessment without(List<Unseen> unseen) {
    return new Assessment(
        knownAt,
        about,
        reference,
        facts,
        reviews.stream().map(r -> r.without(unseen)).toList(),
        itself,
        findings,
        mistake,
        toLookAt,
        plan);
  }

  /** The same with each review as it is shown to one reader. */
  public Assessment showing(UnaryOperator<ReviewStanding> how) {
    return new Assessment(
        knownAt,
        about,
        reference,
        facts,
        reviews.stream().map(how).toList(),
        itself,
        findings,
        mistake,
        toLookAt,
        plan);
  }

  /** Every review, and after them the case itself where it has duties of its own. */
  public List<ReviewStanding> all() {
    return Stream.concat(reviews.stream(), itself.stream()).toList();
  }

  /** The same with nothing in it but which reviews there are. */
  public Assessment withheld() {
    return new Assessment(
        knownAt,
        about,
        reference,
        Facts.none(),
        reviews.stream().map(ReviewStanding::withheld).toList(),
        Optional.empty(),
        List.of());
  }

  /** The standing of one review; without an id that of the case itself. */
  public Optional<ReviewStanding> review(String id) {
    return all().stream().filter(r -> r.review().equals(id)).findFirst();
  }

  /** Everything that is due and not done, of the case itself and in all reviews, soonest first. */
  public List<Due> open() {
    return all().stream()
        .flatMap(r -> r.due().stream())
        .filter(Due::isOpen)
        .sorted(Due.SOONEST)
        .toList();
  }

  /**
   * An entry that the business unit has to look at, on its work list until it has.
   *
   * @param since when the entry was recorded
   * @param referral whether it is a referral that began nothing, which keeps the case open
   * @param rule the rule that was not kept
   */
  public record ToLookAt(long place, Instant since, boolean referral, Optional<Rule> rule) {}

  /** Something to look at again, with the entry it speaks of. */
  public record Attention(long place, Reason reason) {}
}
