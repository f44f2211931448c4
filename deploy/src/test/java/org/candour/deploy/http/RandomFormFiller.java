package org.candour.deploy.http;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import org.jsoup.nodes.Element;

/** Fills in a form as a careless user might: most fields stay, and some get odd values. */
record RandomFormFiller(RandomGenerator random) {
  private static final List<String> TEXTS =
      List.of(
          "",
          " ",
          "0",
          "-1",
          "3",
          "15",
          "99999999999999999999",
          "1.5",
          "yes",
          "not set",
          "5 working days",
          "day 3",
          "2026-02-30",
          "2027-01-04",
          "referral",
          "decision",
          "Review Group",
          "Police",
          "a: b",
          "- item",
          "# note",
          "[x, {y}]",
          "*star",
          "&anchor",
          "\"quoted",
          "it's",
          "back\\slash",
          "$view #end",
          "<b>bold</b>",
          "%s %d",
          "a.b[0]",
          "two\nlines",
          "tab\there",
          "Żółć ماه 😀",
          "x".repeat(3000));

  /** Returns names and values in turn, as a browser would send them with this button. */
  List<String> fill(Element form, Optional<Element> button) {
    List<Element> controls =
        form.select("input[name], select[name], textarea[name]").stream()
            .filter(
                control ->
                    !control.hasAttr("disabled") && !control.is("[type=file], [type=submit]"))
            .toList();
    // Few odd values, or no form would ever be accepted.
    double odd = random.nextBoolean() ? 0 : 1.5 / Math.max(2, controls.size());
    double fillBlank = random.nextDouble();
    double change = random.nextDouble() * 3 / Math.max(3, controls.size());
    List<String> fields = new ArrayList<>();
    Set<String> radios = new HashSet<>();
    for (Element control : controls) {
      String name = control.attr("name");
      boolean changes = random.nextDouble() < change;
      Optional<String> value;
      if (control.is("[type=hidden]")) {
        value = Optional.of(control.val());
      } else if (control.is("[type=checkbox]")) {
        value = Optional.of(control.val()).filter(unused -> control.hasAttr("checked") != changes);
      } else if (control.is("[type=radio]")) {
        List<Element> group =
            controls.stream().filter(other -> other.attr("name").equals(name)).toList();
        value = radios.add(name) ? choose(group, "checked", changes, fillBlank) : Optional.empty();
      } else if (control.is("select")) {
        List<Element> options = control.select("option");
        value =
            choose(options, "selected", changes, fillBlank)
                .or(() -> options.stream().findFirst().map(Element::val));
      } else {
        value = Optional.of(text(control, random.nextDouble() < odd, changes, fillBlank));
      }
      value.ifPresent(sent -> fields.addAll(List.of(name, sent)));
    }
    button
        .filter(pressed -> pressed.hasAttr("name"))
        .ifPresent(pressed -> fields.addAll(List.of(pressed.attr("name"), pressed.val())));
    return fields;
  }

  private Optional<String> choose(
      List<Element> options, String mark, boolean changes, double fillBlank) {
    Optional<Element> current =
        options.stream()
            .filter(option -> option.hasAttr(mark) && !option.val().isEmpty())
            .findFirst();
    boolean picks = changes || (current.isEmpty() && random.nextDouble() < fillBlank);
    return (picks && !options.isEmpty() ? Optional.of(any(options)) : current).map(Element::val);
  }

  private String text(Element control, boolean odd, boolean changes, double fillBlank) {
    String current = control.is("textarea") ? control.wholeText() : control.val();
    if (odd) {
      return any(TEXTS);
    }
    if (!changes && (!current.isEmpty() || random.nextDouble() > fillBlank)) {
      return current;
    }
    boolean numeric = control.attr("inputmode").equals("numeric") || current.matches("\\d+");
    return numeric ? Integer.toString(random.nextInt(1, 30)) : "Sample " + random.nextInt(50);
  }

  <T> T any(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
