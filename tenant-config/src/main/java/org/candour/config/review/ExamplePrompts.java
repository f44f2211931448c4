package org.candour.config.review;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.edit.ExampleRemoval;
import org.candour.config.edit.YamlLayout;
import org.candour.config.error.FrameworkError;
import org.candour.config.example.ExampleResult;
import org.candour.config.form.FormErrorFormatter;
import org.candour.config.prose.PolicyChanges;
import org.candour.config.repair.BrokenExampleGroup;
import org.candour.config.repair.DraftExampleRunner;
import org.candour.config.repair.ExampleFixer;
import org.candour.config.repair.ExampleProblems;
import org.candour.config.repair.FailingExampleGroup;
import org.candour.config.repair.ReferenceReplacement;
import org.candour.config.review.DraftQuestion.Choice;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.DecisionOption;
import org.candour.domain.pathway.Step;
import org.candour.domain.rule.Plural;
import org.candour.domain.time.LondonTime;

/** Asks one question for each result of the examples that a draft changes. */
final class ExamplePrompts {
  static final String NO = "no";
  private static final String YES = "yes";
  private static final String REPLACE = "replace:";
  private static final Choice NOT_INTENDED = new Choice(NO, "No, I will change the policy");
  private static final Pattern DAY = Pattern.compile("\\d{4}-\\d{2}-\\d{2}");
  private static final Map<String, String> STATES =
      Map.of(
          "open",
          "ready to start",
          "waits",
          "waiting for an earlier step",
          "met",
          "completed",
          "not asked",
          "not needed");

  private final DraftComparison comparison;
  private final ExampleRepair repair;
  private final Framework framework;
  private final FormErrorFormatter names;
  private final Optional<YamlLayout> layout;

  ExamplePrompts(DraftComparison comparison, ExampleRepair repair) {
    this.comparison = comparison;
    this.repair = repair;
    this.framework = repair.framework();
    this.names = FormErrorFormatter.of(comparison.draft(), comparison.base());
    this.layout =
        repair.problems().equals(ExampleProblems.none())
            ? Optional.empty()
            : YamlLayout.of(repair.examples());
  }

  List<Prompt> all() {
    if (layout.isEmpty()) {
      return List.of();
    }
    List<BrokenExampleGroup> broken =
        broken(repair.examples(), repair.problems().frameworkErrors());
    Set<String> lost =
        broken.stream().flatMap(group -> group.examples().stream()).collect(Collectors.toSet());
    Map<String, List<ExampleResult>> groups = new LinkedHashMap<>();
    Set<String> changed =
        comparison.sentences().stream()
            .map(PolicyChanges.Changed::rule)
            .collect(Collectors.toSet());
    for (ExampleResult result : repair.problems().failing()) {
      String path = result.location().path();
      boolean fixedWithAnother =
          lost.stream()
              .anyMatch(
                  at ->
                      PolicyPath.of(path).isWithin(at)
                          || PolicyPath.of(result.barred().orElse("")).isWithin(at));
      if (result.wasRun() && !fixedWithAnother && layout.get().has(path)) {
        groups.computeIfAbsent(cause(result, changed), cause -> new ArrayList<>()).add(result);
      }
    }
    return Stream.concat(
            broken.stream().filter(group -> !group.examples().isEmpty()).map(this::prompt),
            groups.entrySet().stream().map(group -> prompt(group.getKey(), group.getValue())))
        .toList();
  }

  private List<BrokenExampleGroup> broken(String examples, List<FrameworkError> errors) {
    return BrokenExampleGroup.groups(errors, examples, comparison.base().text(), comparison.text());
  }

  /** Steps that now wait are one result. Anything else is put down to a rule. */
  private static String cause(ExampleResult result, Set<String> changed) {
    boolean order =
        !result.now().isEmpty()
            && result.now().keySet().stream()
                .allMatch(key -> key.size() == 2 && key.get(0).equals("steps"));
    return order ? "order" : FailingExampleGroup.groups(List.of(result), changed).get(0).rule();
  }

