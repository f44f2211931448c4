package org.candour.config.plain;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.body.Eligibility;
import org.candour.body.Exclusion;
import org.candour.rule.Rule;
import org.candour.rule.Saying;
import org.candour.rule.Sentence;

/**
 * Describes the conditions of an appointment.
 *
 * @param what the position, as a phrase such as "to the post of Reviewer"
 */
record Eligible(Naming naming, Eligibility asked, String what) {
  private static final String TOPIC = "Who may be appointed";

  /** Adds each condition under its own rule, falling back to the rule of the post, seat or body. */
  void into(Clauses clauses, Rule rule) {
    asked
        .notIf()
        .forEach(one -> clauses.in("not if").say(one.rule().orElse(rule), TOPIC, excluded(one)));
    if (!asked.asks().isEmpty()) {
      clauses.in("appointment asks").say(rule, TOPIC, declared());
    }
    if (!asked.by().isEmpty()) {
      clauses.in("appointed by").say(rule, TOPIC, made());
    }
  }

  /** Describes every condition, for use where there is no rule to attach it to. */
  Stream<Saying> all() {
    return Stream.concat(
        asked.notIf().stream().map(this::excluded),
        Stream.concat(
            asked.asks().isEmpty() ? Stream.empty() : Stream.of(declared()),
            asked.by().isEmpty() ? Stream.empty() : Stream.of(made())));
  }

  /** Returns the first rule that any exclusion has. */
  Optional<Rule> rule() {
    return asked.notIf().stream().flatMap(one -> one.rule().stream()).findFirst();
  }

  private Saying excluded(Exclusion exclusion) {
    return exclusion
        .saying(naming.declared())
        .after("Nobody may be appointed " + what + " of whom");
  }

  private Saying made() {
    return Saying.of(
        "Whoever is appointed "
            + what
            + " is appointed by the holder of the post of "
            + Sentence.or(asked.by().stream().map(naming.register()::postName).toList())
            + ".");
  }

  private Saying declared() {
    List<Saying> questions =
        asked.asks().stream().map(id -> Saying.of(naming.declared().called(id))).toList();
    return new Saying(
        "Before somebody is appointed " + what + ", this must be answered:", questions);
  }
}
