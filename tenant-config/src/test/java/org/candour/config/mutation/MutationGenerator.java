package org.candour.config.mutation;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.PolicyShapes;
import org.candour.config.yaml.YamlNode;

/**
 * Generates the single-point mutations of a framework, such as a limit off by one day, a weaker
 * quorum, a missing criterion or escalation level, or a required question made optional. An example
 * should detect each one.
 */
final class MutationGenerator {
  private static final Pattern NUMBER = Pattern.compile("(?<![\\d.])(\\d{1,4})(?![\\d.])");
  private static final Set<String> NUMBERED =
      Set.of(
          "within",
          "by",
          "between",
          "not before",
          "before",
          "from age",
          "less than",
          "under age",
          "at least",
          "places",
          "up to",
          "for at most",
          "every",
          "working days before",
          "working days after");

  /** Lists and maps from which one member is removed at a time. */
  private static final Set<String> THINNED =
      Set.of(
          "all of",
          "any of",
          "none of",
          "of",
          "is",
          "each of",
          "rungs",
          "by",
          "held by",
          "appointed by",
          "after",
          "options",
          "answers",
          "outcomes",
          "steps",
          "seats",
          "tests",
          "limits",
          "asks",
          "tells",
          "must be",
          "earliest of",
          "one of",
          "repeats",
          "columns",
          "must contain",
          "seen by",
          "drawn from",
          "answered by",
          "declare first",
          "rules out",
          "in",
          "prohibitions",
          "prohibits",
          "duties",
          "case duties");

  private static final Set<String> DROPPED =
      Set.of(
          "when",
          "must be",
          "for",
          "not if",
          "appointed by",
          "blind to",
          "blocks",
          "unless",
          "opened by",
          "set aside by",
          "draft until",
          "returns",
          "reopens",
          "closes",
          "even when closed",
          "rules out",
          "done by referral",
          "involves",
          "otherwise",
          "or dealt with",
          "business when",
          "takes a reason",
          "held",
          "one for each",
          "unless answered",
          "only who answered",
          "decides instead",
          "the rest stands",
          "of the agency that owes it");

  /** The keys that give a post behaviour beyond its name. */
  private static final Set<String> OF_A_POST = Set.of("is", "agency", "in every agency");

  private static final Set<String> YES_OR_NO =
      Set.of(
          "deputy",
          "deputies only",
          "in the room only",
          "votes",
          "counts",
          "adopted",
          "if not known");

  private static final Map<String, String> NEGATED = Map.of("yes", "no", "no", "yes");

  private static final Map<String, Map<String, String>> SWAPPED =
      Map.of(
          "level", Map.of("refuse", "warn", "refuse unless a reason is given", "warn"),
          "then", Map.of("goes on", "goes back", "goes back", "goes on"),
          "online", Map.of("counts", "does not count", "does not count", "counts"),
          "share is",
              Map.of("of those needed", "of all present", "of all present", "of those needed"),
          "silence means", Map.of("agrees", "waits", "refuses", "waits"),
          "day of receipt", Map.of("day 0", "day 1", "day 1", "day 0"),
          "way",
              Map.of(
                  "agreement of all present", "majority of those voting",
                  "majority of those voting", "agreement of all present",
                  "majority of those present", "agreement of all present",
                  "all members in favour", "majority of those voting"));

  private static final Set<String> EXCLUDED_SECTIONS =
      Set.of("examples", "documents", "words", "tags", "agencies", "outside", "facts");

  private final YamlNode.Keys root;
  private final List<Mutation> all = new ArrayList<>();

  private MutationGenerator(YamlNode.Keys root) {
    this.root = root;
  }

  /** Returns all mutations, in document order. */
  static List<Mutation> of(YamlNode.Keys root) {
    MutationGenerator generator = new MutationGenerator(root);
    root.entries()
        .forEach(
            (key, entry) -> {
              if (!EXCLUDED_SECTIONS.contains(key)) {
                generator.visit(entry.value(), Optional.empty());
              }
            });
    return generator.all;
  }

  /** Returns what a mutation does and where, without the ids and values of its framework. */
  static String shape(Mutation mutation) {
    String description = mutation.description();
    String quoted = description.replaceFirst("^without “(.*)”$", "$1");
    boolean dropsKey = DROPPED.contains(quoted) || OF_A_POST.contains(quoted);
    return PolicyShapes.of(mutation.path())
        + ": "
        + (dropsKey ? description : description.replaceFirst("“.*”", ""));
  }

  private void visit(YamlNode node, Optional<String> rule) {
    if (node instanceof YamlNode.Items items) {
      items.items().forEach(item -> visit(item, rule));
    } else if (node instanceof YamlNode.Keys keys) {
      Optional<String> sectionRule = YamlTreeTransforms.text(keys, "rule").or(() -> rule);
      keys.entries()
          .forEach(
              (key, entry) -> {
                mutateEntry(keys, key, entry.value(), sectionRule);
                visit(entry.value(), sectionRule);
              });
      question(keys, sectionRule);
    }
  }

