package org.candour.deploy.journey;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jsoup.nodes.Element;

/** A form on a page. */
record Form(Element element) {
  private static final String CONTROLS = "input[name], select[name], textarea[name]";

  /** Returns the form that a button sends. */
  static Form of(Element button) {
    return new Form(
        Objects.requireNonNull(
            button.hasAttr("form")
                ? button.root().getElementById(button.attr("form"))
                : button.closest("form"),
            () -> "No form has the button " + button.text()));
  }

  private List<Element> controls() {
    return element.root().select(CONTROLS).stream()
        .filter(
            control ->
                control.hasAttr("form")
                    ? control.attr("form").equals(element.id())
                    : element.equals(control.closest("form")))
        .filter(control -> !control.hasAttr("disabled"))
        .toList();
  }

  /** Returns what the form visibly asks, in order. */
  List<Question> questions() {
    Map<Object, List<Element>> groups = new LinkedHashMap<>();
    for (Element control : controls()) {
      if (!control.is("[type=hidden]") && Page.isShown(control)) {
        Element date = control.closest(".govuk-date-input");
        groups
            .computeIfAbsent(date == null ? control.attr("name") : date, key -> new ArrayList<>())
            .add(control);
      }
    }
    return groups.values().stream().map(Question::of).toList();
  }

  /** Returns the names and values that a browser sends with this button, other than files. */
  List<Map.Entry<String, String>> values(Element button) {
    List<Map.Entry<String, String>> values = new ArrayList<>();
    for (Element control : controls()) {
      if (control.is("select")) {
        Element chosen = control.selectFirst("option[selected]");
        Element sent = chosen == null ? control.selectFirst("option") : chosen;
        values.add(Map.entry(control.attr("name"), sent == null ? "" : sent.val()));
      } else if (control.is("textarea")) {
        values.add(Map.entry(control.attr("name"), control.wholeText()));
      } else if (!control.is(
          "[type=file], [type=radio]:not([checked]), [type=checkbox]:not([checked])")) {
        values.add(Map.entry(control.attr("name"), control.val()));
      }
    }
    if (button.hasAttr("name")) {
      values.add(Map.entry(button.attr("name"), button.val()));
    }
    return values;
  }

  List<Element> chosenFiles() {
    return controls().stream()
        .filter(one -> one.is("[type=file]") && !one.val().isEmpty())
        .toList();
  }
}
