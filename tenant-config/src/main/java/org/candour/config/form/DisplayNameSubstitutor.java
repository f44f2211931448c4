package org.candour.config.form;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.config.schema.KeyGroup;
import org.candour.config.tree.PolicyNode;
import org.candour.domain.time.LondonTime;

/**
 * Replaces ids with display names in messages that were written for authors who edit the YAML.
 *
 * @param names the display names, by id
 * @param rules the text of each rule, by id
 */
record DisplayNameSubstitutor(Map<String, String> names, Map<String, String> rules) {

  private static final String SLUG = "[a-z][a-z0-9]*(?:-[a-z0-9]+)+";

  private static final Pattern DAY = Pattern.compile("\\b\\d{4}-\\d{2}-\\d{2}\\b");

  private static final int QUOTED = 1;
  private static final int LIST = 2;
  private static final int RULE = 3;

  /**
   * Matches text that may contain an id: a quotation, a list, a rule id, the subject before a
   * colon, or a slug.
   */
  private static final Pattern ID =
      Pattern.compile(
          "“([^“”]+)”"
              + "|\\[([^\\[\\]]*)\\]"
              + "|(?:\\b[Rr]ule )?(\\b[A-Z][A-Z0-9]*(?:-[A-Z0-9]+)+\\b)"
              + "|(?<=\\b(?:Step|Test|Duty|Without|of|by) )([a-z0-9-]+)(?=:)"
              + "|(?<![\\w-])("
              + SLUG
              + ")(?![\\w-])");

  /**
   * Collects the names in the given policies. If two things share an id, a globally visible one
   * such as an organisation wins, and then the one in the first policy.
   */
  static DisplayNameSubstitutor of(List<EditablePolicy> texts) {
    Map<String, String> names = new HashMap<>();
    Map<String, String> rules = new HashMap<>();
    texts.forEach(
        policy ->
            policy.lexicon().globalNames().forEach((id, name) -> names.putIfAbsent(id, name)));
    texts.forEach(policy -> gather(policy.root(), false, names, rules));
    return new DisplayNameSubstitutor(Map.copyOf(names), Map.copyOf(rules));
  }

  private static void gather(
      PolicyNode node, boolean keyedById, Map<String, String> names, Map<String, String> rules) {
    if (node.isList()) {
      node.items().forEach(item -> gather(item, false, names, rules));
    }
    if (node.get("rule").isText() && node.get("says").isText()) {
      rules.putIfAbsent(node.text("rule"), node.text("says"));
    }
    for (PolicyNode child : node.children()) {
      if (keyedById) {
        SectionNames.name(child).ifPresent(name -> names.putIfAbsent(child.key(), name));
      }
      gather(child, !keyedById && KeyGroup.KEYED_BY_ID.contains(child.key()), names, rules);
    }
  }

  String substitute(String sentences) {
    return ID.matcher(sentences).replaceAll(id -> Matcher.quoteReplacement(replacementFor(id)));
  }

  private String replacementFor(MatchResult found) {
    if (found.group(QUOTED) != null) {
      return "“" + quoted(found.group(QUOTED)) + "”";
    }
    if (found.group(LIST) != null) {
      return Stream.of(found.group(LIST).split(", ", -1))
          .map(id -> rules.containsKey(id) ? "“" + rules.get(id) + "”" : quoted(id))
          .collect(Collectors.joining(", "));
    }
    if (found.group(RULE) != null) {
      return Optional.ofNullable(rules.get(found.group(RULE)))
          .map(message -> "the rule “" + message + "”")
          .orElse(found.group());
    }
    return names.getOrDefault(found.group(), found.group());
  }

  /**
   * Substitutes within a quotation, which may be an id, a step outcome such as {@code decide=yes},
   * or a phrase that contains ids.
   */
  private String quoted(String text) {
    String name = names.get(text);
    if (name != null) {
      return name;
    }
    if (rules.containsKey(text)) {
      return rules.get(text);
    }
    if (text.matches("[a-z0-9-]+=[a-z0-9-]+")) {
      return Stream.of(text.split("=", -1)).map(this::quoted).collect(Collectors.joining(": "));
    }
    if (DAY.matcher(text).find()) {
      return DAY.matcher(text).replaceAll(day -> day(day.group()));
    }
    if (text.matches(SLUG)) {
      return text.replace('-', ' ');
    }
    return Stream.of(text.split(" ", -1))
        .map(word -> word.matches(SLUG) ? names.getOrDefault(word, word) : word)
        .collect(Collectors.joining(" "));
  }

  /** Formats an ISO date for display. An invalid date is returned unchanged. */
  private static String day(String written) {
    try {
      return LondonTime.format(LocalDate.parse(written));
    } catch (DateTimeParseException noSuchDay) {
      return written;
    }
  }
}
