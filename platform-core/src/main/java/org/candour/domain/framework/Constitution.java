package org.candour.domain.framework;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.candour.domain.body.Agenda;
import org.candour.domain.body.Body;
import org.candour.domain.body.MeetingProgramme;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.rule.Rule;

/**
 * A body and the rules for its meetings. A missing rule is reported as "not set", never assumed.
 *
 * @param chairRule the rule on who chairs; empty if not set
 * @param quorumRule the quorum rule; empty if not set
 * @param votingRule the voting rule; empty if not set
 * @param business the kinds of business with their own rules, by id
 * @param meetings how often the body meets; empty if not set
 * @param agenda its standing agenda
 */
public record Constitution(
    Body body,
    Optional<Rule> chairRule,
    Quorum quorum,
    Optional<Rule> quorumRule,
    Voting voting,
    Optional<Rule> votingRule,
    Map<String, BusinessRules> business,
    List<MeetingProgramme> meetings,
    Agenda agenda) {
  public Constitution {
    business = java.util.Collections.unmodifiableMap(new LinkedHashMap<>(business));
    meetings = List.copyOf(meetings);
  }

  /** Returns the rules for this kind of business, or the general rules if no kind is given. */
  public Constitution on(Optional<String> kind) {
    return kind.map(business::get).map(this::overriddenBy).orElse(this);
  }

  private Constitution overriddenBy(BusinessRules businessRules) {
    return new Constitution(
        body,
        chairRule,
        businessRules.quorum().orElse(quorum),
        businessRules.quorum().isPresent() ? businessRules.quorumRule() : quorumRule,
        businessRules.voting().orElse(voting),
        businessRules.voting().isPresent() ? businessRules.votingRule() : votingRule,
        business,
        meetings,
        agenda);
  }
}
