package org.candour.config.form;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The items in a document that a form can offer as options, by display name, so that users need not
 * know ids.
 *
 * @param root the whole document
 */
public record Lexicon(Map<?, ?> root) {
  private static final String BEGINNING = "referral";

  private static final Map<String, String> PARTS =
      Map.of(
          "agencies", "Organisations",
          "posts", "Posts",
          "bodies", "Boards, panels and groups",
          "tags", "Shared names",
          "outside", "Others outside the service",
          "reviews", "Types of review",
          "ladders", "Where disagreements go",
          "occasions", "What may happen",
          "facts", "Facts of a case",
          "appointment asks", "What may be declared");

  /** Returns the options of the given kinds that the section at this path may refer to. */
  public List<Pick> picks(List<String> kinds, String at, Map<?, ?> part) {
    return kinds.stream().flatMap(kind -> picks(kind, at, part)).toList();
  }

  private Stream<Pick> picks(String kind, String at, Map<?, ?> part) {
    return switch (kind) {
      case "chairs" ->
          all("bodies", "chair of ", name -> "The chair of the " + name, "Those who chair");
      case "each" -> Stream.of(new Pick("each involved agency", "Each involved organisation", ""));
      case "every" ->
          Stream.concat(
              Stream.of(new Pick("every agency", "Every organisation", "")),
              all("tags", "every ", name -> "Every one of " + name, "Each for itself"));
      case BEGINNING -> Stream.of(new Pick(BEGINNING, "The referral", ""));
      case "dates" -> facts("date");
      case "numbers" -> facts("number");
      case "steps" -> steps(at, part, "", "Steps");
      case "planned" -> steps(at, part, "planned ", "Steps as they are planned");
      case "meetings" ->
          Stream.concat(
              all(
                  "bodies",
                  "next meeting of ",
                  name -> "The next meeting of the " + name,
                  "Meetings"),
              all(
                  "bodies",
                  "next meeting in the calendar of ",
                  name -> "Any next meeting of the " + name,
                  "Meetings, whether or not they take the case"));
      case "answers" -> answers(at, part);
      case "its answers" -> own(at, part);
      case "other questions" -> otherQuestions(at);
      case "facts" -> all(at.contains(".not if") ? "appointment asks" : kind, "", n -> n, "");
      case "business" -> business(at);
      case "rules" -> rules();
      case "different agencies" -> Stream.of(new Pick(kind, "Of different organisations", ""));
      case "not set" -> Stream.of(new Pick("not set", "Your documents do not set this", ""));
      default -> all(kind, "", name -> name, PARTS.getOrDefault(kind, ""));
    };
  }

  private Stream<Pick> all(String kind, String before, UnaryOperator<String> called, String group) {
    return keys(root, kind).entrySet().stream()
        .map(e -> new Pick(before + e.getKey(), start(called.apply(name(e))), group));
  }

  private Stream<Pick> facts(String takes) {
    return keys(root, "facts").entrySet().stream()
        .filter(e -> e.getValue() instanceof Map<?, ?> fact && takes(fact).startsWith(takes))
        .map(e -> new Pick((String) e.getKey(), name(e), "Facts of a case"));
  }

  private static String takes(Map<?, ?> fact) {
    return fact.get("takes") instanceof String text ? text : "";
  }

  /**
   * Returns the steps in scope for a section, or the steps of every review if it belongs to none.
   */
  Map<?, ?> steps(String at, Map<?, ?> part) {
    List<String> path = Grammar.steps(at);
    if (!path.isEmpty() && path.get(0).equals("case duties")) {
      return keys(root, "case duties");
    }
    String review =
        part.get("review") instanceof String its
            ? its
            : path.size() > 1 && path.get(0).equals("reviews") ? path.get(1) : "";
    Map<?, ?> reviews = keys(root, "reviews");
    if (reviews.get(review) instanceof Map<?, ?> its) {
      return keys(its, "steps");
    }
    Map<Object, Object> all = new LinkedHashMap<>();
    reviews.values().forEach(one -> keys((Map<?, ?>) one, "steps").forEach(all::putIfAbsent));
    return all;
  }

  private Stream<Pick> steps(String at, Map<?, ?> part, String before, String group) {
    return steps(at, part).entrySet().stream()
        .filter(e -> !at.endsWith("." + e.getKey()))
        .map(e -> new Pick(before + e.getKey(), name(e), group));
  }

  /** Returns the possible prerequisites: each step on its own and with each of its outcomes. */
  public List<Pick> stepsWithAnswers(String at, Map<?, ?> part) {
    List<Pick> all = new ArrayList<>();
    steps(at, part)
        .forEach(
            (id, step) -> {
              String name = name(Map.entry(id, step));
              if (!at.endsWith("." + id)) {
                all.add(new Pick((String) id, name + ", whatever came of it", name));
                outcomes(step)
                    .forEach(
                        e -> all.add(new Pick(id + "=" + e.getKey(), name + ": " + name(e), name)));
              }
            });
    return all;
  }

  /**
   * Returns the outcomes of the step that contains the section, or of the decision that it
   * endorses.
   */
  private Stream<Pick> answers(String at, Map<?, ?> part) {
    List<String> path = Grammar.steps(at);
    int steps = path.get(0).equals("case duties") ? 0 : path.indexOf("steps");
    if (steps < 0 || path.size() <= steps + 1) {
      return Stream.empty();
    }
    Map<?, ?> all = steps(at, part);
    Object step = all.get(path.get(steps + 1));
    boolean outcome = path.contains("outcomes");
    Object of = outcome && step instanceof Map<?, ?> its ? all.get(its.get("on")) : step;
    return outcomes(of).map(e -> new Pick((String) e.getKey(), name(e), ""));
  }

