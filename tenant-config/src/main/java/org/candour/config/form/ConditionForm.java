package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.edit.YamlEdit;
import org.candour.config.edit.YamlEdits;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.rule.Sentence;

/**
 * The form for a condition on cases: all, any or none of a list of lines. A simple line is a fact
 * with one of its answers; a more complex one is left unchanged here and has its own form.
 *
 * @param how how the lines are combined: "all of", "any of" or "none of"
 */
public record ConditionForm(EditablePolicy policy, String at, String how, List<Line> lines)
    implements PolicyEditForm {
  /** The name of the field that selects how the lines are combined. */
  public static final String HOW = "how";

  /** The prefix of the lines' field names. */
  public static final String LINE = "line-";

  private static final String ALL_OF = "all of";
  private static final String FACT = "fact";

  /** The number of empty lines that the form offers. */
  public static final int MORE = 2;

  /**
   * One line of the condition.
   *
   * @param value the option value: a fact and an answer
   * @param label the display text
   * @param at the path of the line's own form; empty for a simple line
   */
  public record Line(String value, String label, String at, PolicyNode test) {

    /** Returns the option that keeps the line as it is. */
    public String option() {
      return at.isEmpty() ? value : at;
    }
  }

  public ConditionForm {
    lines = List.copyOf(lines);
  }

  /** Creates the form for the condition at a path, with no lines if there is none. */
  public static ConditionForm of(EditablePolicy policy, String at) {
    PolicyNode condition = policy.at(at);
    Optional<String> operator =
        condition.keys().size() == 1 ? operatorOf(condition) : Optional.empty();
    List<PolicyNode> tests = operator.map(condition::get).orElse(condition).items();
    return new ConditionForm(
        policy,
        at,
        operator.orElse(ALL_OF),
        tests.stream().map(test -> line(policy, test)).toList());
  }

  private static Optional<String> operatorOf(PolicyNode condition) {
    return KeyGroup.OPERATORS.keys().stream()
        .filter(key -> condition.get(key).isList())
        .findFirst();
  }

  /** Returns the key that combines a section's conditions, which may hold a list or just one. */
  static Optional<String> combinerOf(PolicyNode section) {
    return KeyGroup.OPERATORS.keys().stream().filter(section::has).findFirst();
  }

  private static Line line(EditablePolicy policy, PolicyNode test) {
    return answerLabel(policy.root(), test)
        .map(
            label ->
                new Line(test.text(FACT) + "=" + String.join("|", answers(test)), label, "", test))
        .orElseGet(() -> new Line("", summarise(policy, test), test.path().text(), test));
  }

  private static List<String> answers(PolicyNode test) {
    return test.has("is")
        ? test.items("is").stream().map(PolicyNode::toString).toList()
        : List.of("yes");
  }

  /** Names a simple line's fact and answers; empty for a complex line. */
  static Optional<String> answerLabel(PolicyNode root, PolicyNode test) {
    if (!test.get(FACT).isText()
        || Stream.of("more than", "at least", "less than").anyMatch(test::has)) {
      return Optional.empty();
    }
    String id = test.text(FACT);
    PolicyNode fact = root.get("facts").get(id);
    List<String> answers = answers(test);
    List<String> labels =
        ReferenceOptions.answersOf(fact)
            .filter(option -> answers.contains(option.value()))
            .map(PolicyFormOption::label)
            .toList();
    return Optional.of(
        SectionNames.name(fact).orElse(id)
            + ": "
            + String.join(" or ", labels.isEmpty() ? answers : labels));
  }

  /** Summarises a complex condition. */
  private static String summarise(EditablePolicy policy, PolicyNode test) {
    if (test.isText()) {
      return policy.lexicon().displayName(test.text()).orElse(test.text());
    }
    if (test.isList()) {
      return test.items().stream()
          .map(item -> summarise(policy, item))
          .collect(Collectors.joining("; "));
    }
    if (test.get("words").isText()) {
      return test.text("words");
    }
    Optional<String> operator = operatorOf(test);
    if (operator.isPresent() && !test.has("words")) {
      String parts =
          test.items(operator.get()).stream()
              .map(item -> line(policy, item).label())
              .collect(Collectors.joining("; "));
      return Sentence.capitalise(operator.get()) + " these: (" + parts + ")";
    }
    return test.children().stream()
        .map(child -> child.key() + " " + summarise(policy, child))
        .collect(Collectors.joining(", "));
  }

  /** Returns the options for a line: every answer of every fact that has coded answers. */
  public List<PolicyFormOption> options() {
    List<PolicyFormOption> options = new ArrayList<>();
    for (PolicyNode fact : policy.root().get("facts").children()) {
      String name = SectionNames.label(fact);
      for (PolicyFormOption answer : ReferenceOptions.answersOf(fact).toList()) {
        options.add(
            new PolicyFormOption(
                fact.key() + "=" + answer.value(), name + ": " + answer.label(), name));
      }
    }
    return options;
  }

  @Override
  public List<FormField> controls() {
    List<FormField> fields = new ArrayList<>();
    fields.add(
        FormField.of(
            FormField.Widget.RADIOS,
            HOW,
            "Which conditions must be met?",
            PolicyFormOption.listOf(
                ALL_OF, "All of these", "any of", "Any of these", "none of", "None of these")));
    List<PolicyFormOption> answers = options();
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      List<PolicyFormOption> offered =
          PolicyFormOption.listOf("", "Remove this line", line.option(), line.label());
      answers.stream()
          .filter(answer -> !answer.value().equals(line.option()))
          .forEach(offered::add);
      fields.add(FormField.select(LINE + i, "Line " + (i + 1), offered));
    }
    for (int i = lines.size(); i < lines.size() + MORE; i++) {
      fields.add(
          FormField.select(
              LINE + i, "Add another line", PolicyFormOption.withFirst("", "Nothing", answers)));
    }
    return fields;
  }

  @Override
  public Map<String, List<String>> currentValues() {
    Map<String, List<String>> shown = new LinkedHashMap<>(Map.of(HOW, List.of(how)));
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      shown.put(LINE + i, List.of(line.option()));
    }
    return shown;
  }

  @Override
  public List<PolicyFieldError> validate(PolicyFormSubmission submission) {
    if (!policy.layout().has(PolicyPath.of(at).parent().text())) {
      return List.of(
          new PolicyFieldError(
              HOW, "This part is no longer in the draft, so it cannot be given a condition"));
    }
    Set<String> offered = new HashSet<>(Set.of(""));
    options().forEach(option -> offered.add(option.value()));
    lines.forEach(line -> offered.add(line.option()));
    return IntStream.range(0, lines.size() + MORE)
        .mapToObj(i -> LINE + i)
        .filter(name -> !offered.contains(submission.text(name)))
        .map(name -> new PolicyFieldError(name, FieldValidator.CHOOSE))
        .toList();
  }

  /** With no lines the condition is removed, so that every case matches. */
  @Override
  public List<YamlEdit> edits(PolicyFormSubmission submission) {
    List<PolicyNode> tests = new ArrayList<>();
    for (int i = 0; i < lines.size() + MORE; i++) {
      String submitted = submission.text(LINE + i);
      Optional<Line> before = i < lines.size() ? Optional.of(lines.get(i)) : Optional.empty();
      if (!submitted.isEmpty()
          && before.filter(line -> submitted.equals(line.option())).isPresent()) {
        tests.add(before.get().test());
      } else if (!submitted.isEmpty()) {
        tests.add(test(submitted));
      }
    }
    String way = KeyGroup.OPERATORS.contains(submission.text(HOW)) ? submission.text(HOW) : how;
    boolean exists = policy.layout().has(at);
    if (tests.isEmpty()) {
      return exists ? List.of(new YamlEdit.Remove(at)) : List.of();
    }
    PolicyNode whole = whole(tests, way);
    return exists
        ? YamlEdits.between(policy.at(at), whole)
        : List.of(policy.layout().editToSet(PolicyPath.of(at), whole));
  }

  private PolicyNode whole(List<PolicyNode> tests, String way) {
    boolean list = policy.at(at).isList();
    if (way.equals(ALL_OF) && (tests.size() == 1 || list)) {
      return list ? PolicyNode.of(tests) : tests.get(0);
    }
    return PolicyNode.empty().put(way, tests);
  }

  private static PolicyNode test(String submitted) {
    PolicyNode test = PolicyNode.empty();
    int cut = submitted.indexOf('=');
    test.put(FACT, cut < 0 ? submitted : submitted.substring(0, cut));
    List<String> answers = List.of(submitted.substring(cut + 1).split("\\|", -1));
    if (!answers.equals(List.of("yes"))) {
      test.put("is", answers.size() == 1 ? answers.get(0) : answers);
    }
    return test;
  }
}
