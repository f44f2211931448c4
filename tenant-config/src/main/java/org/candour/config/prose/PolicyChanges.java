package org.candour.config.prose;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.candour.config.prose.Glossary.Term;
import org.candour.domain.rule.Plural;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.Sentence;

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
    public boolean concernsSameSentenceAs(Changed other) {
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
  private record ChapterRef(String chapter, String title, String part) {
    static ChapterRef of(PolicyChapter chapter, Optional<ChapterRef> above) {
      return above
          .map(
              chapterRef ->
                  new ChapterRef(
                      chapter.id(), chapterRef.part + ", " + chapter.title(), chapterRef.part))
          .orElse(new ChapterRef(chapter.id(), chapter.title(), chapter.title()));
    }
  }

  private record DiffItem(
      List<ChapterRef> places, String topic, String rule, String at, List<String> lines) {
    /** Compares topic and chapter. A rule is matched by id, whatever its chapter. */
    boolean hasSameSubject(DiffItem other) {
      return topic.equals(other.topic) && subject().equals(other.subject());
    }

    private String subject() {
      return topic.equals(THE_RULE) ? rule : places.get(0).chapter;
    }

    /** Returns whether the two are versions of the same sentence under the same rule. */
    boolean correspondsTo(DiffItem other) {
      return hasSameSubject(other)
          && rule.equals(other.rule)
          && (topic.equals(THE_RULE) || at.equals(other.at));
    }

    /**
     * A looser match by path, for a rule that was added, removed or replaced (such as a first
     * quorum) and for a renamed glossary term.
     */
    boolean replaces(DiffItem other) {
      return at.equals(other.at)
          && !topic.equals(THE_RULE)
          && (hasSameSubject(other) || (renamed(other) && rule.isEmpty()));
    }

    private boolean renamed(DiffItem other) {
      return rule.equals(other.rule) && places.equals(other.places);
    }

    /** Returns a key that is equal for items with the same subject and lines. */
    List<Object> content() {
      return List.of(topic, subject(), lines);
    }

    DiffItem alsoIn(ChapterRef place) {
      return new DiffItem(
          Stream.concat(places.stream(), Stream.of(place)).toList(), topic, rule, at, lines);
    }

    /** Returns the lines prefixed with the topic. */
    List<String> named() {
      return List.of(topic + ": " + PolicyStatement.joinLines(lines));
    }

    String part() {
      return places.get(0).part;
    }

    /**
     * Returns the chapter title if the sentence is in one part, otherwise the names of the parts.
     */
    String title() {
      List<String> parts = places.stream().map(ChapterRef::part).distinct().toList();
      return parts.size() == 1 ? places.get(0).title : Sentence.and(parts);
    }
  }

  /** The topic of a change to a rule's own wording, source or level. */
  public static final String THE_RULE = "The rule";

  /** The longest list that is always shown in full. */
  private static final int MAX_FULL_LIST = 6;

  /** Keys that differ in every version and are left out of the diff. */
  private static final Set<String> RELEASE_KEYS = Set.of("version", "in force from", "changes");

  public PolicyChanges {
    all = List.copyOf(all);
  }

  /** Diffs two policies, part by part in the order of the newer one. Removals come last. */
  public static PolicyChanges between(PlainPolicy oldPolicy, PlainPolicy newPolicy) {
    List<DiffItem> wholeBefore = flatten(oldPolicy);
    List<DiffItem> wholeNow = flatten(newPolicy);
    Optional<List<Integer>> places = differingPlaces(wholeBefore, wholeNow);
    List<DiffItem> before =
        places.map(at -> at.stream().map(wholeBefore::get).toList()).orElse(wholeBefore);
    List<DiffItem> now = places.map(at -> at.stream().map(wholeNow::get).toList()).orElse(wholeNow);
    List<DiffItem> gone = without(before, now);
    Map<DiffItem, Optional<DiffItem>> changed = new LinkedHashMap<>();
    for (DiffItem diffItem : without(now, before)) {
      Optional<DiffItem> old = gone.stream().filter(diffItem::correspondsTo).findFirst();
      old.ifPresent(gone::remove);
      changed.put(diffItem, old);
    }
    changed.replaceAll(
        (diffItem, old) -> {
          Optional<DiffItem> other =
              old.isPresent() ? old : gone.stream().filter(diffItem::replaces).findFirst();
          other.ifPresent(gone::remove);
          return other;
        });
    Map<String, List<Changed>> parts = new LinkedHashMap<>();
    Stream.concat(wholeNow.stream(), wholeBefore.stream())
        .forEach(diffItem -> parts.putIfAbsent(diffItem.part(), new ArrayList<>()));
    changed.forEach((diffItem, old) -> add(parts, diffItem, changed(diffItem, old)));
    gone.forEach(diffItem -> add(parts, diffItem, of(diffItem, diffItem.lines(), List.of())));
    return new PolicyChanges(parts.values().stream().flatMap(List::stream).toList());
  }

  private static void add(Map<String, List<Changed>> parts, DiffItem diffItem, Changed changed) {
    parts.computeIfAbsent(diffItem.part(), part -> new ArrayList<>()).add(changed);
  }

  private static List<DiffItem> without(List<DiffItem> diffItems, List<DiffItem> others) {
    Map<List<Object>, Integer> unmatched = new HashMap<>();
    others.forEach(other -> unmatched.merge(other.content(), 1, Integer::sum));
    List<DiffItem> all = new ArrayList<>();
    for (DiffItem diffItem : diffItems) {
      if (unmatched.merge(diffItem.content(), -1, Integer::sum) < 0) {
        all.add(diffItem);
      }
    }
    return all;
  }

  private static Changed changed(DiffItem now, Optional<DiffItem> old) {
    if (old.isEmpty()) {
      return of(now, List.of(), now.lines());
    }
    if (!now.topic().equals(old.get().topic())) {
      DiffItem unnamed = new DiffItem(now.places(), "", now.rule(), now.at(), List.of());
      return of(unnamed, old.get().named(), now.named());
    }
    List<String> was = old.get().lines();
    List<String> is = now.lines();
    return now.topic().equals(THE_RULE)
        ? of(now, different(was, is), different(is, was))
        : of(now, abridge(was, is), abridge(is, was));
  }

  /**
   * Returns a rule's text and only those of its other lines that differ, since each can be read
   * alone.
   */
  private static List<String> different(List<String> lines, List<String> others) {
    return Stream.concat(
            lines.stream().limit(1), lines.stream().skip(1).filter(line -> !others.contains(line)))
        .toList();
  }

  /**
   * Returns a sentence for display beside its other version. List items need their order and
   * context, so a short or reordered list is shown in full; in a long one, runs of unchanged items
   * become a count.
   */
  private static List<String> abridge(List<String> lines, List<String> others) {
    List<String> list = lines.subList(1, lines.size());
    List<String> other = others.subList(1, others.size());
    if (Math.max(list.size(), other.size()) <= MAX_FULL_LIST
        || !commonLines(list, other).equals(commonLines(other, list))) {
      return lines;
    }
    List<String> summary = new ArrayList<>(lines.subList(0, 1));
    int same = 0;
    for (String line : list) {
      if (other.contains(line)) {
        same++;
      } else {
        addUnchangedCount(same, summary);
        summary.add(line);
        same = 0;
      }
    }
    addUnchangedCount(same, summary);
    return summary;
  }

  private static List<String> commonLines(List<String> lines, List<String> others) {
    return lines.stream().filter(others::contains).toList();
  }

  private static void addUnchangedCount(int same, List<String> summary) {
    if (same > 0) {
      summary.add(Plural.count(same, "unchanged item"));
    }
  }

  private static Changed of(DiffItem diffItem, List<String> was, List<String> is) {
    return new Changed(
        diffItem.places().stream().map(ChapterRef::chapter).distinct().toList(),
        diffItem.title(),
        diffItem.topic(),
        diffItem.rule(),
        diffItem.at(),
        was,
        is);
  }

  /**
   * Most edits move no sentence, and comparing each with its own place is quicker than hashing it.
   * Empty if sentences were added or removed.
   */
  private static Optional<List<Integer>> differingPlaces(
      List<DiffItem> items, List<DiffItem> others) {
    return items.size() != others.size()
        ? Optional.empty()
        : Optional.of(
            IntStream.range(0, items.size())
                .filter(at -> !items.get(at).equals(others.get(at)))
                .boxed()
                .toList());
  }

  private static List<DiffItem> flatten(PlainPolicy policy) {
    List<DiffItem> all = new ArrayList<>();
    for (Glossary glossary : policy.glossaries()) {
      glossary.terms().stream()
          .filter(term -> !RELEASE_KEYS.contains(term.at()))
          .forEach(term -> all.add(flatten(glossary, term)));
    }
    Map<String, Integer> rules = new HashMap<>();
    policy.chapters().forEach(chapter -> flatten(chapter, Optional.empty(), rules, all));
    return all;
  }

  private static DiffItem flatten(Glossary glossary, Term term) {
    return new DiffItem(
        List.of(new ChapterRef(glossary.id(), glossary.title(), glossary.title())),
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
  private static void flatten(
      PolicyChapter chapter,
      Optional<ChapterRef> above,
      Map<String, Integer> rules,
      List<DiffItem> all) {
    ChapterRef place = ChapterRef.of(chapter, above);
    for (PolicyClause clause : chapter.clauses()) {
      for (Rule rule : clause.rules().toList()) {
        Integer firstIndex = rules.putIfAbsent(rule.id().value(), all.size());
        if (firstIndex == null) {
          all.add(
              new DiffItem(List.of(place), THE_RULE, rule.id().value(), chapter.at(), rule(rule)));
        } else {
          all.set(firstIndex, all.get(firstIndex).alsoIn(place));
        }
      }
      for (PolicyStatement policyStatement : clause.statements()) {
        all.add(
            new DiffItem(
                List.of(place),
                policyStatement.topic(),
                clause.rule().id().value(),
                policyStatement.at(),
                policyStatement.lines().toList()));
      }
    }
    Optional<ChapterRef> part =
        chapter.clauses().isEmpty() ? above : above.or(() -> Optional.of(place));
    chapter.chapters().forEach(policyChapter -> flatten(policyChapter, part, rules, all));
  }

  private static List<String> rule(Rule rule) {
    return Stream.of(
            Stream.of(
                "“" + rule.text() + "” " + PolicyClause.describeSource(rule),
                PolicyClause.describeEnforcement(rule)),
            rule.assumed().map(reading -> "Assumption: " + reading).stream())
        .flatMap(lines -> lines)
        .toList();
  }
}