  /** Returns a step's options, answers or outcomes. */
  static Stream<Map.Entry<?, ?>> outcomes(@Nullable Object step) {
    return step instanceof Map<?, ?> its
        ? Stream.of("options", "answers", "outcomes").flatMap(k -> keys(its, k).entrySet().stream())
        : Stream.empty();
  }

  /** Returns the answers of a question, or of the fact that a condition tests. */
  private Stream<Pick> own(String at, Map<?, ?> part) {
    boolean named = part.containsKey("name") || part.containsKey("takes");
    @Nullable Object fact =
        part.containsKey("fact") ? part.get("fact") : named ? null : Manuscript.last(at);
    return answersOf(fact == null ? part : part(keys(root, "facts"), fact));
  }

  /** The questions of the same form as the one at this path, without that one. */
  private Stream<Pick> otherQuestions(String at) {
    List<String> path = Grammar.steps(at);
    Map<?, ?> questions = root;
    for (String key : path.subList(0, path.lastIndexOf("asks") + 1)) {
      questions = keys(questions, key);
    }
    return questions.entrySet().stream()
        .filter(question -> path.contains("asks") && !at.endsWith("." + question.getKey()))
        .map(question -> new Pick((String) question.getKey(), name(question), ""));
  }

  /** Returns the coded answers of a question. */
  static Stream<Pick> answersOf(Map<?, ?> field) {
    Map<?, ?> options = keys(field, "one of");
    return !options.isEmpty()
        ? options.entrySet().stream().map(e -> new Pick((String) e.getKey(), name(e), ""))
        : takes(field).equals("yes or no")
            ? Stream.of(new Pick("yes", "Yes", ""), new Pick("no", "No", ""))
            : Stream.empty();
  }

  private static Map<?, ?> part(Map<?, ?> all, Object id) {
    return all.get(id) instanceof Map<?, ?> its ? its : Map.of();
  }

  private Stream<Pick> business(String at) {
    List<String> path = Grammar.steps(at);
    Map<?, ?> bodies = keys(root, "bodies");
    Stream<?> which =
        path.size() > 1 && path.get(0).equals("bodies")
            ? Stream.of(part(bodies, path.get(1)))
            : bodies.values().stream();
    return which
        .flatMap(body -> keys((Map<?, ?>) body, "business").entrySet().stream())
        .map(e -> new Pick((String) e.getKey(), name(e), ""));
  }

  private Stream<Pick> rules() {
    List<Pick> all = new ArrayList<>();
    rules(root, all);
    return all.stream();
  }

  private static void rules(Object value, List<Pick> all) {
    if (value instanceof List<?> items) {
      items.forEach(one -> rules(one, all));
    } else if (value instanceof Map<?, ?> keys) {
      if (keys.get("rule") instanceof String id && keys.get("says") instanceof String says) {
        all.add(new Pick(id, id + ". " + says, ""));
      }
      keys.values().forEach(one -> rules(one, all));
    }
  }

  /** Returns a value from the document with its ids replaced by display names. */
  public String words(String written) {
    return capital(
        Stream.of(written.split(" ", -1))
            .map(word -> called(word).orElse(word))
            .collect(Collectors.joining(" ")));
  }

  /** Returns the display name of a top-level item of any kind. */
  public Optional<String> called(String id) {
    return named().filter(e -> id.equals(e.getKey())).map(Lexicon::name).findFirst();
  }

  /** Returns the display names of the globally visible items, by id. */
  Map<String, String> everywhere() {
    Map<String, String> all = new LinkedHashMap<>();
    named().forEach(e -> all.putIfAbsent((String) e.getKey(), name(e)));
    return all;
  }

  private Stream<Map.Entry<?, ?>> named() {
    return Stream.of("agencies", "posts", "bodies", "tags", "outside", "facts", "reviews")
        .flatMap(kind -> keys(root, kind).entrySet().stream());
  }

  /** Returns an entry's display name, falling back to its id in words. */
  static String name(Map.Entry<?, ?> entry) {
    return name(entry.getValue()).orElse(start((String) entry.getKey()));
  }

  /**
   * Returns a section's {@code name}, {@code duty}, {@code decision} or {@code endorsement}, if it
   * has one.
   */
  static Optional<String> title(Object part) {
    return part instanceof Map<?, ?> its
        ? Stream.of("name", "duty", "decision", "endorsement")
            .flatMap(key -> its.get(key) instanceof String text ? Stream.of(text) : Stream.empty())
            .findFirst()
        : Optional.empty();
  }

  /**
   * Returns a section's display name: its title, its rule text, or the value itself if it is a
   * text.
   */
  public static Optional<String> name(Object part) {
    if (part instanceof Map<?, ?> its) {
      return title(part)
          .or(() -> its.get("says") instanceof String says ? Optional.of(says) : Optional.empty());
    }
    return part instanceof String text ? Optional.of(text) : Optional.empty();
  }

  /** Returns the map under a key; empty if the value is not a map. */
  public static Map<?, ?> keys(Map<?, ?> part, String key) {
    return part.get(key) instanceof Map<?, ?> its ? its : Map.of();
  }

  /** Turns an id into capitalised words. */
  static String start(String words) {
    return capital(words.replace('-', ' '));
  }

  public static String capital(String words) {
    return words.isEmpty()
        ? words
        : words.substring(0, 1).toUpperCase(Locale.UK) + words.substring(1);
  }
}
