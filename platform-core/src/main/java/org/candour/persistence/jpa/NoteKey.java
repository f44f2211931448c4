package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, subject, person, about). */
class NoteKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String subject = "";
  String person = "";
  String about = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, subject, person, about);
  }
}
