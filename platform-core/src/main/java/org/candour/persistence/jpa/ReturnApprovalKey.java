package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, subject, review, step, agency). */
class ReturnApprovalKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String subject = "";
  String review = "";
  String step = "";
  String agency = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, subject, review, step, agency);
  }
}
