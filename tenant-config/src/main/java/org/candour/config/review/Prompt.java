package org.candour.config.review;

import java.util.function.BiFunction;

/**
 * A question with the means of acting on its answer.
 *
 * @param edit applies an answer to the policy text
 */
record Prompt(DraftQuestion question, BiFunction<String, DraftQuestion.Answer, String> edit) {}
