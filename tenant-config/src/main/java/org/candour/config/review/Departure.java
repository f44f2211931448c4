package org.candour.config.review;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.candour.config.parser.NationalRuleParser;
import org.candour.domain.rule.Reason;

/**
 * A national rule that a draft weakens or removes.
 *
 * @param message the rule's wording in the base version
 * @param at the document path of the first section affected
 * @param settings the document paths of the settings that were weakened
 * @param changes what was done to it, one line each
 * @param reason the author's reason; empty if none in this draft covers all the changes
 * @param earlierReason the reason that was given before the rule was weakened further
 * @param fingerprints identify the changes, and differ whenever their settings do
 * @param ownerOnly whether it only passes to a different person or group
 */
public record Departure(
    String rule,
    String message,
    String at,
    Set<String> settings,
    List<String> changes,
    Optional<String> reason,
    Optional<String> earlierReason,
    Set<String> fingerprints,
    boolean ownerOnly) {
  public Departure {
    changes = List.copyOf(changes);
    settings = Set.copyOf(settings);
    fingerprints = Set.copyOf(fingerprints);
  }

  /** Returns whether the draft cannot be sent until its author gives a reason. */
  public boolean needsReason() {
    return !ownerOnly && reason.isEmpty();
  }

  /** Returns the refusal for sending the draft with no reason. */
  public Reason refusal() {
    return Reason.input(
            NationalRuleParser.DEPARTURES,
            "A national rule is weakened without a reason. " + String.join(". ", changes) + ".")
        .withRemedy(
            "Give the reason in the editor, or add it to the text under “departures” as “"
                + rule
                + "”.");
  }
}
