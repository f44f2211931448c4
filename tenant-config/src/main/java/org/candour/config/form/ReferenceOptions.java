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
public record ReferenceOptions(Map<?, ?> root) {
  private static final String REFERRAL = "referral";

  private static final Map<String, String> GROUP_LABELS =
      Map.of(
          "agencies", "Organisations",
          "posts", "Roles",
          "bodies", "Boards, panels and groups",
          "tags", "Shared names",
          "outside", "External organisations",
          "reviews", "Types of review",
          "ladders", "Escalation routes",
          "occasions", "Events",
          "facts", "Case details",
          "appointment asks", "Declarations");

  /** Returns the options of the given kinds that the section at this path may refer to. */
  public List<PolicyFormOption> options(List<String> kinds, String at, Map<?, ?> part) {
    List<PolicyFormOption> all = kinds.stream().flatMap(kind -> options(kind, at, part)).toList();
    Map<String, Long> uses =
        all.stream()
            .collect(
                Collectors.groupingBy(
                    option -> option.label().toLowerCase(Locale.UK), Collectors.counting()));
    return all.stream()
        .map(
            option ->
                uses.getOrDefault(option.label().toLowerCase(Locale.UK), 0L) > 1
                    ? qualified(option)
                    : option)
        .toList();
  }

  /** Tells an organisation from the type of organisation that has the same name. */
  private static PolicyFormOption qualified(PolicyFormOption option) {
    return option.group().equals(GROUP_LABELS.get("tags"))
        ? new PolicyFormOption(
            option.value(), option.label() + " (any organisation of this type)", option.group())
        : option;
  }

  /** Returns the usual categories of review, and any others that the policy uses. */
  private Stream<PolicyFormOption> concepts() {
    return Stream.concat(
            SchemaNavigator.published().at("reviews.any.concept").stream()
                .flatMap(schema -> SchemaNavigator.texts(schema, "x-options").stream()),
            keys(root, "reviews").values().stream()
                .flatMap(
                    review ->
                        review instanceof Map<?, ?> map
                                && map.get("concept") instanceof String concept
                            ? Stream.of(concept)
                            : Stream.empty()))
        .distinct()
        .map(concept -> new PolicyFormOption(concept, capitalise(concept), ""));
  }

  /** Returns the questions of a review whose date can be a deadline. */
  private Stream<PolicyFormOption> dateQuestions(String at, Map<?, ?> part) {
    List<String> path = SchemaNavigator.segments(at);
    Map<?, ?> review = path.size() > 1 ? part(keys(root, "reviews"), path.get(1)) : Map.of();
    return Stream.<Object>concat(
            Stream.of(keys(review, "referral")), steps(at, part).values().stream())
        .flatMap(
            form ->
                form instanceof Map<?, ?> map
                    ? keys(map, "asks").entrySet().stream()
                    : Stream.<Map.Entry<?, ?>>empty())
        .filter(
            question ->
                question.getValue() instanceof Map<?, ?> map
                    && takes(map).equals("date")
                    && "no".equals(map.get("personal")))
        .map(
            question ->
                new PolicyFormOption(
                    DueDateVariants.ANSWER + question.getKey(), name(question), ""))
        .distinct();
  }