  private void mutateEntry(YamlNode.Keys keys, String key, YamlNode value, Optional<String> rule) {
    if (value instanceof YamlNode.Text text) {
      if (NUMBERED.contains(key)) {
        shiftNumbers(text, rule);
      }
      Optional.ofNullable(YES_OR_NO.contains(key) ? NEGATED : SWAPPED.get(key))
          .map(words -> words.get(text.text()))
          .ifPresent(
              other ->
                  addReplacement(
                      text, YamlTreeTransforms.textAt(text, other), "“" + other + "”", rule));
    }
    if (key.equals("of") && value instanceof YamlNode.Text of && !of.text().equals("referral")) {
      addReplacement(
          of, YamlTreeTransforms.textAt(of, "referral"), "counted from the referral", rule);
    }
    boolean ofAPost = OF_A_POST.contains(key) && keys.location().path().matches("posts\\.[^.]+");
    if (DROPPED.contains(key) || ofAPost) {
      addReplacement(keys, YamlTreeTransforms.without(keys, key), "without “" + key + "”", rule);
    }
    if (key.equals("entries of")) {
      addReplacement(
          keys, YamlTreeTransforms.without(keys, key, "in order of"), "without its order", rule);
    }
    if (THINNED.contains(key)) {
      removeEachMember(value, rule);
    }
    if (key.equals("rungs") || key.equals("one of")) {
      swapFirstTwo(value, rule);
    }
    if (key.equals("all of") || key.equals("any of")) {
      flipAllAndAny(keys, key, value, rule);
    }
    if (key.equals("after")) {
      relaxPrerequisite(value, rule);
    }
    if (key.equals("extension") && value instanceof YamlNode.Keys) {
      addReplacement(value, YamlTreeTransforms.textAt(value, "none"), "not to be extended", rule);
    }
  }

  private void shiftNumbers(YamlNode.Text text, Optional<String> rule) {
    Matcher number = NUMBER.matcher(text.text());
    while (number.find()) {
      for (int by : new int[] {1, -1}) {
        int other = Integer.parseInt(number.group(1)) + by;
        if (other > 0) {
          String shifted =
              text.text().substring(0, number.start(1))
                  + other
                  + text.text().substring(number.end(1));
          addReplacement(text, YamlTreeTransforms.textAt(text, shifted), "“" + shifted + "”", rule);
        }
      }
    }
  }

  private void removeEachMember(YamlNode value, Optional<String> rule) {
    if (value instanceof YamlNode.Items items && items.items().size() > 1) {
      items.items().forEach(item -> addRemoval(item, "without " + named(item), rule));
    } else if (value instanceof YamlNode.Keys below) {
      below
          .entries()
          .forEach(
              (id, entry) ->
                  addRemoval(entry.value(), "without “" + id + "”", own(entry.value(), rule)));
    }
  }

  /** Swaps the first two escalation levels, or the first two alternatives on a level. */
  private void swapFirstTwo(YamlNode value, Optional<String> rule) {
    if (value instanceof YamlNode.Items items
        && items.items().size() > 1
        && items.items().get(0) instanceof YamlNode.Keys) {
      List<YamlNode> other = new ArrayList<>(items.items());
      Collections.swap(other, 0, 1);
      addReplacement(
          items, new YamlNode.Items(items.location(), other), "the second before the first", rule);
    }
  }

  private static Optional<String> own(YamlNode node, Optional<String> rule) {
    return node instanceof YamlNode.Keys keys
        ? YamlTreeTransforms.text(keys, "rule").or(() -> rule)
        : rule;
  }

  private void flipAllAndAny(
      YamlNode.Keys keys, String key, YamlNode value, Optional<String> rule) {
    if (value instanceof YamlNode.Items items && items.items().size() > 1) {
      String other = key.equals("all of") ? "any of" : "all of";
      addReplacement(
          keys,
          YamlTreeTransforms.with(YamlTreeTransforms.without(keys, key), other, value),
          "“" + other + "”",
          rule);
    }
  }

  /** Relaxes a prerequisite to accept any outcome. */
  private void relaxPrerequisite(YamlNode value, Optional<String> rule) {
    List<YamlNode> items = value instanceof YamlNode.Items list ? list.items() : List.of(value);
    for (YamlNode item : items) {
      if (item instanceof YamlNode.Keys keys && keys.entries().size() == 1) {
        String step = keys.entries().keySet().iterator().next();
        addReplacement(
            item, YamlTreeTransforms.textAt(item, step), "whatever “" + step + "” came to", rule);
      }
    }
  }

  /** Makes a required question optional. */
  private void question(YamlNode.Keys keys, Optional<String> rule) {
    if (keys.location().path().matches(".*\\.asks\\.[^.]+") && keys.at("rule").isPresent()) {
      addReplacement(
          keys,
          YamlTreeTransforms.without(
              keys,
              "rule",
              "says",
              "cites",
              "level",
              "assumed",
              "set aside by",
              "also carries",
              "must be"),
          "need not be answered",
          rule);
    }
  }

  private static String named(YamlNode item) {
    if (item instanceof YamlNode.Text text) {
      return "“" + text.text() + "”";
    }
    return item instanceof YamlNode.Keys keys
        ? "“" + String.join(", ", keys.entries().keySet()) + "” in it"
        : "one of it";
  }

  private void addRemoval(YamlNode node, String description, Optional<String> rule) {
    add(node, Optional.empty(), description, rule);
  }

  private void addReplacement(
      YamlNode node, YamlNode other, String description, Optional<String> rule) {
    add(node, Optional.of(other), description, rule);
  }

  private void add(
      YamlNode node, Optional<YamlNode> other, String description, Optional<String> rule) {
    all.add(
        new Mutation(
            node.location().path(),
            description,
            rule,
            () -> RuleDefinitions.hoist(YamlTreeTransforms.put(root, node, other), root)));
  }
}
