package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;

/**
 * The form for a condition on cases: all, any or none of a list of lines. A simple line is a fact
 * with one of its answers; a more complex one is left unchanged here and has its own form.
 *
 * @param how how the lines are combined: "all of", "any of" or "none of"
 */
public record CasesForm(Manuscript text, String at, String how, List<Line> lines) implements Sheet {
  /** The name of the field that selects how the lines are combined. */
  public static final String HOW = "how";

  /** The prefix of the lines' field names. */
  public static final String LINE = "line-";

  private static final String FACT = "fact";
  private static final List<String> WAYS = List.of("all of", "any of", "none of");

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

  public CasesForm {
    lines = List.copyOf(lines);
  }

  /** Creates the form for the condition at a path, with no lines if there is none. */
  public static CasesForm of(Manuscript text, String at) {
    Object value = text.layout().value(at).orElse(List.of());
    if (value instanceof Map<?, ?> map && map.size() == 1) {
      for (String way : WAYS) {
        if (map.get(way) instanceof List<?> tests) {
          return new CasesForm(text, at, way, lines(text, at + "." + way, tests));
        }
      }
    }
    return value instanceof List<?> tests
        ? new CasesForm(text, at, WAYS.get(0), lines(text, at, tests))
        : new CasesForm(text, at, WAYS.get(0), List.of(line(text, at, value)));
  }

  private static List<Line> lines(Manuscript text, String at, List<?> tests) {
    List<Line> lines = new ArrayList<>();
    for (Object test : tests) {
      lines.add(line(text, at + "[" + lines.size() + "]", test));
    }
    return lines;
  }

  private static Line line(Manuscript text, String at, Object test) {
    if (test instanceof Map<?, ?> map
        && map.get(FACT) instanceof String fact
        && Stream.of("more than", "at least", "less than").noneMatch(map::containsKey)) {
      Map<?, ?> field = (Map<?, ?>) text.layout().value("facts." + fact).orElse(Map.of());
      List<String> is = answers(map);
      String words =
          Lexicon.answersOf(field)
              .filter(pick -> is.contains(pick.value()))
              .map(Pick::label)
              .reduce((one, other) -> one + " or " + other)
              .orElse(String.join(" or ", is));
      return new Line(
          fact + "=" + String.join("|", is),
          Lexicon.name(field).orElse(fact) + ": " + words,
          "",
          test);
    }
    return new Line("", said(text, test), at, test);
  }

  private static List<String> answers(Map<?, ?> test) {
    Object is = test.get("is");
    return is instanceof List<?> several
        ? several.stream().map(Object::toString).toList()
        : List.of(is == null ? "yes" : is.toString());
  }

  /** Summarises a complex condition. */
  private static String said(Manuscript text, Object test) {
    if (test instanceof Map<?, ?> map) {
      return map.get("words") instanceof String words
          ? words
          : map.entrySet().stream()
              .map(e -> e.getKey() + " " + said(text, e.getValue()))
              .reduce((one, other) -> one + ", " + other)
              .orElse("");
    }
    return test instanceof List<?> several
        ? several.stream()
            .map(one -> said(text, one))
            .reduce((one, other) -> one + "; " + other)
            .orElse("")
        : text.lexicon().called(test.toString()).orElse(test.toString());
  }

  /** Returns the options for a line: every answer of every fact that has coded answers. */
  public List<Pick> picks() {
    return Lexicon.keys(text.lexicon().root(), "facts").entrySet().stream()
        .filter(fact -> fact.getValue() instanceof Map<?, ?>)
        .flatMap(
            fact ->
                Lexicon.answersOf((Map<?, ?>) fact.getValue())
                    .map(
                        answer ->
                            new Pick(
                                fact.getKey() + "=" + answer.value(),
                                Lexicon.name(fact) + ": " + answer.label(),
                                Lexicon.name(fact))))
        .toList();
  }

  @Override
  public Map<String, List<String>> shown() {
    Map<String, List<String>> shown = new LinkedHashMap<>(Map.of(HOW, List.of(how)));
    for (int i = 0; i < lines.size(); i++) {
      Line line = lines.get(i);
      shown.put(LINE + i, List.of(line.at().isEmpty() ? line.value() : line.at()));
    }
    return shown;
  }

  @Override
  public List<Wrong> wrong(Sent sent) {
    Set<String> offered = new HashSet<>(Set.of(""));
    picks().forEach(pick -> offered.add(pick.value()));
    lines.forEach(line -> offered.add(line.at().isEmpty() ? line.value() : line.at()));
    return IntStream.range(0, lines.size() + MORE)
        .mapToObj(i -> LINE + i)
        .filter(name -> !offered.contains(sent.text(name)))
        .map(name -> new Wrong(name, Misfit.CHOOSE))
        .toList();
  }

  /** With no lines the condition is removed, so that every case matches. */
  @Override
  public List<Edit> edits(Sent sent) {
    List<Object> tests = new ArrayList<>();
    for (int i = 0; i < lines.size() + MORE; i++) {
      String said = sent.text(LINE + i);
      Optional<Line> before = i < lines.size() ? Optional.of(lines.get(i)) : Optional.empty();
      if (!said.isEmpty()
          && before.filter(l -> said.equals(l.at().isEmpty() ? l.value() : l.at())).isPresent()) {
        tests.add(before.get().test());
      } else if (!said.isEmpty()) {
        tests.add(test(said));
      }
    }
    String way = WAYS.contains(sent.text(HOW)) ? sent.text(HOW) : how;
    boolean there = text.layout().has(at);
    if (tests.isEmpty()) {
      return there ? List.of(new Edit.Remove(at)) : List.of();
    }
    Object whole = whole(tests, way);
    return there
        ? Edits.between(at, text.layout().value(at).orElseThrow(), whole)
        : List.of(new Edit.Add(Manuscript.above(at), Optional.of(Manuscript.last(at)), whole));
  }

  private Object whole(List<Object> tests, String way) {
    boolean list = text.layout().value(at).orElse("") instanceof List<?>;
    if (way.equals(WAYS.get(0)) && (tests.size() == 1 || list)) {
      return list ? tests : tests.get(0);
    }
    return Map.of(way, tests);
  }

  private static Map<String, Object> test(String said) {
    Map<String, Object> test = new LinkedHashMap<>();
    int cut = said.indexOf('=');
    test.put(FACT, cut < 0 ? said : said.substring(0, cut));
    List<String> answers = List.of(said.substring(cut + 1).split("\\|", -1));
    if (!answers.equals(List.of("yes"))) {
      test.put("is", answers.size() == 1 ? answers.get(0) : answers);
    }
    return test;
  }
}
