package org.candour.application.cases.papers;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.candour.domain.criteria.Facts;
import org.candour.domain.criteria.Meaning;
import org.candour.domain.criteria.Meanings;
import org.candour.domain.form.Field;
import org.candour.domain.framework.Framework;
import org.candour.domain.framework.FrameworkHistory;

/**
 * The meanings that a policy had declared by one of its versions, without any that are guessed.
 *
 * <p>A new meaning applies to old cases as soon as it is approved. A paper that is submitted or
 * sent therefore stores {@link #version}, and makes its sentences from {@link #asAt} that version.
 */
public record DeclaredMeanings(int version, Meanings ofFacts, Set<String> factIds) {

  /** Returns those that apply now. */
  public static DeclaredMeanings current(FrameworkHistory policy) {
    return asAt(policy, policy.versions().stream().mapToInt(Framework::version).max().orElse(0));
  }

  /** Returns those that applied while a version was the newest, even if it was later withdrawn. */
  public static DeclaredMeanings asAt(FrameworkHistory policy, int version) {
    List<Framework> known =
        Stream.concat(
                policy.versions().stream().filter(each -> each.version() <= version),
                policy.withdrawn().stream().filter(each -> each.version() == version))
            .toList();
    Meanings meanings = Meanings.UNDECLARED;
    Set<String> facts = new HashSet<>();
    for (Framework each : known) {
      meanings = meanings.followedBy(each.meanings(), each.facts().keySet());
      facts.addAll(each.facts().keySet());
    }
    return new DeclaredMeanings(version, meanings, Set.copyOf(facts));
  }

  /** Returns what a fact or question is declared to mean, or else {@link Meaning#UNKNOWN}. */
  public Meaning of(Field field) {
    return factIds.contains(field.id())
        ? ofFacts.declared().getOrDefault(field.id(), Meaning.UNKNOWN)
        : field.means().orElse(Meaning.UNKNOWN);
  }

  /** Whether any fact has a meaning. */
  public boolean declares(Meaning meaning) {
    return ofFacts.declared().containsValue(meaning);
  }

  /** Returns a case's facts with these meanings, and with none for the others. */
  public Facts applyTo(Facts facts) {
    Map<String, Meaning> all = new HashMap<>(ofFacts.declared());
    for (Facts own : facts.bySubject().values()) {
      own.values().keySet().forEach(id -> all.putIfAbsent(id, Meaning.UNKNOWN));
    }
    return facts.meaning(new Meanings(all, ofFacts.yesOptions()));
  }
}
