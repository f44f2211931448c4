package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, draft, revision). */
class DraftRevisionKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String draft = "";
  int revision;

  @Override
  List<Object> parts() {
    return List.of(partnership, draft, revision);
  }
}
