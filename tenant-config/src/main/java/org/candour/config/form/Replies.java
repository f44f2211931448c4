package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.candour.config.part.OtherForm;
import org.candour.form.Typed;

/** Converts between document values and form field values. */
final class Replies {
  /** The placeholder for a value that the field cannot represent and leaves unchanged. */
  static final String AS_IT_IS = "as it is";

  private static final String UNIT = ".unit";
  private static final List<String> UNITS =
      List.of("working days", "days", "weeks", "months", "hours");

  private Replies() {}

  /** Returns the form values for a document value. */
  static List<String> shown(Blank blank, Object value) {
    return switch (blank.kind()) {
      case AMOUNT -> amount((String) value);
      case LABELS -> ((Map<?, ?>) value).entrySet().stream().map(Lexicon::name).toList();
      case STEPS -> steps(value).toList();
      case LINES, NAMES, WORDS -> texts(value).toList();
      default -> value instanceof String text ? List.of(text) : List.of(AS_IT_IS);
    };
  }

  /** Returns the form values by input name. */
  static Map<String, List<String>> fields(Blank blank, Object value) {
    List<String> shown = shown(blank, value);
    return switch (blank.kind()) {
      case AMOUNT ->
          Map.of(blank.name(), List.of(shown.get(0)), blank.name() + UNIT, List.of(shown.get(1)));
      case LINES, LABELS -> Map.of(blank.name(), List.of(String.join("\n", shown)));
      default -> Map.of(blank.name(), shown);
    };
  }

  private static Stream<String> texts(Object value) {
    return value instanceof List<?> items
        ? items.stream().map(one -> one instanceof String text ? text : AS_IT_IS)
        : Stream.of(value instanceof String text ? text : AS_IT_IS);
  }

  /** Splits an amount into number and unit. Any other text is returned as written, with no unit. */
  private static List<String> amount(String text) {
    int blank = text.indexOf(' ');
    String unit = blank < 0 ? "" : text.substring(blank + 1);
    String plural = unit.endsWith("s") ? unit : unit + "s";
    return text.matches("\\d+ .*") && UNITS.contains(plural)
        ? List.of(text.substring(0, blank), plural)
        : List.of(text, "");
  }

  /**
   * Formats an amount in the framework language, such as "1 working day". The input is used as
   * typed if no unit is selected or the user typed the unit too.
   */
  private static String written(String typed, String unit) {
    String number = OtherForm.amount(typed);
    if (!number.matches("[\\d.]+")) {
      return typed.matches("\\D.*") && number.matches("\\d.*") ? number : typed;
    }
    boolean one = number.equals("1");
    return unit.isEmpty()
        ? number
        : number + " " + (one ? unit.substring(0, unit.length() - 1) : unit);
  }

  private static Stream<String> steps(Object value) {
    if (value instanceof List<?> items) {
      return items.stream().flatMap(Replies::steps);
    }
    return value instanceof Map<?, ?> map
        ? map.entrySet().stream()
            .flatMap(e -> texts(e.getValue()).map(outcome -> e.getKey() + "=" + outcome))
        : Stream.of((String) value);
  }

  /**
   * Returns the document value for a submitted field; empty if it was left blank. An unchanged
   * field keeps its previous value exactly.
   */
  static Optional<Object> read(Blank blank, Sent sent, Optional<Object> before) {
    List<String> said = said(blank, sent);
    if (before.isPresent() && shown(blank, before.get()).equals(said)) {
      return before;
    }
    if (said.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        switch (blank.kind()) {
          case AMOUNT -> written(said.get(0), said.get(1));
          case LABELS -> labels(said, before);
          case STEPS -> outcomes(said);
          case LINES, NAMES, WORDS ->
              said.size() == 1 && !(before.orElse("") instanceof List<?>) ? said.get(0) : said;
          default -> said.get(0);
        });
  }

  private static List<String> said(Blank blank, Sent sent) {
    return switch (blank.kind()) {
      case LINES, LABELS ->
          sent.text(blank.name())
              .lines()
              .map(Typed::stripped)
              .filter(l -> !l.isEmpty())
              .distinct()
              .toList();
      case NAMES, WORDS, STEPS ->
          sent.all(blank.name()).stream().filter(one -> !one.isBlank()).toList();
      case AMOUNT ->
          sent.text(blank.name()).isEmpty()
              ? List.of()
              : List.of(sent.text(blank.name()), sent.text(blank.name() + UNIT));
      default -> Stream.of(sent.text(blank.name())).filter(text -> !text.isEmpty()).toList();
    };
  }

  /**
   * Maps option labels to ids. An option keeps its id if its label is unchanged or the number of
   * options is the same.
   */
  private static Map<String, Object> labels(List<String> said, Optional<Object> before) {
    Map<?, ?> old = before.map(its -> (Map<?, ?>) its).orElse(Map.of());
    List<?> ids = List.copyOf(old.keySet());
    Map<String, Object> all = new LinkedHashMap<>();
    for (int i = 0; i < said.size(); i++) {
      String label = said.get(i);
      String id =
          old.entrySet().stream()
              .filter(e -> Lexicon.name(e).equals(label))
              .map(e -> (String) e.getKey())
              .findFirst()
              .orElse(said.size() == ids.size() ? (String) ids.get(i) : "");
      all.put(id.isEmpty() || all.containsKey(id) ? NewIds.of(label, all.keySet()) : id, label);
    }
    return all;
  }

  /**
   * Groups the selections into steps with their required outcomes. A step with none selected
   * accepts any outcome.
   */
  private static List<Object> outcomes(List<String> said) {
    Map<String, List<String>> steps = new LinkedHashMap<>();
    for (String one : said) {
      int cut = one.indexOf('=');
      List<String> its =
          steps.computeIfAbsent(cut < 0 ? one : one.substring(0, cut), s -> new ArrayList<>());
      if (cut >= 0) {
        its.add(one.substring(cut + 1));
      }
    }
    List<Object> all = new ArrayList<>();
    steps.forEach((step, its) -> all.add(its.isEmpty() ? step : Map.of(step, List.copyOf(its))));
    return all;
  }
}
