package org.candour.web.policy.parts;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.example.Result;
import org.candour.config.form.Manuscript;
import org.candour.config.form.Pick;
import org.candour.config.form.PlainChecks;
import org.candour.config.mending.ExampleFaults;
import org.candour.config.mending.ExampleMending;
import org.candour.config.mending.ExampleTitles;
import org.candour.config.mending.ExamplesOut;
import org.candour.config.mending.Failing;
import org.candour.config.mending.InsteadOf;
import org.candour.config.mending.LostExamples;
import org.candour.framework.Framework;
import org.candour.rule.Rule;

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
 * @param comes whether missing attendees can be added to their meetings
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
    boolean comes,
    String wanted,
    List<Pick> instead,
    boolean without,
    int out) {
  private static final int SHOWN = 5;

  /** A draft with the results of its examples, from which the groups are derived. */
  record Asked(OpenDraft draft, Framework framework, String yaml, ExampleFaults faults) {
    private Manuscript text() {
      return draft.read().text().orElseThrow();
    }

    /** Returns the examples that refer to removed definitions. */
    List<LostExamples> lost() {
      return LostExamples.groups(faults.defects(), yaml, draft.base().text(), text());
    }

    /** Returns the other failing examples, grouped by the rule that changed their outcome. */
    List<Failing> failing() {
      Set<String> lost =
          lost().stream().flatMap(one -> one.examples().stream()).collect(Collectors.toSet());
      List<Result> others =
          faults.failing().stream()
              .filter(one -> lost.stream().noneMatch(at -> isIn(one.place().path(), at)))
              // An example that continues from such an example is fixed along with it.
              .filter(one -> lost.stream().noneMatch(at -> isIn(one.barred().orElse(""), at)))
              .toList();
      return Failing.groups(others, changed());
    }

    private static boolean isIn(String path, String example) {
      return path.equals(example) || path.startsWith(example + ".");
    }

    private List<String> changed() {
      return draft.changes().stream()
          .map(one -> one.rule())
          .filter(rule -> !rule.isEmpty())
          .distinct()
          .toList();
    }

    /**
     * Returns the examples text with a fix applied to one group, or unchanged if the fix does not
     * apply.
     */
    String mended(String group, String how, String other) {
      Optional<Failing> failing =
          failing().stream().filter(one -> id(one).equals(group)).findFirst();
      Optional<LostExamples> lost =
          lost().stream().filter(one -> id(one).equals(group)).findFirst();
      ExampleMending mending = new ExampleMending(framework, yaml);
      return switch (how) {
        case "come" -> failing.map(mending::comeToo).orElse(yaml);
        case "wanted" -> failing.map(mending::wanted).orElse(yaml);
        case "instead" ->
            lost.filter(one -> one.instead(text()).stream().anyMatch(p -> p.value().equals(other)))
                .map(
                    one ->
                        one.with(
                            yaml,
                            InsteadOf.of(draft.base().text(), text(), one.list(), one.id(), other)))
                .orElse(yaml);
        case "without" -> lost.map(one -> one.withoutRules(yaml)).orElse(yaml);
        case "out" ->
            failing
                .map(Failing::places)
                .or(() -> lost.map(LostExamples::places))
                .flatMap(places -> ExamplesOut.of(yaml, places))
                .map(ExamplesOut::text)
                .orElse(yaml);
        default -> yaml;
      };
    }

    List<ExampleGroup> all() {
      PlainChecks plain = draft.plain();
      return Stream.concat(
              lost().stream().map(one -> of(this, plain, one)),
              failing().stream().map(one -> of(this, plain, one)))
          .toList();
    }
  }

  private static String id(Failing group) {
    return "rule:" + group.rule();
  }

  private static String id(LostExamples group) {
    return "gone:" + group.kind() + ":" + group.id();
  }

  private static int out(Asked asked, List<String> places) {
    return ExamplesOut.of(asked.yaml(), places).map(ExamplesOut::count).orElse(0);
  }

  private static String count(int count) {
    return count == 1 ? "1 example" : count + " examples";
  }

  private static ExampleGroup of(Asked asked, PlainChecks plain, LostExamples lost) {
    int count = lost.examples().size();
    String verb = count == 1 ? " speaks" : " speak";
    Optional<Manuscript> text = Manuscript.of(asked.yaml());
    List<String> names =
        lost.examples().stream()
            .map(at -> text.map(its -> its.trail(at)).orElse(""))
            .filter(name -> !name.isEmpty())
            .distinct()
            .toList();
    boolean amiss = lost.kind().isEmpty();
    return new ExampleGroup(
        id(lost),
        amiss
            ? (count == 0 ? "The examples cannot be read" : "An example is written wrongly")
            : lost.kind().equals("rule")
                ? count(count) + verb + " for a rule that your policy no longer has"
                : count(count)
                    + verb
                    + " of “"
                    + plain.value(lost.id())
                    + "”, which your policy does not have",
        amiss
            ? lost.defects().stream()
                .findFirst()
                .map(one -> "Line " + one.place().line() + ": " + plain.line(one))
                .orElse("")
            : "",
        "",
        names.stream().limit(SHOWN).toList(),
        names.isEmpty() ? 0 : Math.max(0, count - Math.min(SHOWN, names.size())),
        false,
        "",
        lost.instead(asked.text()),
        lost.standsWithout(),
        out(asked, lost.places()));
  }

  private static ExampleGroup of(Asked asked, PlainChecks plain, Failing group) {
    int count = group.results().size();
    Optional<Rule> rule = Optional.ofNullable(asked.framework().rules().get(group.rule()));
    List<String> lines =
        group.results().stream()
            .map(one -> one.name() + ". " + plain.words(String.join(" ", one.differences())))
            .distinct()
            .toList();
    return new ExampleGroup(
        id(group),
        count(count) + (count == 1 ? " comes" : " come") + " out otherwise than expected",
        rule.map(its -> "The rule that changed this is “" + its.says() + "”")
            .or(() -> gone(asked.draft(), group.rule()))
            .orElse(""),
        rule.flatMap(its -> asked.text().stated(group.rule()))
            .map(at -> asked.draft().part(at, group.rule()))
            .orElse(""),
        lines.stream().limit(SHOWN).toList(),
        count - Math.min(SHOWN, lines.size()),
        new ExampleMending(asked.framework(), asked.yaml()).lacksSomebody(group),
        wanted(group),
        List.of(),
        false,
        out(asked, group.places()));
  }

  private static Optional<String> gone(OpenDraft draft, String rule) {
    return draft
        .base()
        .framework()
        .flatMap(before -> Optional.ofNullable(before.rules().get(rule)))
        .map(its -> "This rule is no longer in your policy: “" + its.says() + "”");
  }

  /**
   * Describes the effect of accepting the current outcomes, quoting an example whose title would
   * change.
   */
  private static String wanted(Failing group) {
    List<Result> some = group.wantable();
    return some.isEmpty()
        ? ""
        : some.stream()
            .filter(one -> !ExampleTitles.now(one).equals(one.name()))
            .findFirst()
            .map(
                one ->
                    "makes them expect what comes out now, also where that is the opposite of"
                        + " before. Their titles say so, such as: "
                        + ExampleTitles.now(one))
            .orElse("makes them expect what comes out now. Their titles stay as they are.");
  }
}
