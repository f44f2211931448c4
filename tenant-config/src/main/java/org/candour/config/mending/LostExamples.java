package org.candour.config.mending;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.candour.config.defect.Defect;
import org.candour.config.defect.Defect.Kind;
import org.candour.config.edit.Edit;
import org.candour.config.edit.Edits;
import org.candour.config.edit.Layout;
import org.candour.config.form.Lexicon;
import org.candour.config.form.Manuscript;
import org.candour.config.form.Pick;

/**
 * A group of examples that cannot run, because they refer to the same missing item or have a
 * validation error in the same place.
 *
 * @param kind the kind of missing item, such as "body" or "rule"; empty for another validation
 *     error
 * @param id the id of the missing item
 * @param places the paths that refer to it
 */
public record LostExamples(String kind, String id, List<Defect> defects, List<String> places) {
  private static final String EXAMPLES = "examples";
  private static final String RULE = "rule";
  private static final String BODY = "body";
  private static final Pattern SPEAKS_FOR = Pattern.compile("(examples[.].*[.]rules)(\\[\\d+])?");

  /** The policy collection that can supply a replacement, by kind. */
  private static final Map<String, String> LISTED =
      Map.of(BODY, "bodies", "post", "posts", "agency", "agencies", "review", "reviews");

  public LostExamples {
    defects = List.copyOf(defects);
    places = List.copyOf(places);
  }

  /**
   * Groups errors by missing item, largest group first. The rules and members of a removed body are
   * grouped with it.
   *
   * @param before the version that the examples were written for
   */
  public static List<LostExamples> groups(
      List<Defect> defects, String yaml, Optional<Manuscript> before, Manuscript policy) {
    Map<List<String>, Set<String>> places = new LinkedHashMap<>();
    Set<Object> bodies = new LinkedHashSet<>();
    before.ifPresent(its -> bodies.addAll(Lexicon.keys(its.lexicon().root(), "bodies").keySet()));
    bodies.removeAll(Lexicon.keys(policy.lexicon().root(), "bodies").keySet());
    if (!bodies.isEmpty()) {
      Layout.of(yaml).ifPresent(layout -> places.putAll(ofBodies(layout, bodies)));
    }
    Map<String, List<String>> gone = new LinkedHashMap<>();
    places.forEach((key, some) -> some.forEach(at -> gone.putIfAbsent(example(at), key)));
    defects.stream()
        .filter(one -> one.kind() == Kind.DANGLING && !kind(one).equals(RULE))
        .forEach(one -> gone.putIfAbsent(example(at(one)), List.of(kind(one), id(one))));
    Map<List<String>, List<Defect>> groups = new LinkedHashMap<>();
    places.keySet().forEach(key -> groups.put(key, new ArrayList<>()));
    for (Defect one : defects) {
      List<String> key =
          one.kind() == Kind.DANGLING
              ? kind(one).equals(RULE)
                  ? gone.getOrDefault(example(at(one)), List.of(RULE, ""))
                  : List.of(kind(one), id(one))
              : List.of("", at(one));
      groups.computeIfAbsent(key, its -> new ArrayList<>()).add(one);
      if (!kind(one).equals(RULE) || key.get(0).equals(RULE)) {
        places.computeIfAbsent(key, its -> new LinkedHashSet<>()).add(at(one));
      }
    }
    return groups.entrySet().stream()
        .map(
            e ->
                new LostExamples(
                    e.getKey().get(0),
                    e.getKey().get(1),
                    e.getValue(),
                    List.copyOf(places.getOrDefault(e.getKey(), Set.of()))))
        .sorted((one, other) -> other.places().size() - one.places().size())
        .toList();
  }

  /**
   * Finds references to removed bodies by search, because the parser does not validate the names of
   * their members.
   */
  private static Map<List<String>, Set<String>> ofBodies(Layout examples, Set<Object> gone) {
    Map<List<String>, Set<String>> places = new LinkedHashMap<>();
    for (Object body : gone) {
      for (String at : examples.paths()) {
        if (at.endsWith("." + body)
            || (Stream.of(".present", ".by", ".chair", ".against").anyMatch(at::contains)
                && (at.contains("." + body + "/")
                    || (examples.value(at).orElse("") instanceof String text
                        && text.startsWith(body + "/"))))) {
          places
              .computeIfAbsent(List.of(BODY, (String) body), key -> new LinkedHashSet<>())
              .add(at);
        }
      }
    }
    return places;
  }

  private static String at(Defect defect) {
    return defect.place().path();
  }

  private static String kind(Defect defect) {
    return defect.arguments().isEmpty() ? "" : defect.arguments().get(0);
  }

  private static String id(Defect defect) {
    return defect.arguments().get(1);
  }

  /** Returns the path of the example that contains a path; empty if there is none. */
  static String example(String at) {
    String id = ExamplesOut.id(at);
    return id.isEmpty() ? "" : EXAMPLES + "." + id;
  }

  /** Returns the paths of the affected examples. */
  public Set<String> examples() {
    Set<String> all = new LinkedHashSet<>();
    places.forEach(at -> all.add(example(at)));
    all.remove("");
    return all;
  }

  /** Returns the possible replacements in the policy; empty if this kind cannot be replaced. */
  public List<Pick> instead(Manuscript policy) {
    return Optional.ofNullable(LISTED.get(kind))
        .map(list -> policy.lexicon().picks(List.of(list), "", Map.of()))
        .orElse(List.of());
  }

  /** Returns the policy collection for this kind; empty if there is none. */
  public String list() {
    return LISTED.getOrDefault(kind, "");
  }

  /** Returns whether the only problem is removed rules in the examples' {@code rules} lists. */
  public boolean standsWithout() {
    return kind.equals(RULE) && places.stream().allMatch(at -> SPEAKS_FOR.matcher(at).matches());
  }

  /** Returns the examples with the missing item replaced. */
  public String with(String yaml, InsteadOf other) {
    String text = withoutRules(yaml);
    Layout layout = Layout.of(text).orElseThrow();
    List<Edit> edits = new ArrayList<>();
    if (layout.value(EXAMPLES).orElse("") instanceof Map<?, ?> all) {
      all.forEach(
          (id, one) -> edits.addAll(Edits.between(EXAMPLES + "." + id, one, other.in(one))));
    }
    return Edits.below(EXAMPLES, text, edits);
  }

  /** Returns the examples with the removed rules dropped from their {@code rules} lists. */
  public String withoutRules(String yaml) {
    Map<String, Set<String>> gone = new LinkedHashMap<>();
    for (Defect one : defects) {
      Matcher rules = SPEAKS_FOR.matcher(at(one));
      if (rules.matches()) {
        gone.computeIfAbsent(rules.group(1), at -> new HashSet<>()).add(id(one));
      }
    }
    Layout layout = Layout.of(yaml).orElseThrow();
    List<Edit> edits = new ArrayList<>();
    gone.forEach(
        (at, rules) -> {
          Object before = layout.value(at).orElse("");
          List<?> left =
              before instanceof List<?> all
                  ? all.stream().filter(one -> !rules.contains(one)).toList()
                  : List.of();
          edits.addAll(
              left.isEmpty() ? List.of(new Edit.Remove(at)) : Edits.between(at, before, left));
        });
    return Edits.below(EXAMPLES, yaml, edits);
  }
}