  private Prompt prompt(String cause, List<ExampleResult> results) {
    ExampleResult clearest =
        results.stream().min(Comparator.comparing(this::obscurity)).orElseThrow();
    FailingExampleGroup group = new FailingExampleGroup(cause, results);
    List<String> unfixable =
        results.stream()
            .filter(result -> !group.acceptable().contains(result))
            .map(result -> result.location().path())
            .toList();
    int removed =
        ExampleRemoval.of(repair.examples(), unfixable).map(ExampleRemoval::count).orElse(0);
    int updated = results.size() - unfixable.size();
    String effect =
        Stream.of(
                updated == 0 ? "" : "update " + count(updated),
                removed == 0 ? "" : "remove " + count(removed) + " that can no longer run")
            .filter(part -> !part.isEmpty())
            .collect(Collectors.joining(" and "));
    Stream<String> others =
        results.stream()
            .filter(result -> cause.equals("order"))
            .map(this::describe)
            .distinct()
            .filter(line -> !line.equals(describe(clearest)))
            .limit(5);
    Set<String> ids = results.stream().map(ExampleResult::id).collect(Collectors.toSet());
    return new Prompt(
        new DraftQuestion(
            "result:" + cause,
            DraftQuestion.Kind.EXAMPLES,
            describe(clearest) + " Is that intended?",
            Stream.concat(
                    Stream.of("From the example “" + clearest.name() + "”.")
                        .filter(line -> !describe(clearest).contains(clearest.name())),
                    others)
                .toList(),
            comparison.text().ruleDefinitionPath(cause).map(PolicyPath::text).orElse(""),
            List.of(new Choice(YES, "Yes, " + effect), NOT_INTENDED),
            "",
            "",
            true),
        (examples, answer) -> accept(examples, cause, ids));
  }

  private int obscurity(ExampleResult result) {
    if (isNewlyInquorate(result)) {
      return result.now().containsKey(List.of("refused")) ? -2 : -1;
    }
    List<String> kinds = List.of("due", "quorum", "steps", "refused");
    return result.now().keySet().stream()
        .filter(key -> !key.isEmpty() && kinds.contains(key.get(0)))
        .mapToInt(key -> kinds.indexOf(key.get(0)))
        .min()
        .orElse(result.now().isEmpty() ? kinds.size() + 1 : kinds.size());
  }

  /**
   * A meeting that was meant to be quorate gets its missing members, so that it still tests that.
   */
  private String accept(String examples, String cause, Set<String> ids) {
    if (examples.isBlank()) {
      return examples;
    }
    Function<String, FailingExampleGroup> failing =
        text ->
            new FailingExampleGroup(cause, DraftExampleRunner.of(framework, text).failingOf(ids));
    String attended = examples;
    FailingExampleGroup group = failing.apply(examples);
    FailingExampleGroup meantToBeQuorate =
        new FailingExampleGroup(
            cause, group.results().stream().filter(result -> !isNewlyInquorate(result)).toList());
    if (new ExampleFixer(framework, examples).hasQuorumFailure(meantToBeQuorate)) {
      attended = new ExampleFixer(framework, examples).addMissingAttendees(meantToBeQuorate);
      group = failing.apply(attended);
    }
    String accepted = new ExampleFixer(framework, attended).acceptOutcomes(group);
    return without(accepted, failing.apply(accepted).paths());
  }

  private static String without(String examples, List<String> paths) {
    return paths.isEmpty()
        ? examples
        : ExampleRemoval.of(examples, paths).map(ExampleRemoval::text).orElse(examples);
  }

  /**
   * Returns whether an example shows a meeting that needed no quorum, and now falls short of one.
   */
  private boolean isNewlyInquorate(ExampleResult result) {
    YamlLayout examples = layout.orElseThrow();
    return examples.node(ExampleEdits.expectations(examples, result)).get("quorum").is("not set")
        && !result.now().isEmpty()
        && new ExampleFixer(framework, repair.examples())
            .hasQuorumFailure(new FailingExampleGroup("", List.of(result)));
  }

