package org.candour.web.common.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A three-way merge of a submitted form with the values that are stored now. A question that the
 * user left alone takes its current value, so a controller that saves every field overwrites
 * nothing that the user did not change.
 *
 * @param fields the form to pass on
 * @param conflicts the questions that both the user and another person changed, to different values
 */
public record StaleFormMerge(Map<String, List<String>> fields, List<String> conflicts) {

  /** One question, whose controls are merged as a whole, with the hashes of its three answers. */
  record Versions(
      String question, Predicate<String> controls, String shown, String sent, String stored) {
    /** For a question that the form did not send, which therefore keeps its stored answer. */
    static Versions unsent(String question, Predicate<String> controls) {
      return new Versions(question, controls, "unsent", "unsent", "");
    }
  }

  public static StaleFormMerge of(
      FormBaseline opened, Map<String, List<String>> sent, Map<String, List<String>> current) {
    return of(opened.versions(sent, current), sent, current);
  }

  static StaleFormMerge of(
      List<Versions> questions, Map<String, List<String>> sent, Map<String, List<String>> current) {
    Map<String, List<String>> merged = new LinkedHashMap<>(sent);
    List<String> conflicts = new ArrayList<>();
    for (Versions answer : questions) {
      if (answer.sent().equals(answer.stored())) {
        continue;
      }
      if (answer.sent().equals(answer.shown())) {
        copy(answer.controls(), current, merged);
      } else if (!answer.stored().equals(answer.shown())) {
        conflicts.add(answer.question());
      }
    }
    return new StaleFormMerge(merged, conflicts);
  }

  /** Returns the fields with every conflict settled in favour of the current value. */
  public Map<String, List<String>> yieldingTo(Map<String, List<String>> current) {
    Map<String, List<String>> settled = new LinkedHashMap<>(fields);
    conflicts.forEach(question -> copy(FormBaseline.controlsOf(question), current, settled));
    return settled;
  }

  private static void copy(
      Predicate<String> isPart, Map<String, List<String>> from, Map<String, List<String>> to) {
    to.keySet().removeIf(isPart);
    from.entrySet().stream()
        .filter(field -> isPart.test(field.getKey()) && !field.getValue().isEmpty())
        .forEach(field -> to.put(field.getKey(), field.getValue()));
  }
}
