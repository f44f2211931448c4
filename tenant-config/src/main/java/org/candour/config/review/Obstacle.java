package org.candour.config.review;

import org.candour.config.tree.PolicyPath;

/**
 * Something new in a draft that delays a statutory step or can drop it.
 *
 * @param rule the id of the step's national rule
 * @param step the step's document path
 * @param description a clause that follows the step's name
 * @param endsReview whether the step is dropped because the review can now end first
 */
record Obstacle(String rule, PolicyPath step, String description, boolean endsReview) {}
