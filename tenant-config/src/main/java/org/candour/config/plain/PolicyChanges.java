package org.candour.config.plain;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.config.plain.Glossary.Term;
import org.candour.rule.Rule;
import org.candour.rule.Sentence;

/**
 * A sentence-level diff of two plain-English policies, grouped by chapter. One changed quorum, for
 * example, gives one changed sentence.
 */
public record PolicyChanges(List<Changed> all) {
  /**
   * A sentence that was changed, added or removed.
   *
   * @param chapters the ids of its chapter or glossary; for a rule, those of every section that
   *     carries it
   * @param title their title, including the review type
   * @param rule the rule of the newer sentence; empty if it has none
   * @param at the document path that it comes from
   */
  public record Changed(
      List<String> chapters,
      String title,
      String topic,
      String rule,
      String at,
      List<String> was,
      List<String> is) {
    public Changed {
      chapters = List.copyOf(chapters);
      was = List.copyOf(was);
      is = List.copyOf(is);
    }

    /** Returns whether a change from another diff concerns the same sentence. */
    public boolean isAboutTheSameAs(Changed other) {
      if (topic.equals(THE_RULE)) {
        return topic.equals(other.topic) && rule.equals(other.rule);
      }
      // A glossary term has no rule and may have been renamed, so it is matched by path.
      return rule.equals(other.rule)
          && chapters.equals(other.chapters)
          && (rule.isEmpty() ? at.equals(other.at) : topic.equals(other.topic));
    }
  }

  /**
   * The location of a sentence.
   *
   * @param part the enclosing review type, body or other item that has its own sentences and
   *     chapters
   */
  private record Place(String chapter, String title, String part) {
    static Place of(Chapter chapter, Optional<Place> above) {
      return above
          .map(its -> new Place(chapter.id(), its.part + ", " + chapter.title(), its.part))
          .orElse(new Place(chapter.id(), chapter.title(), chapter.title()));
    }
  }

  private record Said(
      List<Place> places, String topic, String rule, String at, List<String> lines) {
    /** Compares topic and chapter. A rule is matched by id, whatever its chapter. */
    boolean isOfTheSame(Said other) {
      return topic.equals(other.topic)
          && (topic.equals(THE_RULE)
              ? rule.equals(other.rule)
              : places.get(0).chapter.equals(other.places.get(0).chapter));
    }

    /** Returns whether the two are versions of the same sentence under the same rule. */
    boolean standsFor(Said other) {
      return isOfTheSame(other)
          && rule.equals(other.rule)
          && (topic.equals(THE_RULE) || at.equals(other.at));
    }

    /**
     * A looser match by path, for a rule that was added, removed or replaced (such as a first
     * quorum) and for a renamed glossary term.
     */
    boolean tookThePlaceOf(Said other) {
      return at.equals(other.at)
          && !topic.equals(THE_RULE)
          && (isOfTheSame(other) || (renamed(other) && rule.isEmpty()));
    }

    private boolean renamed(Said other) {
      return rule.equals(other.rule) && places.equals(other.places);
    }

    boolean same(Said other) {
      return isOfTheSame(other) && lines.equals(other.lines);
    }

    Said alsoIn(Place place) {
      return new Said(
          Stream.concat(places.stream(), Stream.of(place)).toList(), topic, rule, at, lines);
    }

    /** Returns the lines prefixed with the topic. */
    List<String> named() {
      return List.of(topic + ": " + Statement.inOne(lines));
    }

    String part() {
      return places.get(0).part;
    }

    /**
     * Returns the chapter title if the sentence is in one part, otherwise the names of the parts.
     */
    String title() {
      List<String> parts = places.stream().map(Place::part).distinct().toList();
      return parts.size() == 1 ? places.get(0).title : Sentence.and(parts);
    }
  }

  private static final String THE_RULE = "The rule";

  /** The longest list that is always shown in full. */
  private static final int FEW = 6;

  /** Keys that differ in every version and are left out of the diff. */
  private static final Set<String> OF_EACH = Set.of("version", "in force from", "changes");

  public PolicyChanges {
    all = List.copyOf(all);
  }

  /** Diffs two policies, part by part in the order of the newer one. Removals come last. */
  public static PolicyChanges between(PlainPolicy was, PlainPolicy is) {
    List<Said> before = said(was);
    List<Said> now = said(is);
    List<Said> gone = without(before, now);
    Map<Said, Optional<Said>> changed = new LinkedHashMap<>();
    for (Said one : without(now, before)) {
      Optional<Said> old = gone.stream().filter(one::standsFor).findFirst();
      old.ifPresent(gone::remove);
      changed.put(one, old);
    }
    changed.replaceAll(
        (one, old) -> {
          Optional<Said> other =
              old.isPresent() ? old : gone.stream().filter(one::tookThePlaceOf).findFirst();
          other.ifPresent(gone::remove);
          return other;
        });
    Map<String, List<Changed>> parts = new LinkedHashMap<>();
    Stream.concat(now.stream(), before.stream())
        .forEach(one -> parts.putIfAbsent(one.part(), new ArrayList<>()));
    changed.forEach((one, old) -> add(parts, one, changed(one, old)));
    gone.forEach(one -> add(parts, one, of(one, one.lines(), List.of())));
    return new PolicyChanges(parts.values().stream().flatMap(List::stream).toList());
  }

