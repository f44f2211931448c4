package org.candour.engine.people;

import java.util.Optional;
import org.candour.domain.rule.Rule;

/**
 * A post that every agency must fill, and that this agency has not.
 *
 * @param rule the post's rule
 * @param message a sentence describing the vacancy
 */
public record VacantAgencyPost(String post, String agency, Optional<Rule> rule, String message) {}