  /** A meeting whose attendance was repaired is not the one that its example's title describes. */
  private String meetingOf(ExampleResult result) {
    String present = result.location().path() + ".when.present";
    boolean same =
        YamlLayout.of(repair.original())
            .orElseThrow()
            .node(present)
            .equals(layout.orElseThrow().node(present));
    return same
        ? "The same meeting "
        : "With its former attendance, the decision would be refused. With every member present, the meeting ";
  }

  private String describe(ExampleResult result) {
    if (isNewlyInquorate(result)) {
      return bodyOf(result)
          + "The same meeting needed no quorum before. Now it is not quorate, so its decision would be refused.";
    }
    String then = ExampleEdits.expectations(layout.orElseThrow(), result);
    Map<List<String>, Object> now =
        new TreeMap<>(Comparator.comparing(key -> String.join(".", key)));
    now.putAll(result.now());
    for (Map.Entry<List<String>, Object> entry : now.entrySet()) {
      List<String> key = entry.getKey();
      String was =
          layout
              .orElseThrow()
              .value(then + "." + String.join(".", key))
              .map(Object::toString)
              .orElse("");
      String is = entry.getValue().toString();
      switch (key.isEmpty() ? "" : key.get(0)) {
        case "due" -> {
          return limitOf(key.get(1)) + ": due " + dates(was) + " before, " + dates(is) + " now.";
        }
        case "quorum" -> {
          return bodyOf(result)
              + meetingOf(result)
              + (was.equals("not set") ? "needed no quorum" : "was " + was)
              + " before, and "
              + (is.equals("not set") ? "needs no quorum" : "is " + is)
              + " now.";
        }
        case "steps" -> {
          return "“"
              + stepName(result, key.get(1))
              + "” was "
              + STATES.getOrDefault(was, was)
              + " before, and is "
              + STATES.getOrDefault(is, is)
              + " now."
              + step(result, key.get(1))
                  .flatMap(new StatutorySteps(framework)::ruleOf)
                  .map(
                      rule ->
                          rule.cites().isLaw()
                              ? " It is a legal duty."
                              : " A national rule requires it.")
                  .orElse("");
        }
        case "options" -> {
          return "In some cases, the choices for “"
              + stepName(result, key.get(1))
              + "” are now: "
              + optionNames(result, key.get(1), entry.getValue())
              + ".";
        }
        case "refused" -> {
          String action = "The action in the example “" + result.name() + "”";
          if (is.equals("[]")) {
            return action + " was refused, and is now allowed.";
          }
          return action
              + " is now refused"
              + (was.isEmpty() ? "." : " for a different reason.")
              + reason(result);
        }
        default -> {
          // A later difference may be easier to explain.
        }
      }
    }
    return now.isEmpty()
        ? "“" + result.name() + "” can no longer happen." + reason(result)
        : names
            .withDisplayNames(result.differences().get(0))
            .replaceFirst(": expected (.*), but it is (.*)\\.$", ": $1 before, $2 now.");
  }

  /** Finds a step in the example's own review type, since several may use the same id. */
  private Optional<Step> step(ExampleResult result, String id) {
    return step(framework, result.location().path(), id);
  }

  private Optional<Step> step(Framework version, String path, String id) {
    YamlLayout examples = layout.orElseThrow();
    PolicyNode example = examples.node(ExampleEdits.EXAMPLES + "." + ExampleRemoval.id(path));
    Set<String> seen = new HashSet<>();
    while (!example.has("review")
        && example.get("from").isText()
        && seen.add(example.text("from"))) {
      example = examples.node(example.path().parent().child(example.text("from")));
    }
    return example.findText("review").flatMap(version::pathway).flatMap(review -> review.step(id));
  }

  private String stepName(ExampleResult result, String id) {
    return step(result, id).map(Step::name).orElseGet(() -> names.value(id));
  }

