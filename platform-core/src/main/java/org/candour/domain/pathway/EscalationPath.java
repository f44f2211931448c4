package org.candour.domain.pathway;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Answer;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Facts;
import org.candour.domain.rule.Rule;
import org.candour.domain.time.Limit;

/**
 * The escalation path for a disagreement. Each level settles it or passes it to the next. Levels
 * cannot be skipped, and the last one cannot escalate.
 *
 * @param blocks what is blocked in a case while a disagreement on this path is open
 */
public record EscalationPath(
    String id, String name, Rule rule, List<EscalationLevel> levels, List<Block> blocks) {
  public EscalationPath {
    levels = List.copyOf(levels);
    blocks = List.copyOf(blocks);
  }

  /** Returns the owner of the first applicable level, or empty while that is unknown. */
  public Optional<Owner> settles(Facts facts) {
    return from(1, facts).flatMap(ReachedLevel::owner);
  }

  /** Everyone who may hear a disagreement, at any stage and in any case. */
  public Stream<Owner> owners() {
    return levels.stream().flatMap(level -> level.routes().stream()).map(Route::owner);
  }

  /**
   * Finds the first level, from this number on, that applies to these facts. The search stops at a
   * level whose applicability is unknown, since later levels cannot be relied on.
   *
   * @param number the level to start at, counted from 1
   */
  public Optional<ReachedLevel> from(int number, Facts facts) {
    for (int i = number; i <= levels.size(); i++) {
      EscalationLevel level = levels.get(i - 1);
      Answer isFor = level.appliesTo(facts);
      if (isFor != Answer.NO) {
        return Optional.of(new ReachedLevel(i, level, level.owner(facts)));
      }
    }
    return Optional.empty();
  }

  /**
   * Describes the missing facts needed to identify the owner of the first applicable level from
   * this number on. Empty if the owner is known or no level applies.
   */
  public List<String> missingFacts(int number, Facts facts) {
    return from(number, facts)
        .map(reachedLevel -> reachedLevel.level().missingFacts(facts))
        .orElse(List.of());
  }

  /**
   * A level that a disagreement reaches.
   *
   * @param number the level's number, from 1
   * @param owner its owner; empty while unknown
   */
  public record ReachedLevel(int number, EscalationLevel level, Optional<Owner> owner) {}

  /**
   * One escalation level.
   *
   * @param routes its owner by kind of case; the first matching route applies
   * @param within the time allowed from when the level is reached; empty if unlimited
   * @param rule its own rule; if empty, the path's rule applies
   */
  public record EscalationLevel(List<Route> routes, Optional<Limit> within, Optional<Rule> rule) {
    public EscalationLevel {
      routes = List.copyOf(routes);
    }

    /** Returns whether any route applies to these facts. */
    Answer appliesTo(Facts facts) {
      return routes.stream()
          .map(route -> route.appliesTo(facts))
          .filter(answer -> answer != Answer.NO)
          .findFirst()
          .orElse(Answer.NO);
    }

    /** Returns the owner, or empty while the applicable route is unknown. */
    Optional<Owner> owner(Facts facts) {
      return routes.stream()
          .filter(route -> route.appliesTo(facts) != Answer.NO)
          .findFirst()
          .filter(route -> route.appliesTo(facts) == Answer.YES)
          .map(Route::owner);
    }

    /** Returns the owner or, while the applicable route is unknown, each that it could be. */
    public List<Owner> possibleOwners(Facts facts) {
      List<Owner> owners = new ArrayList<>();
      for (Route route : routes) {
        Answer applies = route.appliesTo(facts);
        if (applies != Answer.NO) {
          owners.add(route.owner());
        }
        if (applies == Answer.YES) {
          break;
        }
      }
      return owners.stream().distinct().toList();
    }

    private List<String> missingFacts(Facts facts) {
      return routes.stream()
          .filter(route -> route.appliesTo(facts) != Answer.NO)
          .limit(1)
          .flatMap(route -> route.onlyWhen().stream())
          .flatMap(criterion -> criterion.evaluate(facts).because(Answer.NOT_KNOWN).stream())
          .toList();
    }
  }

  /**
   * Something that is blocked while a disagreement is open.
   *
   * @param rule the rule that blocks it
   * @param moves the blocked steps or outcomes in the disputed review
   * @param reviews the review types that may not begin in the same case
   * @param openedBy the owners whose settlement lifts the block; empty means any
   * @param unless a condition that permits it anyway, such as who directed it; empty if there is no
   *     exception
   */
  public record Block(
      Rule rule,
      List<StepMatcher> moves,
      Set<String> reviews,
      List<Owner> openedBy,
      Optional<Criterion> unless) {
    public Block {
      moves = List.copyOf(moves);
      reviews = Set.copyOf(reviews);
      openedBy = List.copyOf(openedBy);
    }

    /** Returns whether a settlement by this owner lifts the block. */
    public boolean isLiftedBy(Optional<Owner> settled) {
      return openedBy.isEmpty()
          || openedBy.stream()
              .anyMatch(owner -> settled.map(by -> by.code().equals(owner.code())).orElse(false));
    }
  }

  /** The owner of a level and the cases that it applies to. */
  public record Route(Optional<Criterion> onlyWhen, Owner owner) {
    private Answer appliesTo(Facts facts) {
      return onlyWhen.map(c -> c.evaluate(facts).answer()).orElse(Answer.YES);
    }
  }
}
