package org.candour.deploy.journey;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jsoup.nodes.Element;

/**
 * One thing that a form asks: a box, a date, a list or a group of options.
 *
 * @param label its words, without the mark of an optional question
 */
record Question(String label, Kind kind, boolean optional, List<Element> controls) {
  enum Kind {
    TEXT,
    DATE,
    RADIOS,
    SELECT,
    CHECKBOXES,
    FILE
  }

  static Question of(List<Element> controls) {
    Element first = controls.get(0);
    Kind kind = kindOf(first);
    Element fieldset = first.closest("fieldset");
    boolean grouped = kind == Kind.DATE || kind == Kind.RADIOS || controls.size() > 1;
    String words =
        grouped && fieldset != null ? fieldset.select("> legend").text() : labelOf(first);
    return new Question(
        words.replace(" (optional)", ""), kind, words.contains("(optional)"), controls);
  }

  private static Kind kindOf(Element control) {
    if (control.closest(".govuk-date-input") != null) {
      return Kind.DATE;
    }
    return switch (control.is("select") ? "select" : control.attr("type")) {
      case "select" -> Kind.SELECT;
      case "radio" -> Kind.RADIOS;
      case "checkbox" -> Kind.CHECKBOXES;
      case "file" -> Kind.FILE;
      default -> Kind.TEXT;
    };
  }

  static String labelOf(Element control) {
    return control.is("option")
        ? control.text()
        : control.root().getElementsByAttributeValue("for", control.id()).text();
  }

  Element first() {
    return controls.get(0);
  }

  /** Returns the options that can be chosen. */
  List<Element> options() {
    return kind == Kind.SELECT
        ? first().select("option").stream().filter(option -> !option.val().isEmpty()).toList()
        : controls;
  }

  /** Returns the answer in words, or nothing if it has none. */
  String answer() {
    Stream<String> parts =
        switch (kind) {
          case TEXT, DATE, FILE -> controls.stream().map(Element::val);
          case RADIOS, CHECKBOXES, SELECT ->
              options().stream()
                  .filter(one -> one.is("[checked], [selected]"))
                  .map(Question::labelOf);
        };
    return parts.collect(Collectors.joining(" ")).strip();
  }

  void choose(Element option) {
    String mark = kind == Kind.SELECT ? "selected" : "checked";
    if (kind != Kind.CHECKBOXES) {
      (kind == Kind.SELECT ? first().children() : controls)
          .forEach(other -> other.removeAttr(mark));
    }
    option.attr(mark, true);
  }

  /** Whether it follows from an option that has not been chosen. */
  boolean isUnnecessary() {
    for (Element around : first().parents()) {
      if (around.is(".govuk-radios__conditional, .govuk-checkboxes__conditional")) {
        Element option = around.previousElementSibling();
        if (option != null && option.selectFirst("input[checked]") == null) {
          return true;
        }
      }
      if (around.is(".cd-follow-up, .cd-for")) {
        String condition = around.child(0).text();
        return around.root().select("input[type=radio][checked]").stream()
            .noneMatch(option -> condition.contains(labelOf(option)));
      }
    }
    return false;
  }

  /** Whether a link in the error summary leads to it. */
  boolean isTargetOf(String id) {
    return controls.stream()
            .anyMatch(control -> control.id().equals(id) || control.attr("name").equals(id))
        || first().parents().stream().anyMatch(around -> around.id().equals(id));
  }

  @Override
  public String toString() {
    return label
        + (optional ? " (optional)" : "")
        + (kind == Kind.TEXT || kind == Kind.DATE || kind == Kind.FILE
            ? ""
            : options().stream().limit(8).map(Question::labelOf).toList())
        + "="
        + answer();
  }
}
