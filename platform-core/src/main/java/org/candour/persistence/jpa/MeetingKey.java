package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, body, meeting). */
class MeetingKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String body = "";
  String meeting = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, body, meeting);
  }
}
