package org.candour.web.policy.parts;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.EditablePolicy;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.form.PolicyFormOption;
import org.candour.config.repair.BrokenExampleGroup;
import org.candour.config.repair.ExampleFixer;
import org.candour.config.repair.ExampleProblems;
import org.candour.config.repair.ExampleRemoval;
import org.candour.config.repair.ExampleTitles;
import org.candour.config.repair.FailingExampleGroup;
import org.candour.config.repair.ReferenceReplacement;
import org.candour.domain.framework.Framework;
import org.candour.domain.rule.Rule;

/**
 * A group of a draft's examples that block sending for the same reason, with the fixes that apply
 * to all of them.
 *
 * @param id identifies the group when applying a fix
 * @param title how many there are, and why they fail
 * @param says the rule that changed their outcome; empty if none did
 * @param rule the URL for editing that rule; empty if unavailable
 * @param examples a sample of them
 * @param more the number not listed
 * @param canAddAttendees whether missing attendees can be added to their meetings
 * @param wanted the effect of accepting the current outcomes as expected; empty if that is not
 *     possible
 * @param instead the possible replacements for a removed definition
 * @param without whether they remain valid without the removed rules
 * @param out the number of examples that the removal fix deletes
 */
public record ExampleGroup(
    String id,
    String title,
    String says,
    String rule,
    List<String> examples,
    int more,
    boolean canAddAttendees,
    String wanted,
    List<PolicyFormOption> instead,
    boolean without,
    int out) {
  private static final int SHOWN = 5;

  /** A draft with the results of its examples, from which the groups are derived. */
  record Results(OpenDraft draft, Framework framework, String yaml, ExampleProblems problems) {
    private EditablePolicy text() {
      return draft.read().text().orElseThrow();
    }

    /** Returns the examples that refer to removed definitions. */
    List<BrokenExampleGroup> orphaned() {
      return BrokenExampleGroup.groups(
          problems.frameworkErrors(), yaml, draft.base().text(), text());
    }

    /** Returns the other failing examples, grouped by the rule that changed their outcome. */
    List<FailingExampleGroup> failing() {
      Set<String> lost =
          orphaned().stream()
              .flatMap(brokenExampleGroup -> brokenExampleGroup.examples().stream())
              .collect(Collectors.toSet());
      List<ExampleResult> others =
          problems.failing().stream()
              .filter(
                  exampleResult ->
                      lost.stream().noneMatch(at -> isIn(exampleResult.place().path(), at)))
              // An example that continues from such an example is fixed along with it.
              .filter(
                  exampleResult ->
                      lost.stream().noneMatch(at -> isIn(exampleResult.barred().orElse(""), at)))
              .toList();
      return FailingExampleGroup.groups(others, changedRules());
    }

    private static boolean isIn(String path, String example) {
      return path.equals(example) || path.startsWith(example + ".");
    }

    private List<String> changedRules() {
      return draft.changes().stream()
          .map(changed -> changed.rule())
          .filter(rule -> !rule.isEmpty())
          .distinct()
          .toList();
    }

    /**
     * Returns the examples text with a fix applied to one group, or unchanged if the fix does not
     * apply.
     */
    String applyFix(String group, String how, String other) {
      Optional<FailingExampleGroup> failing =
          failing().stream()
              .filter(failingExampleGroup -> id(failingExampleGroup).equals(group))
              .findFirst();
      Optional<BrokenExampleGroup> lost =
          orphaned().stream()
              .filter(brokenExampleGroup -> id(brokenExampleGroup).equals(group))
              .findFirst();
      ExampleFixer fixer = new ExampleFixer(framework, yaml);
      return switch (how) {
        case "come" -> failing.map(fixer::addMissingAttendees).orElse(yaml);
        case "wanted" -> failing.map(fixer::acceptOutcomes).orElse(yaml);
        case "instead" ->
            lost.filter(
                    brokenExampleGroup ->
                        brokenExampleGroup.replacements(text()).stream()
                            .anyMatch(option -> option.value().equals(other)))
                .map(
                    brokenExampleGroup ->
                        brokenExampleGroup.withReplacement(
                            yaml,
                            ReferenceReplacement.of(
                                draft.base().text(),
                                text(),
                                brokenExampleGroup.list(),
                                brokenExampleGroup.id(),
                                other)))
                .orElse(yaml);
        case "without" ->
            lost.map(brokenExampleGroup -> brokenExampleGroup.withoutRules(yaml)).orElse(yaml);
        case "out" ->
            failing
                .map(FailingExampleGroup::paths)
                .or(() -> lost.map(BrokenExampleGroup::places))
                .flatMap(places -> ExampleRemoval.of(yaml, places))
                .map(ExampleRemoval::text)
                .orElse(yaml);
        default -> yaml;
      };
    }

    List<ExampleGroup> all() {
      FormErrorFormatter formatter = draft.plainChecks();
      return Stream.concat(
              orphaned().stream()
                  .map(brokenExampleGroup -> of(this, formatter, brokenExampleGroup)),
              failing().stream()
                  .map(failingExampleGroup -> of(this, formatter, failingExampleGroup)))
          .toList();
    }
  }

  private static String id(FailingExampleGroup group) {
    return "rule:" + group.rule();
  }

  private static String id(BrokenExampleGroup group) {
    return "gone:" + group.kind() + ":" + group.id();
  }

  private static int out(Results asked, List<String> places) {
    return ExampleRemoval.of(asked.yaml(), places).map(ExampleRemoval::count).orElse(0);
  }

  private static String count(int count) {
    return count == 1 ? "1 example" : count + " examples";
  }

  private static ExampleGroup of(
      Results asked, FormErrorFormatter formatter, BrokenExampleGroup lost) {
    int count = lost.examples().size();
    String verb = count == 1 ? " refers" : " refer";
    Optional<EditablePolicy> text = EditablePolicy.of(asked.yaml());
    List<String> names =
        lost.examples().stream()
            .map(at -> text.map(editablePolicy -> editablePolicy.breadcrumb(at)).orElse(""))
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    boolean amiss = lost.kind().isEmpty();
    return new ExampleGroup(
        id(lost),
        amiss
            ? (count == 0 ? "The examples cannot be read" : "An example contains an error")
            : lost.kind().equals("rule")
                ? count(count) + verb + " to a rule that is no longer in your policy"
                : count(count)
                    + verb
                    + " to “"
                    + formatter.value(lost.id())
                    + "”, which is not in your policy",
        amiss
            ? lost.frameworkErrors().stream()
                .findFirst()
                .map(
                    frameworkError ->
                        "Line "
                            + frameworkError.place().line()
                            + ": "
                            + formatter.line(frameworkError))
                .orElse("")
            : "",
        "",
        names.stream().limit(SHOWN).toList(),
        names.isEmpty() ? 0 : Math.max(0, count - Math.min(SHOWN, names.size())),
        false,
        "",
        lost.replacements(asked.text()),
        lost.onlyListsRemovedRules(),
        out(asked, lost.places()));
  }

  private static ExampleGroup of(
      Results asked, FormErrorFormatter formatter, FailingExampleGroup group) {
    int count = group.results().size();
    Optional<Rule> rule = Optional.ofNullable(asked.framework().rules().get(group.rule()));
    List<String> lines =
        group.results().stream()
            .map(
                exampleResult ->
                    exampleResult.name()
                        + ". "
                        + formatter.withDisplayNames(String.join(" ", exampleResult.differences())))
            .distinct()
            .toList();
    return new ExampleGroup(
        id(group),
        count(count) + (count == 1 ? " does" : " do") + " not give the expected result",
        rule.map(otherRule -> "This is caused by a change to the rule “" + otherRule.says() + "”")
            .or(() -> removedRuleNote(asked.draft(), group.rule()))
            .orElse(""),
        rule.flatMap(otherRule -> asked.text().ruleDefinitionPath(group.rule()))
            .map(at -> asked.draft().sectionUrl(at, group.rule()))
            .orElse(""),
        lines.stream().limit(SHOWN).toList(),
        count - Math.min(SHOWN, lines.size()),
        new ExampleFixer(asked.framework(), asked.yaml()).hasQuorumFailure(group),
        wanted(group),
        List.of(),
        false,
        out(asked, group.paths()));
  }

  private static Optional<String> removedRuleNote(OpenDraft draft, String rule) {
    return draft
        .base()
        .framework()
        .flatMap(before -> Optional.ofNullable(before.rules().get(rule)))
        .map(otherRule -> "This rule is no longer in your policy: “" + otherRule.says() + "”");
  }

  /**
   * Describes the effect of accepting the current outcomes, quoting an example whose title would
   * change.
   */
  private static String wanted(FailingExampleGroup group) {
    List<ExampleResult> exampleResults = group.acceptable();
    return exampleResults.isEmpty()
        ? ""
        : exampleResults.stream()
            .filter(
                exampleResult ->
                    !ExampleTitles.updatedTitle(exampleResult).equals(exampleResult.name()))
            .findFirst()
            .map(
                exampleResult ->
                    "updates the examples to expect the new result, even if it is the opposite of"
                        + " the old one. Their titles will show this, for example: "
                        + ExampleTitles.updatedTitle(exampleResult))
            .orElse("updates the examples to expect the new result. Their titles will not change.");
  }
}
