package org.candour.engine;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.form.Field;
import org.candour.domain.form.FieldKind;
import org.candour.domain.form.Option;
import org.candour.domain.form.PathwayQuestion;
import org.candour.domain.rule.Citation;
import org.candour.domain.rule.Enforcement;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleId;

/**
 * Factory methods for the rules, questions and criteria of the fictional partnership's framework.
 */
public final class RuleFixtures {
  private RuleFixtures() {}

  public static Rule rule(String id, String message) {
    return rule(id, message, Enforcement.REFUSE);
  }

  static Rule rule(String id, String message, Enforcement level) {
    Citation place = new Citation("Northshire handbook", "page 1");
    return new Rule(new RuleId(id), message, level, place, Optional.empty());
  }

  static Criterion yes(String fact, String label) {
    return new Criterion.FactIs(fact, Set.of("yes"), label);
  }

  static Criterion no(String fact, String label) {
    return new Criterion.FactIs(fact, Set.of("no"), label);
  }

  public static Field field(String id, String label, FieldKind kind, String... options) {
    List<Option> list = List.of(options).stream().map(o -> new Option(o, "“" + o + "”")).toList();
    return new Field(id, label, Optional.empty(), kind, list, false);
  }

  /** A field whose values may be erased. */
  static Field personal(String id, String label, FieldKind kind) {
    return new Field(id, label, Optional.empty(), kind, List.of(), true);
  }

  static PathwayQuestion must(Field field, Rule rule, String... onlyFor) {
    return new PathwayQuestion(
        field, Optional.of(rule), Set.of(onlyFor), Optional.empty(), Set.of());
  }

  /** Creates a question that accepts only this answer. */
  static PathwayQuestion mustBe(Field field, Rule rule, String answer) {
    return new PathwayQuestion(
        field, Optional.of(rule), Set.of(), Optional.empty(), Set.of(answer));
  }

  public static PathwayQuestion may(Field field) {
    return new PathwayQuestion(field, Optional.empty(), Set.of(), Optional.empty(), Set.of());
  }
}
