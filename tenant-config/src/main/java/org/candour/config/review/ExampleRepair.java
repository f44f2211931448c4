package org.candour.config.review;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.candour.application.common.store.policy.PolicyText;
import org.candour.config.edit.YamlLayout;
import org.candour.config.example.Example;
import org.candour.config.example.ExampleResult;
import org.candour.config.example.SetupRepair;
import org.candour.config.repair.DraftExampleRunner;
import org.candour.config.repair.ExampleChanges;
import org.candour.config.repair.ExampleProblems;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;

/**
 * A draft's examples after everything incidental has been repaired, with the problems that remain
 * for its author to decide.
 *
 * @param framework the draft, backdated so that the examples can run
 * @param original the text before it was repaired
 * @param examples the repaired text
 * @param repaired the number of examples that were changed
 */
public record ExampleRepair(
    Framework framework, String original, String examples, int repaired, ExampleProblems problems) {
  /** The key under which a difference in a message is reported. */
  private static final List<String> WORDS = List.of();

  /** The expectations that give names rather than ids. */
  private static final Set<String> BY_NAME = Set.of("tells", "missing", "settles");

  /**
   * Runs and repairs the examples.
   *
   * @param since the date from which the draft is treated as in force
   */
  public static ExampleRepair of(DraftComparison comparison, String examples, LocalDate since) {
    Framework framework = DraftExampleRunner.backdated(comparison.framework(), since);
    Function<String, ExampleProblems> run =
        text ->
            ExampleProblems.of(
                framework,
                comparison.draft().examples(),
                new PolicyText(comparison.text().yaml(), text));
    ExampleProblems problems = run.apply(examples);
    if (problems.equals(ExampleProblems.none()) || YamlLayout.of(examples).isEmpty()) {
      return new ExampleRepair(framework, examples, examples, 0, problems);
    }
    String text = examples;
    Map<String, String> lineage = replacedRules(comparison);
    for (Map.Entry<String, String> rule : lineage.entrySet()) {
      if (!framework.rules().containsKey(rule.getValue())) {
        text =
            ExampleEdits.update(
                text,
                Map.of(
                    ExampleEdits.EXAMPLES, ExampleEdits.replacing(rule.getValue(), rule.getKey())));
      }
    }
    if (!problems.frameworkErrors().isEmpty()) {
      text =
          ExampleEdits.withoutDangling(
              text, DraftExampleRunner.of(framework, text).frameworkErrors());
    }
    Set<String> failing = ids((text.equals(examples) ? problems : run.apply(text)).failing());
    for (Map.Entry<String, String> rule : lineage.entrySet()) {
      text =
          following(
              framework,
              splitting(framework, text, failing, rule.getValue(), rule.getKey()),
              failing,
              rule.getValue(),
              rule.getKey());
    }
    DraftExampleRunner runner = DraftExampleRunner.of(framework, text);
    if (runner.frameworkErrors().stream()
        .noneMatch(error -> error.location().path().contains(".rows["))) {
      text =
          ExampleEdits.adjusted(
              text, new SetupRepair(runner.examples(), framework, runner.calendar()).of(failing));
    }
    text = withCurrentLabels(framework, text, failing, renamed(comparison));
    return text.equals(examples)
        ? new ExampleRepair(framework, examples, examples, 0, problems)
        : new ExampleRepair(
            framework,
            examples,
            text,
            ExampleChanges.between(examples, text).size(),
            run.apply(text));
  }

  private static Set<String> ids(List<ExampleResult> results) {
    return results.stream().map(ExampleResult::id).collect(Collectors.toSet());
  }

  /**
   * Returns the former rule of each section that has been given a new one, by the new rule's id.
   */
  private static Map<String, String> replacedRules(DraftComparison comparison) {
    Map<String, String> replaced = new LinkedHashMap<>();
    for (PolicyPath section : comparison.text().ruledSections()) {
      Optional<String> fresh =
          comparison
              .text()
              .ruleAt(section)
              .filter(id -> !comparison.oldFramework().rules().containsKey(id));
      if (fresh.isPresent() && !section.isWithin("rules")) {
        comparison.oldText().ruleAt(section).ifPresent(old -> replaced.put(fresh.get(), old));
      }
    }
    return replaced;
  }

  /**
   * Divides the expected dates of a rule that governed several limits, one of which has its own
   * now.
   */
  private static String splitting(
      Framework framework, String text, Set<String> failing, String old, String now) {
    YamlLayout layout = YamlLayout.of(text).orElseThrow();
    Map<String, Function<PolicyNode, Object>> changes = new HashMap<>();
    for (ExampleResult result : DraftExampleRunner.of(framework, text).failingOf(failing)) {
      String at = ExampleEdits.expectations(layout, result) + ".due";
      Object left = result.now().getOrDefault(List.of("due", old), "");
      List<String> moved =
          new ArrayList<>(
              List.of(layout.value(at + "." + old).orElse("").toString().split(", ", -1)));
      if (!left.equals("")
          && moved.removeAll(List.of(left.toString().split(", ", -1)))
          && !moved.isEmpty()) {
        changes.put(at, due -> due.orEmpty().put(old, left).put(now, String.join(", ", moved)));
      }
    }
    return changes.isEmpty() ? text : ExampleEdits.update(text, changes);
  }

  /** Points examples at a section's new rule, where that brings them closer to passing. */
  private static String following(
      Framework framework, String text, Set<String> failing, String old, String now) {
    YamlLayout layout = YamlLayout.of(text).orElseThrow();
    List<ExampleResult> before = DraftExampleRunner.of(framework, text).failingOf(failing);
    Map<String, Function<PolicyNode, Object>> changes = new HashMap<>();
    before.stream()
        .map(ExampleRepair::exampleOf)
        .filter(
            at ->
                layout
                    .text(at)
                    .filter(source -> source.contains(old) && !source.contains(now))
                    .isPresent())
        .forEach(at -> changes.put(at, ExampleEdits.replacing(old, now)));
    if (changes.isEmpty()) {
      return text;
    }
    DraftExampleRunner trial = DraftExampleRunner.of(framework, ExampleEdits.update(text, changes));
    List<ExampleResult> after =
        trial.failingOf(
            trial.examples().all().stream()
                .map(Example::id)
                .filter(id -> changes.containsKey("examples." + id.replaceFirst("\\[.*", "")))
                .toList());
    changes.keySet().removeIf(at -> distance(after, at) >= distance(before, at));
    return ExampleEdits.update(text, changes);
  }

  private static String exampleOf(ExampleResult result) {
    return result.location().path().replaceFirst("\\.rows\\[.*", "");
  }

  /** Measures how far an example is from passing. A deadline that is missing counts twice. */
  private static long distance(List<ExampleResult> results, String example) {
    return results.stream()
        .filter(result -> exampleOf(result).equals(example))
        .mapToLong(
            result ->
                result.differences().size()
                    + result.now().values().stream()
                        .filter(value -> value.equals("") || value.equals("none"))
                        .count()
                    + (result.now().isEmpty() ? 10 : 0))
        .sum();
  }

  /** Updates quoted messages and lists of seats, which only repeat the policy's own names. */
  private static String withCurrentLabels(
      Framework framework, String text, Set<String> failing, Map<String, String> renamed) {
    YamlLayout layout = YamlLayout.of(text).orElseThrow();
    Map<String, Function<PolicyNode, Object>> changes = new HashMap<>();
    for (ExampleResult result : DraftExampleRunner.of(framework, text).failingOf(failing)) {
      String then = ExampleEdits.expectations(layout, result);
      if (result.differences().stream()
              .anyMatch(difference -> difference.startsWith("Expected the words"))
          && result.now().containsKey(WORDS)) {
        changes.put(then + ".says", ExampleEdits.removal());
      }
      result
          .now()
          .forEach(
              (key, value) -> {
                if (key.size() == 2 && key.get(0).equals("seats")) {
                  changes.put(then + ".seats." + key.get(1), old -> value);
                } else if (!key.isEmpty() && BY_NAME.contains(key.get(0))) {
                  changes.put(
                      then + "." + String.join(".", key),
                      old -> old.mapTexts(name -> withNewName(name, renamed)));
                }
              });
    }
    return changes.isEmpty() ? text : ExampleEdits.update(text, changes);
  }

  private static String withNewName(String text, Map<String, String> renamed) {
    return renamed.entrySet().stream()
        .filter(name -> text.endsWith(name.getKey()))
        .findFirst()
        .map(name -> text.substring(0, text.length() - name.getKey().length()) + name.getValue())
        .orElse(text);
  }

  /** Returns the new name of everything that the draft renames, by its old name. */
  private static Map<String, String> renamed(DraftComparison comparison) {
    Map<String, String> names = new LinkedHashMap<>();
    for (String path : comparison.text().layout().paths()) {
      if (path.matches("(agencies|posts|bodies)\\..*\\.name|(tags|outside)\\.[^.]+")) {
        String now = comparison.text().layout().value(path).orElseThrow().toString();
        comparison
            .oldText()
            .layout()
            .value(path)
            .filter(old -> !old.equals(now))
            .ifPresent(old -> names.put(old.toString(), now));
      }
    }
    return names;
  }
}
