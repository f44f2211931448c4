package org.candour.deploy.simulation;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.candour.config.edit.YamlLayout;
import org.candour.config.tree.PolicyNode;
import org.candour.config.tree.PolicyPath;
import org.candour.domain.framework.Framework;
import org.candour.domain.pathway.ReviewType;
import org.candour.domain.pathway.Step;

/**
 * A policy whose ids, names and captions mean nothing, and whose independent steps are shuffled.
 * The new words sort as the old ones did, so that the simulation makes the same choices.
 */
final class RewordedPolicy {
  /** Words of the language that are written like ids: the tags that it defines, and two answers. */
  private static final Set<String> RESERVED =
      Set.of(
          "business-unit",
          "scrutineer",
          "independent-chair",
          "safeguarding-partner",
          "outside-partnership",
          "referral",
          "yes",
          "no");

  /** The collections of ids. A chronology's columns and the themes are shared by all policies. */
  private static final Set<String> COLLECTIONS =
      Set.of(
          "action types",
          "agencies",
          "agenda",
          "answers",
          "appointment asks",
          "asks",
          "bodies",
          "business",
          "case duties",
          "declare first",
          "duties",
          "facts",
          "labels",
          "ladders",
          "must contain",
          "occasions",
          "one of",
          "options",
          "outcomes",
          "outside",
          "papers",
          "parts",
          "posts",
          "prohibits",
          "repeats",
          "reviews",
          "rungs",
          "seats",
          "sections",
          "steps",
          "tags",
          "tests");

  private static final Set<String> NAMES =
      Set.of(
          "name",
          "duty",
          "decision",
          "endorsement",
          "task",
          "done",
          "event",
          "hint",
          "clock",
          "milestone",
          "phase",
          "called",
          "stage",
          "stages",
          "or none");

  /** Their values are keywords, which an id may happen to equal. */
  private static final Set<String> KEYWORDS =
      Set.of(
          "about",
          "as",
          "concept",
          "counts as",
          "extension",
          "for each",
          "makes",
          "means",
          "partnership",
          "shows",
          "takes",
          "words",
          "level",
          "strength",
          "way",
          "answered with");

  private static final Set<String> STEP_LINKS =
      Set.of("after", "after one of", "only who answered");
  private static final Pattern REFERENCE =
      Pattern.compile("((?:chair|.*meeting.*) of |planned |every (?!agency))?([a-z0-9-]+)");
  private static final Pattern NEW_WORD = Pattern.compile("\\b[qN]\\d{4}\\b");

  private final PolicyNode original;
  private final SortedMap<String, String> ids = new TreeMap<>();
  private final SortedMap<String, String> names = new TreeMap<>();
  private final Map<String, String> oldWords = new HashMap<>();

  RewordedPolicy(String yaml) {
    original = YamlLayout.of(yaml).orElseThrow().node(PolicyPath.ROOT);
    collect(original, "");
    number(ids, "q");
    number(names, "N");
  }

  private void collect(PolicyNode node, String key) {
    if (node.isText() && NAMES.contains(key)) {
      names.put(node.text(), "");
    }
    if (node.isList()) {
      node.items().forEach(item -> collect(item, item.isText() ? key : ""));
    }
    for (PolicyNode child : node.children()) {
      boolean isId = COLLECTIONS.contains(key);
      if (isId && !RESERVED.contains(child.key()) && !child.key().matches("\\d+")) {
        ids.put(child.key(), "");
      }
      collect(child, isId ? "name" : child.key());
    }
  }

  private void number(SortedMap<String, String> words, String prefix) {
    for (Map.Entry<String, String> word : words.entrySet()) {
      word.setValue("%s%04d".formatted(prefix, oldWords.size()));
      oldWords.put(word.getValue(), word.getKey());
    }
  }

  /** Returns the reworded policy as JSON, which is also YAML. */
  String text(Framework parsed, Dice dice) {
    PolicyNode shuffled = original.copy();
    for (ReviewType type : parsed.pathways()) {
      PolicyNode steps =
          type.isOfCase()
              ? shuffled.get("case duties")
              : shuffled.get("reviews").get(type.id()).get("steps");
      PolicyNode before = steps.copy();
      List<String> left = dice.shuffled(steps.keys());
      steps.remove(left);
      while (!left.isEmpty()) {
        String next =
            left.stream()
                .filter(step -> left.stream().noneMatch(other -> staysBefore(type, other, step)))
                .findFirst()
                .orElseThrow();
        left.remove(next);
        steps.put(next, before.get(next));
      }
    }
    return new ObjectMapper().valueToTree(reworded(shuffled, "")).toPrettyString();
  }

  /**
   * Without {@code measured by}, the first decision of a group says whose members stand in for an
   * agency's contact. Stored access relies on that, so it stays first.
   */
  private static boolean staysBefore(ReviewType type, String earlier, String later) {
    List<String> decisions =
        type.steps().stream()
            .filter(step -> step instanceof Step.Decision && step.owner().bodyId().isPresent())
            .map(Step::id)
            .toList();
    return type.precedes(earlier, later)
        || (type.measuredBy().isEmpty()
            && decisions.indexOf(earlier) == 0
            && decisions.indexOf(later) > 0);
  }

  private Object reworded(PolicyNode node, String key) {
    if (KEYWORDS.contains(key) && (!node.isMapping() || key.equals("words"))) {
      return node.value();
    }
    if (node.isText()) {
      return NAMES.contains(key) ? names.get(node.text()) : reference(node.text());
    }
    if (node.isList()) {
      String ofMappings = STEP_LINKS.contains(key) || key.equals("steps") ? "after" : "";
      return node.items().stream()
          .map(item -> reworded(item, item.isText() ? key : ofMappings))
          .toList();
    }
    Map<String, Object> mapping = new LinkedHashMap<>();
    for (PolicyNode child : node.children()) {
      if (COLLECTIONS.contains(key) || STEP_LINKS.contains(key)) {
        mapping.put(
            reference(child.key()), reworded(child, COLLECTIONS.contains(key) ? "name" : ""));
      } else {
        mapping.put(child.key(), reworded(child, child.key()));
      }
    }
    return mapping;
  }

  private String reference(String text) {
    Matcher reference = REFERENCE.matcher(text);
    return reference.matches() && ids.containsKey(reference.group(2))
        ? text.substring(0, reference.start(2)) + ids.get(reference.group(2))
        : text;
  }

  /** Puts the original ids and names back into something that was said of the reworded policy. */
  String restore(String text) {
    return NEW_WORD
        .matcher(text)
        .replaceAll(
            word -> Matcher.quoteReplacement(oldWords.getOrDefault(word.group(), word.group())));
  }
}
