package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, subject, review, step, agency, field). */
class DraftAnswerKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String subject = "";
  String review = "";
  String step = "";
  String agency = "";
  String field = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, subject, review, step, agency, field);
  }
}
