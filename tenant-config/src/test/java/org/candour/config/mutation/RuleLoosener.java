package org.candour.config.mutation;

import static org.candour.config.mutation.YamlTreeTransforms.text;
import static org.candour.config.mutation.YamlTreeTransforms.textAt;
import static org.candour.config.mutation.YamlTreeTransforms.texts;
import static org.candour.config.mutation.YamlTreeTransforms.with;
import static org.candour.config.mutation.YamlTreeTransforms.without;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.candour.config.schema.KeyGroup;
import org.candour.config.yaml.YamlNode;

/**
 * Generates the mutants of a framework in which one rule asks for less.
 *
 * <p>Each loosening is applied at once to every part that the rule governs: those that name it, and
 * those inside them that name no other. Every rule, step, question, group and seat keeps its id, so
 * an example cannot fail just because something that it mentions has gone.
 */
final class RuleLoosener {
  private static final Pattern NUMBER = Pattern.compile("(?<![\\d.])\\d+");

  /** Keys that only restrict or require something. Those on one line are removed together. */
  private static final List<String> RESTRICTIONS =
      List.of(
          "in the room only",
          "counts",
          "times",
          "held",
          "in every agency",
          "one for each",
          "more than yes or no",
          "stays for",
          "draft until",
          "seen by",
          "entries of, in order of",
          "public, because",
          "decides instead",
          "each says how",
          "makes, in place of, action types, each says how, asks",
          "for each",
          "agency, held by",
          "must be",
          "when",
          "after",
          "after one of",
          "for",
          "by");

  /** Keys that ask for less when their number is larger. */
  private static final List<String> ALLOWANCES =
      List.of("within", "by", "between", "target", "every", "in each", "up to", "under age");

  /** The paths of parts that are nothing but a restriction, and that no other part refers to. */
  private static final Pattern REMOVABLE =
      Pattern.compile(
          ".*\\.((not if|takes a reason|blocks)(\\[\\d+])?|meets in public"
              + "|(prohibits|declare first)\\.[^.]+)");

  private static final Pattern DEFINITION = Pattern.compile("rules\\[\\d+]");
  private static final Pattern QUESTION = Pattern.compile(".*\\.(asks|questions)\\.[^.]+");
  private static final Pattern GROUP_SETTING =
      Pattern.compile("bodies\\..*\\.(chair|quorum|decides by)");

  /** A change to one part, which removes it by returning empty. */
  private record Loosening(String name, Function<YamlNode.Keys, Optional<YamlNode>> change) {
    static Loosening of(String name, Function<YamlNode.Keys, YamlNode> change) {
      return new Loosening(name, change.andThen(Optional::of));
    }
  }

  private final YamlNode.Keys root;
  private final String rule;
  private final Set<YamlNode> governed = Collections.newSetFromMap(new IdentityHashMap<>());

  private RuleLoosener(YamlNode.Keys root, String rule) {
    this.root = root;
    this.rule = rule;
  }

  /**
   * Returns a loosener for each share of the rule that needs its own proof: one for each question
   * that moved to the report, where another check takes over, and one for the rest. Other replaced
   * parts are left out, because no user meets them.
   */
  static List<RuleLoosener> of(YamlNode.Keys document, String rule) {
    YamlNode.Keys root = without(document, "examples");
    RuleLoosener rest = new RuleLoosener(root, rule);
    List<RuleLoosener> shares = new ArrayList<>();
    YamlTreeTransforms.forEachMapping(
        root,
        List.of(),
        (part, above) -> {
          boolean inherits =
              !above.isEmpty() && rest.governed.contains(above.get(above.size() - 1));
          if (!text(part, "rule").map(rule::equals).orElse(inherits)
              && !texts(part, "also carries").contains(rule)) {
            return;
          }
          if (text(part, "replaced by").equals(Optional.of("the report"))
              && part.at("rule").isPresent()) {
            RuleLoosener moved = new RuleLoosener(root, rule);
            moved.governed.add(part);
            shares.add(moved);
          } else if (part.at("replaced by").isEmpty()) {
            rest.governed.add(part);
          }
        });
    if (shares.isEmpty() || !rest.governed.stream().allMatch(RuleLoosener::onlyDefinesRule)) {
      shares.add(rest);
    }
    return shares;
  }

  /** An item of the top-level list gives a rule's words and level, and asks for nothing itself. */
  private static boolean onlyDefinesRule(YamlNode part) {
    return isAt(part, DEFINITION);
  }

  /** Returns the rule's id, with the path of the part if there is only one. */
  String subject() {
    return governed.size() == 1
        ? rule + " at " + governed.iterator().next().location().path()
        : rule;
  }

  /**
   * Returns the mutants, with the most specific first.
   *
   * @param outsiders roles to which the rule's steps are handed, one in each mutant
   */
  List<Mutation> mutations(Collection<String> outsiders) {
    return loosenings(outsiders).stream()
        .filter(loosening -> governed.stream().anyMatch(part -> changes(loosening, part)))
        .map(
            loosening ->
                new Mutation(rule, loosening.name(), Optional.of(rule), () -> mutant(loosening)))
        .toList();
  }

  private static boolean changes(Loosening loosening, YamlNode part) {
    return !loosening.change().apply((YamlNode.Keys) part).equals(Optional.of(part));
  }

