package org.candour.config.form;

import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.candour.domain.time.LondonTime;

/**
 * Replaces ids with display names in messages that were written for authors who edit the YAML.
 *
 * @param names the display names, by id
 * @param rules the text of each rule, by id
 */
record DisplayNameSubstitutor(Map<String, String> names, Map<String, String> rules) {
  /** The keys whose values are maps keyed by id. */
  private static final Set<String> KEYED_BY_ID =
      Set.of(
          "agencies",
          "posts",
          "bodies",
          "tags",
          "outside",
          "facts",
          "reviews",
          "ladders",
          "occasions",
          "themes",
          "questions for participants",
          "questions for managers",
          "steps",
          "options",
          "answers",
          "outcomes",
          "business",
          "seats",
          "asks",
          "appointment asks",
          "duties",
          "case duties",
          "papers",
          "one of",
          "repeats",
          "columns");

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
    texts.forEach(policy -> gather(policy.lexicon().root(), false, names, rules));
    return new DisplayNameSubstitutor(Map.copyOf(names), Map.copyOf(rules));
  }

  private static void gather(
      Object part, boolean ids, Map<String, String> names, Map<String, String> rules) {
    if (part instanceof List<?> items) {
      items.forEach(item -> gather(item, false, names, rules));
    } else if (part instanceof Map<?, ?> keys) {
      if (keys.get("rule") instanceof String id && keys.get("says") instanceof String message) {
        rules.putIfAbsent(id, message);
      }
      keys.forEach(
          (key, value) -> {
            if (ids) {
              ReferenceOptions.name(value).ifPresent(name -> names.putIfAbsent((String) key, name));
            }
            gather(value, !ids && KEYED_BY_ID.contains(key), names, rules);
          });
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
    return text.matches(SLUG)
        ? text.replace('-', ' ')
        : Stream.of(text.split(" ", -1))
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
