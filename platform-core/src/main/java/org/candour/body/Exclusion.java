package org.candour.body;

import java.util.Optional;
import org.candour.criteria.Criterion;
import org.candour.criteria.Vocabulary;
import org.candour.rule.Rule;
import org.candour.rule.Saying;

/** A condition that bars a person from an appointment. */
public sealed interface Exclusion {
  /** Returns the exclusion's own rule, if it has one. */
  Optional<Rule> rule();

  /** Returns whether the exclusion applies only to deputies. */
  boolean deputiesOnly();

  /** Appends "(deputies only)" to the description where that applies. */
  default Saying said(Saying saying) {
    return deputiesOnly() ? new Saying(saying.says() + " (deputies only)", saying.parts()) : saying;
  }

  /**
   * Describes who is excluded, as a clause that completes the sentence introducing the exclusions.
   */
  Saying saying(Vocabulary words);

  /** Excludes a person whose declarations for the appointment meet the criterion. */
  record Declared(Criterion when, Optional<Rule> rule, boolean deputiesOnly) implements Exclusion {
    @Override
    public Saying saying(Vocabulary words) {
      return said(when.saying(words));
    }
  }

  /**
   * Excludes a person with any appointment at an agency that has the given tag.
   *
   * @param label the description of such an agency, such as "a statutory partner"
   */
  record WorksForOne(String tag, String label, Optional<Rule> rule, boolean deputiesOnly)
      implements Exclusion {
    @Override
    public Saying saying(Vocabulary words) {
      return said(Saying.of("works for an organisation of this kind: " + label));
    }
  }
}
