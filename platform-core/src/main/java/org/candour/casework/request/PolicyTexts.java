package org.candour.casework.request;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.casework.store.StoredCalendar;
import org.candour.casework.store.policy.ChangedSentence;
import org.candour.casework.store.policy.PolicyText;
import org.candour.framework.Framework;
import org.candour.proof.Octets;
import org.candour.rule.Reason;
import org.candour.tenancy.PartnershipId;
import org.candour.time.WorkingCalendar;

/**
 * Reads what partnerships publish. A published text of any earlier version of the language loads
 * for ever.
 */
public interface PolicyTexts {
  /** The frameworks that ship with the product, by partnership id, as text. */
  Map<String, Octets> shipped();

  /**
   * The bundled version that a partnership's policy derives from, if a newer one exists.
   *
   * @param published the texts of the partnership's versions, the latest first
   */
  default Optional<Integer> outdatedBundledVersion(
      PartnershipId partnership, List<String> published) {
    return Optional.empty();
  }

  /** Applies to a policy what the bundled framework has changed since the given version of it. */
  default BundledUpdate bundledUpdate(PartnershipId partnership, int since, PolicyText policy) {
    throw new IllegalArgumentException("No framework is bundled for " + partnership);
  }

  /** What a new partnership may begin with. */
  default List<PolicyTemplate> templates() {
    return List.of();
  }

  /** The first version of a new partnership, from this template. */
  default Octets begun(String template, FirstVersion its) {
    throw new IllegalArgumentException("There is no template " + template);
  }

  /** The examples of that template, as those of the partnership. */
  default String begunExamples(String template, FirstVersion its) {
    return "";
  }

  /** The same text as one of a sandbox, in force by this day if not before. */
  default Octets ofSandbox(String text, PartnershipId sandbox, LocalDate day) {
    return Octets.utf8(text);
  }

  /** What is wrong with a text, so that nobody can work by it; none where it is sound. */
  default List<Reason> defects(PartnershipId partnership, String text) {
    return List.of();
  }

  /** The regions whose bank holidays are known, each with its name, by id. */
  default Map<String, String> regions() {
    return Map.of();
  }

  /**
   * A framework as published.
   *
   * @throws IllegalArgumentException when it no longer checks: the partnership's writes stop,
   *     loudly
   */
  Framework framework(Octets text);

  /**
   * Makes on the newest text what somebody changed in the one that they began with, part by part.
   * Where both changed one part, it has mine and says so.
   */
  default Merged merge(String base, String newest, String mine) {
    if (newest.equals(base) || newest.equals(mine)) {
      return new Merged(mine, List.of());
    }
    return mine.equals(base)
        ? new Merged(newest, List.of())
        : new Merged(mine, List.of(new Clash("", newest, mine)));
  }

  /**
   * A text with the changes of two people.
   *
   * @param clashes the parts that both had changed
   */
  record Merged(String text, List<Clash> clashes) {
    public Merged {
      clashes = List.copyOf(clashes);
    }
  }

  /**
   * A part that two people changed.
   *
   * @param path where it is; empty for the whole text
   * @param newest what stands there now; empty where it was taken out
   * @param mine what whoever came second has there
   */
  record Clash(String path, String newest, String mine) {}

  /**
   * The place of the text that another was made from, as far as it can be told: the one that it
   * differs least from, and the first of equals.
   *
   * @param made for each of the texts, what was made if it was made from that
   */
  default int nearest(List<String> texts, List<String> made) {
    return texts.size() - 1;
  }

  /**
   * Mine, in which no rule that is new has the number of another rule, and nothing else that is new
   * the id of something else.
   *
   * @param base what mine was made from
   * @param newest what it is to be made on
   * @param published the texts of versions, where a number may be taken too
   */
  default PolicyText numbered(String base, String newest, PolicyText mine, List<String> published) {
    return mine;
  }

  /** What one text says otherwise than another, in sentences. */
  default List<ChangedSentence> changed(String was, String is) {
    return List.of();
  }

  /** What differs between the examples of two policies, in sentences with their titles. */
  default List<String> examplesChanged(String was, String is) {
    return List.of();
  }

  /**
   * What one text changes and a later one does not have: how it reads by the one, and by the later.
   *
   * @param base what the first of them changes
   */
  default List<ChangedSentence> undone(String base, String text, String later) {
    return List.of();
  }

  /**
   * What one text changes and a later one has otherwise too: how it read before, and by the later.
   *
   * @param base what the first of them changes
   */
  default List<ChangedSentence> kept(String base, String text, String later) {
    return List.of();
  }

  /**
   * Why a policy cannot be published: what is wrong with it, and examples that do not hold.
   *
   * @param before the text that it changes, which has the names of what is gone
   * @param since the day from which it is taken to hold while its examples are played
   */
  default List<Reason> against(
      PartnershipId partnership, PolicyText policy, String before, LocalDate since) {
    return List.of();
  }

  /** A text as it is published: with its number, its day and what has changed. */
  default String released(String text, int version, LocalDate from, String summary) {
    return text;
  }

  /**
   * A text that was sent for approval and returned, with what the service wrote into it then as it
   * is in the version that it changes: nobody of the partnership wrote that.
   */
  default String unsent(String text, String base) {
    return text;
  }

  /** Whether two texts are the same, but for what is written into them when they are sent. */
  default boolean same(String one, String other) {
    return one.equals(other);
  }

  /** The examples that are shipped beside a text; empty for every other text. */
  default String examples(Octets text) {
    return "";
  }

  /** The working calendar of a bank-holiday region with the partnership's own closure days. */
  WorkingCalendar calendar(String region, StoredCalendar stored);
}