  private String optionNames(ExampleResult result, String step, Object ids) {
    List<DecisionOption> options =
        step(result, step).orElse(null) instanceof Step.Decision decision
            ? decision.options()
            : List.of();
    return PolicyNode.of(ids).texts().stream()
        .map(
            id ->
                options.stream()
                    .filter(option -> option.id().equals(id))
                    .findFirst()
                    .map(DecisionOption::label)
                    .orElseGet(() -> names.value(id)))
        .collect(Collectors.joining(", "));
  }

  private String reason(ExampleResult result) {
    String difference = result.differences().get(0);
    return " "
        + names.withDisplayNames(
            difference
                .substring(difference.indexOf(": ") + 1)
                .strip()
                .replaceFirst("(?s)(?<=\\.) [A-Z“].*", ""));
  }

  private String bodyOf(ExampleResult result) {
    return framework.bodies().values().stream()
        .filter(
            body ->
                body.quorumRule()
                    .filter(rule -> result.about().contains(rule.id().value()))
                    .isPresent())
        .findFirst()
        .map(body -> body.body().name() + ". ")
        .orElse("");
  }

  private String limitOf(String rule) {
    return Stream.of(framework, comparison.oldFramework())
        .flatMap(version -> version.pathways().stream())
        .flatMap(review -> review.steps().stream())
        .filter(
            step ->
                step.limits().stream().anyMatch(limit -> limit.rule().id().value().equals(rule)))
        .findFirst()
        .map(Step::name)
        .orElse("A deadline");
  }

  private static String dates(String written) {
    return written.isEmpty()
        ? "on no date"
        : DAY.matcher(written).replaceAll(day -> LondonTime.format(LocalDate.parse(day.group())));
  }

  private static String count(int examples) {
    return Plural.count(examples, "example");
  }

  private Prompt prompt(BrokenExampleGroup group) {
    List<Choice> choices = new ArrayList<>();
    group
        .replacements(comparison.text())
        .forEach(
            option ->
                choices.add(
                    new Choice(
                        REPLACE + option.value(),
                        "Yes, use “" + option.label() + "” in its examples")));
    int removed =
        ExampleRemoval.of(repair.examples(), group.places()).map(ExampleRemoval::count).orElse(0);
    choices.add(new Choice(YES, "Yes, remove " + count(removed)));
    choices.add(NOT_INTENDED);
    String id = group.kind().isEmpty() ? group.places().get(0) : group.kind() + ":" + group.id();
    return new Prompt(
        new DraftQuestion(
            "removed:" + id,
            DraftQuestion.Kind.EXAMPLES,
            describeLoss(group) + " Is that intended?",
            group.kind().isEmpty()
                ? group.frameworkErrors().stream().limit(1).map(names::message).toList()
                : List.of(),
            "",
            choices,
            "",
            "",
            true),
        (examples, answer) -> fix(group, examples, answer.choice()));
  }

  private String describeLoss(BrokenExampleGroup group) {
    if (group.kind().isEmpty()) {
      return "An example no longer fits the policy.";
    }
    return group.id().isEmpty()
        ? "A rule that the examples test is no longer in the policy."
        : "“" + lostName(group) + "” is no longer in the policy.";
  }

  private String lostName(BrokenExampleGroup group) {
    return step(comparison.oldFramework(), group.places().get(0), group.id())
        .filter(step -> group.kind().equals("step"))
        .map(Step::name)
        .orElseGet(() -> names.value(group.id()));
  }

  /** Finds the group again first, because earlier answers may have changed the examples. */
  private String fix(BrokenExampleGroup asked, String examples, String choice) {
    if (examples.isBlank()) {
      return examples;
    }
    for (BrokenExampleGroup group :
        broken(examples, DraftExampleRunner.of(framework, examples).frameworkErrors())) {
      if (!group.kind().equals(asked.kind()) || !group.id().equals(asked.id())) {
        continue;
      }
      if (choice.equals(YES)) {
        return without(examples, group.places());
      }
      return group.withReplacement(
          examples,
          ReferenceReplacement.of(
              comparison.base().text(),
              comparison.text(),
              group.list(),
              group.id(),
              choice.substring(REPLACE.length())));
    }
    return examples;
  }
}
