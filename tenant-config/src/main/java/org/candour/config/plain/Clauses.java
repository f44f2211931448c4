package org.candour.config.plain;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.candour.framework.Beside;
import org.candour.rule.Rule;
import org.candour.rule.Saying;

/** Collects a chapter's statements, grouped by rule in order of first appearance. */
final class Clauses {
  private final Naming naming;
  private final Map<Rule, List<Statement>> stated;
  private final Predicate<Beside> there;
  private final String at;

  /** Creates a collector for a document path and everything under it. */
  Clauses(Naming naming, String path) {
    this(naming, path, one -> one.within(path));
  }

  /**
   * Creates a collector for a document path, with a filter that selects the additional rules to
   * include.
   */
  Clauses(Naming naming, String path, Predicate<Beside> there) {
    this(naming, path, there, new LinkedHashMap<>());
  }

  private Clauses(
      Naming naming, String at, Predicate<Beside> there, Map<Rule, List<Statement>> stated) {
    this.naming = naming;
    this.at = at;
    this.there = there;
    this.stated = stated;
  }

  /** Returns a view that attributes statements to a child key. */
  Clauses in(String key) {
    return from(at + "." + key);
  }

  /** Returns a view that attributes statements to another path. */
  Clauses from(String path) {
    return new Clauses(naming, path, there, stated);
  }

  /** Returns the document path being described. */
  String at() {
    return at;
  }

  void say(Rule rule, String topic, String says) {
    say(rule, topic, Saying.of(says));
  }

  void say(Rule rule, String topic, String says, List<Saying> parts) {
    say(rule, topic, new Saying(says, parts));
  }

  void say(Rule rule, String topic, Saying saying) {
    boolean whole = saying.parts().isEmpty() && !saying.says().matches("(?s).*[.!?]");
    add(rule, new Statement(topic, saying.says() + (whole ? "." : ""), saying.parts(), false, at));
  }

  /** Adds a statement that the framework sets nothing here. */
  void silent(Rule rule, String topic, String says) {
    add(rule, new Statement(topic, says, List.of(), true, at));
  }

  /** Adds a statement unless the rule already has the same one in this chapter. */
  private void add(Rule rule, Statement statement) {
    List<Statement> its = stated.computeIfAbsent(rule, r -> new ArrayList<>());
    if (its.stream().noneMatch(statement::says)) {
      its.add(statement);
    }
  }

  List<Clause> all() {
    return stated.entrySet().stream()
        .map(e -> new Clause(e.getKey(), naming.beside(e.getKey(), there), e.getValue()))
        .toList();
  }
}