  private static void add(Map<String, List<Changed>> parts, Said one, Changed changed) {
    parts.computeIfAbsent(one.part(), part -> new ArrayList<>()).add(changed);
  }

  private static List<Said> without(List<Said> some, List<Said> others) {
    List<Said> left = new ArrayList<>(others);
    List<Said> all = new ArrayList<>();
    for (Said one : some) {
      Optional<Said> same = left.stream().filter(one::same).findFirst();
      same.ifPresentOrElse(left::remove, () -> all.add(one));
    }
    return all;
  }

  private static Changed changed(Said now, Optional<Said> old) {
    if (old.isEmpty()) {
      return of(now, List.of(), now.lines());
    }
    if (!now.topic().equals(old.get().topic())) {
      Said unnamed = new Said(now.places(), "", now.rule(), now.at(), List.of());
      return of(unnamed, old.get().named(), now.named());
    }
    List<String> was = old.get().lines();
    List<String> is = now.lines();
    return now.topic().equals(THE_RULE)
        ? of(now, different(was, is), different(is, was))
        : of(now, told(was, is), told(is, was));
  }

  /**
   * Returns a rule's text and only those of its other lines that differ, since each can be read
   * alone.
   */
  private static List<String> different(List<String> some, List<String> others) {
    return Stream.concat(
            some.stream().limit(1), some.stream().skip(1).filter(line -> !others.contains(line)))
        .toList();
  }

  /**
   * Returns a sentence for display beside its other version. List items need their order and
   * context, so a short or reordered list is shown in full; in a long one, runs of unchanged items
   * become a count.
   */
  private static List<String> told(List<String> some, List<String> others) {
    List<String> list = some.subList(1, some.size());
    List<String> other = others.subList(1, others.size());
    if (Math.max(list.size(), other.size()) <= FEW
        || !both(list, other).equals(both(other, list))) {
      return some;
    }
    List<String> told = new ArrayList<>(some.subList(0, 1));
    int same = 0;
    for (String line : list) {
      if (other.contains(line)) {
        same++;
      } else {
        counted(same, told);
        told.add(line);
        same = 0;
      }
    }
    counted(same, told);
    return told;
  }

  private static List<String> both(List<String> some, List<String> others) {
    return some.stream().filter(others::contains).toList();
  }

  private static void counted(int same, List<String> told) {
    if (same > 0) {
      told.add(same == 1 ? "one that has not changed" : same + " that have not changed");
    }
  }

  private static Changed of(Said one, List<String> was, List<String> is) {
    return new Changed(
        one.places().stream().map(Place::chapter).distinct().toList(),
        one.title(),
        one.topic(),
        one.rule(),
        one.at(),
        was,
        is);
  }

  private static List<Said> said(PlainPolicy policy) {
    List<Said> all = new ArrayList<>();
    for (Glossary glossary : policy.glossaries()) {
      glossary.terms().stream()
          .filter(term -> !OF_EACH.contains(term.at()))
          .forEach(term -> all.add(said(glossary, term)));
    }
    Map<String, Integer> rules = new HashMap<>();
    policy.chapters().forEach(chapter -> said(chapter, Optional.empty(), rules, all));
    return all;
  }

  private static Said said(Glossary glossary, Term term) {
    return new Said(
        List.of(new Place(glossary.id(), glossary.title(), glossary.title())),
        term.name(),
        "",
        term.at(),
        List.of(term.means()));
  }

  /**
   * Flattens a chapter. A rule is emitted at its first occurrence and records every part that
   * carries it.
   *
   * @param rules the index in {@code all} of each rule emitted so far
   */
  private static void said(
      Chapter chapter, Optional<Place> above, Map<String, Integer> rules, List<Said> all) {
    Place place = Place.of(chapter, above);
    for (Clause clause : chapter.clauses()) {
      for (Rule rule : clause.rules().toList()) {
        Integer told = rules.putIfAbsent(rule.id().value(), all.size());
        if (told == null) {
          all.add(new Said(List.of(place), THE_RULE, rule.id().value(), chapter.at(), rule(rule)));
        } else {
          all.set(told, all.get(told).alsoIn(place));
        }
      }
      for (Statement one : clause.statements()) {
        all.add(
            new Said(
                List.of(place),
                one.topic(),
                clause.rule().id().value(),
                one.at(),
                one.lines().toList()));
      }
    }
    Optional<Place> part = chapter.clauses().isEmpty() ? above : above.or(() -> Optional.of(place));
    chapter.chapters().forEach(below -> said(below, part, rules, all));
  }

  private static List<String> rule(Rule rule) {
    return Stream.of(
            Stream.of("“" + rule.says() + "” " + rule.cites().words(), Clause.whenNotKept(rule)),
            rule.assumed().map(reading -> "Our reading: " + reading).stream())
        .flatMap(lines -> lines)
        .toList();
  }
}
