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

/**
 * The form for a condition on cases: all, any or none of a list of lines. A simple line is a fact
 * with one of its answers; a more complex one is left unchanged here and has its own form.
 *
 * @param how how the lines are combined: "all of", "any of" or "none of"
 */
public record ConditionForm(EditablePolicy text, String at, String how, List<Line> lines)
    implements PolicyEditForm {
  /** The name of the field that selects how the lines are combined. */
  public static final String HOW = "how";

  /** The prefix of the lines' field names. */
  public static final String LINE = "line-";

  private static final String FACT = "fact";
  private static final List<String> OPERATORS = List.of("all of", "any of", "none of");

  /** The number of empty lines that the form offers. */
  public static final int MORE = 2;

  /**
   * One line of the condition.
   *
   * @param value the option value: a fact and an answer
   * @param label the display text
   * @param at the path of the line's own form; empty for a simple line
   */
  public record Line(String value, String label, String at, Object test) {}

  public ConditionForm {
    lines = List.copyOf(lines);
  }

  /** Creates the form for the condition at a path, with no lines if there is none. */
  public static ConditionForm of(EditablePolicy policy, String at) {
    Object value = policy.layout().value(at).orElse(List.of());
    if (value instanceof Map<?, ?> map && map.size() == 1) {
      for (String way : OPERATORS) {
        if (map.get(way) instanceof List<?> tests) {
          return new ConditionForm(policy, at, way, lines(policy, at + "." + way, tests));
        }
      }
    }
    return value instanceof List<?> tests
        ? new ConditionForm(policy, at, OPERATORS.get(0), lines(policy, at, tests))
        : new ConditionForm(policy, at, OPERATORS.get(0), List.of(line(policy, at, value)));
  }

  private static List<Line> lines(EditablePolicy policy, String at, List<?> tests) {
    List<Line> lines = new ArrayList<>();
    for (Object test : tests) {
      lines.add(line(policy, at + "[" + lines.size() + "]", test));
    }
    return lines;
  }

  private static Line line(EditablePolicy policy, String at, Object test) {
    if (test instanceof Map<?, ?> map
        && map.get(FACT) instanceof String fact
        && Stream.of("more than", "at least", "less than").noneMatch(map::containsKey)) {
      Map<?, ?> field = (Map<?, ?>) policy.layout().value("facts." + fact).orElse(Map.of());
      List<String> is = answers(map);
      String text =
          ReferenceOptions.answersOf(field)
              .filter(option -> is.contains(option.value()))
              .map(PolicyFormOption::label)
              .reduce((left, other) -> left + " or " + other)
              .orElse(String.join(" or ", is));
      return new Line(
          fact + "=" + String.join("|", is),
          ReferenceOptions.name(field).orElse(fact) + ": " + text,
          "",
          test);
    }
    return new Line("", summarise(policy, test), at, test);
  }

  private static List<String> answers(Map<?, ?> test) {
    Object is = test.get("is");
    return is instanceof List<?> several
        ? several.stream().map(Object::toString).toList()
        : List.of(is == null ? "yes" : is.toString());
  }

  /** Summarises a complex condition. */
  private static String summarise(EditablePolicy policy, Object test) {
    if (test instanceof Map<?, ?> nested && !nested.containsKey("words")) {
      for (String way : OPERATORS) {
        if (nested.get(way) instanceof List<?> tests) {
          return ReferenceOptions.capitalise(way)
              + " these: ("
              + tests.stream()
                  .map(item -> line(policy, "", item).label())
                  .collect(Collectors.joining("; "))
              + ")";
        }
      }
    }
    if (test instanceof Map<?, ?> map) {
      return map.get("words") instanceof String text
          ? text
          : map.entrySet().stream()
              .map(e -> e.getKey() + " " + summarise(policy, e.getValue()))
              .reduce((left, other) -> left + ", " + other)
              .orElse("");
    }
    return test instanceof List<?> several
        ? several.stream()
            .map(item -> summarise(policy, item))
            .reduce((left, other) -> left + "; " + other)
            .orElse("")
        : policy.lexicon().displayName(test.toString()).orElse(test.toString());
  }

  /** Returns the options for a line: every answer of every fact that has coded answers. */
  public List<PolicyFormOption> options() {
    return ReferenceOptions.keys(text.lexicon().root(), "facts").entrySet().stream()
        .filter(fact -> fact.getValue() instanceof Map<?, ?>)
        .flatMap(
            fact ->
                ReferenceOptions.answersOf((Map<?, ?>) fact.getValue())
                    .map(
                        answer ->
                            new PolicyFormOption(
                                fact.getKey() + "=" + answer.value(),
                                ReferenceOptions.name(fact) + ": " + answer.label(),
                                ReferenceOptions.name(fact))))
        .toList();
  }

  @Override
  public Map<String, List<String>> currentValues() {
    Map<String, List<String>> shown = new LinkedHashMap<>(Map.of(HOW, List.of(how)));
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      shown.put(LINE + i, List.of(line.at().isEmpty() ? line.value() : line.at()));
    }
    return shown;
  }

  @Override
  public List<PolicyFieldError> validate(PolicyFormSubmission submission) {
    Set<String> offered = new HashSet<>(Set.of(""));
    options().forEach(option -> offered.add(option.value()));
    lines.forEach(line -> offered.add(line.at().isEmpty() ? line.value() : line.at()));
    return IntStream.range(0, lines.size() + MORE)
        .mapToObj(i -> LINE + i)
        .filter(name -> !offered.contains(submission.text(name)))
        .map(name -> new PolicyFieldError(name, FieldValidator.CHOOSE))
        .toList();
  }

  /** With no lines the condition is removed, so that every case matches. */
  @Override
  public List<YamlEdit> edits(PolicyFormSubmission submission) {
    List<Object> tests = new ArrayList<>();
    for (int i = 0; i < lines.size() + MORE; i++) {
      String submitted = submission.text(LINE + i);
      Optional<Line> before = i < lines.size() ? Optional.of(lines.get(i)) : Optional.empty();
      if (!submitted.isEmpty()
          && before
              .filter(l -> submitted.equals(l.at().isEmpty() ? l.value() : l.at()))
              .isPresent()) {
        tests.add(before.get().test());
      } else if (!submitted.isEmpty()) {
        tests.add(test(submitted));
      }
    }
    String way = OPERATORS.contains(submission.text(HOW)) ? submission.text(HOW) : how;
    boolean exists = text.layout().has(at);
    if (tests.isEmpty()) {
      return exists ? List.of(new YamlEdit.Remove(at)) : List.of();
    }
    Object whole = whole(tests, way);
    return exists
        ? YamlEdits.between(at, text.layout().value(at).orElseThrow(), whole)
        : List.of(
            new YamlEdit.Add(
                EditablePolicy.parentPath(at), Optional.of(EditablePolicy.lastSegment(at)), whole));
  }

  private Object whole(List<Object> tests, String way) {
    boolean list = text.layout().value(at).orElse("") instanceof List<?>;
    if (way.equals(OPERATORS.get(0)) && (tests.size() == 1 || list)) {
      return list ? tests : tests.get(0);
    }
    return Map.of(way, tests);
  }

  private static Map<String, Object> test(String submitted) {
    Map<String, Object> test = new LinkedHashMap<>();
    int cut = submitted.indexOf('=');
    test.put(FACT, cut < 0 ? submitted : submitted.substring(0, cut));
    List<String> answers = List.of(submitted.substring(cut + 1).split("\\|", -1));
    if (!answers.equals(List.of("yes"))) {
      test.put("is", answers.size() == 1 ? answers.get(0) : answers);
    }
    return test;
  }
}
