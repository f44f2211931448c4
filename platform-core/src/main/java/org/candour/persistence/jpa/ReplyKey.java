package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, person, operation, idempotency key). */
class ReplyKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String person = "";
  String operation = "";
  String idempotencyKey = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, person, operation, idempotencyKey);
  }
}
