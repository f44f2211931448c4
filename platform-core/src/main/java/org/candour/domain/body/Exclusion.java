package org.candour.domain.body;

import java.util.Optional;
import org.candour.domain.criteria.Criterion;
import org.candour.domain.criteria.Vocabulary;
import org.candour.domain.rule.Rule;
import org.candour.domain.rule.RuleDescription;

/** A condition that bars a person from an appointment. */
public sealed interface Exclusion {
  /** Returns the exclusion's own rule, if it has one. */
  Optional<Rule> rule();

  /** Returns whether the exclusion applies only to deputies. */
  boolean deputiesOnly();

  /** Appends "(deputies only)" to the description where that applies. */
  default RuleDescription description(RuleDescription description) {
    return deputiesOnly()
        ? new RuleDescription(description.message() + " (deputies only)", description.parts())
        : description;
  }

  /**
   * Describes who is excluded, as a clause that completes the sentence introducing the exclusions.
   */
  RuleDescription describe(Vocabulary vocabulary);

  /**
   * Excludes a person whose declarations for the appointment meet the criterion.
   *
   * @param optional whether an API client may leave its questions unanswered
   */
  record Declared(Criterion when, Optional<Rule> rule, boolean deputiesOnly, boolean optional)
      implements Exclusion {

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      RuleDescription condition = description(when.describe(vocabulary));
      return optional
          ? new RuleDescription(
              condition.message() + " (other systems may leave this unanswered)", condition.parts())
          : condition;
    }
  }

  /**
   * Excludes a person with any appointment at an agency that has the given tag.
   *
   * @param label the description of such an agency, such as "a statutory partner"
   */
  record WorksForOne(String tag, String label, Optional<Rule> rule, boolean deputiesOnly)
      implements Exclusion {
    /** Used in place of a tag, to exclude the staff of every agency. */
    public static final String ANY_AGENCY = "any agency";

    @Override
    public RuleDescription describe(Vocabulary vocabulary) {
      return description(
          RuleDescription.of(
              tag.equals(ANY_AGENCY)
                  ? "works for " + label
                  : "works for this type of organisation: " + label));
    }
  }
}