  private List<Loosening> loosenings(Collection<String> outsiders) {
    List<Loosening> all = new ArrayList<>();
    all.add(
        new Loosening(
            "removed", part -> isAt(part, REMOVABLE) ? Optional.empty() : Optional.of(part)));
    all.add(Loosening.of("steps in any order", RuleLoosener::unordered));
    ALLOWANCES.forEach(
        key -> all.add(rewording("larger “" + key + "”", key, RuleLoosener::larger)));
    all.add(rewording("smaller “at least”", "at least", words -> shifted(words, -1)));
    all.add(rewording("smaller “not before”", "not before", words -> shifted(words, -1)));
    all.add(
        Loosening.of(
            "periods end later",
            part ->
                part.at("in each").isPresent()
                    ? with(part, "beginning in", textAt(part, "February"))
                    : part));
    all.add(Loosening.of("in one month only", RuleLoosener::firstMonthOnly));
    all.add(rewording("a simple majority", "way", way -> "majority of those voting"));
    all.add(Loosening.of("need not be answered", RuleLoosener::optional));
    for (String keys : RESTRICTIONS) {
      String[] together = keys.split(", ", -1);
      all.add(
          Loosening.of(
              "without “" + together[0] + "”",
              part -> part.at(together[0]).isPresent() ? without(part, together) : part));
    }
    all.add(Loosening.of("“any of” for “all of”", part -> renamed(part, "all of", "any of")));
    all.add(Loosening.of("“all of” for “any of”", part -> renamed(part, "any of", "all of")));
    all.add(
        Loosening.of(
            "not set", part -> isAt(part, GROUP_SETTING) ? textAt(part, "not set") : part));
    outsiders.forEach(role -> all.add(rewording("open to " + role, "who", owner -> role)));
    outsiders.forEach(role -> all.add(rewording("extended by " + role, "by", owner -> role)));
    if (!hasReplacedPart()) {
      all.add(Loosening.of("only informs", this::informative));
    }
    return all;
  }

  /** A level applies to the whole rule, so lowering it would let one share prove another. */
  private boolean hasReplacedPart() {
    List<YamlNode.Keys> parts = new ArrayList<>();
    YamlTreeTransforms.forEachMapping(root, List.of(), (part, above) -> parts.add(part));
    return parts.stream().anyMatch(part -> part.at("replaced by").isPresent() && isOwn(part));
  }

  private YamlNode informative(YamlNode.Keys part) {
    return isOwn(part) && part.at("level").isPresent()
        ? with(without(part, "set aside by"), "level", textAt(part, "inform"))
        : part;
  }

  private boolean isOwn(YamlNode.Keys part) {
    return text(part, "rule").equals(Optional.of(rule));
  }

  private YamlNode.Keys mutant(Loosening loosening) {
    return RuleDefinitions.hoist((YamlNode.Keys) apply(loosening, root).orElseThrow(), root);
  }

  /** Changes the parts inside a node first, because a transform does not enter what it replaces. */
  private Optional<YamlNode> apply(Loosening loosening, YamlNode node) {
    Optional<YamlNode> inside =
        YamlTreeTransforms.transform(
            node,
            part ->
                part != node && governed.contains(part)
                    ? apply(loosening, part)
                    : Optional.of(part));
    return governed.contains(node)
        ? inside.map(YamlNode.Keys.class::cast).flatMap(loosening.change())
        : inside;
  }

  /** A review's own rule lays down its stages, although each step may cite another. */
  private static YamlNode unordered(YamlNode.Keys part) {
    if (!(part.at("steps").orElse(null) instanceof YamlNode.Keys steps)) {
      return part;
    }
    return with(
        part,
        "steps",
        YamlTreeTransforms.transform(
                steps,
                node ->
                    Optional.of(
                        node != steps && node instanceof YamlNode.Keys step
                            ? without(step, "after", "after one of")
                            : node))
            .orElseThrow());
  }

  private static YamlNode firstMonthOnly(YamlNode.Keys part) {
    List<String> months = texts(part, "in");
    return months.size() > 1 ? with(part, "in", textAt(part, months.get(0))) : part;
  }

  private static YamlNode optional(YamlNode.Keys part) {
    return isAt(part, QUESTION)
        ? without(
            without(part, KeyGroup.RULE_DEFINITION.keys().toArray(String[]::new)),
            "also carries",
            "must be",
            "unless answered",
            "newly required")
        : part;
  }

  private static Loosening rewording(String name, String key, UnaryOperator<String> reword) {
    return Loosening.of(
        name,
        part ->
            text(part, key)
                .filter(words -> !reword.apply(words).equals(words))
                .map(words -> with(part, key, textAt(part, reword.apply(words))))
                .orElse(part));
  }

  private static String larger(String words) {
    return words.matches("week|month|year") ? "2 " + words + "s" : shifted(words, 1);
  }

  private static String shifted(String words, int by) {
    return NUMBER
        .matcher(words)
        .replaceAll(number -> String.valueOf(Integer.parseInt(number.group()) + by));
  }

  private static YamlNode renamed(YamlNode.Keys part, String key, String other) {
    return part.at(key).map(value -> with(without(part, key), other, value)).orElse(part);
  }

  private static boolean isAt(YamlNode part, Pattern path) {
    return path.matcher(part.location().path()).matches();
  }
}