  private Stream<PolicyFormOption> options(String kind, String at, Map<?, ?> part) {
    return switch (kind) {
      case "chairs" -> all("bodies", "chair of ", name -> "The chair of the " + name, "Chairs");
      case "each" ->
          Stream.of(new PolicyFormOption("each involved agency", "Each involved organisation", ""));
      case "every" ->
          Stream.concat(
              Stream.of(new PolicyFormOption("every agency", "Every organisation", "")),
              all("tags", "every ", name -> "Each of " + name, "Each organisation separately"));
      case REFERRAL -> Stream.of(new PolicyFormOption(REFERRAL, "The referral", ""));
      case "any agency" -> Stream.of(new PolicyFormOption(kind, "Any of your organisations", ""));
      case "referrer" -> Stream.of(new PolicyFormOption("the referrer", "The referrer", ""));
      case "concepts" -> concepts();
      case "date questions" -> dateQuestions(at, part);
      case "dates" -> facts("date");
      case "numbers" -> facts("number");
      case "steps" -> steps(at, part, "", "Steps");
      case "planned" -> steps(at, part, "planned ", "Planned dates of steps");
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
                  name -> "The next scheduled meeting of the " + name,
                  "Meetings, whether or not the case is on the agenda"));
      case "answers" -> answers(at, part);
      case "its answers" -> ownAnswers(at, part);
      case "other questions" -> otherQuestions(at);
      case "facts" -> all(factsAt(at), "", n -> n, "");
      case "business" -> business(at);
      case "rules" -> rules();
      case "different agencies" ->
          Stream.of(new PolicyFormOption(kind, "From different organisations", ""));
      case "not set" -> Stream.of(new PolicyFormOption("not set", "Not set", ""));
      default -> all(kind, "", name -> name, GROUP_LABELS.getOrDefault(kind, ""));
    };
  }

  private Stream<PolicyFormOption> all(
      String kind, String before, UnaryOperator<String> called, String group) {
    return keys(root, kind).entrySet().stream()
        .map(
            e -> new PolicyFormOption(before + e.getKey(), humanise(called.apply(name(e))), group));
  }

  private Stream<PolicyFormOption> facts(String takes) {
    return keys(root, "facts").entrySet().stream()
        .filter(e -> e.getValue() instanceof Map<?, ?> fact && takes(fact).startsWith(takes))
        .map(e -> new PolicyFormOption((String) e.getKey(), name(e), "Case details"));
  }

  private static String takes(Map<?, ?> fact) {
    return fact.get("takes") instanceof String text ? text : "";
  }

  /**
   * Returns the steps in scope for a section, or the steps of every review if it belongs to none.
   */
  Map<?, ?> steps(String at, Map<?, ?> part) {
    List<String> path = SchemaNavigator.segments(at);
    if (!path.isEmpty() && path.get(0).equals("case duties")) {
      return keys(root, "case duties");
    }
    String review =
        part.get("review") instanceof String reviewId
            ? reviewId
            : path.size() > 1 && path.get(0).equals("reviews") ? path.get(1) : "";
    Map<?, ?> reviews = keys(root, "reviews");
    if (reviews.get(review) instanceof Map<?, ?> reviewSection) {
      return keys(reviewSection, "steps");
    }
    Map<Object, Object> all = new LinkedHashMap<>();
    reviews
        .values()
        .forEach(reviewNode -> keys((Map<?, ?>) reviewNode, "steps").forEach(all::putIfAbsent));
    return all;
  }

  private Stream<PolicyFormOption> steps(String at, Map<?, ?> part, String before, String group) {
    return steps(at, part).entrySet().stream()
        .filter(e -> !at.endsWith("." + e.getKey()))
        .map(
            e ->
                new PolicyFormOption(
                    before + e.getKey(),
                    (before.isEmpty() ? "" : "Planned date of: ") + name(e),
                    group));
  }

  /** Returns the possible prerequisites: each step on its own and with each of its outcomes. */
  public List<PolicyFormOption> stepsWithAnswers(String at, Map<?, ?> part) {
    List<PolicyFormOption> all = new ArrayList<>();
    steps(at, part)
        .forEach(
            (id, step) -> {
              String name = name(Map.entry(id, step));
              if (!at.endsWith("." + id)) {
                all.add(new PolicyFormOption((String) id, name + ", with any outcome", name));
                outcomes(step)
                    .forEach(
                        e ->
                            all.add(
                                new PolicyFormOption(
                                    id + "=" + e.getKey(), name + ": " + name(e), name)));
              }
            });
    return all;
  }

  /**
   * Returns the outcomes of the step that contains the section, or of the decision that it
   * endorses.
   */
  private Stream<PolicyFormOption> answers(String at, Map<?, ?> part) {
    List<String> path = SchemaNavigator.segments(at);
    int steps = path.get(0).equals("case duties") ? 0 : path.indexOf("steps");
    if (steps < 0 || path.size() <= steps + 1) {
      return Stream.empty();
    }
    Map<?, ?> all = steps(at, part);
    Object step = all.get(path.get(steps + 1));
    boolean outcome = path.contains("outcomes");
    Object of =
        outcome && step instanceof Map<?, ?> endorsement ? all.get(endorsement.get("on")) : step;
    return outcomes(of).map(e -> new PolicyFormOption((String) e.getKey(), name(e), ""));
  }

  /** Returns a step's options, answers or outcomes. */
  static Stream<Map.Entry<?, ?>> outcomes(@Nullable Object step) {
    return step instanceof Map<?, ?> section
        ? Stream.of("options", "answers", "outcomes")
            .flatMap(k -> keys(section, k).entrySet().stream())
        : Stream.empty();
  }

  /** Returns the answers of a question, or of the fact that a condition tests. */
  private Stream<PolicyFormOption> ownAnswers(String at, Map<?, ?> part) {
    boolean named = part.containsKey("name") || part.containsKey("takes");
    @Nullable Object fact =
        part.containsKey("fact") ? part.get("fact") : named ? null : EditablePolicy.lastSegment(at);
    return answersOf(fact == null ? part : part(keys(root, factsAt(at)), fact));
  }

  /** A condition that rules out an appointment tests declarations instead of case details. */
  private static String factsAt(String at) {
    return at.contains(".not if") ? "appointment asks" : "facts";
  }

  /** The questions of the same form as the one at this path, without that one. */
  private Stream<PolicyFormOption> otherQuestions(String at) {
    List<String> path = SchemaNavigator.segments(at);
    Map<?, ?> questions = root;
    for (String key : path.subList(0, path.lastIndexOf("asks") + 1)) {
      questions = keys(questions, key);
    }
    return questions.entrySet().stream()
        .filter(question -> path.contains("asks") && !at.endsWith("." + question.getKey()))
        .map(question -> new PolicyFormOption((String) question.getKey(), name(question), ""));
  }

  /** Returns the coded answers of a question. */
  static Stream<PolicyFormOption> answersOf(Map<?, ?> field) {
    Map<?, ?> options = keys(field, "one of");
    return !options.isEmpty()
        ? options.entrySet().stream()
            .map(e -> new PolicyFormOption((String) e.getKey(), name(e), ""))
        : takes(field).equals("yes or no")
            ? Stream.of(
                new PolicyFormOption("yes", "Yes", ""), new PolicyFormOption("no", "No", ""))
            : Stream.empty();
  }

  private static Map<?, ?> part(Map<?, ?> all, Object id) {
    return all.get(id) instanceof Map<?, ?> section ? section : Map.of();
  }

  private Stream<PolicyFormOption> business(String at) {
    List<String> path = SchemaNavigator.segments(at);
    Map<?, ?> bodies = keys(root, "bodies");
    Stream<?> which =
        path.size() > 1 && path.get(0).equals("bodies")
            ? Stream.of(part(bodies, path.get(1)))
            : bodies.values().stream();
    return which
        .flatMap(body -> keys((Map<?, ?>) body, "business").entrySet().stream())
        .map(e -> new PolicyFormOption((String) e.getKey(), name(e), ""));
  }

  private Stream<PolicyFormOption> rules() {
    List<PolicyFormOption> all = new ArrayList<>();
    rules(root, all);
    return all.stream();
  }

  private static void rules(Object value, List<PolicyFormOption> all) {
    if (value instanceof List<?> items) {
      items.forEach(item -> rules(item, all));
    } else if (value instanceof Map<?, ?> keys) {
      if (keys.get("rule") instanceof String id && keys.get("says") instanceof String message) {
        all.add(new PolicyFormOption(id, id + ". " + message, ""));
      }
      keys.values().forEach(child -> rules(child, all));
    }
  }

  /** Returns a value from the document with its ids replaced by display names. */
  public String withDisplayNames(String written) {
    return capitalise(
        Stream.of(written.split(" ", -1))
            .map(word -> displayName(word).orElse(word))
            .collect(Collectors.joining(" ")));
  }

  /** Returns the display name of a top-level item of any kind. */
  public Optional<String> displayName(String id) {
    return named().filter(e -> id.equals(e.getKey())).map(ReferenceOptions::name).findFirst();
  }

  /** Returns the display names of the globally visible items, by id. */
  Map<String, String> globalNames() {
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
    return name(entry.getValue()).orElse(humanise((String) entry.getKey()));
  }

  /**
   * Returns a section's {@code name}, {@code duty}, {@code decision} or {@code endorsement}, if it
   * has one.
   */
  static Optional<String> title(Object part) {
    return part instanceof Map<?, ?> section
        ? Stream.of("name", "duty", "decision", "endorsement")
            .flatMap(
                key -> section.get(key) instanceof String text ? Stream.of(text) : Stream.empty())
            .findFirst()
        : Optional.empty();
  }

  /**
   * Returns a section's display name: its title, its rule text, or the value itself if it is a
   * text.
   */
  public static Optional<String> name(Object part) {
    if (part instanceof Map<?, ?> section) {
      return title(part)
          .or(
              () ->
                  section.get("says") instanceof String message
                      ? Optional.of(message)
                      : Optional.empty());
    }
    return part instanceof String text ? Optional.of(text) : Optional.empty();
  }

  /** Returns the map under a key; empty if the value is not a map. */
  public static Map<?, ?> keys(Map<?, ?> part, String key) {
    return part.get(key) instanceof Map<?, ?> child ? child : Map.of();
  }

  /** Turns an id into capitalised words. */
  static String humanise(String text) {
    return capitalise(text.replace('-', ' '));
  }

  public static String capitalise(String text) {
    return text.isEmpty() ? text : text.substring(0, 1).toUpperCase(Locale.UK) + text.substring(1);
  }
}
