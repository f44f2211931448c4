package org.candour.domain.framework;

import java.util.Optional;
import org.candour.domain.quorum.Quorum;
import org.candour.domain.quorum.vote.Voting;
import org.candour.domain.rule.Rule;

/**
 * A body's own quorum and voting rules for one kind of business, such as financial matters.
 * Anything not set falls back to the body's general rules.
 */
public record BusinessRules(
    String name,
    Optional<Quorum> quorum,
    Optional<Rule> quorumRule,
    Optional<Voting> voting,
    Optional<Rule> votingRule) {}
