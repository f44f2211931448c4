package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, body, meeting, part). */
class MinutesTextKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String body = "";
  String meeting = "";
  String part = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, body, meeting, part);
  }
}
