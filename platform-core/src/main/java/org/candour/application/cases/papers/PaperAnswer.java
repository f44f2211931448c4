package org.candour.application.cases.papers;

import org.candour.domain.criteria.Value;
import org.candour.domain.form.Field;
import org.candour.engine.reports.Attribution;
import org.candour.engine.reports.ReviewAnswer;

/**
 * An answer that a paper copies.
 *
 * @param text the answer in words, which may give each subject's own
 * @param source who gave it and when
 */
public record PaperAnswer(
    Field question, Value value, String text, ReviewAnswer.Origin origin, Attribution source) {

  public static PaperAnswer of(ReviewAnswer answer, Attribution source) {
    return new PaperAnswer(answer.field(), answer.value(), answer.text(), answer.origin(), source);
  }

  /** Returns a copy in other words, such as each subject's answer. */
  public PaperAnswer withText(String other) {
    return new PaperAnswer(question, value, other, origin, source);
  }
}
