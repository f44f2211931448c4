package org.candour.persistence.jpa;

import java.util.List;

/** The composite key (partnership, person, id). */
class SavedFormKey extends CompositeKey {
  private static final long serialVersionUID = 1L;
  String partnership = "";
  String person = "";
  String id = "";

  @Override
  List<Object> parts() {
    return List.of(partnership, person, id);
  }
}
