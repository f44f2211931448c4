package org.candour.config.form;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;

/**
 * The form fields for the rule behind a section: what the partnership's document says, and where.
 * Several sections may share a rule; it is defined in one of them, and its wording is edited there.
 *
 * @param id the rule id; empty if the section has no rule yet
 * @param needed whether the section requires a rule
 * @param others the number of other sections that share it
 * @param twin the text of a different rule that mistakenly has the same number; empty if there is
 *     none
 */
public record RuleForm(
    String id,
    String says,
    String document,
    String section,
    String level,
    String assumed,
    List<String> setAside,
    boolean needed,
    int others,
    String twin) {
  public static final String SAYS = "rule-says";
  public static final String DOCUMENT = "rule-document";
  public static final String SECTION = "rule-section";
  public static final String LEVEL = "rule-level";
  public static final String ASSUMED = "rule-assumed";
  public static final String ASIDE = "rule-aside";
  public static final String SAME = "rule-same";

  /** The field that asks for a new number, because another rule has the same one. */
  public static final String NUMBER = "rule-number";

  private static final String RULE = "rule";

  public RuleForm {
    setAside = List.copyOf(setAside);
  }

  /** Loads the current rule of a section. */
  static RuleForm of(Manuscript text, String at, boolean needed) {
    String id = text.keys(at).get(RULE) instanceof String its ? its : "";
    Map<String, Object> own = text.keys(at);
    Map<String, Object> stated =
        own.containsKey("says") && !id.isEmpty()
            ? own
            : text.stated(id).filter(where -> !id.isEmpty()).map(text::keys).orElse(Map.of());
    List<Map<String, Object>> carrying =
        id.isEmpty() ? List.of() : text.carrying(id, "").stream().map(text::keys).toList();
    List<Map<String, Object>> twins =
        carrying.stream()
            .filter(one -> one.containsKey("says") && !ofRule(one).equals(ofRule(stated)))
            .toList();
    String cites = said(stated, "cites");
    int comma = cites.indexOf(',');
    return new RuleForm(
        id,
        said(stated, "says"),
        comma < 0 ? cites : cites.substring(0, comma),
        comma < 0 ? "" : cites.substring(comma + 1).strip(),
        said(stated, "level"),
        said(stated, "assumed"),
        stated.containsKey("set aside by") ? texts(stated.get("set aside by")) : List.of(),
        needed,
        Math.max(0, carrying.size() - twins.size() - 1),
        twins.stream().findFirst().map(one -> said(one, "says")).orElse(""));
  }

  /**
   * Returns only the keys that define the rule. Two definitions with one id must match, or they are
   * different rules.
   */
  private static Map<String, Object> ofRule(Map<String, Object> keys) {
    Map<String, Object> mine = new HashMap<>(keys);
    mine.keySet().retainAll(TakenOut.STATES);
    return mine;
  }

  private static String said(Map<String, Object> stated, String key) {
    return stated.get(key) instanceof String text ? text : "";
  }

  private static List<String> texts(Object value) {
    return value instanceof List<?> items
        ? items.stream().map(Object::toString).toList()
        : List.of(value.toString());
  }

  /** Returns the current field values. */
  Map<String, List<String>> shown() {
    return Map.of(
        SAYS,
        List.of(says),
        DOCUMENT,
        List.of(document),
        SECTION,
        List.of(section),
        LEVEL,
        List.of(level),
        ASSUMED,
        List.of(assumed),
        ASIDE,
        setAside);
  }

  /** Returns this form with the submitted values. */
  RuleForm sent(Sent sent) {
    return new RuleForm(
        id,
        sent.text(SAYS),
        sent.text(DOCUMENT),
        sent.text(SECTION),
        sent.text(LEVEL),
        sent.text(ASSUMED),
        sent.all(ASIDE).stream().filter(post -> !post.isBlank()).toList(),
        needed,
        others,
        twin);
  }

  /** Validates the required fields. */
  List<Wrong> wrong(Sent sent) {
    if (!sent.text(SAME).isEmpty() || (!needed && says.isEmpty() && id.isEmpty())) {
      return List.of();
    }
    List<Wrong> wrong = new ArrayList<>();
    if (says.isEmpty()) {
      wrong.add(new Wrong(SAYS, "Enter what your document says, in a sentence"));
    }
    if (document.isEmpty()) {
      wrong.add(new Wrong(DOCUMENT, "Choose the document that says so"));
    }
    if (level.isEmpty()) {
      wrong.add(new Wrong(LEVEL, "Choose what happens when it is not kept"));
    }
    return List.copyOf(wrong);
  }

  boolean isSaid() {
    return !says.isEmpty();
  }

  /** Writes the rule's keys over the existing entries, keeping their order. */
  Map<String, Object> keys(Map<String, Object> before) {
    Map<String, Object> keys = new LinkedHashMap<>(before);
    put(keys, "says", says);
    put(keys, "cites", section.isEmpty() ? document : document + ", " + section);
    put(keys, "level", level);
    put(keys, "assumed", assumed);
    if (setAside.isEmpty()) {
      keys.remove("set aside by");
    } else if (!setAside.equals(
        Optional.ofNullable(before.get("set aside by")).map(RuleForm::texts).orElse(List.of()))) {
      keys.put("set aside by", setAside);
    }
    return keys;
  }

  private static void put(Map<String, Object> keys, String key, String value) {
    if (value.isEmpty()) {
      keys.remove(key);
    } else {
      keys.put(key, value);
    }
  }

  /** Returns the edits to the rule's definition, if that is in another section. */
  List<Edit> elsewhere(Manuscript text, String at) {
    return text.stated(id)
        .filter(where -> !where.equals(at) && isSaid())
        .map(where -> Edits.between(where, text.keys(where), keys(text.keys(where))))
        .orElse(List.of());
  }
}
