package org.candour.config.parser;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.candour.config.yaml.YamlNode;

/**
 * The steps of one review, for resolving references: their ids, names, completion events and
 * outcomes.
 */
final class StepSymbolTable {
  private final Map<String, String> events = new LinkedHashMap<>();
  private final Map<String, String> called = new LinkedHashMap<>();
  private final Map<String, Map<String, String>> outcomes = new LinkedHashMap<>();
  private final Set<String> decisions = new LinkedHashSet<>();
  private final Map<String, String> questions = new LinkedHashMap<>();
  private final String referral;
  private final SymbolTable names;

  StepSymbolTable(YamlNode review, SymbolTable names) {
    this(referral(review), below(review, "steps"), names);
    if (review instanceof YamlNode.Keys keys) {
      keys.at("referral").ifPresent(this::gatherQuestions);
    }
  }

  private StepSymbolTable(String referral, Map<String, YamlNode.Entry> steps, SymbolTable names) {
    this.referral = referral;
    this.names = names;
    steps.forEach((id, step) -> gather(id, step.value()));
  }

  /** Returns the table of the case's own duties, which start at the first referral. */
  static StepSymbolTable ofCase(YamlNode root, SymbolTable names) {
    return new StepSymbolTable("the case was referred", below(root, CaseDutiesParser.KEY), names);
  }

  private static String referral(YamlNode review) {
    YamlNode part =
        review instanceof YamlNode.Keys keys ? keys.at("referral").orElse(review) : review;
    return text(part, "event", "the referral was received");
  }

  private void gatherQuestions(YamlNode form) {
    below(form, "asks")
        .forEach((id, entry) -> questions.putIfAbsent(id, text(entry.value(), "name", id)));
  }

  /** Returns the wording of a question, or its id if the review does not ask it. */
  String questionName(String question) {
    return questions.getOrDefault(question, question);
  }

  private void gather(String id, YamlNode step) {
    String name = text(step, "duty", text(step, "decision", text(step, "endorsement", id)));
    called.put(id, name);
    gatherQuestions(step);
    if (step instanceof YamlNode.Keys keys && keys.at("decision").isPresent()) {
      decisions.add(id);
    }
    events.put(id, text(step, "event", "“" + name + "” was completed"));
    Map<String, String> labels = new LinkedHashMap<>();
    for (String key : new String[] {"options", "outcomes", "answers"}) {
      below(step, key)
          .forEach(
              (outcome, entry) ->
                  labels.put(
                      outcome,
                      entry.value() instanceof YamlNode.Text text
                          ? text.text()
                          : text(entry.value(), "name", outcome)));
    }
    outcomes.put(id, labels);
  }

  private static Map<String, YamlNode.Entry> below(YamlNode node, String key) {
    return node instanceof YamlNode.Keys keys
            && keys.at(key).orElse(null) instanceof YamlNode.Keys below
        ? below.entries()
        : Map.of();
  }

  private static String text(YamlNode node, String key, String otherwise) {
    return node.textAt(key).orElse(otherwise);
  }

  /** Returns the description of the referral event. */
  String referral() {
    return referral;
  }

  boolean has(String step) {
    return events.containsKey(step);
  }

  Set<String> ids() {
    return events.keySet();
  }

  /** Returns the description of a step's completion event. */
  String event(String step) {
    return events.getOrDefault(step, step);
  }

  String displayName(String step) {
    return called.getOrDefault(step, step);
  }

  /** Returns the display name of a step's outcome. */
  String displayName(String step, String outcome) {
    return outcomes.getOrDefault(step, Map.of()).getOrDefault(outcome, outcome);
  }

  /** Returns the id, reporting an error if it is not a step of this pathway. */
  String check(YamlNode.Text step) {
    if (!has(step.text())) {
      names.reportUnresolved("step", step, events.keySet());
    }
    return step.text();
  }

  /** Returns the id, reporting an error if it is not a decision of this pathway. */
  String checkDecision(YamlNode.Text step) {
    if (!decisions.contains(step.text())) {
      names.reportUnresolved("decision", step, decisions);
    }
    return step.text();
  }

  /** Returns the id, reporting an error if it is not an outcome of the step. */
  String checkOutcome(String step, YamlNode.Text outcome) {
    Set<String> ids = outcomes.getOrDefault(step, Map.of()).keySet();
    if (has(step) && !ids.contains(outcome.text())) {
      names.reportUnresolved("outcome of “" + step + "”", outcome, ids);
    }
    return outcome.text();
  }
}
